#pragma once

// Finds missing privileges without changing anything. A result is the middle of
// a GRANT statement, such as "INSERT ON jobs". A probe that fails for another
// reason finds nothing.

#include "inbox/store/executor.hpp"
#include "inbox/store/schema/needs.hpp"

namespace inbox::store {

using privileges = std::vector<std::string>;

[[nodiscard]] bool is_missing_privilege(const failure& why);

/// What the user lacks of that grant; nothing if its table is known to be
/// missing. INSERT on the job table includes the sequences of its columns.
privileges missing_of(const executor& tables, const needs::grant& needed);

/// What the user lacks of all grants of that task.
privileges missing_for(const executor& tables, needs::task user);

/// All that the task needs on that table.
std::string needed_on(const executor& tables, needs::task user,
                      needs::used_table table);

/// What the user lacks to write the columns of claims and settlements.
privileges missing_to_settle(const executor& tables);

/// What the user lacks to see the locks of other connections.
privileges missing_to_read_locks(const executor& tables);

/// Whether the user is known not to be allowed to create the control table in
/// the executor's schema.
bool cannot_create_control_table(const executor& tables);

/// Whether the database refuses all writes of this user. The connection may be
/// closed if it does.
bool refuses_writes(const executor& tables);

/// Whether that table of the library exists, and the user has the privilege. On
/// MySQL, any privilege counts. Runs no statement that fails, so it is safe in
/// a transaction, and leaves no error in the server's log.
bool has_privilege(const executor& tables, std::string_view table,
                   std::string_view privilege);

inline bool can_read(const executor& tables, std::string_view table) {
  return has_privilege(tables, table, "SELECT");
}

} // namespace inbox::store
