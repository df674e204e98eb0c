#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "inbox/values/headers.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// A message to send. Its name says where it goes (`service::route`).
struct outgoing {
  std::string name;      ///< where it goes
  std::string payload{}; ///< octets; kept exactly
  header_map headers{};  ///< for whoever handles it

  // These mean the same as in `new_row` when the message goes into a table. A
  // table or broker that cannot keep one of them refuses the message.

  std::optional<std::string> partition_key{}; ///< jobs of one key run in order
  duration delay{};                           ///< until the job is due
  std::optional<std::int64_t> priority{};     ///< smaller ones run first
  std::optional<std::string> unique_key{};    ///< a table has one job of each

  /// The same each time that the message is sent, so that brokers and consumers
  /// recognise a duplicate. An outbox sets it.
  std::string message_id{};
};

/// Names the table and the payload of a record that waits for a handler. A
/// table that deletes processed records cannot otherwise tell a copy of one of
/// them from a message of another sender.
inline constexpr std::string_view record_check_header = "x-outbox-check";

} // namespace inbox
