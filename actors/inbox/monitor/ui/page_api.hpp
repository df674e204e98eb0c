#pragma once

#include <functional>

#include "inbox/admin/detail/search_guards.hpp"
#include "inbox/monitor/looks/queue_look.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::actors {

// What the page's routes share: parameters, and parts of the JSON bodies of
// their responses. `tables` has the queue of the request.

/// How long a request waits for a cancelled handler to stop.
inline constexpr std::chrono::seconds cancel_wait{10};

/// The labels of the search form.
inline constexpr inbox::detail::period_names period_fields{.from = "From",
                                                           .until = "Until"};

/// Returns a query parameter of the request; empty if it is missing.
using query_parameter = std::function<std::string(const char* name)>;

/// Reads the parameters state, id, key, error, from, until, cursor, limit and
/// deep. @returns `errc::invalid_setting` for a malformed one.
expected<search_options> read_search_options(const query_parameter& parameter);

/// The start of a text, without a character that is cut in two. Unset if it is
/// not UTF-8.
std::optional<std::string_view> text_start(std::string_view bytes,
                                           std::size_t length);

/// A job as lists show it.
page_json preview_json(const job_preview& job);

/// Jobs as lists show them, with what they wait for and whether they are
/// children. Those two are left out if they cannot be read.
page_json previews_json(const store::executor& tables,
                        std::span<const job_preview> jobs);

/// A child's parent, or null if there is none or it cannot be read.
page_json parent_json(const store::executor& tables, const row& child);

/// The names of the signals that a job waits for; empty if they cannot be read.
page_json awaited_signals(const store::executor& tables, const row& job);

/// What the page can offer for a queue, given its columns and settings.
/// @param all every known queue of the database.
page_json queue_features(const subscription& queue,
                         std::span<const subscription> all);

/// A job in any state: as lists show it, with its columns, history and steps.
/// @param prefers_dead picks the dead letter if a job has the same id.
/// @returns `errc::no_such_job` when it is gone.
expected<page_json> job_json(admin& api, const store::executor& tables,
                             const value& id, bool prefers_dead);

/// Adds `steps` and `mail` to a job's view, or `steps_error`.
page_json with_steps(page_json view, admin& api, const subscription& queue,
                     const value& id);

/// An array of what `write` makes of each item.
template <class Items, class Writer>
[[nodiscard]] page_json array_json(const Items& items, Writer write) {
  auto all = page_json::array();
  for (const auto& item : items)
    all.push_back(write(item));
  return all;
}

/// A value as text, or null.
inline page_json text_or_null(const value& cell) {
  return cell.is_null() ? page_json{} : page_json(id_text(cell));
}

/// A time in RFC 3339, or null.
inline page_json time_or_null(const std::optional<time_point>& time) {
  return time ? page_json(to_rfc3339(*time)) : page_json{};
}

} // namespace inbox::actors
