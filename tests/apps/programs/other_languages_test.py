"""Runs the SQL of config/site/other-languages.md from Python and Node.js.

The environment variable ORDER_WORKFLOW names the demo that receives signals.
"""

import concurrent.futures
import contextlib
import datetime
import functools
import importlib.util
import itertools
import json
import os
import re
import subprocess
import sys
import time
import unittest
import urllib.parse
import urllib.request

from project import HERE, PATIENCE, Project, free_port
from sql_clients import PYTHON_DRIVERS, NodeClient, PythonClient, SqlError

PAGE = (HERE.parents[2] / "config/site/other-languages.md").read_text()
SQL = "".join(re.findall(r"^```sql\n(.*?)^```", PAGE, re.M | re.S))
STATEMENT = re.compile(r"^-- (\w+)(?:: (\w+))?\n(.*?);\n", re.M | re.S)
DATABASE_NAME = f"other_languages_{os.getpid()}"
HOUR = 3600
MYSQL_DUPLICATE = 1062
MYSQL_DEADLOCK = 1213
# A job's result is its payload. "hold FILE" runs until that file exists.
HANDLER = """read -r payload
case $payload in
  hold*) until [ -e "${payload#hold }" ]; do sleep 0.02; done ;;
  fail) echo broken >&2; exit 1 ;;
esac
echo "result $payload" >&3"""


class Producer:
    """Does what the page tells its reader to do."""

    def __init__(self, client, database):
        self.client = client
        self.database = database
        self.statements = {name: sql for name, only, sql
                           in STATEMENT.findall(SQL) if only in ("", database)}

    def run(self, name, **values):
        return self.client.execute(self.statements[name], **values)

    @contextlib.contextmanager
    def transaction(self, end="COMMIT"):
        self.client.execute(
            "BEGIN IMMEDIATE" if self.database == "SQLite" else "BEGIN")
        try:
            yield
        except BaseException:
            self.client.execute("ROLLBACK")
            raise
        self.client.execute(end)

    def commit(self, work):
        while True:
            try:
                with self.transaction():
                    return work()
            except SqlError as error:
                if error.code != MYSQL_DEADLOCK:
                    raise

    def enqueue(self, payload, key=None, delay=0, headers="{}", queue="q"):
        """Returns the job's id, or None if the key is taken."""
        try:
            reply = self.run("enqueue", queue=queue, payload=payload, key=key,
                             delay=delay, headers=headers)
        except SqlError as error:
            if error.code == MYSQL_DUPLICATE:
                return None
            raise
        return reply.id if self.database == "MySQL" else first_id(reply)

    def find(self, key):
        return first_id(self.run("find", key=key))

    def enqueue_unique(self, payload, key, delay=0):
        return self.until_id(
            lambda: self.find(key) or self.enqueue(payload, key, delay))

    def debounce(self, payload, key, delay=0, longest_wait=9 * HOUR):
        def steps():
            if job := self.find(key):
                if self.run("replace", id=job, key=key, payload=payload,
                            headers="{}", delay=delay,
                            longest_wait=longest_wait).count:
                    return job
                self.run("free_key", id=job)
            return self.enqueue(payload, key, delay)
        return self.until_id(steps)

    @staticmethod
    def until_id(steps):
        for _ in range(100):
            if job := steps():
                return job
        raise AssertionError("the page's steps do not end")

    def cancel(self, job):
        return self.run("cancel", id=job).count

    def result(self, job):
        rows = self.run("result", id=job).rows
        return rows[0] if rows else None


def first_id(reply):
    return int(reply.rows[0]["id"]) if reply.rows else None


def in_each_language(test):
    """Also passes a unique key that no other test uses."""
    @functools.wraps(test)
    def run(self):
        for producer in self.producers:
            language = producer.client.language
            with self.subTest(language):
                test(self, producer, f"{test.__name__}-{language}")
    return run


class Contract:
    """The tests of each database. Subclasses provide create_database."""

    set_up = []

    @classmethod
    def setUpClass(cls):
        driver = PYTHON_DRIVERS[cls.database]
        if not importlib.util.find_spec(driver):
            raise unittest.SkipTest(f"{driver} is not installed")
        cls.project = Project()
        cls.addClassCleanup(cls.project.close)
        cls.url, cls.options = cls.create_database()
        (cls.project.folder / "inboxctl.toml").write_text(
            '[database]\nurl = "${URL}"\n[standard_table]\nworkers = 4\n'
            'poll_interval = "50ms"\nmax_attempts = 1\n')
        cls.start("migrate").finish()
        cls.start("serve", "q", "--exec", "sh", "-c", HANDLER)
        cls.producers = [cls.connect(PythonClient), cls.connect(NodeClient)]

    @classmethod
    def create_on_server(cls, variable, options_of, drop_options=""):
        if not (url := os.environ.get(variable)):
            raise unittest.SkipTest(f"{variable} is not set")
        server = PythonClient(cls.database, options_of(url))
        cls.project.callback(server.close)
        server.execute(f"CREATE DATABASE {DATABASE_NAME}")
        cls.project.callback(server.execute,
                             f"DROP DATABASE {DATABASE_NAME} {drop_options}")
        url = urllib.parse.urlsplit(url)._replace(path=DATABASE_NAME).geturl()
        return url, options_of(url)

    @classmethod
    def connect(cls, kind):
        client = kind(cls.database, cls.options)
        cls.project.callback(client.close)
        for sql in cls.set_up:
            client.execute(sql)
        return Producer(client, cls.database)

    @classmethod
    def start(cls, *arguments, **environment):
        return cls.project.start(*map(str, arguments), URL=cls.url,
                                 **environment)

    def query(self, sql, **values):
        return self.producers[0].client.execute(sql, **values).rows

    def wait_for(self, producer, job, status):
        self.project.wait_until(lambda: producer.result(job)["status"]
                                not in {"pending", "running"} - {status})
        found = producer.result(job)
        self.assertEqual(found["status"], status, found)
        return found

    def hold(self, producer, key):
        """Returns a job that runs until `release`."""
        job = producer.enqueue(f"hold {key}", key)
        self.wait_for(producer, job, "running")
        return job

    def release(self, key):
        (self.project.folder / key).touch()

    def assert_time(self, job, column, seconds_from_now):
        """The column has that time, as the library reads it."""
        shown = json.loads(self.start("--json", "show", "q", job).finish())
        instant = datetime.datetime.fromisoformat(shown[column])
        if not instant.tzinfo:  # SQLite's text is in UTC
            instant = instant.replace(tzinfo=datetime.timezone.utc)
        self.assertAlmostEqual(instant.timestamp() - time.time(),
                               seconds_from_now, delta=PATIENCE)

    def race(self, work):
        """Calls work(producer) on all connections at once."""
        with concurrent.futures.ThreadPoolExecutor() as threads:
            return list(threads.map(
                work, [*self.producers, self.connect(PythonClient)]))

    @in_each_language
    def test_result(self, producer, key):
        payload = '{"to": "Zoë O\'Neil 🙂"}'
        done, dead = producer.enqueue(payload), producer.enqueue("fail")
        self.assertEqual(self.wait_for(producer, done, "done")["result"],
                         payload)
        self.assertIn("broken",
                      self.wait_for(producer, dead, "failed")["last_error"])

    @in_each_language
    def test_rollback(self, producer, key):
        with producer.transaction(end="ROLLBACK"):
            job = producer.enqueue("never", key)
            self.assertIsNone(producer.enqueue("again", key))
            self.assertEqual(producer.find(key), job)
        self.assertIsNone(producer.result(job))

    @in_each_language
    def test_delay(self, producer, key):
        later = producer.enqueue("later", delay=HOUR)
        self.wait_for(producer, producer.enqueue("soon", delay=0.05), "done")
        self.assertEqual(producer.result(later)["status"], "pending")
        self.assert_time(later, "run_at", HOUR)

    @in_each_language
    def test_expiry(self, producer, key):
        def expiring(seconds):
            instant = datetime.datetime.fromtimestamp(
                time.time() + seconds, datetime.timezone.utc)
            return producer.enqueue("code", headers=json.dumps(
                {"inbox-expires": f"{instant:%Y-%m-%dT%H:%M:%SZ}"}))
        stale, fresh = expiring(-1), expiring(HOUR)
        self.assertIn("expired",
                      self.wait_for(producer, stale, "discarded")["last_error"])
        self.wait_for(producer, fresh, "done")

    @in_each_language
    def test_unique_key(self, producer, key):
        job = self.hold(producer, key)
        self.assertEqual(producer.enqueue_unique("second", key), job)
        self.release(key)
        self.wait_for(producer, job, "done")
        self.assertNotEqual(producer.enqueue_unique("third", key), job)

    @in_each_language
    def test_debounce(self, producer, key):
        job = producer.debounce("first", key, HOUR)
        self.assertEqual(producer.debounce("second", key, 2 * HOUR), job)
        self.assert_time(job, "run_at", 2 * HOUR)
        for _ in range(2):  # the second request changes no column
            self.assertEqual(
                producer.debounce("third", key, 4 * HOUR, 3 * HOUR), job)
        self.assert_time(job, "run_at", 3 * HOUR)
        self.assertEqual(producer.debounce("last", key), job)
        self.assertEqual(self.wait_for(producer, job, "done")["result"], "last")

    @in_each_language
    def test_debounce_of_a_running_job(self, producer, key):
        running = self.hold(producer, key)
        added = producer.debounce("new", key)
        self.assertEqual(self.wait_for(producer, added, "done")["result"],
                         "new")
        self.release(key)
        self.assertEqual(self.wait_for(producer, running, "done")["result"],
                         f"hold {key}")

    @in_each_language
    def test_debounce_of_a_workflow_that_has_begun(self, producer, key):
        begun = producer.enqueue("old", key, HOUR)
        self.query("UPDATE inbox_jobs SET run_id = :key WHERE id = :id",
                   key=key, id=begun)
        self.assertNotEqual(producer.debounce("new", key), begun)

    @in_each_language
    def test_debounce_leaves_the_key_of_a_durable_actor(self, producer, key):
        self.start("message", "carts", key, "events", "--by-key", "--start",
                   "{}").finish()
        actor = producer.find(key)
        with self.assertRaisesRegex(AssertionError, "do not end"):
            producer.commit(lambda: producer.debounce("new", key))
        self.assertEqual(producer.find(key), actor)

    def test_racing_producers_add_one_job_per_key(self):
        def add(producer):
            requests = [producer.enqueue_unique, producer.debounce] * 5
            return [producer.commit(lambda: request("x", f"race-{n}", HOUR))
                    for n, request in enumerate(requests)]
        first, *others = self.race(add)
        self.assertEqual(others, [first] * 2)

    def test_debounce_that_races_a_worker_loses_no_request(self):
        order = itertools.count()
        last_payloads = {}

        def request(producer):
            payload = str(next(order))
            job = producer.debounce(payload, "contended")
            # The job is locked until the commit, so the last writer wins here.
            last_payloads[job] = payload

        self.race(lambda producer: [
            producer.commit(lambda: request(producer)) for _ in range(20)])
        for job, payload in last_payloads.items():
            self.assertEqual(
                self.wait_for(self.producers[0], job, "done")["result"],
                payload)

    @in_each_language
    def test_cancel(self, producer, key):
        job = producer.enqueue("never", key, HOUR)
        self.assertEqual([producer.cancel(job), producer.cancel(job)], [1, 0])
        self.assertIn("cancelled", self.start("result", "q", job).finish(1))
        self.assert_time(job, "finished_at", 0)
        self.assertIsNone(producer.find(key))

    def test_cancel_leaves_other_jobs_to_the_library(self):
        self.start("enqueue", "pages", "--payload", "x", "--then",
                   "books").finish()
        family = [row["id"] for row in self.query(
            "SELECT id FROM inbox_jobs WHERE queue IN ('pages', 'books')")]
        self.assertEqual(len(family), 2)
        running = [self.hold(self.producers[0], key) for key in ("cli", "ui")]
        for producer in self.producers:
            self.assertEqual(list(map(producer.cancel, family + running)),
                             [0] * 4)
        command = self.start("cancel", "q", running[0])
        self.cancel_in_web_ui(running[1])
        command.finish()
        for job in running:
            self.assertEqual(
                self.wait_for(producer, job, "discarded")["last_error"],
                "cancelled")

    def cancel_in_web_ui(self, job):
        address, token = f"127.0.0.1:{free_port()}", "t" * 32
        ui = self.start("ui", "q", "--listen", address, INBOXCTL_TOKEN=token)
        ui.expect("http://")
        route = re.search(r"`POST (/\S+=)mails`", PAGE)[1]
        request = urllib.request.Request(
            f"http://{address}{route}q",
            json.dumps({"ids": [str(job)]}).encode(),
            {"Authorization": f"Bearer {token}"})
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        direct.open(request, timeout=PATIENCE).close()
        ui.kill()

    def test_signal(self):
        """The orders wait until their signals are stored, since the demo
        refunds an order that is not approved at once."""
        example = json.loads(re.search(r'`(\{"queue".*?\})`', PAGE)[1])
        orders = {}
        for producer in self.producers:
            key = f"order-{producer.client.language}"
            orders[producer] = producer.enqueue('{"parcels": ["lamp"]}', key,
                                                HOUR, queue="orders")
            producer.run("signal", key=key,
                         request=json.dumps({**example, "key": key}))
        service = subprocess.Popen(
            [os.path.abspath(os.environ["ORDER_WORKFLOW"]), self.url, "0"],
            cwd=self.project.folder, stdout=subprocess.DEVNULL)
        self.addCleanup(service.wait)
        self.addCleanup(service.kill)
        for request in self.query(
                "SELECT id FROM inbox_jobs WHERE queue = 'inbox.signals'"):
            self.assertEqual(
                self.wait_for(producer, request["id"], "done")["result"],
                "stored")
        self.query("UPDATE inbox_jobs SET run_at = created_at"
                   " WHERE queue = 'orders'")
        for producer, job in orders.items():
            self.assertIn("shipped",
                          self.wait_for(producer, job, "done")["result"])


class Postgres(Contract, unittest.TestCase):
    database = "Postgres"
    set_up = ["SET TIME ZONE 'Asia/Tokyo'"]

    @classmethod
    def create_database(cls):
        return cls.create_on_server("INBOX_TEST_POSTGRES_URL",
                                    lambda url: {"url": url}, "WITH (FORCE)")

    def test_strings_may_be_declared_as_varchar(self):
        """JDBC declares them so."""
        statements = self.producers[0].statements
        for name, sql in statements.items():
            sql = re.sub(r":(delay|longest_wait|id)\b", "$2", sql)
            sql = re.sub(r":[a-z_]+", "$1", sql)
            self.query(f"PREPARE {name} (varchar, bigint) AS {sql}")
        prepared = self.query("SELECT name FROM pg_prepared_statements")
        self.assertCountEqual([row["name"] for row in prepared], statements)


class MySQL(Contract, unittest.TestCase):
    database = "MySQL"
    set_up = ["SET time_zone = '+09:00'",
              "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED"]

    @classmethod
    def create_database(cls):
        return cls.create_on_server("INBOX_TEST_MYSQL_URL", cls.options_of)

    def test_an_open_transaction_blocks_no_other_job(self):
        """The key is the lowest, which has NULL beside it in the index."""
        producer, other = self.producers
        self.wait_for(other, other.enqueue("before"), "done")
        running = self.hold(producer, "0-b")
        with producer.transaction():
            self.assertEqual(producer.enqueue_unique("again", "0-b"), running)
            for key in (None, "0-c"):
                self.wait_for(other, other.enqueue("beside", key), "done")
            self.assertNotEqual(producer.debounce("new", "0-b"), running)
            self.release("0-b")
            self.wait_for(other, other.enqueue("plain"), "done")
        self.wait_for(other, running, "done")

    @staticmethod
    def options_of(url):
        parts = urllib.parse.urlsplit(url)
        query = dict(urllib.parse.parse_qsl(parts.query))
        return {"host": parts.hostname, "port": parts.port or 3306,
                "unix_socket": query.get("socket"), "user": parts.username,
                "password": urllib.parse.unquote(parts.password or ""),
                "database": parts.path[1:]}


class SQLite(Contract, unittest.TestCase):
    database = "SQLite"

    @classmethod
    def create_database(cls):
        file = str(cls.project.folder / "jobs.db")
        return f"sqlite:{file}", {"file": file}


class Page(unittest.TestCase):
    def test_it_has_no_statement_that_the_tests_miss(self):
        self.assertEqual(STATEMENT.sub("", SQL).strip(), "")
        self.assertCountEqual(
            [(name, only) for name, only, _ in STATEMENT.findall(SQL)],
            [(name, "") for name in ("find", "free_key", "signal", "result")]
            + [(name, database) for name in ("enqueue", "replace", "cancel")
               for database in PYTHON_DRIVERS])


if __name__ == "__main__":
    os.environ["TZ"] = "JST-9"  # local time in a statement is then wrong
    time.tzset()
    outcome = unittest.main(exit=False).result
    for skipped, reason in outcome.skipped:
        print(f"SKIPPED: {skipped}: {reason}")
    sys.exit(not outcome.wasSuccessful()
             or bool(outcome.skipped and os.environ.get("CI")))
