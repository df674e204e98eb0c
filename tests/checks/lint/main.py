"""The command line of tests/lint."""

import argparse
import os
import sys
from pathlib import Path

from . import clang_tidy, new_files, scripts
from .tools import LintError, Project, output_of

# Files that this commit had are exempt.
BASE = "3c8a5c5"

# For each check: which files it applies to, and how it runs. Slowest last.
CHECKS = {
    "shellcheck": (scripts.is_shell, scripts.shellcheck),
    "flake8": (scripts.is_python, scripts.flake8),
    "mypy": (scripts.outside_tests(scripts.is_python), scripts.mypy),
    "eslint": (scripts.is_javascript, scripts.eslint),
    "tsc": (scripts.outside_tests(scripts.is_javascript), scripts.tsc),
    "clang-tidy": (clang_tidy.applies, clang_tidy.check),
}


def parse_arguments(description):
    parser = argparse.ArgumentParser(
        description=description,
        formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("files", nargs="*", type=Path, metavar="FILE",
        help="lint only these files or folders (default: all new files)")
    add("-p", "--build", type=Path, metavar="FOLDER",
        help="a configured Ninja build (default: build/debug)")
    add("-j", "--jobs", type=int, default=len(os.sched_getaffinity(0)),
        help="how many clang-tidy processes run at once (default: cores)")
    add("--base", default=BASE, metavar="COMMIT",
        help="files of this commit are exempt (default: %(default)s)")
    add("--since", metavar="COMMIT",
        help="lint only the new files that differ from this commit")
    add("--only", choices=CHECKS, metavar="CHECK",
        help="run only this check: %(choices)s")
    add("--list", action="store_true",
        help="print each check and file instead of running the checks")
    arguments = parser.parse_args()
    if arguments.jobs < 1:
        parser.error("--jobs must be at least 1")
    return arguments


def select(files, chosen):
    """Returns the files that are named in `chosen` or lie in such a folder."""
    selected = set()
    for name in chosen:
        if not name.exists():
            raise LintError(f"{name} does not exist")
        found = {file for file in files if file.is_relative_to(name.resolve())}
        if not found:
            print(f"lint: {name} is exempt", file=sys.stderr)
        selected |= found
    return selected


def lint(arguments):
    root = Path(output_of(["git", "rev-parse", "--show-toplevel"]).strip())
    build = (arguments.build or root / "build/debug").resolve()
    files = new_files.since(root, arguments.base)
    project = Project(root, build, arguments.jobs, frozenset(files))
    if arguments.since:
        files &= new_files.changed_since(root, arguments.since)
    if arguments.files:
        files = select(files, arguments.files)
    failed = False
    for name, (applies, check) in CHECKS.items():
        if arguments.only not in (None, name):
            continue
        matching = sorted(file for file in files if applies(project, file))
        if arguments.list:
            for file in matching:
                print(name, file.relative_to(root))
        elif matching:
            passed = check(project, matching)
            failed |= not passed
            print(f"lint: {name} {'passed' if passed else 'FAILED'}, "
                  f"files: {len(matching)}", flush=True)
    return int(failed)


def main(description):
    """Returns 0 if all checks pass, 1 on findings, 2 if a check cannot run."""
    try:
        return lint(parse_arguments(description))
    except LintError as error:
        print(f"lint: {error}", file=sys.stderr)
        return 2
