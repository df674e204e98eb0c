#include "inbox/actors/queue/mark_keeper.hpp"

namespace inbox::actors {

using std::chrono::steady_clock;

mark_keeper::mark_keeper(caf::actor_system& system, settings options)
  : settings_{std::move(options)},
    job_{system,
         {.name = "mark keeper",
          .pool = [pool = settings_.pool] { return pool; },
          .job = [this](connection* database,
                        const failure*) { return run(database); },
          .first_delay = periodic_job::until_woken,
          .on_death = settings_.on_death,
          // Whenever a claim can get a connection, so can its sweep.
          .purpose = loan_purpose::quick_claim}} {
  queue().marks->on_need([this] { job_.wake(); });
}

mark_keeper::~mark_keeper() {
  queue().marks->on_need({});
}

/// Without sweeps, marks would hide jobs. So an error removes them, except for
/// a time-out, which claims from the start would run into as well.
duration mark_keeper::run(connection* database) {
  if (!database)
    return stop();
  const auto begun = steady_clock::now();
  const auto done = survey(*database);
  const auto now = steady_clock::now();
  if (done) {
    is_failing_ = false;
    return plan_.may_stop(now) ? stop() : plan_.time_to_next();
  }
  report(done.error());
  if (done.error().code() != errc::timed_out)
    return stop();
  plan_.on_timeout(now - begun, now);
  return plan_.time_to_next();
}

expected<void> mark_keeper::survey(connection& database) {
  const auto& sql = settings_.database->speaks();
  const store::executor tables{database, sql, queue()};
  const auto activity = queue().marks->take_activity();
  if (!round_trip_) {
    const auto begun = steady_clock::now();
    if (const auto answer = database.clock(); !answer)
      return tl::make_unexpected(answer.error());
    round_trip_ = steady_clock::now() - begun;
  }
  const auto priorities_before = plan_.marks().size();
  if (auto found = find_priorities(tables, activity); !found)
    return found;
  const auto old_keys_before = keys_.floor().old_keys;
  if (queue().settings.ordered_by_key && sql.name() == "postgres")
    if (auto raised = keys_.run(tables, activity.highest_id,
                                steady_clock::now());
        !raised)
      return raised;
  return move_marks(tables, activity.jobs).map([&] {
    const auto& old_keys = keys_.floor().old_keys;
    if (plan_.marks().size() > priorities_before
        || (!old_keys.empty() && old_keys != old_keys_before))
      settings_.wake_claimer();
  });
}

expected<void> mark_keeper::find_priorities(const store::executor& tables,
                                            const claim_activity& activity) {
  plan_.add_priorities(activity.priorities);
  if (!queue().description.has(column_role::priority)
      || (!activity.has_slow_polls && tables.sql.name() != "mysql"))
    return {};
  return (activity.has_slow_polls ? store::read_priorities(tables)
                                  : store::read_priority_below(
                                    tables, plan_.marks().front().priority))
    .map([this](const auto& in_use) { plan_.add_priorities(in_use); });
}

expected<void> mark_keeper::move_marks(const store::executor& tables,
                                       std::uint64_t jobs) {
  // A long job must not hold the marks back. But a message that a relay
  // releases has to be the next one again.
  const bool is_outbox = !queue().description.has(column_role::status);
  const auto read_at = settings_.clock();
  const store::waiting_filter filter{
    .free_at = is_outbox ? std::nullopt : std::optional{read_at},
    .key_floor = keys_.floor().id};
  const auto begun = steady_clock::now();
  std::vector<std::optional<claim_position>> first;
  for (const auto& from : plan_.begin(jobs, begun, filter.key_floor)) {
    const auto found = store::find_first_waiting(tables, from, filter);
    if (!found)
      return tl::make_unexpected(found.error());
    first.push_back(*found);
  }
  const auto now = steady_clock::now();
  const auto cost = std::max<instant::duration>(
    now - begun - (std::ssize(first) * *round_trip_), 0s);
  const bool has_moved_back = plan_.end(first, read_at, cost, now);
  queue().marks->publish(claim_start{plan_.marks(), keys_.floor()});
  if (has_moved_back)
    settings_.wake_claimer();
  return {};
}

duration mark_keeper::stop() {
  plan_.stop();
  keys_ = {};
  round_trip_.reset();
  (void)queue().marks->take_activity(); // which would start the next survey
  queue().marks->publish(claim_start{plan_.marks()});
  return periodic_job::until_woken;
}

/// Logs the first error of a series. The pool reports lost connections.
void mark_keeper::report(const failure& why) {
  if ((why.is_session_lost() && why.code() != errc::timed_out)
      || std::exchange(is_failing_, true) || !settings_.log)
    return;
  settings_.log(
    {.level = log_level::warning,
     .text = "the sweep for waiting jobs failed; claims may be slow, and jobs "
             "with a past due time may start late",
     .fields = {{"queue", queue().name}, {"error", why.message()}}});
}

} // namespace inbox::actors
