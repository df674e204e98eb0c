#pragma once

#include <mutex>

#include "inbox/decisions/troubled_jobs.hpp"
#include "inbox/values/log.hpp"

namespace inbox::actors {

/// Logs and reports the troubled jobs of one queue, and keeps claims away from
/// them. All connections of the queue share it. Thread-safe; no lock is held
/// during I/O. Functions with a connection need it outside a transaction.
class trouble_watch {
public:
  /// `source` outlives this.
  trouble_watch(shared_statements queue, const database& source, log_sink log);

  /// Before a claim: reads what other processes hold, and tests whether listed
  /// jobs can be claimed again, if either is due.
  void refresh(connection& database, time_point now);

  /// The trip with a claim that leaves out the troubled jobs; nothing if there
  /// are none.
  std::optional<trip> with_skips(const shared_statements& current,
                                 const trip& request);

  /// An operator may repair a job whose outcome is rejected. That outcome is
  /// then outdated, and the job has to run again.
  /// @returns the result of a trip that must not be sent for that reason.
  std::optional<trip_result> reject_outdated(connection& database,
                                             const trip& request);

  /// In row mode, an extension may change the content, as through a trigger for
  /// `updated_at`. That must not count as a repair.
  /// @returns the trip's jobs with a rejected outcome that nobody has changed.
  ///          Pass them to `remember_content` after the trip.
  std::vector<value> find_unchanged(connection& database, const trip& request);
  void remember_content(connection& database, std::span<const value> ids);

  /// A transaction may be open if the queue's jobs keep their connection.
  void on_trip(connection& database, const trip& request,
               const trip_result& result);

  /// After a claim has failed, looks for the jobs that cause it.
  /// @returns whether it has found one that claims did not leave out yet.
  bool find_unclaimable(connection& database, time_point now);

private:
  /// How many due jobs a search tests. A claim by key may fail for a job that
  /// is far behind, so each search without a result makes the next one deeper.
  static constexpr std::size_t first_search_depth = 1024;
  static constexpr std::size_t last_search_depth = 16 * first_search_depth;

  [[nodiscard]] store::executor tables(connection& database) const {
    return {database, source_.speaks(), queue_->of()};
  }
  bool has_process_table(connection& database);
  void read_other_reports(connection& database);
  void test_unclaimable(connection& database, time_point now);
  void log_new_jobs();
  void report(connection& database);

  const shared_statements queue_;
  const database& source_;
  const log_sink log_;
  const std::string report_id_ = store::new_report_id();

  std::mutex mutex_; ///< guards the members below
  troubled_jobs jobs_;
  shared_statements usual_;    ///< that `skipping_` was built from
  shared_statements skipping_; ///< null if they cannot be built
  bool has_table_ = false;
  bool is_reporting_ = false;
  std::size_t search_depth_ = first_search_depth;
  instant next_table_check_{};
  instant next_read_{};
  instant next_test_ = instant::max();
  instant next_search_{};
};

} // namespace inbox::actors
