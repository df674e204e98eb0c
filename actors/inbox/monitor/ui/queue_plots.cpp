#include "inbox/monitor/ui/queue_plots.hpp"

#include <set>

#include "inbox/admin/admin.hpp"
#include "inbox/admin/doctor/recent_expiry.hpp"
#include "inbox/monitor/ui/actor_views.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/pause.hpp"

namespace inbox::actors {

namespace {

constexpr std::int64_t kept_for = 3'600'000; // milliseconds, as the next one
/// Plots need no more points than that.
constexpr std::int64_t point_every = 5'000;

std::int64_t in_milliseconds(time_point t) {
  return t.time_since_epoch() / 1ms;
}

std::int64_t time_of(const page_json& point) {
  return point.front().get<std::int64_t>();
}

/// More would take too long to count.
constexpr std::size_t most_found_queues = 1000;

} // namespace

queue_plots::queue_plots(const connection_source& source,
                         std::vector<job_counter> queues, figures services,
                         std::string standard_table)
  : where_{source.database},
    standard_table_{std::move(standard_table)},
    services_{std::move(services)},
    loop_{source, first_looks(std::move(queues)),
          [this](const failure& why) { lose_sight(why); }} {
  // A node that hangs must not delay the counts of other schemas.
  for (auto& [shard, looks] : std::exchange(shard_looks_, {}))
    shard_loops_.emplace_back(source, std::move(looks), [](const failure&) {});
  is_constructed_.count_down();
}

void queue_plots::add(job_counter counter,
                      std::vector<look_loop::look>& looks) {
  const auto table = counter.queue().description.name();
  const std::lock_guard lock{mutex_};
  seen_.push_back(
    {.counter = std::move(counter), .control = {where_->speaks(), table}});
  auto& queue = seen_.back();
  // It comes first, because the page chooses its list after the first count.
  if (is_standard_table(queue.counter.queue().description))
    looks.emplace_back([this, &queue](connection& database) {
      return note_actors(database, queue);
    });
  for (const auto scope : queue.counter.scopes())
    looks.emplace_back(
      [this, &queue, scope](connection& on) { return look(on, queue, scope); });
  looks.emplace_back([this, &queue](connection& on) {
    note_pause(on, queue);
    return expected<void>{};
  });
}

expected<void> queue_plots::find_new_queues(connection& database) {
  admin api{pool{.to = where_}, database, {.log = {}}};
  return api.standard_queue_names(standard_table_)
    .transform([this](const auto& names) {
      std::set<std::string_view> known;
      for (const auto& queue : seen_) {
        known.insert(queue.counter.queue().name);
        known.insert(queue.counter.queue().group());
      }
      std::vector<look_loop::look> looks;
      // A stored name that no queue can have gets no plot.
      for (const auto& name : names)
        if (!known.contains(name) && seen_.size() < most_found_queues)
          (void)standard_queue(name, {}, standard_table_)
            .and_then([this](const subscription& queue) {
              return job_counter::make(*where_, queue);
            })
            .transform(
              [&](job_counter counter) { add(std::move(counter), looks); });
      is_constructed_.wait();
      for (auto& next : looks)
        loop_.add(std::move(next));
    });
}

std::vector<const subscription*> queue_plots::queues() const {
  const std::lock_guard lock{mutex_};
  std::vector<const subscription*> all;
  for (const auto& queue : seen_)
    all.push_back(&queue.counter.queue());
  return all;
}

bool queue_plots::is_connected() const {
  const std::lock_guard lock{mutex_};
  return trouble_.empty();
}

std::vector<look_loop::look>
queue_plots::first_looks(std::vector<job_counter> queues) {
  std::vector<look_loop::look> all;
  for (auto& counter : queues) {
    const auto shard = where_->shard_of(counter.queue().description.name());
    add(std::move(counter), shard.empty() ? all : shard_looks_[shard]);
  }
  const bool has_queues = !all.empty();
  if (!standard_table_.empty())
    all.emplace_back(
      [this](connection& database) { return find_new_queues(database); });
  // A page of outboxes alone still shows whether the database responds.
  if (!has_queues)
    all.push_back([this](connection& database) {
      return database.clock().transform([this](time_point) {
        const std::lock_guard lock{mutex_};
        trouble_.clear();
      });
    });
  return all;
}

void queue_plots::set_paused(const std::string& queue,
                             const std::string& since) {
  const std::lock_guard lock{mutex_};
  for (auto& seen : seen_)
    if (seen.counter.queue().name == queue)
      seen.paused = since;
}

expected<void> queue_plots::look(connection& on, seen_queue& queue,
                                 count_scope scope) {
  auto& [counter, control, seen, points, paused, trouble, actors] = queue;
  const auto answer = counter.count(on, scope);
  const auto now = host_now();
  const auto dead = answer && scope == count_scope::dead
                      ? answer->count(job_state::dead)
                      : 0;
  std::optional<time_point> died;
  if (dead > 0 && dead != seen.dead())
    died = store::read_last_death({on, where_->speaks(), counter.queue()})
             .value_or(std::nullopt);
  // The table does not say when.
  if (!died && seen.has_counted_dead() && dead > seen.dead())
    died = now;
  admin api{{.to = where_}, on};
  std::optional<time_point> expired;
  if (answer && scope == count_scope::processed
      && answer->discarded != seen.discarded())
    expired = read_recent_expiry(api, counter.queue());
  std::unique_lock lock{mutex_};
  // The counts appear with their reason, or the queue would seem stalled first.
  if (answer && scope == count_scope::unfinished) {
    auto next = seen;
    lock.unlock();
    next.take(scope, &*answer, now);
    const auto wait = api.explain_wait(counter.queue(), next.backlog());
    lock.lock();
    seen.take_wait(wait);
  }
  if (died)
    seen.take_last_death(*died);
  if (expired)
    seen.take_last_expiry(*expired);
  trouble_.clear();
  trouble.erase(scope);
  if (!answer) {
    trouble.emplace(scope, answer.error().to_string());
    return std::unexpected(answer.error());
  }
  seen.take(scope, &*answer, now);
  add_point(queue, now);
  return {};
}

void queue_plots::add_point(seen_queue& queue, time_point now) {
  const auto at = in_milliseconds(now);
  auto& points = queue.points;
  if (points.empty() || at - time_of(points.back()) >= point_every) {
    points.push_back(queue.now.to_point(at));
    queue.now.begin_point();
  }
  while (at - time_of(points.front()) > kept_for)
    points.pop_front();
}

expected<page_json> queue_plots::read_actors(connection& database,
                                             const subscription& queue) {
  std::unique_lock lock{mutex_};
  auto& seen = *std::ranges::find(
    seen_, &queue, [](const seen_queue& one) { return &one.counter.queue(); });
  lock.unlock();
  return note_actors(database, seen).transform([&] {
    lock.lock();
    return page_json{{"actors", seen.actors}};
  });
}

/// After an error the last report stays, so that the page keeps its view.
expected<void> queue_plots::note_actors(connection& database,
                                        seen_queue& queue) {
  const auto& jobs = queue.counter.queue();
  admin api{{.to = where_}, database};
  return api.actor_stats(jobs).transform(
    [&](std::optional<actor_report> report) {
      const auto mail = report ? store::count_mail(
                          {database, where_->speaks(), jobs}, false)
                               : std::nullopt;
      const std::lock_guard lock{mutex_};
      queue.actors = report ? actor_report_json(jobs, *report,
                                                mail.value_or(mail_counts{}))
                            : page_json{};
      queue.now.take_actors(std::move(report));
      queue.now.take_mail(mail);
      if (queue.now.actors() && queue.now.has_begun())
        add_point(queue, host_now());
    });
}

/// Who may count need not be allowed to read who paused.
void queue_plots::note_pause(connection& on, seen_queue& queue) {
  const auto lines = queue.control.read(on, std::chrono::steady_clock::now());
  const auto paused = lines ? paused_since(*lines, queue.counter.queue())
                            : std::nullopt;
  const std::lock_guard lock{mutex_};
  queue.paused = paused.value_or("");
}

void queue_plots::ask_services() {
  std::map<std::string, std::uint64_t> finished;
  try {
    for (const auto& q : services_())
      finished[q.name] += q.acked + q.dropped;
  } catch (const std::exception&) {
    return; // The host's function has its own ways to tell; the plot has a gap.
  }
  const std::lock_guard lock{mutex_};
  for (auto& seen : seen_) {
    const auto q = finished.find(seen.counter.queue().name);
    seen.now.take_finished(q == finished.end() ? std::nullopt
                                               : std::optional{q->second},
                           host_now());
  }
}

void queue_plots::lose_sight(const failure& why) {
  const auto now = in_milliseconds(host_now());
  const std::lock_guard lock{mutex_};
  if (trouble_.empty())
    for (auto& queue : seen_)
      queue.points.push_back(page_json::array({now}));
  trouble_ = why.to_string();
}

page_json queue_plots::tell(std::int64_t after) const {
  const std::lock_guard lock{mutex_};
  auto all = page_json::array();
  for (const auto& queue : seen_)
    all.push_back(tell(queue, after));
  return {{"database", where_->description()},
          {"trouble", trouble_},
          {"queues", std::move(all)}};
}

page_json queue_plots::tell(const seen_queue& queue, std::int64_t after) {
  const auto& of = queue.counter.queue();
  const auto& [counter, control, seen, points, paused, trouble, actors] = queue;
  const bool hides_work = of.description.kind() == form::row_lock
                          && !counter.has(count_scope::locked);
  const auto how = paused.empty() ? seen.judge(hides_work)
                                  : queue_look::verdict{
                                    "paused", "Paused since " + paused + "."};
  auto newer = page_json::array();
  for (const auto& point : points)
    if (time_of(point) > after)
      newer.push_back(point);
  return {{"name", of.name},
          {"table", of.description.name().qualified()},
          {"is", how.is},
          {"why", how.why},
          {"paused", paused},
          {"trouble", trouble.empty() ? "" : trouble.begin()->second},
          {"now", seen.to_json()},
          {"actors", actors},
          {"points", std::move(newer)}};
}

} // namespace inbox::actors
