#include "inbox/commit/workflows/fan_out.hpp"

#include <algorithm>

#include "inbox/statements/insertion.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox {

namespace {

expected<void> require_role(const subscription& queue, column_role role,
                            const std::string& purpose) {
  if (queue.description.has(role))
    return {};
  return std::unexpected(failure{
    errc::missing_role,
    purpose + " needs a column with the role " + std::string{to_string(role)}}
                           .in_subscription(queue.name)
                           .on_table(queue.description.name().qualified()));
}

expected<void> check_children_of(const table& parents,
                                 const child_jobs& children) {
  const auto& jobs = children.queue.description;
  if (jobs.name().schema() != parents.name().schema())
    return refuse(errc::invalid_setting,
                  "the tables " + parents.name().qualified() + " and "
                    + jobs.name().qualified()
                    + " must name the same schema, or none, to hold a parent "
                      "and its children");
  if (jobs.has_custom(event::insert))
    return refuse(errc::invalid_setting,
                  "children cannot be added by the custom insert of table "
                    + jobs.name().qualified());
  if (std::ranges::any_of(children.jobs, [](const new_row& job) {
        return job.unique_key || job.request_key;
      }))
    return refuse(
      errc::invalid_setting,
      "a child cannot have a unique key or a request key, because a "
      "job has one parent only; remove the key");
  return require_role(children.queue, column_role::parent, "a child job");
}

/// @returns the number of children.
expected<std::size_t> check_fan_out(const subscription& queue,
                                    std::span<const child_jobs> children) {
  const std::string purpose = "a job that waits for children";
  auto valid = require_role(queue, column_role::run_id, purpose).and_then([&] {
    return require_role(queue, column_role::retry_after, purpose);
  });
  std::size_t count = 0;
  for (const auto& some : children) {
    count += some.jobs.size();
    if (valid)
      valid = check_children_of(queue.description, some);
  }
  if (count > max_children)
    return refuse(errc::invalid_setting,
                  std::to_string(count) + " children are more than the limit "
                    + "of " + std::to_string(max_children)
                    + "; give each child more work");
  return valid.transform([count] { return count; });
}

bool has_child_with_key(const subscription& queue, const child_jobs& children,
                        const std::string& key) {
  const auto& jobs = queue.description;
  return children.queue.description.name() == jobs.name()
         && std::ranges::any_of(children.jobs, [&](const new_row& job) {
              return job.partition_key == key
                     && (!jobs.has(column_role::group)
                         || job.group.value_or(children.queue.group())
                              == queue.group());
            });
}

expected<void> check_not_held_back(write_batch& batch, const value& parent_id,
                                   std::span<const child_jobs> children) {
  return store::read_held_back_key(batch.tables(), parent_id)
    .and_then([&](const std::optional<std::string>& key) -> expected<void> {
      for (const auto& some : children)
        if (key && has_child_with_key(batch.queue, some, *key))
          return refuse(errc::invalid_setting,
                        "the queue is ordered by key, so a child with its "
                        "parent's key would never run; give the child another "
                        "key or queue");
      return {};
    });
}

/// Gives the last row of `row` a value for its parent column.
void put_link(std::uint16_t column, std::string link, row_values& row) {
  const auto at = std::ranges::lower_bound(row.columns, column);
  const auto place = row.values.end() - (row.columns.end() - at);
  if (at != row.columns.end() && *at == column) {
    *place = std::move(link);
    return;
  }
  row.values.emplace(place, std::move(link));
  row.columns.insert(at, column);
}

/// @param first the ordinal of the first of these children.
expected<std::vector<row_id>> insert_child_jobs(write_batch& batch,
                                                const child_jobs& children,
                                                const std::string& key,
                                                std::size_t first) {
  const auto& jobs = children.queue.description;
  const auto column = static_cast<std::uint16_t>(
    jobs.position(column_role::parent).value_or(0));
  auto rows = rows_of(children.queue, children.jobs, batch.now);
  rows.at = [&, plain = rows.at](std::size_t at, row_values& row) {
    return plain(at, row).transform(
      [&] { put_link(column, key + ":" + std::to_string(first + at), row); });
  };
  std::vector<row_id> ids;
  const auto run_insert = [&](const insertion& insert) {
    return run(batch.database, insert).transform([&ids](const auto& added) {
      ids.insert(ids.end(), added.begin(), added.end());
    });
  };
  return insertions{batch.sql, jobs, run_insert}.add(rows).transform(
    [&ids] { return std::move(ids); });
}

} // namespace

expected<void> add_children(write_batch& batch, const fan_out& parent,
                            std::span<const child_jobs> children) {
  const auto key = store::new_run_id();
  auto done = check_fan_out(batch.queue, children).and_then([&](auto count) {
    return check_not_held_back(batch, parent.parent_id, children).and_then([&] {
      return store::insert_fan_out(batch, parent, key, count);
    });
  });
  std::size_t first = 0;
  for (const auto& some : children) {
    if (done && !some.jobs.empty())
      done = insert_child_jobs(batch, some, key, first)
               .and_then([&](const std::vector<row_id>& ids) {
                 return store::insert_children(batch, some, ids, key, first);
               });
    first += some.jobs.size();
  }
  return done;
}

} // namespace inbox
