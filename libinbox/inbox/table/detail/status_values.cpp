#include "inbox/table/detail/status_values.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/text/lists.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::detail {

namespace {

struct named_status {
  std::string name;
  value status;
};

auto refuse_status(const std::string& why) {
  return refuse(errc::invalid_description, "status_values: " + why);
}

/// Whether a backslash escapes depends on the server's settings, so a literal
/// cannot have one.
bool is_portable_status(std::string_view text) {
  return !text.empty() && text.size() <= job_statuses::longest && is_utf8(text)
         && std::ranges::none_of(text, [](unsigned char letter) {
              return letter == '\\' || std::iscntrl(letter) != 0;
            });
}

expected<void> check_one_status(const named_status& one, value_kind kind) {
  if (one.status.kind() != kind
      || (kind != value_kind::text && kind != value_kind::integer))
    return refuse_status("the values must be all text or all integers; set "
                         "each of ready, running, done and dead");
  if (kind == value_kind::text
      && !is_portable_status(one.status.view().as_text().value_or("")))
    return refuse_status(one.name + " must be 1 to "
                         + std::to_string(job_statuses::longest)
                         + " bytes of UTF-8, without backslashes or control "
                           "characters");
  return {};
}

/// MySQL's default collations ignore case.
bool is_same_status(const value& left, const value& right) {
  return equal_ignoring_case(id_text(left), id_text(right));
}

/// Only ready and running may share a value, and discarded may share that of
/// done or dead.
expected<void> check_distinct_statuses(const std::vector<named_status>& all) {
  constexpr std::array<std::pair<std::size_t, std::size_t>, 7> pairs{
    {{0, 2}, {0, 3}, {1, 2}, {1, 3}, {2, 3}, {0, 4}, {1, 4}}};
  for (const auto& [left, right] : pairs)
    if (right < all.size()
        && is_same_status(all[left].status, all[right].status))
      return refuse_status(all[left].name + " and " + all[right].name
                           + " are both " + status_literal(all[left].status)
                           + "; give them different values");
  return {};
}

expected<void> check_statuses(const job_statuses& statuses,
                              const table_column& column) {
  std::vector<named_status> all{{.name = "ready", .status = statuses.ready},
                                {.name = "running", .status = statuses.running},
                                {.name = "done", .status = statuses.done},
                                {.name = "dead", .status = statuses.dead}};
  if (!statuses.discarded.is_null())
    all.push_back({.name = "discarded", .status = statuses.discarded});
  for (const auto& one : all)
    if (auto checked = check_one_status(one, statuses.ready.kind()); !checked)
      return checked;
  const auto type = status_type(statuses);
  if (column.type != column_type::unknown && column.type != type)
    return refuse_status("the values are of type "
                         + std::string{to_string(type)} + ", but the column \""
                         + column.name + "\" is of type "
                         + std::string{to_string(column.type)}
                         + "; set the values that the column holds");
  return check_distinct_statuses(all);
}

expected<void> check_attempts_from(const table_spec& spec) {
  if (spec.attempts_from != 0 && spec.attempts_from != 1)
    return refuse(errc::invalid_description,
                  "attempts_from is " + std::to_string(spec.attempts_from)
                    + "; set it to 0 or 1");
  if (spec.attempts_from == 0
      && std::ranges::count(spec.columns, column_role::attempt,
                            &table_column::role)
           == 0)
    return refuse(errc::invalid_description,
                  "attempts_from is set, but no column has the role attempt; "
                  "name the column, or remove attempts_from");
  return {};
}

} // namespace

expected<void> check_status_values(const table_spec& spec) {
  if (auto checked = check_attempts_from(spec); !checked)
    return checked;
  const auto column = std::ranges::find(spec.columns, column_role::status,
                                        &table_column::role);
  if (column != spec.columns.end())
    return check_statuses(spec.status_values, *column);
  if (spec.status_values == job_statuses{})
    return {};
  return refuse(errc::invalid_description,
                "status_values is set, but no column has the role status; name "
                "the column, or remove status_values");
}

column_type status_type(const job_statuses& statuses) {
  return statuses.ready.kind() == value_kind::integer ? column_type::integer
                                                      : column_type::text;
}

std::vector<value> unfinished_statuses(const job_statuses& statuses) {
  if (statuses.running == statuses.ready)
    return {statuses.ready};
  return {statuses.ready, statuses.running};
}

std::vector<value> finished_statuses(const job_statuses& statuses) {
  const auto& discarded = statuses.discarded;
  if (discarded.is_null() || is_same_status(discarded, statuses.dead)
      || discarded == statuses.done)
    return {statuses.done};
  return {statuses.done, discarded};
}

std::vector<value> all_statuses(const job_statuses& statuses) {
  auto all = unfinished_statuses(statuses);
  for (auto& status : finished_statuses(statuses))
    all.push_back(std::move(status));
  all.push_back(statuses.dead);
  return all;
}

std::string status_literal(const value& status) {
  const auto text = status.view().as_text();
  if (!text)
    return id_text(status);
  std::string literal = "'";
  for (const char letter : *text)
    literal.append(letter == '\'' ? 2 : 1, letter);
  return literal + "'";
}

std::string status_list(const std::vector<value>& statuses) {
  return comma_list(statuses, status_literal);
}

} // namespace inbox::detail
