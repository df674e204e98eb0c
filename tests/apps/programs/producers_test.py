"""Adopts the tables of pg-boss and graphile-worker, which keep producing."""

import os
import subprocess
import unittest

from project import HERE, Project

URL = os.environ["INBOX_TEST_POSTGRES_URL"]
SCHEMA = f"producers_{os.getpid()}"
MODULES = subprocess.check_output(
    [HERE.parent.parent / "support" / "npm_packages.sh", HERE / "producers"],
    text=True).strip()
PG_BOSS = """const boss = new (require('pg-boss').PgBoss)(
    {connectionString, schema, supervise: false, schedule: false});
  await boss.start();"""
GRAPHILE = """const utils = await require('graphile-worker').makeWorkerUtils(
    {connectionString, schema});
  await utils.migrate();"""


def query(sql):
    return subprocess.check_output(["psql", "-qXAt", URL, "-c", sql],
                                   text=True).split()


def produce(library, code):
    subprocess.run(
        ["node", "-e",
         f"""const [connectionString, schema] = process.argv.slice(1);
         (async () => {{ {library} {code}; process.exit(); }})()""",
         URL, SCHEMA], env={**os.environ, "NODE_PATH": MODULES}, check=True)


class Producers(unittest.TestCase):
    def setUp(self):
        self.project = self.enterContext(Project())
        self.addCleanup(query, "SET client_min_messages = warning;"
                        f" DROP SCHEMA IF EXISTS {SCHEMA} CASCADE")

    def adopt(self, table, flags, code=0):
        return self.project.run(
            "init", URL, "--table", f"{SCHEMA}.{table}", "--force", "--apply",
            *flags.split(), code=code, INBOX_DATABASE_URL=URL)

    def start(self, *arguments):
        return self.project.start(*arguments, INBOX_DATABASE_URL=URL)

    def test_pg_boss(self):
        produce(PG_BOSS, """
          await boss.createQueue('sync', {policy: 'singleton'});
          await boss.createQueue('charge');
          for (const n of [1, 2, 3]) await boss.send('sync', {n});
          await boss.send('charge', {}, {retryLimit: 0})""")
        flags = "--role id=id --all-queues --requeue retry"
        self.assertIn("--ignore unique-indexes", self.adopt("job", flags, 2))
        self.adopt("job", flags + " --ignore unique-indexes")
        self.assertIn("unique index", self.start("doctor").finish())
        self.start("serve", "sync", "--workers", "2", "--exec", "sleep", "0.2")
        self.start("serve", "charge", "--exec", "false")
        self.project.wait_until(lambda: query(
            f"SELECT name, state, retry_count FROM {SCHEMA}.job ORDER BY 1")
            == ["charge|failed|1"] + ["sync|completed|1"] * 3)

    def test_graphile_worker(self):
        add = "await utils.addJob('mail', {}, {jobKey: 'k'})"
        produce(GRAPHILE, add)
        flags = "--exclude max_attempts --exclude locked_at"
        self.assertIn("the job never runs",
                      " ".join(self.adopt("_private_jobs", flags, 2).split()))
        self.adopt("_private_jobs",
                   "--ignore max_attempts --ignore locked_at --delete-finished")
        for _ in range(2):
            self.start("serve", "--until-empty", "--exec", "sh", "-c",
                       "echo job ran >>events").finish()
            produce(GRAPHILE, add)
        self.assertEqual(self.project.events("job"), ["ran"] * 2)


if __name__ == "__main__":
    unittest.main()
