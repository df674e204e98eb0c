#include "inbox/mysql/lease_rows.hpp"

#include <algorithm>

#include "inbox/mysql/errors.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::mysql {

namespace {

using how = settled::how;
using sql::row_write;
using sql::statement_batch;

bool gives_back_ids(const statement& s) {
  return s.text.starts_with("SELECT") || has_word(s.text, "returning");
}

/// Whether the transaction is over after a failure, or should be: the server
/// may be set up to undo it when a wait for a lock ends.
bool ends_transaction(const failure& why) noexcept {
  return why.is_session_lost() || why.code() == errc::busy
         || !is_of_one_row(why);
}

} // namespace

lease_rows::lease_rows(session& on, prepared_queue& with, time_point now)
  : on_{on},
    with_{with},
    set_{with.set()},
    now_{now},
    lease_end_{lease_end(now, set_.of())},
    answers_{set_, lease_end_} {}

bool lease_rows::is_one_statement(const row_write& r) const {
  return set_.at(r.what).size() == 1 && set_.checks_hold(r.what)
         && r.what != event::extend
         && (r.what == event::held || is_lease_check(r.what)
             || !on_.on.lock_waits().needs_locking_reads(on_.on.peer()));
}

expected<void> lease_rows::write(const statement_batch& g) {
  auto done = is_one_statement(g.lead())
                ? write_once(g)
                : all_or_none([&] { return write_once(g); });
  if (done || ends_transaction(done.error()))
    return done;
  if (g.rows.size() == 1) {
    answers_.put(g, how::failed, done.error());
    return {};
  }
  for (const auto& r : g.rows)
    if (auto one = write(statement_batch{{r}}); !one)
      return one;
  return {};
}

/// Runs the statements of an event so that all of them take effect or none.
template <class Steps>
expected<void> lease_rows::all_or_none(Steps steps) {
  if (auto begun = on_.on.run("SAVEPOINT one_group"); !begun)
    return tl::make_unexpected(begun.error());
  auto done = steps();
  if (!done && !ends_transaction(done.error()))
    if (auto undone = on_.on.run("ROLLBACK TO SAVEPOINT one_group"); !undone)
      return tl::make_unexpected(undone.error());
  return done;
}

/// An UPDATE tells how many rows it changed, and not which. So the rows of a
/// larger batch are selected and locked first, and so is a row that several
/// statements change.
expected<void> lease_rows::write_once(const statement_batch& g) {
  const auto texts = set_.at(g.lead().what);
  if (texts.empty())
    return refuse(errc::missing_role, "the table has no column for this event");
  if (set_.checks_hold(g.lead().what) && !sql::takes_many(texts))
    return write_each(g);
  if (is_one_statement(g.lead())
      && (g.rows.size() == 1 || gives_back_ids(texts[0])))
    return write_at_once(g, texts[0], ids_of(g));
  auto ids = locked_among(g);
  if (!ids)
    return tl::make_unexpected(ids.error());
  auto done = write_locked(g, *ids);
  if (done)
    answers_.end(g, *ids);
  return done;
}

/// Locks the rows that still hold their lease. An extension skips locked rows.
/// @returns their ids, in order.
expected<std::vector<value_view>>
lease_rows::locked_among(const statement_batch& g) {
  const auto lock = g.lead().what == event::extend ? event::try_lock
                                                   : event::held;
  auto held = run(set_.at(lock).front(), g, ids_of(g));
  if (!held)
    return tl::make_unexpected(held.error());
  returned_ = std::move(held->rows);
  auto ids = sql::column_of(*returned_, 0);
  std::ranges::sort(ids, sql::id_comes_first);
  return ids;
}

expected<void> lease_rows::write_locked(const statement_batch& g,
                                        const std::vector<value_view>& ids) {
  if (ids.empty())
    return {};
  if (!set_.checks_hold(g.lead().what))
    return write_guarded(g, ids);
  for (const auto& s : set_.at(g.lead().what))
    if (auto done = write_all(s, g, ids); !done)
      return done;
  return {};
}

expected<void> lease_rows::write_all(const statement& s,
                                     const statement_batch& g,
                                     const std::vector<value_view>& ids) {
  const auto done = run(s, g, ids);
  if (!done)
    return tl::make_unexpected(done.error());
  if (done->affected == ids.size())
    return {};
  return refuse(
    errc::statement,
    "of " + std::to_string(ids.size()) + " locked rows "
      + std::to_string(done->affected)
      + " were written: a trigger or a rule of the table blocks some");
}

/// Runs the service's own statements, which do not check who holds a row. The
/// rows were seen to be held before, and are locked until the end (C-158). A
/// lease that the statements leave in a row is taken out.
expected<void> lease_rows::write_guarded(const statement_batch& g,
                                         const std::vector<value_view>& ids) {
  for (const auto& id : ids)
    for (const auto& s : set_.at(g.lead().what))
      if (auto done = run(s, g, {id}); !done)
        return tl::make_unexpected(done.error());
  for (const auto& s : set_.at(event::clear_lease))
    if (auto done = run(s, g, ids); !done)
      return tl::make_unexpected(done.error());
  return {};
}

/// Runs statements that take one row each. The last one of an event decides.
expected<void> lease_rows::write_each(const statement_batch& g) {
  for (const auto& r : g.rows) {
    bool is_hit = false;
    for (const auto& s : set_.at(r.what)) {
      const auto done = run(s, statement_batch{{r}}, {r.id});
      if (!done)
        return tl::make_unexpected(done.error());
      is_hit = done->affected > 0;
    }
    answers_.end(r, is_hit);
  }
  return {};
}

expected<void> lease_rows::write_at_once(const statement_batch& g,
                                         const statement& s,
                                         const std::vector<value_view>& ids) {
  auto done = run(s, g, ids);
  if (!done)
    return tl::make_unexpected(done.error());
  if (!done->rows) {
    answers_.end(g.lead(), done->affected > 0);
    return {};
  }
  auto hit = sql::column_of(*done->rows, 0);
  answers_.end(g, hit);
  return {};
}

expected<answer> lease_rows::run(const statement& s, const statement_batch& g,
                                 const std::vector<value_view>& ids) {
  return on_.run(s, sql::bindings_for(g.lead(), ids,
                                      {.of = set_.of(),
                                       .now = now_,
                                       .lease_end = lease_end_,
                                       .bounds = with_.bounds()}));
}

expected<std::vector<bool>> check_leases(session& on,
                                         const shared_statements& statements,
                                         std::span<const settlement> rows,
                                         time_point now) {
  const auto with = on.queue_of(statements);
  if (!with)
    return tl::make_unexpected(with.error());
  std::vector<settled> answers;
  lease_rows checks{on, **with, now};
  for (const auto& batch : sql::gather(sql::writes_of(rows, answers)))
    if (const auto done = checks.write_once(batch); !done)
      return tl::make_unexpected(done.error());
  std::vector<bool> found;
  found.reserve(answers.size());
  for (const auto& answer : answers)
    found.push_back(answer.went == how::done);
  return found;
}

} // namespace inbox::mysql
