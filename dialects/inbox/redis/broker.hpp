#pragma once

#include <string_view>

#include "inbox/delivery/publisher.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/values/log.hpp"

/// Messages between processes.
namespace inbox::redis {

/// How a broker over Redis works. Plain data.
struct broker_settings {
  /// Messages that may wait in one queue. While one is full, nothing more is
  /// read for its service; a server that has to keep too much for somebody
  /// ends the connection, and what it kept is lost.
  std::size_t capacity = 1'000'000;
  /// Connections kept for sending, at least one; so many threads send at once.
  std::size_t connections = 4;
  /// Bound on connecting, and on sending one message. It does not bound the
  /// resolver of host names.
  duration timeout = 5s;
  /// Told of a server that is lost and found again, and of full queues.
  log_sink log = log_to_stderr;
  /// Where "now" comes from.
  clock_source clock = host_now;
  /// A larger message is refused with `errc::too_large`, because Redis would
  /// disconnect its subscribers. With 0, the limit is about 28 MiB, or more if
  /// the server's `client-output-buffer-limit` allows it.
  std::size_t max_message_bytes = 0;
};

/// Messages between processes, by Redis' Pub/Sub: each is published under its
/// name, and goes to every service that serves this name at that moment. Redis
/// keeps nothing: whoever is away or stops gets nothing of it. An outbox sends
/// again what was missed. Copies share everything. Any thread.
///
///   inbox::redis::broker bus{"redis://cache"};
///   inbox::service shop{bus};
///   shop.serve("orders", fulfil);
class broker {
public:
  /// @param url `redis://user:password@host:port` or `redis:?socket=/path`.
  ///        `rediss://` uses TLS, with `ca_file`, `cert_file` and `key_file`.
  ///        What cannot be read is refused by whoever uses the broker, with
  ///        `errc::unknown_database`.
  explicit broker(std::string_view url, broker_settings settings = {});

  /// What a service is built over. Any number of them may be.
  operator pool() const { return {to_}; }

  /// Sends from outside a service. A message that may have been published and
  /// may not is `errc::outcome_unknown`. An outbox's message that no subscriber
  /// received is `errc::no_receiver`.
  publisher as_publisher() const;

private:
  expected<shared_database> to_;
};

} // namespace inbox::redis
