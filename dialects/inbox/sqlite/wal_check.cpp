#include "inbox/sqlite/wal_check.hpp"

#include <sqlite3.h>

#include "inbox/sql/examine.hpp"

namespace inbox::sqlite {

std::optional<finding> check_wal(inbox::connection& database) {
  if (!has_wal_reset_bug(sqlite3_libversion_number()))
    return std::nullopt;
  const auto mode = sql::ask(database,
                             "SELECT journal_mode FROM pragma_journal_mode");
  if (!mode || *mode != "wal")
    return std::nullopt;
  return finding{
    .check = "wal",
    .how = finding::level::fine,
    .text = std::string{"SQLite "} + sqlite3_libversion()
            + " has the WAL-reset bug unless its vendor patched it: in rare "
              "cases, SQLite's own WAL checkpoint loses a commit of another "
              "connection. "
              "No action is needed to run; to rule it out, upgrade to 3.51.3, "
              "3.50.7 or 3.44.6, or leave WAL mode"};
}

} // namespace inbox::sqlite
