"""Today's code continues the sagas and durable actors that a release stored,
and reads its debounced jobs, expiring jobs and heartbeats."""

import json
from datetime import timedelta

from .deployment import utc_today
from .process import expect, wait_until
from .stored_standard import job


def message(system, key, item, *flags):
    return system.json("message", "carts", key, "items", json.dumps(item),
                       "--by-key", *flags)["result"]


def results(system, queue):
    """Returns each job's result, or else its state, in the order of the ids."""
    jobs = [job(system, queue, number) for number in system.database.sql(
        f"SELECT id FROM inbox_jobs WHERE queue = '{queue}' ORDER BY id")]
    return [one.get("result") or one.get("state") for one in jobs]


def run_workflows(system):
    """Returns the steps that ran until no workflow or request was due."""
    steps = []

    def run_once():
        # The program can stop just as a restart makes an actor due again.
        steps.extend(system.program("durable"))
        return not system.database.sql(
            "SELECT id FROM inbox_jobs WHERE finished_at IS NULL "
            "AND queue IN ('sagas', 'carts', 'inbox.signals') "
            f"AND run_at < '{utc_today() + timedelta(days=2)}'")

    wait_until("the workflows to finish or wait", run_once)
    return sorted(steps)


def check_heartbeat(system):
    def processes():
        report = system.inboxctl("--json", "doctor", check=False).stdout
        return [(one["host"], one["queues"][0]["queue"], one["schedules"])
                for one in json.loads(report)["processes"]]

    expect("processes with an old heartbeat", processes(), [])
    stored = int(system.database.sql("SELECT seen_at FROM inbox_processes")[0])
    # Ahead of the clock, so that it cannot expire during the check.
    system.database.sql(
        f"UPDATE inbox_processes SET seen_at = {stored + 4 * 86400 * 10**6}")
    expect("processes with a current heartbeat", processes(),
           [("host", "backups", ["nightly"])])


def check_resumed_steps(system):
    """No recorded step runs again, and a failed try still counts."""
    # The error of the stored try is its idempotency key.
    stored = system.database.sql(
        "SELECT result FROM inbox_steps WHERE name = 'order'")
    expect("the steps that ran", run_workflows(system), [
        f"order {json.loads(stored[0])['error']}", "pay retrying",
        "release cancelled", "release declined", "release impatient",
        "release raced", "release racing", "release retrying"])
    expect("the sagas", results(system, "sagas"), [
        "no_receiver: Zoë's card", "no_receiver: Zoë's card", "yes from eve",
        "no from ada", "cancelled", "timed_out"])


def check_mailboxes(system):
    expect("the requests", system.database.sql(
        "SELECT status FROM inbox_jobs WHERE queue = 'inbox.signals' "
        "AND partition_key IN ('bob', 'joe', 'racing')"),
        ["done"] * 4)
    for key in ("first", "unread"):
        expect(f'the stored message key "{key}"',
               message(system, "ada", "again", "--message-key", key),
               "duplicate")
    # This skips the message that the dead actor could not decode.
    system.inboxctl("redrive", "carts", "--from-step", "next", "--id",
                    *system.database.sql("SELECT id FROM inbox_jobs WHERE queue"
                                         " = 'carts' AND status = 'failed'"))
    for key in ("ada", "bob", "eve", "joe", "sam"):
        message(system, key, "end")
    run_workflows(system)
    expect("the carts", sorted(results(system, "carts")), [
        "ada, lamp, rare, Zoë's desk, chair", "bob, lamp, desk", "eve",
        "joe, rug", "sam, vase", "successor, shelf"])


def payloads_run(system, queue):
    return sorted(one.payload for one in system.serve(queue))


def check_debounce(system):
    # The longest wait counts from the stored request, so the job stays due.
    system.enqueue("previews", b"third", "--unique", "due", "--delay", "1h",
                   "--on-duplicate", "replace", "--longest-wait", "1d")
    expect("due previews", payloads_run(system, "previews"),
           [b"second", b"third"])
    system.enqueue("previews", b"last", "--unique", "debounced",
                   "--on-duplicate", "replace")
    expect("the replaced preview", payloads_run(system, "previews"), [b"last"])
    expect("all previews", results(system, "previews"), ["done"] * 3)


def check_expiry(system):
    expect("codes that ran", payloads_run(system, "codes"), [b"fresh"])
    expect("all codes", system.database.sql(
        "SELECT status FROM inbox_jobs WHERE queue = 'codes' ORDER BY id"),
        ["discarded", "done"])


def check(system):
    check_resumed_steps(system)
    check_mailboxes(system)
    check_debounce(system)
    check_expiry(system)
    expect("jobs under a limit", payloads_run(system, "tenants"),
           [b"ada", b"ada", b"bob"])
