"""Tests inboxctl node and inboxctl serve --nodes."""

import json
import select
import socket
import subprocess
import unittest

from project import LONG_RUNNING, PATIENCE, WORKER, Project


def forward(node, service):
    """Copies between the sockets, and yields each message to the node.

    A CAF message has a header of 32 bytes, with the length of its body.
    """
    unread = b""
    while ready := select.select([node, service], [], [], PATIENCE)[0]:
        data = ready[0].recv(65536)
        assert data, "the connection was closed"
        (service if ready[0] is node else node).sendall(data)
        unread += data if ready[0] is service else b""
        while len(unread) >= (end := 32 + int.from_bytes(unread[4:8], "big")):
            yield unread[:end]
            unread = unread[end:]


class Node(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())

    def join(self, address, *options, **environment):
        return self.project.start("node", "q", "--join", address, *options,
                                  **environment)

    def test_one_shot_program_needs_no_configuration(self):
        self.project.configure("max_attempts = 1")
        self.project.enqueue("0", "3")
        _, address = self.project.start_service()
        node = self.join(address, "--config", "missing.toml", "--exec", "sh",
                         "-c", "exit $(cat)")
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("status"), [("done",), ("failed",)])
        node.stop()

    def test_configured_queues_share_the_slots(self):
        (self.project.folder / "node.toml").write_text(
            "[standard_table]\n[queue.q]\nworkers = 3\nlong_running = true\n"
            f'exec = {json.dumps(WORKER)}\n[queue.r]\nexec = ["true"]\n')
        self.project.enqueue("hold", "hold", "release", *["ok"] * 300)
        self.project.run("enqueue", "r", "--payload", "")
        service, address = self.project.start_service("r")
        node = self.project.start("node", "--config", "node.toml",
                                  "--join", address)
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("status, attempts"),
                         [("done", 1)] * 304)
        service.expect("slots=4")
        node.stop()
        self.assertEqual(len(self.project.events("exit")), 1)

    def test_two_services_share_the_slots(self):
        self.share_slots(f"long_running = true\nexec = {json.dumps(WORKER)}")

    def test_two_services_share_the_slots_with_a_one_shot_program(self):
        self.share_slots('exec = ["sh", "-c", "echo job $INBOX_ID >> events"]')

    def share_slots(self, other_handler):
        """Fills both slots from one service; another one sends two jobs."""
        project = self.project
        (project.folder / "node.toml").write_text(
            "[standard_table]\n[queue.q]\nlong_running = true\n"
            f"exec = {json.dumps(WORKER)}\n[queue.r]\n{other_handler}\n")
        _, first = project.start_service()
        other = project.start("serve", "r", "--nodes", "0")
        second = other.expect(r"can join at (\S+)\n")[1]
        project.start("node", "--config", "node.toml", "--workers", "2",
                      "--join", first, "--join", second)
        project.enqueue("hold", "hold")
        project.wait_until(lambda: len(project.events("job")) == 2)
        project.run("enqueue", "r", "--payload", "ok", "--count", "2")
        project.wait_until(lambda: not project.jobs("id", "attempts = 0"))
        project.run("cancel", "r", "3")
        self.assertEqual(project.events("job"), ["1", "2"])
        project.run("cancel", "q", "1")
        project.wait_until(lambda: project.jobs("id", "status = 'done'"))
        self.assertEqual(project.events("job"), ["1", "2", "4"])

    def test_several_jobs_arrive_in_one_message(self):
        self.project.enqueue(*["marker"] * 200)
        host, port = self.project.start_service()[1].rsplit(":", 1)
        listener = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        listener.settimeout(PATIENCE)
        self.join(f"127.0.0.1:{listener.getsockname()[1]}", "--workers", "8",
                  *LONG_RUNNING)
        listener.accept()[0].close()  # The node first probes the port.
        node = self.enterContext(listener.accept()[0])
        service = self.enterContext(socket.create_connection((host, port)))
        counts = []
        for message in forward(node, service):
            counts.append(message.count(b"marker"))
            if sum(counts) >= 200:
                break
        self.assertGreater(max(counts), 1)

    def test_misspelled_queue(self):
        service, address = self.project.start_service()
        node = self.project.start("node", "q", "qq", "--join", address,
                                  "--exec", "true")
        node.expect('warning the service at .* has no queue "qq".*queues=q\n')
        service.expect("warning worker node .* offers .* queues=qq\n")
        self.assertEqual(node.log().count("warning"), 1)

    def test_only_the_jobs_at_fault_fail(self):
        self.project.configure("max_attempts = 1", 'timeout = "1s"')
        self.project.enqueue("ok", "hang", "ok", "crash", "ok")
        _, address = self.project.start_service()
        self.join(address, "--workers", "5", *LONG_RUNNING)
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("payload", "status = 'failed'"),
                         [("hang",), ("crash",)],
                         self.project.jobs("last_error"))

    def test_only_the_job_that_kills_its_node_becomes_a_dead_letter(self):
        self.project.configure("max_attempts = 1")
        self.project.enqueue("0.3", "fatal", "0.3", "0.3")
        service, address = self.project.start_service()
        script = 'p=$(cat); [ $p != fatal ] || touch fatal; sleep ${p/fatal/60}'
        mark = self.project.folder / "fatal"

        def is_over():
            return not self.project.jobs("id", "finished_at IS NULL")

        losses = 0
        while not is_over():
            node = self.join(address, "--workers", "4", "--exec", "bash", "-c",
                             script)
            self.project.wait_until(lambda: mark.exists() or is_over())
            node.kill()
            node.wait()
            if mark.exists():
                losses += 1
                self.project.wait_until(
                    lambda n=losses: service.log().count("is lost") >= n)
                mark.unlink()
        self.assertEqual(self.project.jobs("payload", "status <> 'done'"),
                         [("fatal",)])
        self.assertIn("was lost", self.project.jobs("last_error")[1][0])

    def test_a_node_that_cannot_run_jobs_leaves_them_to_another(self):
        service, address = self.project.start_service()
        self.join(address, "--workers", "8", "--long-running", "--exec",
                  "false")
        self.join(address, "--workers", "2", *LONG_RUNNING)
        service.expect("(?s)has joined.*has joined")
        self.project.enqueue(*["ok"] * 3)
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("status, attempts"),
                         [("done", 1)] * 3)
        self.assertEqual(service.log().count("returns jobs without"), 1)

    def test_header_columns_reach_the_node(self):
        self.project.database.executescript("""
            CREATE TABLE own (id INTEGER PRIMARY KEY, body TEXT, tenant TEXT,
              locked_until TEXT);
            INSERT INTO own VALUES (1, 'echo', 'acme', NULL)""")
        self.project.configure(
            '[queue.q]\ntable = "own"\nheader_columns = ["tenant"]',
            '[queue.q.columns]\nid = "id"\npayload = "body"',
            'locked_until = "locked_until"')
        _, address = self.project.start_service()
        self.join(address, "--config", "missing.toml", *LONG_RUNNING)
        line, = self.project.wait_until(lambda: self.project.events("line"))
        self.assertEqual(json.loads(line)["headers"], {"tenant": "acme"})

    def test_result_and_progress(self):
        self.project.enqueue("hold", '{"outcome": "ack", "result": [1]}')
        _, address = self.project.start_service()
        self.join(address, "--workers", "2", *LONG_RUNNING)
        self.project.wait_until(
            lambda: self.project.jobs("id", "progress LIKE '%half%'") == [(1,)]
            and self.project.jobs("result", "id = 2") == [("[1]",)])

    def test_children_wake_their_parent_with_their_results(self):
        self.project.run("enqueue", "q", "--count", "2", "--then", "q",
                         "--payload", '{"outcome": "ack", "result": [1]}',
                         "--then-payload", "ok")
        _, address = self.project.start_service()
        self.join(address, *LONG_RUNNING)
        self.project.wait_for_jobs()
        parent = json.loads(
            self.project.run("result", "q", "1", "--children", "--json"))
        self.assertEqual(parent["state"], "done")
        self.assertEqual(
            [(child["id"], child["result"]) for child in parent["children"]],
            [(2, "[1]"), (3, "[1]")])

    def test_cancel_and_drain(self):
        self.project.enqueue("hold", "hold")
        _, address = self.project.start_service()
        node = self.join(address, "--workers", "2", "--drain-timeout", "50ms",
                         *LONG_RUNNING)
        self.project.wait_until(lambda: len(self.project.events("job")) == 2)
        self.project.run("cancel", "q", "1")
        node.stop()
        self.assertEqual(self.project.events("cancel"),
                         ["cancelled", "shutdown"])
        self.project.wait_until(lambda: self.project.jobs(
            "status, attempts", "id = 2") == [("pending", 0)])

    def test_secret(self):
        (self.project.folder / "secret").write_bytes(
            b"\xef\xbb\xbfopen sesame \r\n")
        self.project.enqueue("ok")
        service, address = self.project.start_service("--secret-file", "secret")
        stranger = self.join(address, "--exec", "true",
                             INBOXCTL_NODE_SECRET="another")
        stranger.expect("give both the same secret")
        service.expect("a node was refused")
        self.assertEqual(self.project.jobs("attempts"), [(0,)])
        self.join(address, *LONG_RUNNING, INBOXCTL_NODE_SECRET="open sesame")
        self.project.wait_for_jobs()
        self.assertEqual(self.project.events("secret"), ["unset"])
        self.assertEqual(service.log().count("a node was refused"), 1)

    def test_service_without_a_node_does_not_serve_its_queue(self):
        self.project.start_service()
        self.project.wait_until(lambda: self.project.database.execute(
            "SELECT id FROM inbox_processes").fetchall())
        self.assertRegex(self.project.run("doctor", "q"),
                         r"q \(cannot start jobs.*\n.*no process .* queue q")

    def test_queue_without_a_handler_is_skipped_unless_it_is_named(self):
        self.project.configure("[queue.r]")
        self.assertIn("no program", self.project.run("serve", code=2))
        self.project.configure('[queue.r]\n[queue.q]\nexec = ["true"]')
        self.assertIn("no program", self.project.run("serve", "q", "r", code=2))
        self.project.enqueue("here")
        self.assertIn("skipping",
                      self.project.run("serve", "--until-empty"))
        self.assertEqual(self.project.jobs("status"), [("done",)])
        self.project.enqueue("on a node")
        _, address = self.project.start_service()
        self.project.start("node", "--join", address).expect("skipping")
        self.project.wait_for_jobs()

    def test_tls(self):
        subprocess.run(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 "
            "-nodes -subj /CN=test -keyout key.pem -out cert.pem".split(),
            cwd=self.project.folder, check=True, capture_output=True)
        tls = "--tls-cert cert.pem --tls-key key.pem --tls-ca cert.pem".split()
        self.project.enqueue("ok")
        _, address = self.project.start_service(*tls)
        self.join(address, *tls, *LONG_RUNNING)
        self.project.wait_for_jobs()
        self.assertEqual(self.project.jobs("status"), [("done",)])

    def test_refusals(self):
        (self.project.folder / "empty").write_text("\n")
        (self.project.folder / "wide").write_text("sesame", encoding="utf-16")
        for line, message in [
            ("serve q --nodes 0 --secret-file wide", "not UTF-8"),
            ("serve q --nodes 0 --exec true", "the nodes run the jobs"),
            ("serve q --nodes port", "write a port"),
            ("serve q --nodes 0 --secret-file empty", "it is empty"),
            ("serve q --nodes 0 --secret-file none", "cannot read"),
            ("serve q --nodes 0 --tls-cert empty", "requires --tls-"),
            ("serve q --secret-file empty", "requires --nodes"),
            ("node q --exec true", "--join is required"),
            ("node q --join nowhere --exec true", "host:port"),
            ("node --join nowhere --exec true", "name the queues"),
        ]:
            with self.subTest(line):
                self.assertIn(message, self.project.run(*line.split(), code=2))

    def test_configuration_errors_say_what_to_write(self):
        node = "node --join nowhere"
        queue = '[standard_table]\n[queue.q]\n'
        for text, message in [
            ('[queue.q]\nexec = ["true"]', "add a line [standard_table]"),
            (queue + "timeout = 30", 'write timeout = "30s"'),
            (queue + "timeout = 0.5", 'as in timeout = "30s"'),
            (queue + "timeout = 30s", 'needs quotes, as in "30s"'),
            (queue + 'url = "localhost:1/jobs"', "as in http://localhost"),
            (queue + 'url = "localhost/jobs"', "as in http://localhost"),
        ]:
            with self.subTest(text):
                (self.project.folder / "inboxctl.toml").write_text(text)
                self.assertIn(message, self.project.run(*node.split(), code=2))

    def test_job_with_its_own_attempt_limit(self):
        self.project.database.executescript(
            "CREATE TABLE work (id INTEGER PRIMARY KEY, body TEXT, tries"
            " INTEGER DEFAULT 0,"
            " most INTEGER, lease TEXT, queue TEXT DEFAULT 'q');"
            "INSERT INTO work (body, most) VALUES ('echo', 3), ('echo', NULL)")
        self.project.configure(
            "[queue.q]", 'table = "work"', "max_attempts = 5",
            'dead_letter = "dead"',
            'columns = {id = "id", payload = "body", attempt = "tries",'
            ' max_attempts = "most", locked_until = "lease", group = "queue"}')
        _, address = self.project.start_service()
        self.project.start("node", "q", "--join", address, *LONG_RUNNING)
        self.project.wait_until(lambda: len(self.project.events("line")) == 2)
        for line in self.project.events("line"):
            self.assertIn('"payload": "echo"', line)


if __name__ == "__main__":
    unittest.main()
