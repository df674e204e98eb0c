"""Everything that a release's inboxctl offered is still there.

The same observations are made of the release, once, and of today's inboxctl.
An observation is a set of facts; today's may only have more of them.
"""

import json
import re
import shlex

from . import configuration, deployment, facts, http_routes
from .process import Failure, empty_folder


def observe_help(system, command=()):
    text = system.inboxctl(*command, "--help").stdout
    yield " ".join(["inboxctl", *command, "--help"]), facts.of_help(text)
    section = re.search(r"^Subcommands:\n((?:  .*\n)+)", text, re.MULTILINE)
    for name in re.findall(r"^  (\w+)", section[1] if section else "", re.M):
        yield from observe_help(system, (*command, name))


def observe_command(system, line):
    result = system.inboxctl(*shlex.split(line), check=False)
    found = {f"exit {result.returncode}"}
    if "--json" in line and result.stdout:
        found |= facts.of_json(json.loads(result.stdout))
    if "--log-json" in line:
        found |= {f"log key {key}" for entry in result.stderr.splitlines()
                  for key in json.loads(entry)}
    return f"inboxctl {line}", found | facts.of_metrics(result.stdout)


def observe(release, options):
    with deployment.restored(release, options) as system:
        found = dict(observe_help(system))
        if release.has("http"):
            found.update(http_routes.observe_page(system))
        found.update(observe_command(system, line)
                     for line in release.manifest["commands"])
        variables = system.log.with_suffix(".variables").read_text()
        found["a handler's environment"] = set(variables.split())
        if release.has("http"):
            found.update(http_routes.observe_monitor(system))
        source = release.extract(options.work / "source")
        found.update(configuration.observe(system, source))
    empty_folder(options.work)
    return found


def record(release, options):
    (release.folder / "command_line.txt").write_text("".join(
        f"{title}\n" + "".join(f"  {fact}\n" for fact in
                               sorted(facts.without_implied(found)))
        for title, found in observe(release, options).items()))


def check(release, options):
    today = observe(release, options)
    lost = []
    for line in (release.folder / "command_line.txt").read_text().splitlines():
        if not line.startswith(" "):
            title = line
        elif line.strip() not in today.get(title, ()):
            lost.append(f"{title}: {line.strip()}")
    corrected = release.manifest.get("corrected_facts", [])
    if lost := [fact for fact in lost if fact not in corrected]:
        raise Failure("\n  ".join(["this no longer holds:", *lost]))
