#pragma once

#include <map>
#include <vector>

#include "inbox/admin/mail.hpp"
#include "inbox/admin/record_counts.hpp"
#include "inbox/values/error.hpp"
#include "inbox/values/job_state.hpp"

namespace inbox {

/// The number of jobs in each state.
struct queue_stats {
  std::array<std::uint64_t, job_states.size()> counts{}; ///< Read with `count`.
  /// How long the oldest ready job has been due, if the table has due times.
  std::optional<double> oldest_ready_seconds;
  /// Unfinished jobs per attempt, ascending. The attempt is text, because a
  /// SQLite column can hold anything.
  std::vector<std::pair<std::string, std::uint64_t>> attempts;
  /// Unfinished jobs by the attempts made, a running one included.
  std::map<std::uint64_t, std::uint64_t> attempts_made{};
  /// Set by `admin::stats`, if it can read the messages of workflows.
  std::optional<mail_counts> mail{};
  /// The processed jobs that expired, or were replaced, dropped or cancelled.
  std::uint64_t discarded = 0;
  /// Typed actors that wait for a message. They do not count as delayed.
  std::uint64_t idle_actors = 0;

  /// The number of jobs in that state.
  std::uint64_t count(job_state state) const noexcept {
    return counts[static_cast<std::size_t>(state)];
  }
};

/// One job of a list. A value is NULL if the table lacks its column, and is
/// returned as stored if it is not of the expected type.
struct job_summary {
  value id;           ///< The job's id.
  value group;        ///< Its group.
  job_state state{};  ///< Its state.
  value attempt;      ///< An integer.
  value retry_after;  ///< When it is due.
  value locked_until; ///< When its lease ends, if it has one.
  value processed_at; ///< When it finished.
  value last_error;   ///< Why it last failed.
  /// How often it was started, a running attempt included. `attempt` is the
  /// column as stored, whose meaning depends on the form. NULL if unknown.
  value attempts_made{};
  bool is_discarded = false; ///< It is processed, but did not succeed.
};

class table;

/// How often a job was started, a running attempt included.
/// @param stored the value of its attempt column.
/// @returns NULL if that is not an integer.
value attempts_made(const table& of, const value_view& stored, job_state state);

/// One page of jobs.
struct job_page {
  std::vector<job_summary> jobs; ///< In the requested order.
  /// Pass it as `after` to get the next page. Unset on the last page.
  std::optional<value> next{};
  /// True if claimed jobs are reported as ready: in the row lock form with
  /// `workers_by_key`, telling them apart would disturb the order of claims.
  bool hides_work = false;
};

/// One record of an outbox. A value is NULL if the table lacks its column.
struct record_summary {
  value id;              ///< The record's id.
  value created_at;      ///< When it was written.
  value processed_at;    ///< NULL while it waits.
  value attempt;         ///< An integer.
  value last_error;      ///< Why it could not be sent.
  value headers;         ///< Set by `admin::show_record` only.
  value payload;         ///< Set by `admin::show_record` only.
  value partition_key{}; ///< NULL if the table has no such column.
};

/// One page of records.
struct record_page {
  std::vector<record_summary> records; ///< By id.
  /// Pass it as `after` to get the next page. Unset on the last page.
  std::optional<value> next{};
};

/// A job or a record that could not be changed.
struct rejected_row {
  value id;    ///< Its id. For a message, that of its job.
  failure why; ///< The error of its transaction.
};

/// The result of a change of jobs or records.
struct change_result {
  std::uint64_t rows = 0; ///< Changed, or would be changed in a dry run.
  /// Left as they were: rows that could not be changed, and records that were
  /// already processed.
  std::uint64_t kept = 0;
  std::optional<failure> why{}; ///< The database's first refusal.
  std::vector<value> missing{}; ///< Requested ids that matched nothing.
  /// Columns that the destination table lacks. Their values are lost.
  std::vector<std::string> lost{};
  /// Redriven jobs that still have a dead child, a step that has failed for
  /// good or a value that was rejected, and so will probably fail again. Only
  /// the first 1,000 jobs are checked.
  std::vector<value> may_fail_again{};
  /// Unread messages that `prune` deletes with dead letters, or would delete.
  std::uint64_t unread_messages = 0;
  /// Messages that `redrive` has set aside. After `prune`: all of the queue
  /// that are set aside, which stay.
  std::uint64_t messages_set_aside = 0;
  /// The typed actors among `rows`: deleted, moved, or restored after a cancel.
  std::uint64_t actors = 0;
  /// Typed actors that were left alone; see `change_options::with_actors`.
  std::uint64_t actors_kept = 0;
  /// The first 10,000 of `kept` whose change has failed.
  std::vector<rejected_row> rejected{};
};

/// The result of cancelling one job.
enum class cancel_state : std::uint8_t {
  cancelled,   ///< The job is finished.
  in_work,     ///< Its handler was asked to stop and is still running.
  not_found,   ///< The queue has no unfinished job with that id.
  not_tried,   ///< The call was stopped first.
  cleaning_up, ///< The workflow was asked to clean up, and ends by itself.
  /// The cancel is recorded, but the workflow may finish without receiving it.
  requested,
  too_late, ///< The workflow has finished or died without cleaning up.
  /// The job or one of its children could not be changed; see
  /// `cancel_report::why`. If it is the only id, the call fails instead.
  rejected,
};

/// The slots of a schedule.
struct schedule_status {
  std::optional<time_point> last; ///< The last slot that a process took.
  time_point next;                ///< The next slot.
  /// The first slot that no process has taken; nothing if none ever ran it.
  std::optional<time_point> due{};
};

} // namespace inbox
