#include "inbox/actors/host_options.hpp"

#include <algorithm>
#include <array>
#include <locale>
#include <span>

#include <caf/config_option_adder.hpp>

#include "inbox/actors/message.hpp"
#include "inbox/actors/runtime/option_group.hpp"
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

struct flag {
  std::string_view name;
  std::string_view help;
};

constexpr std::array<flag, 3> database_flags{{
  {.name = "listen_notify", .help = "Postgres: wake other processes by NOTIFY"},
  {.name = "prepared_statements",
   .help = "Postgres: turn off behind PgBouncer"},
  {.name = "wal", .help = "SQLite: switch the file to WAL"},
}};

constexpr std::array<flag, 2> queue_flags{{
  {.name = "ordered_by_key", .help = "run the jobs of a key in order"},
  {.name = "fair_by_key", .help = "let the keys take turns"},
}};

/// A flag of CAF 0.17 takes no value, so a second flag has to turn it off.
std::string opposite(const flag& of) {
  return "no_" + std::string{of.name};
}

void add_flags(caf::config_option_set& options, const std::string& category,
               std::span<const flag> flags) {
  for (const auto& each : flags) {
    const std::string name{each.name};
    caf::config_option_adder{options, category}
      .add<bool>(name, std::string{each.help})
      .add<bool>(opposite(each), "turn off " + name);
  }
}

void add_queue_options(caf::config_option_set& options,
                       const std::string& category) {
  caf::config_option_adder{options, category}
    .add<std::int64_t>("workers", "jobs that run at once")
    .add<std::int64_t>("prefetch", "most jobs that are claimed ahead")
    .add<std::int64_t>("max_attempts", "attempts before a job is dead")
    .add<std::int64_t>("most_at_once", "concurrency limit for each key")
    .add<std::int64_t>("most_a_minute", "rate limit for each key")
    .add<caf::timespan>("timeout", "longest run time of a job")
    .add<caf::timespan>("lease", "time until a crashed worker's job returns")
    .add<caf::timespan>("poll_interval", "time between polls of an idle queue")
    .add<caf::timespan>("drain_timeout", "time for running jobs at shutdown")
    .add<caf::timespan>("keep_finished", "time until a done job is deleted");
  add_flags(options, category, queue_flags);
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

/// Replaces each `no_NAME = true` by `NAME = false`.
void apply_opposites(settings::node::members& group,
                     std::span<const flag> flags) {
  for (const auto& each : flags) {
    const auto found = std::ranges::find(group, opposite(each),
                                         &settings::node::member::key);
    if (found == group.end()
        || !std::holds_alternative<bool>(found->value.held))
      continue;
    const bool turns_off = std::get<bool>(found->value.held);
    group.erase(found);
    if (!turns_off)
      continue;
    std::erase_if(
      group, [&each](const auto& option) { return option.key == each.name; });
    group.push_back({.key = std::string{each.name}, .value = {.held = false}});
  }
}

/// Reads a group of options by the rules of inboxctl's configuration file.
template <class Read>
auto read_option_group(const caf::actor_system_config& config,
                       const std::string& name, std::span<const flag> flags,
                       const Read& read) {
  const std::string source = "CAF's configuration";
  auto tree = detail::option_group(config, name);
  if (auto* members = std::get_if<settings::node::members>(&tree.held))
    apply_opposites(*members, flags);
  settings::section section{source, name, tree};
  auto result = read(section);
  return section.finish().transform([&result] { return std::move(result); });
}

} // namespace

settings::node detail::option_group(const caf::actor_system_config& config,
                                    const std::string& name) {
  const auto* group = caf::get_if(&config.content, name);
  return to_settings_node(group ? *group : caf::config_value{caf::settings{}});
}

host_options::host_options(caf::actor_system_config& config,
                           caf::config_option_set& options,
                           std::vector<std::string> queues)
  : config_{&config}, queue_keys_{std::move(queues)} {
  configure(config);
  caf::config_option_adder{options, "inbox"}
    .add<std::string>("url", "postgres://..., mysql://... or sqlite:FILE")
    .add<std::string>("password_file", "is read for each new connection")
    .add<std::int64_t>("pool", "most connections");
  add_flags(options, "inbox", database_flags);
  for (auto& key : queue_keys_) {
    key = option_key(key);
    add_queue_options(options, "inbox.queue." + key);
  }
}

expected<database_settings> host_options::database() const {
  return read_option_group(
    *config_, "inbox", database_flags, [this](settings::section& group) {
      auto database = settings::read_database_keys(group);
      if (auto queues = group.inner("queue")) {
        for (const auto& key : queue_keys_)
          (void)queues->inner(key); // any other is misspelled
        group.take(queues->finish());
      }
      (void)group.inner("nodes"); // see node_options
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
  return read_option_group(*config_, "inbox.queue." + key, queue_flags,
                           [&defaults](settings::section& group) {
                             // A program may have a policy that no file can
                             // express.
                             const auto policy = defaults.on_failure;
                             const bool keeps_policy = !group.has("on_failure")
                                                       && !group.has("backoff");
                             if (keeps_policy)
                               defaults.on_failure = drop_it;
                             auto read = settings::read_settings(
                               group, std::move(defaults));
                             if (keeps_policy)
                               read.on_failure = policy;
                             return read;
                           });
}

} // namespace inbox
