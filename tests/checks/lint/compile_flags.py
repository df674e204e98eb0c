"""Derives clang flags for single files from a Ninja build."""

import json
import re
import shlex
from pathlib import Path

from .tools import LintError, output_of

INCLUDE = re.compile(r'^\s*#\s*include\s*["<](.+?)[">]', re.MULTILINE)


def includes_of(file):
    return INCLUDE.findall(file.read_text(errors="replace"))


def portable_flags(command):
    """Keeps what affects parsing. Drops precompiled headers."""
    command = re.sub(r" -isystem +", " -isystem", command)
    return tuple(word for word in shlex.split(command)
                 if word.startswith(("-I", "-isystem", "-D", "-U", "-std=")))


def standard_library_flag():
    """Makes clang read the standard library of the g++ in PATH."""
    libgcc = Path(output_of(["g++", "-print-libgcc-file-name"]).strip())
    return f"--gcc-install-dir={libgcc.parent.resolve()}"


class CompileFlags:
    def __init__(self, project):
        if not (project.build / "build.ninja").exists():
            raise LintError(f"{project.build} is not a configured build; run "
                            "cmake --preset debug, or name one with --build")
        self.by_source = {}
        self.library = standard_library_flag()
        listing = output_of(["ninja", "-C", project.build, "-t", "compdb"])
        for entry in json.loads(listing):
            file = project.build / entry["file"]
            if file.suffix in (".cpp", ".cxx") and " -c " in entry["command"]:
                self._add(project, file, portable_flags(entry["command"]))

    def _add(self, project, file, flags):
        if file.parent.name == "Unity":
            for source in includes_of(file):
                self._add(project, Path(source), flags)
        elif file.exists() and not file.is_relative_to(project.build):
            self.by_source.setdefault(file.resolve(), flags)

    def of(self, file):
        """A file that the build does not compile gets every include path."""
        if file in self.by_source:
            return (self.library, *self.by_source[file])
        paths = {flag for flags in self.by_source.values() for flag in flags
                 if flag.startswith(("-I", "-isystem"))}
        return (self.library, "-std=c++23", *sorted(paths))
