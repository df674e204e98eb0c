#include "input/payload_parser.hpp"

#include <algorithm>
#include <format>

#include <nlohmann/json.hpp>

#include "inbox/values/detail/json_depth.hpp"

#include "octets.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

/// The JSON parser skips a BOM after spaces too, so none must stay there.
std::string_view trim_json_line(std::string_view line) {
  for (auto size = std::string_view::npos; size != line.size();) {
    size = line.size();
    line = inbox::without_outer_space(inbox::without_bom(line));
  }
  return line;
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
  return "syntax error";
}

expected<void> check_json_line(std::string_view text, std::uint64_t line,
                               std::size_t indent) {
  if (inbox::detail::is_json_too_deep(text))
    return inbox::refuse(
      errc::too_large,
      inbox::detail::too_deep_message(std::format("line {}", line))
        + "; raise the limit with --max-depth");
  if (nlohmann::json::accept(text))
    return {};
  return inbox::refuse(errc::undecodable,
                       std::format("line {} is not valid JSON ({}); write one "
                                   "complete JSON value per line",
                                   line, json_error(text, indent)));
}

} // namespace

payload_parser::payload_parser(input_format format, std::uint64_t max_size,
                               consumer on_payload,
                               std::optional<iconv_decoder> decoder)
  : format_{format},
    max_size_{max_size},
    on_payload_{std::move(on_payload)},
    decoder_{std::move(decoder)} {}

expected<void> payload_parser::add(std::string_view bytes) {
  if (!decoder_)
    return split(bytes);
  std::string text;
  const bool is_valid = decoder_->add(bytes, text);
  return split_decoded(text, is_valid);
}

expected<void> payload_parser::finish() {
  std::string text;
  const bool is_valid = !decoder_ || decoder_->finish(text);
  return split_decoded(text, is_valid).and_then([this] {
    const bool has_payload = format_ == input_format::whole
                             || !payload().empty();
    return has_payload ? end_payload() : expected<void>{};
  });
}

bool payload_parser::has_text_lines() const {
  return format_ == input_format::lines || format_ == input_format::jsonl;
}

/// The text before an invalid sequence is split first, to count its lines.
expected<void> payload_parser::split_decoded(std::string_view text,
                                             bool is_valid) {
  if (auto done = split(text); !done || is_valid)
    return done;
  return inbox::refuse(
    errc::undecodable,
    std::format("{} is not valid {} (at byte {} of the input); repair the "
                "input, or name another --encoding",
                place(), decoder_->encoding(), decoder_->offset() + 1));
}

expected<void> payload_parser::split(std::string_view text) {
  std::string filtered;
  if (has_text_lines())
    text = filtered = line_ends_.add(text);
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

/// Files that were concatenated have a BOM at the start of later lines too.
std::string_view payload_parser::payload() const {
  return has_text_lines() || decoder_ ? inbox::without_bom(payload_)
                                      : std::string_view{payload_};
}

expected<void> payload_parser::end_payload() {
  if (!has_text_lines())
    return on_payload_(payload(), line_);
  if (const auto checked = inbox::check_text_line(payload_, line_); !checked)
    return inbox::refuse(
      errc::undecodable,
      checked.error().message()
        + (decoder_ ? "; check the name after --encoding"
                    : "; save the input as UTF-8, or name its encoding, as in "
                      "--encoding UTF-16 or --encoding WINDOWS-1252")
        + (format_ == input_format::lines ? ", or pass --binary" : ""));
  return format_ == input_format::jsonl ? end_json_line(payload())
                                        : on_payload_(payload(), line_);
}

expected<void> payload_parser::end_json_line(std::string_view line) {
  const auto text = trim_json_line(line);
  if (text.empty())
    return {};
  const auto indent = static_cast<std::size_t>(text.data() - line.data());
  if (auto checked = check_json_line(text, line_, indent); !checked)
    return checked;
  return on_payload_(text, line_);
}

std::string payload_parser::place() const {
  return format_ == input_format::whole ? "the payload"
                                        : std::format("line {}", line_);
}

inbox::failure payload_parser::too_large() const {
  return {errc::too_large,
          std::format("{} is larger than the limit of {}; raise the limit with "
                      "--max-payload-size",
                      place(), size_text(max_size_))};
}

} // namespace inboxctl
