#pragma once

#include <memory>
#include <vector>

#include <hiredis/hiredis.h>

#include "inbox/redis/address.hpp"
#include "inbox/redis/tls.hpp"
#include "inbox/values/time.hpp"

namespace inbox::redis {

struct free_reply {
  void operator()(redisReply* r) const noexcept { freeReplyObject(r); }
};
using reply = std::unique_ptr<redisReply, free_reply>;

/// The bytes of a string reply; empty for any other reply.
inline std::string_view bytes_of(const redisReply& value) {
  return {value.str, value.str ? static_cast<std::size_t>(value.len) : 0};
}

/// A connection to a server whose every wait ends: with the answer, at an
/// instant, or by a file that can be read. One thread at a time.
///
/// Invariant: a wait that has failed closes it. An answer that came late would
/// be taken for that of the next command.
class link {
public:
  /// Connects and logs in. `until` does not bound the resolver of host names.
  /// @param wake ends every wait with `errc::closed` once it can be read; -1
  ///        for none.
  /// @returns `errc::connect`, `errc::login_refused`.
  static expected<link> open(const address& to, instant until, int wake = -1);

  /// Sends a command. After a failure the server has not got all of it, and
  /// does nothing.
  /// @returns `errc::connection_lost`, `errc::timed_out`.
  expected<void> send(const std::vector<std::string_view>& words,
                      instant until);

  /// Sends commands that are already in the server's protocol. After a failure
  /// the server may have run some of them.
  expected<void> send_encoded(std::string_view rest, instant until);

  /// The next thing that the server says.
  /// @param max_bytes a longer reply ends the connection with
  /// `errc::too_large`.
  /// @returns as `send`; `errc::statement` when it is a refusal.
  expected<reply> receive(instant until, std::size_t max_bytes = SIZE_MAX);

  /// Sends one command and waits for its reply.
  [[nodiscard]] expected<reply> ask(const std::vector<std::string_view>& words,
                                    instant until) {
    return send(words, until).and_then([&] { return receive(until); });
  }

  /// Whether the connection is of no more use: closed by either side, or with
  /// something in it that nobody asked for. Only between command and answer.
  bool has_ended() const noexcept;

private:
  struct close {
    void operator()(redisContext* c) const noexcept { redisFree(c); }
  };

  explicit link(int wake) : wake_{wake} {}
  expected<void> connect(const address& to, instant until);
  expected<void> log_in(const address& to, instant until);
  expected<short> write(std::string_view& rest);
  expected<void> read();
  expected<void> wait(short events, instant until);
  tl::unexpected<failure> lose(errc code, std::string why);

  std::unique_ptr<redisContext, close> context_;
  std::unique_ptr<tls_channel> tls_; ///< null without TLS
  int wake_;
};

} // namespace inbox::redis
