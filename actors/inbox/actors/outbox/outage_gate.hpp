#pragma once

#include <optional>
#include <span>

#include "inbox/transport/sink.hpp"

namespace inbox::actors {

/// Decides when a relay's workers may send. During an outage one batch at a
/// time probes the broker, with growing waits. No I/O; not thread-safe.
class outage_gate {
public:
  /// Permission to send one batch.
  struct ticket {
    std::uint64_t generation = 0;
  };

  enum class change : std::uint8_t { none, outage_began, outage_ended };

  /// What a batch means in which some messages were confirmed, and others found
  /// the destination unavailable.
  enum class partial_failure : std::uint8_t { no_outage, outage };

  explicit outage_gate(partial_failure policy = partial_failure::no_outage)
    : partial_failure_{policy} {}

  /// Nothing while the worker has to wait.
  std::optional<ticket> enter(time_point now);

  /// Takes the results of the batch that had this ticket.
  /// @param is_at_fault the batch's messages fail while others do not, so its
  ///        failure begins no outage.
  change leave(ticket entered, std::span<const send_result> results,
               time_point now, bool is_at_fault = false);

  bool is_outage() const noexcept { return failures_ > 0; }

  /// Whether an outage still holds up records. A relay that has had nothing to
  /// send for a while, because others have sent it, cannot know of its end.
  bool is_blocking(time_point now) const noexcept;

  /// The result that makes a batch an outage; null if it is none. A missing
  /// answer counts only if the broker has confirmed nothing.
  const send_result* find_outage(std::span<const send_result> results) const;

private:
  partial_failure partial_failure_;
  /// Batches that were in flight when it changed say nothing about the present.
  std::uint64_t generation_ = 0;
  std::uint64_t failures_ = 0; ///< in a row
  time_point closed_until_;
  bool is_probing_ = false;
};

} // namespace inbox::actors
