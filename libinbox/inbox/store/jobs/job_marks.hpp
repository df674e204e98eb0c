#pragma once

// Reads what the library records in a job's history and headers.

#include "inbox/store/executor.hpp"
#include "inbox/table/new_row.hpp"
#include "inbox/values/headers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

/// The error of a job that is discarded because of its replacement.
inline constexpr std::string_view replaced_reason
  = "replaced by a newer job with its unique key";

/// Marks a replaced job in a table that has headers, but no history.
inline constexpr std::string_view replaced_header = "inbox-replaced";

/// The last error of a typed actor whose turn an operator has ended.
inline std::string eviction_error(std::int64_t attempt) {
  return "an operator has interrupted attempt " + std::to_string(attempt);
}

inline constexpr std::size_t history_time_length = 20; // 2026-01-02T03:04:05Z

/// Finds the newest line that has `start` right after its time. The text of a
/// handler's error never stands there.
/// @returns what follows `start`.
inline std::optional<std::string_view>
find_history_line(std::string_view history, std::string_view start) {
  for (auto at = history.rfind(start);
       at != std::string_view::npos && at > history_time_length;
       at = history.rfind(start, at - 1))
    if (at == history.rfind('\n', at) + 1 + history_time_length + 1)
      return history.substr(at + start.size());
  return std::nullopt;
}

/// Whether a replacement has taken the job's key, by the texts of its columns.
inline bool is_replaced(std::string_view history, std::string_view headers) {
  return find_history_line(history, replaced_reason)
         || (headers.starts_with("{\"")
             && headers.substr(2).starts_with(replaced_header));
}

/// The search of the text spares other jobs the parsing of their headers.
inline bool mentions_expiry(std::string_view headers) {
  return headers.find(expiry_header) != std::string_view::npos;
}

/// The instant in the `expiry_header` of a headers column, if there is one.
/// @returns `errc::undecodable` if the header is not a time.
inline expected<std::optional<time_point>> expiry_in(std::string_view headers) {
  if (!mentions_expiry(headers))
    return std::nullopt;
  return parse_headers(headers).and_then(
    [](const header_map& all) -> expected<std::optional<time_point>> {
      const auto found = all.find(std::string{expiry_header});
      if (found == all.end())
        return std::nullopt;
      if (const auto time = parse_time(found->second))
        return time;
      return refuse(errc::undecodable,
                    "the header inbox-expires is \""
                      + to_printable(found->second, 60)
                      + "\"; write a time such as 2026-01-02T03:04:05Z");
    });
}

/// @returns one row with the job's history; none if the job is gone.
inline expected<std::vector<row>>
read_job_history(const store::executor& tables, const value& id) {
  return tables.rows("SELECT {history} FROM {jobs} WHERE {id} = ?", {id});
}

} // namespace inbox
