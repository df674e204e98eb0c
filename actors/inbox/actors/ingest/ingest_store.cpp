#include "inbox/actors/ingest/ingest_store.hpp"

#include "inbox/transport/ingested_job.hpp"

namespace inbox::actors {

expected<void> ingest_store::prepare(connection& link) const {
  const auto& target = queue_.description;
  auto prepared = target.has(column_role::payload)
                    ? link.examine(queue_, target.name()).transform([](auto&&) {
                      })
                    : refuse(errc::missing_role,
                             "messages are copied into the payload column, and "
                             "the table has none; describe one");
  return prepared.and_then([&] { return ids_.create(link); })
    .transform_error([&](failure why) {
      return std::move(why)
        .in_subscription(queue_.name)
        .on_table(target.name().qualified());
    });
}

expected<std::size_t>
ingest_store::store(connection& link,
                    std::span<const outgoing> messages) const {
  std::vector<std::string> keys;
  keys.reserve(messages.size());
  for (const auto& message : messages)
    keys.push_back(ingest_key(message));
  auto seen = ids_.find(link, keys);
  if (!seen)
    return std::unexpected(std::move(seen.error()));
  std::vector<std::string> new_keys;
  std::vector<new_row> jobs;
  for (std::size_t at = 0; at < messages.size(); ++at) {
    if (!keys[at].empty() && !seen->insert(keys[at]).second)
      continue;
    if (!keys[at].empty())
      new_keys.push_back(keys[at]);
    jobs.push_back(ingested_job(messages[at], queue_.description));
  }
  if (jobs.empty())
    return 0;
  const auto now = writer_->now();
  return writer_
    ->write_on(link, queue_, rows_of(queue_, jobs, now),
               [&](connection& open) { return ids_.add(open, new_keys, now); })
    .transform([](const std::vector<row_id>& ids) { return ids.size(); });
}

} // namespace inbox::actors
