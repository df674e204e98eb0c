#pragma once

#include <caf/actor.hpp>

#include "inbox/actors/message.hpp"
#include "inbox/values/progress.hpp"

namespace inbox {

namespace actors {

/// What `job_info::report` sends.
struct progress_report {
  std::string id;            ///< of the job
  std::uint64_t attempt = 1; ///< A report for another attempt is ignored.
  job_progress progress;     ///< replaces the job's earlier progress

  template <class Inspector>
  friend auto inspect(Inspector& f, progress_report& report) {
    return inspect_fields(f, "inbox::progress_report", report.id,
                          report.attempt, report.progress.done,
                          report.progress.total, report.progress.message);
  }
};

} // namespace actors

/// What a typed actor receives beside its job. It can be copied, passed to
/// other actors and sent to other nodes.
struct job_info {
  std::string queue{};       ///< the queue's name
  std::string id{};          ///< as in `message` and `stop_request`
  std::uint64_t attempt = 1; ///< deliveries so far, including this one
  header_map headers{};      ///< including the trace headers
  caf::actor caller{};       ///< receives the reports; may be null in a test
  /// For calls to other services; see `delivery::idempotency_key`.
  std::string idempotency_key{};

  /// Lets an actor that takes a `message` report progress:
  /// `job_info::of(job, self->current_sender())`.
  static job_info of(const message& job, const caf::strong_actor_ptr& sender) {
    return {.queue = job.queue,
            .id = job.id,
            .attempt = job.attempt,
            .headers = parse_headers(job.headers).value_or(header_map{}),
            .caller = caf::actor_cast<caf::actor>(sender),
            .idempotency_key = job.idempotency_key()};
  }

  /// Reports progress, as `context::report` does. Any thread; does not block.
  /// A report that arrives after the job's outcome is ignored.
  void report(job_progress progress) const {
    if (caller)
      actors::tell_anonymously(
        caller, actors::progress_report{.id = id,
                                        .attempt = attempt,
                                        .progress = std::move(progress)});
  }

  /// The key travels as a header, so that older releases can read the fields.
  template <class Inspector>
  friend auto inspect(Inspector& f, job_info& info) {
    constexpr auto key_header = "inbox-idempotency-key";
    const auto inspect_with = [&](header_map& all) {
      return actors::inspect_fields(f, "inbox::job_info", info.queue, info.id,
                                    info.attempt, all, info.caller);
    };
    if constexpr (actors::loading_inspector<Inspector>) {
      auto result = inspect_with(info.headers);
      const auto key = info.headers.extract(key_header);
      info.idempotency_key = key ? key.mapped() : std::string{};
      return result;
    } else {
      auto all = info.headers;
      if (!info.idempotency_key.empty())
        all[key_header] = info.idempotency_key;
      return inspect_with(all);
    }
  }
};

} // namespace inbox
