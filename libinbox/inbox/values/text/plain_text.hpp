#pragma once

// Text that people save: UTF-8 with or without a byte order mark (BOM), whose
// lines end with LF, CRLF or CR. No other encoding is guessed.

#include <cstdint>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"

namespace inbox {

std::string_view without_bom(std::string_view text);

/// Removes spaces, tabs and line breaks from both ends.
std::string_view without_outer_space(std::string_view text);

/// Replaces each CRLF and CR by LF. The text may arrive in pieces of any size.
class line_end_filter {
public:
  std::string add(std::string_view piece);

private:
  bool follows_carriage_return_ = false;
};

/// Refuses invalid UTF-8, and NUL bytes: UTF-16 without a BOM often has no
/// other invalid byte.
/// @returns `errc::undecodable`. The message has the line's number and the
///          cause, but none of its bytes. The caller adds the cure.
expected<void> check_text_line(std::string_view line, std::uint64_t number);

/// A file's text without its BOM, and with LF line ends.
/// @returns the error of `check_text_line` for the first invalid line.
expected<std::string> to_plain_text(std::string_view bytes);

} // namespace inbox
