#!/usr/bin/env python3
"""Measures a long-running worker on Postgres, and when it reads a file.

It creates a table of its own with inboxctl, and drops it with psql. The times
include the start and the shutdown of the processes.
"""

import argparse
import contextlib
import json
import os
import pathlib
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator

WORKER = pathlib.Path(__file__).resolve().parents[1] / "demos/workers/worker.py"
TARGET_RATE = 15_000
TARGET_RATIO = 0.7


def absolute(path: str) -> str:
    return os.path.abspath(path)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("inboxctl", type=absolute)
    parser.add_argument("url", help="a Postgres database")
    parser.add_argument("--jobs", type=int, default=200_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--workers", type=int, default=500)
    parser.add_argument("--prefetch", type=int, default=1000)
    parser.add_argument("--worker", type=absolute, default=str(WORKER))
    parser.add_argument("--node", action="store_true",
                        help="run the worker in an inboxctl node")
    return parser.parse_args()


def run(*command: str) -> str:
    return subprocess.run(command, check=True, text=True,
                          stdout=subprocess.PIPE).stdout


def query(url: str, statement: str) -> str:
    return run("psql", "-XqtA", url, "-c", statement).strip()


def seconds_from_file(options: argparse.Namespace) -> float:
    with tempfile.TemporaryFile("w+") as jobs:
        for call in range(1, options.jobs + 1):
            print(json.dumps({"call": call, "queue": "q", "group": "q",
                              "id": call, "attempt": 1, "headers": {},
                              "payload": "x"}), file=jobs)
        jobs.seek(0)
        start = time.monotonic()
        subprocess.run([options.worker], check=True, stdin=jobs,
                       stdout=subprocess.DEVNULL)
        return time.monotonic() - start


@contextlib.contextmanager
def filled_table(options: argparse.Namespace) -> Iterator[str]:
    table = f"bench_long_running_{os.getpid()}"
    run(options.inboxctl, "init", options.url, "--name", table, "--force")
    try:
        with open("inboxctl.toml", "a") as config:
            print(f"[queue.q]\nprefetch = {options.prefetch}", file=config)
        run(options.inboxctl, "enqueue", "q", "--payload", "x",
            "--count", str(options.jobs))
        query(options.url, f"VACUUM ANALYZE {table}")
        yield table
    finally:
        query(options.url, f"DROP TABLE {table}")


def serve(options: argparse.Namespace) -> None:
    service = [options.inboxctl, "serve", "q", "--until-empty"]
    handler = ["--workers", str(options.workers), "--long-running",
               "--exec", options.worker]
    if not options.node:
        run(*service, *handler)
        return
    with subprocess.Popen([*service, "--nodes", "0"], text=True,
                          stderr=subprocess.PIPE) as process:
        assert process.stderr
        address = next(line for line in process.stderr
                       if "can join at" in line).split()[-1]
        with subprocess.Popen([options.inboxctl, "node", "q", "--join",
                               address, *handler]) as node:
            process.communicate()
            node.terminate()


def seconds_from_queue(options: argparse.Namespace) -> float:
    with filled_table(options) as table:
        start = time.monotonic()
        serve(options)
        seconds = time.monotonic() - start
        done = query(options.url,
                     f"SELECT count(*) FROM {table} WHERE status = 'done'")
        if int(done) != options.jobs:
            raise SystemExit(f"only {done} of {options.jobs} jobs are done")
        return seconds


def main() -> None:
    options = parse_options()
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        from_file, from_queue = (
            options.jobs / statistics.median(
                measure(options) for _ in range(options.rounds))
            for measure in (seconds_from_file, seconds_from_queue))
    ratio = from_queue / from_file
    print(json.dumps({
        "jobs_per_second": round(from_queue),
        "from_file_per_second": round(from_file), "ratio": round(ratio, 2),
        "target_met": from_queue >= TARGET_RATE or ratio >= TARGET_RATIO}))


if __name__ == "__main__":
    main()
