#include "inbox/monitor/ui/row_history.hpp"

#include "inbox/table/detail/cells.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::actors {

namespace {

void add(page_json& to, const std::optional<time_point>& at,
         std::string_view what) {
  if (at)
    to.push_back({{"at", to_rfc3339(*at)}, {"what", what}});
}

/// "2026-01-02T03:04:05Z attempt 2: out of stamps", as settlements write it.
/// The first line may have lost its beginning, and others may write here, too.
void add_failure(page_json& to, std::string_view line) {
  const auto end = std::min(line.find(": "), line.size());
  const auto which = line.substr(0, end);
  const auto at = parse_time(which.substr(0, which.find(' ')));
  if (const auto space = line.find(' '); at && end == line.size())
    return add(to, at, line.substr(space + 1));
  if (!at) {
    to.push_back({{"at", nullptr}, {"what", line}});
    return;
  }
  const auto attempt = which.find(" attempt ");
  add(to, at,
      attempt == which.npos
        ? "Failed"
        : "Attempt " + std::string{which.substr(attempt + 9)} + " failed");
  to.back()["why"] = line.substr(end + 2);
}

} // namespace

page_json history_of(const table& t, const row& seen) {
  auto all = page_json::array();
  add(all, time_in(cell_of(seen, t, column_role::created_at)), "Added");
  auto lines = cell_of(seen, t, column_role::history).as_text().value_or("");
  while (!lines.empty())
    if (const auto line = take_until(lines, '\n'); !line.empty())
      add_failure(all, line);
  add(all, time_in(cell_of(seen, t, column_role::processed_at)), "Finished");
  std::ranges::reverse(all);
  return all;
}

} // namespace inbox::actors
