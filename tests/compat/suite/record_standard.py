"""Has a release's own programs write the data that stored_standard.py checks.

The comments give the ids of the jobs.
"""

import json

from .deployment import READY
from .stored_standard import ingest, relay


def write_jobs(system):
    system.enqueue("letters", b"done", "--key", "ada")  # 1
    system.enqueue("letters", b"dead", "--key", "bob")
    system.enqueue("letters", b"failed", "--key", "eve")
    system.serve("letters")
    system.kill_during_job("letters", b"leased", "ada", "30d")  # 4
    system.kill_during_job("letters", b"expired", "bob", "10s")
    system.enqueue("letters", b"unique", "--delay", "30d", "--unique", "weekly")
    system.enqueue("letters", b"cancelled")  # 7
    system.inboxctl("cancel", "letters", "7")
    system.enqueue("letters", b"behind", "--key", "ada")
    system.enqueue("letters", "ready '\\\né".encode(), "--key", READY.key,
                   "--priority", "-1", "--header",
                   f"note={READY.headers['note']}")  # 9


def write_workflows(system):
    system.enqueue("orders", b"waiting\nearly\nparent\noverdue\nfailed\nasleep"
                   b"\nfinished", "--lines")  # 10 to 16
    system.program("serve")  # the children are 17 to 20
    system.inboxctl("signal", "orders", "11", "approved", '"ada"')
    system.enqueue("labels", b"done\nsnooze 1d", "--lines", "--then", "books",
                   "--then-payload", "Hamlet")
    system.serve("labels")


def write_outbox(system):
    system.program("record")
    # The id of this record is derived from created_at, among other columns.
    # Dates before 2000 are not shifted when the dump is loaded.
    system.database.sql(
        "INSERT INTO inbox_outbox (name, payload, created_at) "
        "VALUES ('shipments', 'derived id', '1999-12-31 23:59:58.125')")


def write(system):
    system.inboxctl("migrate")
    write_jobs(system)
    write_workflows(system)
    write_outbox(system)
    ingest(system, "payment-1")


def save_messages(system, file):
    """Relays the dump's records, and saves what the broker received."""
    file.write_text(json.dumps(relay(system), indent=2, sort_keys=True) + "\n")
