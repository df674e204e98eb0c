#pragma once

#include "inbox/table/new_row.hpp"
#include "inbox/values/error.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::actors {

/// The approximate memory of a `new_row` or an `outgoing`.
template <class Content>
std::size_t content_bytes(const Content& content) {
  auto bytes = sizeof content + content.payload.size();
  for (const auto& [name, text] : content.headers)
    bytes += name.size() + text.size();
  for (const auto* key : {&content.partition_key, &content.unique_key})
    bytes += *key ? (*key)->size() : 0;
  return bytes;
}

inline std::size_t content_bytes(const job_signal& signal) {
  auto bytes = sizeof signal + signal.name.size() + signal.json.size();
  for (const auto* text : {&signal.key, &signal.message_key, &signal.start})
    bytes += *text ? (*text)->size() : 0;
  return bytes;
}

/// Bounds the requests that are accepted and not yet answered.
struct write_budget {
  std::size_t max_requests = 500'000;
  std::size_t max_bytes = std::size_t{1} << 30;
  std::size_t requests = 0;
  std::size_t bytes = 0;

  /// For a writer whose caller keeps the budget.
  static write_budget unlimited() {
    return {.max_requests = SIZE_MAX, .max_bytes = SIZE_MAX};
  }

  /// A request of any size is accepted while there is no other.
  expected<void> acquire(std::size_t size) {
    if (requests > 0 && (requests >= max_requests || bytes + size > max_bytes))
      return refuse(
        errc::overloaded,
        "nothing was written, because the limit of "
          + std::to_string(max_requests) + " waiting requests or "
          + std::to_string(max_bytes)
          + " bytes is reached; wait for replies, then send the request again");
    ++requests;
    bytes += size;
    return {};
  }

  void release(std::size_t size) noexcept {
    --requests;
    bytes -= size;
  }
};

} // namespace inbox::actors
