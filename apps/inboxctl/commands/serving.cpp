#include "commands/serving.hpp"

#include "program/orphans.hpp"

#include <format>

namespace inboxctl {

using inbox::errc;
using inbox::expected;
using namespace std::chrono_literals;

namespace {

/// How often a service looks whether it is done.
constexpr auto look_every = 200ms;
/// How often `--until-empty` says how far it is.
constexpr auto tell_every = 5s;
constexpr auto chore_every = 1min;

std::uint64_t ended(const inbox::queue_snapshot& q) {
  return q.acked + q.dropped + q.dead_lettered;
}

std::string summary(const inbox::queue_snapshot& q) {
  return std::format("{}: {} acked, {} retried, {} snoozed, {} dropped, {} "
                     "dead-lettered, {} running",
                     q.name, q.acked, q.retried, q.snoozed, q.dropped,
                     q.dead_lettered, q.in_work);
}

} // namespace

bool is_outage(const inbox::failure& why) {
  return why.code() == errc::connect || why.code() == errc::connection_lost
         || why.code() == errc::outcome_unknown;
}

serving::serving(const workspace& work, settings how, const reporter& tell)
  : work_{work},
    how_{std::move(how)},
    tell_{tell},
    service_{work.pool, {.log = tell.sink(), .wait_for_database = how_.wait}},
    signals_{[this](int count) { on_signal(count); }} {}

expected<void>
serving::when_reachable(const std::function<expected<void>()>& what) {
  for (bool told = false;; told = true) {
    auto done = what();
    if (done || !how_.wait || !is_outage(done.error()))
      return done;
    if (!told)
      tell_.log({inbox::log_level::warning,
                 "waiting for the database",
                 {{"error", done.error().message()}}});
    if (!pause(500ms))
      return done;
  }
}

/// Lets some time pass before a start is tried again.
/// @returns false when this process was told to stop.
bool serving::pause(inbox::duration length) {
  service_.wait(length);
  return signals_seen_ == 0;
}

expected<exit_code> serving::run() {
  if (auto started = service_.start(); !started)
    return not_started(started.error());
  for (const auto& q : queues_)
    tell_.say(q.line);
  for (const auto& line : announcements_)
    tell_.say(line);
  wait_for_end();
  auto stopped = service_.stop();
  if (signals_seen_ == 0) // only now are the last rows counted
    for (const auto& q : service_.snapshot().queues)
      tell_.log({inbox::log_level::info, summary(q), {}});
  if (!stopped)
    return std::unexpected{std::move(stopped.error())};
  return signals_seen_ > 1 ? exit_code::failed : exit_code::success;
}

expected<exit_code> serving::not_started(const inbox::failure& why) const {
  if (signals_seen_ == 1 && is_outage(why))
    return exit_code::success;
  for (const auto& q : work_.queues)
    if (q.queue.name == why.subscription())
      return std::unexpected{explain(why, q.queue)};
  for (const auto& o : work_.outboxes)
    if (o.records.queue.name == why.subscription())
      return std::unexpected{explain(why, o.records.queue, "outbox")};
  return std::unexpected{why};
}

void serving::on_signal(int count) {
  signals_seen_ = count;
  tell_.log({inbox::log_level::info,
             count > 1 ? "stopping at once"
                       : "stopping: running jobs get their drain_timeout to "
                         "finish; signal again to stop at once",
             {}});
  service_.drain(count > 1);
  // Only now, or a row that goes back by it would be claimed once more.
  told_to_stop_.request_stop();
}

void serving::wait_for_end() {
  do_chore();
  auto next_word = std::chrono::steady_clock::now() + tell_every;
  while (!service_.wait(look_every)) {
    collect_orphans();
    do_chore();
    if (!how_.until_empty || signals_seen_ > 0)
      continue;
    if (is_empty())
      service_.drain();
    if (std::chrono::steady_clock::now() < next_word)
      continue;
    next_word += tell_every;
    tell_progress();
  }
}

/// True when no row of any queue is claimable or held. Of a paused queue none
/// is claimable. A database that does not answer is no empty one.
bool serving::is_empty() {
  const auto snapshot = service_.snapshot();
  for (const auto& schedule : snapshot.schedules)
    if (schedule.next <= inbox::host_now() && !schedule.is_rejected)
      return false;                   // Its job is still to be added.
  const auto& seen = snapshot.queues; // in the order of `queues_`
  for (const auto& q : seen)
    if (q.in_work > 0 || (q.paused && q.held > 0))
      return false;
  bool found = false;
  const auto looked = service_.with_session(
    [&](inbox::connection& through) -> expected<void> {
      for (std::size_t i = 0; i < queues_.size(); ++i) {
        if (seen[i].paused)
          continue;
        const auto some = has_work(queues_[i], through);
        if (!some)
          return std::unexpected{some.error()};
        found = found || *some;
      }
      return {};
    });
  return looked && !found;
}

expected<bool> serving::has_work(const served& q,
                                 inbox::connection& through) const {
  if (q.has_work)
    return q.has_work(through);
  return inbox::admin{work_.pool, through}.has_work(q.queue);
}

void serving::tell_progress() {
  std::uint64_t rows = 0;
  const auto seen = service_.snapshot();
  for (const auto& q : seen.queues)
    rows += ended(q);
  if (std::exchange(told_, rows) == rows)
    return;
  for (const auto& q : seen.queues)
    tell_.say(summary(q));
}

/// What is not done now is done a minute later.
void serving::do_chore() {
  if (!how_.chore || std::chrono::steady_clock::now() < next_chore_)
    return;
  next_chore_ = std::chrono::steady_clock::now() + chore_every;
  if (const auto done = service_.with_session(how_.chore); !done)
    tell_.log({inbox::log_level::warning, done.error().to_string(), {}});
}

} // namespace inboxctl
