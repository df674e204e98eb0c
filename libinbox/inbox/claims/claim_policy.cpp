#include "inbox/claims/claim_policy.hpp"

namespace inbox::claims {

claim_policy::claim_policy(const settings& options)
  : settings_{options}, turns_{options.turns.value_or(turn_plan::settings{})} {}

bool claim_policy::plan(claim_order& order, instant now) {
  order.start = surveys_.start();
  if (!turns_.is_active())
    order.limit = std::min(order.limit, most_heads_);
  if (!settings_.has_queue_limit)
    return turns_.plan(order, now);
  if (queue_room_ == 0)
    return false;
  order.limit = std::min(order.limit, queue_room_);
  queue_room_ -= order.limit;
  return true;
}

step claim_policy::next(instant now) {
  if (std::exchange(asks_for_room_, false))
    return permit_request{.keys = {""}};
  auto for_turns = settings_.turns ? turns_.next(now) : wait{};
  if (!std::holds_alternative<wait>(for_turns))
    return for_turns;
  auto for_marks = surveys_.next(now);
  if (auto* pause = std::get_if<wait>(&for_marks))
    pause->until = std::min(pause->until, std::get<wait>(for_turns).until);
  return for_marks;
}

void claim_policy::on_wake() noexcept {
  turns_.on_wake();
}

bool claim_policy::on_claimed(const claim_order& order,
                              const claim_report& taken, instant now) {
  if (settings_.has_marks)
    surveys_.on_claimed(taken, now);
  turns_.on_claimed(order, taken, now);
  return_room(order.limit - std::min(order.limit, taken.jobs));
  fit_to_heads(taken);
  return order.turns != nullptr;
}

/// A claim of an ordered queue reads a window that grows with its limit. Behind
/// few keys, nearly all of that is blocked.
void claim_policy::fit_to_heads(const claim_report& taken) noexcept {
  if (!settings_.fewest_heads || taken.jobs == 0)
    return;
  most_heads_ = std::max(3 * taken.jobs,
                         taken.is_full ? most_heads_ : *settings_.fewest_heads);
}

void claim_policy::on_failed(const claim_order& order) {
  turns_.on_failed(order);
  return_room(order.limit);
}

void claim_policy::return_room(std::uint32_t jobs) noexcept {
  if (!settings_.has_queue_limit)
    return;
  queue_room_ += jobs;
  asks_for_room_ = queue_room_ == 0;
}

verdict claim_policy::on_answer(const survey_answer& surveyed, instant now) {
  if (const auto* marks = std::get_if<answer<marks_found>>(&surveyed))
    return {.may_claim = surveys_.on_surveyed(*marks, now)};
  if (const auto* keys = std::get_if<answer<keys_found>>(&surveyed))
    return turns_.on_scanned(*keys, now);
  turns_.on_preview(std::get<answer<std::vector<key_jobs>>>(surveyed).found,
                    now);
  return {.may_claim = true};
}

void claim_policy::on_refused(const refused_job& job, instant now) {
  queue_room_ = 0;
  if (settings_.turns)
    turns_.on_refused(job, now);
}

void claim_policy::on_room(const key_room& room) {
  queue_room_ = room.jobs;
  turns_.on_room(room);
}

std::size_t claim_policy::limited_keys() const noexcept {
  return settings_.has_queue_limit && queue_room_ == 0 ? 1
                                                       : turns_.limited_keys();
}

} // namespace inbox::claims
