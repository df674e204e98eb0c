#pragma once

#include <array>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "inbox/table/column_type.hpp"
#include "inbox/table/custom_event.hpp"
#include "inbox/table/form.hpp"
#include "inbox/table/lock_key.hpp"
#include "inbox/table/role.hpp"
#include "inbox/table/status.hpp"
#include "inbox/table/table_name.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// One column of a description.
struct table_column {
  std::string name;                     ///< as the database has it
  column_role role = column_role::data; ///< what it does for the queue
  bool generated = false; ///< The database fills it in; left out of inserts.
  /// Found before a service starts, where it is unknown.
  column_type type = column_type::unknown;
  bool is_header = false; ///< A delivery has its value among its headers.
  /// Of the unique key: a row that is added takes the place of the one that has
  /// its key, unless that is in work or finished.
  bool replaces = false;

  /// Without the type: a struct knows it, a configuration file does not, and
  /// both describe the same column (C-007).
  friend bool operator==(const table_column& a, const table_column& b) {
    return a.name == b.name && a.role == b.role && a.generated == b.generated
           && a.is_header == b.is_header && a.replaces == b.replaces;
  }
};

/// A table as somebody declares it: parts in any order, not checked yet.
struct table_spec {
  std::string schema;                  ///< empty: wherever the connection looks
  std::string name;                    ///< without the schema
  std::vector<table_column> columns;   ///< in any order
  bool fifo = false;                   ///< The group keeps its order (C-004).
  std::optional<std::string> lock_key; ///< "jobs-{job_id}": the advisory form.
  clock_kind clock = clock_kind::host; ///< whose clock the statements read
  /// How a delivery's transactions begin.
  transaction_mode opens = transaction_mode::standard;
  std::vector<custom_event> custom{}; ///< Events the service writes itself.
  job_statuses status_values{};       ///< What the status column holds.
  /// The attempt column's value in a new row: 1, or 0 where the column counts
  /// the attempts made. Handlers see 1 for the first attempt either way.
  std::int64_t attempts_from = 1;
};

/// Whether a description is that of a table which `migrate` creates.
enum class table_layout : std::uint8_t {
  described,       ///< any other table, or one with custom events
  standard_jobs,   ///< see `standard_spec`
  standard_outbox, ///< see `standard_outbox_spec`
};

/// A checked description of a table: columns by role, form, clock. Immutable;
/// equal descriptions give equal statements (C-007). Copies are cheap enough
/// for start, not for a row's path.
class table {
public:
  /// Puts the columns in the order of C-001 and checks C-002..C-019 as far as
  /// they concern one table.
  /// @returns `errc::invalid_description` or `errc::lease_on_database_clock`,
  ///          naming table, role and fix.
  static expected<table> make(table_spec spec);

  /// With its schema, where one is given.
  const table_name& name() const noexcept { return name_; }
  /// How rows are held while they are in work.
  form kind() const noexcept { return form_; }
  /// Whether a group has one row in work at a time.
  bool is_fifo() const noexcept { return fifo_; }
  /// Whose clock the statements read.
  clock_kind clock() const noexcept { return clock_; }
  /// How the transactions of a delivery's work begin.
  transaction_mode opens() const noexcept { return opens_; }
  /// What the status column holds, if there is one.
  const job_statuses& status_values() const noexcept { return status_values_; }
  /// The attempt column's value in a new row: 0 or 1.
  std::int64_t attempts_from() const noexcept { return attempts_from_; }
  /// Which standard table this is, under any name.
  table_layout layout() const noexcept { return layout_; }

  /// Every column, in description order.
  std::span<const table_column> columns() const noexcept;

  /// The column that plays `role`; null when none does. For the roles of
  /// `named_roles`.
  const table_column* find(column_role role) const noexcept;
  /// Whether a column plays that role.
  bool has(column_role role) const noexcept { return find(role) != nullptr; }
  /// The column that names a row.
  const table_column& id() const noexcept { return *find(column_role::id); }

  /// Its position among `columns()`; a claim's rows use the same positions.
  std::optional<std::size_t> position(column_role role) const noexcept {
    const auto at = positions_[static_cast<std::size_t>(role)];
    return at < columns_.size() ? std::optional{at} : std::nullopt;
  }

  /// Those that lie in the table itself: all of them, unless a fetch of the
  /// service's own finds the `fetched` ones elsewhere.
  std::span<const table_column> stored() const noexcept;

  /// Those a claim reads: all of them, or what it orders and holds rows by
  /// where a fetch of the service's own reads the rest.
  std::span<const table_column> claimed() const noexcept;

  /// Events the service writes itself, for one database or several.
  const std::vector<custom_event>& custom() const noexcept { return custom_; }
  /// Whether the service writes that event itself, on any database.
  bool has_custom(event what) const noexcept;

  /// Key pieces in the advisory form; placeholders name columns (C-016).
  std::span<const key_part> lock_key() const noexcept;

  /// True without a payload column: the handler takes the row itself.
  bool is_row_mode() const noexcept { return !has(column_role::payload); }

  /// The same table with more events that are written elsewhere.
  /// @returns `errc::invalid_description`, as `make` does.
  expected<table> with_custom(std::vector<custom_event> more) const;

  /// The same table with nothing but one row in it, and what ends that row:
  /// claims take it whether it is due or not, and no other.
  table with_row_alone(value id) const;
  /// The id of that row; nothing for a whole table.
  const std::optional<value>& only_row() const noexcept { return only_row_; }

  /// The same table with `defers_payloads`, for a queue that a function or a
  /// batch handler serves.
  table with_deferred_payloads() const;
  /// Whether claims leave out large payloads. The service reads them right
  /// before each call, and splits a batch that is large in bytes. Never with a
  /// custom claim or fetch.
  bool defers_payloads() const noexcept;

  /// A copy whose claims leave out the jobs in `claim_order::skipped`.
  /// @param condition see `dialect::skip_condition`.
  table with_skip_condition(std::string_view condition) const;
  /// Empty unless claims leave out jobs.
  const std::string& skip_condition() const noexcept { return skip_condition_; }

  friend bool operator==(const table&, const table&) = default;

private:
  table() = default;
  static expected<table> make_described(table_spec spec);
  void find_layout();
  void arrange();
  void choose_claimed();

  table_name name_;
  form form_ = form::row_lock;
  bool fifo_ = false;
  clock_kind clock_ = clock_kind::host;
  transaction_mode opens_ = transaction_mode::standard;
  std::vector<table_column> columns_;
  /// Of the first column of each role; past the end where there is none.
  std::array<std::size_t, role_count> positions_{};
  std::vector<key_part> lock_key_;
  std::vector<custom_event> custom_;
  std::vector<table_column> claimed_;
  std::optional<value> only_row_;
  job_statuses status_values_;
  std::int64_t attempts_from_ = 1;
  table_layout layout_ = table_layout::described;
  bool defers_payloads_ = false;
  std::string skip_condition_;
};

} // namespace inbox
