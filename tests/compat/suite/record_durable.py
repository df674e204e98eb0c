"""Has a release's own programs write the data that stored_durable.py checks.

The comments give the ids of the jobs.
"""

import json

from . import record_calls, record_repairs, record_typed
from .stored_durable import message


def write_sagas(system):
    for name in ("declined", "retrying", "racing", "raced", "cancelled",
                 "impatient"):  # 25 to 30
        system.enqueue("sagas", name.encode(), "--unique", name)
    system.inboxctl("signal", "sagas", "raced", "no", '"ada"', "--by-key")
    system.program("durable")  # the child is 31
    system.program("durable")  # records the child's time-out
    system.inboxctl("signal", "sagas", "raced", "yes", '"bob"', "--by-key")


def write_mailboxes(system):
    for key in ("ada", "bob"):  # 32 and 33
        message(system, key, "lamp", "--start", key, "--message-key", "first")
    message(system, "ada", "rare")
    message(system, "sam", 0, "--start", "sam")  # 34, a dead letter
    system.program("durable")
    message(system, "sam", "vase", "--start", "unused")
    message(system, "ada", "Zoë's desk", "--message-key", "unread")
    message(system, "ada", "chair")
    message(system, "eve", "end", "--start", "eve")
    message(system, "eve", "shelf", "--start", "successor")


def write_requests(system):
    cart = {"queue": "carts", "topic": "items"}
    for request in [
            {**cart, "key": "bob", "value": "desk"},
            {**cart, "key": "bob", "value": "lamp", "message_key": "first"},
            {**cart, "key": "joe", "value": "rug", "start": "joe"},
            {"queue": "sagas", "key": "racing", "signal": "yes",
             "value": "eve"}]:
        system.database.sql(
            "INSERT INTO inbox_jobs (queue, partition_key, payload) VALUES "
            f"('inbox.signals', '{request['key']}', '{json.dumps(request)}')")


def write_jobs(system):
    for payload in (b"first", b"second"):
        for key, mode, delay in [("due", "replace", "1d"),
                                 ("debounced", "replace", "30d"),
                                 ("throttled", "throttle", "1d")]:
            system.enqueue("previews", payload, "--unique", key, "--delay",
                           delay, "--on-duplicate", mode)
    system.enqueue("codes", b"stale", "--expires", "1d")
    system.enqueue("codes", b"fresh", "--expires", "30d")
    for key in ("ada", "ada", "bob"):
        system.enqueue("tenants", key.encode(), "--key", key)


def write_heartbeat(system):
    """The process is killed, so its heartbeat stays."""
    system.database.sql("DELETE FROM inbox_processes")
    with system.start("serve", "backups"):
        system.wait_for_rows("SELECT id FROM inbox_processes")


def write(system, release):
    write_sagas(system)
    write_mailboxes(system)
    if release.has("typed"):
        record_typed.write(system)
    if release.has("repairs"):
        record_repairs.write_actors(system)
    if release.has("calls"):
        record_calls.write(system)
    # No workflow runs from here on.
    system.inboxctl("cancel", "sagas", *system.database.sql(
        "SELECT id FROM inbox_jobs WHERE unique_key = 'cancelled'"))
    write_requests(system)
    write_jobs(system)
    if release.has("repairs"):
        record_repairs.write_waiting_work(system)
    write_heartbeat(system)
