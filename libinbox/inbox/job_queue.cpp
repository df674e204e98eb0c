#include "inbox/job_queue.hpp"

#include "inbox/commit/follow_ups.hpp"

namespace inbox::detail {

expected<subscription> with_settings(const expected<subscription>& queue,
                                     subscription_settings&& settings) {
  if (!queue)
    return queue;
  return standard_queue(queue->name, std::move(settings),
                        queue->description.name().qualified());
}

expected<new_row> to_job_row(const expected<subscription>& queue,
                             expected<std::string>&& payload,
                             const job_options& options) {
  if (!queue)
    return std::unexpected(queue.error());
  if (!payload)
    return std::unexpected(std::move(payload).error());
  if (const auto& key = options.request_key;
      key && (key->size() > 190 || key->find('\n') != std::string::npos))
    return refuse(errc::invalid_setting,
                  "a job's request key must be one line of at most 190 bytes");
  return new_row{.payload = std::move(*payload),
                 .headers = options.headers,
                 .delay = options.delay,
                 .priority = options.priority,
                 .partition_key = options.partition_key,
                 .unique_key = options.unique_key,
                 .on_duplicate = options.on_duplicate,
                 .longest_wait = options.longest_wait,
                 .expires = options.expires,
                 .run_at = options.run_at,
                 .request_key = options.request_key};
}

void number_request_keys(std::span<new_row> rows) {
  for (std::size_t at = 1; at < rows.size(); ++at)
    if (auto& key = rows[at].request_key)
      *key += '\n' + std::to_string(at);
}

expected<row_id> only_id(expected<std::vector<row_id>>&& ids) {
  if (!ids)
    return std::unexpected(std::move(ids).error());
  return std::move(ids->front());
}

void add_follow_up(outcome& answer, const expected<subscription>& queue,
                   expected<new_row>&& job) {
  if (!job)
    return follow_up_codec::fail(answer, job.error().message());
  job->group = queue->name;
  follow_up_codec::add(
    answer, follow_up_job{.table = queue->description.name().qualified(),
                          .row = std::move(*job)});
}

} // namespace inbox::detail
