#include <algorithm>

#include "inbox/values/text/plain_text.hpp"
#include "inbox/values/utf8.hpp"

#include "inbox/store/mail/signal_request.hpp"
#include "input/payload_parser.hpp"
#include "octets.hpp"
#include "targets.hpp"

namespace inbox::fuzz {

namespace {

using inboxctl::input_format;

/// Small, so that inputs reach it.
constexpr std::size_t fuzzed_payload_limit = 100;

struct parsed_input {
  std::vector<std::pair<std::uint64_t, std::string>> lines;
  std::string error;

  friend bool operator==(const parsed_input&, const parsed_input&) = default;
};

parsed_input parse_in_pieces(input_format format, std::string_view input,
                             std::size_t piece_size, const char* encoding) {
  parsed_input parsed;
  const auto keep = [&](std::string_view payload, std::uint64_t line) {
    require(payload.size() <= fuzzed_payload_limit, "the limit holds");
    parsed.lines.emplace_back(line, payload);
    return expected<void>{};
  };
  std::optional<inboxctl::iconv_decoder> decoder;
  if (encoding != nullptr)
    decoder = inboxctl::iconv_decoder::open(encoding).value();
  inboxctl::payload_parser parser{format, fuzzed_payload_limit, keep,
                                  std::move(decoder)};
  expected<void> status;
  for (std::size_t at = 0; status && at < input.size(); at += piece_size)
    status = parser.add(input.substr(at, piece_size));
  if (status)
    status = parser.finish();
  if (!status)
    parsed.error = status.error().message();
  return parsed;
}

parsed_input parse_input(input_format format, std::string_view input,
                         const char* encoding = nullptr) {
  auto parsed = parse_in_pieces(format, input, input.size(), encoding);
  require(parsed
            == parse_in_pieces(format, input, 1 + input.size() % 5, encoding),
          "the size of the pieces does not matter");
  require(parsed.error.empty() || parsed.error.starts_with("line "),
          "an error names its line");
  return parsed;
}

bool run_binary_lines(std::string_view input) {
  const auto parsed = parse_input(input_format::binary_lines, input);
  std::string joined;
  for (const auto& [number, payload] : parsed.lines)
    joined.append(payload).append("\n");
  require(!parsed.error.empty() || joined == input
            || joined == std::string{input} + "\n",
          "every byte is kept");
  return parsed.error.empty();
}

bool is_clean_text(std::string_view text) {
  return is_utf8(text) && !text.contains('\0') && !text.contains('\r');
}

bool has_clean_lines(const parsed_input& parsed) {
  for (const auto& [number, payload] : parsed.lines)
    require(is_clean_text(payload) && !payload.contains('\n'),
            "a payload is one line of text");
  return parsed.error.empty();
}

bool run_lines(std::string_view input) {
  return has_clean_lines(parse_input(input_format::lines, input));
}

bool run_encoded_lines(std::string_view input) {
  return has_clean_lines(parse_input(input_format::lines, input, "UTF-16LE"));
}

bool run_text_file(std::string_view input) {
  const auto text = to_plain_text(input);
  require(text ? is_clean_text(*text)
               : text.error().message().starts_with("line "),
          "the text is clean, or the error names its line");
  return text.has_value();
}

bool run_jsonl(std::string_view input) {
  const auto parsed = parse_input(input_format::jsonl, input);
  for (const auto& [number, payload] : parsed.lines) {
    require(is_utf8(payload) && payload.find('\0') == std::string::npos,
            "a payload is text");
    const auto again = parse_input(input_format::jsonl, payload);
    require(again.lines.size() == 1 && again.lines.front().second == payload,
            "a payload is one clean line");
  }
  return parsed.error.empty();
}

bool run_escapes(std::string_view input) {
  const auto escaped = inboxctl::printable(input);
  require(is_utf8(escaped), "escaped text is UTF-8");
  for (const char* control : {"\x1b", "\n", "\r", "\u009b", "\u2028"})
    require(escaped.find(control) == std::string::npos, "no control is left");
  require(inboxctl::printable(escaped) == escaped, "nothing is escaped twice");
  return true;
}

bool run_signal_request(std::string_view input) {
  const auto request = parse_signal_request(input);
  require(is_utf8(request ? request->signal.json : request.error().message()),
          "values and errors are text");
  return request.has_value();
}

} // namespace

targets input_targets() {
  using namespace std::string_literals;
  return {
    {.name = "binary_lines",
     .run = run_binary_lines,
     .seeds = {"a\r\n\nb", "\xef\xbb\xbfx\xff\n"}},
    {.name = "encoded_lines",
     .run = run_encoded_lines,
     .seeds = {"\xff\xfex\0\x3d\xd8\0\xde\r\0\n\0y\0"s}},
    {.name = "text_file",
     .run = run_text_file,
     .seeds = {"\xef\xbb\xbfx\u00e9\r\n\ry\n"}},
    {.name = "lines",
     .run = run_lines,
     .seeds = {"a\r\n\nb", "\xef\xbb\xbfx\n"}},
    {.name = "jsonl",
     .run = run_jsonl,
     .seeds = {"\xef\xbb\xbf{\"a\":[1e3,null]}\r\n\n \"\u00e9\" \r2"}},
    {.name = "signal_request",
     .run = run_signal_request,
     .seeds
     = {R"({"queue": "q", "id": 7, "signal": "go", "value": [1]})",
        R"({"key": "k", "topic": "t", "message_key": "m", "start": {}})"}},
    {.name = "escapes",
     .run = run_escapes,
     .seeds = {"\x1b[2J\u009b\u2028\U0001f600\xff"}}};
}

} // namespace inbox::fuzz
