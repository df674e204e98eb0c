"""Runs clang-tidy on batches of files and caches the clean results."""

import functools
import hashlib
import os
import re
import tempfile
from concurrent.futures import ThreadPoolExecutor, as_completed
from pathlib import Path

from . import translation_units
from .batches import batches_of, flags_of, texts_of
from .tools import cache_folder, output_of, require, run
from .translation_units import HEADER_SUFFIXES, SOURCE_SUFFIXES

CLANG_TIDY = "clang-tidy-22"
HUGE_PAGES = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1"}
FINDING = re.compile(r"^(?=(?:.+:\d+:\d+: )?(?:error|warning): )", re.MULTILINE)
PLACE = re.compile(r"^(.+?):(\d+)(?=:\d+: )", re.MULTILINE)
GUTTER = re.compile(r"^ +\d* \|", re.MULTILINE)


def applies(_project, file):
    return file.suffix in SOURCE_SUFFIXES + HEADER_SUFFIXES


@functools.cache
def digest(file):
    return hashlib.sha256(file.read_bytes()).hexdigest()


@functools.cache
def checker_identity(root):
    files = [root / ".clang-tidy", *sorted(Path(__file__).parent.glob("*.py"))]
    version = output_of([CLANG_TIDY, "--version"])
    return [re.findall(r"version \S+", version), *map(digest, files)]


def cache_entry(project, unit):
    """Returns a file that exists if these exact inputs were clean before."""
    inputs = sorted(f"{file} {digest(file)} {file in project.new_files}"
                    .removeprefix(str(project.root)) for file in unit.inputs)
    key = repr([checker_identity(project.root), unit.flags, unit.file, inputs])
    key = key.replace(str(project.root), "")
    return cache_folder("clean") / hashlib.sha256(key.encode()).hexdigest()


def run_clang_tidy(project, batch, folder):
    """Returns the diagnostics, with places that name the original files."""
    main = Path(tempfile.mkdtemp(dir=folder), "batch.cpp")
    texts = texts_of(batch)
    main.write_text("".join(texts))
    origins = [f"{unit.file}:{line + 1}" for unit, text in zip(batch, texts)
               for line in range(text.count("\n"))]
    headers = "|".join(re.escape(file.name) for file in project.new_files
                       if applies(project, file))
    result = run([CLANG_TIDY, "--quiet", f"--header-filter=/({headers})$",
                  f"--config-file={project.root / '.clang-tidy'}", main, "--",
                  "-w", *flags_of(batch)], capture_output=True,
                 env=HUGE_PAGES | os.environ)
    output = PLACE.sub(lambda place: origins[int(place[2]) - 1]
                       if place[1] == str(main) else place[0], result.stdout)
    output = GUTTER.sub("  |", output)  # its line numbers are the batch's
    diagnostics = [text for text in FINDING.split(output) if text.strip()]
    if result.returncode not in (0, 1) or result.returncode and not diagnostics:
        report = re.sub(r"(?m)^( *#\d+ 0x|0\.\t).*\n", "", result.stderr)
        return [f"{CLANG_TIDY} failed on {batch[0].file}:\n{report}"]
    return diagnostics


def file_of(diagnostic):
    place = PLACE.match(diagnostic)
    return Path(place[1]).resolve() if place else None


def is_failure(diagnostic):
    """Whether the code could not be checked, whichever file is to blame."""
    return not file_of(diagnostic) or "[clang-diagnostic-error]" in diagnostic


def check_batch(project, batch, folder):
    diagnostics = run_clang_tidy(project, batch, folder)
    failures = list(filter(is_failure, diagnostics))
    if failures and len(batch) > 1:
        # Names may collide in ways that batches_of does not predict.
        print("lint: splitting a batch, which takes time:",
              failures[0].splitlines()[0], flush=True)
        blamed = set(map(file_of, failures))
        parts = ([unit for unit in batch if unit.file in blamed],
                 [unit for unit in batch if unit.file not in blamed])
        if not all(parts):
            parts = (batch[:len(batch) // 2], batch[len(batch) // 2:])
        return [finding for part in parts
                for finding in check_batch(project, part, folder)]
    findings = failures or [text for text in diagnostics
                            if file_of(text) in project.new_files]
    blamed = set(map(file_of, findings))
    for unit in batch:
        if unit.inputs and not failures and not blamed & unit.inputs:
            cache_entry(project, unit).touch()
    return findings


def print_new(project, findings, printed):
    """Several batches can find the same in a header."""
    for text in findings:
        if text not in printed:
            printed.add(text)
            print(text.replace(f"{project.root}/", ""), end="", flush=True)


def check(project, files):
    require(CLANG_TIDY, "lint")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        units = [unit for unit in
                 translation_units.covering(project, files, folder)
                 if not cache_entry(project, unit).exists()]
        batches = batches_of(project, units)
        print(f"lint: clang-tidy runs: {len(batches)}", flush=True)
        printed = set()
        with ThreadPoolExecutor(project.jobs) as pool:
            for done in as_completed(
                    [pool.submit(check_batch, project, batch, folder)
                     for batch in batches]):
                print_new(project, done.result(), printed)
    return not printed
