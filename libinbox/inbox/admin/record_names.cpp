#include "inbox/admin/record_names.hpp"

#include "inbox/statements/admin_query.hpp"

namespace inbox {

expected<std::vector<std::string>> waiting_record_names(connection& database,
                                                        const dialect& sql,
                                                        const table& records) {
  const subscription outbox{
    .name = "outbox", .description = records, .settings = {}};
  auto found = database.execute(sql.table_lookup(records.name()), {});
  if (found && found->rows->size() > 0)
    found = sql
              .administer(outbox,
                          {.what = admin_query::kind::count_record_names})
              .and_then([&](const statement& query) {
                return database.execute(query.text, {});
              });
  return found.transform([](const execution& done) {
    std::vector<std::string> names;
    names.reserve(done.rows->size());
    for (std::size_t at = 0; at < done.rows->size(); ++at)
      names.emplace_back(done.rows->at(at, 0).as_octets().value_or(""));
    return names;
  });
}

} // namespace inbox
