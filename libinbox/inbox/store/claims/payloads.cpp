#include "inbox/store/claims/payloads.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/value_size.hpp"

namespace inbox::store {

namespace {

expected<rows_by_id> select_by_ids(const executor& tables,
                                   const std::string& columns,
                                   std::span<const value> ids) {
  rows_by_id all;
  const auto read = [&](std::span<const value> some, std::size_t) {
    return tables
      .rows(
        "SELECT {id}, ? FROM {jobs} WHERE {id} IN (?) AND {filter:in_queue}",
        {sql::literal(columns), some})
      .transform([&all](const std::vector<row>& found) {
        for (const auto& job : found)
          all.emplace(id_text(job.at(0)), job);
      });
  };
  return in_chunks(ids, read).transform([&all] { return std::move(all); });
}

} // namespace

expected<rows_by_id> read_payload_sizes(const executor& tables,
                                        std::span<const value> ids) {
  return select_by_ids(tables, sql::payload_size(tables.sql, *tables.of.jobs),
                       ids);
}

expected<rows_by_id> read_payloads(const executor& tables,
                                   std::span<const value> ids) {
  return select_by_ids(
    tables, write(tables.sql, tables.of, "{payload}, {headers}").text, ids);
}

} // namespace inbox::store
