#pragma once

#include <string>

#include "inbox/job_queue.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

/// Sends a signal to a workflow. A job takes one signal of each name, so it is
/// safe to send again after an error.
/// @param target a `pqxx::work`, `SQLite::Database`, `sql::Connection` or an
///        `inbox::transaction`: the signal commits with that transaction, which
///        locks the job until then. Or an `admin`, or a `service` that serves
///        the queue: the signal commits at once.
/// @returns `errc::no_such_job`; `errc::wrong_type` for a value that is not
///          JSON; `errc::too_large`; `errc::invalid_setting` for the name.
template <class Target>
expected<signal_result> send_signal(Target& target, const subscription& queue,
                                    const job_signal& signal) {
  return signal_target<std::remove_const_t<Target>>::send(target, queue,
                                                          signal);
}

/// Sends a signal to a job of the standard table; nlohmann_json writes `data`.
template <class Target, class Job, class T = std::nullptr_t>
expected<signal_result> send_signal(Target& target, const job_queue<Job>& queue,
                                    const value& job, std::string name,
                                    const T& data = nullptr) {
  job_signal signal{.job = job, .name = std::move(name)};
  try {
    signal.json = nlohmann::json(data).dump();
  } catch (...) {
    return tl::make_unexpected(detail::exception_failure(
      errc::wrong_type, "the signal cannot be written as JSON: "));
  }
  return queue.to_subscription().and_then([&](const subscription& described) {
    return send_signal(target, described, signal);
  });
}

/// The signal commits at once, on the connection of the `admin`.
template <>
struct signal_target<admin> {
  /// Calls `admin::signal`.
  static expected<signal_result> send(admin& sender, const subscription& queue,
                                      const job_signal& signal) {
    return sender.signal(queue, signal);
  }
};

/// The signal commits with the handler's or the step's transaction.
template <class Db>
struct signal_target<transaction<Db>> {
  /// Sends by the client library's transaction.
  static expected<signal_result> send(const transaction<Db>& lent,
                                      const subscription& queue,
                                      const job_signal& signal) {
    return send_signal(*lent, queue, signal).map([&](signal_result result) {
      if (result == signal_result::delivered)
        lent.lent().note(
          {.to = queue.description.name(), .groups = {queue.group()}});
      return result;
    });
  }
};

} // namespace inbox
