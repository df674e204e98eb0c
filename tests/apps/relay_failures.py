#!/usr/bin/env python3
"""Runs `inboxctl relay` against a webhook that fails for some of its records.

    relay_failures.py INBOXCTL [unittest arguments]
"""
import os
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from collections.abc import Callable
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

INBOXCTL = os.path.abspath(sys.argv.pop(1))
TABLE = f"relay_failures_{os.getpid()}"
PATIENCE = 180


class Endpoint(ThreadingHTTPServer):
    """Answers each message with the status that its payload names."""

    request_queue_size = 256

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Request)
        self.changed = threading.Condition()
        self.confirmed: list[dict[str, str]] = []
        self.statuses: list[int] = []

    def handle_error(self, request: object, client_address: object) -> None:
        """A relay that stops closes its connections in mid-request."""


class Request(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Endpoint

    def do_POST(self) -> None:
        status = int(self.rfile.read(int(self.headers["content-length"])))
        self.server.statuses.append(status)
        if status == 200:
            with self.server.changed:
                self.server.confirmed.append(dict(self.headers))
                self.server.changed.notify_all()
        wait = b"retry-after: 600\r\n" if status == 507 else b""
        self.wfile.write(b"HTTP/1.1 %d \r\n%scontent-length: 0\r\n\r\n"
                         % (status, wait))


def postgres(sql: str) -> None:
    url = os.environ["INBOX_TEST_POSTGRES_URL"]
    subprocess.run(["psql", "-qX", "-v", "ON_ERROR_STOP=1", url],
                   input=sql.encode(), check=True)


def mariadb(sql: str) -> None:
    url = urlsplit(os.environ["INBOX_TEST_MYSQL_URL"])
    socket = parse_qs(url.query).get("socket")
    place = ([f"--socket={socket[0]}"] if socket
             else [f"--host={url.hostname}", f"--port={url.port or 3306}"])
    subprocess.run(["mariadb", *place, f"--user={url.username}", url.path[1:]],
                   env={**os.environ, "MYSQL_PWD": url.password or ""},
                   input=sql.encode(), check=True)


class RelayFailures(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.endpoint = Endpoint()
        threading.Thread(target=self.endpoint.serve_forever).start()
        self.addCleanup(self.endpoint.server_close)
        self.addCleanup(self.endpoint.shutdown)

    def sqlite(self, sql: str) -> None:
        with closing(sqlite3.connect(self.folder / "shop.db")) as database:
            database.executescript(sql)

    def configure(self, database: str, settings: str) -> None:
        (self.folder / "inboxctl.toml").write_text(
            f'database.url = "{database}"\n[outbox.events]\n'
            f'url = "http://127.0.0.1:{self.endpoint.server_port}/"\n'
            f'{settings}\n')

    def start_relay(self, database: str, settings: str) -> None:
        self.configure(database, settings)
        with open(self.folder / "log", "wb") as log:
            self.relay = subprocess.Popen([INBOXCTL, "relay"], cwd=self.folder,
                                          stderr=log)
        self.addCleanup(self.relay.wait)
        self.addCleanup(self.relay.kill)

    def expect_confirmed(self, count: int) -> None:
        confirmed = self.endpoint.confirmed
        with self.endpoint.changed:
            self.endpoint.changed.wait_for(lambda: len(confirmed) >= count,
                                           PATIENCE)
        self.assertEqual(len(confirmed), count,
                         (self.folder / "log").read_text()[-1000:])

    def relay_debezium(self, run: Callable[[str], None], variable: str,
                       id_type: str, statuses: list[int],
                       settings: str = "") -> None:
        """Expects the healthy records, and then one that is added later."""
        def insert(first: int, payloads: list[int]) -> None:
            run(f"INSERT INTO {TABLE} VALUES " + ", ".join(
                f"('{n:08x}-0000-4000-8000-000000000000',"
                f" 'order', '{n}', 'Made', '{status}')"
                for n, status in enumerate(payloads, first)))

        run(f"CREATE TABLE {TABLE} (id {id_type} PRIMARY KEY,"
            " aggregatetype varchar(255), aggregateid varchar(255),"
            " type varchar(255), payload text)")
        self.addCleanup(run, f"DROP TABLE {TABLE}")
        insert(0, statuses)
        self.start_relay(os.environ[variable],
                         f'preset = "debezium"\ntable = "{TABLE}"\n{settings}')
        self.expect_confirmed(statuses.count(200))
        insert(len(statuses), [200])
        self.expect_confirmed(statuses.count(200) + 1)

    def test_debezium_table_without_type(self) -> None:
        postgres(f"CREATE TABLE {TABLE} AS SELECT gen_random_uuid() AS id,"
                 " 'order' AS aggregatetype, '7' AS aggregateid,"
                 f" '200' AS payload; ALTER TABLE {TABLE} ADD PRIMARY KEY (id)")
        self.addCleanup(postgres, f"DROP TABLE {TABLE}")
        self.start_relay(os.environ["INBOX_TEST_POSTGRES_URL"],
                         f'preset = "debezium"\ntable = "{TABLE}"')
        self.expect_confirmed(1)

    def test_rejected_records_on_postgres(self) -> None:
        self.relay_debezium(postgres, "INBOX_TEST_POSTGRES_URL", "uuid",
                            [422] * 5000 + [200] * 100)

    def test_retried_records_on_mariadb(self) -> None:
        self.relay_debezium(mariadb, "INBOX_TEST_MYSQL_URL", "char(36)",
                            [500] * 5000 + [200] * 100)

    def test_unavailable_records_without_due_times(self) -> None:
        self.relay_debezium(postgres, "INBOX_TEST_POSTGRES_URL", "uuid",
                            [502] * 30 + [200] * 5, "batch = 10\nworkers = 1")

    def test_retry_after_is_obeyed_without_due_times(self) -> None:
        self.relay_debezium(postgres, "INBOX_TEST_POSTGRES_URL", "uuid",
                            [507, 500], 'poll_interval = "50ms"')
        statuses = self.endpoint.statuses
        for _ in range(PATIENCE * 20):
            if statuses.count(500) >= 4:  # after 7 seconds
                break
            time.sleep(0.05)
        self.assertGreaterEqual(statuses.count(500), 4)
        self.assertEqual(statuses.count(507), 1)
        self.relay.kill()
        self.relay.wait()
        drained = subprocess.run([INBOXCTL, "relay", "--until-empty"],
                                 cwd=self.folder, timeout=PATIENCE, text=True,
                                 capture_output=True)
        self.assertEqual(drained.returncode, 0, drained.stderr)

    def test_an_ordered_outbox_names_its_own_indexes_on_mariadb(self) -> None:
        mariadb(
            f"CREATE TABLE {TABLE} (seq serial, id char(36) PRIMARY KEY,"
            " aggregatetype varchar(99), aggregateid varchar(99),"
            " type varchar(99), payload text, attempts int NOT NULL DEFAULT 0,"
            " run_at datetime(6) NOT NULL DEFAULT '2020-01-01',"
            " created_at datetime(6), locked_until datetime(6),"
            " last_error text, KEY (run_at, seq), KEY (aggregateid, seq));"
            f"INSERT INTO {TABLE} (id, aggregatetype, aggregateid, payload)"
            " VALUES (uuid(), 'order', '1', '200')")
        self.addCleanup(mariadb, f"DROP TABLE {TABLE}")
        self.start_relay(
            os.environ["INBOX_TEST_MYSQL_URL"],
            f'preset = "debezium"\ntable = "{TABLE}"\nsequence = "seq"')
        self.expect_confirmed(1)

    def test_ddl_and_doctor_know_the_indexes_of_an_ordered_outbox(self) -> None:
        def run(command: str) -> str:
            return subprocess.run([INBOXCTL, command], cwd=self.folder,
                                  capture_output=True, text=True).stdout

        self.configure("sqlite:shop.db", 'table = "own"\ncolumns = { id = "id",'
                       ' name = "name", payload = "body", partition_key = "k",'
                       ' locked_until = "until" }')
        self.sqlite(run("ddl"))
        self.assertNotIn("own_key", run("doctor"))
        self.sqlite("DROP INDEX own_key")
        self.assertIn("own_key", run("doctor"))

    def relay_standard_outbox(self, records: list[tuple[str, int]],
                              settings: str) -> None:
        subprocess.run([INBOXCTL, "init", "sqlite:shop.db"], cwd=self.folder,
                       check=True, capture_output=True)
        rows = (f"('events', {key}, '{status}')" for key, status in records)
        self.sqlite("INSERT INTO inbox_outbox (name, partition_key, payload)"
                    " VALUES " + ", ".join(rows))
        self.start_relay("sqlite:shop.db", settings)

    def test_unavailable_records_hold_back_their_keys_alone(self) -> None:
        failing = [(f"'bad{n}'", 502) for n in range(30)]
        behind = [(key, 200) for key, _ in failing]
        self.relay_standard_outbox(failing + behind + [("'good'", 200)] * 3,
                                   "batch = 10\nworkers = 1")
        self.expect_confirmed(3)
        self.assertEqual([(m["x-message-key"], m["x-outbox-id"])
                          for m in self.endpoint.confirmed],
                         [("good", "61"), ("good", "62"), ("good", "63")])

    def expect_logged(self, text: str) -> str:
        for _ in range(PATIENCE * 20):
            log = (self.folder / "log").read_text()
            if text in log:
                return log
            time.sleep(0.05)
        self.fail(f"no {text} in {log}")

    def test_a_key_that_fails_alone_is_one_outage_at_most(self) -> None:
        self.relay_standard_outbox([("'bad'", 502)], 'poll_interval = "50ms"')
        self.expect_logged("cannot publish")
        self.sqlite("INSERT INTO inbox_outbox (name, partition_key, payload)"
                    " VALUES ('events', 'good', '200')")
        self.expect_confirmed(1)
        log = self.expect_logged("key=bad")
        self.assertEqual(log.count("cannot publish"), 1, log)

    def test_a_copied_message_id_is_replaced(self) -> None:
        self.relay_standard_outbox([("'a'", 200)], 'poll_interval = "50ms"')
        for marker in ("x-outbox-id", "x-message-topic", "other"):
            self.sqlite(
                "INSERT INTO inbox_outbox (name, partition_key, payload,"
                " headers) VALUES ('events', 'a', '200',"
                f" json_object('x-message-id', 'same', '{marker}', '7'))")
        self.expect_confirmed(4)
        self.assertEqual(
            [m["x-message-id"] == "same" for m in self.endpoint.confirmed],
            [False, False, False, True])

    def test_keys_that_http_cannot_carry_are_encoded(self) -> None:
        keys = ["'50% off'", "'50% '", "' a'", "CAST(x'61ff' AS text)"]
        self.relay_standard_outbox([(key, 200) for key in keys],
                                   "cloudevents = true")
        self.expect_confirmed(len(keys))
        self.assertCountEqual(
            [(m["x-message-key"], m.get("x-message-key-encoding"))
             for m in self.endpoint.confirmed],
            [("50% off", None), ("50%25%20", "percent"), ("%20a", "percent"),
             ("a%FF", "percent")])


if __name__ == "__main__":
    unittest.main()
