#include "inbox/monitor/ui/queue_plots.hpp"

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

std::vector<control_reader>
controls_for(const database& where, const std::vector<job_counter>& queues) {
  std::vector<control_reader> all;
  for (const auto& q : queues)
    all.emplace_back(where.speaks(), q.queue().description.name());
  return all;
}

} // namespace

queue_plots::queue_plots(const connection_source& source,
                         const std::vector<job_counter>& queues,
                         figures services)
  : where_{source.database},
    queues_{queues},
    services_{std::move(services)},
    controls_{controls_for(*where_, queues)},
    loop_{source, looks(), [this](const failure& why) { lose_sight(why); }} {}

std::vector<look_loop::look> queue_plots::looks() {
  std::vector<look_loop::look> all;
  for (std::size_t queue = 0; queue < queues_.size(); ++queue) {
    for (const auto scope : queues_[queue].scopes())
      all.push_back(
        [=, this](connection& on) { return look(on, queue, scope); });
    all.push_back([=, this](connection& on) {
      note_pause(on, queue);
      return expected<void>{};
    });
  }
  // A page of outboxes alone still shows whether the database responds.
  if (all.empty())
    all.push_back([this](connection& database) {
      return database.clock().map([this](time_point) {
        const std::lock_guard lock{mutex_};
        trouble_.clear();
      });
    });
  return all;
}

void queue_plots::set_paused(const std::string& queue,
                             const std::string& since) {
  const std::lock_guard lock{mutex_};
  for (std::size_t at = 0; at < queues_.size(); ++at)
    if (queues_[at].queue().name == queue)
      seen_[at].paused = since;
}

expected<void> queue_plots::look(connection& on, std::size_t queue,
                                 count_scope scope) {
  const auto answer = queues_[queue].count(on, scope);
  const auto now = host_now();
  const auto at = in_milliseconds(now);
  const std::lock_guard lock{mutex_};
  auto& [seen, points, paused, trouble] = seen_[queue];
  trouble_.clear();
  trouble.erase(scope);
  if (!answer) {
    trouble.emplace(scope, answer.error().to_string());
    return tl::make_unexpected(answer.error());
  }
  seen.take(scope, &*answer, now);
  if (points.empty() || at - time_of(points.back()) >= point_every)
    points.push_back(seen.to_point(at));
  while (at - time_of(points.front()) > kept_for)
    points.pop_front();
  return {};
}

/// Who may count need not be allowed to read who paused.
void queue_plots::note_pause(connection& on, std::size_t queue) {
  const auto lines = controls_[queue].read(on,
                                           std::chrono::steady_clock::now());
  const auto paused = lines ? paused_since(*lines, queues_[queue].queue())
                            : std::nullopt;
  const std::lock_guard lock{mutex_};
  seen_[queue].paused = paused.value_or("");
}

void queue_plots::ask_services() {
  try {
    count_finished();
  } catch (const std::exception&) {
    // The host's function has its own ways to tell; the plot has a gap.
  }
}

void queue_plots::count_finished() {
  std::map<std::string, std::uint64_t> finished;
  for (const auto& q : services_())
    finished[q.name] += q.acked + q.dropped;
  const std::lock_guard lock{mutex_};
  for (std::size_t at = 0; at < queues_.size(); ++at) {
    const auto q = finished.find(queues_[at].queue().name);
    seen_[at].now.take_finished(q == finished.end() ? std::nullopt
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
  for (std::size_t at = 0; at < queues_.size(); ++at)
    all.push_back(tell(at, after));
  return {{"database", where_->description()},
          {"trouble", trouble_},
          {"queues", std::move(all)}};
}

page_json queue_plots::tell(std::size_t queue, std::int64_t after) const {
  const auto& of = queues_[queue].queue();
  const auto& [seen, points, paused, trouble] = seen_[queue];
  const bool hides_work = of.description.kind() == form::row_lock
                          && !queues_[queue].has(count_scope::locked);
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
          {"points", std::move(newer)}};
}

} // namespace inbox::actors
