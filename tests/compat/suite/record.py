"""Has a release's own programs write the data that stored.py checks."""

from . import deployment
from .deployment import READY

SEEN_MESSAGES = """CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);"""


def enqueue(system, queue, payload, *flags):
    system.inboxctl("enqueue", queue, *flags,
                    input=payload.decode(errors="surrogateescape"))


def kill_during_job(system, payload, lease):
    enqueue(system, "mails", payload, "--key", "ada")
    system.take_deliveries()
    with system.start("serve", "mails", LEASE=lease):
        system.wait_for_delivery()


def write_jobs(system):
    for payload in (b"done", b"dead", b"failed"):
        enqueue(system, "mails", payload, "--key", "ada")
    enqueue(system, "parcels", b"dead", "--key", "ada")
    system.serve("mails", "parcels")
    kill_during_job(system, b"leased", "30d")
    kill_during_job(system, b"expired", "10s")
    enqueue(system, "mails", b"delayed", "--key", "ada", "--delay", "30d")
    enqueue(system, "mails", READY.payload, "--key", READY.key, "--priority",
            "-1", "--header", f"note={READY.headers['note']}")
    enqueue(system, "parcels", b"ready", "--key", "bob")
    enqueue(system, "parcels", b"delayed", "--key", "eve", "--delay", "30d")


def write_control(system):
    enqueue(system, "mails", b"unique", "--key", "ada", "--delay", "30d",
            "--unique", "weekly")
    enqueue(system, "exports", b"paused")
    system.inboxctl("pause", "exports")
    with system.start("serve", "reports"):
        system.wait_for_rows(
            "SELECT name FROM inbox_control WHERE kind = 'schedule'")


def write_outbox(system):
    system.database.sql(SEEN_MESSAGES)
    system.receipts(["message-1"], ["processed", "waiting"])
    system.inboxctl("outbox", "drop", "orders", "--id", "1")


def write_dump(release, options):
    folder = release.folder / "stored"
    with deployment.empty(release, options) as system:
        system.environment["RECORDING"] = "1"
        system.database.sql(system.inboxctl("ddl").stdout)
        write_jobs(system)
        if release.has("control"):
            write_control(system)
        if release.has("outbox"):
            write_outbox(system)
        if release.has("saved_tables"):
            system.inboxctl("check", "--saved",
                            folder / f"{options.database}.tables.json")
        (folder / f"{options.database}.sql").write_text(
            f"-- Recorded {deployment.utc_today()} by {release.commit}.\n"
            + system.database.dump(), encoding="utf-8")
