#pragma once

#include <string>
#include <string_view>

#include "inbox/table/table.hpp"
#include "inbox/values/value.hpp"

namespace inbox::actors {

/// What a derived message id is made of. None of it changes while a record
/// waits.
struct record_identity {
  std::string_view source; ///< `relay_settings::source`
  const table_name& table;
  std::string_view name;
  value_view id;
  std::optional<time_point> created_at;
  std::string_view payload;
};

/// The id of a record that stores none: the record's own id if that is a UUID,
/// and otherwise a hash of its identity. Consumers store these ids, so the
/// result for a given record must never change.
std::string derive_message_id(const record_identity& record);

/// A random UUID.
std::string random_message_id();

/// The text of a UUID that is stored as text or as 16 bytes; empty for any
/// other value.
std::string uuid_text(const value_view& id);

} // namespace inbox::actors
