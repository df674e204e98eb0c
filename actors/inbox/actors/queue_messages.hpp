#pragma once

// The messages of a `queue_actor` that the library defines. They cross nodes.

#include "inbox/actors/caf.hpp"
#include "inbox/job_queue.hpp"

namespace inbox {

/// A job that a `queue_actor` has committed.
struct enqueued_job {
  /// The id of the new job, or of the job that has its unique key.
  std::int64_t id = 0;
  row_id::fate became = row_id::fate::added; ///< Added, replaced or kept.

  /// False if another job had its unique key.
  bool is_new() const noexcept { return became == row_id::fate::added; }
};

/// Lets CAF send an `enqueued_job`.
template <class Inspector>
auto inspect(Inspector& f, enqueued_job& job) {
  return inspect_fields(f, "inbox::enqueued_job", job.id, job.became);
}

namespace detail {

/// The fields of `job_options` that are set, by name and as text. CAF 0.17
/// cannot send `std::optional`, and names leave room for later fields.
using option_fields = std::map<std::string, std::string>;

option_fields to_option_fields(const job_options& options);
job_options from_option_fields(const option_fields& fields);

} // namespace detail

/// Lets CAF send `job_options`.
template <class Inspector>
auto inspect(Inspector& f, job_options& options) {
  const auto before = detail::to_option_fields(options);
  auto fields = before;
  const auto visit = [&] {
    return inspect_fields(f, "inbox::job_options", fields);
  };
  if constexpr (std::is_void_v<decltype(visit())>) { // it only prints
    visit();
  } else {
    auto result = visit();
    if (fields != before) // threads may share a message that is being sent
      options = detail::from_option_fields(fields);
    return result;
  }
}

} // namespace inbox
