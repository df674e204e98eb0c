"""Loads a release's example configuration, and those in its README."""

import re

from .http_handlers import SECRET
from .process import run

COMMENTED_SECTION = r"# +\[[\w.]+\]$"


def load(system, text):
    file = system.options.work / "example.toml"
    file.write_text(text)
    return run([system.options.prefix / "bin/inboxctl", "--config", file,
                "statements"], check=False)


def with_one_default_set(text):
    """Yields each "# key = value" of the example, and the text with it set."""
    lines = text.splitlines()
    section = ""
    for number, line in enumerate(lines):
        if line.startswith("["):
            section = line
        elif re.match(COMMENTED_SECTION, line):
            section = ""
        elif section and (setting := re.match(r'# ([\w.*"]+) = ', line)):
            yield f"{section} {setting[1]}", "\n".join(
                [*lines[:number], line[2:], *lines[number + 1:]])


def commented_sections(text):
    """Returns the sections that are commented out, with all their keys."""
    return "".join(
        line + "\n" for paragraph in text.split("\n\n")
        if re.search(COMMENTED_SECTION, paragraph, re.M)
        for line in re.findall(r"^# +(\[.*\]|\w+ = .*)$", paragraph, re.M))


def observe(system, source):
    example = (source / "config/inboxctl.example.toml").read_text()
    found = {f"exit {load(system, example).returncode}"}
    for setting, text in with_one_default_set(example):
        result = load(system, text)
        # Some examples are incomplete, or need another setting or database.
        if "unknown key" not in result.stderr:
            found.add(f"{setting} is known")
        if result.returncode == 0:
            found.add(f"{setting} loads")
    if sections := commented_sections(example):
        # The example shortens its secret.
        text = example + sections.replace("whsec_...", SECRET)
        found.add(f"exit {load(system, text).returncode} with all sections")
    yield "config/inboxctl.example.toml", found
    blocks = re.findall(r"^```toml\n(.*?)^```",
                        (source / "README.md").read_text(), re.M | re.S)
    # A later block adds to the earlier ones.
    if text := "".join(blocks):
        yield "README.md", {f"exit {load(system, text).returncode}"}
