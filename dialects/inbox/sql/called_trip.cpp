#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/lent_trip.hpp"

namespace inbox::sql {

namespace {

using how = settled::how;

/// Runs a trip whose settlements may be functions of the service's own. Each of
/// them has a transaction for itself, in which its row is seen to be held, and
/// the function writes; a row lock has such a transaction already. A function
/// that claims or extends also has a transaction for each call. The rest of the
/// trip goes as the table's form does it.
class called_trip {
public:
  called_trip(connection& on, const trip& request, const lent_steps& steps)
    : on_{on},
      set_{*request.statements},
      steps_{steps},
      kind_{set_.description().kind()},
      rest_{request} {}

  trip_result run() {
    const auto* claims = set_.query_of<ids_query>(event::claim);
    const auto order = claims ? std::exchange(rest_.claim, {}) : std::nullopt;
    auto extended = extend_all();
    auto result = settle_all();
    if (!extended.empty())
      result.extensions = std::move(extended);
    if (order)
      result.claim = claim(*claims, *order);
    if (on_.is_lost() && !result.session_lost)
      result.session_lost = failure{
        errc::connection_lost, "the connection ended during a custom claim"};
    return result;
  }

private:
  /// Also runs the parts of the request that no function implements.
  trip_result settle_all() {
    std::vector<std::optional<settled>> called;
    for (const auto& row : rest_.settlements)
      called.push_back(set_.call_of(row.what) ? std::optional{settle(row)}
                                              : std::nullopt);
    if (std::ranges::none_of(called,
                             [](const auto& one) { return one.has_value(); }))
      return steps_.by_form(rest_);
    std::size_t at = 0;
    std::erase_if(rest_.settlements,
                  [&](const settlement&) { return called[at++].has_value(); });
    rest_.roll_back = kind_ == form::advisory; // gives back the row's key
    auto result = steps_.by_form(rest_);
    auto others = result.settlements.begin();
    std::vector<settled> all;
    for (auto& one : called)
      all.push_back(one ? std::move(*one) : std::move(*others++));
    result.settlements = std::move(all);
    return result;
  }

  event_request request() const {
    return {.group = set_.of().group(),
            .now = steps_.now,
            .locked_until = lease_end(steps_.now, set_.of())};
  }

  std::vector<settled> extend_all() {
    std::vector<settled> all;
    if (const auto* query = set_.query_of<bool_query>(event::extend))
      for (const auto& row : std::exchange(rest_.extensions, {}))
        all.push_back(extend(*query, row));
    return all;
  }

  settled extend(const bool_query& query, const extension& row) {
    auto values = request();
    values.ids = {&row.id, 1};
    values.held_until = row.held.locked_until;
    values.held_attempt = row.held.attempt;
    const auto is_held = inbox::detail::call_in_transaction(on_, query, values);
    auto result = result_of(row.delivery, is_held, set_, event::extend);
    if (result.went == how::done)
      result.now_held = token{values.locked_until, row.held.attempt};
    return result;
  }

  /// In the row lock form the transaction stays open while it holds rows.
  expected<claimed_rows> claim(const ids_query& query,
                               const claim_order& order) {
    auto values = request();
    values.limit = order.limit;
    auto rows = steps_.begin()
                  .and_then([&] {
                    return inbox::detail::call_event(on_.lend(), query, values);
                  })
                  .and_then([&](const std::vector<value>& ids) {
                    return steps_.fetch(claimed(order, ids));
                  });
    if (kind_ == form::lease || !rows || rows->rows->size() == 0)
      rows = store::end_transaction(on_, std::move(rows));
    return std::move(rows).transform_error(
      [this](const failure& why) { return of_event(why, set_, event::claim); });
  }

  claimed_rows claimed(const claim_order& order,
                       const std::vector<value>& ids) const {
    row_set::builder rows{{set_.description().id().name}};
    for (const auto& id : ids)
      rows.add(id.view());
    return claim_result(set_, order, order.limit, std::move(rows).finish(),
                        steps_.now);
  }

  settled settle(const settlement& row) {
    auto is_held = hold(row);
    if (is_held == true)
      is_held = settle_custom(on_, set_, steps_, row)
                  .and_then([this] { return on_.commit(); })
                  .transform([] { return true; });
    if (is_held != true)
      on_.roll_back();
    return result_of(row.delivery, is_held, set_, row.what);
  }

  /// A row lock holds its row by the transaction that is open.
  expected<bool> hold(const settlement& row) {
    if (kind_ == form::row_lock)
      return true;
    if (auto begun = steps_.begin(); !begun)
      return std::unexpected(begun.error());
    if (kind_ != form::lease)
      return true;
    auto held = row;
    held.what = event::held;
    return steps_.write(held);
  }

  connection& on_;
  const statement_set& set_;
  const lent_steps& steps_;
  form kind_;
  trip rest_; ///< what the form's own trip does
};

} // namespace

trip_result run_lending(connection& on, const trip& request,
                        const lent_steps& how) {
  return request.statements->has_calls() ? called_trip{on, request, how}.run()
                                         : run_lent(on, request, how);
}

} // namespace inbox::sql
