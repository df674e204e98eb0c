#include "inbox/postgres/citus.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::postgres {

namespace {

constexpr auto distributed_schemas_query = R"(
SELECT DISTINCT nspname FROM pg_dist_partition
JOIN pg_class AS c ON c.oid = logicalrelid
JOIN pg_namespace AS n ON n.oid = relnamespace
WHERE partmethod = 'n' AND repmodel <> 't' AND colocationid <> 0)";

/// No row for a table that Citus does not manage.
constexpr auto placement_query = R"(
SELECT partmethod <> 'n', repmodel = 't',
  (SELECT groupid <> 0 FROM pg_dist_local_group) AND
  NULLIF(current_setting('inbox.single_writer', true), '')::boolean IS NOT TRUE
FROM pg_dist_partition WHERE logicalrelid = to_regclass($1))";

/// The feature that needs advisory locks or rising ids; empty without one.
std::string feature_of_one_node(const subscription& queue) {
  if (queue.description.kind() == form::advisory)
    return "the advisory form";
  if (queue.description.is_fifo())
    return "a FIFO group";
  if (queue.settings.ordered_by_key)
    return "ordered_by_key";
  return queue.settings.most_at_once ? "most_at_once" : "";
}

finding spread_table(const sql::check_context& context, const char* placement) {
  const auto& name = context.of.description.name();
  return {.check = "cluster",
          .how = finding::level::fault,
          .text = name.qualified() + " is " + placement
                  + " in Citus, but claims and unique keys need the table on "
                    "one node",
          .fix = "run SELECT undistribute_table("
                 + sql::quoted_text(context.speaks.quote_table(name))
                 + "), and distribute its schema with citus_schema_distribute"};
}

finding second_entry_node(const std::string& feature) {
  return {.check = "cluster",
          .how = finding::level::fault,
          .text = "the server is a Citus worker node, and " + feature
                  + " needs locks or ids that other nodes do not share, so "
                    "jobs could run out of order or at the same time",
          .fix = "connect to the coordinator, or connect every client of this "
                 "schema to this node and put "
                 "options=-cinbox.single_writer%3Dtrue in the URL"};
}

} // namespace

expected<void> citus_cluster::read(link& server, deadline until) {
  if (!server.is_citus())
    return {};
  return server.ask(distributed_schemas_query, until)
    .transform([this](const result_ptr& names) {
      const std::lock_guard lock{mutex_};
      schemas_.clear();
      for (int row = 0; row < PQntuples(names.get()); ++row)
        schemas_.emplace(PQgetvalue(names.get(), row, 0));
      is_found_ = true;
    });
}

bool citus_cluster::is_distributed(const std::string& schema) const {
  const std::lock_guard lock{mutex_};
  return schemas_.contains(schema);
}

expected<findings> check_citus_placement(const sql::check_context& context) {
  const value name{context.speaks.quote_table(context.of.description.name())};
  return context.on.execute(placement_query, {&name, 1})
    .transform([&](const execution& found) -> findings {
      const auto flag = [&rows = *found.rows](std::size_t column) {
        return rows.size() > 0 && rows.at(0, column).as_boolean() == true;
      };
      if (flag(0))
        return {spread_table(context, "distributed by a column")};
      if (flag(1))
        return {spread_table(context, "a reference table")};
      const auto feature = feature_of_one_node(context.of);
      if (flag(2) && !feature.empty())
        return {second_entry_node(feature)};
      return {};
    });
}

/// Each node puts its number into the top 16 bits of the ids that it draws.
findings check_citus_ids(const sql::check_context& context) {
  const auto& jobs = context.of.description;
  if (!context.of.settings.ordered_by_key || !is_standard_table(jobs))
    return {};
  const auto mixed = sql::ask(
    context.on,
    "SELECT 'mixed' FROM " + context.speaks.quote_table(jobs.name())
      + " WHERE queue = " + sql::quoted_text(context.of.group())
      + " AND finished_at IS NULL AND partition_key IS NOT NULL AND id >> 48 "
        "<> (SELECT groupid FROM pg_dist_local_group) LIMIT 1");
  if (!mixed || !*mixed)
    return {};
  return {{.check = "cluster",
           .how = finding::level::fault,
           .text = "some jobs were added through another Citus node, whose ids "
                   "have another range, so they can run out of order",
           .fix = "connect every client of this schema to the same node"}};
}

} // namespace inbox::postgres
