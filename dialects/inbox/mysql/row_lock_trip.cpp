#include "inbox/mysql/dialect.hpp"
#include "inbox/mysql/locked_rows.hpp"
#include "inbox/mysql/session.hpp"
#include "inbox/sql/lent_trip.hpp"
#include "inbox/sql/locked_trip.hpp"

namespace inbox::mysql {

namespace {

using how = settled::how;

/// The port of `sql::run_locked`.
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

  void start(const sql::locked_plan& plan) {
    if (plan.rolls_back)
      on_.on.roll_back();
  }

  /// When a claim follows, the commit also begins the next transaction, which
  /// spares a round trip.
  expected<std::vector<settled>> settle() {
    const auto done = write_all().and_then([&] {
      return request_.claim ? on_.on.commit_and_begin() : on_.on.commit();
    });
    if (!done)
      on_.on.roll_back();
    return done.transform([&] { return std::move(results_); });
  }

  expected<claimed_rows> claim() {
    auto rows = claim_once();
    while (!rows && retries_.allow(rows.error())) {
      on_.on.roll_back();
      rows = claim_once();
    }
    return rows;
  }

  void release() {
    on_.on.roll_back();
    end_turn(on_, set_);
  }

private:
  expected<void> write_all() {
    if (set_.of().transactional)
      if (auto done = end_handler(on_.on, request_.settlements.front().what);
          !done)
        return done;
    const auto& many = with_.ack_of_many();
    const auto acked = many ? ack_together(on_, *many, request_) : false;
    if (!acked)
      return std::unexpected(acked.error());
    for (const auto& s : request_.settlements) {
      auto is_hit = *acked && s.what == event::ack
                      ? true
                      : write_row(on_, with_, s, now_);
      if (!is_hit)
        return std::unexpected(is_hit.error());
      results_.push_back({s.delivery, *is_hit ? how::done : how::lost, {}, {}});
    }
    return {};
  }

  expected<claimed_rows> claim_once() {
    if (!on_.on.in_transaction()) {
      // The statements would not have been built for an opening that is not
      // ours.
      const auto level = dialect{product::mysql}.level(set_.description());
      if (auto begun = on_.on.begin(level.value_or("")); !begun)
        return std::unexpected(begun.error());
    }
    auto rows = claim_rows(on_, with_, *request_.claim, now_);
    if (rows && set_.of().transactional && (*rows).rows->size() > 0)
      if (auto kept = on_.on.run(sql::before_handler); !kept)
        return std::unexpected(kept.error());
    return rows;
  }

  session& on_;
  prepared_queue& with_;
  const trip& request_;
  const statement_set& set_;
  time_point now_;
  conflict_retries retries_;
  std::vector<settled> results_;
};

} // namespace

trip_result run_row_lock(session& on, const trip& request, time_point now) {
  auto with = on.queue_of(request.statements);
  if (!with) {
    on.on.roll_back(); // gives back the rows that it can no longer settle
    end_turn(on, *request.statements);
    return all_failed(request, with.error());
  }
  return on.forget_if_changed(
    request, sql::run_locked(row_lock_trip{on, **with, request, now}, request,
                             on.on.in_transaction()));
}

} // namespace inbox::mysql
