#pragma once

#include <map>
#include <string>

#include "inbox/values/value.hpp"

namespace inbox::actors {

/// Identifies a record within one outbox.
struct record_key {
  std::string name; ///< of its message
  std::string id;   ///< as the header `x-outbox-id` has it

  friend auto operator<=>(const record_key&, const record_key&) = default;
};

/// The records whose message this process is handling, or has handled and not
/// marked yet. The database cannot know that, so the book is what recognises a
/// second copy of such a message. No I/O; not thread-safe.
///
/// A copy can be acknowledged without running: the first job stays in its queue
/// until it is settled, and the record is only marked after that.
class delivery_book {
public:
  enum class arrival : std::uint8_t {
    first,     ///< Look the record up, and report the result to `on_checked`.
    copy,      ///< Another job has the same record.
    undecided, ///< Ask again after the next `on_checked` for this record.
  };

  /// @param job identifies the job that carries the message. The same job may
  ///        be delivered again, which is not a copy.
  /// @param ticket identifies this delivery.
  arrival on_arrival(const record_key& record, const std::string& job,
                     std::uint64_t ticket) {
    const auto [found, is_new] = entries_.try_emplace(record);
    auto& known = found->second;
    if (!is_new && known.now == stage::checking)
      return arrival::undecided;
    if (!is_new && (known.now == stage::marking || known.job != job))
      return arrival::copy;
    known = {.now = stage::checking, .job = job, .ticket = ticket};
    return arrival::first;
  }

  /// @param runs whether the record was found unprocessed, so that the handler
  ///        runs for it.
  void on_checked(const record_key& record, std::uint64_t ticket, bool runs) {
    const auto found = find(record, ticket);
    if (found == entries_.end() || found->second.now != stage::checking)
      return;
    if (runs)
      found->second.now = stage::running;
    else
      entries_.erase(found);
  }

  /// The job was settled in a way that leaves its record unprocessed.
  void on_released(const record_key& record, std::uint64_t ticket) {
    if (const auto found = find(record, ticket);
        found != entries_.end() && found->second.now == stage::running)
      entries_.erase(found);
  }

  /// The record is processed, and waits for its mark.
  void on_processed(const record_key& record) {
    entries_[record].now = stage::marking;
  }

  /// The mark was written, or given up.
  void on_marked(const record_key& record) {
    if (const auto found = entries_.find(record);
        found != entries_.end() && found->second.now == stage::marking)
      entries_.erase(found);
  }

private:
  enum class stage : std::uint8_t { checking, running, marking };
  struct entry {
    stage now = stage::checking;
    std::string job;
    std::uint64_t ticket = 0;
  };
  using entries = std::map<record_key, entry>;

  entries::iterator find(const record_key& record, std::uint64_t ticket) {
    const auto found = entries_.find(record);
    return found != entries_.end() && found->second.ticket == ticket
             ? found
             : entries_.end();
  }

  entries entries_;
};

} // namespace inbox::actors
