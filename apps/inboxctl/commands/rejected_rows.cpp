#include "commands/rejected_rows.hpp"

#include <algorithm>
#include <format>
#include <map>

#include "workspace.hpp"

#include "inbox/values/text/lists.hpp"

namespace inboxctl {

void report_rejected(std::span<const inbox::rejected_row> rows,
                     const reporter& output) {
  constexpr std::size_t most_printed = 100;
  const auto printed = rows.first(std::min(rows.size(), most_printed));
  std::map<std::string, std::vector<std::string>> by_cause;
  for (const auto& row : printed)
    by_cause[row.why.message()].push_back(id_text(row.id));
  for (const auto& [cause, ids] : by_cause)
    output.complain(
      std::format("could not change {}: {}", inbox::comma_list(ids), cause));
  if (rows.size() > printed.size())
    output.complain("more rows were rejected; --json lists up to 10,000");
}

void add_rejected(std::span<const inbox::rejected_row> rows, json& result) {
  for (const auto& row : rows)
    result["rejected"].push_back(
      {{"id", id_json(row.id)}, {"error", row.why.message()}});
}

} // namespace inboxctl
