#pragma once

#include <string>
#include <vector>

#include "inbox/statements/driver.hpp"

namespace inbox {

/// A standard table stores its version as this text followed by the number.
inline constexpr std::string_view version_label
  = "libinbox standard table, version ";

/// How processes take turns to create and change tables.
struct migration_lock {
  /// Whether the changes, and the lock, are part of one transaction.
  bool is_transactional = true;
  /// Returns 1 once the lock is held. Empty if the transaction is the lock.
  std::string acquire{};
  /// Empty if the end of the transaction releases the lock.
  std::string release{};
};

/// The statements that create and maintain one standard table.
struct standard_schema {
  /// Returns no row if the table is missing, and otherwise its version label.
  /// The label is attached to the table, so it goes when the table is dropped.
  std::string find_version;
  /// Element `n` takes the table from version `n` to `n + 1` and stores the new
  /// label. Released elements never change. Without transactions, an element is
  /// one statement, so that a crash leaves no step half done.
  std::vector<std::vector<std::string>> migrations;
  /// Returns the name of each queue that has rows, without reading all rows.
  std::string list_queues;
};

/// Implemented by a `database` that can hold the standard table.
class schema_source {
public:
  virtual ~schema_source() = default;

  /// Null for a database without tables, such as a broker.
  static const schema_source* of(const database& target) noexcept {
    return dynamic_cast<const schema_source*>(&target);
  }

  /// Creates the database if it is a file that does not exist.
  virtual expected<void> create_file() const { return {}; }
  virtual migration_lock lock_for_changes() const = 0;
  virtual standard_schema schema_of(const dialect& sql,
                                    const table_name& table) const = 0;
  /// The schema of the standard outbox table. It has no `list_queues`.
  virtual standard_schema outbox_schema_of(const dialect& sql,
                                           const table_name& table) const = 0;
};

} // namespace inbox
