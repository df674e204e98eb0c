#pragma once

#include <span>
#include <string>
#include <vector>

#include "inbox/rabbitmq/connection.hpp"
#include "inbox/rabbitmq/pending_confirms.hpp"

namespace inbox::rabbitmq {

/// A connection whose channel is in confirm mode. One thread uses it at a time.
class confirm_channel {
public:
  /// How far `publish` got.
  struct progress {
    std::size_t handled = 0;  ///< So many leading messages have a result.
    expected<void> outcome{}; ///< why it stopped early
    bool has_culprit = false; ///< The error was about certain messages alone.
  };

  expected<void> open(const address& broker, const time_limit& limit);

  /// Publishes the messages in order, and waits for their confirms.
  progress publish(std::span<const outgoing> batch,
                   std::span<send_result> results, const time_limit& limit,
                   const pending_confirms::callback& on_confirm);

  /// Reads what the broker sent while the connection was idle.
  /// @returns false if the connection cannot be used any more.
  bool is_open();

private:
  expected<void> publish_one(const outgoing& message, send_result& result,
                             const time_limit& limit);
  expected<void> write(const outgoing& message, const time_limit& limit);
  expected<void> reserve(std::size_t bytes, const time_limit& limit);
  expected<void> await_confirms(const time_limit& limit);
  void on_frame(const amqp_frame_t& frame);
  std::unexpected<failure> stalled() const;

  connection connection_;
  std::string exchange_;
  pending_confirms pending_;
  std::vector<amqp_table_entry_t> header_entries_;
  std::string returned_key_; ///< of the return whose properties come next
  std::optional<std::string> blocked_reason_;
  std::size_t room_ = 0; ///< bytes that can be written without blocking
  std::size_t largest_confirmed_ = 0;
  bool broken_ = false;
};

} // namespace inbox::rabbitmq
