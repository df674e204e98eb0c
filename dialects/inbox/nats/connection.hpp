#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <nats/nats.h>

#include "inbox/nats/address.hpp"
#include "inbox/values/time.hpp"

namespace inbox::nats {

struct destroy {
  void operator()(natsOptions* p) const { natsOptions_Destroy(p); }
  void operator()(natsConnection* p) const { natsConnection_Destroy(p); }
  void operator()(natsSubscription* p) const { natsSubscription_Destroy(p); }
  void operator()(natsMsg* p) const { natsMsg_Destroy(p); }
  void operator()(jsCtx* p) const { jsCtx_Destroy(p); }
  void operator()(jsConsumerInfo* p) const { jsConsumerInfo_Destroy(p); }
};

/// Owns an object of libnats.
template <class T>
using handle = std::unique_ptr<T, destroy>;

/// libnats cannot interrupt a wait, so stop tokens are checked this often.
inline constexpr std::chrono::milliseconds wait_slice{100};

/// For libnats, which counts in milliseconds and treats 0 specially.
std::int64_t to_milliseconds(duration span);

std::string_view payload_of(const natsMsg& message);

/// A connection that does not reconnect: libnats would buffer messages in the
/// meantime, and send them after their batch has been given up.
class connection {
public:
  /// What a wait has brought.
  struct arrival {
    natsStatus status = NATS_OK;
    handle<natsMsg> message{}; ///< null unless the status is `NATS_OK`
  };

  ~connection();

  /// @returns `errc::connect`, `errc::login_refused`.
  expected<void> open(const address& target, duration timeout);

  natsConnection* get() const { return handle_.get(); }
  duration timeout() const { return timeout_; }
  bool is_open() const;

  /// Sends one request and waits for its reply.
  arrival ask(const std::string& subject, const std::string& body) const;

  /// Begins to receive the replies to numbered requests.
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

  /// The name of the stream that stores a subject.
  /// @returns `errc::no_route` if there is none, or more than one.
  expected<std::string> find_stream(const std::string& subject) const;

  /// The settings by which the subject's stream drops messages that it has
  /// confirmed and that no consumer has read.
  std::vector<std::string> find_risks(const std::string& subject) const;

  /// The most recent `-ERR` of the server, such as a denied permission.
  std::string last_error() const;

  /// Describes the call that has just failed in this thread.
  std::unexpected<failure> error(natsStatus status) const;

private:
  handle<natsConnection> handle_;
  handle<natsSubscription> subscription_;
  std::string prefix_; ///< of the subjects for replies
  std::string description_;
  duration timeout_{};
};

} // namespace inbox::nats
