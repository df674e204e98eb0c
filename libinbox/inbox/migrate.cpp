#include "inbox/migrate.hpp"

namespace inbox {

expected<migration_result> migrate(pool database, std::string_view table) {
  return admin{std::move(database)}.migrate(table);
}

expected<void> create_outbox(pool database, std::string_view name) {
  return standard_outbox(name).and_then([&](const table& description) {
    return admin{std::move(database)}.create_tables(
      {.name = "outbox", .description = description, .settings = {}});
  });
}

} // namespace inbox
