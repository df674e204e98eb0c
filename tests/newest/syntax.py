#!/usr/bin/env python3
"""Checks the syntax of the libraries and inboxctl with libc++ and C++23.

syntax.py CLANG BUILD    BUILD has a compile_commands.json
"""

import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

# The demos instantiate the templates of jobs, actors and workflows.
TARGETS = re.compile(r"(libinbox|dialects|actors|inboxctl)/CMakeFiles/"
                     r"|/(bank|caf_shop|order_workflow)\.dir/")
# char is unsigned on arm64.
OPTIONS = ["-stdlib=libc++", "-std=c++23", "-funsigned-char", "-fsyntax-only",
           "-w"]


def preprocessor_options(command):
    words = iter(shlex.split(command))
    for word in words:
        if word == "-isystem":
            yield from (word, next(words))
        elif word.startswith(("-D", "-I")):
            yield word


def compiles(compiler, unit):
    result = subprocess.run(
        [compiler, *OPTIONS, *preprocessor_options(unit["command"]),
         unit["file"]],
        cwd=unit["directory"], capture_output=True, text=True)
    print(result.stderr, end="", flush=True)
    return result.returncode == 0


def main(compiler, build):
    commands = json.loads(Path(build, "compile_commands.json").read_text())
    units = [unit for unit in commands if TARGETS.search(unit["output"])
             and "cmake_pch" not in unit["file"]]
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = list(pool.map(lambda unit: compiles(compiler, unit), units))
    print(f"{sum(results)} of {len(units)} units compile")
    return 0 if units and all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
