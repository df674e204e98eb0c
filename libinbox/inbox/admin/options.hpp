#pragma once

#include <functional>
#include <stop_token>

#include "inbox/checks/redrive.hpp"
#include "inbox/statements/finding.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/table/subscription.hpp"
#include "inbox/values/job_state.hpp"
#include "inbox/values/log.hpp"

namespace inbox {

/// What an `admin` knows besides its database.
struct admin_settings {
  /// All queues of the database. With them, `admin` detects dead letters that
  /// queues share and jobs that no queue reads.
  std::vector<subscription> queues{};
  /// All outboxes, to detect records that no outbox sends.
  std::vector<subscription> outboxes{};
  log_sink log = log_to_stderr; ///< Receives warnings; may be empty.
};

/// The order of a list of jobs.
enum class job_order : std::uint8_t {
  id,    ///< By id. Only this order has pages.
  claim, ///< As workers claim them. Dead letters in their own table: by id.
  /// Cheap on a table of any size: ready and claimed jobs among the first 1000
  /// unfinished ones, or up to 100 of another state, processed ones newest
  /// first. Without a state, the first 1000 unfinished jobs.
  preview,
};

/// Which jobs to list.
struct list_options {
  std::optional<job_state> state{}; ///< By default, all but dead letters.
  std::uint32_t limit = 50;         ///< Jobs per page; at least 1.
  std::optional<value> after{};     ///< `next` of the previous page.
  job_order order = job_order::id;  ///< The order of the jobs.
};

/// Which records of an outbox to list, by id.
struct record_list_options {
  bool with_processed = false;  ///< By default, only waiting records.
  std::uint32_t limit = 50;     ///< Records per page; at least 1.
  std::optional<value> after{}; ///< `next` of the previous page.
};

/// Where `admin::show` searches.
enum class job_location : std::uint8_t { anywhere, queue, dead_letters };

/// How a change of many jobs runs.
struct change_options {
  bool dry_run = false; ///< Counts the jobs and changes none.
  /// Called between transactions with the number of jobs changed so far.
  /// Return false to stop; what was changed stays changed.
  std::function<bool(std::uint64_t jobs)> progress{};
  /// Also deletes dead typed actors, and moves actors that no id names.
  bool with_actors = false;
  /// Also resends or redrives what has failed for a sender that was told.
  bool with_told = false;
};

/// Which waiting jobs to move.
struct move_options {
  std::vector<value> ids{};           ///< Empty means all.
  std::optional<job_state> state{};   ///< `ready` or `delayed`; both if unset.
  std::optional<std::string> group{}; ///< Instead of the source queue's group.
};

/// Which finished jobs to delete.
struct prune_options {
  duration older_than{};    ///< The minimum time since they finished.
  bool dead = false;        ///< Deletes dead letters instead.
  bool with_others = false; ///< See `redrive_options::with_others`.
};

/// What a cancel has found out about one job, besides its state.
struct cancel_report {
  std::size_t index = 0; ///< The job's place among the ids.
  /// Messages that the job and its cancelled children have not read.
  std::uint64_t unread_messages = 0;
  /// The running job has ended by its own outcome, before the cancel could.
  bool has_completed = false;
  std::optional<failure> why{}; ///< Set if its state is `rejected`.
};

/// How jobs are cancelled.
struct cancel_options {
  duration wait = std::chrono::seconds{30}; ///< For running handlers to end.
  std::string by = "admin";                 ///< Stored with the request.
  std::stop_token stop{};                   ///< Ends the call early.
  /// Called with the number of jobs that are dealt with.
  std::function<void(std::uint64_t jobs)> progress{};
  /// Also ends a workflow that would clean up; see `steps::handle_cancel`.
  bool force = false;
  /// Called once for each job.
  std::function<void(const cancel_report&)> report{};
  /// Cancels plain, unclaimed jobs of a standard table in shared transactions.
  /// Their attempts and their history of errors stay as they are.
  bool in_bulk = false;
  /// Leaves a claimed job alone, and reports it as `not_found`. Does not apply
  /// to children, or to a workflow that handles cancels.
  bool skips_running = false;
};

/// How `admin::doctor` runs.
struct doctor_options {
  /// The same database with short time-outs, to detect a locked table quickly.
  /// Without it, detection takes the pool's statement time-out.
  shared_database lock_probe{};
  /// Saves the checks of the server and the table, for queues that differ in
  /// their names alone. If empty it receives their findings; otherwise they are
  /// taken from it.
  findings* table_findings = nullptr;
};

} // namespace inbox
