#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <type_traits>

#include <iconv.h>

#include "inbox/values/error.hpp"

namespace inboxctl {

/// Converts input to UTF-8 with iconv(3). The input may arrive in pieces of any
/// size.
class iconv_decoder {
public:
  /// @returns `errc::invalid_setting` for an encoding that iconv does not have.
  static inbox::expected<iconv_decoder> open(const std::string& encoding);

  /// Appends the characters that are complete to `text`.
  /// @returns false at an invalid sequence; `text` has all that precedes it.
  [[nodiscard]] bool add(std::string_view bytes, std::string& text);

  /// Ends the input. @returns false if it ends within a character.
  [[nodiscard]] bool finish(std::string& text);

  const std::string& encoding() const noexcept { return encoding_; }

  /// How many bytes of the input were converted.
  std::uint64_t offset() const noexcept { return offset_; }

private:
  struct closer {
    void operator()(iconv_t handle) const noexcept { iconv_close(handle); }
  };

  iconv_decoder(iconv_t handle, std::string encoding);

  /// @returns iconv's `errno`, or 0.
  int convert(char** input, std::size_t* size, std::string& text);

  std::unique_ptr<std::remove_pointer_t<iconv_t>, closer> handle_;
  std::string encoding_;
  std::string pending_; ///< the beginning of a character
  std::uint64_t offset_ = 0;
};

} // namespace inboxctl
