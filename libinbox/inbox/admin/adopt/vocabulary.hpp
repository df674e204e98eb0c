#pragma once

// The names that job tables commonly use. Each list is separated by spaces,
// with the most telling name first.

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::adopt {

/// Makes "runAt", "run_at" and "RUN-AT" equal.
inline std::string normalized(std::string_view name) {
  std::string text;
  for (const char c : name)
    if (c != '_' && c != '-' && c != ' ')
      text += ascii_lower(c);
  return text;
}

/// The normalized names of a list.
inline std::vector<std::string> names_in(std::string_view list) {
  std::vector<std::string> names;
  while (!list.empty())
    names.push_back(normalized(take_until(list, ' ')));
  return names;
}

inline bool is_one_of(std::string_view name, std::string_view list) {
  return std::ranges::count(names_in(list), normalized(name)) > 0;
}

} // namespace inbox::adopt

namespace inbox::adopt::vocabulary {

using list = std::string_view;

// Columns that play a role.

inline constexpr list id = "id job_id task_id uuid";
inline constexpr list queue = "queue queue_name";
inline constexpr list priority = "priority prio";
inline constexpr list status = "status state job_status job_state task_status "
                               "task_state inbox_status";
inline constexpr list due
  = "retry_after next_attempt_at next_retry_at next_run_at retry_at run_at "
    "run_after scheduled_at scheduled_for available_at start_after due_at "
    "execute_at process_at process_after not_before visible_at deliver_at "
    "send_at execution_time inbox_run_at";
inline constexpr list attempt
  = "attempt attempts tries attempt_count num_attempts try_count retry_count "
    "retries error_count executions_count executions inbox_attempts";
inline constexpr list lease
  = "locked_until lease_until leased_until lease_expires_at lock_expires_at "
    "inbox_locked_until";
inline constexpr list created
  = "created_at inserted_at enqueued_at queued_at created_on created";
inline constexpr list error = "last_error last_error_message error_message "
                              "error";
/// Names that do not claim success: dead and cancelled jobs get this time too.
inline constexpr list end_time
  = "processed_at finalized_at finished_at completed_at done_at completed_on "
    "finished_on processed_on ended_at";
inline constexpr list payload = "payload args arguments params parameters "
                                "serialized_params job_data handler data";

/// Columns that say what kind of work a job is.
inline constexpr list job_kind
  = "topic channel kind job_type task_type type task task_name task_identifier "
    "task_id job_name name job_class class_name worker";

// Columns that mark jobs which must not run.

inline constexpr list done_time
  = "processed_at finalized_at finished_at completed_at done_at completed_on "
    "finished_on processed_on succeeded_at sent_at delivered_at published_at "
    "handled_at executed_at ended_at";
inline constexpr list done_flag
  = "done is_done processed is_processed finished is_finished completed "
    "is_completed complete sent is_sent delivered published handled success "
    "status";
inline constexpr list failed = "failed_at discarded_at expired_at dead_at "
                               "failed is_failed dead is_dead";
inline constexpr list deleted = "deleted_at deleted_on archived_at deleted "
                                "is_deleted archived";
inline constexpr list cancelled = "cancelled_at canceled_at paused_at "
                                  "cancelled canceled is_cancelled paused";
inline constexpr list enabled = "enabled is_enabled active is_active";
inline constexpr list locked
  = "locked_at reserved_at claimed_at locked_by locked_by_id reserved_by "
    "claimed_by locked is_locked picked in_flight in_progress processing "
    "worker_id started_at dequeued_at";
inline constexpr list retry_limit = "retry_limit max_retries";
inline constexpr list attempt_limit = "max_attempts max_tries attempt_limit";

/// The values of a flag that is stored as text.
inline constexpr list true_words = "1 t true y yes";
inline constexpr list false_words = "0 f false n no";

/// Parts of the names of tables that hold the state of another table's jobs.
inline constexpr list state_tables = "failed dead claimed blocked locks";

// Status values.

/// For ready, running, done and dead. The first of each is the default.
inline constexpr std::array<list, 4> states{
  "pending queued available created new waiting ready enqueued todo",
  "running processing in_progress active executing started working claimed "
  "locked in_flight sending",
  "done completed complete succeeded success successful finished processed "
  "sent delivered ok",
  "failed dead discarded error errored failure"};

/// Statuses of jobs that are clearly not meant to run.
inline constexpr list inactive = "cancelled canceled aborted deleted archived "
                                 "expired skipped draft rejected";

} // namespace inbox::adopt::vocabulary
