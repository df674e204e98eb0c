#include "inbox/actors/workers/actor_call_book.hpp"

#include <algorithm>

namespace inbox::actors {

void actor_suspects::add(const std::string& id, std::size_t width) {
  // A suspect that another process finishes is never removed.
  constexpr std::size_t capacity = 1024;
  remove(id);
  const std::lock_guard lock{mutex_};
  widths_.emplace_back(id, width);
  if (widths_.size() > capacity)
    widths_.pop_front();
}

void actor_suspects::remove(const std::string& id) {
  const std::lock_guard lock{mutex_};
  std::erase_if(widths_, [&id](const auto& job) { return job.first == id; });
}

std::optional<std::size_t> actor_suspects::width(const std::string& id) const {
  const std::lock_guard lock{mutex_};
  for (const auto& [suspect, calls] : widths_)
    if (suspect == id)
      return calls;
  return std::nullopt;
}

void actor_call_book::add(shared_delivery job, async_reply reply) {
  auto id = job->id().to_display();
  const auto width = suspects_ ? suspects_->width(id) : std::nullopt;
  waiting_.push_back({.job = std::move(job),
                      .reply = std::move(reply),
                      .id = std::move(id),
                      .is_suspect = width.has_value(),
                      .width = width.value_or(actor_suspects::any_width)});
}

actor_call_book::open_calls::value_type* actor_call_book::open_next() {
  if (waiting_.empty())
    return nullptr;
  if (width_ != actor_suspects::any_width)
    find_width();
  const auto width = std::min(width_, waiting_.front().width);
  if (open_.size() >= width) {
    for (auto& call : waiting_)
      call.has_waited = true;
    return nullptr;
  }
  width_ = width;
  const auto opened = open_.emplace_hint(open_.end(), ++last_number_,
                                         std::move(waiting_.front()));
  waiting_.pop_front();
  return &*opened;
}

void actor_call_book::find_width() {
  width_ = actor_suspects::any_width;
  for (const auto& [number, call] : open_)
    width_ = std::min(width_, call.width);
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

/// A suspect that was the only job in the actor is the cause. Without a next
/// actor nothing can be tested, and the oldest job is the likeliest cause.
actor_call* actor_call_book::blame() {
  const auto was_read = [](const auto& entry) {
    return !entry.second.is_bounced;
  };
  const auto oldest = std::ranges::find_if(open_, was_read);
  const auto read = static_cast<std::size_t>(
    std::ranges::count_if(open_, was_read));
  // Newest first, so that a full list keeps the likeliest causes.
  for (auto call = open_.rbegin(); suspects_ && call != open_.rend(); ++call)
    if (was_read(*call))
      suspects_->add(call->second.id, call->second.is_suspect
                                        ? (read + 1) / 2
                                        : actor_suspects::any_width);
  open_calls::node_type cause;
  if (oldest != open_.end()
      && (!suspects_ || (oldest->second.is_suspect && read == 1)))
    cause = open_.extract(oldest);
  release_all();
  return cause ? &open_.insert(std::move(cause)).position->second : nullptr;
}

void actor_call_book::answer(const actor_call& call, handled result) {
  answers_[call.reply].push_back(
    {.job = call.job->number(), .answer = std::move(result)});
}

} // namespace inbox::actors
