"""Tests inboxctl ingest against librdkafka's mock cluster."""

import re
import subprocess
import unittest

from project import HERE, Project

KAFKA = HERE.parent.parent / "support" / "brokers" / "kafka.sh"
FETCH = "1"
NOT_AUTHORIZED = "29"


class KafkaIngest(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())
        self.addCleanup(self.broker, "stop")
        self.url = self.broker("start")
        self.broker("topic", "q")

    def broker(self, verb, *arguments):
        return subprocess.check_output(
            [KAFKA, verb, self.project.folder / "kafka", *arguments],
            text=True).strip()

    def produce(self, payload):
        subprocess.run(["kcat", "-P", "-t", "q", "-b",
                        self.url.removeprefix("kafka://")],
                       input=payload + "\n", text=True, check=True)

    def expect_job(self, payload):
        self.project.wait_until(
            lambda: (payload,) in self.project.jobs("payload"))

    def test_a_topic_that_is_created_again_is_read_from_its_start(self):
        """The mock cannot delete a topic. As after that, a record lies before
        the consumer's position, and the group's offset disappears."""
        self.produce("before the position")
        self.project.configure(
            "[ingest.q]",
            f'from = "{self.url}?auto.offset.reset=latest&debug=cgrp"')
        ingest = self.project.start("ingest")
        joined = r"GenerationId (\d+),.* my MemberId (\w+)"
        ingest.expect(joined)

        def has_noticed():
            generation, member = re.findall(joined, ingest.log())[-1]
            self.broker("control", "forget", "inbox", generation, member, "q")
            return "the group's offsets are gone" in ingest.log()

        self.produce("first")
        self.expect_job("first")
        self.project.wait_until(has_noticed)
        self.expect_job("before the position")
        self.assertEqual(len(self.project.jobs("id")), 2)

    def test_a_missing_right_is_reported_until_a_read_succeeds(self):
        self.produce("first")
        self.project.configure("[ingest.q]", f'from = "{self.url}"')
        self.broker("control", "fail", FETCH, NOT_AUTHORIZED)
        self.assertIn("authorization", self.project.run("doctor", code=1))
        self.broker("control", "fail", FETCH, *[NOT_AUTHORIZED] * 2)
        ingest = self.project.start("ingest")
        ingest.expect(r"(?s)authorization.*copying messages again")
        self.assertEqual(self.project.jobs("payload"), [("first",)])


if __name__ == "__main__":
    unittest.main()
