#pragma once

#include <set>
#include <string>

#include "inbox/job_queue.hpp"
#include "inbox/steps/detail/stored_value.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox {

/// Sends a signal to a workflow. A job takes one signal of each name, so it is
/// safe to send again after an error.
/// @param target a `pqxx::work`, `SQLite::Database`, `sql::Connection`,
///        `PGconn*`, `sqlite3*` or an `inbox::transaction`: the signal commits
///        with that transaction, which locks the job until then. Or an `admin`,
///        or a `service` that serves the queue: the signal commits at once.
/// @returns `errc::no_such_job`; `errc::wrong_type` for a value that is not
///          JSON; `errc::too_large`; `errc::invalid_setting` for the name.
template <class Target>
expected<signal_result> send_signal(Target& target, const subscription& queue,
                                    const job_signal& signal) {
  return signal_target<std::remove_const_t<Target>>::send(target, queue,
                                                          signal);
}

/// The INSERT that sends a signal or a message, for the transaction of any
/// database client. It adds a request to `signals_queue`, which the workflow's
/// service delivers after the commit. Requests for one address stay in order,
/// and one for an unknown job becomes a dead letter.
/// @returns `errc::invalid_setting` unless the queue is in a standard table;
///          the errors of `send_signal` for the name and the value.
expected<sql_statement> signal_statement(const sql_format& format,
                                         const subscription& queue,
                                         const job_signal& signal);

/// Names a job by its unique key.
struct by_key {
  std::string key; ///< as `job_options::unique_key` has it
};

/// A job's id, or its unique key.
struct job_address {
  /// The job with this id.
  template <std::convertible_to<value> Id>
  job_address(const Id& job) : id(job) {}
  /// The job with this key.
  job_address(by_key job) : key{std::move(job.key)} {}

  value id{};                       ///< NULL beside a key
  std::optional<std::string> key{}; ///< nothing beside an id
};

/// How a message is sent to a workflow whose jobs are of type `Job`.
template <class Job>
struct message_options {
  /// A second message with this key is not stored, so a sender can repeat one.
  std::optional<std::string> message_key{};
  /// Is enqueued with the address's key, unless an unfinished job has that key.
  std::optional<Job> start{};
  bool notify = false; ///< See `job_signal::notify`.
};

/// How a signal is sent.
struct signal_options {
  bool notify = false; ///< See `job_signal::notify`.
};

namespace detail {

template <class Target, class Job, class Describe>
expected<signal_result> send_to(Target& target, const job_queue<Job>& queue,
                                const job_address& job, Describe describe) {
  job_signal signal{.job = job.id, .name = {}, .key = job.key};
  try {
    describe(signal);
  } catch (...) {
    return std::unexpected(exception_failure(
      errc::wrong_type, "the signal cannot be written as JSON: "));
  }
  return queue.to_subscription().and_then([&](const subscription& described) {
    return send_signal(target, described, signal);
  });
}

/// The queues to which a send in the caller's transaction may add work.
std::set<std::string> groups_to_wake(const subscription& queue,
                                     const job_signal& signal);

/// A target that keeps the statement for a signal, and sends nothing.
struct statement_target {
  const sql_format& format;
  sql_statement statement{};

  expected<sql_statement> take(const expected<signal_result>& written) {
    if (!written)
      return std::unexpected(written.error());
    return std::move(statement);
  }
};

} // namespace detail

/// Lets the functions that return statements share the code of those that send.
template <>
struct signal_target<detail::statement_target> {
  /// Calls `signal_statement`.
  static expected<signal_result> send(detail::statement_target& target,
                                      const subscription& queue,
                                      const job_signal& signal);
};

/// Sends a signal to a job of the standard table; nlohmann_json writes `data`.
template <class Target, class Job, class T = std::nullptr_t>
expected<signal_result> send_signal(Target& target, const job_queue<Job>& queue,
                                    const job_address& job, std::string name,
                                    const T& data = nullptr,
                                    signal_options options = {}) {
  return detail::send_to(target, queue, job, [&](job_signal& signal) {
    signal.name = std::move(name);
    signal.json = nlohmann::json(data).dump();
    signal.notify = options.notify;
  });
}

/// Adds a message to a workflow's mailbox; see `steps::receive`. Targets and
/// errors are those of `send_signal`.
template <class Target, class Job, class T>
expected<signal_result>
send_message(Target& target, const job_queue<Job>& queue,
             const job_address& job, std::string topic, const T& data,
             const message_options<Job>& options = {}) {
  return detail::send_to(target, queue, job, [&](job_signal& message) {
    message.name = std::move(topic);
    message.json = nlohmann::json(data).dump();
    message.is_message = true;
    message.message_key = options.message_key;
    message.notify = options.notify;
    if (options.start)
      message.start = detail::to_payload(*options.start);
  });
}

/// Sends a `job_signal` through a temporary `PGconn*` or `sqlite3*`.
template <detail::temporary_handle Handle>
expected<signal_result> send_signal(Handle&& handle, const subscription& queue,
                                    const job_signal& signal) {
  return inbox::send_signal(handle, queue, signal);
}

/// Sends a signal through a temporary `PGconn*` or `sqlite3*`.
template <detail::temporary_handle Handle, class Job, class T = std::nullptr_t>
expected<signal_result>
send_signal(Handle&& handle, const job_queue<Job>& queue,
            const job_address& job, std::string name, const T& data = nullptr,
            signal_options options = {}) {
  return inbox::send_signal(handle, queue, job, std::move(name), data, options);
}

/// Sends a message through a temporary `PGconn*` or `sqlite3*`.
template <detail::temporary_handle Handle, class Job, class T>
expected<signal_result>
send_message(Handle&& handle, const job_queue<Job>& queue,
             const job_address& job, std::string topic, const T& data,
             const message_options<Job>& options = {}) {
  return inbox::send_message(handle, queue, job, std::move(topic), data,
                             options);
}

/// The INSERT that sends a signal; nlohmann_json writes `data`.
template <class Job, class T = std::nullptr_t>
expected<sql_statement>
signal_statement(const sql_format& format, const job_queue<Job>& queue,
                 const job_address& job, std::string name,
                 const T& data = nullptr, signal_options options = {}) {
  detail::statement_target target{.format = format};
  return target.take(
    inbox::send_signal(target, queue, job, std::move(name), data, options));
}

/// The INSERT that sends a message to a mailbox. See `signal_statement`.
template <class Job, class T>
expected<sql_statement>
message_statement(const sql_format& format, const job_queue<Job>& queue,
                  const job_address& job, std::string topic, const T& data,
                  const message_options<Job>& options = {}) {
  detail::statement_target target{.format = format};
  return target.take(
    inbox::send_message(target, queue, job, std::move(topic), data, options));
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
    auto sent = signal;
    sent.notify |= lent.lent().announces;
    return send_signal(*lent, queue, sent).transform([&](signal_result result) {
      lent.lent().note({.to = queue.description.name(),
                        .groups = detail::groups_to_wake(queue, signal)});
      return result;
    });
  }
};

} // namespace inbox
