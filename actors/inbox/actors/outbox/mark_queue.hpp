#pragma once

#include <algorithm>
#include <deque>

#include "inbox/actors/outbox/records.hpp"
#include "inbox/decisions/retry_groups.hpp"

namespace inbox::actors {

/// Marks that one statement or transaction writes.
struct mark_batch {
  shared_records table;
  event kind = event::ack; ///< `ack`, `discard` or `retry`
  std::vector<value> ids;
  std::uint32_t failures = 0; ///< after which it was set aside
};

/// Marks that are not written yet, gathered into batches. No I/O; not
/// thread-safe.
class mark_queue {
public:
  /// A record whose mark does not fit stays unprocessed, and is sent again.
  static constexpr std::size_t capacity = 100'000;

  /// @returns false when the queue is full.
  bool add(shared_records table, event kind, value id) {
    if (size_ >= capacity)
      return false;
    ++size_;
    // A custom statement must not run twice for a record, which a batch that
    // fails halfway would cause.
    const std::size_t limit = table->has_custom(kind) ? 1 : batch_size;
    const auto recent = std::min(batches_.size(), open_batches);
    const auto open = std::find_if(
      batches_.end() - static_cast<std::ptrdiff_t>(recent), batches_.end(),
      [&](const mark_batch& batch) {
        return batch.table == table && batch.kind == kind
               && batch.ids.size() < limit;
      });
    if (open == batches_.end())
      batches_.push_back(
        {.table = std::move(table), .kind = kind, .ids = {std::move(id)}});
    else
      open->ids.push_back(std::move(id));
    return true;
  }

  /// The batch to write now, if any.
  std::optional<mark_batch> take(instant now) {
    if (auto retry = set_aside_.take(now)) {
      mark_batch joined = retry->items.front();
      joined.failures = retry->failures;
      for (std::size_t at = 1; at < retry->items.size(); ++at)
        joined.ids.push_back(std::move(retry->items[at].ids.front()));
      return joined;
    }
    if (batches_.empty())
      return std::nullopt;
    auto first = std::move(batches_.front());
    batches_.pop_front();
    size_ -= first.ids.size();
    return first;
  }

  /// Sets aside a batch that has met a lock or was rejected, so that only the
  /// records which cause that wait.
  /// @returns false if so many wait that the cause is likely the whole table.
  bool set_aside(const mark_batch& batch, const backoff& pause, instant now) {
    constexpr std::size_t most_set_aside = 1000;
    if (set_aside_.size() >= most_set_aside)
      return false;
    std::vector<mark_batch> each;
    each.reserve(batch.ids.size());
    for (const auto& id : batch.ids)
      each.push_back({.table = batch.table, .kind = batch.kind, .ids = {id}});
    set_aside_.isolate({.items = std::move(each), .failures = batch.failures},
                       pause, now);
    return true;
  }

  /// When a batch that was set aside is due.
  std::optional<instant> next_retry() const { return set_aside_.next_due(); }
  void hurry() noexcept { set_aside_.hurry(); }

  /// A batch that failed goes last, so that it holds back no other.
  void put_back(mark_batch batch) {
    size_ += batch.ids.size();
    batches_.push_back(std::move(batch));
  }

  /// Whether waiting would not make the next batch larger.
  bool has_full_batch() const noexcept { return batches_.size() > 1; }
  bool empty() const noexcept {
    return batches_.empty() && set_aside_.size() == 0;
  }

private:
  static constexpr std::size_t batch_size = 100;
  /// How far back `add` searches for a batch with room.
  static constexpr std::size_t open_batches = 32;

  std::deque<mark_batch> batches_;
  std::size_t size_ = 0;               ///< of `batches_`
  retry_groups<mark_batch> set_aside_; ///< one record in each item
};

} // namespace inbox::actors
