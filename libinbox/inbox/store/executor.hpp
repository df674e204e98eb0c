#pragma once

// Runs the statements of the store. Each is one text for all databases:
//
//   ?              the next argument
//   {jobs}         the table of the jobs
//   {inbox_NAME}   that table of the library, in the schema of the jobs' table
//   {ROLE}         the jobs' column with that role; NULL if there is none
//   {in_queue}     the job belongs to the queue
//   {unfinished}   the job waits or runs
//   {filter:...}   one of those two, as `sql::as_filter` writes it
//   {dead}         the job is a dead letter in the queue's own table
//   {text:N}       the type of a case-sensitive text of N characters
//   {options}      ends a CREATE TABLE; MySQL's default may lack transactions
//   {spare_room}   ends one whose rows are all updated; on Postgres, an update
//                  then stays in its page and writes no index entry

#include "inbox/statements/driver.hpp"
#include "inbox/statements/writer.hpp"

namespace inbox::store {

/// What a `?` stands for. It refers to what it was made from.
struct argument {
  template <std::convertible_to<value> T>
  argument(const T& one)
    : write{[&one](sql::writer& out) { out.bind_value(one); }} {}
  /// `?, ?`, padded to a power of two so that few texts are prepared.
  /// @pre `list` is not empty.
  argument(std::span<const value> list);
  argument(const table_name& table)
    : write{[&table](sql::writer& out) { out.name(table); }} {}
  argument(sql::fragment part) : write{std::move(part)} {}

  sql::fragment write;
};

using arguments = std::initializer_list<argument>;

/// `WHEN ? THEN ? ...` for each key and its value, padded like a list.
argument cases(std::span<const value> keys, std::span<const value> values);

/// Ends an INSERT whose row may exist. MySQL would lock a gap to look first.
sql::fragment on_conflict(const dialect& sql, std::string mysql,
                          std::string others);

value text_or_null(const std::optional<std::string>& text);

/// What braces refer to. Roles need a table, and `{in_queue}` a queue.
struct subject {
  subject(const table_name& beside) : name{&beside} {}
  subject(const table& described) : name{&described.name()}, jobs{&described} {}
  subject(const subscription& served)
    : name{&served.description.name()},
      jobs{&served.description},
      queue{&served} {}

  const table_name* name;
  const table* jobs = nullptr;
  const subscription* queue = nullptr;
};

/// A table of the library, in the schema of the jobs' table.
table_name own_table(const table_name& jobs, std::string_view name);

/// A statement in a database's own syntax.
struct bound_sql {
  std::string text;
  std::vector<value> values;
};

bound_sql write(const dialect& sql, subject of, std::string_view text,
                arguments values = {});

using row_reader = std::function<void(const row&)>;

/// Runs statements on a connection. What it refers to outlives it.
struct executor {
  executor(connection& link, const dialect& speaks, subject about)
    : database{link}, sql{speaks}, of{about} {}

  connection& database;
  const dialect& sql;
  subject of;

  const dialect_traits& traits() const noexcept { return traits_of(sql); }

  expected<execution> run(std::string_view text, arguments values = {}) const;
  /// In `transact_pipelined`, a later statement may return this one's error.
  expected<void> execute(std::string_view text, arguments values = {}) const;
  expected<std::vector<row>> rows(std::string_view text,
                                  arguments values = {}) const;
  /// The first cell of each row.
  expected<std::vector<value>> column(std::string_view text,
                                      arguments values = {}) const;
  /// The first cell as text; empty for NULL, and if there is no row.
  expected<std::string> first_text(std::string_view text,
                                   arguments values) const;
  /// The result of a `SELECT count(*)`.
  expected<std::uint64_t> count(std::string_view text, arguments values) const;
  /// In `transact_pipelined`, the rows may come only with the next statement
  /// that returns a result, or with the commit.
  expected<void> read(std::string_view text, arguments values,
                      const row_reader& on_row) const;
  /// @returns whether the statement has returned or changed a row.
  expected<bool> any(std::string_view text, arguments values = {}) const;
  /// Runs an INSERT with `VALUES ?`, for rows of `width` values each.
  /// @param ending stands for a second `?`.
  expected<void> insert(std::string_view text, std::size_t width,
                        std::span<const value> values,
                        const sql::fragment& ending = {}) const;

  /// Whether that table of the library exists.
  expected<bool> exists(std::string_view table) const;
  /// Runs `ddl` if that table is missing. An error contains it.
  expected<void> create(std::string_view table, const std::string& ddl) const;
};

/// Runs statements that are written already, until one fails.
expected<void> execute_all(connection& database,
                           std::span<const std::string> statements);

/// A cell as text; empty for NULL.
std::string text_at(const row& found, std::size_t column);

/// Calls `work(part, offset)` for consecutive parts that fit one statement
/// each: at most 128 values, and 2 MiB unless one value is larger.
expected<void> in_chunks(
  std::span<const value> values,
  const std::function<expected<void>(std::span<const value>, std::size_t)>&
    work);

/// Calls `work(part)` for such parts of rows that have `width` values each.
expected<void> in_row_chunks(
  std::span<const value> values, std::size_t width,
  const std::function<expected<void>(std::span<const value>)>& work);

/// Returns the result of a query, from an executor that is only lent.
/// @param lend calls its argument with the executor, and returns any error.
template <class Lender, class Query>
auto query_through(const Lender& lend, Query query) {
  std::invoke_result_t<Query, const executor&> result;
  const auto run = [&](const executor& tables) -> expected<void> {
    result = query(tables);
    if (!result)
      return std::unexpected(result.error());
    return {};
  };
  return lend(run).and_then([&result] { return std::move(result); });
}

/// Commits the open transaction if `done` has a value, and rolls it back
/// otherwise.
template <class T>
expected<T> end_transaction(connection& database, expected<T> done) {
  if (done)
    if (auto committed = database.commit(); !committed)
      done = std::unexpected(std::move(committed.error()));
  if (!done)
    database.roll_back();
  return done;
}

/// Runs a function that returns `expected` in a transaction of its own.
template <class Work>
auto transact(connection& database, Work work) {
  return database.begin().and_then(
    [&] { return end_transaction(database, work()); });
}

/// The same in fewer round trips; see `connection::begin_pipelined`.
template <class Work>
auto transact_pipelined(connection& database, Work work) {
  return database.begin_pipelined().and_then(
    [&] { return end_transaction(database, work()); });
}

/// Calls a function that runs a transaction, and again while the database rolls
/// that back. Writers of one unique key can deadlock, above all on MySQL.
template <class Transaction>
auto repeat_after_conflict(Transaction transaction) {
  auto done = transaction();
  for (int tries = 10;
       !done && done.error().code() == errc::conflict && --tries > 0;)
    done = transaction();
  return done;
}

struct request_address {
  std::string actor_key{}; ///< the job's unique key
  std::string request_key{};
  /// The `message_tag` of a typed actor's message; otherwise zero. It is not
  /// part of the address.
  std::uint32_t message_tag = 0;

  auto operator<=>(const request_address& other) const {
    return std::tie(actor_key, request_key)
           <=> std::tie(other.actor_key, other.request_key);
  }
  bool operator==(const request_address& other) const {
    return std::is_eq(*this <=> other);
  }
};

struct stored_reply {
  request_address to{};
  expected<std::string> json{}; ///< or why the request has failed
};

} // namespace inbox::store

namespace inbox {

/// The open transaction in which the writes of one queue's jobs run.
struct write_batch {
  connection& database;      ///< in the transaction
  const dialect& sql;        ///< of that database
  const subscription& queue; ///< of the jobs
  time_point now;            ///< of the round trip
  /// An error would fail the job's settlement, because the batch is not tried
  /// again. A write that the job can do without then uses a savepoint.
  bool is_last_try = false;
  /// Why the last try has failed; see `job_write::can_store_rejection`.
  std::optional<failure> rejection{};
  /// Queues that have new due jobs; they are woken after the commit.
  std::vector<added_rows> due{};
  /// Are passed to the callers in this process after the commit.
  std::vector<store::stored_reply> replies{};
  /// The jobs whose settlement a write has stored itself.
  std::vector<delivery_number> settled_jobs{};
  /// Each is called with the outcome of the transaction.
  std::vector<std::function<void(const expected<void>&)>> on_end{};

  store::executor tables() const { return {database, sql, queue}; }
};

} // namespace inbox
