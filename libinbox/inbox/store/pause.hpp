#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "inbox/store/control_table.hpp"
#include "inbox/values/time.hpp"

namespace inbox {

/// Lets nobody claim rows of a queue until it is resumed, whatever process
/// serves it. Services see it within their `control_interval`, and whenever
/// they start. Rows in work go on, and rows may be added. Makes the control
/// table if it is missing.
/// @param by who asks, for whoever wonders why the queue stands still.
/// @returns whether it was not paused before.
expected<bool> pause(connection& on, const dialect& speaks,
                     const subscription& queue, std::string_view by,
                     time_point now = host_now());

/// Lets a queue go on.
/// @returns whether it was paused.
expected<bool> resume(connection& on, const dialect& speaks,
                      const subscription& queue);

/// Since when and by whom a queue is paused, as in "2026-01-02T03:04:05Z by
/// ada@host"; nothing while it is not.
expected<std::optional<std::string>>
paused_since(connection& on, const dialect& speaks, const subscription& queue);

/// The same from the lines of a control table.
std::optional<std::string> paused_since(std::span<const control_line> lines,
                                        const subscription& queue);

/// A line that nobody has renewed for so long was left behind, and is not
/// heeded: its id may be another row's by now.
inline constexpr duration cancel_lasts = 5s;

/// Follows the id in a request that only stops a workflow's step for its
/// clean-up. Older programs find no such job, and so do not end it.
inline constexpr std::string_view cleanup_suffix = "\tclean-up";

/// The rows of a queue whose handlers are to be told, as
/// `short_id` writes their ids.
/// @param on tells the time where there is such a line; none is heeded when it
///        does not.
std::vector<std::string> cancelled_rows(std::span<const control_line> lines,
                                        const subscription& queue,
                                        connection& on);

/// Who asked for something, and when, as a line's value has it.
std::string signed_by(std::string_view who, time_point now);

} // namespace inbox
