#include <algorithm>

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/session.hpp"
#include "inbox/postgres/settled_answers.hpp"
#include "inbox/sql/lent_trip.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/sql/locked_trip.hpp"

namespace inbox::postgres {

namespace {

using how = settled::how;

/// The port of `sql::run_locked`. It sends the whole plan in one pipeline.
class row_lock_trip {
public:
  row_lock_trip(session& on, const trip& request, time_point now)
    : on_{on},
      request_{request},
      set_{*request.statements},
      now_{now},
      is_lent_{set_.of().transactional},
      retries_{on} {}

  void start(const sql::locked_plan& plan) {
    sent_.reserve(2);
    const bool settles = plan.settles && add(settlement_steps(), settle_error_);
    if (plan.rolls_back || settle_error_)
      sent_.emplace_back().push_back({.text = "ROLLBACK"});
    const bool claims = plan.claims && add(opened_claim(), claim_error_);
    came_ = settles && claims
              ? run_after_commit(on_.on, sent_, on_.until(), room_.get())
              : run_segments(on_.on, sent_, on_.until(), room_.get());
  }

  expected<std::vector<settled>> settle() {
    if (settle_error_)
      return std::unexpected(*settle_error_);
    const auto& came = came_.front();
    if (came.is_stale
        && !came.is_done()) // the next transaction prepares it again
      retries_.allow(sent_.front(), came);
    if (came.why && sent_.front().size() == 1) // a COMMIT alone writes nothing
      return std::unexpected(*came.why);
    return commit_result(came)
      .and_then([&] { return answer(came); })
      .transform([&] { return std::move(results_); });
  }

  expected<claimed_rows> claim() {
    if (claim_error_)
      return std::unexpected(*claim_error_);
    auto& steps = sent_.back();
    auto& came = came_.back();
    // A settlement that fails leaves its transaction open, and the claim behind
    // it is not run. It is sent again in a transaction of its own.
    for (bool is_first = true; !came.is_done(); is_first = false) {
      const bool was_not_run = is_first && came.why->native() == not_run;
      if (on_.on.is_lost() || !(was_not_run || retries_.allow(steps, came)))
        return std::unexpected(*came.why);
      on_.roll_back();
      auto again = opened_claim();
      if (!again)
        return std::unexpected(again.error());
      steps = std::move(*again);
      came = on_.run(steps);
    }
    const auto& last = came.results[came.results.size() - (is_lent_ ? 2 : 1)];
    auto rows = read_claim(request_, now_, last.get());
    if (rows && set_.claims_by(event::fetch))
      rows = fetch_rows(on_, set_, now_, std::move(*rows));
    return rows;
  }

  void release() { on_.roll_back(); }

private:
  using segments = std::pmr::vector<segment>;

  /// Adds steps to the pipeline, or keeps the error of building them.
  bool add(expected<segment> steps, std::optional<failure>& error) {
    if (steps)
      sent_.push_back(std::move(*steps));
    else
      error = steps.error();
    return steps.has_value();
  }

  expected<segment> settlement_steps() {
    segment steps{room_.get()};
    steps.reserve(request_.settlements.size() + 2);
    if (is_lent_) {
      const auto what = request_.settlements.front().what;
      // Nothing can be prepared while the handler's transaction has failed.
      if (what != event::ack
          && PQtransactionStatus(on_.on.raw()) == PQTRANS_INERROR)
        if (auto undone = on_.on.run(sql::after_handler(what).data(),
                                     on_.until());
            !undone)
          return std::unexpected(undone.error());
      steps.push_back(on_.command(sql::after_handler(what)));
    }
    const auto first = sql::write_of(request_.settlements.front());
    const auto added = request_.settlements.size() == 1
                         ? add_event(steps, on_, set_, first.what, first,
                                     {&first.id, 1}, now_)
                         : add_batches(steps);
    if (!added)
      return std::unexpected(added.error());
    steps.push_back(on_.command("COMMIT"));
    return steps;
  }

  /// Rows that end alike are written by one statement, where it takes many. The
  /// commit alone gives back those that have none.
  expected<void> add_batches(segment& steps) {
    auto rows = sql::writes_of(request_.settlements, results_);
    std::erase_if(
      rows, [this](const row_write& r) { return set_.at(r.what).empty(); });
    const auto single = std::ranges::stable_partition(
      rows,
      [this](const row_write& r) { return sql::takes_many(set_.at(r.what)); });
    batches_ = gather({rows.begin(), single.begin()});
    std::ranges::move(each_alone({single.begin(), single.end()}),
                      std::back_inserter(batches_));
    return add_writes(steps, on_, set_, batches_, now_);
  }

  expected<segment> opened_claim() {
    // The statements would not have been built for an opening that is not ours.
    if (begin_.empty())
      begin_ = dialect{}.begin(set_.description()).value_or("BEGIN");
    prepare_commands();
    auto steps = claim_steps(on_, request_, now_, begin_, room_.get());
    if (steps && is_lent_)
      steps->push_back(on_.command(sql::before_handler));
    return steps;
  }

  /// Spares the server parsing them for each row. One that is refused is sent
  /// as a text.
  void prepare_commands() {
    const std::string_view all[] = {begin_, "COMMIT", sql::before_handler,
                                    sql::after_handler(event::ack)};
    if (on_.statements.is_named() && !on_.on.is_lost())
      on_.statements.prepare({all, is_lent_ ? 4U : 2U}, on_.until());
  }

  expected<void> answer(const segment_result& came) {
    if (auto committed = check_commit(came.results.back().get()); !committed)
      return committed;
    if (request_.settlements.size() > 1)
      return answer_batches(came);
    const auto& s = request_.settlements.front();
    const auto statements = set_.at(s.what).size();
    const auto at = statements + (is_lent_ ? 1 : 0);
    const bool is_hit = statements == 0 || !set_.checks_hold(s.what)
                        || affected_by(came.results[at - 1].get()) > 0;
    results_.push_back({s.delivery, is_hit ? how::done : how::lost, {}, {}});
    return {};
  }

  expected<void> answer_batches(const segment_result& came) {
    settled_answers{set_, {}}.read(batches_, came);
    for (std::size_t i = 0; i < request_.settlements.size(); ++i)
      if (!set_.checks_hold(request_.settlements[i].what))
        results_[i].went = how::done;
    return {};
  }

  session& on_;
  const trip& request_;
  const statement_set& set_;
  time_point now_;
  bool is_lent_; ///< Handlers write in the transaction that holds their row.
  conflict_retries retries_;
  trip_room room_;
  std::string begin_;
  commit_unit batches_; ///< The rows that end together, where there are many.
  segments sent_{room_.get()};
  segment_results came_{room_.get()};
  std::optional<failure> settle_error_;
  std::optional<failure> claim_error_;
  std::vector<settled> results_;
};

} // namespace

trip_result run_row_lock(session& on, const trip& request, time_point now) {
  return sql::run_locked(row_lock_trip{on, request, now}, request,
                         on.in_transaction());
}

} // namespace inbox::postgres
