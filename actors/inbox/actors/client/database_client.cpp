#include "inbox/actors/client/database_client.hpp"

#include "inbox/actors/notify/handle_signal.hpp"

namespace inbox::actors {

expected<std::shared_ptr<database_client>>
database_client::of(const pool& source, const std::string& shard) {
  if (!source.to)
    return std::unexpected(source.to.error());
  using pool_key
    = std::tuple<const database*, std::optional<bool>, std::string>;
  static std::mutex mutex;
  static std::map<pool_key, std::weak_ptr<database_client>> clients;
  const std::lock_guard lock{mutex};
  std::erase_if(clients, [](const auto& one) { return one.second.expired(); });
  auto& known = clients[{source.to->get(), source.listen_notify, shard}];
  auto client = known.lock();
  if (!client || client->is_broken_)
    known = client = std::make_shared<database_client>(source);
  return client;
}

database_client::database_client(const pool& source)
  : writer_{system_.get(), open_writer(source), death_sink()},
    results_{system_.get(), *source.to, death_sink()} {}

database_client::~database_client() {
  writer_.close();
  writer_.jobs().finish_notifying();
  connections_->close();
}

std::shared_ptr<const job_writer>
database_client::open_writer(const pool& source) {
  const auto& target = *source.to;
  connections_->open(
    system_.get(),
    {.database = target,
     .book = {.size = target->has_one_writer() ? 1U : 3U, .backoff_cap = 500ms},
     .on_death = death_sink()});
  auto jobs = std::make_shared<job_writer>(target, connections_, host_now,
                                           added_by_handles());
  jobs->start_notifying({.source = source, .log = log_to_stderr});
  return jobs;
}

failure_sink database_client::death_sink() {
  return [this](const failure& why) {
    is_broken_ = true;
    deaths_.notify(why);
  };
}

} // namespace inbox::actors
