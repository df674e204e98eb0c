// Counts children that end.

#include <algorithm>
#include <charconv>
#include <map>

#include "inbox/statements/batch_sql.hpp"
#include "inbox/workflow/children.hpp"
#include "inbox/workflow/parent_address.hpp"
#include "inbox/workflow/schema.hpp"

namespace inbox {

namespace {

/// Children of one fan-out that end in the same state.
struct child_outcomes {
  std::vector<value> ordinals;
  std::vector<value> texts;
};

using outcomes_by_state = std::map<child_state, child_outcomes>;

/// Sorted by key, so that all transactions lock fan-outs in the same order. A
/// parent column that libinbox did not write names no fan-out.
std::map<std::string, outcomes_by_state>
group_by_fan_out(std::span<const child_end> ends) {
  std::map<std::string, outcomes_by_state> groups;
  for (const auto& end : ends) {
    const auto colon = end.link.find(':');
    std::int64_t ordinal = 0;
    if (colon == std::string::npos
        || std::from_chars(end.link.data() + colon + 1,
                           end.link.data() + end.link.size(), ordinal)
               .ec
             != std::errc{})
      continue;
    auto& group = groups[end.link.substr(0, colon)][end.state];
    group.ordinals.emplace_back(ordinal);
    group.texts.push_back(end.text ? value{*end.text} : value{});
  }
  return groups;
}

table_name table_beside(const write_batch& batch, std::string_view name) {
  return workflow_table(batch.queue.description.name(), name);
}

/// @returns how many of the children had not ended before.
expected<std::uint64_t> record_outcomes(write_batch& batch,
                                        const std::string& key,
                                        child_state state,
                                        const child_outcomes& children) {
  std::span<const value> ordinals = children.ordinals;
  std::span<const value> texts = children.texts;
  std::uint64_t ended = 0;
  while (!ordinals.empty()) {
    const auto some = ordinals.first(detail::chunk_size(texts));
    detail::sql_text update{batch.sql};
    update.text("UPDATE ").name(table_beside(batch, children_table));
    update.text(" SET state = ").bind(to_string(state));
    if (!std::ranges::all_of(texts.first(some.size()), &value::is_null))
      update.text(", outcome = ").bind_case("ordinal", some, "outcome", texts);
    update.text(" WHERE fan_out_key = ").bind(key).text(" AND ordinal IN ");
    update.bind_list(some).text(" AND state = 'unfinished'");
    // Postgres has no statistics on a new fan-out. Without the range it reads
    // all of its children for each statement.
    const auto [low, high] = std::ranges::minmax_element(
      some, {}, [](const value& one) { return one.view().as_integer(); });
    update.text(" AND ordinal BETWEEN ").bind(*low).text(" AND ").bind(*high);
    const auto done = update.run(batch.database);
    if (!done)
      return tl::make_unexpected(done.error());
    ended += done->affected;
    ordinals = ordinals.subspan(some.size());
    texts = texts.subspan(some.size());
  }
  return ended;
}

expected<void> delete_by_keys(write_batch& batch, std::span<const value> keys) {
  while (!keys.empty()) {
    const auto some = keys.first(detail::chunk_size(keys));
    for (const auto name : {children_table, fan_outs_table}) {
      detail::sql_text remove{batch.sql};
      remove.text("DELETE FROM ").name(table_beside(batch, name));
      remove.text(" WHERE fan_out_key IN ").bind_list(some);
      if (const auto done = remove.run(batch.database); !done)
        return tl::make_unexpected(done.error());
    }
    keys = keys.subspan(some.size());
  }
  return {};
}

/// Deletes a finished fan-out whose parent's row is gone. A workflow that still
/// has its steps lies in a table of dead letters, and may be redriven.
expected<void> delete_if_abandoned(write_batch& batch, const value& key,
                                   std::string_view run_id) {
  detail::sql_text find{batch.sql};
  find.text("SELECT 1 FROM ").name(table_beside(batch, steps_table));
  find.text(" WHERE run_id = ").bind(run_id).text(" LIMIT 1");
  return find.run(batch.database).and_then([&](const execution& steps) {
    return steps.rows->size() > 0 ? expected<void>{}
                                  : delete_by_keys(batch, {&key, 1});
  });
}

/// The row's lock makes exactly one transaction see the count reach zero.
expected<void> count_down(write_batch& batch, const std::string& key,
                          std::uint64_t ended) {
  const auto fan_outs = table_beside(batch, fan_outs_table);
  const value count{static_cast<std::int64_t>(ended)};
  detail::sql_text usual{batch.sql};
  usual.text("UPDATE ").name(fan_outs).text(" SET remaining = remaining - ");
  usual.bind(count).text(" WHERE fan_out_key = ").bind(key);
  auto last = usual;
  auto done = usual.text(" AND remaining > ").bind(count).run(batch.database);
  if (done && done->affected > 0)
    return {};
  detail::sql_text find{batch.sql};
  find.text("SELECT parent, run_id FROM ").name(fan_outs);
  find.text(" WHERE fan_out_key = ").bind(key);
  return done.and_then([&](const auto&) { return last.run(batch.database); })
    .and_then([&](const auto&) { return find.run(batch.database); })
    .and_then([&](const execution& found) -> expected<void> {
      if (found.rows->size() == 0)
        return {};
      const auto address = found.rows->at(0, 0).as_octets().value_or("");
      const auto run_id = found.rows->at(0, 1).as_octets().value_or("");
      return detail::wake_parent(batch, address, run_id)
        .and_then([&](bool exists) {
          return exists ? expected<void>{}
                        : delete_if_abandoned(batch, key, run_id);
        });
    });
}

} // namespace

expected<void> count_children(write_batch& batch,
                              std::span<const child_end> ends) {
  std::map<std::string, std::uint64_t> counts;
  for (const auto& [key, by_state] : group_by_fan_out(ends))
    for (const auto& [state, children] : by_state) {
      const auto ended = record_outcomes(batch, key, state, children);
      if (!ended)
        return tl::make_unexpected(ended.error());
      if (*ended > 0)
        counts[key] += *ended;
    }
  for (const auto& [key, ended] : counts)
    if (auto done = count_down(batch, key, ended); !done)
      return done;
  return {};
}

expected<void> delete_fan_outs(write_batch& batch,
                               std::span<const value> run_ids,
                               bool keep_unfinished) {
  expected<void> done;
  while (done && !run_ids.empty()) {
    const auto some = run_ids.first(detail::chunk_size(run_ids));
    detail::sql_text find{batch.sql};
    find.text("SELECT fan_out_key FROM ");
    find.name(table_beside(batch, fan_outs_table)).text(" WHERE run_id IN ");
    find.bind_list(some).text(keep_unfinished ? " AND remaining = 0" : "");
    done = find.run(batch.database).and_then([&](const execution& found) {
      std::vector<value> keys;
      for (std::size_t at = 0; at < found.rows->size(); ++at)
        keys.push_back(value::copy_of(found.rows->at(at, 0)));
      return delete_by_keys(batch, keys);
    });
    run_ids = run_ids.subspan(some.size());
  }
  return done;
}

} // namespace inbox
