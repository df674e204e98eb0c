#include "inbox/sql/standard_schema.hpp"

#include "inbox/statements/writer.hpp"

namespace inbox::sql {

namespace {

/// A recursive query that jumps from each queue name to the next.
std::string queue_name_walk(const std::string& name, const std::string& table,
                            const std::string& condition) {
  const auto first = "(SELECT j.queue FROM " + table + " AS j WHERE "
                     + condition;
  const std::string order = " ORDER BY j.queue LIMIT 1)";
  return name + " (queue) AS (SELECT " + first + order + " UNION ALL SELECT "
         + first + " AND j.queue > w.queue" + order + " FROM " + name
         + " AS w WHERE w.queue IS NOT NULL)";
}

} // namespace

std::string version_literal(std::uint32_t version) {
  return quoted_text(std::string{version_label} + std::to_string(version));
}

std::string list_standard_queues(const std::string& table) {
  return "WITH RECURSIVE "
         + queue_name_walk("inbox_open", table, "j.finished_at IS NULL") + ", "
         + queue_name_walk("inbox_closed", table, "j.finished_at IS NOT NULL")
         + " SELECT queue FROM inbox_open WHERE queue IS NOT NULL"
           " UNION SELECT queue FROM inbox_closed WHERE queue IS NOT NULL";
}

} // namespace inbox::sql
