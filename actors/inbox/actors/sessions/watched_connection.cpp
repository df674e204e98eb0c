#include "inbox/actors/sessions/watched_connection.hpp"

#include <algorithm>
#include <list>

#include "inbox/delivery/seen.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"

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

/// Null unless the claim has failed on a connection that is still usable.
const failure* claim_error(const trip_result& result) {
  return result.claim && !*result.claim && !result.session_lost
           ? &result.claim->error()
           : nullptr;
}

bool is_busy(const failure* why) {
  return why != nullptr && why->code() == errc::busy;
}

/// Whether `test` holds for the result of one of the trip's writes to jobs.
bool any_write(const trip_result& result, bool (*test)(const settled&)) {
  return std::ranges::any_of(result.settlements, test)
         || std::ranges::any_of(result.extensions, test)
         || std::ranges::any_of(result.checkpoints, test);
}

/// How long a claim waits for a lock that is not due to any job.
constexpr duration claim_lock_wait = 500ms;

} // namespace

schema_watches::schema_watches(shared_database source,
                               const online_changes& versions, log_sink log)
  : source_{std::move(source)}, versions_(versions), log_{std::move(log)} {}

void schema_watches::add(connection& database, const shared_statements& queue) {
  // Neither part can be moved, which `make_unique` would need.
  std::unique_ptr<queue_watches> watch{new queue_watches{
    .schema = {database, queue, source_->speaks(), versions_, log_},
    .trouble = {queue, *source_, log_},
    .pause = lock_pause{queue->of().lease()}}};
  const std::lock_guard lock{mutex_};
  watches_.try_emplace(queue, std::move(watch));
}

queue_watches* schema_watches::find(const shared_statements& queue) const {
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
  if (request.claim && !request.statements->of().keeps_session())
    watch->trouble.refresh(*inner_, now);
  const auto unchanged = watch->trouble.find_unchanged(*inner_, request);
  auto outdated = watch->trouble.reject_outdated(*inner_, request);
  auto result = outdated ? std::move(*outdated)
                : request.claim
                    && (watch->schema.is_due()
                        || must_test_table(*watch, request))
                  ? check_before_claim(*watch, request, now)
                  : run_watched(*watch, request, now);
  watch->trouble.remember_content(*inner_, unchanged);
  if (has_schema_error(result))
    watch->schema.distrust();
  if (claim_error(result)) {
    pass_over_conflicts(*watch, request, now, result);
    if (!must_test_table(*watch, request) || !is_busy(claim_error(result)))
      pass_over_trouble(*watch, request, now, result);
  }
  watch->trouble.on_trip(*inner_, request, result);
  return result;
}

/// A unique index may allow one running job of each key. One such pair fails
/// the claim of all jobs, so jobs are claimed singly, and one that fails is
/// delayed.
void watched_connection::pass_over_conflicts(queue_watches& watch,
                                             const trip& request,
                                             time_point now,
                                             trip_result& result) {
  constexpr int most_delayed = 100;
  const auto has_conflict = [&result] {
    const auto* why = claim_error(result);
    return why && inbox::detail::is_repeated(*why);
  };
  const auto& queue = request.statements->of();
  const claim_order single{
    .number = request.claim->number, .limit = 1, .start = request.claim->start};
  for (int delayed = 0; has_conflict() && delayed < most_delayed; ++delayed) {
    if (delayed > 0
        && (!queue.description.has(column_role::retry_after)
            || store::delay_first_due({*inner_, watches_->sql(), queue}, now,
                                      now + 1s)
                 != true))
      return;
    claim_again(watch, single, request.locks, now, result);
  }
}

/// One job can fail the claim of all: the database rejects its row, or its
/// trigger meets a lock. The claim is repeated without such jobs. If a lock is
/// not due to any job, the claim waits longer.
void watched_connection::pass_over_trouble(queue_watches& watch,
                                           const trip& request, time_point now,
                                           trip_result& result) {
  const auto fails_with = [&result](errc code) {
    const auto* why = claim_error(result);
    return why && why->code() == code;
  };
  const auto is_blocked = [&] {
    return request.locks != lock_rule::wait && is_busy(claim_error(result));
  };
  const auto& order = *request.claim;
  if (is_blocked()
      && !(request.settlements.empty() && request.read_backs.empty()))
    claim_again(watch, order, request.locks, now, result);
  if ((is_blocked() || fails_with(errc::constraint)
       || fails_with(errc::statement))
      && watch.trouble.find_unclaimable(*inner_, now))
    claim_again(watch, order, request.locks, now, result);
  if (!is_blocked())
    return;
  const auto is_free = wait_for_table(watch, request);
  if (!is_free && !inner_->is_lost())
    result.claim = tl::make_unexpected(is_free.error());
  else
    claim_again(watch, order, request.locks, now, result, claim_lock_wait);
}

/// A claim that waits for the table would be the first to take the leases that
/// have run out meanwhile. So the table is tested before such a claim.
bool watched_connection::must_test_table(const queue_watches& watch,
                                         const trip& request) const {
  const auto now = instant::clock::now();
  const bool would_wait = request.locks == lock_rule::wait
                          || !traits_of(watches_->sql()).has_row_locks();
  return request.statements->description().kind() == form::lease
         && (watch.pause.is_locked() || watch.pause.is_paused(now)
             || (would_wait && watch.pause.may_have_lapsed(now)));
}

/// The wait is short if the results of settlements wait for it too. Nobody
/// extends or reports the leases of those jobs meanwhile.
expected<void> watched_connection::wait_for_table(queue_watches& watch,
                                                  const trip& request) {
  const store::executor tables{*inner_, watches_->sql(),
                               request.statements->of()};
  const auto begun = instant::clock::now();
  if (store::is_table_locked(tables)) {
    const bool is_alone = request.settlements.empty()
                          && request.read_backs.empty();
    const auto locked = store::wait_for_table(
      tables, is_alone ? std::nullopt : std::optional{claim_lock_wait});
    if (!locked || tables.traits().has_row_locks()
        || has_waited_for_writer(begun))
      watch.pause.on_locked();
    if (!locked)
      return locked;
  }
  const auto now = instant::clock::now();
  watch.pause.on_write(now, now, false);
  if (!watch.pause.is_paused(now))
    return {};
  return refuse(errc::busy, "the table was locked, so claims pause until "
                            "running jobs have extended their leases");
}

void watched_connection::claim_again(queue_watches& watch, claim_order order,
                                     lock_rule locks, time_point now,
                                     trip_result& result,
                                     std::optional<duration> lock_wait) {
  trip claim;
  claim.statements = watch.schema.statements();
  claim.claim = std::move(order);
  claim.locks = locks;
  claim.lock_wait = lock_wait;
  auto again = run_with(watch, claim.statements, claim, now);
  result.claim = std::move(again.claim);
  result.session_lost = std::move(again.session_lost);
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
    if (request->claim && must_test_table(*watch, *request))
      return std::nullopt;
    const bool moves = moves_dead_letter(*request);
    if ((moves || (request->claim && watch->schema.is_due()))
        && !watch->schema.is_unchanged(
          *inner_, moves ? schema_watch::scope::both_tables
                         : schema_watch::scope::queue_table))
      return std::nullopt;
    if (request->claim)
      watch->trouble.refresh(*inner_, now);
    auto statements = watch->schema.statements();
    if (auto skipping = watch->trouble.with_skips(statements, *request)) {
      request = &rebuilt.emplace_back(std::move(*skipping));
    } else if (statements != request->statements) {
      request = &rebuilt.emplace_back(*request);
      rebuilt.back().statements = std::move(statements);
    }
  }
  const auto begun = instant::clock::now();
  auto results = inner_->run_as_one(current, now);
  for (std::size_t at = 0; results && at < requests.size(); ++at)
    if (auto* watch = watches_->find(requests[at]->statements)) {
      note_locks(*watch, *requests[at], (*results)[at], begun);
      watch->trouble.on_trip(*inner_, *requests[at], (*results)[at]);
    }
  return results;
}

trip_result watched_connection::run_with(queue_watches& watch,
                                         const shared_statements& statements,
                                         const trip& request, time_point now) {
  auto changed = watch.trouble.with_skips(statements, request);
  if (!changed && statements != request.statements)
    changed.emplace(request).statements = statements;
  const auto begun = instant::clock::now();
  // Where rows have locks, a blocked holder reports its jobs instead.
  if (const auto grace = watch.pause.lease_grace(begun);
      request.claim && grace > duration::zero()
      && !traits_of(watches_->sql()).has_row_locks())
    (changed ? *changed : changed.emplace(request)).claim->lease_grace = grace;
  auto result = inner_->run(changed ? *changed : request, now);
  note_locks(watch, request, result, begun);
  return result;
}

/// A process without room for jobs sends no claims, so each write counts.
void watched_connection::note_locks(queue_watches& watch, const trip& request,
                                    const trip_result& result, instant begun) {
  const auto now = instant::clock::now();
  const auto is_done = [](const settled& one) {
    return one.went == settled::how::done;
  };
  const auto is_blocked = [](const settled& one) {
    return one.why && one.why->code() == errc::busy && !one.was_skipped;
  };
  // Without row locks, a claim that finds nothing only reads.
  const bool has_row_locks = traits_of(watches_->sql()).has_row_locks();
  const bool has_claimed = result.claim && *result.claim
                           && (has_row_locks
                               || (*result.claim)->rows->size() > 0);
  if (has_claimed || any_write(result, is_done))
    return watch.pause.on_write(begun, now, has_waited_for_writer(begun));
  if (!has_row_locks
      && (any_write(result, is_blocked) || is_busy(claim_error(result))))
    return watch.pause.on_locked();
  // A transaction may be open if the queue's jobs keep their connection.
  const auto& queue = request.statements->of();
  if (any_write(result, is_blocked) && !watch.pause.is_locked()
      && watch.pause.may_have_lapsed(now) && !queue.keeps_session()
      && store::is_table_locked({*inner_, watches_->sql(), queue}))
    watch.pause.on_locked();
}

/// Where a writer locks the whole database, a short wait is normal.
bool watched_connection::has_waited_for_writer(instant begun) const {
  return !traits_of(watches_->sql()).has_row_locks()
         && instant::clock::now() - begun > claim_lock_wait / 2;
}

trip_result watched_connection::run_watched(queue_watches& watch,
                                            const trip& request,
                                            time_point now) {
  if (!moves_dead_letter(request))
    return run_with(watch, watch.schema.statements(), request, now);
  const auto verdict = watch.schema.check(*inner_,
                                          schema_watch::scope::both_tables);
  return verdict ? run_with(watch, verdict->statements, request, now)
                 : all_failed(request, verdict.error());
}

trip_result watched_connection::run_checked(queue_watches& watch,
                                            const trip& claim, time_point now) {
  if (!watch.schema.is_due())
    return run_with(watch, watch.schema.statements(), claim, now);
  if (claim.statements->of().keeps_session())
    watch.trouble.refresh(*inner_, now);
  const auto verdict = watch.schema.check(*inner_,
                                          schema_watch::scope::queue_table);
  if (!verdict || verdict->refusal)
    return all_failed(claim, verdict ? *verdict->refusal : verdict.error());
  return run_with(watch, verdict->statements, claim, now);
}

/// Settles first, so that the check runs outside a handler's transaction.
trip_result watched_connection::check_before_claim(queue_watches& watch,
                                                   trip request,
                                                   time_point now) {
  trip claim;
  claim.statements = request.statements;
  claim.claim = std::exchange(request.claim, std::nullopt);
  claim.locks = request.locks;
  auto result = request.empty() ? trip_result{}
                                : run_watched(watch, request, now);
  // The caller settles a job again whose handler's transaction was refused.
  if (std::ranges::count(result.settlements, settled::how::held, &settled::went)
      > 0)
    return result;
  const auto is_free = must_test_table(watch, request)
                         ? wait_for_table(watch, request)
                         : expected<void>{};
  auto claimed = is_free ? run_checked(watch, claim, now)
                         : all_failed(claim, is_free.error());
  result.claim = std::move(claimed.claim);
  if (!result.session_lost)
    result.session_lost = std::move(claimed.session_lost);
  return result;
}

connection_factory watch_schemas(const shared_database& source, log_sink log) {
  const auto* versions = dynamic_cast<const online_changes*>(source.get());
  if (!versions)
    return {};
  const auto watches = std::make_shared<schema_watches>(source, *versions,
                                                        std::move(log));
  return [source, watches] {
    return std::make_shared<watched_connection>(source->connect(), watches);
  };
}

} // namespace inbox::actors
