#include "input/payload_parser.hpp"

#include <algorithm>
#include <format>

#include <nlohmann/json.hpp>

#include "inbox/values/detail/json_depth.hpp"
#include "inbox/values/utf8.hpp"

#include "octets.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

/// Files that were concatenated have a BOM at the start of later lines.
std::string_view trim_json_line(std::string_view line) {
  constexpr std::string_view bom = "\xef\xbb\xbf";
  while (line.starts_with(bom) || line.starts_with(' ')
         || line.starts_with('\t'))
    line.remove_prefix(line.starts_with(bom) ? bom.size() : 1);
  return line.substr(0, line.find_last_not_of(" \t") + 1);
}

/// Describes the error without quoting the text, which may hold secrets.
/// @param indent how many bytes of the line precede the text.
std::string json_error(std::string_view text, std::size_t indent) {
  try {
    const auto discard = [](int, auto, auto&) { return false; };
    std::ignore = nlohmann::json::parse(text, discard);
  } catch (const nlohmann::json::parse_error& error) {
    if (error.byte > text.size())
      return "the value is incomplete";
    return std::format("syntax error at byte {}", indent + error.byte);
  } catch (const nlohmann::json::out_of_range&) {
    return "a number is out of range";
  }
  return "it contains a NUL byte";
}

expected<void> check_json_line(std::string_view text, std::uint64_t line,
                               std::size_t indent) {
  if (inbox::detail::is_json_too_deep(text))
    return inbox::refuse(
      errc::too_large,
      inbox::detail::too_deep_message(std::format("line {}", line))
        + "; raise the limit with --max-depth");
  // The JSON parser takes a NUL for the end of its input.
  if (text.find('\0') == std::string_view::npos && nlohmann::json::accept(text))
    return {};
  if (!inbox::is_utf8(text))
    return inbox::refuse(errc::undecodable,
                         std::format("line {} is not valid UTF-8 or UTF-16; "
                                     "save the input as UTF-8",
                                     line));
  return inbox::refuse(errc::undecodable,
                       std::format("line {} is not valid JSON ({}); write one "
                                   "complete JSON value per line",
                                   line, json_error(text, indent)));
}

} // namespace

payload_parser::payload_parser(input_format format, std::uint64_t max_size,
                               consumer on_payload)
  : format_{format}, max_size_{max_size}, on_payload_{std::move(on_payload)} {}

expected<void> payload_parser::add(std::string_view bytes) {
  return format_ == input_format::jsonl ? split(decoder_.add(bytes))
                                        : split(bytes);
}

expected<void> payload_parser::finish() {
  return split(decoder_.finish()).and_then([this] {
    const bool has_payload = format_ == input_format::whole
                             || !payload_.empty();
    return has_payload ? end_payload() : expected<void>{};
  });
}

expected<void> payload_parser::split(std::string_view text) {
  while (!text.empty()) {
    const auto end = format_ == input_format::whole ? std::string_view::npos
                                                    : text.find('\n');
    const auto piece = text.substr(0, end);
    if (payload_.size() + piece.size() > max_size_)
      return std::unexpected{too_large()};
    payload_ += piece;
    if (end == std::string_view::npos)
      break;
    if (auto ended = end_payload(); !ended)
      return ended;
    payload_.clear();
    ++line_;
    text.remove_prefix(end + 1);
  }
  return {};
}

expected<void> payload_parser::end_payload() {
  if (format_ != input_format::jsonl)
    return on_payload_(payload_, line_);
  const auto text = trim_json_line(payload_);
  if (text.empty())
    return {};
  const auto indent = static_cast<std::size_t>(text.data() - payload_.data());
  if (auto checked = check_json_line(text, line_, indent); !checked)
    return checked;
  return on_payload_(text, line_);
}

inbox::failure payload_parser::too_large() const {
  return {errc::too_large,
          std::format("{} is larger than the limit of {}; raise the limit with "
                      "--max-payload-size",
                      format_ == input_format::whole
                        ? "the payload"
                        : std::format("line {}", line_),
                      size_text(max_size_))};
}

} // namespace inboxctl
