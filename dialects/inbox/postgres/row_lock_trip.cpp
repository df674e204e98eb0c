#include <algorithm>

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/session.hpp"
#include "inbox/postgres/settled_answers.hpp"
#include "inbox/sql/lent_trip.hpp"
#include "inbox/sql/lists.hpp"

namespace inbox::postgres {

namespace {

using how = settled::how;

/// The SQLSTATE of a statement that follows a refused one in its transaction.
constexpr const char* not_run = "25P02";

/// An open transaction holds the rows of a claim. The trip settles them and
/// commits it, or rolls it back, and then begins the next one.
class row_lock_trip {
public:
  row_lock_trip(session& on, const trip& request, time_point now)
    : on_{on},
      request_{request},
      set_{*request.statements},
      now_{now},
      is_lent_{set_.of().transactional},
      retries_{on} {}

  trip_result run() {
    sql::refuse_leases(request_, result_);
    segments sent{room_.get()};
    sent.reserve(2);
    const bool ends = add_end(sent);
    const bool claims = add_claim(sent);
    auto came = send(sent);
    if (ends && !request_.settlements.empty())
      settle(sent.front(), came.front());
    if (claims)
      claim(std::move(sent.back()), std::move(came.back()));
    if (!is_held_)
      roll_back();
    return std::move(result_);
  }

private:
  using segments = std::pmr::vector<segment>;

  /// Adds what ends the open transaction: settlements and COMMIT, or ROLLBACK.
  bool add_end(segments& sent) {
    if (request_.settlements.empty()) {
      if (request_.roll_back && on_.in_transaction())
        sent.emplace_back().push_back({.text = "ROLLBACK"});
      return !sent.empty();
    }
    if (!on_.in_transaction()) {
      fail({errc::connection_lost,
            "the transaction that held the rows is over; they are back in the "
            "queue"});
      return false;
    }
    auto steps = settlement_steps();
    if (steps) {
      sent.push_back(std::move(*steps));
      return true;
    }
    fail(steps.error());
    is_settled_ = true;
    sent.emplace_back().push_back({.text = "ROLLBACK"});
    return true;
  }

  segment_results send(const segments& sent) {
    const bool settles = !request_.settlements.empty() && !is_settled_;
    return sent.size() == 2 && settles
             ? settle_and_claim(sent)
             : run_segments(on_.on, sent, on_.until(), room_.get());
  }

  /// Sends both segments up to one Sync, so that the server answers once. The
  /// last step of the first one is its COMMIT. Once that is answered the
  /// settlements are written, whatever becomes of the claim.
  segment_results settle_and_claim(const segments& sent) {
    auto came = run_as_one(on_.on, sent, on_.until(), room_.get());
    auto& end = came.front();
    end.is_sent = true; // libpq may have sent the COMMIT before the Sync
    if (end.results.size() == sent.front().size()) {
      end.is_answered = true;
      end.why.reset();
    } else if (end.is_answered) {
      came.back().why = failure{errc::statement,
                                "the settlement before was refused"}
                          .with_native(not_run);
    }
    return came;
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
          return tl::make_unexpected(undone.error());
      steps.push_back(on_.command(sql::after_handler(what)));
    }
    const auto& first = request_.settlements.front();
    const value_view id[] = {first.id.view()};
    const auto added = request_.settlements.size() == 1
                         ? add_writes(steps,
                                      {first.what, id[0], nullptr, first.delay,
                                       nullptr, first.error},
                                      id)
                         : add_batches(steps);
    if (!added)
      return tl::make_unexpected(added.error());
    steps.push_back(on_.command("COMMIT"));
    return steps;
  }

  /// Rows that end alike are written by one statement, where it takes many. The
  /// commit alone gives back those that have none.
  expected<void> add_batches(segment& steps) {
    auto rows = sql::writes_of(request_.settlements, result_.settlements);
    std::erase_if(
      rows, [this](const row_write& r) { return set_.at(r.what).empty(); });
    const auto single = std::ranges::stable_partition(
      rows,
      [this](const row_write& r) { return sql::takes_many(set_.at(r.what)); });
    batches_ = gather({rows.begin(), single.begin()});
    std::ranges::move(each_alone({single.begin(), single.end()}),
                      std::back_inserter(batches_));
    for (const auto& g : batches_)
      if (auto added = add_writes(steps, g.lead(), ids_of(g)); !added)
        return added;
    return {};
  }

  expected<void> add_writes(segment& steps, const row_write& like,
                            std::span<const value_view> ids) {
    const auto with = sql::bindings_for(
      like, ids,
      {.of = set_.of(),
       .now = now_,
       .bounds = {due_step(on_, set_, like.what)}});
    for (const auto& text : set_.at(like.what))
      if (auto added = add_step(steps, on_, text, with); !added)
        return tl::make_unexpected(added.error());
    return {};
  }

  bool add_claim(segments& sent) {
    if (!request_.claim)
      return false;
    if (sent.empty() && on_.in_transaction()) {
      fail_claim({errc::statement, "the session still holds a claim's rows; "
                                   "settle them or roll back first"});
      is_held_ = true;
      return false;
    }
    auto steps = opened_claim();
    if (!steps) {
      fail_claim(steps.error());
      return false;
    }
    sent.push_back(std::move(*steps));
    return true;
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

  void settle(const segment& steps, const segment_result& came) {
    if (is_settled_)
      return;
    if (came.is_done())
      return answer(came);
    if (came.is_stale) // the next transaction prepares it again
      retries_.allow(steps, came);
    if (came.is_answered || !came.is_sent || steps.size() == 1)
      return fail(*came.why);
    result_.settlements = sql::all_ended(request_, how::unknown,
                                         sql::unknown_after(*came.why));
  }

  void answer(const segment_result& came) {
    // The server answers the COMMIT of a transaction that had failed with
    // ROLLBACK.
    if (std::string_view{PQcmdStatus(came.results.back().get())} != "COMMIT")
      return fail({errc::statement, "the transaction had failed before its "
                                    "commit and was rolled back"});
    if (request_.settlements.size() > 1)
      return answer_batches(came);
    const auto& s = request_.settlements.front();
    const auto statements = set_.at(s.what).size();
    const auto at = statements + (is_lent_ ? 1 : 0);
    const bool is_hit = statements == 0 || !set_.checks_hold(s.what)
                        || affected_by(came.results[at - 1].get()) > 0;
    result_.settlements.push_back(
      {s.delivery, is_hit ? how::done : how::lost, {}, {}});
  }

  void answer_batches(const segment_result& came) {
    settled_answers{set_, {}}.read(batches_, came);
    for (std::size_t i = 0; i < request_.settlements.size(); ++i)
      if (!set_.checks_hold(request_.settlements[i].what))
        result_.settlements[i].went = how::done;
  }

  void claim(segment steps, segment_result came) {
    // A settlement that fails leaves its transaction open, and the claim behind
    // it is not run. It is sent again in a transaction of its own.
    bool is_first = true;
    while (!came.is_done()) {
      const bool was_not_run = is_first && came.why->native() == not_run;
      is_first = false;
      if (on_.on.is_lost() || !(was_not_run || retries_.allow(steps, came)))
        break;
      roll_back();
      auto again = opened_claim();
      if (!again) {
        came.why = again.error();
        break;
      }
      steps = std::move(*again);
      came = on_.run(steps);
    }
    keep(came);
  }

  void keep(const segment_result& came) {
    auto rows
      = came.is_done() ? read_claim(
          request_, now_,
          came.results[came.results.size() - 1 - (is_lent_ ? 1 : 0)].get())
                       : tl::make_unexpected(*came.why);
    if (rows && set_.claims_by(event::fetch))
      rows = fetch_rows(on_, set_, now_, std::move(*rows));
    if (!rows)
      return fail_claim(rows.error());
    is_held_ = (*rows).rows->size() > 0;
    result_.claim = std::move(rows);
  }

  /// Ends a transaction that nobody needs. A session that cannot do so is lost.
  void roll_back() {
    if (!on_.on.is_lost() && on_.in_transaction())
      on_.on.run("ROLLBACK", on_.until());
  }

  void fail(const failure& why) {
    result_.settlements = sql::all_ended(request_, how::failed, why);
  }

  void fail_claim(const failure& why) {
    result_.claim = tl::make_unexpected(sql::of_event(why, set_, event::claim));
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
  bool is_settled_ = false; ///< The settlements have their answers already.
  bool is_held_ = false;    ///< The open transaction holds rows.
  trip_result result_;
};

} // namespace

trip_result run_row_lock(session& on, const trip& request, time_point now) {
  return row_lock_trip{on, request, now}.run();
}

} // namespace inbox::postgres
