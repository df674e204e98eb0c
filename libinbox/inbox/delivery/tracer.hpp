#pragma once

#include "inbox/delivery/context.hpp"
#include "inbox/delivery/publisher.hpp"

namespace inbox {

/// A row that a handler is called with. What it refers to lives until the
/// tracer returns.
struct traced_call {
  std::string_view queue;    ///< as it is served
  value_view id;             ///< the row's
  std::uint64_t attempt = 1; ///< as `context::attempt` tells it
  std::string_view
    traceparent{};               ///< of whoever sent the row; empty without one
  std::string_view tracestate{}; ///< the same
  /// The name of a workflow's step, whose parent is the span of the job. Empty
  /// for the span of a job. For a durable actor it is a message's name, and the
  /// parent is the sender's span.
  std::string_view step{};
  std::string_view actor_key{}; ///< of a durable actor; otherwise empty
};

/// What a tracer begins with a handler's call.
struct trace_span {
  /// What the handler sends goes on from here; empty leaves it the delivery's.
  std::string traceparent{};
  /// Called when the handler has answered.
  std::function<void(const handled& answer)> end{};
};

/// Begins a span for each row that a handler is called with, and for each step
/// of a workflow, on the handler's thread. What it throws ends no delivery, and
/// is not told.
using tracer = std::function<trace_span(const traced_call& call)>;

/// A handler whose messages, and rows that it enqueues on its thread, belong to
/// the trace of its delivery.
/// @param by may be empty.
handler traced(handler to, tracer by);
/// The same for a batch. What a call with several rows sends belongs to none of
/// their traces.
batch_handler traced(batch_handler to, tracer by);

namespace detail {

/// The trace in a job's headers. A durable actor has none: its messages do.
header_map trace_of(const delivery& job);

/// The key that the program uses; empty unless the job is a durable actor.
std::string_view actor_key_of(const delivery& job);

/// Runs a workflow's step in a span of its own, if there is a tracer.
expected<void> trace_step(const tracer& by, const delivery& job,
                          std::string_view step,
                          const std::function<expected<void>()>& run);

} // namespace detail

/// Sends messages with the headers of this thread's trace, unless they have
/// their own.
publisher traced(publisher to);

} // namespace inbox
