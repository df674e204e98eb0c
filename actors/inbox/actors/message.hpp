#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include <caf/fwd.hpp>

#include "inbox/actors/caf.hpp"
#include "inbox/delivery/delivery.hpp"

namespace inbox {

/// A column of a row on its way to another node.
struct message_column {
  std::string name;        ///< the column's
  std::uint8_t role = 0;   ///< a `column_role`
  std::uint8_t kind = 0;   ///< a `value_kind`
  std::int64_t number = 0; ///< or microseconds, or a double's bits
  std::string octets;      ///< what is no number

  /// The column as it crosses nodes.
  static message_column of(const table_column& described,
                           const value_view& seen);

  /// Valid while this column lives.
  value_view value() const noexcept;

  friend bool operator==(const message_column&, const message_column&)
    = default;

  template <class Inspector>
  friend auto inspect(Inspector& f, message_column& c) {
    return actors::inspect_fields(f, "inbox::message_column", c.name, c.role,
                                  c.kind, c.number, c.octets);
  }
};

/// Every described column of a row.
std::vector<message_column> columns_of(const delivery& d);
/// The row again.
row to_row(const std::vector<message_column>& columns);

/// A delivery as an actor handler receives it: owned values, so that it may
/// cross nodes. The actor answers with an `inbox::outcome`.
struct message {
  std::string queue;         ///< the one that was served
  std::string id;            ///< decimal, text as it is, bytes as hex
  std::uint64_t attempt = 1; ///< deliveries so far, this one included
  std::string group;         ///< empty where the table has none
  std::string headers;       ///< a JSON object
  std::string payload;       ///< octets
  std::vector<message_column> columns{}; ///< all others that are described

  /// Copies what the delivery lends.
  static message of(const delivery& d);

  /// The whole row, as `read_row` makes a described struct of it:
  ///
  ///   const auto job = inbox::read_row<mail_job>(mail.to_row());
  row to_row() const;

  /// For calls to other services; see `delivery::idempotency_key`.
  [[nodiscard]] std::string idempotency_key() const;

  friend bool operator==(const message&, const message&) = default;

  template <class Inspector>
  friend auto inspect(Inspector& f, message& m) {
    return actors::inspect_fields(f, "inbox::message", m.queue, m.id, m.attempt,
                                  m.group, m.headers, m.payload, m.columns);
  }
};

/// Makes the messages that cross nodes known to a host's configuration. Call
/// it before the host's actor system exists. In CAF 1.x the 200 type ids from
/// `INBOX_FIRST_TYPE_ID`, 1000 by default, are the library's.
void configure(caf::actor_system_config& host);

} // namespace inbox
