#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>

#include "inbox/transport/sink.hpp"

namespace inbox::actors {

/// Remembers the messages for which a sink was unavailable, to tell a message
/// that always fails from an outage. No I/O; not thread-safe.
class failing_messages {
public:
  /// Takes the results of a batch.
  void record(std::span<const outgoing> batch,
              std::span<const send_result> results) {
    if (first_failures_.size() > most_messages)
      first_failures_.clear();
    bool has_confirmed = false;
    for (std::size_t at = 0; at < batch.size(); ++at) {
      const auto status = results[at].status;
      has_confirmed = has_confirmed || status == send_status::confirmed;
      if (status == send_status::unavailable || status == send_status::unknown)
        first_failures_.try_emplace(batch[at].message_id, confirmed_batches_);
      else if (!first_failures_.empty())
        first_failures_.erase(batch[at].message_id);
    }
    confirmed_batches_ += has_confirmed ? 1 : 0;
  }

  /// Whether each message has failed before.
  [[nodiscard]] bool have_failed(std::span<const outgoing> batch) const {
    return std::ranges::all_of(batch, [this](const outgoing& message) {
      return first_failures_.contains(message.message_id);
    });
  }

  /// Whether each message has failed, and the sink has confirmed others since.
  [[nodiscard]] bool are_at_fault(std::span<const outgoing> batch) const {
    return std::ranges::all_of(batch, [this](const outgoing& message) {
      const auto found = first_failures_.find(message.message_id);
      return found != first_failures_.end()
             && found->second < confirmed_batches_;
    });
  }

private:
  /// Forgetting bounds the memory, and costs one false outage at most.
  static constexpr std::size_t most_messages = 10'000;

  std::uint64_t confirmed_batches_ = 0;
  /// For each message id, `confirmed_batches_` at its first failure.
  std::unordered_map<std::string, std::uint64_t> first_failures_;
};

} // namespace inbox::actors
