#pragma once

#include "inbox/admin/jobs/result_polls.hpp"
#include "inbox/steps/ask.hpp"
#include "inbox/store/durable/request_status.hpp"

namespace inbox::detail {

/// How a blocking request reaches the database, and how it waits.
struct ask_steps {
  /// Stores the request within that time.
  std::function<expected<signal_result>(const job_signal&, duration)> send;
  /// Calls the reader on a connection, for which it waits that long at most.
  std::function<expected<void>(const table_reader&, duration)> read;
  /// Waits for the next poll. @returns the reply, if it has arrived meanwhile.
  std::function<store::request_status(const result_polls&)> pause;
  std::function<instant()> now = instant::clock::now;
  std::optional<instant> begun{}; ///< of the timeout, if that is earlier
  /// A direct turn has had the request, so no error says that it has not run.
  bool may_have_run = false;
};

/// Sends one request, once, and blocks until it has ended.
/// @param address what `store::make_request` has returned for it.
/// @returns as `inbox::ask`.
[[nodiscard]] expected<std::string>
ask_and_wait(const subscription& queue, const job_signal& request,
             const store::request_address& address, duration timeout,
             const ask_steps& steps);

} // namespace inbox::detail
