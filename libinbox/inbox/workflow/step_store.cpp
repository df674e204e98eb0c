#include "inbox/workflow/step_store.hpp"

#include <algorithm>
#include <array>

#include "inbox/values/utf8.hpp"
#include "inbox/workflow/schema.hpp"

namespace inbox {

using detail::sql_text;

namespace {

constexpr std::array<std::string_view, 9> step_columns{
  "run_id", "kind",       "name",   "state",   "position",
  "result", "started_at", "due_at", "ended_at"};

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

/// @param stored has `step_columns`.
expected<step_record> to_step_record(const row& stored) {
  const auto kind = parse_step_word(stored.at(1), step_kind::children);
  const auto state = parse_step_word(stored.at(3), step_state::rejected);
  if (!kind || !state)
    return tl::make_unexpected(kind ? state.error() : kind.error());
  const auto result = stored.at(5).as_octets();
  return step_record{
    .name = std::string{stored.at(2).as_octets().value_or("")},
    .kind = *kind,
    .state = *state,
    .started_at = read_step_time(stored.at(6)).value_or(time_point{}),
    .due_at = read_step_time(stored.at(7)),
    .ended_at = read_step_time(stored.at(8)),
    .result = result ? std::optional<std::string>{*result} : std::nullopt,
    .position = stored.at(4).as_integer().value_or(0)};
}

value step_result(const step_record& step) {
  return step.result ? value{*step.result} : value{};
}

} // namespace

table_name steps_table_of(const table_name& jobs) {
  return workflow_table(jobs, steps_table);
}

value step_time(std::optional<time_point> time) {
  return time ? value{std::int64_t{time->time_since_epoch().count()}} : value{};
}

sql_text& where_step(sql_text& statement, std::string_view run_id,
                     step_kind kind, std::string_view name) {
  statement.text(" WHERE run_id = ").bind(run_id);
  statement.text(" AND kind = ").bind(to_string(kind));
  return statement.text(" AND name = ").bind(name);
}

std::optional<std::string> find_workflow_obstacle(const table& jobs) {
  using enum column_role;
  for (const auto role : {locked_until, retry_after, run_id, attempt})
    if (!jobs.has(role))
      return "workflows need a column with the role "
             + std::string{to_string(role)}
             + "; add one, or use the standard table";
  if (const auto* key = jobs.find(unique_key); key && key->replaces)
    return "workflows cannot run in a table whose unique key replaces jobs, "
           "because a new job would abandon the steps and children of a "
           "waiting workflow; remove replaces, or use another table";
  return std::nullopt;
}

expected<std::vector<step_record>>
step_store::read(std::string_view run_id) const {
  sql_text query{sql_};
  for (const auto name : step_columns)
    query.text(name == step_columns.front() ? "SELECT " : ", ").name(name);
  query.text(" FROM ").name(steps_table_of(jobs_.name()));
  const auto found = query.text(" WHERE run_id = ").bind(run_id).run(database_);
  if (!found)
    return tl::make_unexpected(found.error());
  std::vector<step_record> all;
  for (std::size_t at = 0; at < found->rows->size(); ++at) {
    auto record = to_step_record(row{found->rows, at});
    if (!record)
      return tl::make_unexpected(std::move(record).error());
    all.push_back(std::move(*record));
  }
  std::ranges::sort(all, {}, [](const step_record& step) {
    return std::pair{step.started_at, step.position};
  });
  return all;
}

expected<std::optional<step_state>>
step_store::state_of(std::string_view run_id, const step_record& step) const {
  sql_text query{sql_};
  query.text("SELECT state FROM ").name(steps_table_of(jobs_.name()));
  const auto found
    = where_step(query, run_id, step.kind, step.name).run(database_);
  if (!found)
    return tl::make_unexpected(found.error());
  if (found->rows->size() == 0)
    return std::nullopt;
  return parse_step_word(found->rows->at(0, 0), step_state::rejected)
    .map([](step_state state) { return std::optional{state}; });
}

void step_store::append(std::string_view run_id, const step_record& step,
                        std::vector<value>& values) {
  values.insert(values.end(),
                {run_id, to_string(step.kind), step.name, to_string(step.state),
                 step.position, step_result(step), step_time(step.started_at),
                 step_time(step.due_at), step_time(step.ended_at)});
}

expected<void> step_store::insert(std::span<const value> values) const {
  return detail::insert_rows(database_, sql_, steps_table_of(jobs_.name()),
                             step_columns, values);
}

expected<void> step_store::update(std::string_view run_id,
                                  const step_record& step) const {
  sql_text change{sql_};
  change.text("UPDATE ").name(steps_table_of(jobs_.name()));
  change.text(" SET state = ").bind(to_string(step.state));
  change.text(", result = ").bind(step_result(step));
  change.text(", ended_at = ").bind(step_time(step.ended_at));
  where_step(change, run_id, step.kind, step.name);
  if (step.state == step_state::timed_out)
    change.text(" AND state = 'waiting'");
  return change.run(database_).map([](const execution&) {});
}

expected<std::vector<std::string>>
step_store::start_runs(std::span<const value> ids,
                       std::span<const value> proposed) const {
  const auto& id = jobs_.id().name;
  const auto& run_id = column(column_role::run_id);
  std::vector<std::string> actual;
  for (const auto& one : proposed)
    actual.emplace_back(*one.view().as_text());
  for (std::size_t at = 0, count = 0; at < ids.size(); at += count) {
    count = detail::chunk_size(ids.subspan(at));
    const auto some = ids.subspan(at, count);
    sql_text change{sql_};
    change.text("UPDATE ").name(jobs_.name()).text(" SET ").name(run_id);
    change.text(" = ").bind_case(id, some, run_id, proposed.subspan(at));
    change.text(" WHERE ").name(run_id).text(" IS NULL AND ").name(id);
    const auto done
      = change.text(" IN ").bind_list(some).run(database_).and_then(
        [&](const execution& changed) {
          // A signal that came first has given its job a run id.
          return changed.affected == count
                   ? expected<void>{}
                   : read_run_ids(some, std::span{actual}.subspan(at, count));
        });
    if (!done)
      return tl::make_unexpected(done.error());
  }
  return actual;
}

expected<void> step_store::read_run_ids(std::span<const value> ids,
                                        std::span<std::string> into) const {
  sql_text query{sql_};
  query.text("SELECT ").name(jobs_.id().name).text(", ");
  query.name(column(column_role::run_id)).text(" FROM ").name(jobs_.name());
  query.text(" WHERE ").name(jobs_.id().name).text(" IN ").bind_list(ids);
  return query.run(database_).map([&](const execution& found) {
    std::map<std::string, std::string> stored;
    for (std::size_t at = 0; at < found.rows->size(); ++at)
      stored.emplace(id_text(found.rows->at(at, 0)),
                     found.rows->at(at, 1).as_octets().value_or(""));
    for (std::size_t at = 0; at < ids.size(); ++at)
      into[at] = stored[id_text(ids[at])];
  });
}

/// Extensions move the lease's end, so the attempt stands for the token.
expected<bool> step_store::lock_if_held(const value& id,
                                        std::string_view run_id,
                                        const token& held,
                                        time_point now) const {
  const auto& run = column(column_role::run_id);
  sql_text lock{sql_};
  lock.text("UPDATE ").name(jobs_.name()).text(" SET ").name(run).text(" = ");
  lock.name(run).text(" WHERE ").name(jobs_.id().name).text(" = ").bind(id);
  lock.text(" AND ").name(run).text(" = ").bind(run_id).text(" AND ");
  lock.name(column(column_role::locked_until)).text(" > ").bind(now);
  if (held.attempt) {
    lock.text(" AND ").name(column(column_role::attempt));
    lock.text(" = ").bind(*held.attempt);
  }
  return lock.run(database_).map(
    [](const execution& done) { return done.affected > 0; });
}

} // namespace inbox
