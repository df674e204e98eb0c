#pragma once

#include <mutex>

#include "inbox/store/mail/mailbox.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

/// A caller waits this long for a direct turn, and then stores its requests.
inline constexpr duration direct_patience = 1s;

/// Requests of one caller to one actor that this process may handle without
/// storing them. The caller and the actor's queue share it. Thread-safe.
class request_offer {
public:
  struct result {
    /// For each request. One without a reply has to go to the mailbox.
    std::vector<std::optional<expected<std::string>>> replies{};
    /// Those may have run nevertheless, and their keys prevent a second run.
    bool may_have_run = false;
  };
  /// Runs on any thread, once at most, and must not block.
  using callback = std::function<void(result)>;

  /// What `withdraw` has achieved.
  enum class withdrawal : std::uint8_t {
    unstarted, ///< No handler will see the requests.
    running,   ///< Store them after `make_late`; they then run once.
    too_late,  ///< The turn is over, and the callback will follow.
  };

  request_offer(std::string actor_key, callback done)
    : actor_key_{std::move(actor_key)}, done_{std::move(done)} {}

  /// Before it is shared, in the caller's trace. @pre the request has its key.
  void add(const job_signal& request);

  [[nodiscard]] const std::string& actor_key() const noexcept {
    return actor_key_;
  }
  [[nodiscard]] std::span<const store::stored_message>
  requests() const noexcept {
    return requests_;
  }

  withdrawal withdraw();
  [[nodiscard]] bool is_withdrawn() const;

  /// @returns false if the requests were withdrawn before a handler saw them.
  bool start();
  /// Ends the time in which it can be withdrawn.
  /// @returns whether that has happened since the start.
  bool seal();
  /// Does nothing after a withdrawal. An empty result sends all requests to the
  /// mailbox.
  void finish(result outcome);

private:
  std::string actor_key_;
  std::vector<store::stored_message> requests_;
  mutable std::mutex mutex_;
  callback done_;
  bool has_started_ = false;
  bool is_sealed_ = false;
  bool is_withdrawn_ = false;
};

using shared_offer = std::shared_ptr<request_offer>;

/// Gives a request that a handler is running a key whose reply is stored, so
/// that its copy in the mailbox counts as a repeat. Also for 0.3.0.
void make_late(job_signal& request);

} // namespace inbox
