#!/usr/bin/env python3
"""Runs seeded scenarios on the real library, and judges them by the model.

INBOX_TEST_SEED runs one seed, and INBOX_TEST_FIRST_SEED replaces 1 as the
first. INBOX_MODEL_SEEDS replaces their number.
"""

import argparse
import json
import os
import re
import sys
import time
from collections import defaultdict
from contextlib import closing

from guarantees import judge
from mistakes import MISTAKES
from runner import Driver, run
from scenarios import scenario_of

URLS = {"postgres": "INBOX_TEST_POSTGRES_URL",
        "mariadb": "INBOX_TEST_MYSQL_URL"}


def shorten(driver, scenario, rule, seconds):
    """Removes operations for as long as the rule stays broken."""
    deadline = time.monotonic() + seconds
    size = len(scenario) // 2
    while size > 0:
        start = 0
        while start < len(scenario) and time.monotonic() < deadline:
            shorter = scenario[:start] + scenario[start + size:]
            if rule in judge(run(driver, shorter)):
                scenario = shorter
            else:
                start += size
        size //= 2
    return scenario


def report(driver, seed, rule, example, seconds):
    print(f"FAILED: guarantee {rule}: {example}\n"
          f"INBOX_TEST_SEED={seed} repeats it on {driver.database}. Shortened:",
          flush=True)
    for operation in shorten(driver, scenario_of(seed), rule, seconds):
        print("  " + re.sub("x{200,}", "x...", json.dumps(operation))[:1000])


def check_seeds(driver, seeds, options):
    found = defaultdict(list)
    for seed in seeds:
        for rule, example in judge(run(driver, scenario_of(seed))).items():
            found[rule].append(seed)
            if len(found[rule]) == 1:
                report(driver, seed, rule, example, options.shorten)
        if found and not options.keep_going:
            break
    for rule, failed in sorted(found.items()):
        print(f"FAILED: guarantee {rule}, with the seeds {failed[:10]}")
    return not found


def finding_seed(driver, guarantee, mistake, seeds):
    for seed in seeds:
        broken = judge(run(driver, scenario_of(seed), mistake))
        for rule in broken:
            if rule.startswith(f"{guarantee} "):
                return f"seed {seed} has broken {rule}"
    return None


def check_mistakes(driver, seeds):
    results = []
    for guarantee, (text, mistake) in MISTAKES.items():
        results.append(finding_seed(driver, guarantee, mistake, seeds))
        print(f"{text}: {results[-1] or 'FAILED: no seed has noticed it'}",
              flush=True)
    return all(results)


def seeds_of(count, skipped):
    if seed := os.environ.get("INBOX_TEST_SEED"):
        return [int(seed)]
    first = int(os.environ.get("INBOX_TEST_FIRST_SEED", 1)) + skipped
    return range(first, first + int(os.environ.get("INBOX_MODEL_SEEDS", count)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("driver", help="the program model_driver")
    parser.add_argument("database", choices=["sqlite", *URLS])
    parser.add_argument("--seeds", type=int, default=10, help="how many")
    parser.add_argument("--skip", type=int, default=0,
                        help="how many seeds to leave to other runs")
    parser.add_argument("--mistakes", action="store_true",
                        help="plant a mistake for each guarantee, on SQLite")
    parser.add_argument("--keep-going", action="store_true",
                        help="run all seeds, also after a failure")
    parser.add_argument("--shorten", type=int, default=60, metavar="SECONDS",
                        help="how long to shorten a scenario that fails")
    options = parser.parse_args()
    if URLS.get(options.database, "PATH") not in os.environ:
        print(f"SKIPPED: {URLS[options.database]} is not set")
        return "CI" in os.environ
    with closing(Driver(options.driver, options.database)) as driver:
        if options.mistakes:
            return not check_mistakes(driver, range(1, options.seeds + 1))
        seeds = seeds_of(options.seeds, options.skip)
        return not check_seeds(driver, seeds, options)


if __name__ == "__main__":
    sys.exit(main())
