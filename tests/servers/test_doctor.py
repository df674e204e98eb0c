"""doctor is not healthy where serve cannot work, and its fixes work."""

import json
import os

from fixture import WORKER, ServerTest
from servers import IS_MARIADB, IS_POOLED, IS_POSTGRES
from test_tables import create_table

STANDARD = '[standard_table]\nexec = ["true"]\n[queue.a]\n[queue.q]\n'
SCHEDULE = STANDARD + '[schedule.s]\nat = "@daily"\nqueue = "q"'


class Doctor(ServerTest):
    def setUp(self):
        super().setUp()
        self.migrate()

    def both_refuse(self, reason, roles="worker"):
        for line in "serve --until-empty", "doctor":
            self.assertRegex(self.ctl(roles, line, exits=(1, 2)), reason)

    def fixes(self, check, roles, exits):
        report = json.loads(self.ctl(roles, "doctor --json", exits=(exits,)))
        return {finding["fix"] for queue in report["queues"]
                for finding in queue["findings"]
                if finding["check"] == check and finding["level"] != "fine"}

    def apply_fixes(self, check, roles="worker", exits=1):
        fixes = self.fixes(check, roles, exits)
        self.assertTrue(fixes, f"doctor has no finding about {check}")
        for statement in ";".join(fixes).split(";"):
            if statement.strip():
                self.sql(statement.replace("...", self.user(roles)))
        self.assertFalse(self.fixes(check, roles, 0))

    def test_the_sql_for_a_missing_index_works(self):
        self.configure(STANDARD + "fair_by_key = true")
        self.apply_fixes("key index", exits=0)

    def test_a_rate_limit_counts_in_its_table_once_it_is_granted(self):
        self.migrate("[queue.q]\nmost_a_minute = 60")
        worker = self.user("worker")
        self.sql(f"GRANT SELECT ON inbox_rates TO {worker}")
        self.both_refuse("inbox_rates")
        self.apply_fixes("rights")
        self.ctl("producer", "enqueue q --payload x --key a --count 3")
        self.ctl("worker limiter", "serve q --until-empty")
        self.assertEqual(self.jobs("status", "q"), ["done"] * 3)
        self.assertEqual(len(self.sql("SELECT id FROM inbox_rates")), 1)

    def test_a_worker_lacks_a_privilege(self):
        self.configure(STANDARD)
        worker = self.user("worker")
        self.sql(f"REVOKE SELECT ON inbox_control FROM {worker}")
        # MySQL does not tell the user whether the table exists.
        self.apply_fixes("control", exits=1 if IS_POSTGRES else 0)
        self.sql(f"REVOKE UPDATE ON inbox_jobs FROM {worker}")
        self.both_refuse("UPDATE|denied")
        self.sql("GRANT UPDATE (status, attempts, locked_until) "
                 f"ON inbox_jobs TO {worker}")
        self.assertRegex(self.ctl("worker", "doctor", exits=(1,)),
                         "UPDATE|denied")

    def test_a_worker_may_not_settle_children(self):
        self.ctl("owner", "enqueue q --lines --then a --then-payload x",
                 stdin="child\n")
        self.apply_fixes("rights")
        self.ctl("worker", "serve q --until-empty")
        self.assertEqual(self.jobs("status", "q"), ["done"])

    def test_the_server_is_read_only(self):
        worker = self.user("worker")
        if IS_POSTGRES:
            self.sql(f"ALTER USER {worker} "
                     "SET default_transaction_read_only = on")
        else:
            self.sql("SET GLOBAL read_only = ON")
            self.addCleanup(self.sql, "SET GLOBAL read_only = OFF")
        self.assertIn("read-only", self.ctl("worker", "doctor", exits=(1,)))

    def test_a_schedule_cannot_run(self):
        self.configure(SCHEDULE)
        self.both_refuse("inbox_control", "worker producer")
        self.sql("INSERT INTO inbox_control VALUES "
                 "('schedule', 's', '2020-01-01T00:00:00Z')")
        self.both_refuse("inbox_jobs", "worker scheduler")
        self.apply_fixes("rights")
        self.ctl("worker", "serve --until-empty")
        self.assertIn("done", self.jobs("status", "q"))
        for slot, reason in ("2200-01-01T00:00:00Z", "ahead"), ("x", "a time"):
            self.sql("UPDATE inbox_control SET value = %s "
                     "WHERE kind = 'schedule'", slot)
            self.both_refuse(reason)
        self.sql("DROP TABLE inbox_control")
        self.both_refuse("inbox_control")
        self.ctl("owner", "doctor")

    if IS_POSTGRES and not IS_POOLED:
        def test_locks_are_forbidden(self):
            self.sql("REVOKE SELECT ON pg_locks FROM PUBLIC")
            self.configure(STANDARD + "ordered_by_key = true")
            self.apply_fixes("rights", exits=0)
            self.sql("REVOKE EXECUTE ON FUNCTION pg_try_advisory_lock(bigint) "
                     "FROM PUBLIC")
            self.configure(STANDARD + "most_at_once = 1")
            self.assertIn("denied", self.ctl("worker", "doctor", exits=(1,)))
            create_table(self, "advisory")
            self.assertIn("denied", self.ctl("worker", "doctor", exits=(1,)))

    if IS_POOLED:
        def test_a_pooler_keeps_no_locks_and_does_not_listen(self):
            for text in (STANDARD + "most_at_once = 1",
                         "listen_notify = true\n" + STANDARD):
                with self.subTest(text):
                    self.configure(text)
                    self.both_refuse("transaction pooler")
            create_table(self, "advisory")
            self.both_refuse("transaction pooler")

    if IS_MARIADB:  # one server is enough for these
        def test_the_folder_of_an_sqlite_file_is_read_only(self):
            command = [os.environ["INBOXCTL"], "--db", "sqlite:jobs.db"]
            self.run_program(*command, "migrate")
            self.run_program(*command, "doctor")
            self.folder.chmod(0o555)
            if os.geteuid() == 0:
                command[:0] = ["setpriv", "--bounding-set=-dac_override",
                               "--inh-caps=-dac_override"]
            self.assertIn("read-only",
                          self.run_program(*command, "doctor", exits=(1,)))

        def test_settings_that_serve_refuses(self):
            for text, reason in (("batch = 1001\nmost_at_once = 1", "1000"),
                                 ("handler_pool = 2", "handler_pool"),
                                 ("workers = 10001", "10000"),
                                 (WORKER + "batch = 2", "batch"),
                                 ('group = "a"', "group")):
                with self.subTest(text):
                    self.configure(STANDARD + text)
                    self.both_refuse(reason)
