#include "inbox/postgres/session.hpp"

#include <algorithm>

#include "inbox/postgres/bind.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/sql/contended_jobs.hpp"
#include "inbox/sql/fetch.hpp"
#include "inbox/sql/lists.hpp"
#include "inbox/statements/claim_variant.hpp"
#include "inbox/statements/key_turn.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::postgres {

namespace {

expected<void> bind_once(segment& to, session& on, const statement& s,
                         const bindings& with) {
  const auto how = on.known(s.text);
  if (!how)
    return std::unexpected(how.error());
  if (!std::exchange((*how)->is_checked, true))
    if (auto fits = check_types(s, **how, with.of.description); !fits) {
      on.statements.forget(s.text);
      return fits;
    }
  return bind(s, **how, with, to.get_allocator().resource())
    .transform([&](arguments bound) {
      to.push_back({s.text, *how, std::move(bound)});
    });
}

/// A value that does not fit may belong to a column that has been widened.
expected<void> bind_step(segment& to, session& on, const statement& s,
                         const bindings& with) {
  auto added = bind_once(to, on, s, with);
  if (added || added.error().code() != errc::wrong_type)
    return added;
  on.statements.forget(s.text);
  return bind_once(to, on, s, with);
}

/// The first steps of a transaction. @param opened_by may be empty.
void add_opening(segment& to, session& on, std::string_view opened_by) {
  if (!opened_by.empty())
    to.push_back(on.command(opened_by));
  on.limit_lock_waits(to);
  if (!opened_by.empty() && !on.statements.is_named())
    to.push_back({.text = lift_transaction_limits});
}

} // namespace

expected<const prepared*> session::known(std::string_view text) {
  if (const auto* found = statements.find(text))
    return found;
  const std::string_view texts[] = {text};
  if (auto refused = statements.prepare(texts, until()))
    return std::unexpected(std::move(refused->why));
  return statements.find(text);
}

expected<duration> due_step(session& on, const statement_set& set, event what) {
  const auto* due = set.description().find(column_role::retry_after);
  if (!due || !is_delayed(what))
    return duration{1};
  // A claim of the advisory form selects only ids and keys. The row is read
  // when it is taken.
  const bool looks = set.description().kind() == form::advisory;
  const auto how = on.known(looks ? set.at(event::acquire).front().text
                                  : set.claims().front().text.text);
  if (!how && (how.error().is_retryable() || on.in_transaction()))
    return std::unexpected(how.error());
  if (!how)
    return duration{1};
  const auto& columns = (*how)->columns;
  const auto at = std::ranges::find(columns, due->name) - columns.begin();
  return at < std::ssize(columns)
           ? step_of((*how)->modifiers[static_cast<std::size_t>(at)])
           : duration{1};
}

bool conflict_retries::allow(const segment& steps,
                             const segment_result& refused) {
  if (on_.on.is_lost() || !refused.why)
    return false;
  return refused.is_stale ? forget(steps) : conflicts_.allow(*refused.why);
}

bool conflict_retries::forget(const segment& steps) {
  bool is_news = false;
  on_.statements.forget_outdated();
  for (const auto& s : steps) {
    if (!std::ranges::count(forgotten_, s.text)) {
      forgotten_.push_back(s.text);
      is_news = true;
    }
  }
  return is_news;
}

expected<void> add_step(segment& to, session& on, const statement& s,
                        const bindings& with) {
  if (!with.error.empty() && !on.is_utf8) {
    const auto error = to_ascii(with.error);
    auto ascii = with;
    ascii.error = error;
    return bind_step(to, on, s, ascii);
  }
  return bind_step(to, on, s, with);
}

expected<void> add_steps(segment& to, session& on,
                         std::span<const statement> texts,
                         const bindings& with) {
  for (const auto& text : texts)
    if (auto added = add_step(to, on, text, with); !added)
      return added;
  return {};
}

expected<void> add_event(segment& to, session& on, const statement_set& set,
                         event what, const sql::row_write& lead,
                         std::span<const value_view> ids, time_point now) {
  auto with = sql::bindings_for(lead, ids, {.of = set.of(), .now = now});
  if (what == event::extend)
    with.lease_end = lease_end(now, set.of());
  return due_step(on, set, lead.what).and_then([&](duration step) {
    with.bounds.due_step = step;
    return add_steps(to, on, set.at(what), with);
  });
}

expected<void> add_writes(segment& to, session& on, const statement_set& set,
                          const sql::commit_unit& rows, time_point now) {
  for (const auto& batch : rows) {
    const auto& lead = batch.lead();
    if (auto added = add_event(to, on, set, lead.what, lead, sql::ids_of(batch),
                               now);
        !added)
      return added;
  }
  return {};
}

expected<void> commit_result(const segment_result& came) {
  if (came.is_done())
    return {};
  const bool is_known = came.is_answered || !came.is_sent;
  return std::unexpected(is_known ? *came.why : sql::unknown_after(*came.why));
}

expected<bool> write_row(session& on, const statement_set& set,
                         const settlement& s, time_point now,
                         std::string_view opened_by) {
  const auto row = sql::write_of(s);
  segment steps;
  if (!opened_by.empty()
      || (!on.in_transaction() && on.deferred.empty()
          && !set.at(s.what).empty()))
    add_opening(steps, on, opened_by);
  if (auto added = add_event(steps, on, set, s.what, row, {&row.id, 1}, now);
      !added)
    return std::unexpected(added.error());
  if (steps.empty())
    return true;
  const auto came = on.run(steps);
  if (!came.is_done())
    return std::unexpected(*came.why);
  return !set.checks_hold(s.what) || affected_by(came.results.back().get()) > 0;
}

expected<claimed_rows> fetch_rows(session& on, const statement_set& set,
                                  time_point now, claimed_rows taken) {
  if (set.query_of<rows_query>(event::fetch))
    return sql::call_fetch(set, std::move(taken),
                           [&on] { return on.owner->lend(); });
  const auto& text = set.at(event::fetch).front();
  return sql::fetch_rows(
    set, std::move(taken),
    [&](std::span<const value_view> ids) -> expected<std::vector<shared_rows>> {
      const auto at_once = sql::takes_many(text) ? ids.size() : 1;
      segment steps;
      for (std::size_t i = 0; i < ids.size(); i += at_once)
        if (auto added = add_step(
              steps, on, text,
              {.of = set.of(), .now = now, .ids = ids.subspan(i, at_once)});
            !added)
          return std::unexpected(added.error());
      const auto came = on.run(steps);
      if (!came.is_done())
        return std::unexpected(*came.why);
      std::vector<shared_rows> sets;
      for (const auto& result : came.results) {
        auto rows = read_rows(result.get());
        if (!rows)
          return std::unexpected(rows.error());
        sets.push_back(std::move(*rows));
      }
      return sets;
    });
}

namespace {

/// Behind a transaction pooler, keeps the server from compiling each claim.
/// Other connections turn that off when they open.
constexpr std::string_view turn_jit_off
  = "SELECT set_config('jit', 'off', true)";

/// Other connections also have these. Behind a pooler they are set only where
/// no handler shares the transaction.
constexpr std::string_view plan_by_index
  = "SELECT set_config('jit', 'off', true), set_config('enable_bitmapscan', "
    "'off', true), set_config('enable_seqscan', 'off', true)";

const statement& resumed_text(session& on, const statement_set& set,
                              const sized_claim& usual) {
  const auto [found, is_new] = on.resumed_claims.try_emplace(usual.text.text);
  if (is_new)
    found->second = resumed_claim(dialect{}, set.description(), usual.limit);
  return found->second;
}

/// Now and then, a claim of workflows waits briefly for a locked row.
const statement& maybe_waiting(session& on, const subscription& queue,
                               const statement& claim, segment& steps) {
  if (!sql::may_wait_for_lock(queue, sql::lock_waiter::claim))
    return claim;
  steps.push_back({.text = "SELECT set_config('lock_timeout', '25', true)"});
  auto& waiting
    = on.waiting_claims.try_emplace(claim.text, claim).first->second;
  waiting.text = sql::without_clause(std::move(waiting.text), " SKIP LOCKED");
  return waiting;
}

} // namespace

const statement& claim_text(session& on, const statement_set& set,
                            const claim_order& order) {
  using enum claim_variant;
  const auto& sized = set.claim(order.limit);
  switch (variant_of(set, order)) {
    case turns: return set.turns()->claim;
    case after_id: return resumed_text(on, set, sized);
    case marked: return on.partitions.choose(set, sized, sql::from::mark);
    case plain: break;
  }
  return on.partitions.choose(set, sized, sql::from::start);
}

expected<segment> claim_steps(session& on, const trip& request, time_point now,
                              std::string_view opened_by,
                              std::pmr::memory_resource* room) {
  const auto& set = *request.statements;
  const auto& order = *request.claim;
  segment steps{room};
  steps.reserve(3);
  add_opening(steps, on, opened_by);
  if (!on.statements.is_named())
    steps.push_back({.text = set.description().kind() == form::lease
                               ? plan_by_index
                               : turn_jit_off});
  const auto after = order.after ? order.after->view() : value_view{};
  const auto arrays = order.turns ? arrays_of_turns(*order.turns)
                                  : std::vector<value>{};
  const bindings with{.of = set.of(),
                      .now = now,
                      .lease_end = lease_end(now, set.of()),
                      .limit = order.limit,
                      .since = order.since,
                      .ids = {&after, order.after ? 1U : 0U},
                      .start = order.start.get(),
                      .turn = arrays,
                      .skipped = order.skipped.get()};
  if (auto added = add_steps(steps, on, set.at(event::guard), with); !added)
    return std::unexpected(added.error());
  const auto& claim = maybe_waiting(on, set.of(), claim_text(on, set, order),
                                    steps);
  return add_step(steps, on, claim, with).transform([&] {
    return std::move(steps);
  });
}

expected<claimed_rows> read_claim(const trip& request, time_point now,
                                  const PGresult* result) {
  const auto& set = *request.statements;
  const auto& order = *request.claim;
  return read_rows(result).transform([&](shared_rows rows) {
    return sql::claim_result(set, order, set.claim(order.limit).limit,
                             std::move(rows), now);
  });
}

} // namespace inbox::postgres
