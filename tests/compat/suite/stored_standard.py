"""Today's code continues what a release stored in the standard tables."""

import json

from .deployment import READY, Delivery
from .process import expect


def letter(payload, attempt, key=""):
    return Delivery("letters", payload, attempt, key, {})


def job(system, queue, number, *flags):
    return json.loads(system.inboxctl("--json", "result", queue, number, *flags,
                                      check=False).stdout or "{}")


def make_due(system, number):
    system.database.sql("UPDATE inbox_jobs SET run_at = '2020-01-01 00:00:00' "
                        f"WHERE id = {number}")


def ingest(system, *ids):
    for message_id in ids:
        system.broker.add("payments", message_id)
    with system.start("ingest"):
        system.wait_for_rows(
            f"SELECT id FROM inbox_jobs WHERE payload = '{ids[-1]}'")


def relay(system):
    """Returns the fields of each message, by its payload."""
    system.inboxctl("relay", "--until-empty")
    messages = {entry["payload"]: entry
                for entry in system.broker.entries("shipments")}
    # This record's date is shifted when the dump is loaded.
    messages.get("stored id", {}).pop("ce_time", None)
    return messages


def migrate(system):
    first, second = system.migrate()
    expect("the version that each migration finds",
           [first["previous_version"], second["previous_version"]],
           [1, first["version"]])


def check_results(system):
    for queue, number, state, result in [
            ("letters", 1, "done", None), ("letters", 2, "dead", None),
            ("letters", 7, "cancelled", None), ("labels", 18, "dropped", None),
            ("labels", 17, "done", "<done>"),
            ("orders", 16, "done", "Zoë's finished")]:
        found = job(system, queue, number)
        expect(f"the result of job {number}",
               (found.get("state"), found.get("result")), (state, result))


def check_unique_key(system):
    system.enqueue("letters", b"again", "--unique", "weekly")
    expect("jobs with the stored unique key", system.database.sql(
        "SELECT id FROM inbox_jobs WHERE unique_key = 'weekly'"), ["6"])


def check_jobs(system):
    others = ("SELECT * FROM inbox_jobs WHERE id IN (1, 2, 4, 6, 7) "
              "ORDER BY id")
    before = system.database.sql(others)
    with system.start("serve", "letters"):
        system.wait_for_rows("SELECT count(*) FROM inbox_jobs WHERE id IN "
                             "(3, 5, 9) AND status = 'done' "
                             "HAVING count(*) = 3")
    expect("due letters", sorted(system.take_deliveries()), [
        letter(b"expired", 2, "bob"), letter(b"failed", 2, "eve"),
        READY._replace(queue="letters", payload="ready '\\\né".encode())])
    expect("letters that are not due", system.database.sql(others), before)
    system.inboxctl("release", "letters", "--id", "4")
    expect("the leased job and the next of its key", system.serve("letters"),
           [letter(b"leased", 2, "ada"), letter(b"behind", 1, "ada")])
    system.inboxctl("redrive", "letters")
    expect("the dead letter", system.serve("letters"),
           [letter(b"dead", 1, "bob")])


def expect_resumed(system, results):
    """Only these workflows run, and only their unrecorded step."""
    expect("the steps that ran", sorted(system.program("serve")),
           sorted(f"ship {payload}" for payload, _ in results.values()))
    for number, (payload, result) in results.items():
        expect(f'the result of the workflow "{payload}"',
               job(system, "orders", number)["result"], result)


def check_workflows(system):
    # The error of the first attempt ends with the step's idempotency key.
    key = job(system, "orders", 14)["error"].split()[-1]
    expect_resumed(system, {11: ("early", "Zoë's early, ada"),
                            13: ("overdue", "Zoë's overdue, timed out"),
                            14: ("failed", key)})
    expect("a signal for the waiting workflow",
           system.json("signal", "orders", "10", "approved", '"bob"')["result"],
           "delivered")
    expect_resumed(system, {10: ("waiting", "Zoë's waiting, bob")})


def check_children(system):
    expect("a parent whose child is unfinished", system.serve("books"), [])
    expect("due children", [child.payload for child in system.serve("labels")],
           [b"snooze 1d"] * 2)
    expect("the parent of enqueue --then",
           [parent.payload for parent in system.serve("books")], [b"Hamlet"])
    expect_resumed(system, {})
    make_due(system, 20)
    system.serve("labels")
    expect_resumed(system, {12: (
        "parent", "Zoë's parent, <done>, failed, <snooze 1d>, <snooze 30d>")})


def check_outbox(system, released):
    sent = relay(system)
    for payload, fields in json.loads(released.read_text()).items():
        expect(f'the message "{payload}"',
               {name: sent.get(payload, {}).get(name) for name in fields},
               fields)
    expect("records after the relay",
           system.database.sql("SELECT id FROM inbox_outbox"), [])


def check_ingest(system):
    ingest(system, "payment-1", "payment-2")
    expect("ingested jobs", [(one.payload, one.headers["x-message-id"])
                             for one in system.serve("payments")],
           [(b"payment-1", "payment-1"), (b"payment-2", "payment-2")])


def check(system, messages):
    check_results(system)
    check_unique_key(system)
    check_jobs(system)
    check_workflows(system)
    check_children(system)
    check_outbox(system, messages)
    check_ingest(system)
