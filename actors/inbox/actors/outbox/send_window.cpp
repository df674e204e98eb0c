#include "inbox/actors/outbox/send_window.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace inbox::actors {

namespace {

/// The share of refusals that does not lower the ceiling.
constexpr double tolerated_refusals = 0.05;

/// In its nth round after a cut, the ceiling rises by n * n times this share.
/// So overload recurs rarely, and a much larger capacity is still found soon.
constexpr double ceiling_acceleration = 0.00022;

/// The limit of that rise, for each second since the cut. A rate limit shows
/// overload only after a second or more, which may be many rounds.
constexpr double ceiling_gain_per_second = 0.04;

/// A window of one or two has no slack of its own, so a cut leaves some.
constexpr double headroom = 0.85;

/// The noise is an average of about this many messages.
constexpr double most_noise_samples = 400;

/// A larger share of refusals counts as overload, whatever its cause.
constexpr double highest_noise = 0.55;

} // namespace

send_window::seconds send_window::overdue_after() const {
  return std::max<seconds>(500ms, 4 * latency_);
}

/// Spreads the parts after overload, since a rate limit refuses bursts.
send_window::seconds send_window::gap_after(const part& sent) const {
  if (sent.is_probe || ceiling_ < 2)
    return {};
  return 0.4 * latency_ * static_cast<double>(sent.messages.size()) / ceiling_;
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
  if (sent.sent_at >= period_.start && !sent.is_probe && outcome.sampled > 0)
    count_refusals(sent, outcome);
  if (ceiling_ >= 1)
    return {};
  // A rate limit would refuse an immediate retry too.
  const auto cost = outcome.confirmed > 0 ? outcome.elapsed : latency_ / 3;
  return std::min<seconds>(cost * ((1 / ceiling_) - 1), longest_pacing_pause);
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

double send_window::refusal_threshold() const {
  return 1.5 + (12 * noise_);
}

/// A cumulative sum test: it cuts once the refusals clearly exceed their
/// tolerated share, which includes the noise and the error of its estimate.
void send_window::count_refusals(const part& sent, const summary& outcome) {
  const auto tolerance = noise_ + (tolerated_refusals * (1 - noise_))
                         + std::sqrt(noise_ / noise_samples_);
  period_.peak_load = std::max(period_.peak_load, sent.load.messages);
  period_.length = outcome.now - period_.start - period_.idle - (latency_ / 2);
  if (period_.finished == 0 || period_.length < latency_)
    return; // Nothing shows the capacity yet.
  sample_noise(sent, outcome);
  auto& excess = period_.excess_refusals;
  excess = std::max(0.0,
                    excess + outcome.refused - (tolerance * outcome.sampled));
  if (excess >= refusal_threshold())
    lower_ceiling(outcome.now);
}

/// Cuts the ceiling to about the load that the destination has accepted.
void send_window::lower_ceiling(instant now) {
  const auto level = std::min(ceiling_, period_.peak_load);
  const auto accepted = period_.busy / period_.length; // the average load
  const bool is_first = accepted_load_ == 0;
  auto wanted = accepted < 2 ? accepted * headroom : accepted;
  // The average of a long rise is less than the destination can take. But
  // noise may be overload in fact, which only a calm period can show.
  const bool has_risen = period_.rounds > 12
                         && (period_.was_calm || noise_ < 0.05);
  if (is_first ? accepted > 1.1 : has_risen && (accepted > 1.1 || level > 4))
    wanted = std::clamp(level * 0.8, accepted, accepted * (1.5 + (4 * noise_)));
  // One low average may come from a brief outage.
  const auto lowest = std::min(level / 4,
                               is_first ? level : headroom * accepted_load_);
  ceiling_ = std::clamp(wanted, lowest, level * 0.9);
  ceiling_ = std::max(ceiling_, latency_ / (latency_ + longest_pacing_pause));
  accepted_load_ = accepted;
  // The burst that a rate limit allows distorts a first or very short period.
  if (!is_first && period_.finished > 1)
    record_rate(period_.finished / seconds{now - period_.start}.count());
  // If noise has caused the cut, the ceiling rises sooner.
  period_ = {.start = now, .rounds = 15 * noise_};
}

/// After a steep fall, the former rate was a burst or is out of date, and
/// overload has been sampled as noise.
void send_window::record_rate(double rate) {
  if (rate < accepted_rate_ / 3) {
    accepted_rate_ = noise_ = 0;
    noise_samples_ = 2;
  }
  accepted_rate_ = std::max(accepted_rate_ * 0.85, rate);
}

/// Refusals at a rate that the destination has accepted have another cause,
/// such as one broken server of several. No cut would end them. A higher rate
/// counts a little, until the refusals begin to rise.
void send_window::sample_noise(const part& sent, const summary& outcome) {
  const auto level = std::min(ceiling_, sent.load.messages);
  auto weight = std::min(outcome.sampled, 8.0);
  if (level <= accepted_rate_ * latency_.count())
    period_.was_calm = true;
  else if (period_.was_calm && level >= 1
           && period_.excess_refusals < refusal_threshold() / 5)
    weight /= 5;
  else
    return;
  noise_samples_ = std::min(noise_samples_ + weight, most_noise_samples);
  const auto error = (outcome.refused / outcome.sampled) - noise_;
  noise_ = std::min(noise_ + (error * weight / noise_samples_), highest_noise);
}

} // namespace inbox::actors
