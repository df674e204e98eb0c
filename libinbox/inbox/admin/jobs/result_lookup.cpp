#include "inbox/admin/jobs/result_lookup.hpp"

#include "inbox/admin/call.hpp"
#include "inbox/admin/schema/stored_columns.hpp"
#include "inbox/store/jobs/job_results.hpp"

namespace inbox::detail {

namespace {

bool is_outage(const failure& why) {
  return why.is_retryable() || why.is_session_lost();
}

} // namespace

result_lookup::result_lookup(shared_database database,
                             std::shared_ptr<const subscription> queue)
  : database_{std::move(database)},
    queue_{std::move(queue)},
    is_standard_{is_standard_table(queue_->description)},
    is_valid_{queue_->description.has(column_role::result) && check(*queue_)} {}

expected<result_lookup::results>
result_lookup::read(connection& database, std::span<const value> ids) {
  auto found = is_valid_ ? read_together(database, ids) : results{};
  if (!found && is_outage(found.error()))
    return std::move(found).transform_error(naming(*queue_));
  if (!found) { // one malformed id can fail the whole statement
    columns_.reset();
    found = results{};
  }
  admin reader{pool{.to = database_}, database};
  for (const auto& id : ids) {
    if (found->contains(id))
      continue;
    auto job = reader.result(*queue_, id);
    if (!job && (is_outage(job.error()) || job.error().code() == errc::schema))
      return std::unexpected(std::move(job).error());
    found->emplace(id, std::move(job));
  }
  return found;
}

expected<result_lookup::results>
result_lookup::read_together(connection& database, std::span<const value> ids) {
  const auto stored = stored_ids(database, ids);
  const auto rows = stored.and_then([&](const std::vector<value>& keys) {
    return store::read_results({database, database_->speaks(), *queue_}, keys);
  });
  return rows.transform([&](const std::vector<row>& jobs) {
    std::unordered_map<std::string, const row*> by_id;
    for (const auto& job : jobs)
      by_id.emplace(id_text(job.at(0)), &job);
    results found;
    for (std::size_t at = 0; at < ids.size(); ++at) {
      const auto& key = (*stored)[at];
      if (const auto job = by_id.find(id_text(key)); job != by_id.end())
        found.emplace(ids[at],
                      result_in_row(*job->second, queue_->description, false));
      else if (is_standard_id(key)) // that table keeps its dead letters
        found.emplace(ids[at], missing_job(*queue_, ids[at]));
    }
    return found;
  });
}

/// An id that does not fit the column becomes NULL, which matches no job.
expected<std::vector<value>>
result_lookup::stored_ids(connection& database, std::span<const value> ids) {
  std::vector<value> stored{ids.begin(), ids.end()};
  for (auto& id : stored) {
    if (is_standard_id(id))
      continue;
    if (!columns_)
      columns_ = read_stored_columns(database, *queue_);
    if (!*columns_)
      return std::unexpected(std::exchange(columns_, {})->error());
    const auto typed = typed_ids({&id, 1}, *columns_, *queue_);
    id = typed ? typed->front() : value{};
  }
  return stored;
}

} // namespace inbox::detail
