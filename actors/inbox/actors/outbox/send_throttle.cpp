#include "inbox/actors/outbox/send_throttle.hpp"

#include <cmath>
#include <utility>

namespace inbox::actors {

namespace {

constexpr double round_answers = 16;
constexpr duration shortest_round = 100ms;
constexpr double growth = 1.2;   ///< for each round
constexpr double headroom = 0.8; ///< of a cut
constexpr double deepest_cut = 8;
constexpr double tolerated_refusals = 0.1; ///< for each answer, beside noise
constexpr double max_noise = 0.55;
constexpr double noise_memory = 0.8; ///< the weight of earlier calm rounds

// A fast destination has many rounds, so chance soon causes a cut. It also
// corrects too high a limit soon, so these rules err on that side.
constexpr duration brief_round = 2s;
constexpr double largest_undo = 3;
constexpr double first_cut_floor = 4; ///< messages for each round trip

// These bound the time to recover: a slow start needs three answers and four
// seconds, and the answers are no further apart than the longest gap.
constexpr double slow_start_answers = 3;
constexpr duration slow_start_wait = 4s;
constexpr duration longest_gap = 2500ms;
constexpr double gap_round_trips = 6; ///< for a slow destination

} // namespace

void send_throttle::update(const send_sample& call, seconds latency) {
  now_ = call.ended_at.time_since_epoch() - idle_;
  follow_latency(latency);
  if (std::exchange(latency_, latency) == 0s)
    since_cut_ = since_refusal_ = {.start = now_ - call.elapsed()};
  since_cut_.answered += call.answered;
  if (call.sent_at < lowered_at_)
    return;
  const bool ends_slow_start = slow_start_ > 0 && call.refused > 0;
  update_slow_start(call);
  if (awaits_answer_) {
    awaits_answer_ = call.answered == 0;
    round_ = {.start = now_};
    return;
  }
  round_.answered += call.answered;
  round_.refused += is_calm_ && ends_slow_start ? 0 : call.refused;
  if (is_overloaded())
    cut(call.ended_at);
  else if (round_.answered >= round_answers
           && now_ - round_.start >= std::max<seconds>(latency, shortest_round))
    end_round();
}

/// A limit below one is a pause of many round trips. One reply that took
/// seconds instead of a millisecond would turn it into an hour.
void send_throttle::follow_latency(seconds latency) {
  if (latency_ == 0s)
    return;
  const auto rise = latency / std::exchange(latency_, latency);
  if (limit_ < 1 && rise > 2)
    limit_ = std::min(1.0, limit_ * rise);
  limit_ = std::max(limit_, lowest_limit());
}

double send_throttle::lowest_limit() const {
  return std::min(1 / gap_round_trips, latency_ / longest_gap);
}

/// Answers for each round trip.
double send_throttle::rate_in(const period& past) const {
  return past.answered * (latency_ / std::max(latency_, now_ - past.start));
}

/// By two standard deviations, so that chance rarely explains them. A share
/// that few calm replies have measured adds its own variance.
bool send_throttle::has_more_refusals(const period& round, double share) const {
  const auto all = round.answered + round.refused;
  auto variance = all * share * (1 - share);
  if (!is_calm_ && now_ - round.start < brief_round)
    variance *= 1 + (all / (1 + calm_rounds_.answered + calm_rounds_.refused));
  return round.refused >= (all * share) + (2 * (1 + std::sqrt(variance)))
                            + (tolerated_refusals * round.answered);
}

bool send_throttle::is_overloaded() const {
  // The burst that a rate limit allows can leave a cut far too high.
  const bool measures_noise = is_calm_
                              && (round_.answered < round_answers
                                  || rate_in(round_) > limit_ / deepest_cut);
  return now_ - since_cut_.start >= 2 * latency_
         && has_more_refusals(round_, measures_noise ? max_noise : noise_);
}

void send_throttle::update_slow_start(const send_sample& call) {
  if (call.refused > 0) {
    if (std::exchange(slow_start_, 0) > 0) {
      // Half, because the run may have been a burst that a rate limit allows.
      limit_ = std::max(limit_, rate_in(since_refusal_) / 2);
      lowered_at_ = call.ended_at;
    }
    since_refusal_ = {.start = now_};
    return;
  }
  since_refusal_.answered += call.answered;
  if (since_refusal_.answered >= slow_start_answers
      && now_ - since_refusal_.start
           >= std::max<seconds>(slow_start_wait, 2 * gap_round_trips * latency_)
      && limit() < 2 * call.load.messages)
    slow_start_ = limit() + (2 * call.answered * std::min(limit(), 1.0));
}

void send_throttle::end_round() {
  const auto ended = std::exchange(round_, {.start = now_});
  if (!std::exchange(is_calm_, false)) {
    limit_ *= growth;
    return;
  }
  auto& calm = calm_rounds_;
  if (ended.refused == 0) // The noise has ended, or was overload after all.
    calm = {};
  calm.answered = (noise_memory * calm.answered) + ended.answered;
  calm.refused = (noise_memory * calm.refused) + ended.refused;
  noise_ = std::min(max_noise, calm.refused / (calm.refused + calm.answered));
  limit_ = std::max(limit_, headroom * capacity_ / (1 - noise_));
  undo_needless_cut(ended);
}

/// If the cut has not lowered the share of refusals, the load did not cause
/// them.
void send_throttle::undo_needless_cut(const period& calm) {
  const auto share = calm.refused / (calm.refused + calm.answered);
  if (now_ - calm.start < brief_round && !has_more_refusals(cut_round_, share))
    limit_ = std::clamp(uncut_limit_, limit_, largest_undo * limit_);
}

/// One low average may come from an outage, and the first from one slow reply.
double send_throttle::least_accepted() const {
  if (std::isinf(limit_))
    return std::min(first_cut_floor, shortest_round / latency_);
  return is_calm_ ? 0 : calm_limit_ / deepest_cut;
}

/// A burst distorts the rate of one round, and not that from cut to cut.
void send_throttle::cut(instant now) {
  const auto average = rate_in(since_cut_);
  capacity_ = std::clamp(rate_in(round_), average, 1.5 * average);
  cut_round_ = round_;
  uncut_limit_ = is_calm_ || std::isinf(limit_) ? 0 : limit_;
  const auto accepted = std::max(average, least_accepted());
  // This makes up for only a part of the noise, which may be overestimated.
  const auto calm = accepted / std::sqrt(1 - noise_);
  limit_ = calm_limit_ = std::max(lowest_limit(),
                                  headroom * std::min(limit_, calm));
  since_cut_ = {.start = now_};
  lowered_at_ = now;
  is_calm_ = awaits_answer_ = true;
}

} // namespace inbox::actors
