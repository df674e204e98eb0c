#pragma once

#include "inbox/statements/needed_index.hpp"
#include "inbox/statements/schema_source.hpp"

namespace inbox {

/// One statement on the way to a valid index. It runs outside a transaction.
struct index_step {
  std::string sql{};
  /// Goes before `sql` in the same text, and limits its waits for locks.
  std::string limits{};
  /// Removes what `sql` leaves behind if it fails. May be empty.
  std::string undo{};
  /// Returns a text about the connections that `sql` waits for. May be empty.
  std::string find_blockers{};
  /// Returns a text while writers wait behind `sql`. May be empty.
  std::string find_stall{};
};

/// What remains to be done for an index.
struct index_plan {
  std::vector<index_step> steps{};
  /// Names a connection that is changing the table's indexes now, if any.
  std::string rival{};
  /// Why the table cannot have the index, and what to do. The queue then works
  /// without it, and there are no steps.
  std::string obstacle{};
};

/// What a plan is made for. Everything it refers to outlives it.
struct index_request {
  connection& link;
  const dialect& sql;
  const table_name& table;
  const needed_index& index;
  bool needs_all_steps = false; ///< Otherwise the first one is enough.
};

/// A table whose ids may come from a sequence.
struct numbered_table {
  table_name name;
  std::string id_column{};
  std::optional<table_name> dead_letters{};
};

/// A sequence that would give out numbers which rows have already.
struct sequence_lag {
  std::string sequence{}; ///< quoted
  std::string column{};   ///< that has the numbers, with its table
  /// If not, the user lacks a privilege, and the sequence may be correct.
  bool is_known = false;
  /// Dead letters have the numbers, and bring them back in a redrive.
  bool awaits_redrive = false;
  std::int64_t next = 0;
  std::int64_t highest = 0;
  /// Statements for one transaction. They never move the sequence back.
  std::vector<std::string> repair{};
};

/// Implemented by a `database` that can change a table in use.
class online_changes {
public:
  virtual ~online_changes() = default;

  /// Null for a database without tables, such as a broker.
  static const online_changes* of(const database& target) noexcept {
    return dynamic_cast<const online_changes*>(&target);
  }

  /// Returns a text that changes when the table's definition does. Costs one
  /// light query, and leaves an open transaction as it is.
  virtual expected<std::string>
  schema_version(connection& database, const table_name& table) const = 0;

  /// Reads the catalog, and changes nothing.
  virtual expected<index_plan> plan(const index_request& request) const = 0;

  /// Keeps other processes from taking the same step. A transactional lock is
  /// held only until the step has begun; from then on it is their `rival`.
  virtual migration_lock lock_for_index(const dialect& sql,
                                        const table_name& table) const = 0;

  /// A connection without a time limit, not open yet. Null if a second
  /// connection might not see the same tables.
  virtual std::unique_ptr<connection> connect_for_changes() const = 0;

  /// Runs on that connection first.
  virtual std::vector<std::string> set_up_for_changes() const { return {}; }

  /// Adds what to do to the error of a step.
  virtual std::string advice_after(const failure&) const { return {}; }

  /// What a user's client must run before it changes a table on that server.
  virtual std::string set_up_for_user(const server_facts&) const { return {}; }

  /// Changes nothing. Empty for a database whose counters follow inserted ids,
  /// and for a missing table.
  [[nodiscard]] virtual expected<std::vector<sequence_lag>>
  find_sequence_lags(connection&, const dialect&, const numbered_table&) const {
    return {};
  }

protected:
  /// Drivers count milliseconds in 31 bits, which is 24 days.
  static session_settings without_time_limit(session_settings settings) {
    settings.statement_timeout = std::chrono::days{24};
    settings.busy_timeout = 1s;
    return settings;
  }
};

} // namespace inbox
