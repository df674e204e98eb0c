#pragma once

#include <map>
#include <mutex>

#include "inbox/actors/sessions/connection_pool.hpp"
#include "inbox/delivery/client.hpp"

namespace inbox::actors {

/// Lends the connections of a pool to the handlers of one queue, for their own
/// queries. Thread-safe.
class handler_pool final : public client_lender {
public:
  handler_pool(caf::actor_system& system, const shared_database& database,
               std::uint32_t size, failure_sink on_death = {});
  ~handler_pool() override { close(); }

  expected<handler_client*> lend(const std::stop_token& stop,
                                 const lent_client* beside) override;
  std::optional<failure> take_back(handler_client& used) override;

  /// Interrupts the handlers that still use a connection. Call it before the
  /// actor system ends.
  void close() { pool_.close(); }

private:
  std::unexpected<failure> not_started(const failure& why) const;

  const duration timeout_;
  const std::uint32_t size_;
  connection_pool pool_;
  std::mutex mutex_; ///< guards `loans_`
  std::map<const handler_client*, connection_loan> loans_;
};

} // namespace inbox::actors
