#include "inbox/actors/workers/actor_call_book.hpp"

#include <algorithm>

namespace inbox::actors {

void actor_call_book::add(shared_delivery job, async_reply reply) {
  auto id = job->id().to_display();
  waiting_.push_back(
    {.job = std::move(job), .reply = std::move(reply), .id = std::move(id)});
}

actor_call_book::open_calls::value_type*
actor_call_book::open_next(instant now) {
  next_change_ = instant::max();
  if (waiting_.empty())
    return nullptr;
  if (suspects_) {
    const std::lock_guard lock{suspects_->mutex};
    const auto& job = *waiting_.front().job;
    if (suspects_->jobs.room_for(job, open_.size(), now) == 0) {
      for (auto& call : waiting_)
        call.has_waited = true;
      next_change_ = suspects_->jobs.next_change(now);
      return nullptr;
    }
    waiting_.front().is_suspect = suspects_->jobs.was_lost(job);
    suspects_->jobs.on_start(job, open_.size(), now);
  }
  const auto opened = open_.emplace_hint(open_.end(), ++last_number_,
                                         std::move(waiting_.front()));
  waiting_.pop_front();
  return &*opened;
}

void actor_call_book::finish(std::uint64_t number, handled result) {
  if (const auto call = open_.extract(number))
    answer(call.mapped(), std::move(result));
}

void actor_call_book::release_waiting(const shared_delivery& only) {
  std::erase_if(waiting_, [&](const actor_call& call) {
    if (only && call.job != only)
      return false;
    answer(call, actor_unavailable());
    return true;
  });
}

void actor_call_book::release_all() {
  for (const auto& [number, call] : std::exchange(open_, {}))
    answer(call, actor_unavailable());
  release_waiting();
}

/// Without a next actor nothing can be tested, and the oldest job is the
/// likeliest cause.
actor_call* actor_call_book::blame() {
  const auto was_read = [](const auto& entry) {
    return !entry.second.is_bounced;
  };
  const auto oldest = std::ranges::find_if(open_, was_read);
  const auto read = static_cast<std::size_t>(
    std::ranges::count_if(open_, was_read));
  bool is_found = !suspects_;
  // Newest first, so that a full list keeps the likeliest causes.
  for (auto call = open_.rbegin(); suspects_ && call != open_.rend(); ++call) {
    const std::lock_guard lock{suspects_->mutex};
    if (was_read(*call))
      is_found = suspects_->jobs.on_loss(*call->second.job, read,
                                         call->first == oldest->first);
  }
  auto cause = is_found && oldest != open_.end() ? open_.extract(oldest)
                                                 : open_calls::node_type{};
  release_all();
  return cause ? &open_.insert(std::move(cause)).position->second : nullptr;
}

void actor_call_book::answer(const actor_call& call, handled result) {
  if (call.is_suspect) {
    const std::lock_guard lock{suspects_->mutex};
    suspects_->jobs.on_end(call.job->number());
    if (result)
      suspects_->jobs.on_outcome(*call.job);
  }
  answers_[call.reply].push_back(
    {.job = call.job->number(), .answer = std::move(result)});
}

} // namespace inbox::actors
