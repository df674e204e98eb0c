#include "inbox/actors/sessions/watched_connection.hpp"

#include <algorithm>
#include <list>

#include "inbox/delivery/seen.hpp"
#include "inbox/store/jobs.hpp"

namespace inbox::actors {

namespace {

/// Moving a job names its columns, and would silently leave out a new one.
bool moves_dead_letter(const trip& request) {
  return std::ranges::count(request.settlements, event::dead_letter,
                            &settlement::what)
           > 0
         && request.statements->of().dead_letter_table();
}

bool has_schema_error(const trip_result& result) {
  const auto is_schema_error = [](const settled& one) {
    return one.why && one.why->code() == errc::schema;
  };
  return std::ranges::any_of(result.settlements, is_schema_error)
         || (result.claim && !*result.claim
             && result.claim->error().code() == errc::schema);
}

} // namespace

schema_watches::schema_watches(shared_database source,
                               const schema_versions& versions, log_sink log)
  : source_{std::move(source)}, versions_(versions), log_{std::move(log)} {}

void schema_watches::add(connection& database, const shared_statements& queue) {
  auto watch = std::make_unique<schema_watch>(
    database, queue, source_->speaks(), versions_, log_);
  const std::lock_guard lock{mutex_};
  watches_.try_emplace(queue, std::move(watch));
}

schema_watch* schema_watches::find(const shared_statements& queue) const {
  const std::lock_guard lock{mutex_};
  const auto found = watches_.find(queue);
  return found == watches_.end() ? nullptr : found->second.get();
}

expected<void>
watched_connection::prepare(const shared_statements& statements) {
  return inner_->prepare(statements).map([&] {
    watches_->add(*inner_, statements);
  });
}

trip_result watched_connection::run(const trip& request, time_point now) {
  auto* watch = watches_->find(request.statements);
  if (!watch)
    return inner_->run(request, now);
  auto result = request.claim && watch->is_due()
                  ? check_before_claim(*watch, request, now)
                  : run_watched(*watch, request, now);
  if (has_schema_error(result))
    watch->distrust();
  if (request.claim)
    pass_over_conflicts(watch->statements(), *request.claim, now, result);
  return result;
}

/// A unique index may allow one running job of each key. One such pair fails
/// the claim of all jobs, so jobs are claimed singly, and one that fails is
/// delayed.
void watched_connection::pass_over_conflicts(const shared_statements& queue,
                                             claim_order order, time_point now,
                                             trip_result& result) {
  constexpr int most_delayed = 100;
  const auto has_conflict = [&result] {
    return result.claim && !*result.claim && !result.session_lost
           && inbox::detail::is_repeated(result.claim->error());
  };
  trip single;
  single.statements = queue;
  single.claim = claim_order{
    .number = order.number, .limit = 1, .start = order.start};
  for (int delayed = 0; has_conflict() && delayed < most_delayed; ++delayed) {
    if (delayed > 0
        && (!queue->description().has(column_role::retry_after)
            || store::delay_first_due({*inner_, watches_->sql(), queue->of()},
                                      now, now + 1s)
                 != true))
      return;
    auto again = inner_->run(single, now);
    result.claim = std::move(again.claim);
    result.session_lost = std::move(again.session_lost);
  }
}

/// A queue whose tables have changed runs alone, so that its examination
/// delays no other queue.
std::optional<std::vector<trip_result>>
watched_connection::run_as_one(std::span<const trip* const> requests,
                               time_point now) {
  std::list<trip> rebuilt;
  std::vector<const trip*> current(requests.begin(), requests.end());
  for (auto& request : current) {
    auto* watch = watches_->find(request->statements);
    if (!watch)
      continue;
    const bool moves = moves_dead_letter(*request);
    if ((moves || (request->claim && watch->is_due()))
        && !watch->is_unchanged(*inner_, moves
                                           ? schema_watch::scope::both_tables
                                           : schema_watch::scope::queue_table))
      return std::nullopt;
    if (auto statements = watch->statements();
        statements != request->statements) {
      request = &rebuilt.emplace_back(*request);
      rebuilt.back().statements = std::move(statements);
    }
  }
  return inner_->run_as_one(current, now);
}

trip_result watched_connection::run_with(const shared_statements& statements,
                                         const trip& request, time_point now) {
  if (statements == request.statements)
    return inner_->run(request, now);
  auto current = request;
  current.statements = statements;
  return inner_->run(current, now);
}

trip_result watched_connection::run_watched(schema_watch& watch,
                                            const trip& request,
                                            time_point now) {
  if (!moves_dead_letter(request))
    return run_with(watch.statements(), request, now);
  const auto verdict = watch.check(*inner_, schema_watch::scope::both_tables);
  return verdict ? run_with(verdict->statements, request, now)
                 : all_failed(request, verdict.error());
}

/// Settles first, so that the check runs outside a handler's transaction.
trip_result watched_connection::check_before_claim(schema_watch& watch,
                                                   trip request,
                                                   time_point now) {
  trip claim;
  claim.statements = request.statements;
  claim.claim = std::exchange(request.claim, std::nullopt);
  auto result = request.empty() ? trip_result{}
                                : run_watched(watch, request, now);
  // The caller settles a job again whose handler's transaction was refused.
  if (std::ranges::count(result.settlements, settled::how::held, &settled::went)
      > 0)
    return result;
  const auto verdict = watch.check(*inner_, schema_watch::scope::queue_table);
  auto claimed = !verdict           ? all_failed(claim, verdict.error())
                 : verdict->refusal ? all_failed(claim, *verdict->refusal)
                                    : run_with(verdict->statements, claim, now);
  result.claim = std::move(claimed.claim);
  if (!result.session_lost)
    result.session_lost = std::move(claimed.session_lost);
  return result;
}

} // namespace inbox::actors
