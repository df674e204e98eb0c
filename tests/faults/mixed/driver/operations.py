"""The rules for workload/operations.hpp, and the mistakes that test them."""

import collections
import math

from .history import Run
from .rules import Excuses, committed

REPAIRED = ["begin", "quote", "first", "second", "ship"]


def check(history, tables, operation, end, writes):
    """Compares how each workflow has ended, and what it has written."""
    written = collections.defaultdict(list)
    for queue, job, step in tables.ledger:
        if queue == "operated":
            written[job].append(step)
    jobs = [job.name for job in committed(history, tables, {"commands"})
            if job.key == operation]
    if not jobs:
        yield f"no workflow had the operation {operation}"
    for job in jobs:
        state = tables.ends.get(job)
        if state != end or sorted(written[job]) != sorted(writes):
            yield f"{job} is {state}, and wrote {written[job]}"


def cancel_is_final(history, tables):
    return check(history, tables, "cancel", "cancelled", ["begin"])


def clean_up_runs_once(history, tables):
    return check(history, tables, "clean_up", "cancelled", ["begin", "undo"])


def redrive_continues(history, tables):
    return check(history, tables, "redrive", "done", REPAIRED)


def repair_repeats_its_part(history, tables):
    yield from check(history, tables, "children", "done", REPAIRED)
    yield from check(history, tables, "from_step", "done",
                     REPAIRED + ["quote", "first", "second"])


def cancel_stops_children(history, _tables):
    excuses = Excuses(history)
    confirmed = {event["job"]: event["time"]
                 for event in reversed(history.events["cancelled"])}
    for child in history.events["child"]:
        run = Run("busy", child["process"], child["begun"], child["time"])
        if (run.end > confirmed.get(child["job"], math.inf)
                and not excuses.find(run)):
            yield f"{child['job']} was cancelled before the end of {run}"


def add_write(tables, operation, step):
    job = next(job for job in tables.ends if job.endswith(operation))
    tables.ledger.append(("operated", job, step))


def ship_after_a_cancel(_history, tables):
    add_write(tables, "cancel", "ship")
    return cancel_is_final


def hide_the_cancels(_history, tables):
    tables.ends = dict.fromkeys(tables.ends, "done")
    return clean_up_runs_once


def redrive_from_the_top(_history, tables):
    add_write(tables, "redrive", "begin")
    return redrive_continues


def repeat_a_successful_child(_history, tables):
    add_write(tables, "children", "first")
    return repair_repeats_its_part


def outlive_a_cancel(history, _tables):
    cancel = history.events["cancelled"][-1]
    time = history.events["load_end"][0]["time"] + 1000
    history.events["child"].append(cancel | {"begun": time, "time": time})
    return cancel_stops_children


RULES = [cancel_is_final, clean_up_runs_once, redrive_continues,
         repair_repeats_its_part, cancel_stops_children]
MISTAKES = [ship_after_a_cancel, hide_the_cancels, redrive_from_the_top,
            repeat_a_successful_child, outlive_a_cancel]
