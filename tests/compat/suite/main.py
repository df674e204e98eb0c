"""The command line of tests/compat/run."""

import argparse
import os
import signal
import sys
from pathlib import Path

from . import command_line, databases, programs, record, stored
from .process import Failure, run
from .release import Release


def unpack(release, options):
    """`git diff` in WORK/source then prints a further part of the patch."""
    run(["git", "-C", release.unpack(options.work / "source"), "add", "--all"])


PARTS = {
    "unpack": unpack,
    "build": programs.build,
    "programs": programs.check,
    "command_line": command_line.check,
    "stored": stored.check,
    "record_stored": record.write_dump,
    "record_command_line": command_line.record,
}


def parse_arguments(description):
    def absolute(name):
        return Path(name).resolve()

    parser = argparse.ArgumentParser(description=description)
    add = parser.add_argument
    add("part", choices=PARTS)
    add("release", help="the name of a folder in releases/")
    add("--prefix", type=absolute,
        help="the installed package; for recording, that of the release")
    add("--work", type=absolute, required=True,
        help="a scratch folder; a stable path lets ccache hit")
    add("--database", choices=databases.KINDS, default="sqlite")
    add("--receipts", type=absolute, help="receipts.cpp, compiled")
    add("--standard", type=absolute, help="standard.cpp, compiled")
    add("--compiler", default="c++")
    add("--cmake", action="append", default=[], metavar="ARGUMENT",
        help="passed to CMake when it configures the release's programs")
    options = parser.parse_args()
    if options.part != "unpack" and not options.prefix:
        parser.error(f"{options.part} needs --prefix")
    return options


def main(description):
    options = parse_arguments(description)
    # Unwinds, so that child processes and scratch databases are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    try:
        PARTS[options.part](Release(options.release), options)
    except databases.NoServer as missing:
        print(f"SKIPPED: {missing}")
        return int("CI" in os.environ)
    except Failure as failure:
        print(f"FAILED: {options.part} of {options.release}: {failure}")
        return 1
    print(f"{options.part} of {options.release}: passed")
    return 0
