#pragma once

// The stored form of an agenda: {"entries": [ENTRY, ...], "last": SERIAL}.

#include "inbox/commit/durable/actor_agenda.hpp"

namespace inbox {

using entry_reader = std::function<void(agenda_entry&)>;

/// Times are in microseconds since 1970, as in the other records.
[[nodiscard]] nlohmann::json write_agenda_entry(const agenda_entry& entry);

/// Throws if the text is not an agenda. Unknown fields are ignored.
/// @param on_entry may move from the entry. @returns the last serial.
[[nodiscard]] std::int64_t parse_agenda(std::string_view stored,
                                        const entry_reader& on_entry);

} // namespace inbox
