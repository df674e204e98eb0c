"""init, adoption, and the forms of tables that a user describes."""

from fixture import WORKER, ServerTest
from servers import IS_MARIADB, IS_POOLED, IS_POSTGRES

SERIAL = "bigserial" if IS_POSTGRES else "bigint AUTO_INCREMENT"
TIME = "timestamptz" if IS_POSTGRES else "timestamp"
# The settings of the queue, and those of its columns.
FORMS = {"lease": ("", 'locked_until = "locked_until"'),
         "row_lock": ("", ""),
         "fifo": ("", 'group = "name"\nfifo = true'),
         "advisory": ('lock_key = "jöb-{id}"', "")}


def create_table(test, form):
    """Describes and creates a table, and lets the worker serve it."""
    settings, columns = FORMS[form]
    test.configure(
        f'[queue.{form}]\ntable = "{form}"\n{WORKER}{settings}\n'
        f'[queue.{form}.columns]\nid = "id"\npayload = "payload"\n'
        f'retry_after = "due"\ngenerated = ["id"]\n{columns}')
    for statement in test.ctl("owner", "ddl").split(";\n"):
        if statement.strip():
            test.sql_as_owner(statement)
    test.sql(f"GRANT SELECT, UPDATE, DELETE ON {form} "
             f"TO {test.user('worker')}")


class Tables(ServerTest):
    def create_jobs(self):
        self.sql_as_owner(
            f"CREATE TABLE jobs (id {SERIAL} PRIMARY KEY, account int, "
            "payload text, status varchar(20) NOT NULL DEFAULT 'pending', "
            f"run_at {TIME} NOT NULL DEFAULT CURRENT_TIMESTAMP)")
        self.sql("INSERT INTO jobs (account, payload) VALUES (1, 'x')")

    def test_init_writes_a_configuration_that_works(self):
        self.assertIn("wrote", self.init())
        self.assertIn("kept", self.init())
        self.ctl("producer", "enqueue q --payload x")
        self.ctl("owner", "check")
        self.ctl("worker", "serve q --until-empty --exec true")
        self.assertEqual(self.jobs("status", "q"), ["done"])
        text = "".join(self.lines("inboxctl.toml"))
        self.assertEqual("prepared_statements" in text, IS_POOLED)

    def test_an_adopted_table_is_served(self):
        self.create_jobs()
        self.init("--table jobs --apply")
        self.ctl("owner", "doctor")
        self.ctl("owner", "serve --until-empty --exec true")
        self.assertEqual(self.sql("SELECT status FROM jobs"), ["done"])

    def test_init_and_doctor_find_a_unique_index_on_an_expression(self):
        self.create_jobs()
        self.init("--table jobs --apply")
        part = "(CASE WHEN status = 'running' THEN account END)"
        if IS_MARIADB:
            self.sql(f"ALTER TABLE jobs ADD busy int AS {part}")
            part = "busy"
        self.sql(f"CREATE UNIQUE INDEX one_running ON jobs ({part})")
        self.assertIn("one_running", self.ctl("owner", "doctor"))
        self.assertIn("one_running",
                      self.init("--table jobs --force", exits=(2,)))

    def test_each_form_runs_its_jobs(self):
        self.migrate()
        for form in sorted(FORMS.keys() - ["advisory"] * IS_POOLED):
            with self.subTest(form):
                create_table(self, form)
                self.ctl("owner", f"enqueue {form} --lines", stdin="a\nb\nc\n")
                for line in "doctor", "stats", "serve --until-empty":
                    self.assert_no_errors(self.ctl("worker", line))
                self.assertCountEqual(self.lines(f"ran.{form}"), "abc")
                self.assertEqual(self.sql(f"SELECT id FROM {form}"), [])
