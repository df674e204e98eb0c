#pragma once

#include <optional>

#include "inbox/nats/connection.hpp"

namespace inbox::nats {

/// Receives the replies to numbered requests. It closes its connection when it
/// is destroyed.
class reply_inbox {
public:
  /// What a wait has brought.
  struct arrival {
    natsStatus status = NATS_OK;
    handle<natsMsg> message{}; ///< null unless the status is `NATS_OK`
  };

  /// @param server outlives this.
  explicit reply_inbox(const connection& server) : server_(server) {}
  ~reply_inbox();
  reply_inbox(const reply_inbox&) = delete;
  reply_inbox& operator=(const reply_inbox&) = delete;

  expected<void> subscribe();

  /// The subject for the replies to a request.
  std::string subject_for(std::uint64_t request) const {
    return prefix_ + std::to_string(request);
  }

  /// Nothing for a message of a stream, which keeps its own subject.
  std::optional<std::uint64_t> request_of(const natsMsg& reply) const;

  /// Whether `next` would return at once.
  bool has_messages() const;

  arrival next(duration wait);

private:
  const connection& server_;
  std::string prefix_;
  handle<natsSubscription> subscription_;
};

} // namespace inbox::nats
