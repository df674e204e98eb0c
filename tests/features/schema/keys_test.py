"""migrate, the doctor's SQL and serve agree on each type of key."""

import unittest

import databases
from databases import FAIR, described
from project import wait_until

ORDERED = "ordered_by_key = true"


class Keys:
    unordered = ()  # The database cannot compare these, so serve refuses.

    def fill(self, key, values):
        self.sql("DROP TABLE IF EXISTS jobs")
        self.create_jobs(key=key)
        keys = [f"'{value}'" for value in values] + ["NULL"]
        self.sql("INSERT INTO jobs (id, tenant, due, body) VALUES " + ",".join(
            f"({number}, {key}, '2020-01-01 00:00:00', 'x')"
            for number, key in enumerate(keys * 2)))

    def check_jobs_run(self):
        log = self.start("serve", "--until-empty", "--exec", "true").finish()
        self.assertNotRegex(log, "lacks the index|error")
        self.assertEqual(self.sql("SELECT id FROM jobs"), [])

    def test_migrate_adds_the_indexes(self):
        for key, values in self.keys.items():
            with self.subTest(key):
                self.fill(key, values)
                self.migrate(described(), FAIR,
                             "" if key in self.unordered else ORDERED)
                self.check_jobs_run()

    def test_the_doctors_sql_indexes_an_enum(self):
        self.fill(*next(iter(self.keys.items())))
        self.configure(described(), "most_at_once = 2")
        self.sql(*self.index_fixes())
        self.check_complete()
        self.check_jobs_run()


class Mysql(Keys, databases.Mysql):
    keys = {"enum('z', 'a')": "az", "set('z', 'a')": "az", "text": "ab",
            "binary(16)": "ab", "decimal(5, 2)": "12"}


class Postgres(Keys, databases.Postgres):
    unordered = ("kinds",)
    keys = {'"Kind"': "az", "kinds": "az", "label": "ab", "citext": "aB",
            "smallint": "12", "numeric(5, 2)": "12", "money": "12",
            "uuid": ("1" * 32, "2" * 32), "time": ("01:00", "02:00"),
            "interval": ("1 day", "2 hours"), "text[]": ("{a}", "{a,b}"),
            "inet": ("192.0.2.1", "192.0.2.0/24")}

    def setUp(self):
        super().setUp()
        self.sql("""CREATE TYPE "Kind" AS ENUM ('z', 'a')""",
                 'CREATE DOMAIN kinds AS "Kind"',
                 "CREATE DOMAIN label AS text", "CREATE EXTENSION citext")

    def test_an_enum_key_gets_its_turn_behind_a_large_backlog(self):
        self.fill('"Kind"', "a")
        self.sql("INSERT INTO jobs (id, tenant, due, body) SELECT n, 'z', "
                 "'2019-01-01', 'x' FROM generate_series(10, 50000) AS n")
        self.migrate(described(), FAIR)
        service = self.start("serve", "--exec", "true")
        wait_until(lambda: not self.sql("SELECT 1 FROM jobs WHERE id < 10"),
                   service.log)
        service.stop()
        self.assertGreater(self.sql("SELECT count(*) FROM jobs"), [25000])
        wait_until(lambda: self.sql(
            "SELECT 1 FROM pg_stat_user_indexes "
            "WHERE indexrelname = 'jobs_turns' AND idx_scan > 0"))


if __name__ == "__main__":
    unittest.main()
