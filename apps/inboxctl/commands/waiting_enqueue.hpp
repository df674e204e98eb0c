#pragma once

// `enqueue --wait` and `enqueue --then`.

#include "commands/result.hpp"
#include "input/spool.hpp"

namespace inboxctl {

/// What waits for the enqueued jobs: the command, another job, or both.
struct waiting_options {
  result_request result{};
  std::optional<std::string> then_queue{};
  std::string then_payload{};

  bool is_set() const noexcept { return result.waits || then_queue; }

  /// The queues that the command needs, beginning with `queue`.
  std::vector<std::string> queues_with(const std::string& queue) const {
    if (!then_queue || *then_queue == queue)
      return {queue};
    return {queue, *then_queue};
  }
};

/// The jobs that the command line describes.
struct given_jobs {
  std::string queue;
  inbox::new_row row; ///< without a payload
  spool& payloads;
  std::uint64_t count = 0;
};

void add_waiting_options(CLI::App& to, waiting_options& options);

/// Adds the jobs and the one that follows them, and waits if asked to.
inbox::expected<exit_code> enqueue_waiting(const workspace& work,
                                           const waiting_options& options,
                                           const given_jobs& jobs,
                                           const surroundings& with);

} // namespace inboxctl
