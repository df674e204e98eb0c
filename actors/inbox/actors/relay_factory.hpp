#pragma once

#include <map>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/service_snapshot.hpp"

namespace inbox::actors {

class broker_link;

/// A relay is a queue over an outbox's records whose handler sends them.
struct relay_queue {
  subscription queue;                       ///< for `service::serve`
  batch_handler handler;                    ///< for `service::serve`
  std::function<relay_snapshot()> snapshot; ///< for `service::report_relay`
};

/// Makes relays. Those with the same sink log each of its outages once.
class relay_factory {
public:
  /// @param routes sends the messages if the settings have no sink.
  relay_queue make(subscription records, const outbox_settings& how,
                   publisher routes);

private:
  std::map<shared_sink, std::shared_ptr<broker_link>> links_;
};

/// Whether a relay of that table keeps the order of each key.
bool relays_in_order(const table& records, const outbox_settings& how,
                     bool has_sink);

/// How the records of that table are served to a relay.
subscription_settings relayed(const table& records, const outbox_settings& how);

/// The message that a relay sends for a record.
/// @returns `errc::undecodable` if its headers cannot be read.
expected<outgoing> relayed_message(const delivery& record,
                                   const outbox_settings& how);

/// Whether the table can keep what the relay needs.
expected<void> check_relay(const subscription& of, const outbox_settings& how);

/// How long a message has until it is sent again, longer each time, where the
/// table counts.
duration wait_for_handler(duration resend_after,
                          const std::optional<std::uint64_t>& attempt);

} // namespace inbox::actors
