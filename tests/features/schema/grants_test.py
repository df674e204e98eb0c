"""The doctor prints the grants that the manual lists for a feature."""

import re
import unittest

import databases
from databases import STANDARD

PAGE = (databases.MANUAL / "privileges.md").read_text()


def privileges_in(grants):
    return {(privilege, re.search(r"inbox_\w+", table)[0])
            for names, table in grants for privilege in names.split(", ")}


def listed(roles):
    return privileges_in(re.findall(
        rf"(?m)^GRANT (.*) ON (\w+) TO (?:{roles});$",
        PAGE.replace(", SELECT (id)", "")))


class Grants:
    def check_doctor_leads_to(self, roles):
        """A mailbox shows only once the user may read inbox_steps."""
        user = self.become_new_user()
        granted = {grant for grant in listed("worker")
                   if grant[1] != "inbox_processes"}
        self.sql(*(f"GRANT {privilege} ON {table} TO {user}"
                   for privilege, table in granted))
        for _ in range(2):
            for fix in (found["fix"] for found in self.findings("rights")):
                self.sql(fix.replace("...", user))
                granted |= privileges_in(re.findall("GRANT (.*) ON (.*)", fix))
        self.assertEqual(granted, listed(roles))
        self.assertEqual(self.findings("rights"), [])

    def send(self, key, topic):
        self.migrate(STANDARD)
        self.start("message", "q", key, topic, '{"a": {}}', "--by-key",
                   "--start", "{}").finish()

    def test_durable_actors(self):
        self.send("q/ada", "call")
        self.check_doctor_leads_to("actors")

    def test_an_operator_reads_repairs_and_erases_with_the_listed_grants(self):
        self.send("q/ada", "call")
        user = self.become_new_user()
        for roles, commands in (
                ("reader|actor_reader", ["show q ada --by-key", "stats q"]),
                ("eraser", ["mail q ada --by-key --set-aside 1",
                            "mail q --error operator --resend-all",
                            "erase q ada --by-key"])):
            self.sql(*(f"GRANT {privilege} ON {table} TO {user}"
                       for privilege, table in listed(roles)
                       if table != "inbox_outbox"))
            for command in commands:
                self.start(*command.split()).finish()

    def test_a_paused_workflow_with_a_mailbox(self):
        self.send("cart", "items")
        self.start("pause", "q").finish()
        self.check_doctor_leads_to("worker|workflows|messenger|replier")

    def test_a_schedule_and_a_rate_limit(self):
        self.migrate(STANDARD, "[queue.q]", "most_a_minute = 1",
                     "[schedule.s]", 'at = "@daily"', 'queue = "q"')
        self.check_doctor_leads_to("worker|limiter|scheduler|producer")

    def test_ingest(self):
        self.migrate(STANDARD, "[queue.q]", "[ingest.q]",
                     f'from = "redis:?socket={self.folder}/none"')
        self.check_doctor_leads_to("worker|ingester|producer")


class Mysql(Grants, databases.Mysql):
    pass


class Postgres(Grants, databases.Postgres):
    def test_a_grant_quotes_the_table(self):
        self.create_jobs('"My jobs"')
        self.migrate(databases.described("My jobs"))
        self.become_new_user()
        self.sql(*(found["fix"] for found in self.findings("rights")))
        self.assertEqual(self.findings("rights"), [])


if __name__ == "__main__":
    unittest.main()
