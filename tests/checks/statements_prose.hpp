// The text of dialects/STATEMENTS.md, without the SQL.
#pragma once

namespace inbox::test::prose {

inline constexpr auto introduction = R"(# Statements

A claim takes due jobs. This page shows its nine variants as they are sent, and then
the statements that settle jobs. Only white space and comments are added. The comment on a line
names its [placeholders](#placeholders), in order. MySQL and MariaDB get the same claims.

| table | claims |
|---|---|
| standard table | [by priority](#by-priority) (the default), [heads of keys](#heads-of-keys), [turns](#turns), [turns of heads](#turns-of-heads) |
| standard outbox | [outbox](#outbox), or heads of keys |
| described table | [plain](#plain), [from a due time](#from-a-due-time), [after an id](#after-an-id), [FIFO head](#fifo-head), or heads and turns |
)";

inline constexpr auto by_priority = R"(
## By priority

The default claim of the standard table. It takes due jobs by priority, due time and id. On Postgres
and MySQL each priority begins at its mark, so that the claim skips the index entries of finished jobs.

- Postgres steps from priority to priority, locks jobs and writes their leases in one statement.
- MySQL has one index range for each of ten marks, and one for each gap between them. Its UPDATE
  returns no rows, so `acquire` follows in the same transaction.
- SQLite removes index entries at once, and needs no marks. It has no time type, so it reads each
  range of text in which a due time can sort. `acquire` follows in the same BEGIN IMMEDIATE.

On MySQL and SQLite, such an `acquire` follows every claim of the lease form below.
)";

inline constexpr auto heads = R"(
## Heads of keys

Sent with `ordered_by_key`. The head of a key is its oldest unfinished job. The claim takes the heads of
keys that have no lease, and jobs without a key. It first checks a window of due jobs, which shrinks with
the limit while there are few keys. If the window is full and has too few of them, it steps from key to key.
The guard lets one claim run at a time.

Finding jobs without a key behind the window takes a scan. An order with `skips_keyless` sends
the same text without the part `inbox_keyless`.
)";

inline constexpr auto turns = R"(
## Turns

Sent with `fair_by_key`, or to pass over a key that is at its concurrency limit or rate limit. A turn names
a key and a number of jobs. Postgres binds all turns as arrays. The others send one claim for each turn.

The scan finds the keys that have due jobs; its first step has no condition on the key. The preview reads
the next jobs of keys. Neither locks a job.
)";

inline constexpr auto turns_of_heads = R"(
## Turns of heads

Sent in place of [turns](#turns) with `ordered_by_key`, under the same guard as [heads of keys](#heads-of-keys).
It takes the head of each key whose turn it is.
)";

inline constexpr auto outbox = R"(
## Outbox

Sent by a relay of the standard outbox that does not keep the order of keys. The outbox has no priorities,
so it has one mark. SQLite sends the [plain](#plain) claim.
)";

inline constexpr auto plain = R"(
## Plain

The default claim of a described table, here in the lease form. A NULL due time is due, and comes first.
Postgres and SQLite read those jobs separately, because `IS NULL OR` would read every delayed job.

With a priority column there is one condition. A poll then reads the delayed jobs of each priority,
and Postgres takes a NULL due time last within its priority.
)";

inline constexpr auto from_due_time = R"(
## From a due time

Sent after a full claim, if a described table has due times but no priority, partition key or FIFO groups.
It is the plain claim with one more condition, and begins at the due time that earlier claims reached.
A plain claim now and then finds the jobs before that time.
)";

inline constexpr auto after_id = R"(
## After an id

Sent in the row lock form, if jobs are claimed in id order. It begins after an id that earlier claims reached.
In this form a claim only locks jobs, and its transaction stays open. SQLite has no row locks.
)";

inline constexpr auto fifo_head = R"(
## FIFO head

Sent for a table with `fifo`. It takes the group's first unfinished job, if that is due and no job of the
group has a lease. The guard lets one claim of the group run at a time, and does not wait.
)";

inline constexpr auto advisory = R"(
## The advisory form

The claim only selects due jobs with their lock keys. The connection then locks a key, and `acquire` takes
the job if it is still due. On SQLite the process holds the keys. The limit is one job and eight spare ones.
)";

inline constexpr auto settlements = R"(
## Settlements

These are the standard table's on Postgres; the other databases write the same columns.
Each names the lease end and the attempt that it holds, so a late worker
changes nothing. An extension skips locked jobs, so that one lock delays no other job.
)";

inline constexpr auto reference = R"(
## Placeholders

| name | value |
|---|---|
| group | the queue's name; MySQL and SQLite also compare it byte by byte |
| now | the host's time, in UTC |
| limit | the maximum number of jobs |
| token | the new end of the lease |
| held token, held attempt | the lease end and attempt that the job must still have |
| most attempt | the largest number that the attempt column holds |
| id, ids | one id, or many: an array on Postgres, and elsewhere one `?` for each |
| mark priorities, mark times, mark ids | the marks, as three arrays |
| priority N, time N, id N | mark N; a NULL time is the start of the priority, and unused marks repeat the last one |
| first gap | 1 if the claim reads the priorities below the first mark |
| floor | the id at which the search for a key's head begins |
| old keys, old heads | the keys that have an unfinished job below the floor, and where their search begins |
| turn key, turn jobs | the key of a turn, or NULL, and its number of jobs; in a scan, the last key and the limit |
| turn priority, turn time, turn id | where a turn begins among the jobs of its key |
| low mark | the due time at which the claim begins |
| due horizon | jobs that are due later are not read |
| key | the job's lock key |
| retry at, error | when a retry is due, and why the attempt failed |

## Reasons for unusual SQL

| SQL | reason |
|---|---|
| `= ANY(ARRAY(SELECT ...))` | Postgres evaluates an array once, so a claim never exceeds its limit. |
| `ctid`, `tableoid` | A `ctid` saves a second index search, but is unique in one table only. On a partition the claim fails, and the connection switches to one that matches both columns. |
| `generate_series(1, 36000)` | It never runs. It raises all estimates equally, so that Postgres keeps the index that has the order. |
| `(...) IS TRUE` | The planner cannot choose an index for this condition. |
| `>= ? AND <= ?` with one value | The column stays in the sort order, which only the intended index has. |
| a literal LIMIT | Postgres would plan a bound limit again for each claim. There are texts for 1, 2, 5, 10, 20 and so on. |
| literal statuses | The planner can use a partial index, and an enum needs no cast. |
| `FOR NO KEY UPDATE` | A handler can write rows that refer to its job by a foreign key. MySQL has no such lock: in the row lock form, write them in the job's transaction. |
| `FORCE INDEX` | MySQL might sort the whole table, and it locks every row that it reads. A missing index is not named. |
| the subquery `inbox_free` | It reads the claim index without locks, so that MariaDB locks no running job. It is left out without an index on the id, and under [some server settings](../config/site/connecting.md#mariadb-settings). |
| `LIMIT 18446744073709551615` | MySQL computes the derived table once, before the join. |
| `CASE` around the attempt | The count stops at its type's maximum. An overflow would stop the queue. |
| `locked_until = DEFAULT` | The default is NULL or a past time. With a past time, a claim on MariaDB makes no row longer. |

## Other statements

- `inboxctl statements` prints the statements of your queues, and `inboxctl ddl` their tables.
- [`libinbox/inbox/store`](../libinbox/inbox/store) has the SQL of the library's other tables.
- [`variant_of`](../libinbox/inbox/statements/claim_variant.hpp) chooses which claim of a queue carries out an order.

`tests/checks/statements_document.cpp` generates this page, and a test compares the two.
)";

} // namespace inbox::test::prose
