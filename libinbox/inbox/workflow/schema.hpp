#pragma once

#include "inbox/statements/driver.hpp"

namespace inbox {

/// A column type for text of up to 16 MiB. Only MySQL and MariaDB read the
/// comments, and for them LONG VARCHAR means MEDIUMTEXT.
inline constexpr std::string_view long_text_type
  = "/*! LONG */ VARCHAR /*! CHARACTER SET utf8mb4 */";

/// One row for each fan-out, with the number of its unfinished children.
inline constexpr std::string_view fan_outs_table = "inbox_fan_outs";
/// One row for each child, with its outcome.
inline constexpr std::string_view children_table = "inbox_children";
/// One row for each step, sleep and signal of a workflow.
inline constexpr std::string_view steps_table = "inbox_steps";

/// The workflow table of that name, in the schema of the jobs' table.
table_name workflow_table(const table_name& jobs, std::string_view name);

/// Whether jobs of this table can be workflows, parents or children.
bool uses_workflow_tables(const table& jobs) noexcept;

/// The statements that create the workflow tables. They are safe to repeat.
std::vector<std::string> workflow_ddl(const dialect& sql,
                                      const table_name& jobs);

/// Whether the workflow tables exist, in the version of this library.
/// @returns `errc::schema` if they have a newer version.
expected<bool> has_workflow_tables(connection& database, const dialect& sql,
                                   const table_name& jobs);

/// Creates the workflow tables unless they exist.
/// @pre the migration lock is held.
expected<void> create_workflow_tables(connection& database, const dialect& sql,
                                      const table_name& jobs);

} // namespace inbox
