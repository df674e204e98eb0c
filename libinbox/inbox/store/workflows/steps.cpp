#include "inbox/store/workflows/steps.hpp"

#include <algorithm>
#include <random>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/value_size.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/mail/mailbox_end.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

std::optional<time_point> read_step_time(const value_view& cell) {
  const auto number = cell.as_integer();
  return number ? std::optional{time_point{duration{*number}}} : std::nullopt;
}

template <class Enum>
expected<Enum> parse_step_word(const value_view& cell, Enum last) {
  const auto word = cell.as_octets().value_or("");
  for (int at = 0; at <= static_cast<int>(last); ++at)
    if (to_string(static_cast<Enum>(at)) == word)
      return static_cast<Enum>(at);
  return refuse(errc::undecodable,
                "inbox_steps holds the unknown kind or state \""
                  + to_printable(word, 20) + "\"; upgrade this program");
}

expected<step_record> to_step_record(const row& stored) {
  const auto kind = parse_step_word(stored.at(1), step_kind::mailbox);
  const auto state = parse_step_word(stored.at(3), step_state::cancelled);
  if (!kind || !state)
    return std::unexpected(kind ? state.error() : kind.error());
  const auto result = stored.at(5).as_octets();
  return step_record{
    .name = text_at(stored, 2),
    .kind = *kind,
    .state = *state,
    .started_at = read_step_time(stored.at(6)).value_or(time_point{}),
    .due_at = read_step_time(stored.at(7)),
    .ended_at = read_step_time(stored.at(8)),
    .result = result ? std::optional<std::string>{*result} : std::nullopt,
    .position = stored.at(4).as_integer().value_or(0)};
}

std::mt19937_64 seeded_engine() {
  std::random_device device;
  std::seed_seq seed{device(), device(), device(),
                     device(), device(), device()};
  return std::mt19937_64{seed};
}

} // namespace

std::string new_run_id() {
  constexpr std::string_view digits = "0123456789abcdef";
  thread_local auto engine = seeded_engine();
  std::string id(32, '0');
  for (auto& digit : id)
    digit = digits[engine() % digits.size()];
  return id;
}

value step_time(std::optional<time_point> time) {
  return time ? value{std::int64_t{time->time_since_epoch().count()}} : value{};
}

expected<std::vector<step_record>> read_steps(const executor& tables,
                                              std::string_view run_id) {
  const auto found = tables.rows(
    "SELECT run_id, kind, name, state, position, result, started_at, due_at, "
    "ended_at FROM {inbox_steps} WHERE run_id = ?",
    {run_id});
  if (!found)
    return std::unexpected(found.error());
  std::vector<step_record> all;
  for (const auto& stored : *found) {
    auto record = to_step_record(stored);
    if (!record)
      return std::unexpected(std::move(record).error());
    all.push_back(std::move(*record));
  }
  std::ranges::sort(all, {}, [](const step_record& step) {
    return std::pair{step.started_at, step.position};
  });
  return all;
}

expected<void> batch_of_runs::read(const executor& tables,
                                   std::span<const value> run_ids,
                                   std::size_t most) {
  constexpr std::size_t max_bytes = 8192;
  most_ = most;
  return tables.read("SELECT run_id, kind, name, state, position, "
                       + sql::if_at_most(tables.sql, "result", max_bytes)
                       + ", started_at, due_at, ended_at, "
                       + sql::byte_size(tables.sql, "result")
                       + " FROM {inbox_steps} WHERE run_id IN (?) LIMIT ?",
                     {run_ids, sql::literal(std::to_string(most + 1))},
                     [this](const row& stored) { rows_.push_back(stored); });
}

std::map<std::string, std::vector<step_record>> batch_of_runs::records() const {
  std::map<std::string, std::vector<step_record>> by_run;
  if (rows_.size() > most_)
    return by_run;
  std::vector<std::string> left_out;
  for (const auto& stored : rows_)
    if (auto record = to_step_record(stored);
        record && (!stored.at(5).is_null() || stored.at(9).is_null()))
      by_run[text_at(stored, 0)].push_back(std::move(*record));
    else
      left_out.push_back(text_at(stored, 0));
  for (const auto& run_id : left_out)
    by_run.erase(run_id);
  return by_run;
}

expected<std::optional<step_state>> read_step_state(const executor& tables,
                                                    std::string_view run_id,
                                                    const step_record& step) {
  return tables
    .rows("SELECT state FROM {inbox_steps} "
          "WHERE run_id = ? AND kind = ? AND name = ?",
          {run_id, to_string(step.kind), step.name})
    .and_then([](const auto& found) -> expected<std::optional<step_state>> {
      if (found.empty())
        return std::nullopt;
      return parse_step_word(found.front().at(0), step_state::cancelled);
    });
}

expected<std::vector<row>> read_open_waits(const executor& tables,
                                           std::span<const value> run_ids) {
  auto waits = tables.rows(
    "SELECT run_id, kind, name, due_at, 0, (SELECT box.result FROM "
    "{inbox_steps} AS box "
    "WHERE box.run_id = s.run_id AND box.kind = 'mailbox' AND box.name = "
    "'mailbox') FROM {inbox_steps} AS s "
    "WHERE state IN ('waiting', 'retrying') AND kind <> 'children' AND "
    "position > 0 AND run_id IN (?) "
    "ORDER BY started_at",
    {run_ids});
  if (!waits)
    return waits;
  return tables
    .rows(
      "SELECT run_id, 'children', name, NULL, remaining "
      "FROM {inbox_fan_outs} AS f WHERE remaining > 0 AND run_id IN (?) "
      "AND NOT EXISTS (SELECT 1 FROM {inbox_steps} AS s WHERE s.run_id = "
      "f.run_id "
      "AND s.kind = 'children' AND s.name = f.name AND s.state = 'timed_out')",
      {run_ids})
    .transform([&waits](const std::vector<row>& fan_outs) {
      waits->insert(waits->end(), fan_outs.begin(), fan_outs.end());
      return std::move(*waits);
    });
}

void append_step(std::string_view run_id, const step_record& step,
                 std::vector<value>& values) {
  values.insert(values.end(),
                {run_id, to_string(step.kind), step.name, to_string(step.state),
                 step.position, text_or_null(step.result),
                 step_time(step.started_at), step_time(step.due_at),
                 step_time(step.ended_at)});
}

expected<void> insert_steps(const executor& tables,
                            std::span<const value> values) {
  return tables.insert(
    "INSERT INTO {inbox_steps} (run_id, kind, name, state, position, result, "
    "started_at, due_at, ended_at) VALUES ?",
    9, values);
}

expected<void> update_step(const executor& tables, std::string_view run_id,
                           const step_record& step) {
  return tables.execute(
    "UPDATE {inbox_steps} SET state = ?, result = ?, ended_at = ? "
    "WHERE run_id = ? AND kind = ? AND name = ? "
    "AND (state = 'waiting' OR ? = 0)",
    {to_string(step.state), text_or_null(step.result), step_time(step.ended_at),
     run_id, to_string(step.kind), step.name,
     step.state == step_state::timed_out ? 1 : 0});
}

expected<void> delete_open_step(const executor& tables, std::string_view run_id,
                                const step_record& step) {
  return tables.execute(
    "DELETE FROM {inbox_steps} WHERE run_id = ? AND kind = ? AND name = ? "
    "AND state IN ('waiting', 'retrying')",
    {run_id, to_string(step.kind), step.name});
}

expected<void> delete_round(const executor& tables, std::string_view run_id,
                            std::span<const value> read_signals) {
  const value run{run_id};
  std::vector<value> signals;
  for (const auto& name : read_signals)
    signals.insert(signals.end(), {run, name});
  // With a range of kinds, MySQL would wait for a record of the next run.
  const key_match round{
    .table = "{inbox_steps}",
    .condition = "run_id = ? AND CASE WHEN kind = 'signal' THEN position > 0 "
                 "OR state = 'waiting' ELSE kind NOT IN ('mailbox', 'cancel') "
                 "END",
    .values = {&run, 1}};
  return delete_matching(tables, round).and_then([&] {
    return delete_matching(
      tables, {.table = "{inbox_steps}",
               .condition = "run_id = ? AND kind = 'signal' AND name = ?",
               .values = signals});
  });
}

expected<void> delete_step(const executor& tables, const value& run_id,
                           const step_record& step) {
  return tables
    .execute(
      "DELETE FROM {inbox_steps} WHERE run_id = ? AND kind = ? AND name = ?",
      {run_id, to_string(step.kind), step.name})
    .and_then([&] {
      return step.kind == step_kind::children
               ? delete_fan_out(tables, run_id, step.name)
               : expected<void>{};
    });
}

expected<bool> has_recorded_failure(const executor& tables,
                                    std::string_view run_id) {
  return tables.any(
    "SELECT 1 FROM {inbox_steps} WHERE run_id = ? AND state IN ('failed', "
    "'rejected') "
    "UNION ALL SELECT 1 FROM {inbox_fan_outs} AS f JOIN {inbox_children} AS c "
    "ON c.fan_out_key = f.fan_out_key WHERE f.run_id = ? AND c.state = 'dead' "
    "LIMIT 1",
    {run_id, run_id});
}

expected<void> delete_runs(const executor& tables,
                           std::span<const value> run_ids, bool keep_children) {
  const auto delete_steps = [&](std::span<const value> some, std::size_t) {
    return delete_mailboxes(tables, some).and_then([&] {
      return delete_matching(
        tables,
        {.table = "{inbox_steps}", .condition = "run_id = ?", .values = some});
    });
  };
  return in_chunks(run_ids, delete_steps).and_then([&] {
    return delete_fan_outs(tables, run_ids, keep_children);
  });
}

} // namespace inbox::store
