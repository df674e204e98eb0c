#pragma once

#include <functional>

#include "inbox/admin/detail/search_guards.hpp"
#include "inbox/monitor/looks/queue_look.hpp"

namespace inbox::actors {

// The page's requests that translate into one or two calls of the admin API.
// Each returns the JSON body of the response.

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

/// A job as lists show it.
page_json preview_json(const job_preview& job);

/// Jobs as lists show them, with what they wait for and whether they are
/// children. Those two are left out if they cannot be read.
page_json previews_json(connection& database, const dialect& sql,
                        const subscription& queue,
                        std::span<const job_preview> jobs);

/// A child's parent, or null if there is none or it cannot be read.
page_json parent_json(connection& database, const dialect& sql,
                      const subscription& queue, const row& child);

/// The names of the signals that a job waits for; empty if they cannot be read.
page_json awaited_signals(connection& database, const dialect& sql,
                          const subscription& queue, const row& job);

/// What the page can offer for a queue, given its columns and settings.
/// @param all every known queue of the database.
page_json queue_features(const subscription& queue,
                         std::span<const subscription> all);

/// Pauses or resumes a queue. `paused` in the result is its new state.
expected<page_json> pause_or_resume(admin& api, const subscription& queue,
                                    bool paused);

/// Waits some seconds for running handlers to stop. With `in_bulk`, the ids
/// are the matches of a search, and typed actors among them are kept.
expected<page_json> cancel_jobs(admin& api, const subscription& queue,
                                const std::vector<value>& ids,
                                const cancel_options& options);

expected<page_json> retry_jobs(admin& api, const subscription& queue,
                               const std::vector<value>& ids);

/// Wakes waiting workflows.
expected<page_json> wake_jobs(admin& api, const subscription& queue,
                              const std::vector<value>& ids);

/// The last and next time of a schedule, or the `error` of reading them.
page_json schedule_json(admin& api, const subscription& queue,
                        const std::string& name, const std::string& cron);

/// An outbox's counts, lag and first waiting records.
expected<page_json> outbox_json(admin& api, const subscription& outbox);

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
