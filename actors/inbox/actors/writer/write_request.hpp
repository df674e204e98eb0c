#pragma once

#include <algorithm>
#include <functional>
#include <list>
#include <memory>
#include <vector>

#include "inbox/table/new_row.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::actors {

/// A signal for a workflow, with the place for its result.
struct signal_write {
  job_signal signal;
  expected<signal_result> result{};
  header_map trace = trace_scope::copy(); ///< the sender's
};

struct prepared_rows;

/// Rows that are added all or none, or one signal.
struct write_request {
  std::shared_ptr<const subscription> queue;
  std::vector<new_row> rows{};
  std::shared_ptr<signal_write> signal{};
  std::function<void(expected<std::vector<row_id>>)> done{};
  std::size_t bytes = 0;
  /// It is answered by then, whether or not it could be written.
  instant deadline = instant::max();
  /// In place of `rows`, from a blocking call.
  std::shared_ptr<const prepared_rows> prepared{};
  /// A blocking call has tried it, and has met a lock. It has no order with
  /// other requests, and is always written alone.
  bool is_blocking = false;
  std::optional<instant> held_since{}; ///< by another request that is locked
  std::uint64_t number = 0;            ///< in order of arrival
  std::vector<row_id> ids{};           ///< valid after the commit
  /// The last transaction has left it out, because of a locked workflow.
  bool is_skipped = false;
  std::uint32_t locks_met = 0; ///< how often that workflow was its receiver
};

inline bool locks_a_key(const write_request& request) {
  return request.signal
         || std::ranges::any_of(request.rows, [](const new_row& row) {
              return row.unique_key || row.request_key;
            });
}

/// Calls `done`, unless the request has been answered.
void answer(write_request& request, expected<std::vector<row_id>> result);

/// In order of arrival.
using write_requests = std::list<write_request>;

/// Why a transaction failed, and at which statement.
struct write_failure {
  failure cause;
  /// The number of that statement's first request.
  std::uint64_t first_suspect = 0;
  /// How many requests the statement had. Zero if the error is final for every
  /// request of the transaction.
  std::size_t suspects = 0;
  bool is_table_locked = false;
};

} // namespace inbox::actors
