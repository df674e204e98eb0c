"""migrate beside open transactions, other migrations and a pooler."""

import subprocess
import unittest

import databases
from databases import FAIR, STANDARD, described, execute
from project import wait_until

INSERT = "INSERT INTO inbox_jobs (queue) VALUES ('q')"


class Waits:
    def turn_on_fairness(self):
        self.migrate(STANDARD)
        self.configure(STANDARD, FAIR, "[queue.q]")

    def expect(self, migration, text, meanwhile=lambda: None):
        def has_logged():
            with self.assertRaises(subprocess.TimeoutExpired,
                                   msg=migration.log()):
                migration.wait(0.1)
            meanwhile()
            return text in migration.log()
        wait_until(has_logged, migration.log)

    def write(self):
        self.sql(self.limit_lock_waits, INSERT)

    def test_three_hosts_wait_for_a_producer(self):
        self.turn_on_fairness()
        producer = self.connect("BEGIN", INSERT)
        migrations = [self.start("migrate") for _ in range(3)]
        for migration in migrations:
            self.expect(migration, "is waiting", self.write)
        execute(producer, "COMMIT")
        self.assertIn("added the index", "".join(
            migration.finish() for migration in migrations))
        self.check_complete()


class Sqlite(Waits, databases.Sqlite):
    def write(self):
        """The producer is the one writer that SQLite allows."""


class Mysql(Waits, databases.Mysql):
    limit_lock_waits = "SET lock_wait_timeout = 4"


class PostgresWaits(Waits):
    limit_lock_waits = "SET lock_timeout = '4s'"

    def cancel_build(self):
        self.turn_on_fairness()
        report = self.start_report()
        migration = self.start("migrate")
        self.expect(migration, f"pid {report.connection.get_backend_pid()} ")
        self.sql(f"SELECT pg_cancel_backend(pid) {self.BUILD}")
        self.assertIn("migrate again", migration.finish(1))
        execute(report, "COMMIT")
        self.assertEqual(self.invalid_indexes(), ["inbox_jobs_turns"])

    def test_a_cancelled_build_leaves_no_lock_and_is_replaced(self):
        self.cancel_build()
        self.assertEqual(self.sql(
            "SELECT pid FROM pg_locks JOIN pg_database ON oid = database "
            "WHERE locktype = 'advisory' AND datname = current_database()"),
            [])
        self.migrate()
        self.check_complete()


class Postgres(PostgresWaits, databases.Postgres):
    def test_the_doctors_sql_replaces_a_cancelled_build(self):
        self.cancel_build()
        self.sql(*self.index_fixes())
        self.check_complete()

    def test_a_build_outlasts_the_servers_time_limits(self):
        self.migrate(STANDARD)
        for limit in ("statement_timeout", "lock_timeout"):
            self.sql(f"ALTER DATABASE {self.name} SET {limit} = '4s'")
        self.check_build_outlasts(4.5)

    def test_it_waits_for_the_locks_of_an_older_release(self):
        older = self.connect("SELECT pg_advisory_lock(1768841848, 1)")
        self.configure(STANDARD)
        migration = self.start("migrate")
        self.expect(migration, "another process")
        execute(older, "SELECT pg_advisory_unlock_all()")
        migration.finish()
        execute(older, "SELECT pg_advisory_lock(1768841849, "
                "'inbox_jobs'::regclass::int)")
        self.configure(STANDARD, FAIR, "[queue.q]")
        migration = self.start("migrate")
        self.expect(migration, f"pid {older.connection.get_backend_pid()} ")
        execute(older, "SELECT pg_advisory_unlock_all()")
        self.assertIn("added the index", migration.finish())

    def test_writers_of_a_partitioned_table_go_on(self):
        self.create_jobs(options="PARTITION BY RANGE (id)")
        self.sql("CREATE TABLE part PARTITION OF jobs DEFAULT",
                 self.limit_lock_waits)
        self.configure(described(), FAIR)
        writer = self.connect("BEGIN", "DELETE FROM jobs")
        migration = self.start("migrate")
        self.expect(migration, f"pid {writer.connection.get_backend_pid()} ",
                    lambda: self.sql("DELETE FROM jobs"))
        execute(writer, "COMMIT")
        migration.finish()
        self.check_complete()


class Pooled(PostgresWaits, databases.Postgres):
    def setUp(self):
        super().setUp()
        self.use_pooler(size=2)


if __name__ == "__main__":
    unittest.main()
