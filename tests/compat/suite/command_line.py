"""Everything that a release's inboxctl offered is still there, unless an
upgrade step has taken it away.

The same observations are made of the release, once, and of today's inboxctl.
An observation is a set of facts; today's may only have more of them.
"""

import json
import re
import shlex
import tempfile
from pathlib import Path

from . import (configuration, deployment, facts, http_handlers, http_routes,
               stored_typed, workers)
from .process import Failure, empty_folder, run


def other_spellings(system, command, text):
    """The states that a command takes, although its help does not list them."""
    if "\n  --state " not in text:
        return set()
    return {f"--state {state}"
            for state in ("failed", "in-work", "pending", "processed")
            if not system.inboxctl(*command, "--state", state, "--help",
                                   check=False).returncode}


def observe_help(system, command=()):
    text = system.inboxctl(*command, "--help").stdout
    yield " ".join(["inboxctl", *command, "--help"]), (
        facts.of_help(text) | other_spellings(system, command, text))
    names = re.findall(r"^  ([\w-]+)", "".join(re.findall(
        r"^Subcommands:\n((?:  .*\n)+)", text, re.MULTILINE)), re.MULTILINE)
    if not names and not command:  # Today's help has them in columns.
        offered = run([system.command()[0], "complete", ""]).stdout
        names = re.findall(r"^(\w+)\t", offered, re.MULTILINE)
    for name in names:
        yield from observe_help(system, (*command, name))


def observe_command(system, line):
    words = [system.database.url if word == "$URL" else word
             for word in shlex.split(line)]
    if words[-1] == "$ASIDE":
        mail = system.json("actor", "mail", *words[-3:-1])["messages"]
        words[-1] = mail[-1]["number"]
    if words[0] == "--config":
        system, words = system.with_config(words[1]), words[2:]
    result = system.inboxctl(*words, check=False)
    found = {f"exit {result.returncode}"}
    if "--json" in line and result.stdout:
        found |= facts.of_json(json.loads(result.stdout))
    if "--log-json" in line:
        found |= {f"log key {key}" for entry in result.stderr.splitlines()
                  for key in json.loads(entry)}
    return f"inboxctl {line}", found | facts.of_metrics(result.stdout)


def observe_standard(release, system, source):
    yield from http_routes.observe_requests(
        system, release.manifest["requests"], release.manifest["awaited_facts"])
    yield from workers.observe(system)
    for line in release.manifest["standard_commands"]:
        yield observe_command(system, line)
    yield from http_routes.observe_transports(system)
    yield from http_handlers.observe(system)
    yield http_routes.observe_actors(system)
    workers.check_examples(system, source)


def observe(release, options, source):
    with (deployment.restored(release, options) as system,
          system.standard_tables() as standard):
        # A killed process has left its heartbeat. Any service would delete it,
        # unless it stays current.
        system.database.sql("UPDATE inbox_processes SET seen_at = 2 * seen_at")
        stored_typed.keep_current(system)
        standard.migrate()
        found = dict(observe_help(system))
        found.update(http_routes.observe_page(system))
        found.update(observe_command(system, line)
                     for line in release.manifest["commands"])
        variables = system.log.with_suffix(".variables").read_text()
        found["a handler's environment"] = set(variables.split())
        found.update(http_routes.observe_monitor(system))
        found.update((f"standard.toml: {title}", seen) for title, seen
                     in observe_standard(release, standard, source))
        found.update(configuration.observe(system, source))
    empty_folder(options.work)
    return found


def record(release, options):
    with tempfile.TemporaryDirectory() as folder:
        seen = observe(release, options, release.extract(Path(folder)))
    (release.folder / "command_line.txt").write_text("".join(
        f"{title}\n" + "".join(f"  {fact}\n" for fact in
                               sorted(facts.without_implied(found)))
        for title, found in seen.items()))


def check(release, options):
    with tempfile.TemporaryDirectory() as folder:
        source = release.unpack(Path(folder))
        released = (source / "command_line.txt").read_text()
        today = observe(release, options, source)
    lost = []
    for line in released.splitlines():
        if not line.startswith(" "):
            title = line
        elif line.strip() not in today.get(title, ()):
            lost.append(f"{title}: {line.strip()}")
    if lost:
        raise Failure("\n  ".join(["this no longer holds:", *lost]))
