"""Turns the blocks of each page into one shell script, and runs it.

README.md describes the marks. reader.sh has the script's functions.
"""

import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from collections import namedtuple
from contextlib import suppress
from itertools import chain
from pathlib import Path
from textwrap import dedent

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
OTHER_LANGUAGES = {"cpp", "cmake", "json", "python", "text"}
BLOCK = re.compile(
    r"^(?: *<!-- (?P<mark>[^\n]*) -->\n)?"
    r" *(?P<fence>```+|~~~+)(?P<language>[^\n]*)\n(?P<text>.*?)^ *(?P=fence)$"
    r"|(?<=\n\n) {4}", re.M | re.S)
START_OVER = re.compile(r"^<!-- start over: (\S+) -->$", re.M)
PLACEHOLDERS = {"queue": "'mails'", "payload": "'hello'", "key": "'k'",
                "headers": "'{}'", "request": "'{}'", "delay": "0",
                "longest_wait": "60", "id": "1"}

Block = namedtuple("Block", "case place mark language text")


def cases():
    """Names and their blocks. The guide runs in order, as one case."""
    files = [ROOT / "README.md", *sorted(
        ROOT.glob("config/site/*.md"),
        key=lambda file: re.sub(r"-(\d)-", r"-0\1-", file.name))]
    found = {}
    for block in chain.from_iterable(map(blocks_of, files)):
        found.setdefault(block.case, []).append(block)
    return found.items()


def blocks_of(page):
    text = page.read_text()
    for found in BLOCK.finditer(text):
        line = text.count("\n", 0, found.start()) + 1
        names = [re.sub("^guide-.*", "guide", page.stem),
                 *START_OVER.findall(text, 0, found.start())]
        if found["language"] not in OTHER_LANGUAGES:
            yield Block(names[-1], f"{page.relative_to(ROOT)}:{line}",
                        found["mark"], found["language"],
                        dedent(found["text"] or ""))


def sql_commands(text, database):
    """A comment such as `-- enqueue: SQLite` overrides the database."""
    text = re.sub(r"(?<![:\w]):(\w+)",
                  lambda name: PLACEHOLDERS.get(name[1], name[0]), text)
    for part in re.split(r"\n\n(?=-- \w+(?:: \w+)?\n)", text):
        label = re.match(r"-- \w+: (\w+)\n", part)
        yield shlex.join(["sql_on", label[1] if label else database, part])


def commands_of(block):
    match block.language, *(block.mark or "").split(": ", 1):
        case "sh", "":
            return [block.text]
        case "console", "":
            return re.findall(r"(?m)^\$ ((?:.*\\\n)*.*)", block.text)
        case "sh", "run as", "handler":
            return [shlex.join(["run_handler", block.text])]
        case "toml", "":
            return [shlex.join(["configure", block.text]), "check_settings"]
        case "sql", "":
            return sql_commands(block.text, "Postgres")
        case "sql", "run on", database:
            return sql_commands(block.text, database)
    sys.exit(f"{block.place}: unknown language or mark. Use a fenced block; "
             'see tests/manual/README.md.')


def script_of(page, blocks):
    setup = "guide.sh" if page == "guide" else "given.sh"
    lines = [shlex.join(["source", str(HERE / name), page])
             for name in ("reader.sh", setup)]
    for block in blocks:
        # `set -e` alone ignores a failure on the left of `&&`.
        lines += [f"echo '== {block.place}'", *commands_of(block),
                  "(exit $?)"]
    return "\n".join([*lines, "finish_page"])


def passes(page, blocks):
    folder = Path(tempfile.mkdtemp())
    output = folder / "output.log"
    with output.open("a") as log:
        shell = subprocess.Popen(
            ["timeout", "120", "bash", "-c", script_of(page, blocks)],
            cwd=folder, stdout=log, stderr=log, start_new_session=True)
    code = shell.wait()
    with suppress(ProcessLookupError):
        os.killpg(shell.pid, signal.SIGKILL)
    if code == 0 and (folder / "finished").exists():
        return True
    print(f"FAILED: {page} stopped early, with exit code {code}")
    for log in sorted(folder.glob("*.log")):
        print(log.read_text(errors="replace"), flush=True)
    return False


def main():
    if not Path("/programs").is_dir():
        sys.exit("use tests/manual/run, which isolates the blocks")
    selection = os.environ["INBOX_TEST_CASES"].split()
    count, failed = 0, []
    for page, all_blocks in cases():
        if selection and page not in selection:
            continue
        blocks = []
        for block in all_blocks:
            if re.match(r"not run: \S", block.mark or ""):
                print(f"{block.place}: {block.mark}", flush=True)
            else:
                blocks.append(block)
        count += len(blocks)
        if blocks and not passes(page, blocks):
            failed.append(page)
    print(f"{count} blocks; failed pages: {', '.join(failed) or 'none'}")
    return 1 if failed or not count else 0


if __name__ == "__main__":
    sys.exit(main())
