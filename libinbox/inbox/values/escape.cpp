#include "inbox/values/escape.hpp"

#include "inbox/values/hex.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

std::string escape_controls(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const auto length = utf8_length(text);
    const auto lead = static_cast<unsigned char>(text.front());
    const bool control = (lead < 0x20 && lead != '\t') || lead == 0x7f;
    if (length == 0 || control)
      out += "\\x" + to_hex(text.substr(0, 1));
    else
      out.append(text, 0, length);
    text.remove_prefix(length == 0 ? 1 : length);
  }
  return out;
}

} // namespace inbox
