#pragma once

#include "inbox/table/new_row.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/transport/relay_settings.hpp"
#include "inbox/values/outgoing.hpp"
#include "inbox/values/row.hpp"

namespace inbox::actors {

/// Whether a new record of this table stores its message's id.
bool stores_message_id(const table& records);

/// The id that the publisher has chosen, in `message_id` or in the header;
/// empty if there is none. A header that was copied from a job does not count.
std::string chosen_message_id(const outgoing& message);

/// Sets a message's id and the header that carries it.
void set_message_id(outgoing& message, std::string id);

/// The record of a message. What the table has no column for is kept in
/// headers, including the message's id.
new_row record_for(const outgoing& message, const table& records,
                   time_point now);

/// One unprocessed record, as a claim or a query has read it.
struct record_view {
  const subscription& outbox;
  const row& columns;
  value_view id;
  header_map headers; ///< from its headers column and its header columns
};

/// The message of a record, with its ids, its key and its remaining delay.
/// @param source see `relay_settings::source`.
outgoing message_from(record_view record, std::string_view source,
                      time_point now);

/// Sets `record_check_header`.
void add_record_check(outgoing& message, const table& records);

/// Whether a job can stem from a record that this table has deleted.
bool may_be_of_deleted_record(const header_map& headers,
                              std::string_view payload, const table& records);

/// Gives a message the topic and the headers that a relay's settings ask for.
void address_message(outgoing& message, const table& records,
                     const row& columns, const relay_settings& settings);

} // namespace inbox::actors
