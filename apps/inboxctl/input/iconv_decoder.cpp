#include "input/iconv_decoder.hpp"

#include <array>
#include <cerrno>
#include <cstdint>
#include <format>
#include <utility>

namespace inboxctl {

iconv_decoder::iconv_decoder(iconv_t handle, std::string encoding)
  : handle_{handle}, encoding_{std::move(encoding)} {}

inbox::expected<iconv_decoder>
iconv_decoder::open(const std::string& encoding) {
  // iconv takes an empty name for the locale's encoding.
  if (!encoding.empty())
    if (auto* handle = iconv_open("UTF-8", encoding.c_str());
        reinterpret_cast<std::intptr_t>(handle) != -1)
      return iconv_decoder{handle, encoding};
  return inbox::refuse(
    inbox::errc::invalid_setting,
    std::format("--encoding \"{}\" is unknown; use a name that `iconv --list` "
                "prints, such as UTF-16 or WINDOWS-1252",
                encoding));
}

bool iconv_decoder::add(std::string_view bytes, std::string& text) {
  pending_ += bytes;
  auto* input = pending_.data();
  auto size = pending_.size();
  const int error = convert(&input, &size, text);
  offset_ += pending_.size() - size;
  pending_.erase(0, pending_.size() - size);
  return error == 0 || error == EINVAL; // EINVAL: a character is incomplete
}

bool iconv_decoder::finish(std::string& text) {
  // Some encodings hold a letter back, because an accent may follow it.
  return convert(nullptr, nullptr, text) == 0 && pending_.empty();
}

int iconv_decoder::convert(char** input, std::size_t* size, std::string& text) {
  std::array<char, 4096> buffer{};
  int error = E2BIG;
  while (error == E2BIG) {
    auto* end = buffer.data();
    auto room = buffer.size();
    const auto result = iconv(handle_.get(), input, size, &end, &room);
    error = result == SIZE_MAX ? errno : 0;
    text.append(buffer.data(), end);
  }
  return error;
}

} // namespace inboxctl
