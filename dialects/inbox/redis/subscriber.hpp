#pragma once

#include <optional>
#include <thread>

#include "inbox/memory/session.hpp"
#include "inbox/redis/broker.hpp"
#include "inbox/redis/link.hpp"
#include "inbox/values/burst.hpp"

namespace inbox::redis {

/// Hears of what is published to the names of one service's queues, on a thread
/// of its own and until it is dropped, and puts it into their mailboxes.
class subscriber {
public:
  subscriber(address to, const broker_settings& settings,
             std::shared_ptr<memory::store> into,
             std::span<const shared_statements> queues,
             const memory::news& wake);
  ~subscriber() { stop_.request_stop(); }

  /// Once it returns, the server sends whatever is published.
  /// @returns as `link::open`; `errc::statement` when the server refuses.
  expected<void> start();

private:
  expected<link> subscribe() const;
  void run(link by);
  failure listen(link& by);
  std::optional<link> subscribe_again() const;
  bool take(const redisReply& said);
  void tell(log_level level, std::string text, std::string why = {}) const;

  const address to_;
  const duration timeout_;
  const log_sink log_;
  const std::shared_ptr<memory::store> into_;
  std::map<std::string, shared_statements, std::less<>> queues_; ///< by name
  std::shared_ptr<void> joined_; ///< the mailboxes are there as long as this
  burst full_;
  std::stop_source stop_; ///< ends every wait of `thread_`
  std::jthread thread_;
};

} // namespace inbox::redis
