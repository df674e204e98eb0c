#include "inbox/mysql/unique_keys.hpp"

#include "inbox/mysql/surveyor.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::mysql {

namespace {

statement select_key_holder(const inbox::dialect& speaks, const table& jobs,
                            std::string_view column, std::string_view ending) {
  const auto key = static_cast<std::uint16_t>(
    *jobs.position(column_role::unique_key));
  sql::writer out{speaks};
  out.text("SELECT ").name(jobs.id()).text(" FROM ").name(jobs.name());
  out.text(" WHERE ").name(column).text(" = ");
  out.bind(placeholder{.what = placeholder::meaning::value, .column = key});
  return out.text(ending).finish();
}

/// Without a unique index on the column, a row that has the key does not prove
/// that the insert would be refused.
statement select_unique_index(const table_name& table,
                              std::string_view column) {
  const surveyor texts;
  const auto schema = schema_value(table);
  return {.text = "SELECT 1 FROM information_schema.columns "
                  "WHERE column_key = 'UNI' AND table_schema = "
                  + schema
                  + " AND table_name = " + texts.text_literal(table.name())
                  + " AND column_name = " + texts.text_literal(column),
          .params = {}};
}

} // namespace

/// The levels at which looking first spares a lock. At SERIALIZABLE it would
/// lock the gap of a free key. At REPEATABLE READ, MariaDB locks the gap for a
/// locking read too. The variable does not show a level that was set for one
/// transaction, so no result may depend on it.
std::string_view level_condition(product which) {
  return which == product::mariadb
           ? " AND @@tx_isolation LIKE 'READ%'"
           : " AND @@transaction_isolation <> 'SERIALIZABLE'";
}

void avoid_gap_locks(unique_row_statements& statements,
                     const inbox::dialect& speaks, product which,
                     const table& jobs) {
  // A custom insert may update the row that has the key.
  if (jobs.has_custom(event::insert))
    return;
  const bool is_standard = is_standard_table(jobs);
  const auto column = is_standard ? "active_key"
                                  : jobs.find(column_role::unique_key)->name;
  const auto select = [&](std::string_view ending) {
    return select_key_holder(speaks, jobs, column, ending);
  };
  auto& queries = statements.before_insert;
  queries.push_back(select(level_condition(which)));
  if (is_standard) {
    statements.find = select(" LOCK IN SHARE MODE");
    statements.find_any = statements.find;
    statements.debounce.peek = select("");
  } else {
    queries.push_back(select_unique_index(jobs.name(), column));
  }
  // The first query may have seen a job that has finished since the snapshot.
  queries.push_back(statements.find);
}

} // namespace inbox::mysql
