#include "inbox/actors/outbox/send_window.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace inbox::actors {

namespace {

/// The share of refusals that does not lower the ceiling.
constexpr double tolerated_refusals = 0.08;

/// In its nth round after a cut, the ceiling rises by n * n times this share.
/// So overload recurs rarely, and a much larger capacity is still found soon.
constexpr double ceiling_acceleration = 0.0003;

/// The limit of that rise, for each second since the cut. A rate limit shows
/// overload only after a second or more, which may be many rounds.
constexpr double ceiling_gain_per_second = 0.04;

/// A window of one or two has no slack of its own, so a cut leaves some.
constexpr double headroom = 0.85;

/// What remains of the samples of the noise after a cut.
constexpr double noise_memory = 0.8;

} // namespace

send_window::seconds send_window::overdue_after() const {
  return std::max<seconds>(500ms, 4 * latency_);
}

/// The time that even a lone message takes is no sign of overload.
send_window::seconds send_window::target_latency() const {
  return base_latency_ + ((timeout_ - base_latency_) / 3);
}

send_window::seconds send_window::late_after() const {
  return (target_latency() + timeout_) / 2;
}

/// The share of a part's load that the destination finishes in good time. It is
/// over one if a few messages were slow, and many others passed them.
double send_window::affordable_share(const part& sent,
                                     const summary& outcome) const {
  const auto finished = static_cast<double>(sent.messages.size())
                        - outcome.failed + outcome.others_confirmed;
  const auto scale = is_limited() && !outcome.has_stragglers
                       ? target_latency() / outcome.elapsed
                       : 1;
  return finished * scale / sent.load.messages;
}

send_window::seconds send_window::update(const part& sent,
                                         const summary& outcome) {
  const bool is_first = !std::exchange(has_confirmed_,
                                       has_confirmed_ || outcome.confirmed > 0);
  if (outcome.confirmed > 0 && (outcome.failed == 0 || !outcome.is_overdue)) {
    latency_ += (outcome.elapsed - latency_) / (is_first ? 1 : 4);
    if (is_first || sent.load.messages == 1 || outcome.elapsed < base_latency_)
      base_latency_ = std::min<seconds>(outcome.elapsed, timeout_);
  }
  if (!is_limited() || (sent.has_hanging && outcome.failed > 0))
    return {};
  if (outcome.elapsed > late_after()) {
    shrink(sent, outcome);
    return {};
  }
  if (is_first)
    period_ = {.start = sent.sent_at};
  grow(sent, outcome);
  if (sent.sent_at >= period_.start && !sent.is_probe)
    count_refusals(sent, outcome);
  if (ceiling_ >= 1 || outcome.confirmed == 0)
    return {};
  return std::min<seconds>(outcome.elapsed * ((1 / ceiling_) - 1),
                           longest_pacing_pause);
}

void send_window::grow(const part& sent, const summary& outcome) {
  const auto finished = static_cast<double>(sent.messages.size())
                        - outcome.failed;
  if (finished == 0)
    return;
  // Even a destination with one worker finishes `safe` times the load in time.
  // More is a test of whether it works in parallel.
  const auto safe = std::min(4.0, target_latency() / outcome.elapsed);
  const bool is_queueing = outcome.elapsed > 1.25 * base_latency_;
  const auto factor = std::max(
    safe, is_queueing ? 1.2 + (1 / sent.load.messages) : 2.5);
  limit_.messages = std::max(limit_.messages, sent.load.messages * factor);
  limit_.bytes = std::max(limit_.bytes, sent.load.bytes * factor);
  if (sent.sent_at < period_.start)
    return;
  const auto rounds = finished / (sent.load.messages + 0.25);
  period_.finished += finished;
  period_.rounds += rounds;
  period_.busy += finished * outcome.elapsed;
  const auto gain = std::min(
    ceiling_acceleration * period_.rounds * period_.rounds,
    ceiling_gain_per_second
      * (1 + seconds{outcome.now - period_.start}.count()));
  if (!sent.is_probe)
    ceiling_ *= std::pow(1 + gain, rounds);
}

/// A request that times out is usually processed all the same, so the window
/// shrinks as soon as replies are late.
void send_window::shrink(const part& sent, const summary& outcome) {
  const auto share = std::max(
    affordable_share(sent, outcome),
    outcome.failed > 0 ? 0 : 0.95 * late_after() / outcome.elapsed);
  if (share >= 1 || sent.load.messages == 1)
    return;
  const auto messages = std::max(1.0, sent.load.messages * share);
  limit_.messages = std::min(limit_.messages, messages);
  limit_.bytes = std::min(limit_.bytes, sent.load.bytes * share);
  // Neither an outage nor the rest of an earlier overload shows the capacity.
  if (share == 0 || (std::isfinite(ceiling_) && period_.rounds < 3))
    return;
  ceiling_ = std::min(ceiling_, messages);
  period_ = {.start = outcome.now};
}

/// A cumulative sum test: it cuts once the refusals clearly exceed their
/// tolerated share. Noise varies, so it raises both the share and the
/// threshold.
void send_window::count_refusals(const part& sent, const summary& outcome) {
  const auto count = static_cast<double>(sent.messages.size());
  const auto tolerance = tolerated_refusals + (noise_ * (1.3 - (noise_ / 2)));
  noise_ *= std::pow(0.999, count / sent.load.messages);
  period_.peak_load = std::max(period_.peak_load, sent.load.messages);
  period_.length = outcome.now - period_.start - period_.idle - (latency_ / 2);
  if (period_.finished == 0 || period_.length < latency_)
    return; // Nothing shows the capacity yet.
  sample_noise(sent, outcome);
  auto& excess = period_.excess_refusals;
  excess = std::max(0.0, excess + outcome.refused - (tolerance * count));
  if (excess >= 1.5 + (20 * noise_))
    lower_ceiling(outcome.now);
}

/// Cuts the ceiling to about the load that the destination has accepted.
void send_window::lower_ceiling(instant now) {
  const auto level = std::min(ceiling_, period_.peak_load);
  const auto accepted = period_.busy / period_.length; // the average load
  const bool is_first = accepted_load_ == 0;
  auto wanted = accepted < 2 ? accepted * headroom : accepted;
  // The average of a long rise is less than the destination can take.
  if (accepted > 1.1 && (is_first || period_.rounds > 8))
    wanted = std::clamp(level * 0.8, accepted, accepted * 1.5);
  // One low average may come from a brief outage.
  const auto lowest = std::min(level / 4,
                               is_first ? level : headroom * accepted_load_);
  ceiling_ = std::clamp(wanted, lowest, level * 0.9);
  ceiling_ = std::max(ceiling_, latency_ / (latency_ + longest_pacing_pause));
  accepted_load_ = accepted;
  // The first period includes the burst that a rate limit allows.
  accepted_rate_ = is_first
                     ? 0
                     : std::max(accepted_rate_ * 0.7,
                                (period_.finished - 1)
                                  / seconds{now - period_.start}.count());
  noise_ = calm_refusals_ / (calm_messages_ + 4);
  calm_refusals_ *= noise_memory;
  calm_messages_ *= noise_memory;
  // If noise has caused the cut, the ceiling rises sooner.
  period_ = {.start = now, .rounds = 20 * noise_};
}

/// Refusals at a load and a rate that the destination has accepted have another
/// cause, such as one broken server of several. No cut would end them.
void send_window::sample_noise(const part& sent, const summary& outcome) {
  if (sent.load.messages > std::max(1.0, accepted_load_)
      || period_.finished >= 0.95 * accepted_rate_
                               * seconds{outcome.now - period_.start}.count())
    return;
  const auto count = static_cast<double>(sent.messages.size());
  const auto weight = std::min(count, 4.0);
  calm_messages_ += weight;
  calm_refusals_ += weight * outcome.refused / count;
}

} // namespace inbox::actors
