#include "inbox/postgres/write_rows.hpp"

#include <algorithm>

#include "inbox/postgres/settled_answers.hpp"
#include "inbox/sql/lists.hpp"

namespace inbox::postgres {

expected<std::vector<bool>> write_rows(session& on, const statement_set& set,
                                       std::span<const settlement> rows,
                                       time_point now) {
  std::vector<settled> answers;
  auto writes = sql::writes_of(rows, answers);
  const bool takes_lists = std::ranges::all_of(rows, [&set](const auto& row) {
    return sql::takes_many(set.at(row.what));
  });
  const auto batches = takes_lists ? gather(std::move(writes))
                                   : each_alone(std::move(writes));
  segment steps;
  if (!on.in_transaction() && on.deferred.empty())
    on.limit_lock_waits(steps);
  const auto first_result = steps.size();
  if (auto added = add_writes(steps, on, set, batches, now); !added)
    return std::unexpected(added.error());
  const auto came = on.run(steps);
  if (came.why) {
    // A statement that a schema change has outdated is prepared again.
    if (came.is_stale)
      on.statements.forget_outdated();
    return std::unexpected(*came.why);
  }
  settled_answers{set, {}}.read(batches, came, first_result);
  std::vector<bool> held;
  held.reserve(answers.size());
  for (std::size_t at = 0; at < rows.size(); ++at)
    held.push_back(answers[at].went
                   == (rows[at].what == event::held ? settled::how::held
                                                    : settled::how::done));
  return held;
}

} // namespace inbox::postgres
