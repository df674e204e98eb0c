#pragma once

#include <memory>
#include <stop_token>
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

/// Appends a command in the server's protocol.
void append_command(std::string& all,
                    const std::vector<std::string_view>& words);

/// A connection to a server whose every wait ends: with the answer, at an
/// instant, or at a stop. One thread at a time.
///
/// Invariant: a wait that has failed closes it. An answer that came late would
/// be taken for that of the next command.
class link {
public:
  /// Connects, logs in and selects the address's database. `until` does not
  /// bound the resolver of host names. Discard the link after a failure.
  /// @param stop as for `stop_on`.
  /// @returns `errc::connect`, `errc::login_refused`, `errc::closed`.
  expected<void> open(const address& to, instant until,
                      const std::stop_token& stop = {});

  /// From now on, a stop of this token ends every wait with `errc::closed`.
  void stop_on(const std::stop_token& stop) { stop_ = stop; }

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

  /// False if the connection is of no more use: closed by either side, or with
  /// something in it that nobody asked for. Only between command and answer.
  bool is_open() const noexcept;

private:
  struct close {
    void operator()(redisContext* c) const noexcept { redisFree(c); }
  };

  expected<void> connect(const address& to, instant until);
  expected<void> log_in(const address& to, instant until);
  expected<void> select_database(const address& to, instant until);
  expected<short> write(std::string_view& rest);
  expected<void> read();
  expected<void> wait(short events, instant until);
  std::unexpected<failure> lose(errc code, std::string why);

  std::unique_ptr<redisContext, close> context_;
  std::unique_ptr<tls_channel> tls_; ///< null without TLS
  std::stop_token stop_;
};

} // namespace inbox::redis
