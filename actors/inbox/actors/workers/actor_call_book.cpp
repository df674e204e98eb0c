#include "inbox/actors/workers/actor_call_book.hpp"

#include <algorithm>

namespace inbox::actors {

void actor_suspects::add(const std::string& id) {
  // A suspect that another process finishes is never removed.
  constexpr std::size_t capacity = 1024;
  const std::lock_guard lock{mutex_};
  ids_.push_back(id);
  if (ids_.size() > capacity)
    ids_.pop_front();
}

void actor_suspects::remove(const std::string& id) {
  const std::lock_guard lock{mutex_};
  std::erase(ids_, id);
}

bool actor_suspects::contains(const std::string& id) const {
  const std::lock_guard lock{mutex_};
  return std::ranges::find(ids_, id) != ids_.end();
}

void actor_call_book::add(shared_delivery job, async_reply reply) {
  auto id = job->id().to_display();
  const bool is_suspect = suspects_ && suspects_->contains(id);
  waiting_.push_back({.job = std::move(job),
                      .reply = std::move(reply),
                      .id = std::move(id),
                      .is_suspect = is_suspect});
}

actor_call_book::open_calls::value_type* actor_call_book::open_next() {
  if (waiting_.empty())
    return nullptr;
  if (!open_.empty()
      && (waiting_.front().is_suspect || open_.begin()->second.is_suspect)) {
    for (auto& call : waiting_)
      call.has_waited = true;
    return nullptr;
  }
  const auto opened = open_.emplace_hint(open_.end(), ++last_number_,
                                         std::move(waiting_.front()));
  waiting_.pop_front();
  return &*opened;
}

void actor_call_book::finish(std::uint64_t number, handled result) {
  const auto call = open_.extract(number);
  if (!call)
    return;
  if (call.mapped().is_suspect && result)
    suspects_->remove(call.mapped().id);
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

/// A suspect has run alone, so it is the cause. Without a next actor nothing
/// can be tested, and the oldest job is the likeliest cause.
actor_call* actor_call_book::blame() {
  const auto oldest = std::ranges::find_if(
    open_, [](const auto& entry) { return !entry.second.is_bounced; });
  open_calls::node_type cause;
  if (oldest != open_.end() && (!suspects_ || oldest->second.is_suspect))
    cause = open_.extract(oldest);
  // Newest first, so that a full list keeps the likeliest causes.
  for (auto call = open_.rbegin(); suspects_ && call != open_.rend(); ++call)
    if (!call->second.is_bounced)
      suspects_->add(call->second.id);
  release_all();
  return cause ? &open_.insert(std::move(cause)).position->second : nullptr;
}

void actor_call_book::answer(const actor_call& call, handled result) {
  answers_[call.reply].push_back(
    {.job = call.job->number(), .answer = std::move(result)});
}

} // namespace inbox::actors
