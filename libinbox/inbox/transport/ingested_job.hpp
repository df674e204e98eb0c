#pragma once

#include <string>

#include "inbox/table/new_row.hpp"
#include "inbox/table/table.hpp"
#include "inbox/values/error.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox {

/// The longest result of `ingest_key`, and the width of its column.
inline constexpr std::size_t longest_ingest_key = 400;

/// What tells a message from every other: its topic and its id, in ASCII. Empty
/// for a message without an id.
std::string ingest_key(const outgoing& message);

/// The job that a broker's message becomes. It leaves out a key and headers
/// that the table has no column for.
new_row ingested_job(const outgoing& message, const table& target);

/// Whether an insert failed because of a message's content, and not because of
/// the database or the table.
bool is_about_content(const failure& why);

} // namespace inbox
