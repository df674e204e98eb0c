"""Runs and installs the external programs that the checks use."""

import os
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

CONFIG = Path(__file__).resolve().parents[3] / "config"


class LintError(Exception):
    """A check cannot run. This is not a finding."""


@dataclass(frozen=True)
class Project:
    root: Path
    build: Path
    jobs: int
    new_files: frozenset


def run(command, **options):
    try:
        return subprocess.run(command, text=True, errors="surrogateescape",
                              check=False, **options)
    except FileNotFoundError as error:
        raise LintError(f"{error.filename} was not found") from error


def output_of(command, **options):
    result = run(command, capture_output=True, **options)
    if result.returncode != 0:
        raise LintError(f"{command[0]} failed: {result.stderr.strip()}")
    return result.stdout


def require(program, package_list):
    """Installs a list of config/packages unless `program` is on the PATH."""
    if not shutil.which(program):
        run([CONFIG / "packages/install", package_list])
    if not shutil.which(program):
        raise LintError(f"{program} is missing; install the packages in "
                        f"config/packages/{package_list}")
    return program


def cache_folder(name):
    """Returns a folder outside the source tree that all checkouts share."""
    home = os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
    folder = Path(home, "inbox-lint", name)
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise LintError(f"cannot create {folder}: {error.strerror}; set "
                        "XDG_CACHE_HOME to a writable folder") from error
    return folder
