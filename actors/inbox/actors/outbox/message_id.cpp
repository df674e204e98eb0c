#include "inbox/actors/outbox/message_id.hpp"

#include <array>
#include <bit>
#include <random>

#include "inbox/values/hex.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox::actors {

namespace {

constexpr std::size_t uuid_bytes = 16;
constexpr std::array<std::size_t, 4> uuid_hyphens{8, 13, 18, 23};

std::string format_uuid(std::string_view bytes) {
  auto text = to_hex(bytes);
  for (const auto position : uuid_hyphens)
    text.insert(position, 1, '-');
  return text;
}

bool is_uuid(std::string_view text) {
  if (text.size() != (2 * uuid_bytes) + uuid_hyphens.size())
    return false;
  for (const auto position : uuid_hyphens)
    if (text[position] != '-')
      return false;
  return text.find_first_not_of("0123456789abcdefABCDEF-") == std::string::npos;
}

} // namespace

std::string uuid_text(const value_view& id) {
  const auto stored = id.as_octets().value_or("");
  if (id.kind() == value_kind::bytes && stored.size() == uuid_bytes)
    return format_uuid(stored);
  return is_uuid(stored) ? std::string{stored} : std::string{};
}

std::string derive_message_id(const record_identity& record) {
  if (auto uuid = uuid_text(record.id); !uuid.empty())
    return uuid;
  const auto number = record.id.as_integer();
  const auto id
    = number
        ? std::to_string(*number)
        : stable_hash{}.add_field(record.id.as_octets().value_or("")).hex();
  const auto created = record.created_at ? std::to_string(
                         record.created_at->time_since_epoch().count())
                                         : "";
  stable_hash hash;
  hash.add_field(record.source)
    .add_field(record.table.qualified())
    .add_field(record.name);
  return id + "-" + hash.add_field(created).add_field(record.payload).hex();
}

/// It keeps no generator, whose state a forked process would share.
std::string random_message_id() {
  thread_local std::random_device device;
  const std::array<std::uint32_t, 4> words{device(), device(), device(),
                                           device()};
  auto bytes = std::bit_cast<std::array<char, uuid_bytes>>(words);
  bytes[6] = static_cast<char>((bytes[6] & 0x0f) | 0x40); // version 4
  bytes[8] = static_cast<char>((bytes[8] & 0x3f) | 0x80); // RFC 4122 variant
  return format_uuid({bytes.data(), bytes.size()});
}

} // namespace inbox::actors
