"""The history of a run: one JSON object for each event, from all processes."""

import collections
import copy
import dataclasses
import json
import math
import os
import time


def record(event, **fields):
    line = {"event": event, "time": time.monotonic(), **fields}
    file = os.open("history", os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)
    os.write(file, f"\t{json.dumps(line)}\n".encode())
    os.close(file)


def read_events():
    """A process may be writing the last line, and a kill can cut a write short.

    Each event therefore begins with a tab, which its JSON does not contain.
    """
    with open("history", encoding="utf-8") as file:
        return [json.loads(line.rpartition("\t")[2]) for line in file
                if line.endswith("\n")]


@dataclasses.dataclass
class Run:
    """One call of a handler. Without an end, its process was killed."""

    queue: str
    process: str
    start: float
    end: float = math.inf
    succeeded: bool = False


@dataclasses.dataclass
class Job:
    queue: str
    name: str
    key: str
    offer: str


@dataclasses.dataclass
class Tables:
    """What the database holds at the end."""

    offers: set  # the producers' transactions that have committed
    ledger: list  # queue, job and detail, from transactional handlers
    unfinished: list  # table, id, queue and state
    stock: list  # customer, state and items, from the shopping carts
    acks: list  # the results of the sales that are done
    receipts: list  # the payloads of their follow-up jobs
    balances: dict  # the cents of each account
    points: dict  # of each account
    accounts: list  # the key and the status of each account's job
    entries: list  # each a text of transfer, account, cents and time
    trip_log: list  # trip and event
    ends: dict  # how each workflow of the operator has ended
    front: dict  # see front.read_runs


class History:
    """Events by kind, jobs in the order of their offers, and their runs."""

    def __init__(self, events):
        self.events = collections.defaultdict(list)
        for event in events:
            self.events[event["event"]].append(event)
        self.results = {e["offer"]: e for e in self.events["result"]}
        self.jobs = [Job(*job, event["offer"])
                     for event in self.events["offer"] for job in event["jobs"]]
        self.runs = collections.defaultdict(list)
        running = collections.defaultdict(list)
        for event in events:
            if event["event"] not in ("start", "end"):
                continue
            job = event["queue"], event["job"]
            if event["event"] == "start":
                run = Run(event["queue"], event["process"], event["time"])
                self.runs[job].append(run)
                running[job, event["pid"]].append(run)
            else:
                run = running[job, event["pid"]].pop(0)
                run.end, run.succeeded = event["time"], event["succeeded"]
        for runs in running.values():
            for run in runs:
                run.end = self.next_kill(run)

    def copy(self):
        """A copy in which lists of events and runs can be replaced."""
        other = copy.copy(self)
        other.events = collections.defaultdict(
            list, {kind: list(events) for kind, events in self.events.items()})
        other.runs = dict(self.runs)
        return other

    def next_kill(self, run):
        return min((e["time"] for e in self.events["fault"]
                    if e["kind"] in ("kill", "kill_program", "kill_relay")
                    and e["target"] == run.process and e["time"] >= run.start),
                   default=math.inf)

    def result_of(self, offer):
        """A producer that was killed has left its last result unknown."""
        return self.results.get(offer, {}).get("result", "unknown")

    def runs_of(self, job):
        return self.runs.get((job.queue, job.name), [])

    def first_success(self, job):
        return min((run.end for run in self.runs_of(job) if run.succeeded),
                   default=math.inf)
