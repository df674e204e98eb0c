#pragma once

#include "postgres_link.hpp"
#include "relay_stage.hpp"

namespace bench {

/// Called with a record's id once the broker has confirmed it.
using on_confirmed = std::function<void(std::int64_t id)>;

/// The raw relay: reads 100 records, publishes them, waits for the broker's
/// confirmations and deletes them. It takes no locks, so only one may run.
class relay_loop {
public:
  static inbox::expected<relay_loop> open(const relay_route& route);

  /// Relays until the table is empty.
  inbox::expected<void> drain(const on_confirmed& confirmed);

private:
  relay_loop(pg_link database, std::unique_ptr<broker_client> broker)
    : database_{std::move(database)}, broker_{std::move(broker)} {}

  inbox::expected<void> relay(const pg_result& records,
                              const on_confirmed& confirmed);

  pg_link database_;
  std::unique_ptr<broker_client> broker_;
  std::string source_ = unique_source();
  std::string last_id_ = "0"; ///< Reads begin behind the deleted rows.
};

} // namespace bench
