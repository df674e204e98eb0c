#include "inbox/sqlite/online_changes.hpp"

#include "inbox/sqlite/surveyor.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::sqlite {

expected<index_plan> online_changes::plan(const index_request& request) const {
  const auto& index = request.index;
  const auto& table = request.table;
  const auto schema = schema_prefix(request.sql, table);
  const auto name = sql::quoted_text(index.name);
  const auto list = "SELECT iif(name = " + name + " COLLATE NOCASE, " + name
                    + ", name), sql, 1, sql LIKE 'CREATE UNIQUE%', 0, type = "
                      "'index' AND tbl_name = "
                    + sql::quoted_text(table.name()) + " COLLATE NOCASE FROM "
                    + schema + "sqlite_schema";
  const auto number = stable_hash{}.add_bytes(table.name()).number();
  const auto state = read_index_state(request.link, index, list,
                                      std::to_string(number));
  if (!state)
    return std::unexpected(state.error());
  if (state->is == index_state::kind::valid)
    return index_plan{};
  return index_plan{
    .steps = {
      {.sql = (index.is_unique ? "CREATE UNIQUE INDEX " : "CREATE INDEX ")
              + schema + request.sql.quote(state->name) + " ON "
              + request.sql.quote(table.name()) + " " + index.definition}}};
}

/// The statement takes the file's write lock by itself.
migration_lock online_changes::lock_for_index(const inbox::dialect&,
                                              const table_name&) const {
  return {.is_transactional = false};
}

} // namespace inbox::sqlite
