#include "inbox/sqlite/trip_run.hpp"

#include <algorithm>
#include <iterator>

#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"
#include "inbox/sqlite/errors.hpp"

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

void append(std::vector<settled>& to, std::vector<settled>& from) {
  if (to.empty())
    return to.swap(from);
  std::ranges::move(from, std::back_inserter(to));
}

/// The port of `sql::write_batch`. SQLite has one writer, and so no conflicts.
struct trip_port {
  open_file& file;
  prepared_queue& queue;
  session_keys& keys;
  time_point now;
  trip_result all{};

  expected<void> commit(const trip& batch) {
    return trip_run{file, queue, keys, batch, now}.commit().map(
      [this](trip_result one) { add(std::move(one)); });
  }

  static bool may_retry(const trip&, const failure&) { return false; }

  static bool may_split(const trip&, const failure& why) {
    return is_of_one_row(why);
  }

  static std::vector<trip> split(const trip& batch) {
    std::vector<trip> parts;
    for (const auto& s : batch.settlements)
      parts.emplace_back().settlements = {s};
    for (const auto& e : batch.extensions)
      parts.emplace_back().extensions = {e};
    for (const auto& s : batch.read_backs)
      parts.emplace_back().read_backs = {s};
    if (batch.claim)
      parts.emplace_back().claim = batch.claim;
    return parts;
  }

  void report(const trip& batch, settled::how, const failure& why) {
    add(all_failed(batch, why));
  }

  void add(trip_result one) {
    append(all.settlements, one.settlements);
    append(all.extensions, one.extensions);
    append(all.read_backs, one.read_backs);
    if (one.claim)
      all.claim = std::move(one.claim);
    if (!all.session_lost)
      all.session_lost = std::move(one.session_lost);
  }
};

} // namespace

sql::bindings trip_run::bound() const {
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

trip_result trip_run::run() {
  trip_port port{in_, with_, keys_, now_};
  if (sql::parts_in(request_) > 0)
    sql::write_batch(port, request_);
  return std::move(port.all);
}

expected<trip_result> trip_run::commit() {
  // A claim that only selects can find out that no row is due before it takes
  // the lock.
  if (request_.claim && !request_.claim->turns && sql::parts_in(request_) == 1
      && set().claims_by(event::acquire)) {
    auto due = timed([this] { return probe(); });
    if (!due)
      return tl::make_unexpected(due.error());
    if (!*due) {
      result_.claim = claimed_rows{request_.claim->number,
                                   request_.claim->limit,
                                   std::make_shared<row_set>(),
                                   now_,
                                   {}};
      end_claim();
      return std::move(result_);
    }
  }
  auto done = in_transaction();
  if (has_odd_row()) {
    undone({errc::conflict, "each row is written alone"});
    done = in_transaction();
  }
  if (done)
    return written();
  undone(done.error());
  return tl::make_unexpected(done.error());
}

trip_result trip_run::written() {
  keys_.written();
  end_claim();
  return std::move(result_);
}

void trip_run::undone(const failure& why) {
  keys_.undone(why);
  with_.reach(std::nullopt);
  result_ = {};
}

expected<void> trip_run::in_transaction() {
  auto done = in_.begin().and_then([&] { return write(); });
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

expected<void> trip_run::write() {
  const auto write_each = [this](const auto& all) {
    expected<void> done;
    for (auto at = all.begin(); done && at != all.end(); ++at)
      done = write(*at);
    return done;
  };
  return write_each(sql::gather(sql::writes_of(request_.settlements,
                                               result_.settlements)))
    .and_then([&] {
      return write_each(
        sql::writes_of(request_.extensions, result_.extensions));
    })
    .and_then([&] {
      return write_each(
        sql::read_backs_of(request_.read_backs, result_.read_backs));
    })
    .and_then([&] {
      return request_.claim ? claim(*request_.claim) : expected<void>{};
    });
}

expected<void> trip_run::note(settled& into, failure why) {
  auto placed = std::move(why)
                  .in_subscription(set().of().name)
                  .on_table(with_.description().name().qualified());
  if (!in_.in_transaction() || !is_of_one_row(placed))
    return tl::make_unexpected(std::move(placed));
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
    return tl::make_unexpected(written.error());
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
    return tl::make_unexpected(whole.error());
  result_.claim = std::move(*whole);
  return {};
}

expected<void> trip_run::acquire(const claim_order& order) {
  auto values = bound();
  values.since = with_.begin_at(order.since);
  auto found = timed([&] { return select_rows(with_, values, order, keys_); });
  if (!found) {
    if (!in_.in_transaction() || !is_of_one_row(found.error()))
      return tl::make_unexpected(found.error());
    result_.claim = tl::make_unexpected(found.error());
    return keys_.drop_claim();
  }
  const auto asked = found->asked;
  if (const auto due = place_of(with_.description(), column_role::retry_after);
      due && found->rows.size() == asked)
    with_.reach(found->rows.at(asked - 1, *due).as_time());
  return acquire(std::move(*found)).map([&](shared_rows rows) {
    if (result_.claim)
      return; // every row was refused
    result_.claim = claimed_rows{
      .number = order.number,
      .asked = asked,
      .rows = std::move(rows),
      .claimed_at = now_,
      .locked_until = is_leased() ? std::optional{bound().lease_end}
                                  : std::nullopt};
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
    return tl::make_unexpected(at_once.error());
  std::optional<failure> refused;
  for (auto i = *at_once; i < taken.size(); ++i) {
    const auto id = id_of(i);
    row.ids = {&id, 1};
    auto acquired = acquire_one(row);
    if (!acquired
        && (!in_.in_transaction() || !is_of_one_row(acquired.error())))
      return tl::make_unexpected(acquired.error());
    if (!acquired)
      refused = failure{acquired.error()}.at("acquire");
    taken[i] = acquired && *acquired > 0;
    if (!taken[i])
      if (auto passed = keys_.pass_over(id); !passed)
        return tl::make_unexpected(passed.error());
  }
  auto rows = rows_taken(std::move(found.rows), taken);
  if (rows->size() == 0 && refused)
    result_.claim = tl::make_unexpected(*refused);
  return rows;
}

/// Nothing is written into a row that has no lease and counts no attempts.
expected<std::uint64_t> trip_run::acquire_one(const sql::bindings& row) {
  if (with_.at(event::acquire).empty())
    return 1;
  return events_.run(event::acquire, row);
}

} // namespace inbox::sqlite
