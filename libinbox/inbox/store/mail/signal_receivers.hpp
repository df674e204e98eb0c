#pragma once

#include <map>
#include <set>

#include "inbox/store/executor.hpp"
#include "inbox/workflow/job_signal.hpp"

namespace inbox::store {

/// An unfinished job that signals are addressed to.
struct signal_receiver {
  value id{};
  /// This transaction has locked its row. Only then are the other fields set.
  bool is_held = false;
  std::string unique_key{};
  std::string run_id{};
  bool is_due = false; ///< It waits for a claim.
  bool is_running = false;
  bool is_new = false; ///< This transaction has added it, and it has no mail.
  bool has_trace = false;
  /// Its time has come. To move that would cost a write, and its place in line.
  bool is_overdue = false;
  /// It neither runs nor waits for a retry. A typed actor then goes on waiting
  /// for its topic, which saves its next turn a write.
  bool is_resting = false;

  /// Sets those two from the cell of `wake_state`.
  void read_wake_state(const value_view& cell);
};

/// An expression for the query that locks a job of the standard table.
[[nodiscard]] sql::fragment wake_state(time_point now);

/// Finds, locks and starts many jobs of one queue in the standard table.
class signal_receivers {
public:
  using addresses = std::span<const job_signal* const>;

  /// @param waits for locked jobs, instead of skipping them.
  signal_receivers(const executor& tables, time_point now, bool waits)
    : tables_(tables), now_{now}, waits_{waits} {}

  /// Locks the jobs of these signals, and gives each a run id.
  expected<void> lock(addresses signals);

  /// The same by keys, where a locked job may just as well seem to be missing.
  expected<void> lock_free(std::vector<value> keys);

  /// Adds a job for each key, unless it is taken or belongs to a dead workflow.
  /// @pre each message has a `start`, and a key of its own.
  expected<void> start(addresses messages);

  /// Looks for the jobs with these unique keys, without locking them.
  expected<void> find_keys(std::span<const value> keys);

  /// Null if no unfinished job was found, or it has ended during the wait.
  signal_receiver* find(const job_signal& signal);

private:
  expected<void> note(const expected<std::vector<row>>& found);
  expected<void> hold(const expected<std::vector<row>>& held);
  /// Removes the keys whose jobs it has found and locked, in one statement.
  expected<void> lock_free_keys(std::vector<value>& keys);
  expected<void> lock_found();
  expected<void> lock_rows(std::span<const value> ids);

  executor tables_;
  time_point now_;
  bool waits_;
  std::map<std::int64_t, signal_receiver> by_id_;
  std::map<std::string, std::int64_t> ids_by_key_;
  std::vector<value> found_ids_; ///< not locked yet
  std::set<std::string> new_runs_;
};

} // namespace inbox::store
