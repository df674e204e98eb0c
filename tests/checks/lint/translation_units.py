"""Chooses the translation units through which clang-tidy sees the files."""

import json
import shutil
from dataclasses import dataclass, field
from pathlib import Path

from .compile_flags import CompileFlags, includes_of
from .tools import LintError, run

SOURCE_SUFFIXES = (".cpp", ".cc", ".cxx")
HEADER_SUFFIXES = (".hpp", ".h", ".hh", ".ipp")


@dataclass
class Unit:
    file: Path  # a source, or a header that no source includes
    flags: tuple
    inputs: set = field(default_factory=set)  # empty if preprocessing failed


def scan(project, flags, files, folder):
    """Returns a unit for each file, with every file that it reads."""
    units = {str(file): Unit(file, flags.of(file)) for file in files}
    if not units:
        return []
    compiler = shutil.which("clang++-22")
    database = folder / "scan.json"
    database.write_text(json.dumps([
        {"directory": str(project.build), "file": name,
         "arguments": [compiler, *unit.flags, "-xc++", "-c", name]}
        for name, unit in units.items()]))
    result = run(["clang-scan-deps-22", f"-compilation-database={database}",
                  "-format=experimental-full", "-j", str(project.jobs)],
                 capture_output=True)
    # A file that fails here is left out of the result; clang-tidy reports it.
    if not result.stdout:
        raise LintError(f"clang-scan-deps-22 failed: {result.stderr.strip()}")
    resolved = {}
    for entry in json.loads(result.stdout)["translation-units"]:
        for command in entry["commands"]:
            for name in command["file-deps"]:
                if name not in resolved:
                    resolved[name] = Path(name).resolve()
                units[command["input-file"]].inputs.add(resolved[name])
    return list(units.values())


def includers_of(headers, sources):
    """Returns, for each header, the smallest source that includes it."""
    includers = {}
    for source in sorted(sources, key=lambda file: (file.stat().st_size, file)):
        for name in includes_of(source) if headers else []:
            for header in headers:
                if str(header).endswith("/" + name):
                    includers.setdefault(header, source)
    return set(includers.values())


def covering(project, files, folder):
    """Returns units that together read each of `files`.

    A header is checked through a source if possible, because that costs no
    extra run and instantiates its templates.
    """
    flags = CompileFlags(project)
    sources = [file for file in files if file.suffix in SOURCE_SUFFIXES]
    units = scan(project, flags, sources, folder)
    unread = set(files).difference(sources, *(unit.inputs for unit in units))
    includers = includers_of(unread, set(flags.by_source) - set(sources))
    for unit in scan(project, flags, sorted(includers), folder):
        if unread & unit.inputs:
            units.append(unit)
            unread -= unit.inputs
    return units + scan(project, flags, sorted(unread), folder)
