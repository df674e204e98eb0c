#include "inbox/actors/nodes/front_wire.hpp"

namespace inbox::actors {

std::size_t size_of(const front_request& request) {
  constexpr std::size_t per_payload = 32;
  auto bytes = sizeof request + request.queue.size() + request.key.size()
               + request.request_key.size();
  for (const auto& payload : request.payloads)
    bytes += per_payload + payload.size();
  // Each job gets a copy of the options.
  for (const auto& [name, text] : request.fields)
    bytes += (name.size() + text.size()) * request.payloads.size();
  return bytes;
}

expected<void> check_size(const front_request& request) {
  if (size_of(request) <= max_request_bytes)
    return {};
  return refuse(errc::too_large, "a request of a front node may have 64 MiB; "
                                 "send fewer or smaller jobs at once");
}

front_reply front_reply::of(std::uint64_t number,
                            expected<std::string> result) {
  if (result)
    return {.number = number, .text = std::move(*result)};
  const auto& why = result.error();
  return {.number = number,
          .what = kind::failed,
          .text = why.message(),
          .code = static_cast<std::uint8_t>(why.code()),
          .fate = static_cast<std::uint8_t>(why.fate()),
          .native = why.native()};
}

/// What a later release has added reads as the most careful known value.
expected<std::string> front_reply::read() const {
  if (what == kind::done)
    return text;
  const bool is_known_code = code <= static_cast<int>(errc::refused);
  const bool is_known_fate = what == kind::failed
                             && fate <= static_cast<int>(request_fate::ended);
  return std::unexpected(
    failure{is_known_code ? static_cast<errc>(code) : errc::job_failed, text}
      .with_native(native)
      .with_fate(is_known_fate ? static_cast<request_fate>(fate)
                               : request_fate::may_have_run));
}

} // namespace inbox::actors
