#include "inbox/actors/sessions/pool_watches.hpp"

#include <algorithm>
#include <list>

#include "inbox/actors/sessions/lock_pause.hpp"
#include "inbox/actors/sessions/schema_watch.hpp"
#include "inbox/actors/sessions/trouble_watch.hpp"
#include "inbox/delivery/seen.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox::actors {

/// What the connections of a pool know about one queue.
struct queue_watches {
  const database& source;
  schema_watch schema;
  trouble_watch trouble;
  lock_pause pause;
};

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

/// The trip with these statements, and with a claim that leaves out troubled
/// jobs. Nothing if it stays as it is.
std::optional<trip> adapted_trip(queue_watches& watch,
                                 const shared_statements& statements,
                                 const trip& request) {
  auto changed = watch.trouble.with_skips(statements, request);
  if (!changed && statements != request.statements)
    changed.emplace(request).statements = statements;
  return changed;
}

/// How long a claim waits for a lock that is not due to any job.
constexpr duration claim_lock_wait = 500ms;

/// One trip of a watched queue, on the connection that runs it.
class watched_trip {
public:
  watched_trip(connection& database, queue_watches& watch, time_point now)
    : database_{database}, watch_{watch}, now_{now} {}

  trip_result run(const trip& request) {
    if (request.claim && !request.statements->of().keeps_session())
      watch_.trouble.refresh(database_, now_);
    const auto unchanged = watch_.trouble.find_unchanged(database_, request);
    auto outdated = watch_.trouble.reject_outdated(database_, request);
    auto result = outdated ? std::move(*outdated)
                  : request.claim
                      && (watch_.schema.is_due() || must_test_table(request))
                    ? check_before_claim(request)
                    : run_settling(request);
    watch_.trouble.remember_content(database_, unchanged);
    if (has_schema_error(result))
      watch_.schema.distrust();
    if (claim_error(result)) {
      pass_over_conflicts(request, result);
      if (!must_test_table(request) || !is_busy(claim_error(result)))
        pass_over_trouble(request, result);
    }
    watch_.trouble.on_trip(database_, request, result);
    return result;
  }

  /// A claim that waits for the table would be the first to take the leases
  /// that have run out meanwhile. So the table is tested before such a claim.
  bool must_test_table(const trip& request) const {
    const auto now = instant::clock::now();
    const bool would_wait = request.locks == lock_rule::wait || !has_row_locks_;
    return request.statements->description().kind() == form::lease
           && (watch_.pause.is_locked() || watch_.pause.is_paused(now)
               || (would_wait && watch_.pause.may_have_lapsed(now)));
  }

  /// A process without room for jobs sends no claims, so each write counts.
  void note_locks(const trip& request, const trip_result& result,
                  instant begun) {
    const auto now = instant::clock::now();
    const auto is_done = [](const settled& one) {
      return one.went == settled::how::done;
    };
    const auto is_blocked = [](const settled& one) {
      return one.why && one.why->code() == errc::busy && !one.was_skipped;
    };
    // Without row locks, a claim that finds nothing only reads.
    const bool has_claimed = result.claim && *result.claim
                             && (has_row_locks_
                                 || (*result.claim)->rows->size() > 0);
    if (has_claimed || any_write(result, is_done))
      return watch_.pause.on_write(begun, now, has_waited_for_writer(begun));
    if (!has_row_locks_
        && (any_write(result, is_blocked) || is_busy(claim_error(result))))
      return watch_.pause.on_locked();
    // A transaction may be open if the queue's jobs keep their connection.
    const auto& queue = request.statements->of();
    if (any_write(result, is_blocked) && !watch_.pause.is_locked()
        && watch_.pause.may_have_lapsed(now) && !queue.keeps_session()
        && store::is_table_locked({database_, sql_, queue}))
      watch_.pause.on_locked();
  }

private:
  /// A unique index may allow one running job of each key. One such pair fails
  /// the claim of all jobs, so jobs are claimed singly, and one that fails is
  /// delayed.
  void pass_over_conflicts(const trip& request, trip_result& result) {
    constexpr int most_delayed = 100;
    const auto has_conflict = [&result] {
      const auto* why = claim_error(result);
      return why && inbox::detail::is_repeated(*why);
    };
    const auto& queue = request.statements->of();
    const claim_order single{.number = request.claim->number,
                             .limit = 1,
                             .start = request.claim->start};
    for (int delayed = 0; has_conflict() && delayed < most_delayed; ++delayed) {
      if (delayed > 0
          && (!queue.description.has(column_role::retry_after)
              || store::delay_first_due({database_, sql_, queue}, now_,
                                        now_ + 1s)
                   != true))
        return;
      claim_again(single, request.locks, result);
    }
  }

  /// One job can fail the claim of all: the database rejects its row, or its
  /// trigger meets a lock. The claim is repeated without such jobs. If a lock
  /// is not due to any job, the claim waits longer.
  void pass_over_trouble(const trip& request, trip_result& result) {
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
      claim_again(order, request.locks, result);
    if ((is_blocked() || fails_with(errc::constraint)
         || fails_with(errc::statement))
        && watch_.trouble.find_unclaimable(database_, now_))
      claim_again(order, request.locks, result);
    if (!is_blocked())
      return;
    const auto is_free = wait_for_table(request);
    if (!is_free && !database_.is_lost())
      result.claim = std::unexpected(is_free.error());
    else
      claim_again(order, request.locks, result, claim_lock_wait);
  }

  /// The wait is short if the results of settlements wait for it too. Nobody
  /// extends or reports the leases of those jobs meanwhile.
  expected<void> wait_for_table(const trip& request) {
    const store::executor tables{database_, sql_, request.statements->of()};
    const auto begun = instant::clock::now();
    if (store::is_table_locked(tables)) {
      const bool is_alone = request.settlements.empty()
                            && request.read_backs.empty();
      const auto locked = store::wait_for_table(
        tables, is_alone ? std::nullopt : std::optional{claim_lock_wait});
      if (!locked || has_row_locks_ || has_waited_for_writer(begun))
        watch_.pause.on_locked();
      if (!locked)
        return locked;
    }
    const auto now = instant::clock::now();
    watch_.pause.on_write(now, now, false);
    if (!watch_.pause.is_paused(now))
      return {};
    return refuse(errc::busy, "the table was locked, so claims pause until "
                              "running jobs have extended their leases");
  }

  void claim_again(claim_order order, lock_rule locks, trip_result& result,
                   std::optional<duration> lock_wait = {}) {
    trip claim;
    claim.statements = watch_.schema.statements();
    claim.claim = std::move(order);
    claim.locks = locks;
    claim.lock_wait = lock_wait;
    auto again = run_with(claim.statements, claim);
    result.claim = std::move(again.claim);
    result.session_lost = std::move(again.session_lost);
  }

  trip_result run_with(const shared_statements& statements,
                       const trip& request) {
    auto changed = adapted_trip(watch_, statements, request);
    const auto begun = instant::clock::now();
    // Where rows have locks, a blocked holder reports its jobs instead.
    if (const auto grace = watch_.pause.lease_grace(begun);
        request.claim && grace > duration::zero() && !has_row_locks_)
      (changed ? *changed : changed.emplace(request)).claim->lease_grace
        = grace;
    auto result = database_.run(changed ? *changed : request, now_);
    note_locks(request, result, begun);
    return result;
  }

  /// Where a writer locks the whole database, a short wait is normal.
  bool has_waited_for_writer(instant begun) const {
    return !has_row_locks_
           && instant::clock::now() - begun > claim_lock_wait / 2;
  }

  trip_result run_settling(const trip& request) {
    if (!moves_dead_letter(request))
      return run_with(watch_.schema.statements(), request);
    const auto verdict = watch_.schema.check(database_,
                                             schema_watch::scope::both_tables);
    return verdict ? run_with(verdict->statements, request)
                   : all_failed(request, verdict.error());
  }

  trip_result run_checked(const trip& claim) {
    if (!watch_.schema.is_due())
      return run_with(watch_.schema.statements(), claim);
    if (claim.statements->of().keeps_session())
      watch_.trouble.refresh(database_, now_);
    const auto verdict = watch_.schema.check(database_,
                                             schema_watch::scope::queue_table);
    if (!verdict || verdict->refusal)
      return all_failed(claim, verdict ? *verdict->refusal : verdict.error());
    return run_with(verdict->statements, claim);
  }

  /// Settles first, so that the check runs outside a handler's transaction.
  trip_result check_before_claim(trip request) {
    trip claim;
    claim.statements = request.statements;
    claim.claim = std::exchange(request.claim, std::nullopt);
    claim.locks = request.locks;
    auto result = request.empty() ? trip_result{} : run_settling(request);
    // The caller settles a job again whose handler's transaction was refused.
    if (std::ranges::count(result.settlements, settled::how::held,
                           &settled::went)
        > 0)
      return result;
    const auto is_free = must_test_table(request) ? wait_for_table(request)
                                                  : expected<void>{};
    auto claimed = is_free ? run_checked(claim)
                           : all_failed(claim, is_free.error());
    result.claim = std::move(claimed.claim);
    if (!result.session_lost)
      result.session_lost = std::move(claimed.session_lost);
    return result;
  }

  connection& database_;
  queue_watches& watch_;
  const time_point now_;
  const dialect& sql_ = watch_.source.speaks();
  const bool has_row_locks_ = traits_of(sql_).has_row_locks();
};

} // namespace

expected<void> pool_watches::prepare(connection& database,
                                     const shared_statements& queue) {
  auto prepared = database.prepare(queue);
  const auto* versions = online_changes::of(*source_);
  if (!prepared || !versions)
    return prepared;
  // Its parts cannot be moved, which `make_shared` would need.
  std::shared_ptr<queue_watches> watch{new queue_watches{
    .source = *source_,
    .schema = {database, queue, source_->speaks(), *versions, log_},
    .trouble = {queue, *source_, log_},
    .pause = lock_pause{queue->of().lease()}}};
  const std::lock_guard lock{mutex_};
  watches_.try_emplace(queue, std::move(watch));
  return {};
}

queue_watches* pool_watches::find(const shared_statements& queue) const {
  const std::lock_guard lock{mutex_};
  const auto found = watches_.find(queue);
  return found == watches_.end() ? nullptr : found->second.get();
}

trip_result run_watched(const pool_watches* watches, connection& database,
                        const trip& request, time_point now) {
  auto* watch = watches ? watches->find(request.statements) : nullptr;
  return watch ? watched_trip{database, *watch, now}.run(request)
               : database.run(request, now);
}

/// A queue whose tables have changed runs alone, so that its examination
/// delays no other queue.
std::optional<std::vector<trip_result>>
run_watched_as_one(const pool_watches* watches, connection& database,
                   std::span<const trip* const> requests, time_point now) {
  if (!watches)
    return database.run_as_one(requests, now);
  std::list<trip> rebuilt;
  std::vector<const trip*> current(requests.begin(), requests.end());
  for (auto& request : current) {
    auto* watch = watches->find(request->statements);
    if (!watch)
      continue;
    if (request->claim
        && watched_trip{database, *watch, now}.must_test_table(*request))
      return std::nullopt;
    const bool moves = moves_dead_letter(*request);
    if ((moves || (request->claim && watch->schema.is_due()))
        && !watch->schema.is_unchanged(
          database, moves ? schema_watch::scope::both_tables
                          : schema_watch::scope::queue_table))
      return std::nullopt;
    if (request->claim)
      watch->trouble.refresh(database, now);
    if (auto changed = adapted_trip(*watch, watch->schema.statements(),
                                    *request))
      request = &rebuilt.emplace_back(std::move(*changed));
  }
  const auto begun = instant::clock::now();
  auto results = database.run_as_one(current, now);
  for (std::size_t at = 0; results && at < requests.size(); ++at)
    if (auto* watch = watches->find(requests[at]->statements)) {
      watched_trip{database, *watch, now}.note_locks(*requests[at],
                                                     (*results)[at], begun);
      watch->trouble.on_trip(database, *requests[at], (*results)[at]);
    }
  return results;
}

} // namespace inbox::actors
