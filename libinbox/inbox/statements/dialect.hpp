#pragma once

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/statements/finding.hpp"
#include "inbox/statements/statement_set.hpp"

namespace inbox {

/// What a database says of itself when its first session opens.
struct server_facts {
  std::string product; ///< "PostgreSQL", "SQLite"
  std::string version; ///< "15.20", "3.40.1"
  /// What an operator should know of how the database is set up, a sentence
  /// each. The same for every session; worth one warning each at start.
  std::vector<std::string> notes{};
};

/// An index that a table should have, for how to find and create it.
struct index_advice {
  std::string columns; ///< "\"name\", \"retry_after\"", as they are quoted
  std::string find;    ///< A query of one number: indexes that begin so.
  std::string create;  ///< CREATE INDEX IF NOT EXISTS, up to its semicolon.
};

class connection;
struct admin_query;
struct mending;
struct mending_statements;

/// How somebody looks at a queue for hours, or at a few of its rows on a click,
/// and is in nobody's way whatever the table's size. Each placeholder is one of
/// now, id, group and destination (the dead letters lie in).
///
/// A list answers id, group, state, attempt, retry_after, locked_until,
/// processed_at and last_error; what the table does not have is NULL.
struct look_statements {
  static constexpr std::uint32_t page = 100;   ///< rows that a list has at most
  static constexpr std::uint32_t first = 1000; ///< and `list_first`

  /// State, attempt, rows and the greatest age in seconds since they were due.
  /// In the row lock form those in work are among the ready ones.
  statement count_unfinished;
  /// The row lock form: how many of the first `page` due rows are in work, and
  /// how many seconds the oldest of the others has been due.
  std::optional<statement> count_locked = {};
  std::optional<statement> count_processed = {}; ///< where the table keeps them
  std::optional<statement> count_dead = {};      ///< where there is a place

  statement list_first; ///< the first unfinished rows in claim order
  std::optional<statement> list_delayed = {};   ///< where there are due times
  std::optional<statement> list_processed = {}; ///< from the newest on
  std::optional<statement> list_dead = {};      ///< where there is a place

  statement find_row;                      ///< one row with every column
  std::optional<statement> find_dead = {}; ///< the same of a dead letter
};

/// How a row is added that has a unique key. Each placeholder is one of value,
/// id and now, and says in which column the value would lie.
struct unique_row_statements {
  /// Answers the new row's id. Where its key is there, it answers nothing or is
  /// refused.
  statement insert;
  statement find;     ///< The id of the unfinished row that has the key.
  statement find_any; ///< The same of a row that may be finished.
  /// Where rows are replaced: answers the id of that row if nobody has it, and
  /// keeps it from others; then writes it anew.
  std::optional<statement> hold;
  statement rewrite;

  /// For a row whose `on_duplicate` is not `keep`. The queries answer the id.
  struct debouncing {
    statement peek; ///< `find` without a lock
    statement lock; ///< Waits for the job, if it still has the key.
    statement is_waiting;
    statement is_overdue; ///< added before `due_horizon`, and due sooner
    statement replace;
    statement throttle;
    statement free_key;
  } debounce{};

  /// Queries for a database whose refused insert would lock other keys. If each
  /// returns a row, the key is taken, and the last one returns its job's id.
  std::vector<statement> before_insert{};

  /// Find out whether the job with an id is in another queue than the new row.
  struct queue_queries {
    statement is_same;  ///< Returns the id if it is not. Locks nothing.
    statement is_other; ///< Also sees a job that is newer than the snapshot.
    /// Returns a row if the producer may run them. Set where a refused query
    /// would abort its transaction.
    std::optional<statement> is_allowed{};
  };
  std::optional<queue_queries> other_queue{}; ///< where the row names its queue
};

/// Changes many records at once.
struct record_write {
  std::size_t ids = 1; ///< that its text takes
  statement text;
};

/// What an outbox runs on a table of records beside its inserts. Each
/// placeholder is one of now, id, ids and group, which is a message's name.
struct record_statements {
  /// One record's mark; or, where records are deleted instead, its id. Then its
  /// payload. No row where there is no such record.
  statement state;
  std::vector<record_write> mark; ///< as processed, by falling number of ids
  /// The ids of a name's first records that wait, and those behind an id. Where
  /// records have a due time or their creation's, only those before now.
  statement first;
  statement next;
  std::size_t page = 0; ///< ids that each of the two answers at most
  statement read;       ///< payload and, if there are any, headers of one
  /// How many records of a name wait, as `record_counts` reads it.
  statement count;
  /// What the service wrote itself, by event. An ack, discard or retry is run
  /// for one record, all of it in one transaction.
  std::map<event, std::vector<statement>> custom;
};

/// Statements on inbox_replies, for the request keys of jobs.
struct request_key_statements {
  /// Takes request_key, actor_key, job_table, reply, expires_at and nonce of
  /// each key. A key that exists keeps its row, and any reply that it has.
  statement store;
  /// Takes actor_key, job_table and the keys. Returns their current replies.
  statement find;
};

/// Turns descriptions into a database's statements. Immutable; used at start,
/// from any thread. Only `diagnose` talks to a database.
class dialect {
public:
  virtual ~dialect() = default;

  /// "postgres", "sqlite"
  virtual std::string_view name() const noexcept = 0;

  /// An identifier, quoted (C-030).
  virtual std::string quote(std::string_view identifier) const = 0;
  /// A table's name with its schema, if it has one, both quoted.
  std::string quote_table(const table_name& t) const;

  /// The `n`-th placeholder, counted from 1.
  virtual std::string placeholder(std::size_t n) const = 0;

  /// Every statement of a subscription.
  /// @pre `check(s)` accepted it.
  /// @returns the refusal of the first statement that cannot be (C-047),
  ///          naming statement, table and fix.
  virtual expected<shared_statements> build(const subscription& s) const = 0;

  /// An insert of so many rows that write the columns at these positions of
  /// `t.columns()`, answering the new rows' ids in their order; no columns
  /// means a row of defaults alone (C-093).
  /// @pre `rows` is 1, or `insert_limit` allows it.
  virtual expected<statement> insert(const table& t,
                                     std::span<const std::uint16_t> columns,
                                     std::size_t rows) const = 0;

  /// How a row is added that writes these columns, the unique key among them.
  /// @returns `errc::declaration` where there are no unique keys.
  virtual expected<unique_row_statements>
  insert_unique(const table& t, std::span<const std::uint16_t> columns) const;

  /// How so many request keys of a standard table's jobs are stored and found.
  /// @returns `errc::declaration` where there are no request keys.
  [[nodiscard]] virtual expected<request_key_statements>
  request_keys(const table& t, std::size_t keys) const;

  /// Rows of so many columns that one insert may have, at least 1.
  virtual std::size_t insert_limit(std::size_t columns) const noexcept = 0;

  /// CREATE TABLE IF NOT EXISTS for the queue, its dead-letter table and the
  /// index its claim order wants, with defaults; ends with a semicolon each.
  virtual expected<std::string> ddl(const subscription& s) const = 0;

  /// A query that answers a row where there is such a table; empty for a
  /// database that has no tables. The row may have five columns: the table's
  /// schema and name as the catalog spells them, its name in locks, 1 if table
  /// names ignore case, and 1 if the catalog hides forbidden tables.
  virtual std::string table_lookup(const table_name& t) const {
    (void)t;
    return {};
  }

  /// The type of a column of texts of so many characters, each of which counts,
  /// as the names in a key do.
  virtual std::string name_type(std::size_t characters) const {
    return "VARCHAR(" + std::to_string(characters) + ")";
  }

  /// What changes rows of a queue by hand; see the function `mend`.
  virtual expected<mending_statements> mend(const mending& what) const;

  /// What looks at the queue.
  /// @returns `errc::declaration` where there is nothing to look at, and what
  ///          `build` refuses.
  virtual expected<look_statements> look(const subscription& s) const;

  /// A statement that `admin` runs on a queue or an outbox.
  /// @returns `errc::declaration` where the database has no tables.
  virtual expected<statement> administer(const subscription& s,
                                         const admin_query& what) const;

  /// The doctor's checks that only this database has, such as its settings and
  /// its query plan. Changes nothing. By default there are none.
  virtual findings diagnose(connection& link, const subscription& s) const;

  /// What an outbox runs on this table.
  /// @returns `errc::missing_role` for a table without names or payloads.
  virtual expected<record_statements> records(const table& t) const;

  /// True where a claim may pass over a free row because another claim looks at
  /// it in the same moment, and does not take it.
  virtual bool claims_pass_over_free_rows(const table& t) const noexcept {
    (void)t;
    return false;
  }

  /// The channel on which new rows of a table are announced.
  /// @returns `errc::identifier_too_long`, and `errc::declaration` where the
  ///          database announces nothing (C-268).
  virtual expected<std::string> channel(const table& t) const;

  /// Announces new rows of so many groups in one commit: a statement of the
  /// channel and each group. Empty where the database announces nothing.
  virtual std::string announcement(std::size_t groups) const {
    (void)groups;
    return {};
  }

  /// Statements that make a table announce whatever is inserted, also by
  /// others than this library; empty where the database announces nothing.
  virtual std::string announcing_trigger(const table& t) const {
    (void)t;
    return {};
  }

  /// What to announce rows of a group as; empty, for any group, when the
  /// database takes none so long (B41).
  virtual std::string payload_for(std::string_view group) const {
    return std::string{group};
  }

  /// The index of the claim's conditions and order; none where the id alone
  /// orders the claim.
  virtual std::optional<index_advice> claim_index(const table& t) const {
    (void)t;
    return std::nullopt;
  }

  /// Makes a custom insert without RETURNING return the new row's id.
  virtual statement returning_id(statement insert, const table& t) const {
    insert.text += " RETURNING " + quote(t.id().name);
    return insert;
  }

  /// The condition that a job is not in a list, where `$` is the id column and
  /// `?` the list. The list is one text with "|~|" around each id. Binary ids
  /// are "x" and lower-case hex. Empty if claims cannot leave out jobs.
  virtual std::string_view skip_condition() const noexcept { return {}; }

  /// The indexes that the queue's claims need beside `claim_index`. Empty
  /// unless the queue is ordered by key.
  virtual std::vector<index_advice> key_indexes(const subscription&) const {
    return {};
  }

  /// Whether statements must avoid what Citus cannot run on a distributed
  /// schema.
  virtual bool is_for_citus() const noexcept { return false; }
};

} // namespace inbox
