#pragma once

#include "inbox/actors/outbox.hpp"

namespace inbox::actors {

/// Sends the rows of a table of records, in their order. While nobody takes
/// messages it waits, and no row spends an attempt.
batch_handler relay_by(publisher to, const outbox_settings& how);

/// How a name's records are served to it.
subscription_settings relayed(const outbox_settings& how);

/// Whether the table can keep what the relay needs.
expected<void> check_relay(const subscription& of, const outbox_settings& how);

/// How long a message has until it is sent again, longer each time, where the
/// table counts.
duration wait_for_handler(duration resend_after,
                          const std::optional<std::uint64_t>& attempt);

} // namespace inbox::actors
