#include "inbox/store/durable/turn_ends.hpp"

#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

void turn_ends::add_idle(const value& id,
                         const std::optional<std::string>& state) {
  idle_ids_.push_back(id);
  idle_states_.push_back(text_or_null(state));
}

void turn_ends::add(const value& id, const std::optional<std::string>& state,
                    time_point due, const std::string& error) {
  ids_.push_back(id);
  states_.push_back(text_or_null(state));
  due_times_.emplace_back(due);
  errors_.push_back(error.empty() ? value{} : value{error});
  has_errors_ |= !error.empty();
}

expected<void> turn_ends::write(const executor& tables, time_point now,
                                const std::function<void()>& on_due) const {
  const auto on_row = [on_due](const row& job) {
    if (job.at(0).as_integer() == 1)
      on_due();
  };
  const auto index = by_primary_key(tables.sql);
  const auto update
    = "UPDATE {jobs}? SET payload = COALESCE(CASE id? ELSE payload END, "
      "payload), status = 'pending', attempts = 0, locked_until = "
      + std::string{tables.traits().reset_value};
  const auto write_idle = [&](std::span<const value> states, std::size_t at) {
    const auto ids = std::span{idle_ids_}.subspan(at, states.size());
    if (tables.traits().prefers_returning)
      return tables.read(
        update + " WHERE id IN (?) RETURNING (run_at <= ?)::int",
        {index, cases(ids, states), ids, now}, on_row);
    return tables
      .execute(update + " WHERE id IN (?)", {index, cases(ids, states), ids})
      .and_then([&] {
        return tables.read(
          "SELECT 1 FROM {jobs}? WHERE id IN (?) AND run_at <= ? LIMIT 1",
          {index, ids, now}, on_row);
      });
  };
  const auto write_others = [&](std::span<const value> states, std::size_t at) {
    const auto ids = std::span{ids_}.subspan(at, states.size());
    return tables.execute(
      update
        + (has_errors_ ? ", last_error = CASE id? END" : ", last_error = NULL?")
        + ", priority = CASE priority WHEN 0 THEN -1 ELSE priority END, run_at "
          "= CASE id? ELSE run_at END WHERE id IN (?)",
      {index, cases(ids, states),
       has_errors_ ? cases(ids, std::span{errors_}.subspan(at))
                   : argument{sql::fragment{}},
       cases(ids, std::span{due_times_}.subspan(at)), ids});
  };
  return in_chunks(idle_states_, write_idle).and_then([&] {
    return in_chunks(states_, write_others);
  });
}

} // namespace inbox::store
