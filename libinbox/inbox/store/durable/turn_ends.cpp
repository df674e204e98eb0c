#include "inbox/store/durable/turn_ends.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::store {

void turn_ends::add(const value& id, const std::optional<std::string>& state,
                    std::optional<time_point> due, bool raises_priority) {
  auto& group = groups_[{due.has_value(), raises_priority}];
  group.ids.push_back(id);
  group.states.push_back(text_or_null(state));
  if (due)
    group.due_times.emplace_back(*due);
}

expected<void> turn_ends::write(const executor& tables, time_point now,
                                const std::function<void()>& on_due) const {
  const auto on_row = [on_due](const row& job) {
    if (job.at(0).as_integer() == 1)
      on_due();
  };
  for (const auto& [kind, group] : groups_) {
    const auto [has_due, raises] = kind;
    auto text = std::string{"UPDATE {jobs}? SET payload = COALESCE(CASE id? "
                            "ELSE payload END, payload), status = 'pending', "
                            "attempts = 0, locked_until = "}
                + std::string{tables.traits().reset_value}
                + (raises ? ", priority = -1" : "")
                + (has_due ? ", last_error = NULL, run_at = CASE id? ELSE "
                             "run_at END"
                           : "")
                + " WHERE id IN (?)";
    const auto write_some = [&, has_due = has_due, &all = group](
                              std::span<const value> states, std::size_t at) {
      const auto ids = std::span{all.ids}.subspan(at, states.size());
      const auto index = by_primary_key(tables.sql);
      if (has_due)
        return tables.execute(
          text, {index, cases(ids, states),
                 cases(ids, std::span{all.due_times}.subspan(at)), ids});
      if (tables.traits().prefers_returning)
        return tables.read(text + " RETURNING (run_at <= ?)::int",
                           {index, cases(ids, states), ids, now}, on_row);
      return tables.execute(text, {index, cases(ids, states), ids})
        .and_then([&] {
          return tables.read(
            "SELECT 1 FROM {jobs}? WHERE id IN (?) AND run_at <= ? LIMIT 1",
            {index, ids, now}, on_row);
        });
    };
    if (auto done = in_chunks(group.states, write_some); !done)
      return done;
  }
  return {};
}

} // namespace inbox::store
