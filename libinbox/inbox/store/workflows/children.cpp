#include "inbox/store/workflows/children.hpp"

#include <algorithm>
#include <map>

#include "inbox/statements/value_size.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/workflows/parent_address.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox {

namespace {

constexpr std::array<std::string_view, 7> child_state_names{
  "unfinished", "done", "dropped", "dead", "cancelled", "moved", "pruned"};

/// The results that come with a list of `max_children` then take 25 MB at most.
constexpr std::size_t max_listed_result = 256;
constexpr std::size_t result_page_bytes = std::size_t{1} << 20;

void set_child_outcome(child_status& child, std::string outcome) {
  if (child.state != child_state::done
      || outcome.starts_with(result_not_stored))
    child.error = std::move(outcome);
  else if (!outcome.empty())
    child.result = std::move(outcome);
}

store::stored_child to_child(const row& stored) {
  using store::text_at;
  child_status child{.fan_out = text_at(stored, 0),
                     .queue = text_at(stored, 1),
                     .table = text_at(stored, 2),
                     .id = text_at(stored, 3),
                     .state = to_child_state(text_at(stored, 4))};
  child.link = text_at(stored, 6) + ":" + id_text(stored.at(7));
  set_child_outcome(child, text_at(stored, 5));
  const auto unread = stored.at(5).is_null()
                        ? stored.at(8).as_integer().value_or(0)
                        : 0;
  return {std::move(child), static_cast<std::size_t>(unread)};
}

/// A condition for the fan-out `f` of that name; empty without one.
sql::fragment and_named(std::optional<std::string_view> name) {
  return [name](sql::writer& out) {
    if (name)
      out.text(" AND f.name = ").bind_value(*name);
  };
}

} // namespace

child_state to_child_state(std::string_view name) {
  const auto at = std::ranges::find(child_state_names, name)
                  - child_state_names.begin();
  return at < std::ssize(child_state_names) ? static_cast<child_state>(at)
                                            : child_state::dropped;
}

std::string_view to_string(child_state state) noexcept {
  return child_state_names[static_cast<std::size_t>(state)];
}

namespace store {

std::optional<std::pair<std::string, std::int64_t>>
parse_link(std::string_view link) {
  const auto colon = link.find(':');
  if (colon == std::string_view::npos)
    return std::nullopt;
  const auto ordinal = leading_number<std::int64_t>(link.substr(colon + 1));
  if (!ordinal)
    return std::nullopt;
  return std::pair{std::string{link.substr(0, colon)}, *ordinal};
}

expected<void> insert_fan_out(const write_batch& batch, const fan_out& parent,
                              const std::string& key, std::size_t children) {
  return batch.tables().execute(
    "INSERT INTO {inbox_fan_outs} (fan_out_key, run_id, name, remaining, "
    "added_us, parent) VALUES (?, ?, ?, ?, ?, ?)",
    {key, parent.run_id, parent.name, static_cast<std::int64_t>(children),
     std::int64_t{batch.now.time_since_epoch().count()},
     parent_address(batch.queue, parent.parent_id)});
}

expected<void> insert_children(write_batch& batch, const child_jobs& children,
                               std::span<const row_id> ids,
                               const std::string& key, std::size_t first) {
  const auto& jobs = children.queue.description;
  added_rows due{.to = jobs.name(), .groups = {}};
  std::vector<value> values;
  for (std::size_t at = 0; at < ids.size(); ++at) {
    const auto group = children.jobs[at].group.value_or(children.queue.group());
    values.insert(values.end(),
                  {key, static_cast<std::int64_t>(first + at), group,
                   jobs.name().qualified(), id_text(ids[at]),
                   to_string(child_state::unfinished)});
    due.groups.insert(jobs.has(column_role::group) ? group : "");
  }
  batch.due.push_back(std::move(due));
  return batch.tables().insert(
    "INSERT INTO {inbox_children} (fan_out_key, ordinal, queue, job_table, "
    "job_id, state) VALUES ?",
    6, values);
}

expected<bool> waits_for_children(const executor& tables,
                                  std::string_view run_id,
                                  std::optional<std::string_view> name) {
  return tables.any("SELECT 1 FROM {inbox_fan_outs} AS f "
                    "WHERE f.remaining > 0 AND f.run_id = ??",
                    {run_id, and_named(name)});
}

expected<std::vector<stored_child>>
read_children(const executor& tables, std::string_view run_id,
              std::optional<std::string_view> name) {
  return tables
    .rows("SELECT f.name, c.queue, c.job_table, c.job_id, c.state, "
          "CASE WHEN c.state = 'done' THEN "
            + sql::if_at_most(tables.sql, "c.outcome", max_listed_result)
            + " ELSE c.outcome END, c.fan_out_key, c.ordinal, "
            + sql::byte_size(tables.sql, "c.outcome")
            + " FROM {inbox_fan_outs} AS f JOIN {inbox_children} AS c "
              "ON c.fan_out_key = f.fan_out_key WHERE f.run_id = ?? "
              "ORDER BY f.added_us, f.name, c.ordinal",
          {run_id, and_named(name)})
    .transform([](const std::vector<row>& found) {
      std::vector<stored_child> children(found.size());
      std::ranges::transform(found, children.begin(), to_child);
      return children;
    });
}

expected<std::vector<child_status>>
read_result_page(const executor& tables,
                 std::span<const stored_child> children) {
  std::vector<child_status> page;
  std::vector<value> keys;
  std::map<std::string, std::size_t> places; // by link
  for (std::size_t bytes = 0;
       page.size() < children.size() && bytes < result_page_bytes;) {
    const auto& child = children[page.size()];
    if (const auto link = parse_link(child.link);
        link && child.unread_bytes > 0) {
      keys.insert(keys.end(), {link->first, link->second});
      places[child.link] = page.size();
    }
    bytes += sizeof child + child.unread_bytes;
    page.push_back(child);
  }
  const auto found = select_matching(
    tables, "fan_out_key, ordinal, outcome",
    {.table = "{inbox_children}",
     .condition = "fan_out_key = ? AND ordinal = ?",
     .values = keys});
  if (!found)
    return std::unexpected(found.error());
  if (found->size() != places.size())
    return refuse(errc::interrupted,
                  "the children were deleted while their results were read");
  for (const auto& one : *found)
    set_child_outcome(page[places[text_at(one, 0) + ":" + id_text(one.at(1))]],
                      text_at(one, 2));
  return page;
}

expected<std::vector<child_status>>
read_child_results(const executor& tables,
                   std::span<const stored_child> children) {
  std::vector<child_status> all;
  while (all.size() < children.size()) {
    auto page = read_result_page(tables, children.subspan(all.size()));
    if (!page)
      return page;
    std::ranges::move(*page, std::back_inserter(all));
  }
  return all;
}

expected<std::vector<child_status>>
read_unfinished_children(const executor& tables, std::string_view run_id) {
  return read_children(tables, run_id).transform([](const auto& children) {
    std::vector<child_status> unfinished;
    for (const auto& child : children)
      if (child.state == child_state::unfinished)
        unfinished.push_back(child);
    return unfinished;
  });
}

expected<std::vector<row>> read_child_link(const executor& tables,
                                           std::string_view link) {
  const auto child = parse_link(link);
  if (!child)
    return std::vector<row>{};
  return tables.rows(
    "SELECT f.parent, c.state FROM {inbox_fan_outs} AS f "
    "JOIN {inbox_children} AS c ON c.fan_out_key = f.fan_out_key "
    "WHERE f.fan_out_key = ? AND c.ordinal = ?",
    {child->first, child->second});
}

expected<void> follow_parent(const executor& target, const value& run_id) {
  const auto found = target.rows("SELECT {id} FROM {jobs} WHERE {run_id} = ?",
                                 {run_id});
  if (!found || found->empty())
    return found.transform([](const auto&) {});
  return target.execute(
    "UPDATE {inbox_fan_outs} SET parent = ? WHERE run_id = ?",
    {parent_address(*target.of.queue, value::copy_of(found->front().at(0))),
     run_id});
}

} // namespace store

} // namespace inbox
