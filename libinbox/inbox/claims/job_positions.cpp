#include "inbox/claims/job_positions.hpp"

#include <algorithm>
#include <numeric>

#include "inbox/table/detail/cells.hpp"

namespace inbox::claims {

namespace {

value_view cell_or_null(const row_set& rows, std::size_t row,
                        std::optional<std::size_t> column) {
  return column && *column < rows.columns().size() ? rows.at(row, *column)
                                                   : value_view{};
}

turn_position position_at(const row_set& rows, std::size_t row,
                          const position_columns& columns) {
  return position_of(cell_or_null(rows, row, columns.priority),
                     cell_or_null(rows, row, columns.due),
                     cell_or_null(rows, row, columns.id));
}

} // namespace

position_columns position_columns::of_claim(const table& jobs) {
  return {.key = jobs.position(column_role::partition_key),
          .priority = jobs.position(column_role::priority),
          .due = jobs.position(column_role::retry_after),
          .id = jobs.position(column_role::id)};
}

position_columns position_columns::of_scan(const table& jobs) {
  std::size_t count = 0;
  const auto next_if = [&](column_role role) {
    return jobs.has(role) ? std::optional{count++} : std::nullopt;
  };
  return {.key = next_if(column_role::partition_key),
          .priority = next_if(column_role::priority),
          .due = next_if(column_role::retry_after),
          .id = next_if(column_role::id)};
}

turn_position position_of(value_view priority, value_view due, value_view id) {
  return {.priority = priority.as_integer().value_or(0),
          .due = time_in(due).value_or(time_point::min()),
          .id = id.as_integer().value_or(0)};
}

std::vector<key_jobs> group_by_key(const row_set& rows,
                                   const position_columns& columns) {
  std::vector<key_jobs> keys;
  std::unordered_map<value_view, std::size_t, value_hash> places;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const auto key = cell_or_null(rows, at, columns.key);
    const auto [place, is_new] = places.try_emplace(key, keys.size());
    if (is_new)
      keys.push_back({.key = value::copy_of(key)});
    keys[place->second].jobs.push_back(position_at(rows, at, columns));
  }
  return keys;
}

std::vector<std::size_t> in_claim_order(const row_set& rows,
                                        const table& jobs) {
  const auto columns = position_columns::of_claim(jobs);
  std::vector<std::size_t> order(rows.size());
  std::ranges::iota(order, 0);
  std::ranges::stable_sort(order, {}, [&](std::size_t row) {
    return position_at(rows, row, columns);
  });
  return order;
}

std::size_t count_overtaking(const row_set& rows, const table& jobs,
                             std::span<const key_turn> turns) {
  const auto meant
    = std::ranges::max(turns, {}, &key_turn::last_priority).last_priority;
  const auto column = jobs.position(column_role::priority);
  std::size_t count = 0;
  for (std::size_t at = 0; meant && at < rows.size(); ++at)
    count += cell_or_null(rows, at, column).as_integer() > meant ? 1 : 0;
  return count;
}

void describe_jobs(const row_set& rows, const position_columns& columns,
                   const claim_policy::settings& policy, claim_report& report) {
  if (policy.turns)
    report.keys = group_by_key(rows, columns);
  for (std::size_t at = 0; policy.has_marks && at < rows.size(); ++at) {
    const auto id = cell_or_null(rows, at, columns.id).as_integer();
    report.highest_id = std::max(report.highest_id, id.value_or(lowest_id));
    const auto priority = cell_or_null(rows, at, columns.priority).as_integer();
    if (priority && report.priorities.size() < claim_start::max_marks)
      report.priorities.insert(*priority);
  }
}

} // namespace inbox::claims
