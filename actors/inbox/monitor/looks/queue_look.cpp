#include "inbox/monitor/looks/queue_look.hpp"

#include <algorithm>
#include <cmath>

#include "inbox/admin/detail/actor_checks.hpp"
#include "inbox/admin/doctor/recent_expiry.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::actors {

namespace {

/// A queue that nobody serves may wait for so long until the page says so.
constexpr auto unserved_after = 1min;
/// Quick handlers are not at work in each moment.
constexpr auto served_for = 20s;
/// And one whose workers do not keep up.
constexpr auto late_after = 5min;

std::optional<std::uint64_t> count_in(const queue_stats* result,
                                      job_state state) {
  return result ? std::optional{result->count(state)} : std::nullopt;
}

/// To the hundredth, which is more than anybody sees.
template <class T>
page_json or_null(const std::optional<T>& figure) {
  if constexpr (std::is_floating_point_v<T>)
    return figure ? page_json(std::round(*figure * 100) / 100) : page_json{};
  else
    return figure ? page_json(*figure) : page_json{};
}

std::string in_minutes(double seconds) {
  const std::chrono::duration<double> span{seconds};
  return in_words(std::chrono::floor<std::chrono::minutes>(span));
}

} // namespace

void queue_look::take(count_scope scope, const queue_stats* result,
                      time_point at) {
  switch (scope) {
    case count_scope::unfinished: take_unfinished(result, at); break;
    case count_scope::locked:
      tells_locked_ = true;
      locked_ = count_in(result, job_state::in_work).value_or(0);
      oldest_seconds_ = result ? result->oldest_ready_seconds : std::nullopt;
      break;
    case count_scope::processed:
      processed_.take(count_in(result, job_state::processed), at);
      discarded_ = result ? result->discarded : 0;
      break;
    case count_scope::dead: dead_ = count_in(result, job_state::dead); break;
  }
}

void queue_look::take_unfinished(const queue_stats* result, time_point at) {
  const auto before = ready();
  at_ = result ? at : time_point{};
  due_ = count_in(result, job_state::ready).value_or(0);
  leased_ = count_in(result, job_state::in_work).value_or(0);
  delayed_ = count_in(result, job_state::delayed).value_or(0);
  idle_actors_ = result ? result->idle_actors : 0;
  // Where locks tell who is in work, these ages are of all due rows.
  if (!tells_locked_)
    oldest_seconds_ = result ? result->oldest_ready_seconds : std::nullopt;
  if (in_work() > 0)
    worked_at_ = at;
  if (in_work() > 0 || before == 0 || ready() < before)
    still_since_ = at;
}

void queue_look::growth::take(std::optional<std::uint64_t> now,
                              time_point when) {
  const std::chrono::duration<double> since = when - at;
  a_second.reset();
  // Somebody may delete old rows meanwhile, or start a service anew.
  if (count && now >= count && since.count() > 0) {
    const auto added = static_cast<double>(*now - *count);
    a_second = added / since.count();
    unplotted.count += added;
    unplotted.seconds += since.count();
  }
  count = now;
  at = when;
}

queue_rows queue_look::to_rows(std::string queue) const {
  queue_rows all{
    std::move(queue),
    {{"ready", ready()}, {"delayed", delayed_}, {"in-work", in_work()}},
    waits()};
  if (processed_.count)
    all.by_state.emplace_back("processed", *processed_.count);
  if (dead_)
    all.by_state.emplace_back("dead", *dead_);
  if (idle_actors_ > 0)
    all.by_state.emplace_back("idle", idle_actors_);
  all.mail = mail_;
  all.wait = wait_;
  all.actors = actors_;
  return all;
}

page_json queue_look::to_json() const {
  if (!has_begun())
    return nullptr;
  return {
    {"at", to_rfc3339(at_)},
    {"ready", ready()},
    {"in_work", in_work()},
    {"delayed", delayed_},
    {"idle_actors", idle_actors_},
    {"processed", or_null(processed_.count)},
    {"discarded", discarded_},
    {"dead", or_null(dead_)},
    {"oldest_ready_seconds", or_null(waits())},
    {"finished_a_second", or_null(finished_a_second())},
    {"wait_reason", wait_ ? page_json(to_string(wait_->reason)) : page_json{}}};
}

page_json queue_look::to_point(std::int64_t milliseconds) const {
  const auto [count, seconds]
    = (processed_.count ? processed_ : finished_).unplotted;
  const auto rate = seconds > 0 && !actors_ ? count / seconds
                                            : finished_a_second();
  return page_json::array({milliseconds, ready(), in_work(), delayed_,
                           or_null(waits()), or_null(rate)});
}

std::chrono::duration<double> queue_look::waited() const {
  // A table without due times does not tell how long a row has waited.
  const std::chrono::duration<double> still = at_ - still_since_;
  return std::chrono::duration<double>{waits().value_or(still.count())};
}

bool queue_look::has_recent_work() const {
  return at_ - worked_at_ <= served_for || finished_a_second() > 0;
}

queue_backlog queue_look::backlog() const {
  return {.ready = ready(),
          .running = in_work(),
          .oldest_ready_seconds = waited().count(),
          .is_served = has_recent_work()};
}

std::optional<queue_look::verdict>
queue_look::judge_workers(bool hides_work) const {
  const auto age = in_minutes(waited().count());
  if (!has_recent_work() && !hides_work && waited() >= unserved_after)
    return verdict{
      "stands",
      "No job is running, and the oldest has been ready for " + age
        + (wait_ && wait_->reason == wait_reason::workers
             ? ". A process serves this queue; check its log and its workers."
             : ". Is a service running for this queue?")};
  if (waited() < late_after)
    return std::nullopt;
  if (hides_work)
    return verdict{"lags", "A job has been ready or running for " + age + "."};
  return verdict{
    "lags", "A job has been ready for " + age
              + ". There are too few workers, or their handlers are stuck."};
}

std::optional<queue_look::verdict> queue_look::judge_actors() const {
  if (!actors_)
    return std::nullopt;
  auto found = inbox::detail::check_actors({}, *actors_);
  std::erase_if(found,
                [](const finding& one) { return one.check == "retrying"; });
  if (found.empty() && mail_ && mail_->for_other_code > 0)
    return verdict{"blocked", "Actors wait for a process with other code."};
  if (found.empty() && mail_ && mail_->set_aside > 0)
    return verdict{"fails", "Messages are set aside. Resend or discard them."};
  if (found.empty())
    return std::nullopt;
  auto why = found.front().text + ".";
  why.front() = ascii_upper(why.front());
  return verdict{actors_->hanging.empty() ? "lags" : "stands", std::move(why)};
}

queue_look::verdict queue_look::judge(bool hides_work) const {
  if (!has_begun())
    return {"unknown", ""};
  const auto of_actors = judge_actors();
  if (of_actors && of_actors->is == "stands")
    return *of_actors;
  const bool is_held_back = wait_ && !wait_->cause.empty();
  if (const auto lacking = judge_workers(hides_work); lacking && !is_held_back)
    return *lacking;
  const auto cause = is_held_back
                       ? "A job has been ready for "
                           + in_minutes(waited().count()) + ": " + wait_->cause
                           + ". More workers would not help."
                       : "";
  if (dead() > 0 && at_ - died_at_ < std::chrono::hours{1})
    return {"fails", "A job has become a dead letter within the last hour."
                       + (is_held_back ? " " + cause : "")};
  if (expired_at_ > at_ - expiry_report_period)
    return {"fails",
            "Jobs have expired within the last hour, before they could start."
              + (is_held_back ? " " + cause : "")};
  if (is_held_back)
    return {wait_->reason == wait_reason::blocked ? "blocked" : "limited",
            cause};
  return of_actors.value_or(verdict{"runs", ""});
}

} // namespace inbox::actors
