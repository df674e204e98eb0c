"""Has a release's own programs write the data that stored.py checks."""

import getpass
import re
import socket

from . import deployment, record_durable, record_standard
from .deployment import READY

SEEN_MESSAGES = """CREATE TABLE seen_messages (
  message_id varchar(255) PRIMARY KEY,
  seen_at timestamp NOT NULL DEFAULT CURRENT_TIMESTAMP);"""


def write_jobs(system):
    for payload in (b"done", b"dead", b"failed"):
        system.enqueue("mails", payload, "--key", "ada")
    system.enqueue("parcels", b"dead", "--key", "ada")
    system.serve("mails", "parcels")
    system.kill_during_job("mails", b"leased", "ada", "30d")
    system.kill_during_job("mails", b"expired", "ada", "10s")
    system.enqueue("mails", b"delayed", "--key", "ada", "--delay", "30d")
    system.enqueue("mails", READY.payload, "--key", READY.key, "--priority",
                   "-1", "--header", f"note={READY.headers['note']}")
    system.enqueue("parcels", b"ready", "--key", "bob")
    system.enqueue("parcels", b"delayed", "--key", "eve", "--delay", "30d")


def write_control(system):
    system.enqueue("mails", b"unique", "--key", "ada", "--delay", "30d",
                   "--unique", "weekly")
    system.enqueue("exports", b"paused")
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
        system.database.load(system.inboxctl("ddl").stdout)
        write_jobs(system)
        if release.has("control"):
            write_control(system)
        if release.has("outbox"):
            write_outbox(system)
        if release.has("saved_tables"):
            system.inboxctl("check", "--saved",
                            folder / f"{options.database}.tables.json")
        if release.has("standard"):
            with system.standard_tables() as standard:
                record_standard.write(standard)
                if release.has("durable"):
                    record_durable.write(standard, release)
        # A pause names the user and the host that asked for it.
        dump = system.database.dump().replace(
            f"{getpass.getuser()}@{socket.gethostname()}", "user@host")
        # A heartbeat names its host.
        dump = re.sub(r'(host\\?":\\?")[^"\\]*', r"\1host", dump)
        (folder / f"{options.database}.sql").write_text(
            f"-- Recorded {deployment.utc_today()} by {release.commit}.\n"
            + dump, encoding="utf-8")
        if release.has("standard"):
            with system.standard_tables() as standard:
                record_standard.save_messages(
                    standard, folder / f"{options.database}.messages.json")
