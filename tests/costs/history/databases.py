"""Each database, with its own count of what the product's statements read."""

import dataclasses
import itertools
import json
import os
import re
import sqlite3
import urllib.parse

import psycopg2
import pymysql

from project import PATIENCE, wait_until


@dataclasses.dataclass
class Cost:
    """One execution of a statement."""

    text: str
    read: int  # rows and index entries
    used: int  # rows that it returned or changed
    plan: str = ""
    is_compiled: bool = False
    written: int = 0  # rows that it inserted, updated or deleted


def shape(text):
    """The text without quotes, values and lists of values."""
    text = re.sub(r'["`]', "", " ".join(text.split()))
    text = re.sub(r"'[-\w :.]*\d'|[$?]\d*|\b\d+\b", "?", text)
    return re.sub(r"\?(, \?)+", "?", text)


class Database:
    settings = ""  # further lines of [database]
    environment = {}

    def sql(self, text):
        cursor = self.connection.cursor()
        cursor.execute(text)
        return cursor.fetchall() if cursor.description else []

    def costs(self):
        """Those since the last call, once the measured processes have ended."""
        wait_until(self.is_idle)
        return self.logged_costs()

    def is_idle(self):
        return True

    def concat(self, *parts):
        return f"concat({', '.join(parts)})"


class Postgres(Database):
    name = "postgres"
    markers = itertools.count()

    def __init__(self, folder):
        self.url = os.environ["INBOX_TEST_POSTGRES_URL"]
        self.connection = psycopg2.connect(
            self.url, options="-c auto_explain.log_min_duration=-1 -c jit=off")
        self.connection.autocommit = True
        self.log = open(self.sql("SHOW data_directory")[0][0] + "/log/plans")
        self.unread = ""

    def numbers(self, count):
        return f"generate_series(1, {count}) AS n"

    def time(self, seconds):
        return f"now() + ({seconds}) * interval '1 s'"

    def analyze(self):
        self.sql("VACUUM ANALYZE")

    def is_idle(self):
        """A process that stops may leave a statement running on the server."""
        return not self.sql(
            "SELECT 1 FROM pg_stat_activity WHERE state <> 'idle' AND "
            "backend_type = 'client backend' AND pid <> pg_backend_pid()")

    def logged_costs(self):
        marker = f"end of part {next(self.markers)}\n"
        self.sql(f"DO $$ BEGIN RAISE LOG '%', '{marker[:-1]}'; END $$")

        def has_marker():
            self.unread += self.log.read()
            return marker in self.unread
        wait_until(has_marker)
        text, _, self.unread = self.unread.partition(marker)
        for entry in re.findall(r"plan:\n\t(\{\n.*?\n\t\})\n", text, re.S):
            entry = json.loads(entry)
            top = entry["Plan"]
            if "Actual Rows" not in top:  # an EXPLAIN
                continue
            scans = [(self.read_by(node), node) for node in self.scans(top)]
            written = self.written_by(top)
            if top["Node Type"] == "ModifyTable":
                top = top["Plans"][-1]
            yield Cost(entry["Query Text"], sum(read for read, _ in scans),
                       top["Actual Rows"], is_compiled="JIT" in entry,
                       written=written,
                       plan=", ".join(
                           f"{read} in "
                           + node.get("Index Name", node["Relation Name"])
                           for read, node in scans if read > 100))

    def scans(self, node):
        if (node["Node Type"].endswith("Scan")
                and not node.get("Relation Name", "pg_").startswith("pg_")):
            yield node
        for child in node.get("Plans", []):
            yield from self.scans(child)

    def written_by(self, node):
        children = node.get("Plans", [])
        rows = sum(map(self.written_by, children))
        if node["Node Type"] != "ModifyTable":
            return rows
        if node.get("Conflict Resolution") == "NOTHING":
            rows -= node["Conflicting Tuples"]
        rows -= node.get("Rows Removed by Conflict Filter", 0)
        return rows + sum(
            child["Actual Rows"] for child in children
            if child["Parent Relationship"] in ("Outer", "Member"))

    def read_by(self, node):
        """Entries that an index rejects show only in its pages."""
        def pages(of):
            return of["Shared Hit Blocks"] + of["Shared Read Blocks"]
        loops = node["Actual Loops"]
        rows = loops * (node["Actual Rows"]
                        + node.get("Rows Removed by Filter", 0))
        if "ANY ($" in node.get("Index Cond", node.get("TID Cond", "")):
            return rows  # its pages include those of the subquery
        own = pages(node) - sum(map(pages, node.get("Plans", [])))
        # Other pages without a row are mostly those of dead rows.
        seeks_id = ("(id = " in node.get("Index Cond", "")
                    and not node["Index Name"].endswith("_pkey"))
        spare_pages = max(0, own - 5 * (rows + loops))
        return rows + (150 if seeks_id else 2) * spare_pages


class PgBouncer(Postgres):
    settings = "prepared_statements = false"

    def __init__(self, folder):
        super().__init__(folder)
        self.url = os.environ["INBOX_TEST_PGBOUNCER_URL"].replace(
            "DATABASE", "transaction")


class MariaDb(Database):
    name = "mysql"

    def __init__(self, folder):
        self.url = os.environ["INBOX_TEST_MYSQL_URL"]
        self.connection = pymysql.connect(
            host="127.0.0.1", port=urllib.parse.urlparse(self.url).port,
            user="inbox", database="inbox", autocommit=True,
            init_command="SET slow_query_log = OFF")
        self.log = open(self.sql("SELECT @@datadir")[0][0] + "statements",
                        errors="replace")

    def numbers(self, count):
        return (f"(SELECT CAST(seq AS SIGNED) AS n FROM seq_1_to_{count}) "
                "AS numbers")

    def time(self, seconds):
        return f"UTC_TIMESTAMP(6) + INTERVAL ({seconds}) SECOND"

    def analyze(self):
        for (table,) in self.sql("SHOW TABLES"):
            self.sql(f"ANALYZE TABLE {table}")

    def is_idle(self):
        """A statement is logged after its reply, before its connection ends."""
        return len(self.sql("SHOW PROCESSLIST")) == 1

    def logged_costs(self):
        for sent, read, changed, text in re.findall(
                r"Rows_sent: (\d+)  Rows_examined: (\d+)\n"
                r"# Rows_affected: (\d+).*?"
                r"SET timestamp=\d+;\n(.*?);\n", self.log.read(), re.S):
            if "information_schema" not in text.lower():
                yield Cost(text, int(read), int(sent) + int(changed),
                           written=int(sent if " RETURNING " in text
                                       else changed))


class Sqlite(Database):
    name = "sqlite"
    settings = "wal = true"
    instructions_per_row = 10  # a scan takes 3 to 70

    def __init__(self, folder):
        self.url = f"sqlite:{folder}/jobs.db"
        self.connection = sqlite3.connect(
            folder / "jobs.db", timeout=PATIENCE, isolation_level=None)
        self.sql("PRAGMA journal_mode = WAL")
        self.sql("PRAGMA synchronous = OFF")
        self.sql("PRAGMA cache_size = -100000")
        self.log = open(folder / "statements", "w+")
        self.environment = {"LD_PRELOAD": os.environ["SQLITE_METER"],
                            "INBOX_TEST_METER": str(folder / "statements")}

    def numbers(self, count):
        return ("(WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n +"
                f" 1 FROM numbers WHERE n < {count}) SELECT n FROM numbers)")

    def concat(self, *parts):
        return " || ".join(f"({part})" for part in parts)

    def time(self, seconds):
        return ("strftime('%Y-%m-%d %H:%M:%f', 'now', "
                f"({seconds}) || ' seconds')")

    def analyze(self):
        self.sql("ANALYZE")

    def logged_costs(self):
        for entry in self.log.read().split("\0")[:-1]:
            instructions, rows, text = entry.split(" ", 2)
            writes = re.search(r"\b(INSERT|UPDATE|DELETE) ", text)
            yield Cost(text, int(instructions) // self.instructions_per_row,
                       int(rows), written=int(rows) if writes else 0)


DATABASES = {"postgres": Postgres, "pgbouncer": PgBouncer, "mysql": MariaDb,
             "sqlite": Sqlite}
