#include "inbox/store/control/limit_scope.hpp"

#include "inbox/store/resolved_table.hpp"

namespace inbox {

expected<limit_scope> find_limit_scope(connection& link,
                                       const shared_database& source,
                                       const table_name& queue_table) {
  const auto found = resolve_table(link, source->speaks(), queue_table);
  if (!found)
    return std::unexpected(found.error());
  const auto table = found->value_or(resolved_table::assumed(queue_table));
  limit_scope scope{
    .database = source, .table = table.name, .lock_name = table.lock_name};
  if (!queue_table.schema().empty())
    if (auto by_schema = source->connecting_to(queue_table.schema()))
      scope.database = std::move(by_schema);
  return scope;
}

} // namespace inbox
