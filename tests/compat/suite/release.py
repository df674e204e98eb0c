"""A release: its sources from git history and its folder in releases/."""

import re
import shutil
import tomllib
from pathlib import Path

from .process import Failure, empty_folder, run

SUITE = Path(__file__).resolve().parents[1]
REPOSITORY = SUITE.parents[1]
# What the release's manual shows, and the release's own tests of that.
SOURCES = ["README.md", "apps/demos", "config/inboxctl.example.toml",
           "tests/demos", "tests/support"]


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
        """Writes the release's sources into `folder`, and returns that."""
        git = ["git", "-C", REPOSITORY]
        if run([*git, "cat-file", "-e", self.commit + "^{commit}"],
               check=False).returncode != 0:
            raise Failure(
                f"git cannot read commit {self.commit} in {REPOSITORY}. These "
                "tests need a clone with its history that belongs to the "
                "current user; in a shallow one, run: git fetch --unshallow")
        archive = empty_folder(folder) / "release.tar"
        run([*git, "archive", "--output", archive, self.commit, *SOURCES])
        run(["tar", "--extract", "--no-same-owner", "--file", archive,
             "--directory", folder])
        archive.unlink()
        return folder

    def unpack(self, folder):
        """Extracts, adds command_line.txt, and applies the upgrade steps."""
        patch = self.folder / "upgrade.patch"
        self.check_steps(patch.read_text(encoding="utf-8"))
        shutil.copy(self.folder / "command_line.txt", self.extract(folder))
        git = ["git", "-C", folder]
        # Inside another repository, git would skip the patch's paths.
        run([*git, "init", "--quiet"])
        run([*git, "apply", "--allow-empty", patch])
        return folder

    def check_steps(self, patch):
        """Each part of the patch must quote a later release's changelog."""
        changelog = (REPOSITORY / "CHANGELOG.md").read_text(encoding="utf-8")
        later = changelog.partition(f"\n## {self.manifest['version']}")[0]
        header, *parts = re.split(r"(?m)^Step: (.+)$", patch)
        if "\ndiff " in "\n" + header:
            raise Failure('upgrade.patch has a diff before its first "Step:"')
        for quote in parts[::2]:
            if quote not in " ".join(later.split()):
                raise Failure(f'upgrade.patch has the step "{quote}", but '
                              "CHANGELOG.md has no such text above "
                              f"{self.manifest['version']}")
