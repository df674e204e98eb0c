#pragma once

#include <string>
#include <vector>

#include "inbox/values/error.hpp"
#include "inbox/values/value.hpp"

namespace inbox::detail {

/// Where a search continues.
struct search_cursor {
  std::size_t pass = 0;
  /// The sort keys of the last job scanned; empty at the start of a pass.
  std::vector<value> keys;

  /// A text that is safe in a URL.
  std::string to_text() const;

  /// Reads the result of `to_text`. An empty text is the start of a search.
  /// @returns `errc::invalid_setting` for any other text.
  static expected<search_cursor> parse(std::string_view text);

  /// The error for a cursor that no search with these conditions returned.
  static std::unexpected<failure> invalid();
};

} // namespace inbox::detail
