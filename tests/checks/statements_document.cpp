// Writes dialects/STATEMENTS.md to standard output: every statement of three
// sample tables, for each database and form. A test compares the two.

#include <array>
#include <iostream>
#include <string_view>

#include "inbox/mysql/dialect.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/statements/mending.hpp"

using namespace inbox;

namespace {

using role = column_role;

constexpr std::string_view introduction = R"(# Statements

The statements of queues and outboxes for sample tables, for each database and
form. Those of the library's own tables are in `libinbox/inbox/store`. Queries
of catalogs, and the read-only queries of `inboxctl` and the web UI, are left out.
Written by `tests/checks/statements_document.cpp`; a test compares. White space
is added here; `inboxctl statements` prints the texts of your own tables. The
list under a statement says what its placeholders stand for, in order.

What is odd, and why:

* **A claim's locking select is an array.** Postgres evaluates it once whatever
  the plan, so that a claim of n never takes more than n rows. Rows are found
  again by `ctid`, which needs no second search of an index.
* **A lease claim checks `tableoid`.** A `ctid` is unique in one table only. On a
  row of a partition or a child table the claim fails, and the connection
  switches to one that matches `(tableoid, ctid)`. That one is not shown here.
* **A claim with due times has two parts.** A NULL due time is due, and comes
  first. `retry_after IS NULL OR retry_after <= now` bounds no index, so that
  each poll would read every delayed row. Both parts walk the advised index,
  and the second runs only for what the first leaves over.
* **With a priority the order interleaves the two parts,** so there is one
  condition. A poll then passes over the delayed rows of each priority, and on
  Postgres a NULL due time is taken last within its priority.
* **The limit is a literal on Postgres.** A bound limit is planned anew at each
  run. There is a text for each of 1, 2, 5, 10, 20, 50 and so on.
* **Postgres' index of the claims says that the group is not NULL,** which is so
  in every row of a queue. A claim names its group and may use it; a settlement
  names ids and may not. While the statistics call the table empty, the server
  would read all of it for each row that ends.
* **The attempt stops at its type's maximum.** A claim that failed there would
  stop the queue. A claim reports one less than it stores.
* **A settlement names the lease end and the attempt it holds.** A late holder
  changes nothing. A lease end can repeat within one second, the pair cannot.
* **An extension and a checkpoint skip locked rows,** so that one locked row
  delays no other job. MySQL runs `try_lock` before `extend`. For a row that was
  not found, `peek` tells whether it was skipped or is lost.
* **Statuses are literals,** so that a planner can use a partial index, and an
  enum needs no cast. A settlement expects the status ready or running inside
  `IS TRUE`, which keeps the planner on the id's index.
* **A lease is taken off by the column's DEFAULT:** NULL, or a past instant where
  the column may not be NULL. On MariaDB the latter is worth having: a claim then
  makes no row longer, and writes a ninth of the log.
* **A look finds out whether a claim would find any row,** and takes none. The
  connection that listens asks it for every quiet queue in one trip; so quiet
  queues need no claims.
* **Postgres locks rows FOR NO KEY UPDATE.** Other claims pass over them, and a
  handler may write rows that refer to its own by a foreign key. MySQL and
  MariaDB know no such lock: a handler of the row lock form that does so on a
  session of its own waits for itself there. Let it write within the delivery's
  transaction, or use the lease form.
* **A dead letter brings what both tables have.** A start looks at both, and
  lets an id that is there already become the next free number. The texts below
  are those of a description alone.
* **MySQL claims by a locking SELECT and one UPDATE,** in one transaction: its
  UPDATE gives back no rows. `?` in a list of ids stands for as many as there
  are. MariaDB's DELETE gives back the ids it met, so that there a group of rows
  is acknowledged by one statement; on MySQL they are looked at and locked
  first. The second `acquire` runs only when a trigger kept rows from their lease.
* **Rows that are changed by hand are found and locked, a page at a time,** and
  then changed under the same conditions, in one transaction: nobody settles or
  claims them meanwhile. There are texts for 10 and 100 ids, too.
* **MySQL's claim names its index.** Left to itself the server may sort the
  whole table for a large limit, and locks every row that it reads.
* **MariaDB deletes locked rows that share a commit together,** where the id is
  the primary key: `SET STATEMENT innodb_lock_wait_timeout = 0 FOR DELETE t FROM
  t FORCE INDEX (PRIMARY) WHERE id IN (?)`. Where that meets a lock they go one
  by one, as on MySQL, which would walk a small table and wait for rows in work.
* **SQLite claims by a SELECT and an `acquire` of its rows,** in one BEGIN
  IMMEDIATE: for one row 3.8 times faster than UPDATE .. IN (SELECT ..). `?` in
  a list of ids stands for one row or for a hundred. For a hundred an UPDATE is
  an UPDATE OR ROLLBACK, which spares copies of the pages it changes; when not
  all of them are written, all is undone and written again row by row.
* **A claim of the advisory form looks, locks, and looks again.** It selects
  due rows with their keys (`claim`), locks a key (`lock`), and takes its row if
  it is still to be had (`acquire`). Postgres and MySQL leave out keys that others
  hold; on SQLite the process knows them, and passes over their rows.
* **A claim of a FIFO group takes its first row or none.** It looks for the first
  unfinished row, whether due or not, and for a lease on any row of the group,
  since a row that comes late may stand before the one in work. Before that the
  `guard` takes the group's turn, so that no two claims look at once. On Postgres
  the claim reads in `inbox.guard` whether the turn was free, and both travel in
  one trip; on MySQL the second `guard` gives the turn back. In the row lock form
  it lasts as long as the row is in work.
* **FIFO groups of one service share commits on Postgres:** a commit costs more
  than a row. There a statement waits 50 ms for a lock at most. When one is
  refused nothing is written, and each group runs by itself. So does one that is
  slow, until it is quick again.
* **MySQL locks names of 64 ASCII characters,** for the whole server: the
  table's database, a dot and the key, or the SHA-256 of that.
* **Limits of a key are locks that a session of their own holds:** on Postgres
  `pg_try_advisory_lock` of a number, on MySQL `GET_LOCK` of a name that begins
  with `inbox.`. One statement tries a key's locks until it gets one. On SQLite
  they are locks on a file beside the database.
* **SQLite has no time type.** The plain claim compares texts of the form that
  SQLite and this library write; a table that holds other forms gets the exact
  claim, which compares by the date functions behind a bound on the date.
)";

table_spec emails(bool leased) {
  table_spec spec;
  spec.name = "email_jobs";
  spec.columns = {{"job_id", role::id, true},
                  {"name", role::group},
                  {"retry_after", role::retry_after, true},
                  {"attempt", role::attempt, true},
                  {"headers", role::headers},
                  {"body", role::payload}};
  if (leased)
    spec.columns.push_back({"locked_until", role::locked_until});
  return spec;
}

table_spec keyed_emails() {
  auto spec = emails(false);
  spec.lock_key = "emails-{job_id}";
  return spec;
}

table_spec reports(bool leased) {
  table_spec spec;
  spec.schema = "main";
  spec.name = "reports";
  spec.columns = {{"report_id", role::id, true},   {"urgency", role::priority},
                  {"due", role::retry_after},      {"tries", role::attempt},
                  {"done_at", role::processed_at}, {"title", role::data}};
  if (leased)
    spec.columns.push_back({"held_until", role::locked_until});
  return spec;
}

/// A table with a status column, whose attempts count from 0.
subscription with_status(form held_by) {
  auto spec = held_by == form::advisory ? keyed_emails()
                                        : emails(held_by == form::lease);
  spec.columns.push_back({"status", role::status});
  spec.columns.push_back({"done_at", role::processed_at});
  spec.attempts_from = 0;
  return {"emails", table::make(std::move(spec)).value(), {.max_attempts = 5}};
}

/// The same table, whose groups keep their order.
subscription in_order(bool leased, bool has_priority = false) {
  auto spec = emails(leased);
  spec.fifo = true;
  if (has_priority)
    spec.columns.push_back({"urgency", role::priority});
  return {"emails", table::make(std::move(spec)).value(), {}};
}

subscription serving(std::string name, table_spec spec, std::string dead) {
  subscription s{std::move(name), table::make(std::move(spec)).value(), {}};
  s.settings.max_attempts = 5;
  s.settings.dead_letter = std::move(dead);
  return s;
}

/// A clause begins a line.
bool begins_clause(std::string_view rest) {
  constexpr std::array clauses{
    " FROM ",   " WHERE ",  " ORDER BY ", " UNION ALL ", " RETURNING ",
    " SET ",    " VALUES ", " LIMIT ",    " FOR UPDATE", " FOR NO KEY UPDATE",
    " INSERT ", " SELECT ", " WHEN \"",   " WHEN `",     " ELSE \"",
    " ELSE `"};
  for (const std::string_view clause : clauses)
    if (rest.starts_with(clause))
      return true;
  return false;
}

/// The end of the part that starts at `at` and is not broken.
std::size_t end_of_part(std::string_view sql, std::size_t at) {
  for (auto i = at + 1; i < sql.size(); ++i)
    if (begins_clause(sql.substr(i)) && !sql.substr(0, i).ends_with("DELETE"))
      return i;
  return sql.size();
}

/// Clauses on lines of their own, indented by how deep they stand.
void print_sql(std::string_view sql) {
  std::cout << "\n```sql\n";
  int depth = 0;
  for (std::size_t at = 0; at < sql.size();) {
    const auto end = end_of_part(sql, at);
    auto part = sql.substr(at, end - at);
    if (part.starts_with(' '))
      part.remove_prefix(1);
    std::cout << std::string(static_cast<std::size_t>(2 * depth), ' ') << part
              << "\n";
    for (const auto c : part)
      depth += (c == '(') - (c == ')');
    at = end;
  }
  std::cout << "```\n";
}

void print(std::string_view title, const statement& s) {
  std::cout << "\n**" << title << "**\n";
  print_sql(s.text);
  if (s.params.empty())
    return;
  std::string_view separator = "\nbinds ";
  for (const auto& p : s.params) {
    std::cout << separator << to_string(p.what);
    if (p.what == placeholder::meaning::value)
      std::cout << " of column " << p.column;
    separator = ", ";
  }
  std::cout << "\n";
}

void print_claims(const statement_set& all) {
  const auto& claim = all.claim(10);
  print(claim.limit == 0 ? "claim" : "claim of " + std::to_string(claim.limit),
        claim.text);
  if (claim.marked)
    print("the same from a mark on", *claim.marked);
  if (all.probe())
    print("probe", *all.probe());
}

void print_mending(const std::string& name, const dialect& speaks,
                   const mending& what) {
  const auto all = speaks.mend(what).value();
  print(name + " finds rows, behind the last one", all.next);
  for (const auto& text : all.change.back().texts)
    print(name, text);
}

/// In the lease form, from which the others differ by a condition.
void print_mending(const dialect& speaks, const subscription& s) {
  using rows = mending::rows;
  if (s.description.kind() != form::lease)
    return;
  mending back{s, rows::dead, &s};
  if (back.changes_table())
    for (const auto& c : s.description.columns())
      if (c.role == role::id || c.role == role::priority
          || c.role == role::data)
        back.columns.push_back({c.name, c.name});
  print_mending("redrive", speaks, back);
  print_mending("release", speaks, {s, rows::in_work});
  if (s.description.has(role::processed_at))
    print_mending("prune", speaks, {s, rows::finished});
}

void print_all(std::string_view title, const dialect& speaks,
               const subscription& s) {
  const auto all = speaks.build(s).value();
  std::cout << "\n## " << title << "\n\n```sql\n"
            << speaks.ddl(s).value() << "```\n";
  print_claims(*all);
  for (std::uint8_t e = 0; e < event_count; ++e)
    for (const auto& text : all->at(static_cast<event>(e)))
      print(to_string(static_cast<event>(e)), text);
  print_mending(speaks, s);
}

/// What FIFO groups have of their own.
void print_fifo(std::string_view title, const dialect& speaks,
                const subscription& s) {
  const auto all = speaks.build(s).value();
  std::cout << "\n## " << title << ", FIFO groups\n\n```sql\n"
            << speaks.ddl(s).value() << "```\n";
  for (const auto& text : all->at(event::guard))
    print("guard", text);
  print_claims(*all);
}

/// Of an outbox: its names are the groups of a queue.
table_spec outbox_records() {
  table_spec spec;
  spec.name = "outbox";
  spec.columns = {{"id", role::id, true},
                  {"name", role::group},
                  {"payload", role::payload},
                  {"headers", role::headers},
                  {"done_at", role::processed_at}};
  return spec;
}

void print_records(std::string_view title, const dialect& speaks) {
  const auto all
    = speaks.records(table::make(outbox_records()).value()).value();
  std::cout << "\n## " << title << ", records of an outbox\n";
  print("what became of a record", all.state);
  print("ends it; there are texts for 10 and 100, too", all.mark.back().text);
  print("finds those that wait, behind the last one", all.next);
  print("reads one", all.read);
}

subscription on_database_clock(table_spec spec) {
  spec.clock = clock_kind::database;
  return serving("reports", std::move(spec), "main.dead_reports");
}

} // namespace

int main() {
  std::cout << introduction;
  const postgres::dialect postgres;
  const sqlite::dialect sqlite;
  const auto leased = serving("emails", emails(true), "emails.dead");
  const auto leased_reports = serving("reports", reports(true),
                                      "main.dead_reports");
  print_all("Postgres, lease form, dead letter to a group", postgres, leased);
  print_all("Postgres, lease form, priority, dead letter to a table", postgres,
            leased_reports);
  print_all("Postgres, row lock form", postgres,
            serving("emails", emails(false), "emails.dead"));
  print_all("Postgres, row lock form, the database's clock", postgres,
            on_database_clock(reports(false)));
  const auto keyed = serving("emails", keyed_emails(), "emails.dead");
  print_all("Postgres, advisory form", postgres, keyed);
  const mysql::dialect mysql{mysql::product::mysql};
  const mysql::dialect mariadb{mysql::product::mariadb};
  print_all("MySQL, lease form, dead letter to a group", mysql, leased);
  print_all("MySQL, lease form, priority, dead letter to a table", mysql,
            leased_reports);
  print_all("MySQL and MariaDB, row lock form", mysql,
            serving("emails", emails(false), "emails.dead"));
  print_all("MySQL and MariaDB, advisory form", mysql, keyed);
  print_all("MariaDB, lease form, dead letter to a group", mariadb, leased);
  print_all("SQLite, lease form, dead letter to a group", sqlite, leased);
  print_all("SQLite, lease form, priority, dead letter to a table", sqlite,
            leased_reports);
  print_all("SQLite, advisory form", sqlite, keyed);
  print("finds times that cannot be read",
        *sqlite.find_unreadable_time(leased.description));
  print_fifo("Postgres, lease form", postgres, in_order(true));
  print_fifo("Postgres, row lock form, priority", postgres,
             in_order(false, true));
  print_fifo("MySQL and MariaDB, lease form", mysql, in_order(true));
  print_fifo("MySQL and MariaDB, row lock form", mysql, in_order(false));
  print_fifo("SQLite, lease form", sqlite, in_order(true));
  print_fifo("SQLite, lease form, priority", sqlite, in_order(true, true));
  print_all("Postgres, lease form, status column", postgres,
            with_status(form::lease));
  print_all("Postgres, row lock form, status column", postgres,
            with_status(form::row_lock));
  print_all("MySQL and MariaDB, advisory form, status column", mysql,
            with_status(form::advisory));
  print_all("SQLite, lease form, status column", sqlite,
            with_status(form::lease));
  print_records("Postgres", postgres);
  print_records("MySQL and MariaDB", mysql);
  print_records("SQLite", sqlite);
}
