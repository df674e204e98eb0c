"""An inboxctl with a release's configuration and a scratch database."""

import base64
import contextlib
import copy
import json
import os
import re
import time
from collections import namedtuple
from datetime import date, datetime, timedelta, timezone

from . import broker, databases
from .process import background, empty_folder, run, wait_until
from .release import SUITE

Delivery = namedtuple("Delivery", "queue payload attempt key headers")

# The job that waits in each dump. Its payload is not valid UTF-8.
READY = Delivery("mails", b"ready \x00\xff'\\\n\xc3\xa9", 1, "Zoë",
                 {"note": 'it\'s "é"'})


def utc_today():
    return datetime.now(timezone.utc).date()


def recorded_two_days_ago(dump):
    """Shifts all dates by whole days, so that the dump does not age."""
    recorded = date.fromisoformat(re.match(r"-- Recorded (\S+)", dump)[1])
    shift = utc_today() - timedelta(days=2) - recorded
    first = (recorded - date(1970, 1, 1)).total_seconds()

    def shift_unix_time(seconds):
        is_time = 0 <= int(seconds[0]) - first < 365 * 86400
        return str(int(seconds[0]) + is_time * shift.days * 86400)

    # The workflow and ingest tables count seconds or microseconds.
    dump = re.sub(r"\b\d{10}(?=(\d{6})?\b)", shift_unix_time, dump)
    return re.sub(r"\b20\d\d-\d\d-\d\d", lambda day: str(
        date.fromisoformat(day[0]) + shift), dump)


def avoid_midnight():
    """Daily schedules and shifted dates need one day for the whole test."""
    while time.time() % 86400 > 86400 - 120:
        time.sleep(1)


class Deployment:
    def __init__(self, release, options, database):
        self.options = options
        self.database = database
        self.config = release.folder / "inboxctl.toml"
        self.log = options.work / "deliveries"
        self.log.touch()
        self.environment = {
            **{name: value for name, value in os.environ.items()
               if not name.startswith("INBOX")},
            "URL": database.url, "LEASE": "30s", "DELIVERIES": str(self.log),
            "HANDLER": str(SUITE / "handler.sh"), "no_proxy": "127.0.0.1"}

    def with_config(self, name):
        """Uses a file of the release's folder, or else a scratch file."""
        other = copy.copy(self)
        other.config = self.config.with_name(name)
        if not other.config.exists():
            other.config = self.options.work / name
        return other

    @contextlib.contextmanager
    def standard_tables(self):
        """Yields the deployment of standard.toml, which has a broker."""
        other = self.with_config("standard.toml")
        with broker.scratch(self.options.work) as other.broker:
            other.environment = {**self.environment, "BROKER": other.broker.url}
            yield other

    def command(self, *words):
        return [self.options.prefix / "bin/inboxctl", "--config", self.config,
                *words]

    def inboxctl(self, *words, **options):
        return run(self.command(*words), env=self.environment,
                   cwd=self.options.work, **options)

    def migrate(self):
        """Upgrades as a user does. A second run must do no harm."""
        return [self.json("migrate") for _ in range(2)]

    def enqueue(self, queue, payload, *flags):
        self.inboxctl("enqueue", queue, *flags,
                      input=payload.decode(errors="surrogateescape"))

    def json(self, *words):
        return json.loads(self.inboxctl("--json", *words).stdout)

    def start(self, *words, **variables):
        return background(self.command(*words),
                          env={**self.environment, **variables})

    def receipts(self, ids, payloads=()):
        """Returns a line for each id that says whether it was seen before."""
        self.inboxctl("enqueue", "receipts", "--lines", input="\n".join(ids))
        return run([self.options.receipts, self.config, len(ids), *payloads],
                   env=self.environment).stdout.splitlines()

    def program(self, action, **variables):
        """Returns the lines that standard.cpp prints."""
        return run([self.options.standard, self.config, action],
                   env={**self.environment, **variables}).stdout.splitlines()

    def start_program(self, action, **variables):
        return background([self.options.standard, self.config, action],
                          env={**self.environment, **variables})

    def take_deliveries(self):
        """Returns what the handler received since the last call."""
        rows = [line.split("\t") for line in
                self.log.read_text(encoding="utf-8").splitlines()]
        self.log.write_text("")
        return [Delivery(queue, base64.b64decode(payload), int(attempt or 0),
                         key, json.loads(headers or "{}"))
                for queue, payload, attempt, key, headers in rows]

    def wait_for_delivery(self):
        wait_until("a job to start",
                   lambda: self.log.read_bytes().endswith(b"\n"))

    def kill_during_job(self, queue, payload, key, lease):
        self.enqueue(queue, payload, "--key", key)
        self.take_deliveries()
        with self.start("serve", queue, LEASE=lease):
            self.wait_for_delivery()

    def wait_for_rows(self, query):
        wait_until(query, lambda: self.database.sql(query))

    def serve(self, *queues):
        self.inboxctl("serve", "--until-empty", *queues)
        return self.take_deliveries()


@contextlib.contextmanager
def empty(release, options):
    avoid_midnight()
    folder = empty_folder(options.work)
    with databases.scratch(options.database, folder) as database:
        yield Deployment(release, options, database)


@contextlib.contextmanager
def restored(release, options):
    """Yields a deployment whose database holds the release's dump."""
    dump = release.folder / "stored" / f"{options.database}.sql"
    with empty(release, options) as deployment:
        deployment.database.load(
            recorded_two_days_ago(dump.read_text(encoding="utf-8")))
        yield deployment
