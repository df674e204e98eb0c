"""The checker. Each rule yields its violations, from history and tables."""

import bisect
import collections
import dataclasses
import datetime
import itertools
import math

from .configuration import (LEASE, MOST_AT_ONCE, SCHEDULES, SLOWDOWN,
                            STARTS_A_SECOND)
from .processes import NODE_SERVICES, NODES

TRANSACTIONAL = {"booked", "row_lock_booked", "advisory_booked", "received",
                 "signals", "charge", "close"}
WORKFLOW = {"reserve", "charge", "parts", "signals", "close", "busy"}
ORDERED = {"ordered", "received"}
AT_ONCE = {"limited": MOST_AT_ONCE, "ordered": 1, "advisory": 1}

# A drain, a broker's restart and an old snapshot explain no duplicate.
KILLS = {"kill", "kill_program", "kill_relay"}
LOCKS = {"lock_rows", "lock_table"}
OF_ONE_PROCESS = {*KILLS, "freeze", "cut", "silence"}
OF_ALL_PROCESSES = {"crash", "promote", "fill_disk", "shift_clock", "stall",
                    "long_write"}
SECONDS_TO_SETTLE = 1.5 * SLOWDOWN
SECONDS_TO_RECOVER = 3
LOCK_TIMEOUT = 3  # 3/4 of the workload's statement timeout, in whole seconds
SECONDS_TO_FREE_A_KEY = 15 * SLOWDOWN
MOST_PASSING = 200  # half of the backlog that a producer adds at once


class Excuses:
    """Finds a fault that may have cost a run its lease, lock or outcome."""

    def __init__(self, history):
        self.database = history.events["setup"][0]["database"]
        # No lease can be extended while a producer has SQLite's write lock.
        long_writes = [
            {**offer, "kind": "long_write", "target": offer["process"]}
            for offer in history.events["offer"] if self.database == "sqlite"
            and offer["time"] - offer.get("begun", math.inf) > LEASE / 3]
        # A lease that a shifted clock has written is wrong until its extension.
        faults = [{**f, "time": f["time"] + LEASE / 2}
                  if f["kind"] == "shift_clock" else f
                  for f in history.events["fault"]]
        self.faults = sorted([*faults, *long_writes], key=lambda f: f["time"])
        self.locks = [f for f in self.faults if f["kind"] in LOCKS]
        self.kills = [f for f in self.faults if f["kind"] in KILLS]
        self.ends = [fault["time"] for fault in self.faults]
        self.longest = max((f["time"] - f["begun"] for f in self.faults),
                           default=0)

    def reaches(self, fault, run):
        kind, target = fault["kind"], fault["target"]
        if kind in KILLS and target == run.process:
            return run.start <= fault["time"]
        if self.database == "sqlite" and kind in ("cut", "silence"):
            return target == run.process and target in NODES
        # SQLite has one lock. A handler's own transaction is rolled back at the
        # lock timeout.
        if kind in LOCKS:
            return (self.database == "sqlite"
                    or (run.queue in TRANSACTIONAL
                        and fault["time"] - run.end > LOCK_TIMEOUT))
        # Its open transaction can block others. Postgres locks only the rows
        # that it uses, and only the parts of a workflow share one.
        if (kind in ("freeze", "silence") and target not in NODES
                and (self.database != "postgres" or run.queue in WORKFLOW)):
            return True
        feeders = NODE_SERVICES if run.process in NODES else []
        return kind in OF_ALL_PROCESSES or (
            kind in OF_ONE_PROCESS and target in (run.process, *feeders))

    def find(self, *runs, without=(), before=math.inf):
        """Returns the kind of such a fault, or None."""
        for run in runs:
            settled = min(run.end + SECONDS_TO_SETTLE, before)
            first = bisect.bisect(self.ends, run.start - SECONDS_TO_RECOVER)
            last = bisect.bisect(self.ends, settled + self.longest)
            for fault in self.faults[first:last]:
                if (fault["begun"] < settled and fault["kind"] not in without
                        and self.reaches(fault, run)):
                    return fault["kind"]
        return None

    def for_duplicate(self, earlier, later):
        """A fault can delay a start past its lease, but a kill cannot."""
        return (self.find(earlier) or self.find(later, without=KILLS)
                or self.while_locked(earlier, later)
                or self.killed_while_settling(earlier, before=later.start))

    def killed_while_settling(self, run, before=math.inf):
        """On a busy machine, an outcome may take the half lease that it has."""
        end = min(run.end + LEASE / 2, before)
        return next((f["kind"] for f in self.kills if f["target"] == run.process
                     and run.end < f["begun"] < end), None)

    def while_locked(self, earlier, later):
        end = self.unlocked_at(earlier)
        if end == earlier.end:
            return None
        return self.find(dataclasses.replace(earlier, end=end),
                         before=later.start)

    def unlocked_at(self, run):
        """An outcome waits in memory for as long as its row is locked.

        A job that was claimed ahead can be locked long before it starts.
        """
        return next((lock["time"] for lock in self.locks
                     if lock["begun"] - SECONDS_TO_SETTLE < run.end
                     < lock["time"]), run.end)


def committed(history, tables, queues=None):
    return [job for job in history.jobs if job.offer in tables.offers
            and (queues is None or job.queue in queues)]


def by_key(jobs):
    keys = collections.defaultdict(list)
    for job in jobs:
        keys[job.queue, job.key].append(job)
    return keys


def duplicates(history):
    """Yields a job and two runs, if the first succeeded or had not ended."""
    for job, runs in history.runs.items():
        for earlier, later in itertools.pairwise(runs):
            if earlier.succeeded or later.start < earlier.end:
                yield job, earlier, later


def nothing_lost(history, tables):
    for offer in history.results.keys() - tables.offers:
        if history.result_of(offer) == "confirmed":
            yield f"the confirmed transaction {offer} is gone"
    for job in committed(history, tables):
        may_not_run = job.queue == "debounced" or job.key == "stale"
        if history.first_success(job) == math.inf and not may_not_run:
            yield f"{job} never succeeded"


def latest_request_runs(history, tables):
    """A commit whose result is unknown may come late, and replace the last."""
    for jobs in by_key(committed(history, tables, {"debounced"})).values():
        latest = [job for job in jobs
                  if history.result_of(job.offer) != "confirmed"] + jobs[-1:]
        if all(history.first_success(job) == math.inf for job in latest):
            yield f"{jobs[-1]} was swallowed"


def nothing_stale(history, tables):
    for job in committed(history, tables, {"expiring"}):
        if job.key == "stale" and history.runs_of(job):
            yield f"{job} ran after it had expired"


def fair_turns(history, tables):
    """Any fault may hold a job back, or the process that knows of its key.
    The other key also gets a turn for each earlier job of the job's own."""
    keys = by_key(committed(history, tables, {"fair"}))
    large = sorted(run.start for job in keys["fair", "large"]
                   for run in history.runs_of(job))
    waits = []
    for job in keys["fair", "small"]:
        if history.result_of(job.offer) != "confirmed":
            continue
        added = history.results[job.offer]["time"]
        begun = min((run.start for run in history.runs_of(job)), default=added)
        waits.append((job, added, begun))
    for job, added, begun in waits:
        passed = bisect.bisect(large, begun) - bisect.bisect(large, added)
        if passed > MOST_PASSING:
            passed -= sum(since < added < start < begun
                          for _, since, start in waits)
        if passed > MOST_PASSING and not any(
                f["begun"] < begun and added < f["time"] + SECONDS_TO_RECOVER
                for f in history.events["fault"]):
            yield f"{job} waited for {passed} jobs of another key"


def carts_balance(history, tables):
    """A cart may be abandoned between any two of its messages."""
    sent, booked = collections.defaultdict(list), collections.defaultdict(list)
    for offer in history.events["offer"]:
        if "cart" in offer and offer["offer"] in tables.offers:
            customer, event = offer["cart"]
            sent[customer] += [event["item"]] if "item" in event else [
                "reserved", "sold" if event["card"] == "good" else "released"]
    for customer, state, *items in tables.stock:
        booked[customer] += {"abandoned": items,
                             "reserved": [*items, state]}.get(state, [state])
    for customer in {*sent, *booked}:
        if sent[customer] != booked[customer]:
            yield f"{customer} sent {sent[customer]}, not {booked[customer]}"
    states = {state for _, state, *_ in tables.stock}
    for state in {"sold", "released"} - states:
        yield f"no cart was {state}"


def follow_ups_match_acks(_history, tables):
    """A receipt names one run. `exactly_once` checks the sales' messages."""
    acks, receipts = map(collections.Counter, (tables.acks, tables.receipts))
    yield from (f"{run} was acked alone" for run in acks - receipts)
    yield from (f"{run} has a receipt too many" for run in receipts - acks)


def nothing_invented(history, tables):
    for offer in tables.offers:
        if history.result_of(offer) == "rolled_back":
            yield f"{offer} was rolled back, and has committed"
    known = {(job.queue, job.name) for job in committed(history, tables)}
    for job in history.runs:
        if job not in known and job[0] != "ticks":
            yield f"{job} ran, and no transaction has committed it"


def exactly_once(history, tables):
    rows = collections.Counter(row[:2] for row in tables.ledger)
    for job in committed(history, tables, TRANSACTIONAL):
        if rows[job.queue, job.name] != 1:
            yield f"{job} has {rows[job.queue, job.name]} rows in the ledger"


def key_order(history, tables):
    """A commit whose result is unknown may come late, and has no place."""
    confirmed = [job for job in committed(history, tables, ORDERED)
                 if history.result_of(job.offer) == "confirmed"]
    booked = {job: float(time) for queue, job, time in tables.ledger
              if queue == "received"}
    for jobs in by_key(confirmed).values():
        for earlier, later in itertools.pairwise(jobs):
            if booked.get(later.name, math.inf) < booked.get(earlier.name, 0):
                yield f"{later} was committed before {earlier}"
            if any(run.start < history.first_success(earlier)
                   for run in history.runs_of(later)):
                yield f"{later} started before {earlier} had succeeded"


def runs_by_key(history, tables, queues):
    for key, jobs in by_key(committed(history, tables, queues)).items():
        yield key, sorted((run for job in jobs for run in history.runs_of(job)),
                          key=lambda run: run.start)


def concurrency_limit(history, tables):
    excuses = Excuses(history)
    for key, runs in runs_by_key(history, tables, AT_ONCE):
        running = []
        for run in runs:
            running = [other for other in running if other.end > run.start]
            running.append(run)
            if len(running) > AT_ONCE[key[0]] and not excuses.find(*running):
                yield f"{key} had these at once: {running}"


def rate_limit(history, tables):
    """Three seconds' starts take two at least: a handler may start late."""
    excuses = Excuses(history)
    count = 3 * STARTS_A_SECOND
    for key, runs in runs_by_key(history, tables, {"paced"}):
        for at, (first, last) in enumerate(zip(runs, runs[count:])):
            if (last.start - first.start < 2
                    and not excuses.find(*runs[at:at + count + 1])):
                yield f"{key} had {count} starts from {first} to {last}"


def unique_keys(history, tables):
    """A job holds its key at least from its commit to its first success."""
    for jobs in by_key(committed(history, tables, {"unique"})).values():
        spans = sorted((history.results[job.offer]["time"],
                        history.first_success(job), job.name) for job in jobs
                       if history.result_of(job.offer) == "confirmed")
        spans = [span for span in spans if span[0] < span[1]]
        for earlier, later in itertools.pairwise(spans):
            if later[0] < earlier[1]:
                yield f"{later[2]} was added while {earlier[2]} had its key"


def refusals_explained(history, tables):
    """Only an unfinished job with the same unique key keeps a new one out."""
    offered = {e["offer"]: e["time"] for e in history.events["offer"]}
    holders = by_key(committed(history, tables, {"unique"}))
    excuses = Excuses(history)
    finished = {job.name: max(map(excuses.unlocked_at, history.runs_of(job)),
                              default=-math.inf)
                for jobs in holders.values() for job in jobs}
    for refusal in history.events["refusal"]:
        since = refusal["begun"] - SECONDS_TO_FREE_A_KEY
        if not any(since < finished[job.name]
                   for job in holders["unique", refusal["key"]]
                   if offered[job.offer] < refusal["time"]):
            yield f"no job had the key of {refusal}"


def one_job_per_slot(history, tables):
    def minute(slot):
        return round(datetime.datetime.fromisoformat(slot).timestamp() / 60)

    rows = collections.Counter(
        (job.split()[0], minute(job.split()[1]))
        for queue, job, _ in tables.ledger if queue == "ticks")
    first = history.events["setup"][0]["schedules_begin"] // 60 + 1
    last = history.events["load_end"][0]["wall_time"] // 60
    due = itertools.product(SCHEDULES, range(int(first), int(last) + 1))
    for slot in sorted({*due, *rows}):
        if rows[slot] != 1:
            yield f"the slot {slot} has {rows[slot]} jobs"


def every_wait_ends(_history, tables):
    for row in tables.unfinished:
        yield f"{row} has not finished"


def workflow_results(_history, tables):
    signals = {job: detail for queue, job, detail in tables.ledger
               if queue == "signals"}
    for queue, job, detail in tables.ledger:
        if queue == "close" and job in signals:
            approval = "timed_out" if signals[job] == "too_late" else job
            if detail != f"{approval} {job}a {job}b":
                yield f"{job} saw '{detail}'; its signal was {signals[job]}"


def duplicates_explained(history, _tables):
    excuses = Excuses(history)
    for job, *runs in duplicates(history):
        if not excuses.for_duplicate(*runs):
            yield f"{job} ran twice without a fault: {runs}"


def services_survive(history, _tables):
    """Only a start may fail: with the usual code, and during a fault."""
    yield from (f"{e['process']} did not stop" for e in history.events["hang"])
    for event in history.events["exit"]:
        if event["code"] == event["expected"]:
            continue
        launched = [e["time"] for e in history.events["launch"]
                    if e["process"] == event["process"]
                    and e["time"] < event["time"]][-1]
        was_ready = any(e["process"] == event["process"]
                        and launched < e["time"] < event["time"]
                        for e in history.events["ready"])
        had_fault = any(f["begun"] < event["time"] and launched < f["time"]
                        for f in history.events["fault"])
        if was_ready or not had_fault or event["code"] not in (1, -15):
            yield f"a process ended by itself: {event}"


def enough_happened(history, _tables):
    setup = history.events["setup"][0]
    kinds = {fault["kind"] for fault in history.events["fault"]}
    yield from (f"no fault {kind}" for kind in set(setup["faults"]) - kinds)
    done = collections.Counter(queue for queue, _ in history.runs)
    for queue in setup["queues"]:
        if done[queue] < 10:
            yield f"only {done[queue]} jobs ran in {queue}"
    if not any(history.result_of(e["offer"]) == "rolled_back"
               for e in history.events["offer"]):
        yield "no transaction was rolled back"
    if share_without_excuse(history) < 0.05:
        yield "a fault could explain a duplicate of nearly every run"


def share_without_excuse(history):
    excuses = Excuses(history)
    runs = [run for runs in history.runs.values() for run in runs]
    return sum(not (excuses.find(run) or excuses.killed_while_settling(run))
               for run in runs) / max(1, len(runs))


RULES = [nothing_lost, nothing_invented, exactly_once, key_order,
         concurrency_limit, rate_limit, unique_keys, refusals_explained,
         one_job_per_slot, every_wait_ends, workflow_results,
         duplicates_explained, services_survive, enough_happened,
         latest_request_runs, nothing_stale, fair_turns, carts_balance,
         follow_ups_match_acks]
