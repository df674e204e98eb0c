#pragma once

#include <map>
#include <optional>

#include "inbox/nats/connection.hpp"
#include "inbox/transport/settings.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::nats {

/// A connection to a durable pull consumer.
///
/// JetStream delivers an unacknowledged message again only after the consumer's
/// `ack_wait`, and newer ones in the meantime. So if messages are outstanding
/// when it connects, it returns nothing until they have been delivered again or
/// another process has acknowledged them, and then sorts what it has.
///
/// It sends the pull requests itself: the fetch functions of libnats 3.4 write
/// past their buffer when the messages of an earlier request arrive late.
class pull_consumer {
public:
  explicit pull_consumer(const source_settings& settings);

  /// Connects, and creates the consumer if it does not exist.
  expected<void> open(const address& target);

  /// Waits at most `wait` for the oldest unacknowledged messages.
  expected<std::vector<outgoing>> next(std::size_t limit, duration wait);

  /// Acknowledges what `next` returned last, and waits for the server.
  expected<void> acknowledge();

  /// Whether the server has answered a pull request.
  bool has_read() const noexcept { return has_read_ && !backlog_; }

private:
  /// The messages that an earlier connection did not acknowledge.
  struct backlog {
    std::size_t count;
    std::uint64_t last_sequence;
    instant due;      ///< The server delivers them again from then on.
    instant deadline; ///< Those still missing then are no longer awaited.
  };

  expected<void> bind();
  expected<handle<jsConsumerInfo>> find_or_create();
  expected<void> fetch(std::size_t limit, duration wait);
  expected<void> request(std::size_t limit, duration wait);
  /// Takes one message or notice from the server.
  /// @returns whether the last request may bring more.
  expected<bool> take(duration wait);
  expected<void> recover(duration wait);

  connection server_;
  source_settings settings_;
  std::string name_;
  std::string stream_;
  handle<jsCtx> context_;
  std::uint64_t request_ = 0;           ///< the number of the last pull request
  std::optional<instant> silent_since_; ///< the first unanswered request
  std::optional<backlog> backlog_;
  /// Fetched and not acknowledged, by stream sequence.
  std::map<std::uint64_t, handle<natsMsg>> fetched_;
  std::size_t returned_ = 0;   ///< how many of them `next` returned last
  std::size_t max_bytes_ = 0;  ///< of a pull request
  bool is_next_large_ = false; ///< The next message exceeds `max_bytes_`.
  bool has_read_ = false;
};

} // namespace inbox::nats
