#include "inbox/store/control/processes.hpp"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "inbox/values/detail/json_depth.hpp"

namespace inbox::store {

namespace {

std::int64_t to_microseconds(time_point at) {
  return at.time_since_epoch() / std::chrono::microseconds{1};
}

time_point from_microseconds(std::int64_t count) {
  return time_point{std::chrono::microseconds{count}};
}

nlohmann::json capacity_json(const queue_capacity& capacity) {
  return {{"jobs", capacity.jobs},
          {"most_at_once", capacity.most_at_once},
          {"most_a_minute", capacity.most_a_minute},
          {"ordered", capacity.is_ordered},
          {"limited_keys", capacity.limited_keys},
          {"saturated", capacity.is_saturated}};
}

std::optional<queue_capacity> stored_capacity(const nlohmann::json& queue) {
  if (!queue.contains("capacity"))
    return std::nullopt;
  const auto& stored = queue.at("capacity");
  return queue_capacity{.jobs = stored.at("jobs"),
                        .most_at_once = stored.at("most_at_once"),
                        .most_a_minute = stored.at("most_a_minute"),
                        .is_ordered = stored.at("ordered"),
                        .limited_keys = stored.at("limited_keys"),
                        .is_saturated = stored.at("saturated")};
}

nlohmann::json activity_json(const actor_activity& activity) {
  auto hanging = nlohmann::json::array();
  for (const auto& message : activity.hanging)
    hanging.push_back({{"key", message.key},
                       {"job", message.job},
                       {"name", message.name},
                       {"number", message.number},
                       {"request_key", message.request_key},
                       {"running_for", message.running_for.count()}});
  return {{"rate", activity.messages_per_second},
          {"busiest", activity.busiest},
          {"hanging", std::move(hanging)}};
}

actor_activity stored_activity(const nlohmann::json& queue) {
  if (!queue.contains("actors"))
    return {};
  const auto& stored = queue.at("actors");
  actor_activity activity{.messages_per_second = stored.at("rate"),
                          .busiest = stored.at("busiest")};
  for (const auto& message : stored.at("hanging"))
    activity.hanging.push_back(
      {.key = message.at("key"),
       .job = message.at("job"),
       .name = message.at("name"),
       .number = message.at("number"),
       .request_key = message.at("request_key"),
       .running_for = duration{message.at("running_for").get<std::int64_t>()}});
  return activity;
}

std::string status_json(const process_status& process,
                        std::span<const std::string> marks) {
  auto queues = nlohmann::json::array();
  for (const auto& [table, group, nodes, capacity, actors, holds_actors] :
       process.queues) {
    queues.push_back({{"table", table}, {"group", group}, {"nodes", nodes}});
    if (capacity)
      queues.back()["capacity"] = capacity_json(*capacity);
    if (!actors.busiest.empty() || !actors.hanging.empty())
      queues.back()["actors"] = activity_json(actors);
    if (holds_actors)
      queues.back()["holds_actors"] = true;
    if (const auto at = queues.size() - 1;
        at < marks.size() && !marks[at].empty())
      queues.back()["code_waits"] = marks[at];
  }
  return nlohmann::json{{"host", process.host},
                        {"pid", process.pid},
                        {"version", process.version},
                        {"started_at", to_microseconds(process.started_at)},
                        {"queues", std::move(queues)},
                        {"schedules", process.schedules}}
    .dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

/// Nothing for a row that this version cannot read.
/// @param marks gets one for each queue.
std::optional<process_status> read_status(const row& stored,
                                          std::vector<std::string>& marks) {
  const auto text = text_at(stored, 2);
  if (detail::is_json_too_deep(text))
    return std::nullopt;
  try {
    const auto status = nlohmann::json::parse(text);
    process_status process{
      .id = text_at(stored, 0),
      .host = status.at("host"),
      .pid = status.at("pid"),
      .version = status.at("version"),
      .started_at = from_microseconds(status.at("started_at")),
      .seen_at = from_microseconds(stored.at(1).as_integer().value_or(0)),
      .schedules = status.at("schedules")};
    for (const auto& queue : status.at("queues")) {
      marks.push_back(queue.value("code_waits", ""));
      process.queues.push_back(
        {.table = queue.at("table"),
         .group = queue.at("group"),
         .nodes = queue.at("nodes"),
         .capacity = stored_capacity(queue),
         .actors = stored_activity(queue),
         .holds_actors = queue.value("holds_actors", false)});
    }
    return process;
  } catch (const nlohmann::json::exception&) {
    return std::nullopt;
  }
}

} // namespace

queue_capacity capacity_of(const subscription& queue, const pool& connections) {
  const auto& settings = queue.settings;
  auto workers = settings.workers;
  // Such a worker needs a connection, and the pool keeps one free.
  if (queue.keeps_session())
    workers = std::min(workers, std::max(connections.size, 2U) - 1);
  return {.jobs = std::uint64_t{workers} * settings.batch,
          .most_at_once = settings.most_at_once.value_or(0),
          .most_a_minute = settings.most_a_minute.value_or(0),
          .is_ordered = settings.ordered_by_key || queue.description.is_fifo()};
}

expected<void> write_heartbeat(const executor& tables,
                               const process_status& process,
                               std::span<const std::string> marks) {
  return write_process_row(tables, process.id, status_json(process, marks));
}

expected<std::set<std::string>> read_code_wait_marks(const executor& tables) {
  const auto rows = tables.rows(
    "SELECT id, seen_at, status FROM {inbox_processes}");
  if (!rows)
    return std::unexpected(rows.error());
  const auto served = as_served(*tables.of.queue);
  std::set<std::string> found;
  for (const auto& stored : *rows) {
    std::vector<std::string> marks;
    const auto process = read_status(stored, marks).value_or(process_status{});
    for (std::size_t at = 0; at < process.queues.size(); ++at)
      if (process.queues[at].table == served.table
          && process.queues[at].group == served.group)
        found.insert(marks[at]);
  }
  return found;
}

expected<void> write_process_row(const executor& tables, const std::string& id,
                                 const std::string& status) {
  return tables.database.clock().and_then([&](time_point now) {
    const auto is_known = tables.any(
      "UPDATE {inbox_processes} SET seen_at = ?, status = ? WHERE id = ?",
      {to_microseconds(now), status, id});
    if (is_known != false)
      return is_known.transform([](bool) {});
    return tables
      .execute(
        "INSERT INTO {inbox_processes} (id, seen_at, status) VALUES (?, ?, ?)",
        {id, to_microseconds(now), status})
      .and_then([&] { return delete_old_heartbeats(tables); });
  });
}

expected<void> delete_old_heartbeats(const executor& tables) {
  return tables.database.clock().and_then([&tables](time_point now) {
    return tables.execute("DELETE FROM {inbox_processes} WHERE seen_at < ?",
                          {to_microseconds(now - heartbeat_lifetime)});
  });
}

/// A row that its process has written since is left alone.
expected<void> forget_actor(const executor& tables, const std::string& key) {
  const auto rows = tables.rows(
    "SELECT id, seen_at, status FROM {inbox_processes}");
  if (!rows)
    return std::unexpected(rows.error());
  const auto served = as_served(*tables.of.queue);
  expected<void> done;
  for (const auto& stored : *rows) {
    std::vector<std::string> marks;
    auto process = read_status(stored, marks).value_or(process_status{});
    bool has_key = false;
    for (auto& queue : process.queues) {
      if (queue.table != served.table || queue.group != served.group)
        continue;
      has_key |= queue.actors.busiest.erase(key) > 0;
      for (auto& message : queue.actors.hanging)
        if (message.key == key) {
          message.key = message.request_key = "";
          has_key = true;
        }
    }
    if (done && has_key)
      done = tables.execute(
        "UPDATE {inbox_processes} SET status = ? WHERE id = ? AND seen_at = ?",
        {status_json(process, marks), process.id,
         to_microseconds(process.seen_at)});
  }
  return done;
}

expected<void> delete_heartbeat(const executor& tables, const std::string& id) {
  return tables.execute("DELETE FROM {inbox_processes} WHERE id = ?", {id});
}

expected<process_list> read_processes(const executor& tables) {
  if (const auto exists = tables.exists("inbox_processes"); exists != true)
    return exists.transform([](bool) { return process_list{}; });
  return tables.database.clock()
    .and_then([&](time_point now) {
      return tables.rows(
        "SELECT id, seen_at, status FROM {inbox_processes} WHERE seen_at >= ?",
        {to_microseconds(now - heartbeat_lifetime)});
    })
    .transform([](const std::vector<row>& found) {
      std::vector<process_status> all;
      std::vector<std::string> marks;
      for (const auto& stored : found)
        if (auto process = read_status(stored, marks))
          all.push_back(std::move(*process));
      std::ranges::sort(all, {}, &process_status::started_at);
      return process_list{std::move(all)};
    });
}

} // namespace inbox::store
