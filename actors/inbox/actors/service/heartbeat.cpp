#include "inbox/actors/service/heartbeat.hpp"

#include <algorithm>
#include <array>

#include <unistd.h>

#include "inbox/store/processes.hpp"
#include "inbox/store/steps.hpp"
#include "inbox/version.hpp"

namespace inbox::actors {

namespace {

/// After that, the heartbeat stays until it is too old.
constexpr duration longest_leave = std::chrono::milliseconds{200};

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
    if (std::ranges::none_of(schemas_, [&](const schema& known) {
          return known.beside.schema() == table.schema();
        }))
      schemas_.push_back({.beside = table, .id = store::new_run_id()});
  }
  if (schemas_.empty() || (*queues_.declared().source().to)->messages())
    return {};
  process_ = {.host = heartbeat_host(),
              .pid = getpid(),
              .version = INBOX_VERSION_STRING,
              .started_at = host_now()};
  repeat([this](connection* database) {
    earlier_metrics_ = metrics_;
    for (const auto& queue : queues_.snapshot().queues) {
      metrics_[queue.name] = queue;
      earlier_metrics_.try_emplace(queue.name, queue);
    }
    for (auto& in : schemas_)
      if (const auto done = database ? write(*database, in) : expected<void>{};
          !done && done.error().code() == errc::statement
          && !std::exchange(has_warned_, true))
        context_.settings.log(
          {.level = log_level::warning,
           .text = "doctor and the web UI cannot show this process; check its "
                   "privileges on inbox_processes",
           .fields = {{"error", done.error().message()}}});
    return store::heartbeat_interval;
  });
  return {};
}

void heartbeat::repeat(std::function<duration(connection*)> job) {
  job_.emplace(
    context_.system,
    periodic_job::settings{
      .name = "heartbeat",
      .pool = [pool = queues_.shared_pool()] { return pool; },
      .job = [job = std::move(job)](connection* database,
                                    const failure*) { return job(database); },
      .on_death = context_.on_death});
}

served_queue heartbeat::describe(const declared_queue& declared) const {
  const auto& name = declared.queue.name;
  auto served = as_served(declared.queue);
  served.capacity = store::capacity_of(declared.queue,
                                       queues_.declared().source());
  if (metrics_.contains(name))
    apply_metrics(metrics_.at(name), earlier_metrics_.at(name),
                  *served.capacity);
  if (const auto* remote = std::get_if<own_workers>(&declared.target);
      remote && remote->nodes) {
    served.nodes = remote->nodes(name);
    if (served.nodes.empty())
      served.capacity->jobs = 0;
  }
  return served;
}

expected<void> heartbeat::write(connection& database, schema& in) const {
  const store::executor tables{database, queues_.writer()->sql(), in.beside};
  in.has_table = in.has_table || tables.exists("inbox_processes") == true;
  if (!in.has_table)
    return {};
  auto process = process_;
  process.id = in.id;
  for (const auto& declared : queues_.declared().all())
    if (declared.queue.description.name().schema() == in.beside.schema())
      process.queues.push_back(describe(declared));
  for (const auto& schedule : schedules_())
    process.schedules.push_back(schedule.name);
  return store::write_heartbeat(tables, process);
}

void heartbeat::drain() {
  job_.reset();
  std::erase_if(schemas_, [](const schema& in) { return !in.has_table; });
  if (!schemas_.empty())
    repeat([this](connection* database) {
      for (const auto& in : schemas_)
        if (database)
          std::ignore = store::delete_heartbeat(
            {*database, queues_.writer()->sql(), in.beside}, in.id);
      has_left_.release();
      return periodic_job::never;
    });
}

void heartbeat::stop() {
  if (job_)
    std::ignore = has_left_.try_acquire_for(longest_leave);
  job_.reset();
}

} // namespace inbox::actors
