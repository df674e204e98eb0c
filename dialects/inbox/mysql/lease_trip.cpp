#include <algorithm>

#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/session.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/batch_write.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::mysql {

namespace {

using how = settled::how;
using sql::row_batch;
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

/// Settles, extends and claims in one transaction. A port of `write_batch`.
class lease_trip {
public:
  lease_trip(session& on, prepared_queue& with, const trip& request,
             time_point now)
    : on_{on},
      with_{with},
      request_{request},
      set_{with.set()},
      now_{now},
      lease_end_{lease_end(now, set_.of())},
      answers_{set_, lease_end_},
      retries_{on} {}

  trip_result run() {
    auto rows = sql::writes_of(request_.settlements, result_.settlements);
    rows.append_range(sql::writes_of(request_.extensions, result_.extensions));
    rows.append_range(
      sql::read_backs_of(request_.read_backs, result_.read_backs));
    if (!rows.empty() || request_.claim)
      sql::write_batch(*this, row_batch{sql::gather(std::move(rows)),
                                        request_.claim.has_value()});
    return std::move(result_);
  }

  /// See `check_leases`.
  expected<std::vector<bool>> check(std::span<const settlement> rows) {
    std::vector<settled> answers;
    for (const auto& batch : sql::gather(sql::writes_of(rows, answers)))
      if (const auto done = write_once(batch); !done)
        return std::unexpected(done.error());
    std::vector<bool> found;
    found.reserve(answers.size());
    for (const auto& answer : answers)
      found.push_back(answer.went == how::done);
    return found;
  }

  expected<void> commit(const row_batch& batch) {
    if (batch.claims || parts_in(batch) > 1
        || !is_one_statement(batch.rows.front().lead()))
      return in_transaction(batch);
    // A single statement commits by itself, even if its reply never arrives.
    return write_once(batch.rows.front()).transform_error([&](failure why) {
      return on_.on.is_lost() ? sql::unknown_after(why) : why;
    });
  }

  bool may_retry(const row_batch&, const failure& why) {
    return retries_.allow(why);
  }

  bool may_split(const row_batch&, const failure& why) {
    return !on_.on.is_lost() && !sql::is_left_to_sender(request_, why);
  }

  static auto split(const row_batch& batch) { return sql::parts_of(batch); }

  void report(const row_batch& batch, settled::how went, const failure& why) {
    answers_.put(batch.rows, went, why);
    if (batch.claims)
      result_.claim = std::unexpected(sql::of_event(why, set_, event::claim));
  }

private:
  expected<void> in_transaction(const row_batch& batch) {
    auto done = on_.on.begin();
    for (std::size_t i = 0; done && i < batch.rows.size(); ++i)
      done = request_.expects_failure ? write_once(batch.rows[i])
                                      : write(batch.rows[i]);
    // A claim that fails ends the transaction, since it may have written
    // leases.
    if (done && batch.claims)
      done = claim_rows(on_, with_, *request_.claim, now_)
               .transform([this](claimed_rows rows) {
                 result_.claim = std::move(rows);
               });
    if (done)
      done = on_.on.commit();
    if (!done)
      on_.on.roll_back();
    return done;
  }

  /// Whether a row is settled by one statement, which may commit by itself.
  bool is_one_statement(const row_write& r) const {
    return set_.at(r.what).size() == 1 && set_.checks_hold(r.what)
           && r.what != event::extend
           && (r.what == event::held || is_lease_check(r.what)
               || !on_.on.lock_waits().needs_locking_reads(on_.on.peer()));
  }

  /// Runs the statements of an event so that all of them take effect or none.
  template <class Steps>
  expected<void> all_or_none(Steps steps) {
    if (auto begun = on_.on.run("SAVEPOINT one_group"); !begun)
      return std::unexpected(begun.error());
    auto done = steps();
    if (!done && !ends_transaction(done.error()))
      if (auto undone = on_.on.run("ROLLBACK TO SAVEPOINT one_group"); !undone)
        return std::unexpected(undone.error());
    return done;
  }

  /// Writes a batch. When one of its rows fails, that is noted as the row's
  /// answer, and the others are tried without it.
  /// @pre a transaction is open.
  /// @returns the failure that ended the transaction.
  expected<void> write(const statement_batch& g) {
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

  /// Writes a batch without trying rows again.
  ///
  /// An UPDATE tells how many rows it changed, and not which. So the rows of a
  /// larger batch are selected and locked first, and so is a row that several
  /// statements change.
  /// @returns the first failure, which is not noted anywhere.
  expected<void> write_once(const statement_batch& g) {
    const auto texts = set_.at(g.lead().what);
    if (texts.empty())
      return refuse(errc::missing_role,
                    "the table has no column for this event");
    if (set_.checks_hold(g.lead().what) && !sql::takes_many(texts))
      return write_each(g);
    if (is_one_statement(g.lead())
        && (g.rows.size() == 1 || gives_back_ids(texts[0])))
      return write_at_once(g, texts[0]);
    return lock_and_write(g);
  }

  /// Locks the rows that still hold their lease, and writes those. An extension
  /// skips locked rows.
  expected<void> lock_and_write(const statement_batch& g) {
    const auto what = g.lead().what;
    const auto lock = what == event::extend ? event::try_lock : event::held;
    const auto held = send(set_.at(lock).front(), g.lead(), ids_of(g));
    if (!held)
      return std::unexpected(held.error());
    auto ids = sql::column_of(*held->rows, 0);
    std::ranges::sort(ids, sql::id_comes_first);
    auto done = ids.empty()              ? expected<void>{}
                : set_.checks_hold(what) ? write_all(g.lead(), ids)
                                         : write_guarded(g.lead(), ids);
    return done.transform([&] { answers_.end(g, ids); });
  }

  expected<void> write_all(const row_write& lead,
                           std::span<const value_view> ids) {
    for (const auto& s : set_.at(lead.what)) {
      const auto done = send(s, lead, ids);
      if (!done)
        return std::unexpected(done.error());
      if (done->affected != ids.size())
        return refuse(
          errc::statement,
          "of " + std::to_string(ids.size()) + " locked rows "
            + std::to_string(done->affected)
            + " were written: a trigger or a rule of the table blocks some");
    }
    return {};
  }

  /// Runs the service's own statements, which do not check who holds a row. The
  /// rows were seen to be held before, and are locked until the end (C-158). A
  /// lease that the statements leave in a row is taken out.
  expected<void> write_guarded(const row_write& lead,
                               std::span<const value_view> ids) {
    for (const auto& id : ids)
      for (const auto& s : set_.at(lead.what))
        if (auto done = send(s, lead, {&id, 1}); !done)
          return std::unexpected(done.error());
    for (const auto& s : set_.at(event::clear_lease))
      if (auto done = send(s, lead, ids); !done)
        return std::unexpected(done.error());
    return {};
  }

  /// Runs statements that take one row each. The last one of an event decides.
  expected<void> write_each(const statement_batch& g) {
    for (const auto& r : g.rows) {
      bool is_hit = false;
      for (const auto& s : set_.at(r.what)) {
        const auto done = send(s, r, {&r.id, 1});
        if (!done)
          return std::unexpected(done.error());
        is_hit = done->affected > 0;
      }
      answers_.end(r, is_hit);
    }
    return {};
  }

  expected<void> write_at_once(const statement_batch& g, const statement& s) {
    auto done = send(s, g.lead(), ids_of(g));
    if (!done)
      return std::unexpected(done.error());
    if (!done->rows) {
      answers_.end(g.lead(), done->affected > 0);
      return {};
    }
    auto hit = sql::column_of(*done->rows, 0);
    answers_.end(g, hit);
    return {};
  }

  expected<answer> send(const statement& s, const row_write& lead,
                        std::span<const value_view> ids) {
    return on_.run(s, sql::bindings_for(lead, ids,
                                        {.of = set_.of(),
                                         .now = now_,
                                         .lease_end = lease_end_,
                                         .bounds = with_.bounds()}));
  }

  session& on_;
  prepared_queue& with_;
  const trip& request_;
  const statement_set& set_;
  time_point now_;
  time_point lease_end_;
  sql::answers answers_;
  conflict_retries retries_;
  trip_result result_;
};

} // namespace

trip_result run_lease(session& on, const trip& request, time_point now) {
  auto with = on.queue_of(request.statements);
  if (!with)
    return all_failed(request, with.error());
  auto result = lease_trip{on, **with, request, now}.run();
  end_turn(on, *request.statements);
  return on.forget_if_changed(request, std::move(result));
}

expected<std::vector<bool>> check_leases(session& on, const trip& request,
                                         std::span<const settlement> rows,
                                         time_point now) {
  return on.queue_of(request.statements).and_then([&](prepared_queue* with) {
    return lease_trip{on, *with, request, now}.check(rows);
  });
}

} // namespace inbox::mysql
