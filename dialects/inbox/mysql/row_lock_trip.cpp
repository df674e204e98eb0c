#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/locked_rows.hpp"
#include "inbox/mysql/session.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/lent_trip.hpp"

namespace inbox::mysql {

namespace {

using how = settled::how;

/// An open transaction holds the rows of a claim. The trip settles them and
/// commits it, or rolls it back, and then begins the next one.
class row_lock_trip {
public:
  row_lock_trip(session& on, prepared_queue& with, const trip& request,
                time_point now)
    : on_{on},
      with_{with},
      request_{request},
      set_{with.set()},
      now_{now},
      retries_{on} {}

  trip_result run() {
    sql::refuse_leases(request_, result_);
    if (!request_.settlements.empty())
      settle();
    else if (request_.roll_back)
      on_.on.roll_back();
    if (request_.claim)
      claim();
    if (!is_held_) {
      on_.on.roll_back();
      end_turn(on_, set_);
    }
    return std::move(result_);
  }

private:
  void settle() {
    if (!on_.on.in_transaction())
      return fail({errc::connection_lost,
                   "the transaction that held the rows is over; they are back "
                   "in the queue"});
    auto done = write_all().and_then([&] { return commit(); });
    if (done)
      return;
    on_.on.roll_back();
    if (!done.error().is_outcome_unknown())
      return fail(done.error());
    result_.settlements = sql::all_ended(request_, how::unknown, done.error());
  }

  expected<void> write_all() {
    if (set_.of().transactional)
      if (auto done = end_handler(on_.on, request_.settlements.front().what);
          !done)
        return done;
    const auto& many = with_.ack_of_many();
    const auto acked = many ? ack_together(on_, *many, request_) : false;
    if (!acked)
      return tl::make_unexpected(acked.error());
    for (const auto& s : request_.settlements) {
      auto is_hit = *acked && s.what == event::ack
                      ? true
                      : write_row(on_, with_, s, now_);
      if (!is_hit)
        return tl::make_unexpected(is_hit.error());
      result_.settlements.push_back(
        {s.delivery, *is_hit ? how::done : how::lost, {}, {}});
    }
    return {};
  }

  /// Begins the next transaction together with the commit when a claim follows,
  /// which spares a round trip.
  expected<void> commit() {
    if (!request_.claim)
      return on_.on.commit();
    auto done = on_.on.commit_and_begin();
    has_begun_ = done.has_value();
    return done;
  }

  void claim() {
    if (on_.on.in_transaction() && !has_begun_) {
      is_held_ = true;
      return fail_claim({errc::statement,
                         "the session still holds a claim's rows; "
                         "settle them or roll back first"});
    }
    auto rows = claim_once();
    while (!rows && retries_.allow(rows.error())) {
      on_.on.roll_back();
      rows = claim_once();
    }
    if (!rows)
      return fail_claim(rows.error());
    is_held_ = (*rows).rows->size() > 0;
    result_.claim = std::move(rows);
  }

  expected<claimed_rows> claim_once() {
    if (!on_.on.in_transaction()) {
      // The statements would not have been built for an opening that is not
      // ours.
      const auto level = dialect{product::mysql}.level(set_.description());
      if (auto begun = on_.on.begin(level.value_or("")); !begun)
        return tl::make_unexpected(begun.error());
    }
    auto rows = claim_rows(on_, with_, *request_.claim, now_);
    if (rows && set_.of().transactional && (*rows).rows->size() > 0)
      if (auto kept = on_.on.run(sql::before_handler); !kept)
        return tl::make_unexpected(kept.error());
    return rows;
  }

  void fail(const failure& why) {
    result_.settlements = sql::all_ended(request_, how::failed, why);
  }

  void fail_claim(const failure& why) {
    result_.claim = tl::make_unexpected(sql::of_event(why, set_, event::claim));
  }

  session& on_;
  prepared_queue& with_;
  const trip& request_;
  const statement_set& set_;
  time_point now_;
  conflict_retries retries_;
  bool has_begun_ = false; ///< The transaction of the next claim is open.
  bool is_held_ = false;   ///< The open transaction holds rows.
  trip_result result_;
};

} // namespace

trip_result run_row_lock(session& on, const trip& request, time_point now) {
  auto with = on.queue_of(request.statements);
  if (!with)
    return all_failed(request, with.error());
  return on.forget_if_changed(request,
                              row_lock_trip{on, **with, request, now}.run());
}

} // namespace inbox::mysql
