#include "inbox/table/new_rows.hpp"

#include <algorithm>
#include <utility>

#include "inbox/table/detail/insert_values.hpp"
#include "inbox/table/header_column.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Those that a row can say something of.
constexpr column_role roles_of_a_row[] = {
  column_role::group,    column_role::partition_key, column_role::unique_key,
  column_role::priority, column_role::retry_after,   column_role::headers,
  column_role::payload};

/// True when `row` says something of that role.
bool is_set(const new_row& row, column_role role) {
  switch (role) {
    case column_role::group: return row.group.has_value();
    case column_role::partition_key: return row.partition_key.has_value();
    case column_role::unique_key: return row.unique_key.has_value();
    case column_role::priority: return row.priority.has_value();
    case column_role::retry_after: return row.delay > duration::zero();
    case column_role::headers: return !row.headers.empty();
    case column_role::payload: return !row.payload.empty();
    default: return false;
  }
}

/// The header that a column keeps; null when the row has none of that name.
const std::string* header_for(const new_row& row, const table& t,
                              const table_column& c) {
  if (!c.is_header)
    return nullptr;
  for (const auto& [name, text] : row.headers)
    if (find_header_column(t, name) == &c)
      return &text;
  return nullptr;
}

/// Nobody has a new row, whatever its column holds for that.
bool is_written(const new_row& row, const table& t, const table_column& c) {
  if (header_for(row, t, c))
    return true;
  if (c.role == column_role::id || c.role == column_role::locked_until
      || c.role == column_role::data || c.role == column_role::fetched)
    return false;
  if (c.role == column_role::group && t.has_custom(event::insert))
    return true; // a placeholder has no default to fall back on
  return !c.generated || is_set(row, c.role) || c.role == column_role::payload;
}

value payload_of(const new_row& row, const table_column& c) {
  const bool text = c.type == column_type::text || c.type == column_type::json;
  return text && is_utf8(row.payload) ? value{row.payload}
                                      : value::bytes(row.payload);
}

template <class T>
void put_or_null(const std::optional<T>& given, std::vector<value>& to) {
  if (given)
    to.emplace_back(*given);
  else
    to.emplace_back();
}

/// Those without a column of their own.
expected<void> put_headers(const new_row& row, const table& t,
                           std::vector<value>& to) {
  auto others = row.headers;
  std::erase_if(others, [&t](const auto& header) {
    return find_header_column(t, header.first) != nullptr;
  });
  return to_json(others).transform(
    [&to](std::string json) { to.push_back(value::json(std::move(json))); });
}

expected<void> put_header(const std::string& text, const table_column& c,
                          std::vector<value>& to) {
  auto read = header_value(text, c.type);
  if (!read)
    return refuse(read.error().code(),
                  "the header \"" + c.name + "\": " + read.error().message());
  to.push_back(std::move(*read));
  return {};
}

expected<void> put_value(const table_column& c, const subscription& queue,
                         const new_row& row, time_point now,
                         std::vector<value>& to) {
  switch (c.role) {
    case column_role::group:
      to.emplace_back(row.group ? *row.group : queue.group());
      break;
    case column_role::partition_key: put_or_null(row.partition_key, to); break;
    case column_role::unique_key: put_or_null(row.unique_key, to); break;
    case column_role::priority:
      to.emplace_back(row.priority.value_or(0));
      break;
    case column_role::retry_after:
      to.emplace_back(after_delay(now, row.delay));
      break;
    case column_role::created_at: to.emplace_back(now); break;
    case column_role::attempt:
      to.emplace_back(queue.description.attempts_from());
      break;
    case column_role::status:
      to.push_back(queue.description.status_values().ready);
      break;
    case column_role::payload: to.push_back(payload_of(row, c)); break;
    case column_role::headers: return put_headers(row, queue.description, to);
    case column_role::data:
      return put_header(*header_for(row, queue.description, c), c, to);
    default: to.emplace_back();
  }
  return {};
}

/// What the row says that no column keeps; empty when there is nothing.
std::string find_homeless(const new_row& row, const table& t) {
  for (const auto role : roles_of_a_row)
    if (role != column_role::headers && is_set(row, role) && !t.has(role))
      return std::string{to_string(role)};
  if (t.has(column_role::headers))
    return {};
  for (const auto& [name, text] : row.headers)
    if (!find_header_column(t, name) && !is_trace_header(name))
      return "the header \"" + name + "\"";
  return {};
}

expected<void> check_roles(const subscription& queue, const new_row& row) {
  const auto homeless = find_homeless(row, queue.description);
  if (homeless.empty())
    return {};
  return std::unexpected(
    failure{errc::missing_role,
            "the row sets " + homeless
              + ", and the table has no column for it; add one to its "
                "description, or leave it out"}
      .in_subscription(queue.name)
      .on_table(queue.description.name().qualified()));
}

/// Whether the row has something to store in that column. A trace is optional.
bool needs_column(const new_row& row, const table& t, const table_column& c) {
  if (c.role != column_role::headers)
    return is_set(row, c.role) || header_for(row, t, c);
  return std::ranges::any_of(row.headers, [&t](const auto& header) {
    return !find_header_column(t, header.first)
           && !is_trace_header(header.first);
  });
}

/// A custom insert must not silently drop what the row sets.
expected<void> check_custom_insert(const table& t, const new_row& row) {
  if (!t.has_custom(event::insert))
    return {};
  const auto columns = t.columns();
  for (std::size_t at = 0; at < columns.size(); ++at)
    if (needs_column(row, t, columns[at]) && !detail::insert_uses(t, at))
      return refuse(errc::missing_role,
                    "the row sets " + detail::insert_name(columns[at])
                      + ", which the custom insert does not use; add it to "
                        "the insert, or leave it out of the row");
  return {};
}

expected<debounce_rule> debounce_rule_of(const table& t, const new_row& row,
                                         time_point now) {
  const bool debounces = row.on_duplicate != duplicate::keep;
  const std::pair<bool, const char*> conflicts[] = {
    {debounces && !row.unique_key,
     "replacing or throttling a job needs a unique key; give the job one"},
    {debounces && t.kind() == form::advisory,
     "the advisory form cannot see from a row that its job is running, so it "
     "cannot replace jobs; use locked_until in place of lock_key"},
    {debounces && t.has_custom(event::insert),
     "replacing a job would bypass the custom insert; keep duplicates instead"},
    {row.longest_wait && !debounces,
     "a longest wait is for jobs that replace their duplicates; remove it"},
    {row.longest_wait && !t.has(column_role::created_at),
     "a longest wait needs a column with the role created_at; name one"},
    {row.longest_wait && row.delay > *row.longest_wait,
     "the job's delay exceeds its longest wait; shorten the delay"},
    {row.expires && row.delay >= *row.expires,
     "the job would expire before it is due; let it expire later"}};
  for (const auto& [applies, reason] : conflicts)
    if (applies)
      return refuse(errc::invalid_setting, reason);
  debounce_rule rule{.on_duplicate = row.on_duplicate};
  if (row.longest_wait)
    rule.overdue_before = after_delay(now, row.delay)
                          - std::min(*row.longest_wait, max_delay);
  return rule;
}

/// inbox_replies takes 200 bytes, with the suffix of `number_request_keys`.
expected<void> check_request_key(const table& jobs, std::string_view key) {
  if (!is_standard_table(jobs))
    return refuse(errc::invalid_setting,
                  "a request key needs a standard table; use a unique key");
  if (key.empty() || key.size() > 200 || !is_utf8(key)
      || key.find('\0') != std::string_view::npos)
    return refuse(errc::invalid_setting,
                  "\"" + to_printable(key, 60)
                    + "\" is not a valid request key; use UTF-8 text of 1 to "
                      "200 bytes");
  return {};
}

new_row with_expiry_header(new_row row, time_point now) {
  row.headers[std::string{expiry_header}] = to_rfc3339(
    after_delay(now, *std::exchange(row.expires, std::nullopt)));
  return row;
}

expected<new_row> with_delay_until(time_point due, new_row row,
                                   time_point now) {
  if (row.delay != duration::zero())
    return refuse(errc::invalid_setting,
                  "the job has both a delay and a time to run; remove one");
  if (due > now + max_delay)
    return refuse(errc::invalid_setting, "the job's time to run is more than "
                                           + to_string(max_delay)
                                           + " ahead; choose an earlier one");
  row.delay = std::max(due, now) - now;
  row.run_at.reset();
  return row;
}

} // namespace

expected<void> put_values(const subscription& queue, const new_row& row,
                          time_point now, row_values& to) {
  if (row.run_at)
    return with_delay_until(*row.run_at, row, now)
      .and_then([&](const new_row& delayed) {
        return put_values(queue, delayed, now, to);
      });
  const auto rule = debounce_rule_of(queue.description, row, now);
  if (!rule)
    return std::unexpected(rule.error());
  if (row.expires)
    return put_values(queue, with_expiry_header(row, now), now, to);
  to.debounce = *rule;
  to.request_key = row.request_key;
  if (row.request_key) {
    if (auto good = check_request_key(queue.description, *row.request_key);
        !good)
      return good;
    to.request_group = row.group.value_or(queue.group());
  }
  if (row.unique_key)
    to.debounce.dead_group = queue.dead_letter_group();
  if (auto good = check_roles(queue, row); !good)
    return good;
  if (auto good = check_custom_insert(queue.description, row); !good)
    return good;
  const auto columns = queue.description.columns();
  to.columns.clear();
  for (std::size_t at = 0; at < columns.size(); ++at) {
    if (!is_written(row, queue.description, columns[at]))
      continue;
    if (auto put = put_value(columns[at], queue, row, now, to.values); !put)
      return put;
    to.columns.push_back(static_cast<std::uint16_t>(at));
  }
  return {};
}

void put_trace(const table& of, std::size_t from, row_values& to) {
  const auto column = of.position(column_role::headers);
  const auto* trace = column ? trace_scope::here() : nullptr;
  if (!trace)
    return;
  const auto at = std::ranges::find(to.columns, *column);
  const bool is_written = at != to.columns.end();
  if (!is_written) {
    to.columns.push_back(static_cast<std::uint16_t>(*column));
    to.values.emplace_back();
  }
  auto& cell
    = is_written
        ? to.values[from + static_cast<std::size_t>(at - to.columns.begin())]
        : to.values.back();
  auto headers = parse_headers(cell.view().as_text().value_or(""));
  if (!headers || has_traceparent(*headers))
    return; // what does not read is the service's own matter
  headers->insert(trace->begin(), trace->end());
  if (auto json = to_json(*headers))
    cell = value::json(std::move(*json));
}

new_rows rows_of(const subscription& queue, std::span<const new_row> rows,
                 time_point now) {
  return {rows.size(),
          [&queue, rows, now](std::size_t at, row_values& to) {
            return put_values(queue, rows[at], now, to);
          },
          now, std::ranges::any_of(rows, [](const new_row& row) {
            return row.on_duplicate != duplicate::keep || row.request_key;
          })};
}

} // namespace inbox
