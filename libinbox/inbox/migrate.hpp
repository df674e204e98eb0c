#pragma once

// Creates tables. A service never creates or changes a job table by itself.

#include "inbox/admin.hpp"
#include "inbox/describe.hpp"
#include "inbox/table/outbox_tables.hpp"

namespace inbox {

/// Creates the standard table or brings it up to date; see `admin::migrate`.
/// Safe to call at every start, and from many processes at once.
expected<migration_result>
migrate(pool database, std::string_view table = standard_table_name);

/// Creates the standard outbox table or brings it up to date. Safe to call at
/// every start, and from many processes at once.
expected<void> create_outbox(pool database,
                             std::string_view name = standard_outbox_name);

/// Creates the table and indexes of a described struct if they are missing; see
/// `admin::create_tables`.
/// @param settings with a `dead_letter` table, that table is created too.
template <described Row>
expected<void> create_table(pool database,
                            subscription_settings settings = {}) {
  return to_table<Row>().and_then([&](const table& description) {
    return admin{std::move(database)}.create_tables(
      {.name = description.name().name(),
       .description = description,
       .settings = std::move(settings)});
  });
}

} // namespace inbox
