#pragma once

#include <string>

#include "inbox/values/stable_hash.hpp"
#include "inbox/values/value.hpp"

namespace inbox {

/// The name by which processes tell each other of a row: its id as text, short
/// and plain enough for any column. Where that leaves something out, a hash of
/// the whole id follows, which is the same on every machine (FNV-1a).
inline std::string short_id(const value_view& id) {
  auto shown = id.to_display();
  const auto whole = id_text(id);
  if (shown == whole && !whole.ends_with(' ')) // MySQL ignores such blanks
    return shown;
  return shown + "#" + std::to_string(stable_hash{}.add_bytes(whole).number());
}

} // namespace inbox
