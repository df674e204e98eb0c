"""The statements that may read far more rows than they use, and why."""

import dataclasses

# Servers count a row several times if it passes through a sort or a subquery.
BACKLOG = 45_000  # below any table's history
HISTORY = 1_000_000


@dataclasses.dataclass
class Entry:
    reason: str
    rows: int  # the most that it may read
    action: str  # matches the start of a command, or of an action's name
    statement: str  # matches a part of the text, in which "?" replaces values
    databases: str = "postgres mysql sqlite"


ALLOWED = [
    # The history of the queue. No command here matches the queue "small", so
    # they must not read the history of other queues.
    Entry("Exact counts read what they count.",
          HISTORY, "stats mails", r"count\(\*\)"),
    Entry("No index has finished jobs in claim order, which `list` promises.",
          HISTORY, "list (mails|tasks)( --state processed)?$", "ORDER BY"),
    Entry("No index has the status, because each claim would have to write it.",
          HISTORY, "(list|redrive.*) mails|ui", "AND status = 'failed'"),
    Entry("Mail is counted for dead letters, which only Postgres indexes.",
          HISTORY, "doctor|stats mails|metrics",
          "^SELECT run_id FROM .*status = 'failed'", "mysql sqlite"),
    Entry("Only Postgres has indexes of finished jobs by error and key, and "
          "SQLite compares instants in any form. A search has a deadline.",
          HISTORY, "ui", r"(last_error IS NOT NULL|partition_key = |julianday\("
          r"finished_at\)).* ORDER BY finished_at DESC", "mysql sqlite"),

    # The history of the table.
    Entry("The released preview goes by id. The page uses the search instead.",
          HISTORY, "ui", "AS inbox_state.* ORDER BY id DESC LIMIT"),
    Entry("A described table's owner decides whether to index its history.",
          HISTORY, "(stats|prune.*) tasks|ui",
          r"FROM described WHERE (?!.*done_at IS NULL)"),
    Entry("MariaDB scans a table if it needs about a tenth of its rows.",
          HISTORY, "(release|stats) tasks|ui",
          r"FROM described WHERE .*done_at IS NULL|^SELECT count\(CASE",
          "mysql"),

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
    Entry("SQLite takes many instructions for each state and instant.",
          2 * BACKLOG, "list (mails|tasks)|ui", "'delayed'.*_at IS NULL",
          "sqlite"),
    Entry("SQLite takes still more to group the unfinished jobs by key.",
          250_000, "doctor", "AS inbox_states GROUP BY", "sqlite"),
    Entry("The outbox has no history. Its records are counted and sorted.",
          BACKLOG, "outbox list|doctor|ui|metrics", "FROM inbox_outbox"),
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
