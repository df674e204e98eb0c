#include "inbox/postgres/settled_answers.hpp"

#include "inbox/sql/fetch.hpp"
#include "inbox/sql/lists.hpp"

namespace inbox::postgres {

expected<void> sent_batch::send(session& on, expected<segment> built) {
  came = {};
  if (!built)
    return std::unexpected(built.error());
  steps = std::move(*built);
  came = on.run(steps);
  return commit_result(came);
}

void settled_answers::read(const commit_unit& p, const segment_result& came,
                           std::size_t at) const {
  for (const auto& g : p) {
    const auto texts = set_.at(g.lead().what);
    at += texts.size(); // the last statement of an event decides
    const auto* result = came.results[at - 1].get();
    // A statement that takes one row need not give back its id.
    if (sql::takes_many(texts) && PQnfields(result) > 0) {
      read(g, result);
      continue;
    }
    for (const auto& r : g.rows)
      end(r, affected_by(result) > 0);
  }
}

void settled_answers::read(const statement_batch& g,
                           const PGresult* result) const {
  const auto returned = read_rows(result);
  if (!returned)
    return put(g, settled::how::unknown, returned.error());
  auto ids = sql::column_of(**returned, 0);
  end(g, ids);
}

} // namespace inbox::postgres
