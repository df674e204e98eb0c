#pragma once

// The record of `steps::handle_cancel` in inbox_steps:
//
//   state    `cancelled` once a cancel has come
//   result   the wait or step at which the workflow has received it
//   due_at   is set by a forced cancel

#include "inbox/store/executor.hpp"

namespace inbox::store {

enum class cancel_stage : std::uint8_t {
  unhandled, ///< There is no record.
  handled,   ///< The workflow would clean up.
  requested, ///< A cancel has come.
  delivered, ///< The clean-up has begun.
};

expected<cancel_stage> read_cancel_stage(const executor& tables,
                                         std::string_view run_id);

/// Sets whether a cancel ends the run's job without its clean-up.
expected<void> set_cancel_forced(const executor& tables,
                                 std::string_view run_id, bool is_forced,
                                 time_point now);

/// Records a cancel and makes the job due. @pre the job's row is locked.
/// @returns false if the run does not handle cancels, or this one is forced.
expected<bool> request_cleanup(const executor& tables, const value& id,
                               std::string_view run_id, time_point now);

/// Whether the job has an open wait and no worker holds it.
expected<bool> is_parked(const executor& tables, const value& id,
                         std::string_view run_id, time_point now);

/// The name of a fan-out of the run that has unfinished children.
expected<std::optional<std::string>> find_open_fan_out(const executor& tables,
                                                       std::string_view run_id);

} // namespace inbox::store
