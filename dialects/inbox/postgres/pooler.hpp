#pragma once

#include <atomic>
#include <memory>

#include "inbox/postgres/address.hpp"
#include "inbox/postgres/link.hpp"

namespace inbox::postgres {

/// What stands between our sessions and the server.
enum class pooler : std::uint8_t {
  unknown, ///< Nobody has looked yet.
  none,
  by_session,     ///< Each of our sessions keeps one of the server's.
  by_transaction, ///< Each transaction may get another session of the server's.
};

/// What the sessions of one database know about a pooler. Any thread.
struct pooling {
  /// The settings say that there is a pooler by transaction. Statements then
  /// have no names, and nothing is kept from one transaction to the next.
  bool is_expected = false;
  /// What the first session found out.
  std::atomic<pooler> found = pooler::unknown;
};

using shared_pooling = std::shared_ptr<pooling>;

/// Refuses a pooler by transaction that the settings do not mention. Prepared
/// statements, locks and LISTEN would belong to other sessions with the next
/// transaction (B46, B47). The first session compares the server's process with
/// the one that was named at login. If they differ, there is a pooler, and a
/// second session finds out of which kind.
/// @returns `errc::connect`, or the failure of either session.
expected<void> check_pooler(pooling& through, link& on, const address& where,
                            duration timeout);

/// Refuses a pooler by statement, which ends a connection that begins a
/// transaction.
[[nodiscard]] expected<void> check_transactions(link& on, deadline until);

} // namespace inbox::postgres
