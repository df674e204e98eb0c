"""Has a release's own programs write the data that stored_repairs.py checks."""

import json
from datetime import datetime, timedelta, timezone

from .process import expect, wait_until
from .stored_calls import DAY
from .stored_repairs import add_to_basket, note, run_actors, send, slots


def order(system, key, call, name="", milliseconds=0):
    send(system, f"tills/{key}", "order",
         {"call": call, "name": name, "milliseconds": milliseconds})


def write_retries(system):
    """Each actor waits a day for the second try of its second message."""
    for key, text in ("recovering", "fragile"), ("failing", "broken"):
        for one in ("first", text, "last"):
            note(system, f"booths/{key}", one)


def write_failures(system):
    """Each actor sets one message aside. Its key names the origin or cause."""
    note(system, "tills/mail", "first")
    note(system, "tills/mail", "fragile", "--request-key", "resent")
    note(system, "tills/told", "first")
    order(system, "sender", "send", "fragile")
    order(system, "internal", "send_later", "fragile", 1)
    for key in ("timer", "outdated"):
        order(system, key, "set_timer", "fragile", 1)
    send(system, "tills/continuation", "forward", {}, "--request-key", "resent")
    send(system, "tills/promise", "linger", {})


def write_ends(system):
    for key in ("removed", "waiting"):
        note(system, f"tills/{key}", "first")
        order(system, key, "set_timer", "timer", DAY)
    order(system, "waiting", "send_later", "later", DAY + 60_000)
    note(system, "tills/ended", "first", "--request-key", "last")
    order(system, "ended", "erase")


def write_basket(system):
    for item in ("vase", "desk"):
        add_to_basket(system, item)
    mailbox = ("mail", "baskets", "basket", "--by-key")
    system.inboxctl(*mailbox, "--reason", "postponed", "--set-aside",
                    system.json(*mailbox)["messages"][-2]["number"])


def expect_origins(system):
    rows = system.database.sql("SELECT * FROM inbox_messages")
    expect("the origins that no set-aside message has", [
        origin for origin
        in ("mail", "internal", "timer", "continuation", "promise")
        if not any(f'"origin":"{origin}"' in row for row in rows)], [])


def write_actors(system):
    write_retries(system)
    write_failures(system)
    write_ends(system)
    add_to_basket(system, "lamp", "--start", "basket")
    run_actors(system)
    order(system, "outdated", "cancel_timer", "fragile")
    run_actors(system)
    expect_origins(system)
    note(system, "tills/removed", "unread")
    system.inboxctl("cancel", "tills", "--unique", "removed", "--yes")
    write_basket(system)


def write_queued_mail(system):
    system.program("queue")
    request = json.dumps({
        "queue": "tills", "key": "tills/waiting", "topic": "call", "start": {},
        "message_key": "inserted", "value": {"note": {"text": "inserted"}}})
    system.database.sql(
        "INSERT INTO inbox_jobs (queue, partition_key, payload) "
        f"VALUES ('inbox.signals', 'tills/waiting', '{request}')")
    queued = system.database.sql(
        "SELECT payload FROM inbox_jobs WHERE queue = 'inbox.signals' "
        "AND finished_at IS NULL AND payload LIKE '%tills%' ORDER BY id")
    expect("the mail that waits in inbox.signals",
           [json.loads(row)["value"]["note"]["text"] for row in queued],
           ["later", "second", "third", "Zoë", "inserted"])


def write_request_keys(system):
    system.program("request")
    system.serve("checkouts")


def write_schedules(system):
    """An operator sets both back by a day, so that they take slots."""
    rows = "WHERE kind = 'schedule' AND name LIKE 'digest-%'"
    with system.start("serve", "digests"):
        system.wait_for_rows("SELECT count(*) FROM inbox_control WHERE kind = "
                             "'schedule_cursor' AND name LIKE '%digest-%' "
                             "HAVING count(*) = 2")
    yesterday = datetime.now(timezone.utc) - timedelta(days=1)
    system.database.sql(
        f"UPDATE inbox_control SET value = '{yesterday:%FT%TZ}' {rows}")
    with system.start("serve", "digests") as service:
        wait_until("the schedules' slots", lambda: (
            len(slots(system, "all")), len(slots(system, "once"))) == (2, 1))
        service.terminate()
        service.wait()
    system.serve("digests")


def write_waiting_work(system):
    """Nothing may serve actors or workflows after this."""
    write_queued_mail(system)
    write_request_keys(system)
    write_schedules(system)
