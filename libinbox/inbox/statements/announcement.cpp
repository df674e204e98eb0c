#include "inbox/statements/announcement.hpp"

#include <algorithm>

namespace inbox {

namespace {

/// Beyond these one announcement of any group costs the server less.
constexpr std::size_t most_groups = 16;

} // namespace

new_rows written_groups::noting(new_rows rows) {
  return {rows.count,
          [this, at = std::move(rows.at)](std::size_t i, row_values& to) {
            return at(i, to).transform([&] { note(to); });
          },
          rows.now, rows.debounces};
}

void written_groups::note(const row_values& rows) {
  if (is_any_)
    return;
  const auto found = position_ ? std::ranges::find(rows.columns, *position_)
                               : rows.columns.end();
  const auto group
    = found == rows.columns.end()
        ? std::nullopt
        : rows.values.end()[found - rows.columns.end()].view().as_text();
  if (group && !groups_.contains(*group))
    groups_.emplace(*group);
  is_any_ = !group || groups_.size() > most_groups;
}

std::set<std::string> written_groups::all() const {
  return is_any_ ? std::set<std::string>{""}
                 : std::set<std::string>{groups_.begin(), groups_.end()};
}

expected<std::vector<row_id>> add_rows(
  lent_client& by, const table& to, new_rows rows,
  const std::function<expected<std::vector<row_id>>(const new_rows&)>& write) {
  written_groups groups{to};
  auto ids = write(groups.noting(std::move(rows)));
  if (ids)
    by.note({to.name(), groups.all()});
  return ids;
}

std::set<std::string> payloads_for(const dialect& speaks,
                                   std::set<std::string> groups) {
  const auto is_long = [&](const std::string& group) {
    return speaks.payload_for(group).empty();
  };
  if (groups.size() > most_groups || std::ranges::any_of(groups, is_long))
    return {""};
  return groups;
}

expected<announcement> announcement_of(const dialect& speaks, const table& of,
                                       const std::set<std::string>& groups) {
  return speaks.channel(of).transform([&](std::string channel) {
    std::vector<value> values{std::move(channel)};
    for (const auto& payload : payloads_for(speaks, groups))
      values.emplace_back(payload);
    return announcement{speaks.announcement(values.size() - 1),
                        std::move(values)};
  });
}

expected<void> announce(connection& on, const dialect& speaks, const table& of,
                        const std::set<std::string>& groups) {
  return announcement_of(speaks, of, groups).and_then([&](const auto& what) {
    return on.execute(what.text, what.values).transform([](const auto&) {});
  });
}

} // namespace inbox
