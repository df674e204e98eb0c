"""Tests queues with `url = "..."`."""

import base64
import hmac
import json
import unittest

from project import Project

KEY = b"0123456789abcdefghijklmn"
SECRET = "whsec_" + base64.b64encode(KEY).decode()


class HttpHandler(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())
        self.endpoint, self.port = self.project.start_endpoint()

    def configure(self, *lines):
        self.project.configure(
            f'url = "http://127.0.0.1:{self.port}/jobs"', *lines)

    def serve_all(self):
        return self.project.run("serve", "q", "--until-empty")

    def requests(self):
        return [json.loads(line) for line in self.project.events("request")]

    def test_statuses_become_outcomes(self):
        self.configure("max_attempts = 1")
        self.project.enqueue('200 - {"n":1}', "204", "422 - no such user",
                             "500 - disk full", "302", "429 3600", "503",
                             "hangup")
        self.serve_all()
        jobs = self.project.jobs("status, attempts, result, last_error")
        self.assertEqual([job[:3] for job in jobs], [
            ("done", 1, '{"n":1}'), ("done", 1, None), ("discarded", 1, None),
            ("failed", 1, None), ("failed", 1, None), ("pending", 0, None),
            ("pending", 0, None), ("failed", 1, None)])
        self.assertIn("HTTP 422: no such user", jobs[2][3])
        self.assertIn("HTTP 500: disk full", jobs[3][3])
        self.assertEqual({r["path"] for r in self.requests()}, {"/jobs"})

    def test_retry_after_delays_the_job(self):
        self.configure()
        self.project.enqueue("500 7200", "429 7200")
        self.serve_all()
        self.assertEqual(
            self.project.jobs("attempts",
                              "julianday(run_at) > julianday('now', '1 hour')"),
            [(1,), (0,)])

    def test_request_is_signed_and_keeps_its_id(self):
        self.configure(f'secrets = ["{SECRET}"]', "max_attempts = 2")
        self.project.run("enqueue", "q", "--payload", "500 0", "--key", "a b",
                         "--header", "lang=en", "--header", "Inbox-Id=7")
        self.project.enqueue("200")
        service = self.project.start("serve", "q")
        self.project.wait_for_jobs()
        self.assertNotIn(SECRET, service.stop())
        first, second = [r for r in self.requests() if r["body"] == "500 0"]
        self.assertEqual(
            [first[name] for name in ("inbox-queue", "inbox-id", "inbox-key",
                                      "inbox-attempt", "lang")],
            ["q", "1", "a%20b", "1", "en"])
        self.assertEqual(second["inbox-attempt"], "2")
        self.assertEqual(first["webhook-id"], second["webhook-id"])
        self.assertRegex(first["webhook-id"], r"^job_q_1_\d{16}$")
        self.assertEqual(first["inbox-idempotency-key"], first["webhook-id"])
        self.assertEqual(len({r["webhook-id"] for r in self.requests()}), 2)
        signed = "{webhook-id}.{webhook-timestamp}.{body}".format_map(first)
        digest = hmac.digest(KEY, signed.encode(), "sha256")
        self.assertEqual(first["webhook-signature"],
                         "v1," + base64.b64encode(digest).decode())

    def test_connection_is_kept(self):
        self.configure()
        self.project.enqueue(*["200"] * 20)
        self.serve_all()
        self.assertEqual(len(self.requests()), 20)
        self.assertEqual(len({r["port"] for r in self.requests()}), 1)

    def test_timeout_fails_the_job(self):
        self.configure('timeout = "200ms"', "max_attempts = 1")
        self.project.enqueue("hang")
        self.serve_all()
        self.assertEqual(self.project.jobs("status"), [("failed",)])

    def test_incomplete_response_is_no_success(self):
        self.configure('timeout = "1s"', "max_attempts = 1")
        self.project.enqueue("break", "stall")
        self.serve_all()
        self.assertEqual(self.project.jobs("status"), [("failed",)] * 2)

    def test_unreachable_server_costs_no_attempt(self):
        self.configure("max_attempts = 1")
        self.endpoint.kill()
        self.endpoint.wait()
        self.assertIn("fix url", self.project.run("doctor", "q", code=1))
        self.project.enqueue("200", "200")
        service = self.project.start("serve", "q", "--until-empty")
        service.expect("jobs keep their attempts")
        self.project.start_endpoint(self.port)
        self.assertEqual(service.finish().count("keep their attempts"), 1)
        self.assertEqual(self.project.jobs("status, attempts"),
                         [("done", 1)] * 2)

    def test_node_posts_jobs(self):
        self.configure()
        self.project.enqueue("200 - from a node")
        _, address = self.project.start_service()
        self.project.start("node", "q", "--join", address)
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("result"), [("from a node",)])

    def test_invalid_settings_are_refused(self):
        for lines, message in [
                (['url = "ftp://ada:hunter2@127.0.0.1"'], "http"),
                (['url = "http://127.0.0.1"', 'exec = ["true"]'],
                 "one handler"),
                (['url = "http://127.0.0.1"', "batch = 2"], "remove batch")]:
            self.project.configure(*lines)
            said = self.project.run("serve", "q", code=2)
            self.assertIn(message, said)
            self.assertNotIn("hunter2", said)


if __name__ == "__main__":
    unittest.main()
