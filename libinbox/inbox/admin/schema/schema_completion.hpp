#pragma once

#include "inbox/store/control/control_scope.hpp"
#include "inbox/store/executor.hpp"
#include "inbox/store/schema/index_builder.hpp"

namespace inbox {

/// Adds what a queue or an outbox needs beside its own table. Each call changes
/// only what is missing, and may be repeated after `errc::busy`. The arguments
/// of the constructor outlive this.
class schema_completion {
public:
  /// @pre `target` is a `schema_source`.
  schema_completion(const database& target, connection& link,
                    const subscription& queue, migration_waits& waits)
    : target_{target},
      tables_{link, target.speaks(), queue},
      queue_{queue},
      waits_{waits} {}

  /// Fails if the table, a column or the table of dead letters is missing.
  /// @returns the queue as a service would serve it.
  expected<subscription> check_tables() const;

  /// Trusts the stored version for the tables that it covers.
  expected<void> add_workflow_tables() const;
  /// Adds each table of the library that is missing, and converts the rows of
  /// another schema's control table.
  expected<void> add_shared_tables() const;

  /// @returns the names of those that this call built.
  expected<std::vector<std::string>>
  add_indexes(std::span<const needed_index> indexes) const;
  /// @returns whether this call built it.
  expected<bool> add_turn_index() const;

private:
  expected<void> convert_old_control(const table_name& resolved) const;
  expected<void> add_control_table(control_scope scope) const;
  expected<void> run_locked(std::span<const std::string> ddl) const;

  const database& target_;
  store::executor tables_;
  const subscription& queue_;
  migration_waits& waits_;
};

} // namespace inbox
