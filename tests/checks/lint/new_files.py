"""Finds the files of a checkout that a commit did not have under any name."""

import os
import shutil
import tempfile
from pathlib import Path

from .tools import LintError, output_of, run

# -B also finds a move that left a forwarding header at the old path.
MOVES = ["-B", "-M", "-l0", "--diff-filter=RC", "--name-status", "-z"]


def git(root, *arguments, **options):
    text = output_of(["git", *arguments], cwd=root, **options)
    return [field for field in text.split("\0") if field.strip()]


def follow(moves, exempt):
    """Adds the new name of each exempt file in git's list of moves."""
    for old, new in zip(moves[1::3], moves[2::3]):
        if old in exempt:
            exempt.add(new)


def index_with_untracked_files(root, folder):
    """Returns an environment in which git diff also sees untracked files."""
    index = git(root, "rev-parse", "--git-path", "index")[0].strip()
    copy = shutil.copy2(root / index, folder)
    environment = {**os.environ, "GIT_INDEX_FILE": copy}
    git(root, "add", "--intent-to-add", ".", env=environment)
    return environment


def require_commit(root, commit):
    if run(["git", "cat-file", "-e", commit + "^{commit}"], cwd=root,
           capture_output=True).returncode != 0:
        raise LintError(f"commit {commit} is not in this clone; fetch the "
                        "history with: git fetch --unshallow")


def changed_since(root, commit):
    """Returns the absolute paths of added, moved and edited files."""
    require_commit(root, commit)
    with tempfile.TemporaryDirectory() as folder:
        names = git(root, "diff", "--name-only", "--no-renames", "-z", commit,
                    env=index_with_untracked_files(root, folder))
    return {Path(root, name) for name in names}


def since(root, base):
    """Returns absolute paths. Includes uncommitted and untracked files."""
    require_commit(root, base)
    exempt = set(git(root, "ls-tree", "-r", "--name-only", "-z", base))
    # Commit by commit, so that a moved file stays exempt after later edits.
    follow(git(root, "log", "--reverse", "--topo-order", "--format=", *MOVES,
               base + "..HEAD"), exempt)
    with tempfile.TemporaryDirectory() as folder:
        environment = index_with_untracked_files(root, folder)
        for commit in ("HEAD", base):
            follow(git(root, "diff", *MOVES, commit, env=environment), exempt)
        present = git(root, "ls-files", "-z", env=environment)
    files = (Path(root, name) for name in present if name not in exempt)
    return {file for file in files if file.is_file() and not file.is_symlink()}
