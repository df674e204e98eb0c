#pragma once

#include <caf/actor.hpp>
#include <caf/expected.hpp>

#include "inbox/actors/caf_error.hpp"
#include "inbox/actors/detail/typed_jobs.hpp"
#include "inbox/actors/message.hpp"
#include "inbox/actors/remote_workers.hpp"
#include "inbox/delivery/context.hpp"
#include "inbox/table/policy.hpp"

namespace inbox {

/// Asks an actor to end its work on a job early. It is what
/// `context::stopping` is to a function. The actor still answers the job's
/// `message`.
struct stop_request {
  std::string queue;                   ///< as in the job's `message`
  std::string id;                      ///< as in the job's `message`
  stop_reason why = stop_reason::none; ///< never `none` in a request

  friend bool operator==(const stop_request&, const stop_request&) = default;

  template <class Inspector>
  friend auto inspect(Inspector& f, stop_request& request) {
    return actors::inspect_fields(f, "inbox::stop_request", request.queue,
                                  request.id, request.why);
  }
};

/// What a typed actor has to take to be a handler. It may take more.
using handler_actor = actors::interface<caf::result<outcome>(message)>;

/// A typed actor that also takes `stop_request` is sent those.
using stoppable_handler_actor = actors::interface<
  caf::result<outcome>(message), caf::result<void>(stop_request)>;

/// The interface of an actor that takes decoded jobs. It may take more.
template <class Job>
using job_handler = actors::interface<caf::result<outcome>(Job, job_info)>;

/// A `job_handler` that also receives stop requests.
template <class Job>
using stoppable_job_handler = actors::interface<
  caf::result<outcome>(Job, job_info), caf::result<void>(stop_request)>;

/// What `supervised` returns.
template <class Factory>
struct supervised_actor {
  std::shared_ptr<Factory> factory; ///< returns the next actor
  backoff restart;                  ///< the waits between its calls
};

/// A handler whose actor is replaced when it ends:
/// `serve(orders, inbox::supervised([&] { return system.spawn(clerk); }))`.
/// @param factory returns an actor's handle or a `caf::expected` of one. It
///        runs on a separate thread, and may block, throw or fail. When the
///        queue stops, a local actor from the factory gets an exit message.
/// @param restart the waits before further calls. They start over once an actor
///        has returned an outcome, or a job has ended it.
template <std::invocable Factory>
supervised_actor<Factory>
supervised(Factory factory, backoff restart = {.first = 100ms, .cap = 10s}) {
  return {std::make_shared<Factory>(std::move(factory)), restart};
}

/// An actor, local or remote, as the handler of a queue. Its actor system
/// outlives the service.
struct actor_handler {
  /// Checks the actor's interface at compile time.
  /// @tparam Job the queue's job type; `void` takes it from the interface.
  template <class... Signatures, class Job = void>
  actor_handler(const caf::typed_actor<Signatures...>& typed,
                std::type_identity<Job> = {})
    : actor{caf::actor_cast<caf::actor>(typed)},
      takes_stop_requests{actors::implements<
        caf::typed_actor<Signatures...>,
        actors::interface<caf::result<void>(stop_request)>>} {
    using handle = caf::typed_actor<Signatures...>;
    using job = typename detail::chosen_job<
      Job, typename detail::jobs_in<typename handle::signatures>::type>::type;
    if constexpr (!detail::takes_job<handle, job>)
      static_assert(actors::implements<handle, handler_actor>,
                    "inbox: a handler actor must respond with inbox::outcome "
                    "to (Job, inbox::job_info), where Job is the queue's job "
                    "type, or to inbox::message; add that to its interface");
    else if constexpr (detail::check_input<job>())
      make_request = detail::make_job_request<job>;
  }

  /// Checks the interface of the factory's actors at compile time.
  template <class Factory, class Job = void>
  actor_handler(const supervised_actor<Factory>& source,
                std::type_identity<Job> = {})
    : takes_stop_requests{false},
      factory{[make = source.factory] { return from_result<Job>((*make)()); }},
      restart{source.restart} {}

  /// For a dynamically typed actor; see `stoppable`.
  explicit actor_handler(caf::actor dynamic, bool stoppable = false)
    : actor{std::move(dynamic)}, takes_stop_requests{stoppable} {}

  caf::actor actor;         ///< answers each job with an `outcome`
  bool takes_stop_requests; ///< whether it is sent a `stop_request`
  /// Decodes a job for a `job_handler`. If null, the actor gets a `message`.
  expected<caf::message> (*make_request)(const delivery&, job_info) = nullptr;
  /// Set by `supervised` instead of `actor`.
  std::function<expected<actor_handler>()> factory{};
  backoff restart{}; ///< the waits between calls of `factory`

private:
  template <class Job, class Handle>
  static expected<actor_handler> from_result(const Handle& handle) {
    return actor_handler{detail::for_job<Job>(handle)};
  }
  template <class Job, class Handle>
  static expected<actor_handler>
  from_result(const caf::expected<Handle>& handle) {
    if (!handle)
      return std::unexpected(to_failure(handle.error()));
    return from_result<Job>(*handle);
  }
};

/// Says that a dynamically typed actor also takes `stop_request`:
/// `serve<job>("mails", inbox::stoppable(worker))`.
inline actor_handler stoppable(caf::actor dynamic) {
  return actor_handler{std::move(dynamic), true};
}

/// The policy for jobs that an actor answers with an error of this category and
/// code: `on_error = {inbox::on_actor_error(caf::sec::invalid_argument,
/// inbox::drop_it)}`.
inline error_policy on_actor_error(const caf::error& kind,
                                   const failure_policy& policy) {
  return {.fits = [code = actors::error_kind(kind)](
                    const failure& why) { return why.native() == code; },
          .what = policy};
}

} // namespace inbox
