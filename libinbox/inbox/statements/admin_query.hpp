#pragma once

#include "inbox/values/job_state.hpp"

namespace inbox {

struct search_query;

/// A statement that `admin` asks a dialect for. Its placeholders are now, id,
/// group, destination and only_row.
struct admin_query {
  enum class kind : std::uint8_t {
    count_jobs,   ///< The columns of `look_statements::count_unfinished`.
    list_jobs,    ///< The columns of a list of `look_statements`.
    find_work,    ///< Returns a row if any job is due or claimed.
    next_group,   ///< The first group with unfinished jobs after the bound one.
    scan_jobs,    ///< See `search_query`.
    preview_jobs, ///< See `search_query`.
    make_due,     ///< Makes the job due now if it is delayed.
    count_records,        ///< As `record_counts::read` expects.
    count_failed_records, ///< Waiting records that have an error.
    count_record_names,   ///< Each name in the table, and its waiting records.
    list_records,         ///< The fields of `record_summary`, in order.
    find_record,          ///< One record, with the columns of `list_records`.
    show_record,          ///< As `find_record`, with headers and payload.
    resend_record,        ///< Empty where the table has nothing to reset.
    count_keys,           ///< The fields of `key_class`, in order.
    count_ordered_keys,   ///< As `count_keys`, with the first job of a key.
  };

  /// A job that has been ready for this long is late.
  static constexpr int late_seconds = 60;

  kind what;
  // The rest applies to lists.
  std::optional<job_state> state{}; ///< For records: if set, only waiting ones.
  std::uint32_t limit = 1;
  bool by_id = true;                    ///< False lists jobs in claim order.
  bool after_id = false;                ///< Starts after the bound id.
  const search_query* search = nullptr; ///< For `scan_jobs`, `preview_jobs`.
};

} // namespace inbox
