"""The administrator's view of the server that `run` has started."""

import contextlib
import os
import threading
import time
from urllib.parse import parse_qs, urlsplit

import psycopg2
import pymysql

IS_POSTGRES = "INBOX_TEST_POSTGRES_URL" in os.environ
IS_POOLED = os.environ["SERVER"] == "pgbouncer"
IS_MARIADB = os.environ["SERVER"] == "mariadb"
PASSWORD = "a-password-of-more-than-twenty-letters"


def wait_until(condition, explain):
    deadline = time.monotonic() + 120
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out: {explain()}")
        threading.Event().wait(0.1)
    return result


def execute(connection, statement, *values):
    """Returns the first column."""
    with connection.cursor() as cursor:
        cursor.execute(statement, values or None)
        return [row[0] for row in cursor] if cursor.description else []


class Postgres:
    def __init__(self):
        self.direct = os.environ["INBOX_TEST_POSTGRES_URL"]
        self.admin = self.connect("inbox")
        self.add_user("owner")

    def connect(self, database):
        connection = psycopg2.connect(self.direct, dbname=database)
        connection.autocommit = True
        return connection

    def add_user(self, user):
        execute(self.admin, f"CREATE USER {user} PASSWORD 'md5{'0' * 32}'")

    def add_database(self, name):
        execute(self.admin, f'CREATE DATABASE "{name}" OWNER owner')
        with contextlib.closing(self.connect(name)) as connection:
            execute(connection, "REVOKE CREATE ON SCHEMA public FROM PUBLIC;"
                    "GRANT CREATE ON SCHEMA public TO owner")

    def release(self, database):
        """Ends the connections that a pooler keeps."""
        execute(self.admin, "SELECT pg_terminate_backend(pid) "
                "FROM pg_stat_activity WHERE datname = %s", database)

    def url(self, user, database):
        address = os.environ.get("INBOX_TEST_PGBOUNCER_URL", self.direct)
        return f"postgres://{user}@/{database}?{urlsplit(address).query}"


class Mysql:
    def __init__(self):
        self.address = urlsplit(os.environ["INBOX_TEST_MYSQL_URL"])
        self.admin = wait_until(self.try_to_connect, lambda: "MySQL's start")
        self.add_user("owner")

    def try_to_connect(self):
        with contextlib.suppress(pymysql.OperationalError):
            return self.connect(None)
        return None

    def connect(self, database):
        return pymysql.connect(
            unix_socket=parse_qs(self.address.query)["socket"][0],
            user="root", database=database, autocommit=True)

    def add_user(self, user):
        execute(self.admin, f"CREATE USER {user} IDENTIFIED BY '{PASSWORD}'")

    def add_database(self, name):
        execute(self.admin, f"CREATE DATABASE {name}")
        execute(self.admin, f"GRANT ALL ON {name}.* TO owner")

    def url(self, user, database):
        return (f"mysql://{user}:{PASSWORD}@127.0.0.1:{self.address.port}/"
                + database)


SERVER = Postgres() if IS_POSTGRES else Mysql()
