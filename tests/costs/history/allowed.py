"""The statements that may read far more rows than they use, and why."""

import dataclasses

# Servers count a row several times if it passes through a sort or a subquery.
BACKLOG = 45_000  # below any table's history

# One pass over some rows, with a margin of about 5%. SQLite's figures are tens
# of instructions, of which a pass takes 3 to 60 for each row.
NOTES = 10_500  # the queue "notes", a twentieth of the standard table
MAILS = 161_000  # the queue "mails"
TABLE = 258_000  # the standard table, and its unfinished jobs again
DESCRIBED = 80_000  # the described table


@dataclasses.dataclass
class Entry:
    reason: str
    rows: int | dict  # the most that it may read, or that for each database
    action: str  # matches the start of a command, or of an action's name
    statement: str  # matches a part of the text, in which "?" replaces values
    databases: str = "postgres mysql sqlite"

    def most_rows(self, database):
        if isinstance(self.rows, dict):
            return self.rows.get(database, 0)
        return self.rows if database in self.databases else 0


COUNTS = "Exact counts read what they count; MariaDB does so twice."
ORDER = "No index has finished jobs in claim order, which `list` promises."
STATUS = "No index has the status, because each claim would have to write it."
DEAD = r"WHERE queue = \S+ (AND .{,70} )?AND status = 'failed'"
SEARCH = (r"(last_error IS NOT NULL|(partition|unique)_key = |julianday\("
          r"finished_at\)).* ORDER BY (queue DESC, )?finished_at DESC")

ALLOWED = [
    # The history of the queue, and not that of other queues.
    Entry(COUNTS, dict(postgres=NOTES, mysql=2 * NOTES, sqlite=48_000),
          "stats notes", r"count\(\*\)"),
    Entry(ORDER, dict(postgres=NOTES, mysql=NOTES, sqlite=64_000),
          "list notes( --state processed)?$", "ORDER BY"),
    Entry(STATUS, NOTES, "(list|redrive.*) notes", DEAD),
    Entry("Mail is counted for dead letters, which only Postgres indexes.",
          dict(mysql=MAILS, sqlite=75_000), "doctor|stats|metrics",
          "^SELECT run_id FROM .*status = 'failed'"),
    Entry("Only Postgres has indexes of finished jobs by error and key, and "
          "SQLite compares instants in any form. A search has a deadline.",
          dict(mysql=MAILS, sqlite=104_000), "ui", SEARCH),
    Entry("MariaDB reads the queue if it needs about a tenth of its jobs.",
          dict(mysql=MAILS), "ui", r"^SELECT count\(CASE.* FROM inbox_jobs"),

    # The same commands on "mails". It has two thirds of the table, so a server
    # may rightly scan the table instead, but only once.
    Entry(COUNTS, dict(postgres=TABLE, mysql=335_000, sqlite=710_000),
          "stats mails", r"count\(\*\)"),
    Entry(ORDER, dict(postgres=TABLE, mysql=MAILS, sqlite=935_000),
          "list mails( --state processed)?$", "ORDER BY"),
    Entry(STATUS, dict(postgres=TABLE, mysql=TABLE, sqlite=81_000),
          "(list|redrive.*) mails|ui", DEAD),

    # One pass over the table.
    Entry("The released preview goes by id. The page uses the search instead.",
          dict(postgres=TABLE, mysql=BACKLOG, sqlite=75_000), "ui",
          "AS inbox_state.* FROM inbox_jobs .* ORDER BY id DESC LIMIT"),
    Entry("A described table's owner decides whether to index its history.",
          dict(postgres=DESCRIBED, mysql=DESCRIBED, sqlite=96_000),
          "prune.* tasks|ui", "FROM described WHERE .*done_at IS NOT NULL"),
    Entry(COUNTS, dict(postgres=DESCRIBED, mysql=DESCRIBED, sqlite=256_000),
          "stats tasks", "FROM described WHERE .*GROUP BY state"),
    Entry(ORDER, dict(postgres=DESCRIBED, mysql=DESCRIBED, sqlite=125_000),
          "list tasks( --state processed)?$", "ORDER BY"),
    Entry("MariaDB scans a table if it needs about a tenth of its rows.",
          dict(mysql=DESCRIBED), "(release|stats) tasks|ui",
          "FROM described WHERE .*done_at IS NULL"),

    # A fixed number of rows.
    Entry("Finished jobs are counted once, in spans of 20,000.",
          BACKLOG, "ui", r"^SELECT (count\(CASE|finished_at FROM)"),
    Entry("The busiest keys come from a sample of 10,000 jobs.",
          BACKLOG, "stats (mails|tasks)|ui", "inbox_newest"),
    Entry("The floor of ordered keys rises by up to 50,000 ids, paced by cost.",
          55_000, "serve mails.*ordered|relay", r"known \(old_key", "postgres"),
    Entry("Statuses and times are checked in samples of up to 100,000 jobs.",
          250_000, "doctor", r"LIMIT \?\) AS (jobs|newest)"),

    # The unfinished jobs of the queue.
    Entry("Counts and checks of unfinished jobs read those. So do filters by "
          "lease, due time or key, which do not lead the claim index.",
          BACKLOG, "(list|release|move) (mails|tasks)|doctor|ui",
          "(finished|done)_at IS NULL"),
    Entry("MariaDB ignores a cursor while much of the table is behind it. The "
          "cure needs an index and a column type that this table may lack.",
          12_600, "cancel tasks --state", r"AND \(due > \? OR", "mysql"),
    Entry("SQLite takes many instructions for each state and instant.",
          2 * BACKLOG, "list (mails|tasks)|ui", "'delayed'.*_at IS NULL",
          "sqlite"),
    Entry("SQLite takes still more to group the unfinished jobs by key.",
          250_000, "doctor", "AS inbox_states GROUP BY", "sqlite"),
    Entry("The outbox has no history. Its records are counted and sorted.",
          BACKLOG, "outbox list|doctor|ui|metrics", "FROM inbox_outbox"),
    Entry("Without a relay, a start looks for its records in the order of ids.",
          15_000, "shared writes", "^SELECT id FROM inbox_outbox"),
    Entry("A claim whose window is blocked reads the heads of 2,000 free keys.",
          60_000, "relay|serve .*ordered", "inbox_keyed", "mysql sqlite"),
    Entry("The sweep for the floor of ordered keys is paced by its cost.",
          BACKLOG, "serve mails.*ordered|relay", r"OFFSET \?\) AS jobs",
          "postgres"),
    Entry("Before it has marks, a claim passes the delayed jobs.",
          BACKLOG, "serve flows|workflows",
          "SKIP LOCKED|'running' AS status", "mysql"),
    Entry("No index has the leases, which --until-empty must wait for.",
          BACKLOG, "serve flows --until-empty", r"^SELECT \? FROM"),
    Entry("The command's hint of what the job waits for uses the search.",
          BACKLOG, "message", "= 'delayed'", "postgres"),
]
