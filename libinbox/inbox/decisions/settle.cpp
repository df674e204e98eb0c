#include "inbox/decisions/settle.hpp"

#include <algorithm>

#include "inbox/commit/cancel_write.hpp"
#include "inbox/commit/job_end.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/jobs/job_marks.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

settlement ended_by(const delivery& d, event what,
                    std::string_view result = {}) {
  settlement end{.what = what,
                 .delivery = d.number(),
                 .id = d.shared_id(),
                 .held = d.held()};
  if (!comes_back(what))
    add_end_writes(end, d, result);
  if (what != event::release)
    record_lost_attempts(end, d);
  return end;
}

/// Why a row that is not done must not come back; `none` when it may.
settle_note why_last(const delivery& d) noexcept {
  const auto cap = attempt_limit(d);
  const auto& age = d.of().settings.max_age;
  if (cap && d.attempt() && *d.attempt() >= *cap)
    return settle_note::capped; // C-126
  return age && d.age() > age && !d.of().holds_actors ? settle_note::too_old
                                                      : settle_note::none;
}

/// Back after the delay; at once where the table cannot keep the row away.
decided put_off(const delivery& d, duration delay, event later, event at_once) {
  if (!d.of().description.has(column_role::retry_after))
    return {ended_by(d, at_once), settle_note::no_retry_after};
  auto end = ended_by(d, later);
  end.delay = std::clamp(delay, duration::zero(), max_delay);
  return {std::move(end)};
}

/// How a row that is not done goes on.
decided go_on(const delivery& d, const outcome& answer) {
  if (answer.what() == outcome::kind::snooze)
    return put_off(d, answer.delay(), event::snooze, event::release);
  if (const auto why = why_last(d); why != settle_note::none)
    return {ended_by(d, event::dead_letter), why};
  if (answer.what() == outcome::kind::retry)
    return {ended_by(d, event::retry)};
  return put_off(d, answer.delay(), event::retry_after, event::retry);
}

/// Whether a layer or a policy is about to end a typed actor, whose row has the
/// only copy of its state.
bool would_end_actor(const delivery& job, const outcome& answer) {
  if (!job.of().holds_actors)
    return false;
  if (answer.what() == outcome::kind::drop)
    return answer.reason() != cancelled_reason
           && answer.reason() != replaced_reason;
  return answer.what() == outcome::kind::ack
         && store::is_actor_key(job.of(),
                                role_text(job, column_role::unique_key));
}

decided keep_actor(const delivery& job, const outcome& answer) {
  auto kept = put_off(job, backoff{}.delay(job.attempt().value_or(1), 0.5),
                      event::retry_after, event::retry);
  kept.end.error = error_text("an actor is not ended by an ack or a drop"
                              + std::string{answer.reason().empty() ? "" : ": "}
                              + std::string{answer.reason()});
  return kept;
}

} // namespace

std::optional<std::uint64_t> attempt_limit(const delivery& job) noexcept {
  if (job.of().holds_actors)
    return std::nullopt;
  for (const auto role : {column_role::max_attempts, column_role::max_retries})
    if (const auto own = role_cell(job, role).as_integer();
        own >= (role == column_role::max_retries ? 0 : 1))
      return static_cast<std::uint64_t>(*own)
             + (role == column_role::max_retries ? 1 : 0);
  return job.of().settings.max_attempts;
}

decided settle(const delivery& d, const outcome& answer) {
  if (would_end_actor(d, answer))
    return keep_actor(d, answer);
  if (answer.what() == outcome::kind::ack)
    return {ended_by(d, event::ack, answer.result())};
  auto ends = answer.what() == outcome::kind::drop
                ? decided{ended_by(d, event::discard)}
                : go_on(d, answer);
  if (!answer.reason().empty())
    ends.end.error = error_text(answer.reason());
  return ends;
}

decided keep(const delivery& d, const outcome& later) {
  const auto& queue = d.of();
  // A limit without a place for dead letters has a custom statement for them.
  const bool may_die = queue.has_dead_letters() || queue.settings.max_attempts
                       || queue.settings.max_age;
  return may_die && !queue.holds_actors
           ? decided{ended_by(d, event::dead_letter)}
           : settle(d, later);
}

decided cancel(const delivery& d) {
  auto ends = settle(d, drop(std::string{cancelled_reason}));
  add_cancel_write(ends.end, d);
  return ends;
}

bool is_last_attempt(const delivery& job) noexcept {
  return job.attempt() && job.attempt() == attempt_limit(job);
}

std::optional<decided> over_cap(const delivery& d) {
  const auto cap = attempt_limit(d);
  if (!cap || !d.attempt() || *d.attempt() <= *cap)
    return std::nullopt;
  decided ends{ended_by(d, event::dead_letter), settle_note::capped};
  ends.end.error = "its last attempts ended without an outcome: their "
                   "processes died, or lost the job";
  return ends;
}

settlement release(const delivery& d) {
  return ended_by(d, event::release);
}

bool is_told_by_token(const settlement& end, const table& t) noexcept {
  if (end.what == event::release || end.what == event::snooze)
    return false;
  return !comes_back(end.what) || t.has(column_role::attempt);
}

std::string error_text(std::string_view reason) {
  // In octets, and with room for "...", so that the characters fit too.
  return to_printable(reason, longest_error - 3);
}

} // namespace inbox
