"""A release: its sources from git history and its folder in releases/."""

import tomllib
from pathlib import Path

from .process import Failure, empty_folder, run

SUITE = Path(__file__).resolve().parents[1]
REPOSITORY = SUITE.parents[1]


class Release:
    def __init__(self, commit):
        self.commit = commit
        self.folder = SUITE / "releases" / commit
        manifest = self.folder / "release.toml"
        if not manifest.exists():
            raise Failure(f"{manifest} does not exist")
        self.manifest = tomllib.loads(manifest.read_text())

    def has(self, feature):
        return feature in self.manifest["features"]

    def extract(self, folder):
        """Writes the release's source tree into `folder`, and returns that."""
        git = ["git", "-C", REPOSITORY]
        if run([*git, "cat-file", "-e", self.commit + "^{commit}"],
               check=False).returncode != 0:
            raise Failure(
                f"git cannot read commit {self.commit} in {REPOSITORY}. These "
                "tests need a clone with its history that belongs to the "
                "current user; in a shallow one, run: git fetch --unshallow")
        archive = empty_folder(folder) / "release.tar"
        run([*git, "archive", "--output", archive, self.commit])
        run(["tar", "--extract", "--no-same-owner", "--file", archive,
             "--directory", folder])
        archive.unlink()
        return folder
