#include "inbox/sqlite/trip_run.hpp"

#include <algorithm>

#include "inbox/sql/answers.hpp"

namespace inbox::sqlite {

namespace {

/// The rows that are marked as taken.
shared_rows rows_taken(row_set::builder rows, const std::vector<bool>& taken) {
  if (std::find(taken.begin(), taken.end(), false) == taken.end())
    return std::move(rows).finish();
  const auto all = std::move(rows).finish();
  row_set::builder kept{all->columns()};
  for (std::size_t i = 0; i < taken.size(); ++i)
    for (std::size_t c = 0; taken[i] && c < all->columns().size(); ++c)
      kept.add(all->at(i, c));
  return std::move(kept).finish();
}

} // namespace

bindings trip_run::bound() const {
  const auto& s = set().of();
  return {.of = s,
          .now = now_,
          .lease_end = lease_end(now_, s),
          .due_horizon = skips_delayed_ ? std::optional{now_} : std::nullopt,
          .skipped = request_.claim ? request_.claim->skipped.get() : nullptr};
}

template <class Select>
auto trip_run::timed(Select select) {
  const auto begun = std::chrono::steady_clock::now();
  auto found = select();
  read_time_ += std::chrono::steady_clock::now() - begun;
  return found;
}

void trip_run::end_claim() {
  if (!result_.claim || !*result_.claim || skips_delayed_
      || request_.claim->turns)
    return;
  if ((*result_.claim)->rows->size() == 0)
    timed([this] {
      with_.look(in_, now_);
      return true;
    });
  with_.on_sweep(read_time_, std::chrono::steady_clock::now());
}

sql::row_batch trip_run::whole() {
  auto rows = sql::gather(
    sql::writes_of(request_.settlements, result_.settlements));
  rows.append_range(
    sql::each_alone(sql::writes_of(request_.extensions, result_.extensions)));
  rows.append_range(sql::each_alone(
    sql::read_backs_of(request_.read_backs, result_.read_backs)));
  return {.rows = std::move(rows), .claims = request_.claim.has_value()};
}

trip_result trip_run::run() {
  if (const auto all = whole(); parts_in(all) > 0)
    sql::write_batch(*this, all);
  return std::move(result_);
}

expected<void> trip_run::commit(const sql::row_batch& batch) {
  // A claim that only selects can find out that no row is due before it takes
  // the lock.
  if (batch.rows.empty() && !request_.claim->turns
      && set().claims_by(event::acquire)) {
    auto due = timed([this] { return probe(); });
    if (!due)
      return std::unexpected(due.error());
    if (!*due) {
      result_.claim = sql::claim_result(set(), *request_.claim, 0,
                                        std::make_shared<row_set>(), now_);
      end_claim();
      return {};
    }
  }
  const bool was_row_by_row = has_odd_row();
  auto done = in_transaction(batch);
  if (has_odd_row() && !was_row_by_row) {
    undone({errc::conflict, "each row is written alone"});
    done = in_transaction(batch);
  }
  if (done)
    committed();
  else
    undone(done.error());
  return done;
}

void trip_run::report(const sql::row_batch& batch, settled::how went,
                      const failure& why) {
  for (const auto& alike : batch.rows)
    for (const auto& r : alike.rows) {
      // Another connection can repeat a read-back after a loss.
      const bool is_open = r.what == event::held && why.is_session_lost();
      *r.answer = {r.answer->delivery, is_open ? settled::how::unknown : went,
                   why};
    }
  if (batch.claims)
    result_.claim = std::unexpected(why);
  if (why.is_session_lost() && !result_.session_lost)
    result_.session_lost = why;
}

void trip_run::committed() {
  keys_.written();
  end_claim();
}

trip_result trip_run::written() {
  committed();
  return std::move(result_);
}

void trip_run::undone(const failure& why) {
  keys_.undone(why);
  with_.reach(std::nullopt);
  result_.claim.reset();
}

expected<void> trip_run::in_transaction(const sql::row_batch& batch) {
  auto done = in_.begin().and_then([&] { return write(batch); });
  if (done)
    return in_.commit();
  in_.roll_back();
  return done;
}

expected<bool> trip_run::probe() {
  auto values = bound();
  values.since = with_.begin_at(request_.claim->since);
  auto order = *request_.claim;
  order.limit = 1;
  const auto [limit, select] = with_.claim(order);
  values.limit = limit;
  auto found = select.bind(values).and_then([&] { return select.text.step(); });
  select.text.reset();
  return found;
}

expected<void> trip_run::write(const sql::row_batch& batch) {
  for (const auto& alike : batch.rows) {
    const auto& lead = alike.lead();
    const bool settles = lead.what != event::extend && lead.what != event::held;
    if (auto done = settles ? write(alike) : write(lead); !done)
      return done;
  }
  return batch.claims ? claim(*request_.claim) : expected<void>{};
}

expected<void> trip_run::note(settled& into, failure why) {
  auto placed = std::move(why)
                  .in_subscription(set().of().name)
                  .on_table(with_.description().name().qualified());
  if (!in_.in_transaction() || !is_of_one_row(placed))
    return std::unexpected(std::move(placed));
  into = {into.delivery, sql::ended_by(placed), placed};
  return {};
}

expected<void> trip_run::write(const sql::statement_batch& alike) {
  const bool are_ours = is_leased()
                        || std::ranges::all_of(alike.rows, [&](const auto& r) {
                             return keys_.holds(r.id);
                           });
  const auto written = events_.run_at_once(
    alike.lead().what, sql::bindings_for(alike.lead(), {}, bound()),
    are_ours ? alike.rows.size() : 0,
    [&](std::size_t i) { return alike.rows[i].id; });
  if (!written)
    return std::unexpected(written.error());
  expected<void> done;
  for (std::size_t i = 0; done && i < alike.rows.size(); ++i)
    done = (i < *written ? expected<void>{} : write(alike.rows[i]))
             .and_then([&] { return keys_.end(alike.rows[i].id); });
  return done;
}

expected<void> trip_run::write(const sql::row_write& r) {
  const auto row = sql::bindings_for(r, {&r.id, 1}, bound());
  if (!is_leased() && !keys_.holds(r.id))
    return note(*r.answer, {errc::connection_lost,
                            "the connection does not hold the job's lock key; "
                            "the job is back in the queue"});
  if (!is_leased() && with_.at(r.what).empty())
    return {}; // the row returns when its key is unlocked (C-077)
  const auto is_hit = r.what == event::held ? events_.is_held(row)
                                            : events_.settle(r.what, row);
  if (!is_hit)
    return note(*r.answer, failure{is_hit.error()}.at(to_string(r.what)));
  sql::answers{set(), row.lease_end}.end(r, *is_hit);
  return {};
}

expected<void> trip_run::claim(const claim_order& order) {
  if (!set().claims_by(event::fetch))
    return acquire(order);
  // Rows that cannot be read must not keep a lease, and so their failure ends
  // the transaction.
  auto taken = set().claims_by(event::acquire)
                 ? acquire(order).and_then([&] { return *result_.claim; })
                 : take_rows(with_, bound(), order);
  auto whole = taken.and_then([&](const claimed_rows& rows) {
    return fetch_rows(in_, with_, bound(), rows);
  });
  if (!whole)
    return std::unexpected(whole.error());
  result_.claim = std::move(*whole);
  return {};
}

expected<void> trip_run::acquire(const claim_order& order) {
  auto values = bound();
  values.since = with_.begin_at(order.since);
  auto found = timed([&] { return select_rows(with_, values, order, keys_); });
  if (!found) {
    if (!in_.in_transaction() || !is_of_one_row(found.error()))
      return std::unexpected(found.error());
    result_.claim = std::unexpected(found.error());
    return keys_.drop_claim();
  }
  const auto asked = found->asked;
  if (const auto due = place_of(with_.description(), column_role::retry_after);
      due && found->rows.size() == asked)
    with_.reach(found->rows.at(asked - 1, *due).as_time());
  return acquire(std::move(*found)).transform([&](shared_rows rows) {
    if (result_.claim)
      return; // every row was refused
    result_.claim = sql::claim_result(set(), order, asked, std::move(rows),
                                      now_);
  });
}

expected<shared_rows> trip_run::acquire(selected_rows found) {
  auto row = bound();
  // The id is the first column of a claim (C-001).
  const auto id_of = [&](std::size_t i) { return found.rows.at(i, 0); };
  std::vector<bool> taken(found.rows.size(), true);
  const auto at_once = events_.run_at_once(event::acquire, row, taken.size(),
                                           id_of);
  if (!at_once)
    return std::unexpected(at_once.error());
  std::optional<failure> refused;
  for (auto i = *at_once; i < taken.size(); ++i) {
    const auto id = id_of(i);
    row.ids = {&id, 1};
    auto acquired = acquire_one(row);
    if (!acquired
        && (!in_.in_transaction() || !is_of_one_row(acquired.error())))
      return std::unexpected(acquired.error());
    if (!acquired)
      refused = failure{acquired.error()}.at("acquire");
    taken[i] = acquired && *acquired > 0;
    if (!taken[i])
      if (auto passed = keys_.pass_over(id); !passed)
        return std::unexpected(passed.error());
  }
  auto rows = rows_taken(std::move(found.rows), taken);
  if (rows->size() == 0 && refused)
    result_.claim = std::unexpected(*refused);
  return rows;
}

/// Nothing is written into a row that has no lease and counts no attempts.
expected<std::uint64_t> trip_run::acquire_one(const bindings& row) {
  if (with_.at(event::acquire).empty())
    return 1;
  return events_.run(event::acquire, row);
}

} // namespace inbox::sqlite
