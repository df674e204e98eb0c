#pragma once

#include "inbox/steps/send_signal.hpp"

namespace inbox {

namespace store {
struct executor;
} // namespace store

namespace detail {
/// Runs queries on the tables of one queue.
using table_reader = std::function<expected<void>(const store::executor&)>;
} // namespace detail

/// Sends requests through a `Target` that commits them at once.
template <class Target>
struct ask_target {};

/// The request and its polls use the connection of the `admin`.
template <>
struct ask_target<admin> {
  /// See `inbox::ask`.
  static expected<std::string> ask(admin& sender, const subscription& queue,
                                   job_signal request, duration timeout);
  /// @cond
  static expected<void> read(admin& sender, const subscription& queue,
                             const detail::table_reader& reader);
  /// @endcond
};

namespace detail {

template <class Target>
concept can_ask = requires {
  &ask_target<Target>::ask;
};

/// Reads the JSON of a reply. `void` accepts any.
template <class Reply>
expected<Reply> decode_reply([[maybe_unused]] const std::string& json) {
  try {
    if constexpr (std::is_void_v<Reply>)
      return {};
    else
      return stored_value<Reply>::read(nlohmann::json::parse(json));
  } catch (...) {
    return std::unexpected(
      exception_failure(errc::undecodable,
                        "the request has run, but its reply cannot be read: "));
  }
}

} // namespace detail

/// Sends a request to the workflow with a unique key, and blocks until its
/// reply has been committed. For 24 hours, a request with the same
/// `message_key` gets the same reply, also if the workflow has ended.
/// @param target an `admin`, a running `service` or a `test_service`.
/// @param timeout bounds the wait. The send has the pool's statement timeout.
/// @returns the reply as JSON, or the error that the workflow replied with;
///          `errc::job_failed` if it ended without a reply; the errors of
///          `send_signal`. `failure::fate` tells whether the request may still
///          run, as for a dead workflow, which keeps its messages for a
///          redrive.
template <class Target>
expected<std::string> ask(Target& target, const subscription& queue,
                          job_signal request, duration timeout) {
  static_assert(detail::can_ask<Target>,
                "inbox: ask through an admin or a service; a request in a "
                "transaction cannot be answered before that commits");
  if constexpr (detail::can_ask<Target>)
    return ask_target<Target>::ask(target, queue, std::move(request), timeout);
  else
    return {};
}

/// Asks a workflow of the standard table. nlohmann_json writes `data`, and
/// reads the reply.
/// @returns also `errc::undecodable` if the reply is not a `Reply`.
template <class Reply, class Target, class Job, class T>
expected<Reply> ask(Target& target, const job_queue<Job>& queue, by_key actor,
                    std::string topic, const T& data, duration timeout,
                    const message_options<Job>& options = {}) {
  job_signal request{.job = {},
                     .name = std::move(topic),
                     .key = std::move(actor.key),
                     .message_key = options.message_key};
  try {
    request.json = nlohmann::json(data).dump();
    if (options.start)
      request.start = detail::to_payload(*options.start);
  } catch (...) {
    return std::unexpected(detail::exception_failure(
      errc::wrong_type, "the request cannot be written as JSON: "));
  }
  return queue.to_subscription()
    .and_then([&](const subscription& described) {
      return ask(target, described, std::move(request), timeout);
    })
    .and_then(detail::decode_reply<Reply>);
}

} // namespace inbox
