#include "inbox/sql/lent_trip.hpp"

#include "inbox/delivery/delivery.hpp"
#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/sql/answers.hpp"

namespace inbox::sql {

namespace {

using how = settled::how;

class lent_trip {
public:
  lent_trip(connection& on, const trip& request, const lent_steps& steps)
    : on_{on},
      set_{*request.statements},
      steps_{steps},
      rest_{request},
      is_leased_{set_.description().kind() == form::lease} {}

  trip_result run() {
    const auto ended = end();
    trip_result result;
    if (after_commit_)
      result = std::move(*after_commit_);
    else if (!ended || ended->went != how::held)
      result = steps_.by_form(rest_);
    if (ended)
      result.settlements = {*ended};
    if (result.claim && *result.claim && (*result.claim)->rows->size() > 0)
      begin(*result.claim);
    return result;
  }

private:
  /// Ends the handler's transaction. An acknowledgement is committed with it,
  /// and answered; every other end is left to the form's trip.
  std::optional<settled> end() {
    if (rest_.settlements.empty())
      return std::nullopt;
    const auto row = rest_.settlements.front();
    if (row.what != event::ack) {
      on_.roll_back();
      return std::nullopt;
    }
    rest_.settlements.clear();
    rest_.roll_back = true; // gives back the row's key, where it has one
    auto ended = acknowledge(row);
    if (ended.went != how::done)
      on_.roll_back();
    return ended;
  }

  settled acknowledge(const settlement& row) {
    auto is_hit = write(row);
    if (is_hit == true)
      is_hit = commit().transform([] { return true; });
    auto result = result_of(row.delivery, is_hit, set_, row.what);
    if (result.went == how::failed && !on_.is_lost())
      result.went = how::held;
    return result;
  }

  expected<void> commit() {
    if (!steps_.commit_and_claim || !is_leased_ || !rest_.claim
        || !rest_.extensions.empty() || !rest_.read_backs.empty())
      return on_.commit();
    return steps_.commit_and_claim(rest_).transform(
      [this](trip_result claimed) { after_commit_ = std::move(claimed); });
  }

  expected<bool> write(const settlement& row) {
    if (!is_leased_ || set_.checks_hold(row.what))
      return steps_.write(row);
    return settle_custom(on_, set_, steps_, row).transform([] { return true; });
  }

  /// Begins the transaction for the handler of the claimed row. When that fails
  /// the row goes back.
  void begin(expected<claimed_rows>& claim) {
    auto row = delivery::from_row(rest_.statements, *claim, 0, 1);
    if (!row)
      return; // nobody can settle it, and no handler will see it
    const auto is_held = begin_and_hold(*row);
    if (is_held && *is_held)
      return;
    on_.roll_back();
    if (is_held) { // somebody has taken it since
      claim->rows = std::make_shared<row_set>();
      return;
    }
    trip back;
    back.statements = rest_.statements;
    back.settlements.push_back(
      {.what = event::release, .id = row->shared_id(), .held = row->held()});
    steps_.by_form(back);
    claim = std::unexpected(of_event(is_held.error(), set_, event::claim));
  }

  expected<bool> begin_and_hold(const delivery& row) {
    if (!is_leased_ || !steps_.locks_rows)
      return steps_.begin().transform([] { return true; });
    const settlement lock{
      .what = event::held, .id = row.shared_id(), .held = row.held()};
    return steps_.begin_and_write
             ? steps_.begin_and_write(lock)
             : steps_.begin().and_then([&] { return steps_.write(lock); });
  }

  connection& on_;
  const statement_set& set_;
  const lent_steps& steps_;
  trip rest_; ///< what the form's own trip does
  bool is_leased_;
  std::optional<trip_result>
    after_commit_; ///< if it has shared the commit's trip
};

} // namespace

expected<void> settle_custom(connection& database, const statement_set& set,
                             const lent_steps& steps, settlement job) {
  const auto* call = set.call_of(job.what);
  auto done = call ? inbox::detail::call_event(database.lend(), *call, job)
                   : steps.write(job).transform([](bool) {});
  if (!done || set.description().kind() != form::lease)
    return done;
  job.what = event::clear_lease;
  return steps.write(job).transform([](bool) {});
}

trip_result run_lent(connection& on, const trip& request,
                     const lent_steps& how) {
  return lent_trip{on, request, how}.run();
}

} // namespace inbox::sql
