#include "inbox/store/schema/needed_tables.hpp"

#include "inbox/store/control/control_scope.hpp"

namespace inbox::store {

expected<void> check_needed_tables(const executor& tables) {
  return control_scope::find(tables.database, tables.sql, *tables.of.name)
    .and_then([&tables](const control_scope& scope) {
      return scope.check_pauses_converted(tables.database);
    });
}

} // namespace inbox::store
