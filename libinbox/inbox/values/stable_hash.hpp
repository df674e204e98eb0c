#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "inbox/values/hex.hpp"

namespace inbox {

/// 64-bit FNV-1a. Its results are stored, so they must be the same on every
/// machine and in every release.
class stable_hash {
public:
  stable_hash& add_bytes(std::string_view bytes) noexcept {
    for (const unsigned char byte : bytes)
      add_unit(byte);
    return *this;
  }

  /// One round of the hash, for a number that may be larger than a byte.
  stable_hash& add_unit(std::uint64_t unit) noexcept {
    state_ = (state_ ^ unit) * 0x100000001b3;
    return *this;
  }

  /// The length comes first, so that fields cannot run into each other.
  stable_hash& add_field(std::string_view field) {
    return add_bytes(std::to_string(field.size()) + ":").add_bytes(field);
  }

  std::uint64_t number() const noexcept { return state_; }

  std::string hex() const {
    std::string bytes;
    for (int shift = 56; shift >= 0; shift -= 8)
      bytes += static_cast<char>(state_ >> shift);
    return to_hex(bytes);
  }

private:
  std::uint64_t state_ = 0xcbf29ce484222325;
};

} // namespace inbox
