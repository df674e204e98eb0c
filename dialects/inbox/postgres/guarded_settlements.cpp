#include "inbox/postgres/guarded_settlements.hpp"

namespace inbox::postgres {

namespace {

/// Those of the rows that were seen to be held.
commit_unit held_among(const commit_unit& rows) {
  commit_unit held;
  for (const auto& g : rows) {
    statement_batch kept;
    for (const auto& r : g.rows)
      if (r.answer->went == settled::how::done)
        kept.rows.push_back(r);
    if (!kept.rows.empty())
      held.push_back(std::move(kept));
  }
  return held;
}

} // namespace

void guarded_settlements::run(std::vector<row_write> rows) {
  guarded_batch batch;
  batch.rows = gather(std::move(rows));
  if (!batch.rows.empty())
    sql::write_batch(*this, std::move(batch));
}

expected<void> guarded_settlements::commit(guarded_batch& batch) {
  const auto& rows = batch.held ? *batch.held : batch.rows;
  if (auto locked = batch.send(on_, look(rows)); !locked) {
    on_.roll_back(); // no commit was sent, so the outcome is known
    return std::unexpected(batch.came.why.value_or(locked.error()));
  }
  const auto results = std::span{batch.came.results}.last(rows.size());
  for (std::size_t i = 0; i < rows.size(); ++i)
    answers_.read(rows[i], results[i].get());
  batch.held = held_among(rows);
  auto done = batch.send(on_, end(*batch.held));
  if (!done)
    on_.roll_back();
  return done;
}

/// A row that failed the guard is lost, whatever became of the commit.
void guarded_settlements::report(const guarded_batch& batch, settled::how went,
                                 const failure& why) {
  answers_.put(went == settled::how::unknown ? *batch.held : batch.rows, went,
               why);
}

/// Asks which rows still hold their lease, and locks them.
expected<segment> guarded_settlements::look(const commit_unit& rows) {
  segment steps;
  steps.push_back({.text = "BEGIN"});
  on_.limit_lock_waits(steps);
  for (const auto& g : rows)
    if (auto added = add_event(steps, on_, set_, event::held, g.lead(),
                               ids_of(g), now_);
        !added)
      return std::unexpected(added.error());
  return steps;
}

expected<segment> guarded_settlements::end(const commit_unit& held) {
  segment steps;
  for (const auto& g : held) {
    for (const auto& r : g.rows)
      if (auto added = add_event(steps, on_, set_, r.what, r, {&r.id, 1}, now_);
          !added)
        return std::unexpected(added.error());
    if (auto added = add_event(steps, on_, set_, event::clear_lease, g.lead(),
                               ids_of(g), now_);
        !added)
      return std::unexpected(added.error());
  }
  steps.push_back({.text = "COMMIT"});
  return steps;
}

} // namespace inbox::postgres
