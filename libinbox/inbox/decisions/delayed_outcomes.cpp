#include "inbox/decisions/delayed_outcomes.hpp"

#include "inbox/decisions/settle.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Beyond this, rejected outcomes give up their leases, so that a fault of the
/// whole table does not stop the queue.
constexpr std::size_t most_rejected_outcomes = 1000;

bool has_met_lock(const settled& result) {
  return result.why && result.why->code() == errc::busy;
}

/// A job that was released has not run. A workflow that goes on decides again,
/// because its writes may be outdated.
bool is_worth_a_lease(const subscription& queue, const settlement& end) {
  return end.what != event::release
         && !(queue.runs_workflows && comes_back(end.what));
}

} // namespace

bool delayed_outcomes::takes(const subscription& queue, const settlement& end,
                             const settled& result) {
  return end.held && result.went == settled::how::failed && result.why
         && (has_met_lock(result)
             || (result.why->is_refusal() && is_worth_a_lease(queue, end)));
}

delayed_outcomes::news delayed_outcomes::add(const outcomes& failed,
                                             instant now) {
  for (const auto& end : failed.ends) {
    entries_.insert_or_assign(end.delivery, end);
    leases_.hold_again(end.delivery, end.id, *end.held, now);
  }
  return sort_out(failed, 0, true, now);
}

std::vector<settlement> delayed_outcomes::take(instant now) {
  std::vector<settlement> ends;
  auto next = groups_.take(now).value_or(group{});
  failures_of_taken_ = next.failures;
  group extending;
  for (const auto job : next.items) {
    const auto found = entries_.find(job);
    if (found == entries_.end()) // `replace` has listed it twice
      continue;
    const auto fence = leases_.take_fence(job);
    if (!fence) {
      extending.items.push_back(job);
      continue;
    }
    ends.push_back(found->second);
    ends.back().held = fence->held;
  }
  groups_.postpone(std::move(extending), lock_backoff, now);
  return ends;
}

delayed_outcomes::news delayed_outcomes::on_written(const outcomes& written,
                                                    instant now) {
  leases_.on_extended(written.results, now, now);
  return sort_out(written, failures_of_taken_, false, now);
}

delayed_outcomes::news delayed_outcomes::sort_out(const outcomes& written,
                                                  std::uint32_t failures,
                                                  bool are_new, instant now) {
  news found;
  const group none{.items = {}, .failures = failures};
  failed_groups failed{.blocked = none, .skipped = none, .rejected = none};
  const bool is_alone = !are_new && written.ends.size() == 1;
  for (std::size_t at = 0; at < written.ends.size(); ++at) {
    const auto& end = written.ends[at];
    auto result = written.results[at];
    auto* next = group_for(end, result, is_alone, failed);
    if (next) {
      next->items.push_back(end.delivery);
    } else {
      entries_.erase(end.delivery);
      leases_.forget(end.delivery);
    }
    if (result.went == settled::how::unknown
        && is_told_by_token(end, queue_.description)) {
      found.unknown.push_back(end);
    } else if (!next || are_new || next == &failed.rejected) {
      auto& list = next ? found.delayed : found.ended;
      list.ends.push_back(end);
      list.results.push_back(std::move(result));
    }
  }
  groups_.isolate(std::move(failed.blocked), lock_backoff, now);
  groups_.postpone(std::move(failed.skipped), lock_backoff, now);
  groups_.postpone(std::move(failed.rejected), rejection_backoff, now);
  return found;
}

delayed_outcomes::group* delayed_outcomes::group_for(const settlement& end,
                                                     const settled& result,
                                                     bool is_alone,
                                                     failed_groups& failed) {
  if (result.went != settled::how::failed || !result.why)
    return nullptr;
  if (has_met_lock(result)) {
    if (!keeps_locked_ && (is_alone || result.was_skipped))
      return nullptr;
    return result.was_skipped ? &failed.skipped : &failed.blocked;
  }
  if (!result.why->is_refusal())
    return result.why->is_retryable() && keeps_locked_ ? &failed.skipped
                                                       : nullptr;
  if (!keeps_rejected_ || !is_worth_a_lease(queue_, end)
      || entries_.size() > most_rejected_outcomes)
    return nullptr;
  // The column's character set may lack a character of the error.
  if (auto& error = entries_.at(end.delivery).error;
      result.why->code() != errc::schema)
    error = to_ascii(error);
  return &failed.rejected;
}

bool delayed_outcomes::replace(const settlement& end, instant now) {
  const auto found = entries_.find(end.delivery);
  if (found == entries_.end())
    return false;
  found->second = end;
  groups_.postpone({.items = {end.delivery}}, lock_backoff, now);
  return true;
}

void delayed_outcomes::give_up(bool also_locked) noexcept {
  keeps_rejected_ = false;
  keeps_locked_ = keeps_locked_ && !also_locked;
  groups_.hurry();
}

} // namespace inbox
