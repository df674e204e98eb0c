#pragma once

#include "inbox/delivery/argument.hpp"
#include "inbox/delivery/publisher.hpp"

namespace inbox::actors {

/// Sends by code of the user's. What it throws is a failure like any other, and
/// ends no thread.
template <class Publisher>
expected<void> send_by(const Publisher& to, const outgoing& message) {
  try {
    return to(message);
  } catch (...) {
    return std::unexpected(inbox::detail::exception_failure(
      errc::handler_failed, "the publisher threw: "));
  }
}

} // namespace inbox::actors
