#include "inbox/decisions/conclusion.hpp"

#include <algorithm>
#include <functional>

#include "inbox/commit/follow_up_write.hpp"
#include "inbox/decisions/expiry.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/decisions/postponed.hpp"
#include "inbox/store/jobs/job_marks.hpp"

namespace inbox {

namespace {

/// The condition is the service's own code, on a thread that must go on.
bool is_for(const error_policy& on, const failure& fault) noexcept {
  try {
    return on.fits && on.fits(fault);
  } catch (...) {
    return false;
  }
}

/// Back into the queue at once, with the attempt that the claim has counted. A
/// row lock's transaction ends without a statement, which counts nothing.
settlement stay(const delivery& d) {
  auto end = release(d);
  if (d.of().description.kind() != form::row_lock)
    end.what = event::retry;
  record_lost_attempts(end, d);
  return end;
}

decided follow(const failure_policy& policy, const delivery& d,
               const outcome& answer) {
  auto ends = policy.what == failure_policy::kind::keep ? keep(d, answer)
                                                        : settle(d, answer);
  if (ends.note == settle_note::no_retry_after) {
    ends.note = settle_note::none;
    ends.end.delay = answer.delay();
  }
  return ends;
}

conclusion by_policy(const delivery& d, const failure& fault,
                     const circumstances& with) {
  conclusion c;
  c.fault = fault;
  const auto& policy = policy_for(d, fault);
  const auto answer = policy.decide(d.attempt().value_or(with.failures + 1),
                                    with.random);
  c.stops = !answer;
  if (answer)
    c.decision = follow(policy, d, *answer);
  else
    c.decision.end = stay(d);
  c.decision.end.error = error_text(fault.message());
  return c;
}

bool does_not_count(errc fault, stop_reason asked) noexcept {
  return fault == errc::not_started || fault == errc::interrupted
         || asked == stop_reason::draining || asked == stop_reason::lease_lost;
}

/// Whether the handler had started, and was stopped through no fault of the
/// job.
bool was_cut_short(const handled& answer, stop_reason asked) noexcept {
  const auto fault = answer ? errc::handler_failed : answer.error().code();
  return fault != errc::not_started && does_not_count(fault, asked);
}

std::optional<conclusion> conclude_expired(const delivery& job,
                                           const circumstances& with) {
  const auto expiry = expiry_of(job);
  if (!expiry)
    return by_policy(job, expiry.error(), with);
  if (!*expiry || (with.clock ? (*with.clock)() : job.claimed_at()) <= **expiry)
    return std::nullopt;
  conclusion expired;
  expired.decision = settle(
    job, drop(std::string{expired_prefix} + to_rfc3339(**expiry)
              + ", before it could start"));
  expired.decision.note = settle_note::expired;
  return expired;
}

/// A workflow that has begun counts as running until it ends.
std::optional<decided> discard_replaced(const delivery& job) {
  if (!is_replaced(role_text(job, column_role::history),
                   role_text(job, column_role::headers))
      || (job.of().runs_workflows
          && !role_cell(job, column_role::run_id).is_null()))
    return std::nullopt;
  return settle(job, drop(std::string{replaced_reason}));
}

/// The job is never acked without its follow-ups.
conclusion with_follow_ups(const delivery& job, const outcome& answer,
                           const circumstances& with) {
  auto write = follow_up_write_for(job, answer);
  if (!write)
    return conclude(job, std::unexpected(std::move(write).error()), with);
  conclusion done;
  done.decision = settle(job, answer);
  add_write(done.decision.end, std::move(*write));
  return done;
}

} // namespace

const failure_policy& policy_for(const delivery& d, const failure& fault) {
  const auto& s = d.of().settings;
  if (is_unreadable(fault.code()))
    return s.on_decode_failure;
  const auto own = std::ranges::find_if(
    s.on_error, [&fault](const auto& on) { return is_for(on, fault); });
  return own == s.on_error.end() ? s.on_failure : own->what;
}

/// One step of SplitMix64 (Steele, Lea, Flood 2014): each row that ends asks.
double jitter_of(const delivery& d) {
  const auto id = d.id();
  const auto number = id.as_integer();
  auto mixed = number ? static_cast<std::uint64_t>(*number)
                      : std::hash<std::string_view>{}(
                        id.as_octets().value_or(std::string_view{}));
  mixed += (static_cast<std::uint64_t>(d.attempt().value_or(0)) + 1)
           * 0x9e3779b97f4a7c15;
  mixed = (mixed ^ (mixed >> 30)) * 0xbf58476d1ce4e5b9;
  mixed = (mixed ^ (mixed >> 27)) * 0x94d049bb133111eb;
  return static_cast<double>((mixed ^ (mixed >> 31)) >> 11) * 0x1p-53;
}

conclusion conclude(const delivery& d, const handled& answer,
                    const circumstances& with) {
  if (answer && answer->has_follow_ups())
    return with_follow_ups(d, *answer, with);
  if (!answer && answer.error().code() == errc::not_started
      && with.asked != stop_reason::cancelled)
    if (auto expired = conclude_expired(d, with))
      return std::move(*expired);
  conclusion c;
  const bool is_held_back = answer && answer->what() == outcome::kind::snooze
                            && answer->reason() == held_back_reason;
  const bool is_done = answer && answer->what() == outcome::kind::ack;
  if (with.asked == stop_reason::cancelled && !is_done)
    c.decision = cancel(d);
  else if (is_held_back)
    c.decision = hold_back(d, answer->delay());
  else if (answer)
    c.decision = settle(d, *answer);
  else if (does_not_count(answer.error().code(), with.asked))
    c.decision.end = release(d);
  else
    c = by_policy(d, answer.error(), with);
  if (auto& end = c.decision.end; !answer && comes_back(end.what))
    end.delay = std::max(end.delay, wait_of(answer.error()));
  if (!is_held_back && was_cut_short(answer, with.asked))
    mark_interrupted(c.decision.end, d);
  return c;
}

std::optional<conclusion> conclude_unrun(const delivery& d,
                                         const circumstances& with) {
  if (auto replaced = discard_replaced(d))
    return conclusion{.decision = std::move(*replaced), .fault = {}};
  if (auto capped = over_cap(d))
    return conclusion{.decision = std::move(*capped), .fault = {}};
  if (d.fault())
    return by_policy(d, *d.fault(), with);
  return conclude_expired(d, with);
}

} // namespace inbox
