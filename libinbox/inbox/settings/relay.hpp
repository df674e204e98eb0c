#pragma once

#include "inbox/settings.hpp"
#include "inbox/settings/section.hpp"

namespace inbox::settings {

/// The table of an outbox that has a `preset`, or names no table at all.
/// Nothing for a table that the section describes. Errors stay in `in`.
std::optional<table_spec> read_outbox_preset(section& in);

/// Reads where and how an outbox is relayed. Errors stay in `in`.
relay_destination read_relay(section& in);

/// Refuses settings that the table or the destination cannot follow.
void check_relay_keys(section& in, const relay_destination& relay,
                      const table& records);

} // namespace inbox::settings
