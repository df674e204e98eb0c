#include "inbox/actors/outbox/outage_gate.hpp"

#include <algorithm>

#include "inbox/actors/outbox/resend_policy.hpp"

namespace inbox::actors {

namespace {

/// The longest wait that a broker can ask for.
constexpr duration longest_broker_pause = 1h;

/// If no batch has used its turn for this long, none is waiting.
constexpr duration longest_idle_outage = 30s;

duration requested_pause(std::span<const send_result> results) {
  duration longest{};
  for (const auto& result : results)
    if (result.status != send_status::retry_later)
      longest = std::max(longest, result.retry_after);
  return std::min(longest, longest_broker_pause);
}

} // namespace

const send_result*
outage_gate::find_outage(std::span<const send_result> results) const {
  const auto first = [results](send_status status) -> const send_result* {
    const auto found = std::ranges::find(results, status, &send_result::status);
    return found == results.end() ? nullptr : &*found;
  };
  const auto* unavailable = first(send_status::unavailable);
  if (first(send_status::confirmed))
    return partial_failure_ == partial_failure::outage ? unavailable : nullptr;
  return unavailable ? unavailable : first(send_status::unknown);
}

bool outage_gate::is_blocking(time_point now) const noexcept {
  return is_outage()
         && (is_probing_ || now < closed_until_ + longest_idle_outage);
}

std::optional<outage_gate::ticket> outage_gate::enter(time_point now) {
  if (is_probing_ || now < closed_until_)
    return std::nullopt;
  is_probing_ = is_outage();
  return ticket{.generation = generation_};
}

outage_gate::change outage_gate::leave(ticket entered,
                                       std::span<const send_result> results,
                                       time_point now, bool is_at_fault) {
  if (const auto pause = requested_pause(results); pause > duration::zero())
    closed_until_ = std::max(closed_until_, now + pause);
  const bool has_failed = find_outage(results) != nullptr;
  if (entered.generation != generation_
      || ((!has_failed || is_at_fault) && !is_outage()))
    return change::none;
  ++generation_;
  is_probing_ = false;
  if (!has_failed) {
    failures_ = 0;
    return change::outage_ended;
  }
  closed_until_ = std::max(closed_until_,
                           now + resend_policy::retry_delay(++failures_));
  return failures_ == 1 ? change::outage_began : change::none;
}

} // namespace inbox::actors
