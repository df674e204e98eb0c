"""Tests that users' text and values pass through inboxctl unchanged."""

import unittest
import urllib.request

from project import LONG_RUNNING, Project


class Values(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())

    def answer_with(self, *lines):
        self.project.enqueue(*lines)
        log = self.project.run("serve", "q", "--until-empty", *LONG_RUNNING)
        self.assertEqual(len(self.project.events("start")), 1)
        return log

    def test_flawed_result_leaves_the_job_done(self):
        flawed = ['"\\ud83d"', "NaN", "[1e999]", "[" * 2000 + "]" * 2000]
        self.answer_with(*(f'"outcome":"ack","result":{x}' for x in flawed))
        for status, attempts, error in self.project.jobs(
                "status, attempts, last_error"):
            self.assertEqual((status, attempts), ("done", 1))
            self.assertIn("the result was not stored", error)

    def test_flawed_reason_and_progress_leave_the_outcome(self):
        log = self.answer_with(
            '"outcome":"drop","reason":"caf\\udce9"',
            '"progress":{"done":NaN}\n"progress":7\n"outcome":"ack"')
        self.assertEqual(self.project.jobs("status"),
                         [("discarded",), ("done",)])
        self.assertEqual(log.count("a progress report was ignored"), 1)

    def test_result_is_stored_as_it_was_sent(self):
        result = '{"b": 1.10, "a": 123456789012345678901234567890, "s":"\\"} "}'
        self.answer_with(f'"result":{result},"outcome":"ack"')
        self.assertEqual(self.project.jobs("result"), [
            ('{"b":1.10,"a":123456789012345678901234567890,"s":"\\"} "}',)])

    def test_job_line_has_no_unicode_line_end(self):
        self.project.run("enqueue", "q", "--payload", "a\u2028b\x85",
                         "--key", "\u2029", "--header", "note=\u2028")
        self.project.run(
            "serve", "q", "--until-empty", "--long-running", "--exec", "sh",
            "-c", """echo '{"ready":true}'; head -n 1 >line
                     echo '{"call":1,"outcome":"ack"}'; cat""")
        line = (self.project.folder / "line").read_text("utf-8")
        self.assertTrue(line.isascii() and "a\\u2028b\\u0085" in line, line)

    def test_error_is_cut_to_1000_bytes_between_characters(self):
        self.answer_with('"outcome":"drop","reason":"' + "\\u00e4" * 2000 + '"')
        self.assertEqual(self.project.jobs("last_error"),
                         [("\u00e4" * 498 + "...",)])

    def test_expired_jobs_are_reported(self):
        self.project.run("enqueue", "q", "--payload", "x", "--header",
                         "inbox-expires=2020-01-01T00:00:00Z")
        self.project.run("serve", "q", "--until-empty", "--exec", "true")
        self.assertIn("jobs have expired", self.project.run("doctor"))
        page = self.project.start("ui", "--listen", "0")
        url = page.expect(r"(http://127.0.0.1:\d+)/")[1] + "/api/queues"
        self.project.wait_until(
            lambda: b"Jobs have expired" in urllib.request.urlopen(url).read())

    def test_numbers_are_decimal(self):
        self.project.run("enqueue", "q", "--payload", "x", "--priority", "010")
        self.assertEqual(self.project.jobs("priority"), [(10,)])
        self.project.run("enqueue", "q", "--payload", "x", "--priority", "0x10",
                         code=2)
        self.project.run("list", "q", "--limit", "09")

    def test_parameter_does_not_become_a_file_name(self):
        self.assertIn("takes no parameters", self.project.run(
            "--config", "new.toml", "init", "sqlite://app.db?mode=rwc", code=2))
        self.assertEqual(list(self.project.folder.glob("app.db*")), [])

    def test_schedule_of_a_queue_that_another_program_serves(self):
        self.project.configure(
            '[queue.q]\nexec = ["true"]',
            '[schedule.s]\nat = "* * * * *"\nqueue = "thumbs"\npayload = "x"')
        stalled = "no process runs the schedule s"
        self.assertIn(stalled, self.project.run("doctor"))
        self.project.start("serve").expect("scheduled jobs of thumbs")
        self.project.wait_until(
            lambda: stalled not in self.project.run("doctor"))


if __name__ == "__main__":
    unittest.main()
