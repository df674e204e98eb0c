#include "inbox/actors/service/heartbeat.hpp"

#include <algorithm>
#include <array>

#include <unistd.h>

#include "inbox/durable/actor_type.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/utf8.hpp"
#include "inbox/version.hpp"

namespace inbox::actors {

namespace {

/// After that, the heartbeat stays until it is too old.
constexpr duration longest_leave = std::chrono::milliseconds{200};

/// The interval of heartbeats while durable actors are at work.
constexpr duration activity_interval = std::chrono::seconds{2};

bool is_at_work(const actor_activity& actors) {
  return actors.messages_per_second > 0 || !actors.hanging.empty();
}

/// Empty unless the queue has typed actors.
std::string code_wait_mark_of(const declared_queue& declared) {
  const auto* handler = std::get_if<workflow_handler>(&declared.target);
  const auto* type = handler != nullptr ? handler->actor_type() : nullptr;
  return type != nullptr ? type->code_wait_mark() : "";
}

/// A handler can hang for long after its actor was erased.
void hide_erased_keys(const store::executor& tables, actor_activity& actors) {
  for (auto& message : actors.hanging)
    if (const auto job = store::read_job(tables,
                                         std::int64_t{std::stoll(message.job)});
        job && job->empty())
      message.key = message.request_key = "";
}

std::string heartbeat_host() {
  std::array<char, 256> name{};
  return gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

void apply_metrics(const queue_snapshot& now, const queue_snapshot& before,
                   queue_capacity& capacity) {
  const auto claims = now.claims - before.claims;
  const auto full_claims = now.full_claims - before.full_claims;
  capacity.limited_keys = now.limited_keys;
  capacity.is_saturated = now.limited_keys == 0
                          && 10 * full_claims > 9 * claims;
  capacity.jobs -= std::min(capacity.jobs, now.overdue);
  if (!now.handler_problem.empty()
      || (claims == 0 && now.failed_claims > before.failed_claims))
    capacity.jobs = 0;
}

} // namespace

expected<void> heartbeat::start() {
  for (const auto& [queue, target, wrappers] : queues_.declared().all()) {
    const auto& table = queue.description.name();
    auto& part = shards_[queues_.pool_of(queue)];
    if (queue.holds_actors)
      part.activity.try_emplace(queues_.declared().served_name(queue));
    auto& schemas = part.schemas;
    if (std::ranges::none_of(schemas, [&](const schema& known) {
          return known.beside.schema() == table.schema();
        }))
      schemas.push_back({.beside = table, .id = store::new_run_id()});
  }
  if (shards_.empty() || (*queues_.declared().source().to)->messages())
    return {};
  process_ = {.host = heartbeat_host(),
              .pid = getpid(),
              .version = INBOX_VERSION_STRING,
              .started_at = host_now()};
  repeat(&heartbeat::beat);
  return {};
}

duration heartbeat::beat(shard& part, connection* database) {
  const auto now = queues_.snapshot();
  const bool has_news = note_activity(part, now);
  if (part.activity.empty() || instant::clock::now() >= part.next_beat) {
    part.next_beat = instant::clock::now() + store::heartbeat_interval;
    part.earlier_metrics = part.metrics;
    for (const auto& queue : now.queues) {
      part.metrics[queue.name] = queue;
      part.earlier_metrics.try_emplace(queue.name, queue);
    }
  } else if (!has_news) {
    return activity_interval;
  }
  for (auto& in : part.schemas)
    if (const auto done = database ? write(*database, part, in)
                                   : expected<void>{};
        !done && done.error().code() == errc::statement
        && !has_warned_.exchange(true))
      context_.settings.log(
        {.level = log_level::warning,
         .text = "doctor and the web UI cannot show this process; check its "
                 "privileges on inbox_processes",
         .fields = {{"error", done.error().message()}}});
  return part.activity.empty() ? store::heartbeat_interval : activity_interval;
}

bool heartbeat::note_activity(shard& part, const service_snapshot& now) const {
  std::string marks;
  for (const auto& declared : queues_.declared().all())
    marks += code_wait_mark_of(declared);
  bool has_news = std::exchange(part.code_wait_marks, marks) != marks;
  for (const auto& queue : now.queues) {
    const auto known = part.activity.find(queue.name);
    if (known == part.activity.end())
      continue;
    const auto before = std::exchange(known->second, queue.messages.activity);
    has_news |= is_at_work(before) || is_at_work(known->second);
    for (const auto& message : known->second.hanging)
      if (std::ranges::none_of(before.hanging, [&message](const auto& logged) {
            return logged.job == message.job && logged.number == message.number;
          }))
        log_hang(queue.name, message);
  }
  return has_news;
}

void heartbeat::log_hang(const std::string& queue,
                         const hanging_message& message) const {
  context_.settings.log(
    {.level = log_level::warning,
     .text = "a message has been running for " + in_words(message.running_for)
             + ", and blocks its actor and a worker; see inboxctl doctor",
     .fields = {{"queue", queue},
                {"id", message.job},
                {"actor", to_printable(message.key, 255)},
                {"message_name", message.name}}});
}

void heartbeat::repeat(duration (heartbeat::*job)(shard&, connection*)) {
  for (auto& [connections, part] : shards_) {
    const auto run = [this, job, &of = part](connection* database,
                                             const failure*) {
      return (this->*job)(of, database);
    };
    if (!part.schemas.empty())
      part.job.emplace(
        context_.system,
        periodic_job::settings{.name = "heartbeat",
                               .pool = [pool = connections] { return pool; },
                               .job = run,
                               .on_death = context_.on_death});
  }
}

served_queue heartbeat::describe(const shard& part,
                                 const declared_queue& declared) const {
  const auto name = queues_.declared().served_name(declared.queue);
  auto served = as_served(declared.queue);
  served.capacity = store::capacity_of(declared.queue,
                                       queues_.declared().source());
  if (part.metrics.contains(name))
    apply_metrics(part.metrics.at(name), part.earlier_metrics.at(name),
                  *served.capacity);
  if (part.activity.contains(name))
    served.actors = part.activity.at(name);
  if (const auto* remote = std::get_if<own_workers>(&declared.target);
      remote && remote->nodes) {
    served.nodes = remote->nodes(declared.queue.name);
    if (served.nodes.empty())
      served.capacity->jobs = 0;
  }
  return served;
}

expected<void> heartbeat::write(connection& database, const shard& part,
                                schema& in) const {
  const store::executor tables{database, queues_.writer()->sql(), in.beside};
  in.has_table = in.has_table || tables.exists("inbox_processes") == true;
  if (!in.has_table)
    return {};
  auto process = process_;
  process.id = in.id;
  std::vector<std::string> marks;
  for (const auto& declared : queues_.declared().all()) {
    if (declared.queue.description.name().schema() != in.beside.schema())
      continue;
    hide_erased_keys(
      {database, tables.sql, declared.queue},
      process.queues.emplace_back(describe(part, declared)).actors);
    marks.push_back(code_wait_mark_of(declared));
  }
  for (const auto& schedule : schedules_())
    process.schedules.push_back(schedule.name);
  auto done = store::write_heartbeat(tables, process, marks);
  const auto now = instant::clock::now();
  if (!done || part.activity.empty() || now < in.next_sweep)
    return done;
  // The heartbeat of a dead process may have the key of an erased actor.
  in.next_sweep = now + store::heartbeat_interval;
  return store::delete_old_heartbeats(tables);
}

void heartbeat::drain() {
  for (auto& [pool, part] : shards_) {
    part.job.reset();
    std::erase_if(part.schemas, [](const schema& in) { return !in.has_table; });
  }
  repeat(&heartbeat::leave);
}

duration heartbeat::leave(shard& part, connection* database) {
  for (const auto& in : part.schemas)
    if (database) // A heartbeat that stays is soon outdated.
      std::ignore = store::delete_heartbeat(
        {*database, queues_.writer()->sql(), in.beside}, in.id);
  has_left_.release();
  return periodic_job::never;
}

void heartbeat::stop() {
  const auto deadline = instant::clock::now() + longest_leave;
  for (const auto& [pool, part] : shards_)
    if (part.job)
      std::ignore = has_left_.try_acquire_until(deadline);
  shards_.clear();
}

} // namespace inbox::actors
