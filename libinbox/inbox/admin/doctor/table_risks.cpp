#include "inbox/admin/doctor/table_risks.hpp"

#include <algorithm>

#include "inbox/admin/schema/stored_columns.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::adopt {

namespace {

/// Whether SQL names the column, outside of its string literals.
bool names_column(std::string_view definition, std::string_view column) {
  auto text = " " + in_lower_case(definition) + " ";
  bool is_literal = false;
  for (auto& c : text) {
    is_literal = is_literal != (c == '\'');
    if (is_literal
        || std::string_view{"\"`'[](),=<>:\n\t"}.find(c)
             != std::string_view::npos)
      c = ' ';
  }
  return text.find(" " + in_lower_case(column) + " ") != std::string::npos;
}

void find_unread_due_times(const store::executor& tables,
                           const surveyor& catalog, findings& into) {
  const auto& jobs = *tables.of.jobs;
  const auto count = [&](const std::string& column) {
    return count_future_rows(tables, catalog, column, jobs.id().name);
  };
  const auto* due = jobs.find(column_role::retry_after);
  const auto stored = detail::read_stored_columns(tables.database,
                                                  *tables.of.queue);
  if (!stored || (due && count(due->name) > 0))
    return;
  for (const auto& column : stored->columns) {
    const auto* described = find_named(jobs.columns(), column.name);
    if ((!described || described->role == column_role::data)
        && catalog.intended_type(column) == column_type::time
        && may_delay_jobs(column.name) && count(column.name) > 0)
      into.push_back(
        {.check = "due",
         .how = finding::level::advice,
         .text
         = "column " + escape_controls(column.name)
           + " lies in the future for some jobs, and they do not wait for it",
         .fix = "if it is their due time, give it the role retry_after"});
  }
}

} // namespace

expected<std::vector<unique_index>>
read_unique_indexes(connection& database, const catalog_queries& queries) {
  return database.execute(queries.unique_indexes, queries.arguments)
    .transform([](const execution& found) {
      std::vector<unique_index> all;
      for (std::size_t at = 0; at < found.rows->size(); ++at)
        all.push_back({.name = store::text_at({found.rows, at}, 0),
                       .definition = store::text_at({found.rows, at}, 1)});
      return all;
    });
}

index_risk find_index_risk(const unique_index& index,
                           std::span<const table_column> described) {
  using enum column_role;
  const auto has = [&](std::initializer_list<column_role> roles,
                       std::string_view text) {
    return std::ranges::any_of(described, [&](const table_column& column) {
      return std::ranges::count(roles, column.role) > 0
             && (text.empty() || names_column(text, column.name));
    });
  };
  const std::string_view whole = index.definition;
  if (whole.empty()
      || has({id, unique_key},
             whole.substr(0, in_lower_case(whole).find(" where "))))
    return index_risk::none;
  if (has({status, locked_until, attempt}, whole))
    return index_risk::blocks_claims;
  return has({status, processed_at}, {}) && !has({processed_at}, whole)
           ? index_risk::keeps_keys
           : index_risk::none;
}

std::string_view describe_risk(index_risk risk) {
  return risk == index_risk::blocks_claims
           ? "involves a column that libinbox writes. A job that would break "
             "it is put off by a second at a time, which is slow and loses its "
             "order"
           : "also covers finished jobs, which stay in the table. A new job "
             "with the key of a finished one fails, or an upsert changes the "
             "finished row, and the job never runs";
}

std::string_view advice_for(index_risk risk) {
  return risk == index_risk::blocks_claims
           ? "drop it, and use ordered_by_key to run the jobs of a key one at "
             "a time"
           : "limit it to unfinished jobs, or clear the key in a trigger when "
             "a job finishes";
}

bool may_delay_jobs(std::string_view column) {
  const auto name = in_lower_case(column);
  return std::ranges::none_of(
    std::array{"expir", "keep", "deadline", "timeout", "lock", "lease"},
    [&](const char* part) { return name.find(part) != std::string::npos; });
}

std::uint64_t count_future_rows(const store::executor& tables,
                                const surveyor& catalog,
                                const std::string& column,
                                const std::string& key) {
  const auto name = tables.sql.quote(column);
  return store::count_newest(
           tables, name, key.empty() ? "" : tables.sql.quote(key), sampled_rows,
           "NOT (" + catalog.has_passed(name) + ")")
    .value_or(0);
}

void find_table_risks(connection& link, const database& source,
                      const subscription& queue, findings& into) {
  const auto& jobs = queue.description;
  const auto* catalog = dynamic_cast<const surveyor*>(&source);
  if (!catalog || is_standard_table(jobs))
    return;
  for (const auto& index :
       read_unique_indexes(link, catalog->catalog(source.speaks(), jobs.name()))
         .value_or(std::vector<unique_index>{}))
    if (const auto risk = find_index_risk(index, jobs.columns());
        risk != index_risk::none)
      into.push_back({.check = "unique",
                      .how = finding::level::advice,
                      .text = "the unique index " + escape_controls(index.name)
                              + " " + std::string{describe_risk(risk)},
                      .fix = std::string{advice_for(risk)}});
  find_unread_due_times({link, source.speaks(), queue}, *catalog, into);
}

} // namespace inbox::adopt
