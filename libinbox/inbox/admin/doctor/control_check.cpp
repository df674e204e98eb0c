#include "inbox/admin/doctor/control_check.hpp"

#include "inbox/statements/dialect.hpp"
#include "inbox/store/control/control_migration.hpp"
#include "inbox/store/control/control_scope.hpp"
#include "inbox/store/schema/privileges.hpp"

namespace inbox {

std::optional<finding> check_control_table(connection& database,
                                           const dialect& sql,
                                           const subscription& queue) {
  const auto scope = control_scope::find(database, sql,
                                         queue.description.name());
  if (!scope)
    return std::nullopt;
  if (const auto converted = scope->check_pauses_converted(database);
      !converted && converted.error().code() == errc::schema)
    return finding{.check = "control",
                   .how = finding::level::fault,
                   .text = converted.error().message()};
  const auto name = control_table_name(scope->queue_table().name);
  const auto grant = "GRANT "
                     + store::needed_on({database, sql, name},
                                        store::needs::worker,
                                        store::needs::control)
                     + " TO ...;";
  if (const auto rows = scope->read(database);
      !rows && is_control_refusal(rows.error()))
    return finding{.check = "control",
                   .how = finding::level::fault,
                   .text = "this user cannot read " + name.qualified()
                           + ", so its workers ignore pause and cancel: "
                           + rows.error().message(),
                   .fix = rows.error().code() == errc::schema
                            ? "give the table the columns kind, name and value"
                            : grant};
  if (const auto& why = scope->blind_spot())
    return finding{.check = "control",
                   .how = finding::level::advice,
                   .text = "this user has no access to " + name.qualified()
                           + ", so its workers would ignore pause and cancel: "
                           + why->message(),
                   .fix = scope->home().ddl() + " " + grant};
  return std::nullopt;
}

} // namespace inbox
