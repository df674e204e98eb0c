"""Plants mistakes in the record of a correct run, to test the checker.

Each function changes a history and its tables, and returns the rule that must
notice. Those that add runs put them after the last fault.
"""

import dataclasses

from . import bank, operations, rules
from .configuration import LEASE, MOST_AT_ONCE, STARTS_A_SECOND
from .history import Run


def confirmed_jobs(history, queue):
    return [job for job in history.jobs if job.queue == queue
            and history.result_of(job.offer) == "confirmed"]


def jobs_of_busiest_key(history, queue):
    return max(rules.by_key(confirmed_jobs(history, queue)).values(), key=len)


def quiet_run(history, offset=0):
    start = history.events["load_end"][0]["time"] + 1000 + offset
    return Run("plain", "worker-0", start, start + 1, succeeded=True)


def crowd(history, queue, count):
    job = confirmed_jobs(history, queue)[0]
    history.runs[job.queue, job.name] = [quiet_run(history)] * count


def first_row(tables, queue):
    return next(row for row in tables.ledger if row[0] == queue)


def lose_a_job(history, _tables):
    del history.runs["plain", confirmed_jobs(history, "plain")[0].name]
    return rules.nothing_lost


def lose_a_commit(history, tables):
    tables.offers.remove(confirmed_jobs(history, "plain")[0].offer)
    return rules.nothing_lost


def run_a_rolled_back_job(history, _tables):
    job = next(job for job in history.jobs
               if history.result_of(job.offer) == "rolled_back")
    history.runs[job.queue, job.name] = [quiet_run(history)]
    return rules.nothing_invented


def book_twice(_history, tables):
    tables.ledger.append(first_row(tables, "received"))
    return rules.exactly_once


def skip_a_booking(_history, tables):
    tables.ledger.remove(first_row(tables, "charge"))
    return rules.exactly_once


def swap_two_jobs(history, _tables):
    jobs = jobs_of_busiest_key(history, "ordered")
    one, other = (("ordered", job.name) for job in jobs[:2])
    runs = history.runs
    runs[one], runs[other] = runs[other], runs[one]
    return rules.key_order


def commit_out_of_order(history, tables):
    job = jobs_of_busiest_key(history, "received")[1]
    tables.ledger.append((job.queue, job.name, "0"))
    return rules.key_order


def exceed_the_concurrency(history, _tables):
    crowd(history, "limited", MOST_AT_ONCE + 1)
    return rules.concurrency_limit


def exceed_the_rate(history, _tables):
    crowd(history, "paced", 3 * STARTS_A_SECOND + 1)
    return rules.rate_limit


def keep_a_unique_job_waiting(history, _tables):
    jobs = jobs_of_busiest_key(history, "unique")
    for job in jobs[:2]:
        history.runs[job.queue, job.name] = [quiet_run(history)]
    return rules.unique_keys


def keep_a_unique_key_taken(history, _tables):
    time = quiet_run(history).start
    history.events["refusal"].append({"key": "0", "begun": time, "time": time})
    return rules.refusals_explained


def repeat_a_slot(_history, tables):
    tables.ledger.append(first_row(tables, "ticks"))
    return rules.one_job_per_slot


def skip_a_slot(_history, tables):
    slot = sorted(row for row in tables.ledger if row[0] == "ticks")[2]
    tables.ledger.remove(slot)
    return rules.one_job_per_slot


def leave_a_workflow_waiting(_history, tables):
    tables.unfinished.append(("inbox_jobs", "1", "orders", "pending"))
    return rules.every_wait_ends


def fail_a_child(_history, tables):
    queue, job, detail = row = first_row(tables, "close")
    tables.ledger.remove(row)
    tables.ledger.append((queue, job, detail.replace(job + "a", "failed")))
    return rules.workflow_results


def repeat_a_job_during_a_drain(history, _tables):
    runs = [quiet_run(history), quiet_run(history, 2)]
    history.runs["plain", confirmed_jobs(history, "plain")[0].name] = runs
    history.events["fault"] += [
        {"kind": kind, "target": target, "begun": runs[0].start,
         "time": runs[1].end}
        for kind, target in [("drain", "worker-0"), ("kill", "worker-1")]]
    return rules.duplicates_explained


def repeat_a_finished_job_after_a_kill(history, _tables):
    runs = [quiet_run(history), quiet_run(history, 10)]
    history.runs["plain", confirmed_jobs(history, "plain")[0].name] = runs
    time = runs[1].start - 1
    history.events["fault"].append(
        {"kind": "kill", "target": "worker-0", "begun": time, "time": time})
    return rules.duplicates_explained


def repeat_a_job_well_after_a_clock_shift(history, _tables):
    runs = [quiet_run(history), quiet_run(history, 2)]
    history.runs["plain", confirmed_jobs(history, "plain")[0].name] = runs
    end = runs[0].start - LEASE - 1.5
    history.events["fault"].append({"kind": "shift_clock", "target": "worker-0",
                                    "begun": end - 2, "time": end})
    return rules.duplicates_explained


def crash_a_service(history, _tables):
    history.events["exit"][-1] = {**history.events["exit"][-1], "code": -11}
    return rules.services_survive


def cause_no_fault(history, _tables):
    history.events["fault"].clear()
    return rules.enough_happened


def run_no_workflow(history, _tables):
    for job in [job for job in history.runs if job[0] == "close"]:
        del history.runs[job]
    return rules.enough_happened


def swallow_the_last_request(history, _tables):
    for job in jobs_of_busiest_key(history, "debounced"):
        history.runs[job.queue, job.name] = []
    for job in history.jobs:
        if history.result_of(job.offer) == "unknown":
            history.runs[job.queue, job.name] = []
    return rules.latest_request_runs


def run_a_stale_job(history, _tables):
    job = next(job for job in confirmed_jobs(history, "expiring")
               if job.key == "stale")
    history.runs[job.queue, job.name] = [quiet_run(history)]
    return rules.nothing_stale


def wait_for_a_backlog(history, _tables):
    history.events["fault"].clear()
    for job in confirmed_jobs(history, "fair"):
        history.runs[job.queue, job.name] = [
            quiet_run(history, 2 if job.key == "small" else 0)]
    return rules.fair_turns


def lose_a_message(_history, tables):
    entry = next(e for e in tables.stock if e[1] == "reserved" and e[2:])
    tables.stock = [e[:-1] if e is entry else e for e in tables.stock]
    return rules.carts_balance


def lose_a_follow_up(_history, tables):
    tables.receipts = tables.receipts[1:]
    return rules.follow_ups_match_acks


def repeat_a_follow_up(_history, tables):
    tables.receipts = tables.receipts + tables.receipts[:1]
    return rules.follow_ups_match_acks


MISTAKES = [
    lose_a_job, lose_a_commit, run_a_rolled_back_job, book_twice,
    skip_a_booking, swap_two_jobs, commit_out_of_order, exceed_the_concurrency,
    exceed_the_rate, keep_a_unique_job_waiting, keep_a_unique_key_taken,
    repeat_a_slot, skip_a_slot, leave_a_workflow_waiting, fail_a_child,
    repeat_a_job_during_a_drain, repeat_a_finished_job_after_a_kill,
    repeat_a_job_well_after_a_clock_shift,
    crash_a_service, cause_no_fault, run_no_workflow, swallow_the_last_request,
    run_a_stale_job, wait_for_a_backlog, lose_a_message, lose_a_follow_up,
    repeat_a_follow_up, *bank.MISTAKES, *operations.MISTAKES]


def unnoticed_mistakes(history, tables, checked, mistakes):
    untested = set(checked)
    for plant in mistakes:
        changed = history.copy(), dataclasses.replace(
            tables, offers=set(tables.offers), ledger=list(tables.ledger),
            unfinished=list(tables.unfinished))
        rule = plant(*changed)
        untested.discard(rule)
        if next(rule(*changed), None) is None:
            yield f"{rule.__name__} did not notice {plant.__name__}"
    yield from (f"no mistake tests {rule.__name__}" for rule in untested)
