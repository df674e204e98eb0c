#pragma once

#include <span>
#include <string>
#include <vector>

#include "inbox/describe/describe.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/values/password.hpp"
#include "inbox/values/type_name.hpp"

namespace inbox::any {

/// A table whose description is checked, and where that stands: a struct's
/// name, or a section of a file.
struct described_table {
  std::string by;     ///< who describes it
  expected<table> of; ///< the description, or why it is none
};

/// What a check looks at.
struct check_source {
  /// The database; empty to compare with what was saved.
  std::string url;
  /// Where the tables are saved, or read from; empty for nowhere.
  std::string saved;
  /// Supplies the password of each new connection, in place of the URL's.
  password_source password{};
};

/// Looks at every table of a description, and prepares each statement that a
/// service would run, without running any. With a database it saves what the
/// tables were like; without one it compares with that.
/// @returns what is wrong, a line each: the description, the column, the fix.
expected<std::vector<std::string>>
check_statements(std::span<const described_table> tables,
                 const check_source& from);

namespace detail {

/// The check as a program: the environment names the database, by
/// INBOX_CHECK_URL. @returns its exit code.
int run_check(std::span<const described_table> tables, std::string saved);

} // namespace detail

/// The main function of a program that checks these structs. The CMake function
/// `inbox_check_statements` writes one.
template <described... Rows>
int check_described(std::string saved) {
  const described_table all[] = {
    {std::string{inbox::detail::type_name<Rows>()}, to_table<Rows>()}...};
  return detail::run_check(all, std::move(saved));
}

} // namespace inbox::any
