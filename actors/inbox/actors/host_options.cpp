#include "inbox/actors/host_options.hpp"

#include <algorithm>
#include <locale>

#include <caf/config_option_adder.hpp>

#include "inbox/actors/message.hpp"
#include "inbox/settings/queue.hpp"

namespace inbox {

namespace {

std::string option_key(std::string queue) {
  const auto is_special = [](char c) {
    return c != '-' && !std::isalnum(c, std::locale::classic());
  };
  std::ranges::replace_if(queue, is_special, '_');
  return queue;
}

void add_queue_options(caf::config_option_set& options,
                       const std::string& category) {
  caf::config_option_adder{options, category}
    .add<std::int64_t>("workers", "jobs that run at once")
    .add<std::int64_t>("prefetch", "most jobs that are claimed ahead")
    .add<std::int64_t>("max_attempts", "attempts before a job is dead")
    .add<std::int64_t>("most_at_once", "concurrency limit for each key")
    .add<std::int64_t>("most_a_minute", "rate limit for each key")
    .add<bool>("ordered_by_key", "run the jobs of a key in order")
    .add<bool>("fair_by_key", "let the keys take turns")
    .add<caf::timespan>("timeout", "longest run time of a job")
    .add<caf::timespan>("lease", "time until a crashed worker's job returns")
    .add<caf::timespan>("poll_interval", "time between polls of an idle queue")
    .add<caf::timespan>("drain_timeout", "time for running jobs at shutdown")
    .add<caf::timespan>("keep_finished", "time until a done job is deleted");
}

settings::node to_settings_node(const caf::config_value& option) {
  using caf::get_if;
  const auto* data = &option.get_data();
  if (const auto* text = get_if<std::string>(data))
    return {.held = *text};
  if (const auto* integer = get_if<std::int64_t>(data))
    return {.held = *integer};
  if (const auto* real = get_if<double>(data))
    return {.held = *real};
  if (const auto* flag = get_if<bool>(data))
    return {.held = *flag};
  if (const auto* span = get_if<caf::timespan>(data))
    return {.held = to_string(std::chrono::ceil<duration>(*span))};
  const auto* group = get_if<caf::settings>(data);
  if (!group)
    return {.held = settings::node::list{}}; // which every key refuses
  settings::node::members members;
  for (const auto& [key, member] : *group)
    members.push_back({.key = key, .value = to_settings_node(member)});
  return {.held = std::move(members)};
}

/// Reads a group of options by the rules of inboxctl's configuration file.
template <class Read>
auto read_option_group(const caf::actor_system_config& config,
                       const std::string& name, const Read& read) {
  const std::string source = "CAF's configuration";
  const auto* group = caf::get_if(&config.content, name);
  const auto tree = to_settings_node(
    group ? *group : caf::config_value{caf::settings{}});
  settings::section section{source, name, tree};
  auto result = read(section);
  return section.finish().map([&result] { return std::move(result); });
}

} // namespace

host_options::host_options(caf::actor_system_config& config,
                           caf::config_option_set& options,
                           std::vector<std::string> queues)
  : config_{&config}, queue_keys_{std::move(queues)} {
  configure(config);
  caf::config_option_adder{options, "inbox"}
    .add<std::string>("url", "postgres://..., mysql://... or sqlite:FILE")
    .add<std::string>("password_file", "is read for each new connection")
    .add<std::int64_t>("pool", "most connections")
    .add<bool>("listen_notify", "Postgres: wake other processes by NOTIFY")
    .add<bool>("prepared_statements", "Postgres: false behind PgBouncer")
    .add<bool>("wal", "SQLite: switch the file to WAL");
  for (auto& key : queue_keys_) {
    key = option_key(key);
    add_queue_options(options, "inbox.queue." + key);
  }
}

expected<database_settings> host_options::database() const {
  return read_option_group(*config_, "inbox", [this](settings::section& group) {
    auto database = settings::read_database_keys(group);
    if (auto queues = group.inner("queue")) {
      for (const auto& key : queue_keys_)
        (void)queues->inner(key); // any other is misspelled
      group.take(queues->finish());
    }
    if (database.url.empty())
      group.refuse("url", "no database is set; pass --inbox.url=URL");
    return database;
  });
}

expected<subscription_settings>
host_options::queue(const std::string& name,
                    subscription_settings defaults) const {
  const auto key = option_key(name);
  if (std::ranges::count(queue_keys_, key) != 1)
    return refuse(errc::unknown_queue,
                  "the options inbox.queue." + key
                    + " need exactly one queue in the list of host_options");
  return read_option_group(
    *config_, "inbox.queue." + key, [&defaults](settings::section& group) {
      // A program may have a policy that no file can express.
      const auto policy = defaults.on_failure;
      const bool keeps_policy = !group.has("on_failure")
                                && !group.has("backoff");
      if (keeps_policy)
        defaults.on_failure = drop_it;
      auto read = settings::read_settings(group, std::move(defaults));
      if (keeps_policy)
        read.on_failure = policy;
      return read;
    });
}

} // namespace inbox
