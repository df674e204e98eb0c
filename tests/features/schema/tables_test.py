"""What migrate creates, on each kind of table and key."""

import re
import unittest

import databases
from databases import FAIR, STANDARD, described

INGEST = '[ingest.q]\nfrom = "nats://localhost"'


class Tables:
    before_changes = ()

    def check_shared_tables(self):
        for table in ("inbox_control", "inbox_ingested", "inbox_steps"):
            self.assertEqual(self.sql(f"SELECT count(*) FROM {table}"), [0])

    def check_job_runs(self, table, key):
        self.sql(f"INSERT INTO {table} (id, tenant, due, body) "
                 f"VALUES (1, '{key}', '2020-01-01 00:00:00', 'x')")
        self.start("serve", "--until-empty", "--exec", "true").finish()
        self.assertEqual(self.sql(f"SELECT id FROM {table}"), [])

    def test_undeclared_queues_get_their_index(self):
        self.assertIn("fair turns", self.migrate(STANDARD, FAIR))
        self.check_complete()

    def test_missing_tables_and_indexes_are_added(self):
        self.migrate(STANDARD, "[outbox.o]")
        self.sql(*self.before_changes, "DROP TABLE inbox_steps")
        dropped = {"inbox_jobs_unique": "inbox_jobs",
                   "inbox_outbox_key": "inbox_outbox"}
        for index, table in dropped.items():
            self.sql(f"DROP INDEX {index}"
                     + (f" ON {table}" if self.kind == "MySQL" else ""))
        output = self.migrate(STANDARD, "[outbox.o]", INGEST)
        for index in dropped:
            self.assertIn(index, output)
        self.check_shared_tables()
        self.configure(STANDARD)
        self.check_complete()

    def test_the_outbox_needs_no_section(self):
        self.assertIn("inbox_outbox is ready", self.migrate(STANDARD))
        self.assertEqual(self.sql("SELECT id FROM inbox_outbox"), [])

    def test_ddl_prints_the_shared_tables(self):
        self.configure(STANDARD, INGEST)
        self.sql(*self.start("ddl").finish().split(";\n")[:-1])
        self.check_shared_tables()

    def test_a_renamed_standard_table_keeps_its_indexes(self):
        self.migrate(STANDARD)
        self.sql("ALTER TABLE inbox_jobs RENAME TO renamed")
        self.assertNotIn("index", self.migrate(STANDARD, 'name = "renamed"'))

    def test_the_manual_restores_a_lost_version(self):
        self.migrate(STANDARD)
        self.sql(self.remove_version)
        self.assertIn("restore its version", self.migrate(code=1))
        page = (databases.MANUAL / "standard-table.md").read_text()
        self.sql(re.search(rf"\| {self.kind}.* \| `(.*)` \|", page)[1])
        self.migrate()
        self.check_complete()

    def test_a_missing_table_or_column_is_an_error(self):
        self.assertIn("inboxctl ddl",
                      self.migrate(STANDARD, described(), code=1))
        self.create_jobs()
        self.sql("ALTER TABLE jobs DROP COLUMN body")
        self.assertIn('"body"', self.migrate(code=1))

    def test_a_described_table_gets_all_that_it_needs(self):
        self.create_jobs()
        self.sql("CREATE INDEX jobs_key ON jobs (id)",  # only takes the name
                 "CREATE INDEX custom ON jobs (due)")
        output = self.migrate(described(), FAIR, "ordered_by_key = true")
        self.assertNotIn("jobs_claim", output)
        self.assertEqual(self.sql("SELECT * FROM inbox_control"), [])
        self.check_complete()

    def test_the_key_moves_from_column_to_column(self):
        self.create_jobs()
        for key in "abcd":
            self.sql(f"ALTER TABLE jobs ADD COLUMN {key} varchar(50)")
            self.migrate(described().replace("tenant", key), FAIR,
                         "ordered_by_key = true")
            self.check_complete()

    def test_long_names_with_the_same_beginning(self):
        quote = "`" if self.kind == "MySQL" else '"'
        tables = {end: "A (b); it's_" + "x" * 50 + end for end in "ab"}
        for table in tables.values():
            self.create_jobs(quote + table + quote)
        self.migrate(*(described(table, queue) + "\n" + FAIR
                       for queue, table in tables.items()))
        self.check_complete()

    def test_each_type_of_key(self):
        for key in self.keys:
            with self.subTest(key):
                self.sql("DROP TABLE IF EXISTS jobs")
                self.create_jobs(key=key)
                self.assertIn("fair turns", self.migrate(described(), FAIR))
                self.check_job_runs("jobs", "7" * (32 if key == "uuid" else 1))

    def test_the_doctors_sql_adds_the_index(self):
        self.migrate(STANDARD)
        self.create_jobs(key="text")
        self.sql("CREATE INDEX custom ON jobs (due)")
        self.configure(STANDARD, "[queue.s]", FAIR, described(), FAIR)
        self.sql(*self.index_fixes())
        self.check_complete()


class PartialIndexes:
    """On MySQL, a described table's unique index has finished jobs too."""

    def test_finished_workflows_get_an_index_on_their_key(self):
        self.configure(STANDARD, "[queue.s]", described().replace(
            "partition_key", 'run_id = "run", status = "status", unique_key'))
        self.sql(*self.start("ddl").finish().split(";\n")[:-1])
        for index in ("jobs_past_unique", "inbox_jobs_past_unique"):
            self.sql(f"DROP INDEX {index}")
            self.assertIn(f"index {index}", self.migrate())
        self.check_complete()


class ServerTables(Tables):
    def test_tables_in_another_schema(self):
        schema = self.name + "_other"
        self.sql(f"CREATE SCHEMA {schema}")
        if self.kind == "MySQL":
            self.addCleanup(self.sql, f"DROP SCHEMA {schema}")
        self.create_jobs(f"{schema}.jobs")
        self.migrate(STANDARD, f'name = "{schema}.standard"', FAIR,
                     "[queue.s]", described(f"{schema}.jobs"), FAIR)
        self.assertEqual(self.sql(f"SELECT * FROM {schema}.inbox_control"), [])
        self.check_complete()


class Sqlite(Tables, PartialIndexes, databases.Sqlite):
    keys = ("integer", "blob")
    remove_version = "DROP INDEX inbox_jobs_libinbox_v1"


class Mysql(ServerTables, databases.Mysql):
    before_changes = ("SET sql_mode = ''",)  # for MySQL before 8.0.24
    keys = ("bigint", "tinytext", "longtext", "blob", "varchar(2000)",
            "varbinary(4000)")
    remove_version = "ALTER TABLE inbox_jobs COMMENT = 'Our jobs'"

    def test_a_partitioned_table_in_an_old_row_format(self):
        self.create_jobs(key="varchar(255)", options="ROW_FORMAT = COMPACT "
                         "PARTITION BY HASH (id) PARTITIONS 2")
        self.migrate(described(), FAIR)
        self.check_complete()

    def test_an_invisible_index_becomes_visible(self):
        self.migrate(STANDARD, "[queue.q]", FAIR)
        self.sql(*self.before_changes,
                 "ALTER TABLE inbox_jobs ALTER INDEX inbox_jobs_turns "
                 "/*M! IGNORED */ /*!80000 INVISIBLE */")
        self.assertIn("fair turns", self.migrate())
        self.check_complete()

    def test_order_by_a_key_that_fits_no_index_is_a_warning(self):
        self.create_jobs(key="text")
        self.assertIn("shorter varchar", self.migrate(
            described(), "ordered_by_key = true"))


class Postgres(ServerTables, PartialIndexes, databases.Postgres):
    keys = ("bigint", "uuid", "bytea", "char(5)")
    remove_version = "COMMENT ON TABLE inbox_jobs IS NULL"

    def create_partitions(self):
        self.create_jobs(options="PARTITION BY RANGE (id)")
        self.sql('CREATE SCHEMA "Old"',
                 'CREATE TABLE "Old".jobs PARTITION OF jobs DEFAULT',
                 "CREATE TABLE low PARTITION OF jobs FOR VALUES FROM (0) TO "
                 "(9) PARTITION BY RANGE (id)",
                 "CREATE TABLE lowest PARTITION OF low DEFAULT")

    def test_users_of_the_job_table_can_use_a_new_control_table(self):
        self.create_jobs()
        worker, creator = "pg_signal_backend", "pg_read_all_stats"  # any roles
        self.sql(f"GRANT ALL ON jobs TO {worker}, {creator}",
                 "REVOKE CREATE ON SCHEMA public FROM PUBLIC",
                 f"GRANT CREATE ON SCHEMA public TO {creator}")
        self.migrate(described())
        self.assertEqual([
            self.sql(f"SELECT has_table_privilege('{role}', 'inbox_control', "
                     "unnest(ARRAY['SELECT', 'INSERT']))")
            for role in (worker, creator, "public")],
            [[True, False], [True, True], [False, False]])

    def test_partitions_on_two_levels_from_several_hosts(self):
        self.create_partitions()
        self.configure(described(), FAIR)
        for migration in [self.start("migrate") for _ in range(3)]:
            migration.finish()
        self.check_complete()
        self.check_job_runs("jobs", "a")

    def test_the_doctors_sql_indexes_partitions(self):
        self.create_partitions()
        self.sql("CREATE INDEX ON jobs (due)")
        self.configure(described(), FAIR)
        self.sql(*self.index_fixes())
        self.check_complete()

    def test_each_child_table_gets_each_index_once(self):
        self.create_jobs()
        self.migrate(described(), FAIR)
        self.sql("CREATE TABLE bare (PRIMARY KEY (id)) INHERITS (jobs)",
                 "CREATE TABLE copy (LIKE jobs INCLUDING ALL) INHERITS (jobs)")
        self.migrate()
        self.assertEqual(self.sql(
            "SELECT count(*) FROM pg_indexes WHERE tablename IN "
            "('jobs', 'bare', 'copy') GROUP BY tablename"), [3, 3, 3])

    def test_a_key_that_is_too_long_leaves_no_invalid_index(self):
        self.create_jobs(key="text")
        self.sql("INSERT INTO jobs (id, tenant) SELECT 1, string_agg("
                 "md5(n::text), '') FROM generate_series(1, 200) AS n")
        self.assertIn("shorten", self.migrate(described(), FAIR, code=1))
        self.assertEqual(self.invalid_indexes(), [])


if __name__ == "__main__":
    unittest.main()
