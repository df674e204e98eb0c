// Counts children that end.

#include <algorithm>
#include <map>

#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/parent_address.hpp"

namespace inbox::store {

namespace {

/// Children of one fan-out that end in the same state.
struct child_outcomes {
  std::vector<value> ordinals;
  std::vector<value> texts;
};

/// Adds those of the children to `ended` that had not ended before. Postgres
/// has no statistics on a new fan-out: without the range of ordinals it reads
/// all of its children for each statement.
expected<void> record_outcomes(const executor& tables, const std::string& key,
                               child_state state,
                               const child_outcomes& children,
                               std::int64_t& ended) {
  return in_chunks(children.texts, [&](auto texts, std::size_t at) {
    const auto some = std::span{children.ordinals}.subspan(at, texts.size());
    const auto [low, high] = std::ranges::minmax_element(
      some, {}, [](const value& one) { return one.view().as_integer(); });
    // Without texts, one pair says as much as all of them.
    const auto pairs = std::ranges::all_of(texts, &value::is_null)
                         ? 1
                         : some.size();
    return tables
      .run("UPDATE {inbox_children} SET state = ?, "
           "outcome = CASE ordinal? ELSE outcome END "
           "WHERE fan_out_key = ? AND ordinal IN (?) AND state = 'unfinished' "
           "AND ordinal BETWEEN ? AND ?",
           {to_string(state), cases(some.first(pairs), texts), key, some, *low,
            *high})
      .transform([&ended](const execution& done) {
        ended += static_cast<std::int64_t>(done.affected);
      });
  });
}

expected<void> delete_by_keys(const executor& tables,
                              std::span<const value> keys) {
  return in_chunks(keys, [&](std::span<const value> some, std::size_t) {
    return tables
      .execute("DELETE FROM {inbox_children} WHERE fan_out_key IN (?)", {some})
      .and_then([&] {
        return tables.execute(
          "DELETE FROM {inbox_fan_outs} WHERE fan_out_key IN (?)", {some});
      });
  });
}

/// Wakes the parent of a finished fan-out, or deletes the fan-out if the parent
/// is gone. A workflow that still has its steps lies in a table of dead
/// letters, and may be redriven.
expected<void> finish_fan_out(write_batch& batch, const value& key) {
  const auto tables = batch.tables();
  const auto found = tables.rows(
    "SELECT parent, run_id FROM {inbox_fan_outs} WHERE fan_out_key = ?", {key});
  if (!found || found->empty())
    return found.transform([](const auto&) {});
  const auto run_id = text_at(found->front(), 1);
  auto is_needed = wake_parent(batch, text_at(found->front(), 0), run_id);
  if (is_needed == false)
    is_needed = tables.any(
      "SELECT 1 FROM {inbox_steps} WHERE run_id = ? LIMIT 1", {run_id});
  return is_needed == false ? delete_by_keys(tables, {&key, 1})
                            : is_needed.transform([](bool) {});
}

/// The row's lock makes exactly one transaction see the count reach zero.
expected<void> count_down(write_batch& batch, const value& key,
                          std::int64_t ended) {
  const auto has_more = batch.tables().any(
    "UPDATE {inbox_fan_outs} SET remaining = remaining - ? "
    "WHERE fan_out_key = ? AND remaining > ?",
    {ended, key, ended});
  if (!has_more || *has_more)
    return has_more.transform([](bool) {});
  return batch.tables()
    .execute("UPDATE {inbox_fan_outs} SET remaining = remaining - ? "
             "WHERE fan_out_key = ?",
             {ended, key})
    .and_then([&] { return finish_fan_out(batch, key); });
}

} // namespace

expected<void> count_children(write_batch& batch,
                              std::span<const child_end> ends) {
  // Sorted by key, so that all transactions lock fan-outs in the same order.
  std::map<std::pair<std::string, child_state>, child_outcomes> groups;
  for (const auto& end : ends)
    if (const auto child = parse_link(end.link)) {
      auto& group = groups[{child->first, end.state}];
      group.ordinals.emplace_back(child->second);
      group.texts.push_back(text_or_null(end.text));
    }
  expected<void> done;
  std::map<std::string, std::int64_t> counts;
  for (const auto& [of, children] : groups)
    if (done)
      done = record_outcomes(batch.tables(), of.first, of.second, children,
                             counts[of.first]);
  for (const auto& [key, ended] : counts)
    if (done && ended > 0)
      done = count_down(batch, key, ended);
  return done;
}

expected<void> reopen_dead_children(const executor& tables,
                                    std::string_view run_id,
                                    std::span<const std::string> except) {
  const auto fan_outs = tables.rows(
    "SELECT fan_out_key, name FROM {inbox_fan_outs} WHERE run_id = ? ORDER BY "
    "1",
    {run_id});
  auto done = fan_outs.transform([](const auto&) {});
  for (std::size_t at = 0; done && at < fan_outs->size(); ++at) {
    if (std::ranges::count(except, text_at((*fan_outs)[at], 1)) > 0)
      continue;
    const auto key = text_at((*fan_outs)[at], 0);
    done = tables
             .run("UPDATE {inbox_children} SET state = 'unfinished' "
                  "WHERE fan_out_key = ? AND state = 'dead'",
                  {key})
             .and_then([&](const execution& reopened) {
               return tables.execute(
                 "UPDATE {inbox_fan_outs} SET remaining = remaining + ? WHERE "
                 "fan_out_key = ?",
                 {static_cast<std::int64_t>(reopened.affected), key});
             });
  }
  return done;
}

expected<void> delete_fan_out(const executor& tables, const value& run_id,
                              std::string_view name) {
  return tables
    .column(
      "SELECT fan_out_key FROM {inbox_fan_outs} WHERE run_id = ? AND name = ?",
      {run_id, name})
    .and_then(std::bind_front(delete_by_keys, tables));
}

expected<void> delete_fan_outs(const executor& tables,
                               std::span<const value> run_ids,
                               bool keep_unfinished) {
  return in_chunks(run_ids, [&](std::span<const value> some, std::size_t) {
    return tables
      .rows("SELECT fan_out_key, remaining FROM {inbox_fan_outs} "
            "WHERE run_id IN (?)",
            {some})
      .and_then([&](const std::vector<row>& found) {
        std::vector<value> keys;
        for (const auto& one : found)
          if (!keep_unfinished || one.at(1).as_integer() == 0)
            keys.push_back(value::copy_of(one.at(0)));
        return delete_by_keys(tables, keys);
      });
  });
}

} // namespace inbox::store
