"""Tests inboxctl serve --long-running."""

import json
import os
import re
import signal
import unittest

from project import HERE, LONG_RUNNING, WORKER, Project, is_running

EXAMPLES = HERE.parents[2] / "apps/demos/workers"


class LongRunning(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())

    def serve(self, *options):
        return self.project.start("serve", "q", *options, *LONG_RUNNING)

    def serve_all(self, *options):
        return self.serve("--until-empty", *options).finish()

    def check_example(self, name):
        self.project.enqueue(*["héllo"] * 200, "x" * 300_000)
        self.project.run("serve", "q", "--until-empty", "--workers", "50",
                         "--long-running", "--exec", str(EXAMPLES / name))
        self.assertEqual(self.project.jobs("status, attempts"),
                         [("done", 1)] * 201)
        self.assertEqual(
            [json.loads(result) for result, in self.project.jobs("result")],
            [{"length": 5}] * 200 + [{"length": 300_000}])

    def test_python_example(self):
        self.check_example("worker.py")

    def test_manual_shows_the_python_example(self):
        page = HERE.parents[2] / "config/site/worker-protocol.md"
        code = (EXAMPLES / "worker.py").read_text()
        self.assertIn(code, page.read_text())

    def test_node_js_example(self):
        self.check_example("worker.mjs")

    def test_setting_and_job_line(self):
        self.project.configure("[queue.q]", "long_running = true",
                               f"exec = {json.dumps(WORKER)}")
        self.project.run("enqueue", "q", "--payload", "echo", "--key", "k",
                         "--header", "lang=en")
        self.project.enqueue(b"\xff")
        self.project.run("serve", "q", "--until-empty")
        text, binary = map(json.loads, self.project.events("line"))
        self.assertRegex(text.pop("idempotency_key"), r"^job_q_1_\d{16}$")
        self.assertEqual(text, {
            "call": 1, "queue": "q", "group": "q", "key": "k", "id": 1,
            "attempt": 1, "headers": {"lang": "en"}, "payload": "echo"})
        self.assertEqual(binary["payload_base64"], "/w==")
        self.assertEqual(len(self.project.events("start")), 1)
        self.assertEqual(self.project.events("exit"),
                         self.project.events("start"))

    def test_answers_in_any_order(self):
        self.project.enqueue("hold", "hold", "hold", "release")
        self.serve_all("--workers", "4")
        self.assertEqual(self.project.jobs("status"), [("done",)] * 4)

    def test_progress(self):
        self.project.enqueue("hold")
        self.serve()
        (progress,), = self.project.wait_until(
            lambda: self.project.jobs("progress", "progress IS NOT NULL"))
        self.assertEqual(json.loads(progress),
                         {"done": 1, "total": 2, "message": "half"})

    def test_result_of_a_one_shot_program(self):
        self.project.enqueue("echo result 42", "echo other text",
                             "printf 'result \\377'",
                             "printf 'result %1048577s' x",
                             "printf 'result %1048576s\\n' x")
        self.project.run("serve", "q", "--until-empty",
                         "--exec", "sh", "-c", "sh >&3")
        lost = "the result was not stored"
        self.assertEqual(
            self.project.jobs(
                f"status, length(result), substr(last_error, 1, {len(lost)})"),
            [("done", 2, None), ("done", None, None), ("done", None, lost),
             ("done", None, lost), ("done", 1 << 20, None)])
        self.project.run("result", "q", "3", code=1)

    def test_outcomes(self):
        self.project.configure("max_attempts = 2", 'backoff = {first = "9m"}')
        self.project.enqueue(*map(json.dumps, [
            {"outcome": "retry", "reason": "busy"},
            {"outcome": "retry_after", "delay": "1h", "reason": "later"},
            {"outcome": "snooze", "delay": "1h"},
            {"outcome": "fail", "reason": "broken"},
            {"outcome": "retry_after"},
            {"outcome": "drop"}]))
        self.serve_all("--workers", "6")
        self.assertEqual(
            self.project.jobs("status, attempts", "id < 6"),
            [("failed", 2), ("pending", 1), ("pending", 0), ("pending", 1),
             ("pending", 1)])
        errors = [error for error, in self.project.jobs("last_error")]
        for index, text in [(0, "busy"), (1, "later"), (3, "broken"),
                            (4, "invalid outcome")]:
            self.assertIn(text, errors[index])
        self.assertTrue(self.project.jobs("id", "id = 6 AND finished_at > 0"))
        self.assertEqual(len(self.project.events("start")), 1)

    def test_only_the_jobs_at_fault_fail(self):
        self.project.configure("max_attempts = 1")
        faults = {"crash": "exit code 1: cannot go on",
                  "garble": "debug output",
                  "flood": "longer than the limit",
                  "close": "closed its standard input or output",
                  '{"call": 99999, "outcome": "ack"}': "no job has this call"}
        for fault in faults:
            self.project.enqueue("ok", "ok", fault, "ok")
        log = self.serve_all("--workers", "8", "--max-output-size", "64KiB")
        self.assertIn("stream=stderr", log)
        self.assertEqual(
            set(self.project.jobs("status, attempts", "payload = 'ok'")),
            {("done", 1)})
        failed = self.project.jobs("payload, last_error", "status = 'failed'")
        self.assertEqual([payload for payload, _ in failed], list(faults))
        for payload, error in failed:
            self.assertIn(faults[payload], error)

    def test_restarts_wait_longer_until_a_job_is_answered(self):
        self.project.configure("max_attempts = 1")
        self.project.enqueue("crash", "crash", "crash", "ok", "crash")
        delays = re.findall(r"restart_in=(\d+)ms", self.serve_all())
        self.assertEqual(delays[:3], ["50", "100", "200"])
        self.assertIn("50", delays[3:])

    def test_job_after_a_harmful_one_is_not_blamed(self):
        self.project.configure("max_attempts = 1")
        self.project.enqueue("doom", "ok")
        self.serve_all()
        self.assertEqual(self.project.jobs("status"), [("done",)] * 2)

    def test_hang(self):
        self.project.configure("max_attempts = 1", 'timeout = "500ms"')
        self.project.enqueue("hang", "ok", "ok")
        self.serve_all("--workers", "3")
        self.assertEqual(self.project.jobs("status, attempts"),
                         [("failed", 1), ("done", 1), ("done", 1)])
        self.assertIn("timeout", self.project.jobs("last_error")[0][0])
        self.assertEqual(self.project.events("job"), ["1", "2", "3"])

    def test_many_hanging_jobs_need_three_restarts(self):
        self.project.configure("max_attempts = 1", 'timeout = "50ms"')
        self.project.enqueue(*["hang"] * 8)
        log = self.serve_all("--workers", "8")
        self.assertEqual(self.project.jobs("status"), [("failed",)] * 8)
        self.assertEqual(log.count("restart_in="), 3)

    def test_suspects_are_repeated_together_with_new_jobs(self):
        self.project.configure("max_attempts = 1")
        self.project.enqueue("hold", "hold", "hold")
        self.serve("--workers", "4")
        self.project.wait_until(lambda: len(self.project.events("job")) == 3)
        os.kill(int(self.project.events("start")[0]), signal.SIGKILL)
        self.project.wait_until(lambda: len(self.project.events("job")) == 6)
        self.project.enqueue("release")
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("status"), [("done",)] * 4)

    def test_last_attempt_is_not_claimed_before_the_program_is_ready(self):
        self.project.configure("max_attempts = 1")
        (self.project.folder / "broken").touch()
        self.project.enqueue("ok")
        self.project.database.executescript(
            "CREATE TABLE claims (id); CREATE TRIGGER note AFTER UPDATE ON "
            "inbox_jobs BEGIN INSERT INTO claims VALUES (NEW.id); END")
        self.serve()
        self.project.wait_until(lambda: len(self.project.events("start")) > 2)
        claims = self.project.database.execute("SELECT * FROM claims")
        self.assertEqual(claims.fetchall(), [])

    def test_timeout_is_sent(self):
        self.project.configure("max_attempts = 1", 'timeout = "50ms"')
        self.project.enqueue("hold")
        self.serve_all()
        self.assertIn("asked: timeout", self.project.jobs("last_error")[0][0])
        self.assertEqual(len(self.project.events("start")), 1)

    def test_cancel(self):
        self.project.configure("max_attempts = 1")
        self.project.enqueue("hold", "hang", "ok")
        self.serve("--workers", "3")
        self.project.wait_until(lambda: "2" in self.project.events("job"))
        self.project.run("cancel", "q", "2")  # ignored: the program is killed
        self.project.wait_until(lambda: "3" in self.project.events("job"))
        self.project.run("cancel", "q", "1")
        self.project.wait_for_jobs()
        self.assertEqual(self.project.events("cancel"), ["cancelled"])
        self.assertEqual(self.project.jobs("id", "status = 'failed'"), [])
        self.assertEqual(len(self.project.events("start")), 2)

    def test_failed_starts_use_no_attempt(self):
        self.project.configure("max_attempts = 1")
        (self.project.folder / "broken").touch()
        self.project.enqueue("ok")
        service = self.serve("--until-empty")
        self.project.wait_until(lambda: len(self.project.events("start")) > 3)
        (self.project.folder / "broken").unlink()
        self.assertIn("did not get ready", service.finish())
        self.assertEqual(self.project.jobs("status, attempts"), [("done", 1)])

    def test_drain_returns_unfinished_jobs(self):
        self.project.configure('drain_timeout = "50ms"')
        self.project.enqueue("fork", "hold")
        service = self.serve()
        self.project.wait_until(lambda: "2" in self.project.events("job"))
        child, = self.project.wait_until(lambda: self.project.events("child"))
        service.stop()
        self.assertEqual(self.project.events("cancel"), ["shutdown"])
        self.assertEqual(self.project.jobs("status, attempts"),
                         [("done", 1), ("pending", 0)])
        self.project.wait_until(lambda: not is_running(child))

    def test_kill_leaves_no_process(self):
        self.project.enqueue("fork", "hang")
        service = self.serve()
        self.project.wait_until(lambda: "2" in self.project.events("job"))
        child, = self.project.wait_until(lambda: self.project.events("child"))
        service.kill()
        for pid in [child, *self.project.events("start")]:
            self.project.wait_until(lambda: not is_running(pid))

    def test_concurrency_limit(self):
        self.project.configure("most_at_once = 2")
        self.project.enqueue(*["ok"] * 4)
        self.serve("--workers", "2")
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("status"), [("done",)] * 4)

    def test_advisory_form(self):
        self.project.database.executescript(
            "CREATE TABLE work (id INTEGER PRIMARY KEY, body TEXT);"
            "INSERT INTO work (body) VALUES ('hold')")
        self.project.configure(
            "[queue.q]", 'table = "work"', 'lock_key = "work-{id}"',
            'columns = {id = "id", payload = "body"}')
        service = self.serve("--until-empty", "--workers", "2")
        # Two workers send their jobs in any order, and the hold must be first.
        self.project.wait_until(lambda: self.project.events("job"))
        self.project.database.executescript(
            "INSERT INTO work (body) VALUES ('release'), ('echo')")
        service.finish()
        self.assertEqual(json.loads(self.project.events("line")[0])["lock"],
                         "work-3")
        self.assertEqual(
            self.project.database.execute("SELECT * FROM work").fetchall(), [])

    def test_batches_are_refused(self):
        self.project.configure("batch = 5")
        self.assertIn("takes no batches", self.serve().finish(2))


if __name__ == "__main__":
    unittest.main()
