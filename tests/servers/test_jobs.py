"""The features of the standard table that inboxctl reaches."""

import hashlib
import http.client
import os
from urllib.parse import urlsplit

from fixture import ServerTest
from servers import IS_MARIADB, IS_POOLED, IS_POSTGRES


class Jobs(ServerTest):
    def test_keys_take_turns_and_keep_their_order(self):
        self.migrate("prefetch = 8\n[queue.fair]\nfair_by_key = true\n"
                     "[queue.ordered]\nordered_by_key = true\n"
                     "[queue.both]\nfair_by_key = true\nordered_by_key = true")
        self.ctl("producer", "enqueue fair --payload x --key a --count 400")
        self.ctl("producer", 'enqueue fair --payload small --key ü"\\{,')
        payloads = [f"{key}{n}" for n in range(6) for key in "abcde"]
        for queue in "ordered", "both":
            for n, payload in enumerate(payloads):
                self.sql("INSERT INTO inbox_jobs (queue, partition_key, "
                         "payload, priority) VALUES (%s, %s, %s, %s)",
                         queue, payload[0], payload, n % 2)
        self.ctl("worker", "doctor")
        self.start("worker", "serve")
        self.wait_for_queues("fair", "ordered", "both")
        self.stop()
        self.assertIn("small", self.lines("ran.fair")[:300])
        for queue in "ordered", "both":
            by_key = sorted(self.lines(f"ran.{queue}"), key=lambda p: p[0])
            self.assertEqual(by_key, sorted(payloads))

    if not IS_POSTGRES and not IS_MARIADB:  # Only MySQL has the plugin.
        def test_a_replication_group_waits_for_its_members(self):
            self.migrate()
            self.sql("CREATE TRIGGER note BEFORE INSERT ON inbox_jobs "
                     "FOR EACH ROW "
                     "SET NEW.last_error = @@group_replication_consistency")
            self.sql("INSTALL PLUGIN group_replication "
                     "SONAME 'group_replication.so'")
            self.addCleanup(self.sql, "UNINSTALL PLUGIN group_replication")
            self.addCleanup(
                self.sql, "SET GLOBAL group_replication_consistency = DEFAULT")
            self.sql("SET GLOBAL group_replication_group_name = "
                     "'aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa'")
            self.sql("SET GLOBAL group_replication_single_primary_mode = OFF")
            for level in "EVENTUAL", "AFTER":
                self.sql("SET GLOBAL group_replication_consistency = %s",
                         level)
                self.ctl("producer", "enqueue mails --payload x")
            self.assertEqual(self.jobs("last_error", "mails"),
                             ["BEFORE", "BEFORE_AND_AFTER"])

    def test_jobs_are_debounced_expired_and_pruned(self):
        self.migrate("[queue.late]\n[queue.gone]\ndelete_when_done = true\n"
                     '[queue.brief]\nkeep_finished = "1s"')
        for how in "keep", "replace", "throttle":
            for n in 1, 2:
                self.ctl("debouncer", f"enqueue late --payload {how}{n} "
                         f"--unique {how} --on-duplicate {how} --delay 1s")
        self.ctl("producer", "enqueue late --payload old --expires 1ms")
        for queue in "gone", "brief":
            self.ctl("producer", f"enqueue {queue} --payload x")
        self.start("worker", "serve")
        self.wait_for_queues("late")
        self.assertCountEqual(self.lines("ran.late"),
                              ["keep1", "replace2", "throttle2"])
        for queue in "gone", "brief":
            self.wait(lambda: not self.jobs("id", queue))
            self.assertEqual(self.lines(f"ran.{queue}"), ["x"])
        self.wait(lambda: self.sql("SELECT id FROM inbox_processes"))
        self.stop()

    def test_an_operator_manages_jobs_and_a_reader_sees_them(self):
        self.init()
        self.migrate('[queue.q]\nmax_attempts = 2\nbackoff = {first = "1ms"}')
        self.ctl("operator", "pause q")
        self.ctl("producer", "enqueue q --lines", stdin="fail\nhold\n")
        failing, held = self.jobs("id", "q")
        self.ctl("worker", "serve --until-empty")
        self.assertEqual(self.lines("ran.q"), [])
        self.ctl("operator", "resume q")
        self.start("worker", "serve")
        self.assertIn("hi", self.ctl("debouncer",
                                     "enqueue q --payload hi --wait"))
        self.wait(lambda: "hold" in self.lines("ran.q"))
        self.ctl("operator", f"cancel q {held}")
        self.wait_for_queues("q")
        self.stop()
        self.assertEqual(self.lines("ran.q").count("fail"), 2)
        for line in "stats", "metrics", f"show q {failing}", "list q":
            self.assertRegex(self.ctl("reader", line), "dead|failed")
        self.ctl("operator", f"redrive q --id {failing}")
        self.ctl("operator", "move q --to other")
        self.assertEqual(self.jobs("payload", "other"), ["fail"])
        self.ctl("operator", "prune q --older-than 0s")
        self.assertNotIn("hi", self.jobs("payload", "q"))

    def test_the_web_ui_searches_and_shows_jobs(self):
        self.init()
        self.migrate("[queue.q]\nmax_attempts = 1")
        self.ctl("producer", "enqueue q --payload fail --key ada")
        self.ctl("worker", "serve --until-empty")
        self.ctl("producer", "enqueue q --payload x --key ada")
        self.start("reader", "ui --listen 127.0.0.1:0 --log-level error")
        self.wait(lambda: self.lines("log"))
        address = urlsplit(self.lines("log")[0].removeprefix("open "))
        page = http.client.HTTPConnection(address.netloc, timeout=120)
        self.addCleanup(page.close)
        for path in ("keys?", "job?id=1&state=dead", "jobs?key=ada&deep=1",
                     "jobs?state=dead&error=a&deep=1"):
            page.request("GET", f"/api/{path}&queue=q")
            self.assertIn(b"ada", page.getresponse().read(), path)
            page.close()
        self.stop()

    def test_a_schedule_makes_up_for_a_missed_time(self):
        self.migrate('[queue.q]\n[schedule.s]\nat = "@daily"\nqueue = "q"\n'
                     'payload = "tick"')
        self.sql("INSERT INTO inbox_control VALUES "
                 "('schedule', 's', '2020-01-01T00:00:00Z')")
        for line in "doctor", "serve --until-empty", "schedule":
            self.assert_no_errors(self.ctl("worker producer scheduler", line))
        self.assertIn("tick", self.lines("ran.q"))

    def test_records_are_relayed_and_ingested(self):
        broker = os.environ["REDIS_URL"]
        self.migrate(f'[queue.orders]\n[outbox.orders]\nurl = "{broker}"\n'
                     f'[ingest.orders]\nfrom = "{broker}"')
        payloads = [str(n) for n in range(20)]
        for payload in payloads:
            self.sql("INSERT INTO inbox_outbox (name, partition_key, payload) "
                     "VALUES ('orders', 'k', %s)", payload)
        self.start("producer ingester", "ingest")
        self.start("worker relayer", "relay")
        self.wait(lambda: len(self.jobs("id", "orders")) >= len(payloads))
        self.stop()
        self.assertEqual(self.jobs("payload", "orders"), payloads)
        self.assertIn("orders", self.ctl("reader", "stats"))

    # A transaction pooler cannot do these; test_doctor.py has the refusals.
    if not IS_POOLED:
        def test_limits_hold_across_processes(self):
            self.migrate("[queue.one]\nmost_at_once = 1\n"
                         "[queue.rate]\nmost_a_minute = 600")
            self.ctl("producer", "enqueue one --payload hold --key a")
            self.ctl("producer", "enqueue rate --payload x --key a --count 3")
            self.ctl("worker limiter", "doctor")
            self.start("worker", "serve one")
            self.wait(lambda: self.lines("ran.one"))
            self.assertEqual(self.holders_of_released_lock_name(), [1])
            self.start("worker limiter", "serve")
            for key in "ab":
                self.ctl("producer",
                         f"enqueue one --payload {key} --key {key}")
            self.wait_for_queues("rate")
            self.wait(lambda: "b" in self.lines("ran.one"))
            self.assertEqual(self.lines("ran.one"), ["hold", "b"])
            self.ctl("operator", f"cancel one {self.jobs('id', 'one')[0]}")
            self.wait(lambda: "a" in self.lines("ran.one"))
            self.stop()

    if IS_POSTGRES and not IS_POOLED:
        def test_a_notification_wakes_a_queue(self):
            self.configure("listen_notify = true\n[standard_table]\n"
                           'poll_interval = "1h"\nexec = ["true"]')
            self.ctl("owner", "migrate")
            self.start("worker", "serve q")
            for _ in range(2):
                self.ctl("producer", "enqueue q --payload x")
                self.wait_for_queues("q")
            self.stop()
            self.assertEqual(self.jobs("status", "q"), ["done"] * 2)

    def holders_of_released_lock_name(self):
        """Release 0.5.0 takes this lock for the key a of the queue one."""
        number = 1546161040663766186
        if IS_POSTGRES:
            return self.sql(
                "SELECT count(*) FROM pg_locks WHERE "
                "(classid::bigint << 32) | objid::bigint = %s", number)
        database = hashlib.md5(self.name.lower().encode()).hexdigest()
        return self.sql("SELECT count(IS_USED_LOCK(%s))",
                        f"inbox.{database}.{number}")
