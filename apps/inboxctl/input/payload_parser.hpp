#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "inbox/values/error.hpp"
#include "inbox/values/text/plain_text.hpp"

#include "input/iconv_decoder.hpp"

namespace inboxctl {

/// How input is divided into payloads.
enum class input_format : std::uint8_t {
  whole,        ///< All bytes are one payload.
  binary_lines, ///< Each "\n" ends a payload. All other bytes are kept.
  lines,        ///< Each line of text is a payload.
  jsonl,        ///< Each line of text that is not blank is one JSON value.
};

inline constexpr std::uint64_t default_max_payload_size = 256U << 20U;

/// Splits input into payloads and validates them. The input may arrive in
/// pieces of any size. Holds one payload at a time.
class payload_parser {
public:
  /// Receives a payload and its line number, counted from 1.
  using consumer = std::function<inbox::expected<void>(std::string_view payload,
                                                       std::uint64_t line)>;

  /// @param max_size of a payload or a line, in bytes.
  /// @param decoder converts the input before it is split.
  payload_parser(input_format format, std::uint64_t max_size,
                 consumer on_payload,
                 std::optional<iconv_decoder> decoder = {});

  /// @returns `errc::too_large` or `errc::undecodable` with the line number, or
  ///          the consumer's error. The parser is unusable after an error.
  inbox::expected<void> add(std::string_view bytes);

  /// Ends the input. The last line needs no line end.
  inbox::expected<void> finish();

private:
  bool has_text_lines() const;
  inbox::expected<void> split(std::string_view text);
  inbox::expected<void> split_decoded(std::string_view text, bool is_valid);
  std::string_view payload() const;
  inbox::expected<void> end_payload();
  inbox::expected<void> end_json_line(std::string_view line);
  std::string place() const;
  inbox::failure too_large() const;

  input_format format_;
  std::uint64_t max_size_;
  consumer on_payload_;
  std::optional<iconv_decoder> decoder_;
  inbox::line_end_filter line_ends_;
  std::string payload_;
  std::uint64_t line_ = 1;
};

} // namespace inboxctl
