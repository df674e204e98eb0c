#include "inbox/settings.hpp"

#include <algorithm>
#include <cstdlib>
#include <system_error>
#include <utility>

#include "inbox/settings/ingest.hpp"
#include "inbox/settings/queue.hpp"
#include "inbox/settings/schedule.hpp"
#include "inbox/settings/section.hpp"
#include "inbox/settings/standard.hpp"
#include "inbox/table/routes.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/detail/small_file.hpp"

namespace inbox {

namespace {

database_settings read_database(settings::section& root) {
  database_settings database;
  auto in = root.inner("database");
  if (!in)
    return database;
  database = settings::read_database_keys(*in);
  root.take(in->finish());
  return database;
}

/// Reads each section under `key`, such as [queue.NAME] under "queue".
template <class Read>
auto read_each(settings::section& root, std::string_view key, Read read) {
  std::vector<
    typename std::invoke_result_t<Read, settings::section&>::value_type>
    all;
  auto in = root.inner(key);
  if (!in)
    return all;
  for (auto& one : in->sections()) {
    auto made = read(one);
    if (made)
      all.push_back(std::move(*made));
    else
      root.take(std::unexpected(std::move(made).error()));
  }
  root.take(in->finish());
  return all;
}

std::vector<route_settings> read_routes(settings::section& root,
                                        configuration& with) {
  std::vector<route_settings> routes;
  auto in = root.inner("routes");
  if (!in)
    return routes;
  for (const auto name : in->keys()) {
    auto& route = routes.emplace_back(route_settings{std::string{name}, {}});
    in->read(name, route.queue);
    if (!with.declare(route.queue))
      in->refuse(name,
                 "\"" + route.name + "\" is routed to the queue \""
                   + route.queue
                   + "\", which the file does not describe; add a section "
                     "[queue."
                   + route.queue + "], or name another queue",
                 errc::unknown_queue);
  }
  root.take(in->finish());
  return routes;
}

expected<std::string> contents(const std::filesystem::path& file) {
  const auto refused = [&file](const std::string& why) {
    return refuse(errc::invalid_config, file.string()
                                          + ": cannot be read: " + why
                                          + "; name the configuration file");
  };
  std::error_code unknown;
  if (std::filesystem::is_directory(file, unknown))
    return refused("it is a folder");
  auto bytes = detail::read_small_file(file.string());
  if (!bytes)
    return refused(bytes.error().message());
  return bytes;
}

} // namespace

database_settings settings::read_database_keys(section& in) {
  database_settings database;
  in.read("url", database.url);
  in.read("pool", database.pool, 2);
  in.read("listen_notify", database.listen_notify);
  in.read("prepared_statements", database.prepared_statements);
  in.read("wal", database.wal);
  std::optional<std::string> password_file;
  in.read("password_file", password_file);
  if (password_file)
    database.password = password_from_file(*password_file);
  database.where = in.where("url");
  return database;
}

std::filesystem::path configuration::folder() const {
  return std::filesystem::path{file}.parent_path();
}

const queue_settings*
configuration::find(std::string_view queue) const noexcept {
  const auto at = std::find_if(
    queues.begin(), queues.end(),
    [queue](const queue_settings& q) { return q.queue.name == queue; });
  return at == queues.end() ? nullptr : &*at;
}

expected<void> configuration::declare(const std::string& queue) {
  if (find(queue))
    return {};
  if (!standard)
    return refuse(errc::unknown_queue,
                  file
                    + ": has no section [standard_table]; add one, or "
                      "describe the queue's table in a section [queue.NAME]");
  return standard_queue(queue).transform([&](const subscription&) {
    queues.emplace_back(*standard).queue.name = queue;
  });
}

const queue_settings*
configuration::find_route(std::string_view message) const {
  inbox::routes<std::string> all;
  for (const auto& r : routes)
    all.add(r.name, r.queue);
  const auto* queue = all.find(message);
  return queue ? find(*queue) : nullptr;
}

std::optional<std::string> process_environment(const std::string& name) {
  const auto* value = std::getenv(name.c_str());
  return value ? std::optional<std::string>{value} : std::nullopt;
}

expected<configuration>
read_configuration(const std::filesystem::path& file,
                   const environment_lookup& variables) {
  return contents(file).and_then([&](const std::string& text) {
    return parse_configuration(text, file.string(), variables);
  });
}

expected<configuration>
parse_configuration(std::string_view text, std::string file,
                    const environment_lookup& variables) {
  const auto tree = settings::parse_tree(text, file, variables);
  if (!tree)
    return std::unexpected(tree.error());
  configuration made{std::move(file), {}, {}, {}, {}, {}};
  settings::section root{made.file, {}, *tree};
  made.database = read_database(root);
  made.standard = settings::read_standard_table(root);
  made.queues = read_each(root, "queue", [&made](settings::section& in) {
    return settings::read_queue(in, made.standard ? &*made.standard : nullptr);
  });
  made.outboxes = read_each(root, "outbox", settings::read_outbox);
  made.routes = read_routes(root, made);
  made.schedules = read_each(root, "schedule", [&made](settings::section& in) {
    return settings::read_schedule(in, made);
  });
  // One by one, because each is compared with those before it.
  read_each(root, "ingest", [&made](settings::section& in) {
    return settings::read_ingest(in, made).transform(
      [&made](auto one) { return made.ingests.emplace_back(std::move(one)); });
  });
  if (auto read = root.finish(); !read)
    return std::unexpected(std::move(read).error());
  return made;
}

expected<subscription> list_columns(const queue_settings& queue,
                                    std::span<const table_column> found) {
  auto spec = queue.declared;
  for (const auto& c : found)
    if (!std::ranges::contains(spec.columns, c.name, &table_column::name))
      spec.columns.push_back({c.name, column_role::data, c.generated, c.type});
  auto described = table::make(std::move(spec));
  if (!described)
    return std::unexpected(
      std::move(described).error().in_subscription(queue.queue.name));
  auto full = queue.queue;
  full.description = std::move(*described);
  return full;
}

} // namespace inbox
