#include "inbox/mysql/session.hpp"

#include <algorithm>
#include <set>

#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/errors.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/contended_jobs.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sql/lent_trip.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/statements/claim_variant.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::mysql {

namespace {

/// The rows whose ids are among `kept`, in their order.
shared_rows keep(const row_set& all, const std::vector<value_view>& ids,
                 const std::vector<value_view>& kept) {
  row_set::builder rows{all.columns()};
  for (std::size_t i = 0; i < all.size(); ++i)
    if (std::ranges::find(kept, ids[i]) != kept.end())
      for (std::size_t c = 0; c < all.columns().size(); ++c)
        rows.add(all.at(i, c));
  return std::move(rows).finish();
}

/// Writes the lease into rows that are locked. A trigger may take it out again.
/// @returns the rows that have the lease.
expected<claimed_rows> write_leases(session& on, prepared_queue& with,
                                    claimed_rows claimed, bindings values) {
  const auto texts = with.set().at(event::acquire);
  const auto ids = sql::column_of(*claimed.rows, 0); // they come first (C-001)
  values.ids = ids;
  const auto done = on.run(texts[0], values);
  if (!done)
    return std::unexpected(done.error());
  if (done->changed == ids.size())
    return claimed;
  auto leased = on.run(texts[1], values);
  if (!leased)
    return std::unexpected(leased.error());
  const auto& found = leased->rows;
  if (found->size() == 0) // a claim of no rows would tell nobody why
    return refuse(errc::statement,
                  "none of " + std::to_string(ids.size())
                    + " locked rows took the lease: a trigger of the table "
                      "prevents it; the trigger must not change the lease");
  claimed.rows = keep(*claimed.rows, ids, sql::column_of(*found, 0));
  return claimed;
}

/// Takes the turn of a FIFO group, unless the session has it already.
/// @returns false while another session has it; true for other tables.
expected<bool> take_turn(session& on, const statement_set& set) {
  if (on.has_turn || set.at(event::guard).empty())
    return true;
  const auto taken = on.run(set.at(event::guard).front(),
                            {.of = set.of(), .now = {}});
  if (!taken)
    return std::unexpected(sql::of_event(taken.error(), set, event::guard));
  on.has_turn = sql::says_yes(taken->rows->at(0, 0));
  return on.has_turn;
}

} // namespace

expected<answer> run_key_claim(session& on, const key_claim& claim,
                               const bindings& values,
                               const std::optional<count_column>& counts,
                               bool skips_keyless) {
  auto found = on.run(claim.window, values, counts);
  if (!found || found->rows->size() == claim.rows)
    return found;
  auto behind = on.run(claim.is_full, values);
  if (!behind)
    return behind;
  if (behind->rows->size() == 0)
    return found;
  auto all = on.run(skips_keyless ? claim.keyed : claim.all, values, counts);
  // Only the window has jobs without a key, if they were skipped.
  return all && all->rows->size() <= found->rows->size() ? found : all;
}

void end_turn(session& on, const statement_set& set) {
  if (!std::exchange(on.has_turn, false) || on.on.is_lost())
    return;
  // The server keeps the turn for a session that lives and did not return it.
  if (auto ended = on.run(set.at(event::guard).back(),
                          {.of = set.of(), .now = {}});
      !ended)
    on.on.lose(ended.error());
}

expected<prepared_queue*>
session::queue_of(const shared_statements& statements) {
  if (const auto found = queues.find(statements); found != queues.end())
    return &found->second;
  auto made = prepared_queue::make(on, statements);
  if (!made)
    return std::unexpected(made.error());
  if (const auto& jobs = statements->description();
      jobs.kind() == form::lease) {
    const dialect names{on.peer().which};
    const auto& index = made->id_index();
    on.lock_waits().set_id_index(names.quote_table(jobs.name()),
                                 names.quote(jobs.id().name),
                                 index.empty() ? "" : names.quote(index));
  }
  return &queues.emplace(statements, std::move(*made)).first->second;
}

expected<answer> session::run(const statement& s, const bindings& with,
                              const std::optional<count_column>& counts) {
  auto text = sql::spread(s, list_size(with.ids.size()));
  if (previews_claim)
    text = sql::without_clause(std::move(text), " FOR UPDATE SKIP LOCKED");
  const auto values = bind(s, with);
  auto done = on.run(text, values, counts);
  if (done || !is_stale(done.error()))
    return done;
  on.forget(text);
  return on.run(text, values, counts);
}

trip_result session::forget_if_changed(const trip& request,
                                       trip_result result) {
  if (result.claim && !*result.claim
      && result.claim->error().code() == errc::schema)
    forget(request.statements);
  return result;
}

expected<void> end_handler(link& on, event what) {
  const auto done = on.run(sql::after_handler(what));
  if (done)
    return {};
  constexpr int no_savepoint = 1305;
  if (number_of(done.error()) != no_savepoint)
    return std::unexpected(done.error());
  return refuse(errc::conflict, "the server has rolled back the handler's "
                                "transaction, as it does after a deadlock");
}

expected<bool> write_row(session& on, prepared_queue& with, const settlement& s,
                         time_point now) {
  const auto& set = with.set();
  bool is_hit = true;
  const auto row = sql::write_of(s);
  const auto values = sql::bindings_for(
    row, {&row.id, 1}, {.of = set.of(), .now = now, .bounds = with.bounds()});
  for (const auto& text : set.at(s.what)) {
    const auto done = on.run(text, values);
    if (!done)
      return std::unexpected(done.error());
    // A statement of the service's own may change other rows than this one, or
    // none.
    is_hit = !set.checks_hold(s.what)
             || (done->rows ? done->rows->size() : done->affected) > 0;
  }
  return is_hit;
}

expected<claimed_rows> fetch_rows(session& on, prepared_queue& with,
                                  time_point now, claimed_rows taken) {
  const auto& set = with.set();
  if (set.query_of<rows_query>(event::fetch))
    return sql::call_fetch(set, std::move(taken),
                           [&on] { return on.owner->lend(); });
  return sql::fetch_rows(
    set, std::move(taken),
    [&](std::span<const value_view> ids) -> expected<std::vector<shared_rows>> {
      std::vector<shared_rows> read;
      for (const auto& id : ids) {
        auto rows = on.run(set.at(event::fetch).front(),
                           {.of = set.of(), .now = now, .ids = {&id, 1}});
        if (!rows)
          return std::unexpected(rows.error());
        read.push_back(std::move(rows->rows));
      }
      return read;
    });
}

namespace {

expected<answer> run_turns(session& on, const prepared_queue& with,
                           std::span<const key_turn> turns, bindings values) {
  // Keys that the collation takes for one select the same jobs.
  std::set<std::string> ids;
  const auto id_column
    = with.set().description().position(column_role::id).value_or(0);
  std::optional<row_set::builder> all;
  for (const auto& turn : turns) {
    const auto bound = values_of_turn(turn);
    values.turn = bound;
    auto found = on.run(with.turn_claim(), values, with.counts());
    if (!found || turns.size() == 1)
      return found;
    const auto& rows = *found->rows;
    if (!all)
      all.emplace(rows.columns());
    for (std::size_t i = 0; i < rows.size(); ++i)
      if (ids.insert(id_text(rows.at(i, id_column))).second)
        for (std::size_t c = 0; c < rows.columns().size(); ++c)
          all->add(rows.at(i, c));
  }
  return answer{.rows = std::move(*all).finish()};
}

expected<answer> select_jobs(session& on, const prepared_queue& with,
                             const claim_order& order, bindings values) {
  using enum claim_variant;
  const auto variant = variant_of(with.set(), order);
  if (variant == turns)
    return run_turns(on, with, *order.turns, values);
  if (variant == after_id) {
    const auto id = order.after->view();
    values.ids = {&id, 1};
    return on.run(with.resumed_claim(order.limit), values, with.counts());
  }
  const auto counts = with.set().claims_counted() ? std::nullopt
                                                  : with.counts();
  if (const auto* by_key = with.claim_by_key(order.limit))
    return run_key_claim(on, *by_key, values, counts, variant == marked);
  return on.run(with.claim(order.limit).beginning(variant == marked), values,
                counts);
}

/// Waits briefly for one of the first due jobs, by its id. A claim that waited
/// itself would hold an index entry, and deadlock with the job's sender.
expected<answer>
select_after_wait(session& on, const subscription& queue,
                  const std::function<expected<answer>()>& select) {
  on.previews_claim = true;
  auto due = select();
  on.previews_claim = false;
  if (!due || due->rows->size() == 0)
    return due;
  std::vector<value> ids;
  for (std::size_t at = 0; at < std::min<std::size_t>(due->rows->size(), 5);
       ++at)
    ids.push_back(value::copy_of(due->rows->at(
      at, queue.description.position(column_role::id).value_or(0))));
  return store::lock_briefly({*on.owner, dialect{on.on.peer().which}, queue},
                             ids)
    .and_then([&select](bool) { return select(); });
}

} // namespace

expected<claimed_rows> claim_rows(session& on, prepared_queue& with,
                                  const claim_order& order, time_point now) {
  const auto& set = with.set();
  const auto& text = with.claim(order.limit);
  const bindings values{.of = set.of(),
                        .now = now,
                        .lease_end = lease_end(now, set.of()),
                        .limit = order.limit,
                        .since = order.since,
                        .bounds = with.bounds(),
                        .start = order.start.get(),
                        .skipped = order.skipped.get()};
  const auto has_turn = take_turn(on, set);
  if (!has_turn)
    return std::unexpected(has_turn.error());
  const auto select = [&] {
    return *has_turn ? select_jobs(on, with, order, values)
                     : answer{.rows = std::make_shared<row_set>()};
  };
  auto found = sql::may_wait_for_lock(set.of(), sql::lock_waiter::claim)
                 ? select_after_wait(on, set.of(), select)
                 : select();
  if (!found)
    return std::unexpected(sql::of_event(found.error(), set, event::claim));
  auto claimed = sql::claim_result(set, order, text.limit,
                                   std::move(found->rows), now);
  for (const auto next : set.after_claim()) {
    if (claimed.rows->size() == 0)
      break;
    auto done = next == event::fetch ? fetch_rows(on, with, now, claimed)
                                     : write_leases(on, with, claimed, values);
    if (!done)
      return std::unexpected(sql::of_event(done.error(), set, next));
    claimed = std::move(*done);
  }
  return claimed;
}

} // namespace inbox::mysql
