#include "inbox/actors/lease/endings.hpp"

#include <algorithm>

#include "inbox/store/workflows/children.hpp"

namespace inbox::actors {

namespace {

/// A row whose handler ended is no crash suspect when it comes back.
in_work::ending ending_of(event what, duration wait) {
  if (wait > duration::zero() || what == event::retry
      || what == event::retry_after)
    return in_work::ending::retried;
  return what == event::snooze ? in_work::ending::snoozed
                               : in_work::ending::gone;
}

} // namespace

bool endings::end_unrun(const delivery& d) {
  if (auto again = trouble_.end_again(d))
    finish(std::move(*again));
  else if (auto stopped = cancelled_->requests().intercept(d))
    finish(std::move(*stopped));
  else if (auto unrun = conclude_unrun(d, about(d)))
    conclude(d, std::move(*unrun));
  else
    return false;
  return true;
}

void endings::on_call_end(const call_end& end) {
  const auto asked = cancelled_->take_reason(end);
  const auto d = rows_.find(end.delivery);
  if (!d)
    return;
  if (end.asked == stop_reason::lease_lost && end.answer)
    log_.lost_while_running(*d);
  auto with = about(*d);
  with.asked = asked;
  const auto instead = rows_.judge(*d, end.answer);
  conclude(*d, inbox::conclude(*d, instead ? *instead : end.answer, with));
}

circumstances endings::about(const delivery& d) const {
  return {jitter_of(d), d.attempt() ? 0 : trouble_.failures(d.id()),
          stop_reason::none, &clock_};
}

void endings::conclude(const delivery& d, conclusion c) {
  if (c.fault && !d.attempt())
    trouble_.on_failed(d.id());
  expired_ += c.decision.note == settle_note::expired ? 1 : 0;
  log_.concluded(d, c);
  if (c.stops)
    stop_(*c.fault);
  finish(std::move(c.decision.end));
}

void endings::finish(settlement&& end) {
  ++unsettled_;
  ends_.push_back(std::move(end));
}

void endings::on_delayed(const settlement& end, const settled& result) {
  const bool is_rejected = result.why && result.why->is_refusal();
  if (is_rejected)
    log_.refused(end, *result.why);
  rows_.set_aside(end.delivery, is_rejected && end.error != cancelled_reason);
}

void endings::on_settled(const settlement& end, const settled& went,
                         instant now) {
  unsettled_ -= std::min<std::size_t>(unsettled_, 1);
  if (went.why && went.why->is_refusal() && rows_.is_set_aside(end.delivery)) {
    auto given_up = went;
    given_up.why = failure{errc::closed, "the rejected outcome was given up: "
                                           + went.why->message()};
    log_.settled(end, given_up, now);
  } else {
    log_.settled(end, went, now);
  }
  const auto d = rows_.find(end.delivery);
  if (!d)
    return;
  const auto wait = trouble_.on_settled(*d, end, went);
  rows_.finish(end.delivery, ending_of(end.what, wait),
               wait > duration::zero() ? std::optional{now + wait}
                                       : std::nullopt);
}

} // namespace inbox::actors
