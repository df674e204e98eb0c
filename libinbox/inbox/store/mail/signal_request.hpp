#pragma once

#include "inbox/values/error.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

/// A signal or a message, and the queue of its job.
struct signal_request {
  std::string queue{}; ///< empty if the request names none
  job_signal signal{};
};

/// Reads the payload of a job in `signals_queue`.
/// @returns `errc::undecodable` with what is wrong.
expected<signal_request> parse_signal_request(std::string_view text);

/// Writes the payload of a job in `signals_queue`.
/// @pre `check_signal` accepts the signal.
/// @returns `errc::wrong_type` for text that is not UTF-8; `errc::undecodable`
///          for a request that could not be read back.
expected<std::string> write_signal_request(std::string_view queue,
                                           const job_signal& signal);

/// The payload of a job in `inbox.signals`, which has to name its queue. An id
/// is that of the standard table.
expected<signal_request> parse_routed_request(std::string_view text);

} // namespace inbox
