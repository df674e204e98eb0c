#include "inbox/store/jobs/job_results.hpp"

#include <algorithm>

namespace inbox::store {

/// The queue is not in the WHERE clause, where a planner could prefer its index
/// to the primary key.
expected<std::vector<row>> read_results(const executor& tables,
                                        std::span<const value> ids) {
  constexpr std::size_t max_ids = 4096;
  std::vector<row> jobs;
  for (std::size_t at = 0; at < ids.size(); at += max_ids) {
    auto found = tables.rows(
      "SELECT {id}, CASE WHEN {in_queue} THEN 1 ELSE 0 END AS inbox_in_queue, "
      "{status}, {processed_at}, {last_error}, {result}, {progress} "
      "FROM {jobs} WHERE {id} IN (?)",
      {ids.subspan(at, std::min(max_ids, ids.size() - at))});
    if (!found)
      return found;
    for (auto& job : *found)
      if (job.at(1).as_integer() == 1)
        jobs.push_back(std::move(job));
  }
  return jobs;
}

} // namespace inbox::store
