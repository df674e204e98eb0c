#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json.hpp>

#include "inbox/values/row.hpp"

namespace inboxctl {

/// A JSON document whose members keep their order.
using json = nlohmann::ordered_json;

/// Whether text is valid JSON within the nesting limit. Other text is shown as
/// a string.
bool is_usable_json(std::string_view text);

/// A JSON string; octets that are no UTF-8 become U+FFFD.
std::string json_string(std::string_view text);

/// One row as a JSON object, column by column: numbers exact, instants as
/// RFC 3339 with microseconds, NULL as null. Bytes, and text that is no
/// UTF-8, stand as base64 under "NAME_base64"; the numbers JSON cannot write
/// (NaN, infinity) as strings.
/// @param as_text a column that stands as a string wherever it is UTF-8.
std::string row_json(const inbox::row& columns, std::string_view as_text = {});

using inbox::id_text;

/// An id as JSON: integers as exact integers, anything else as a string.
json id_json(const inbox::value_view& id);

/// The same for a column that may be NULL.
json cell_json(const inbox::value_view& v);

/// A document on a line of its own. A database may say anything, also what is
/// no UTF-8.
std::string document(const json& whole);

/// JSON text with U+0085, U+2028 and U+2029 as escapes. Some readers end a line
/// at them.
std::string escape_line_ends(std::string text);

} // namespace inboxctl
