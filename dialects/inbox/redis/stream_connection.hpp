#pragma once

#include <atomic>
#include <optional>
#include <stop_token>

#include "inbox/redis/link.hpp"

namespace inbox::redis {

/// A connection to one database whose waits a stop token can end. One thread at
/// a time.
class stream_connection {
public:
  stream_connection();
  ~stream_connection();
  stream_connection(const stream_connection&) = delete;
  stream_connection& operator=(const stream_connection&) = delete;

  /// While the result lives, a stop ends every wait with `errc::closed`. After
  /// a stop, `is_open` is false.
  auto interrupt_on(const std::stop_token& stop) {
    return std::stop_callback{stop, [this] { interrupt(); }};
  }

  /// Connects, logs in and selects the database, unless that is done already.
  /// @returns `errc::connect`, `errc::login_refused`, `errc::closed`.
  expected<void> connect(const address& server, instant until);

  bool is_open() const;

  /// Sends one command and waits for its reply. @pre connected.
  expected<reply> ask(const std::vector<std::string_view>& command,
                      instant until) {
    return link_->ask(command, until);
  }

  /// @returns `errc::no_route` if the key is no stream and cannot become one.
  expected<void> check_stream(const std::string& key, bool may_be_missing,
                              instant until);

  /// For pipelines. @pre connected.
  link& wire() { return *link_; }

private:
  void interrupt();

  int wake_; ///< an eventfd
  std::atomic<bool> interrupted_ = false;
  std::optional<link> link_;
};

} // namespace inbox::redis
