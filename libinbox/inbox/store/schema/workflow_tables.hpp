#pragma once

#include "inbox/store/executor.hpp"

namespace inbox {

/// Whether jobs of this table can be workflows, parents or children.
bool uses_workflow_tables(const table& jobs) noexcept;

/// Why a queue's table cannot hold workflows; nothing if it can.
std::optional<std::string> find_workflow_obstacle(const table& jobs);

/// The statements that create the workflow tables. They are safe to repeat, and
/// need the migration lock.
std::vector<std::string> workflow_ddl(const dialect& sql,
                                      const table_name& jobs);

/// Whether the workflow tables exist, in the version of this library.
/// @returns `errc::schema` if they have a newer version.
expected<bool> has_workflow_tables(const store::executor& tables);

} // namespace inbox
