#include "inbox/values/text/plain_text.hpp"

#include <algorithm>
#include <format>

#include "inbox/values/text/lists.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

std::string_view without_bom(std::string_view text) {
  constexpr std::string_view bom = "\xef\xbb\xbf";
  return text.substr(text.starts_with(bom) ? bom.size() : 0);
}

std::string_view without_outer_space(std::string_view text) {
  constexpr auto space = " \t\r\n";
  text.remove_prefix(std::min(text.find_first_not_of(space), text.size()));
  return text.substr(0, text.find_last_not_of(space) + 1);
}

std::string line_end_filter::add(std::string_view piece) {
  std::string text;
  while (!piece.empty()) {
    if (follows_carriage_return_ && piece.starts_with('\n'))
      piece.remove_prefix(1);
    follows_carriage_return_ = piece.contains('\r');
    text += take_until(piece, '\r');
    if (follows_carriage_return_)
      text += '\n';
  }
  return text;
}

expected<void> check_text_line(std::string_view line, std::uint64_t number) {
  const bool has_nul = line.contains('\0');
  if (!has_nul && is_utf8(line))
    return {};
  return refuse(
    errc::undecodable,
    std::format("line {} is not UTF-8 text{}", number,
                has_nul ? " (it has NUL bytes, as UTF-16 does)" : ""));
}

expected<std::string> to_plain_text(std::string_view bytes) {
  auto text = line_end_filter{}.add(without_bom(bytes));
  std::string_view rest = text;
  for (std::uint64_t number = 1; !rest.empty(); ++number)
    if (auto checked = check_text_line(take_until(rest, '\n'), number);
        !checked)
      return std::unexpected{std::move(checked.error())};
  return text;
}

} // namespace inbox
