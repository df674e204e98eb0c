#pragma once

#include <caf/message.hpp>

#include "inbox/actors/job_info.hpp"
#include "inbox/delivery/handler_adapt.hpp"

namespace inbox::detail {

/// The job type of a signature that takes `(Job, job_info)`, as a list of one
/// or none. CAF stores a signature as a function type or as two type lists.
template <class Signature>
struct job_in_signature {
  using type = list<>;
};
template <class Result, class Job>
struct job_in_signature<Result(Job, job_info)> {
  using type = list<Job>;
};
template <template <class, class> class Signature,
          template <class...> class Inputs, class Job, class Outputs>
struct job_in_signature<Signature<Inputs<Job, job_info>, Outputs>> {
  using type = list<Job>;
};

/// The job types in an actor's list of signatures.
template <class Signatures>
struct jobs_in;
template <template <class...> class List, class... Signatures>
struct jobs_in<List<Signatures...>>
  : joined<typename job_in_signature<Signatures>::type...> {};

/// The queue's job type. For a queue without one (`void`), it is the actor's
/// job type if the actor has exactly one.
template <class QueueJob, class ActorJobs>
struct chosen_job {
  using type = QueueJob;
};
template <class Job>
struct chosen_job<void, list<Job>> {
  using type = Job;
};

/// Whether a typed actor responds to `(Job, job_info)` with an outcome.
template <class Actor, class Job>
inline constexpr bool takes_job = actors::implements<
  Actor, actors::interface<caf::result<outcome>(Job, job_info)>>;
template <class Actor>
inline constexpr bool takes_job<Actor, void> = false;

/// Decodes a job into the request for a typed actor.
template <class Job>
expected<caf::message> make_job_request(const delivery& job, job_info info) {
  try {
    return input_of<Job>::read(job).transform([&info](Job decoded) {
      return caf::make_message(std::move(decoded), std::move(info));
    });
  } catch (...) {
    return std::unexpected(
      exception_failure(errc::undecodable, "cannot decode the payload: "));
  }
}

} // namespace inbox::detail
