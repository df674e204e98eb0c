#include "inbox/actors/workflow/signal_router.hpp"

#include <algorithm>

#include "inbox/actors/random.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/durable/late_mail.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::actors {

namespace {

/// The last error of a request that was put off through no fault of its own.
constexpr auto waits_for_receiver = "it waits for its receiver";

/// A request that can never succeed becomes a dead letter at once, because its
/// receiver's later mail and deadlines wait for it.
failure as_routing_failure(const failure& why) {
  // A trigger has raised these, on Postgres and on MySQL.
  const bool breaks_rule = why.native() == "P0001"
                           || why.native().ends_with(" 1644");
  switch (breaks_rule ? errc::constraint : why.code()) {
    case errc::constraint:
    case errc::no_such_job:
    case errc::invalid_setting:
    case errc::wrong_type:
    case errc::too_large:
    case errc::undecodable: return {errc::undecodable, why.message()};
    case errc::conflict:
    case errc::interrupted: return {errc::interrupted, why.message()};
    default: return {errc::handler_failed, why.message()};
  }
}

/// An outage costs no attempt, because the backoff would hold back the whole
/// key. A timeout counts, since the request itself may be its cause.
handled outcome_of_failure(const failure& why) {
  if ((why.is_session_lost() && why.code() != errc::timed_out)
      || why.code() == errc::no_session)
    return snooze(1s, waits_for_receiver);
  return std::unexpected(as_routing_failure(why));
}

bool was_routed(const delivery& job) {
  return !job.columns()
            .at(job.of().description.position(column_role::result).value_or(0))
            .is_null();
}

/// A job in a misspelled queue would never run, and would hold its key. The
/// first attempts only fail, because the queue's service may be restarting.
expected<void> check_is_in_use(const store::executor& tables,
                               const subscription& target,
                               const delivery& job) {
  constexpr std::uint64_t last_attempt = 8;
  const auto has_jobs = store::has_unfinished(
    {tables.database, tables.sql, target});
  if (has_jobs != false)
    return has_jobs.transform([](bool) {});
  const auto living = store::read_processes(tables).value_or(std::nullopt);
  if (!living || std::ranges::any_of(*living, [&](const auto& process) {
        return serves_queue(process, target);
      }))
    return {};
  return refuse(job.attempt() < last_attempt ? errc::unknown_queue
                                             : errc::no_such_job,
                "the queue \"" + target.name
                  + "\" has no jobs, and no process serves it; check its name, "
                    "or start its service and redrive this job");
}

/// A request that was read, with the place for its job's outcome.
struct routed_request {
  const delivery* job;
  handled* answer;
  const subscription* target;
  job_signal signal;
};

/// Routes the requests of one call, in one transaction unless that is refused.
class routing {
public:
  routing(const signal_router& router, const store::executor& tables)
    : router_(router), tables_(tables) {}

  void add(const delivery& job, handled& answer) {
    const auto added = parse_routed_request(job.payload())
                         .and_then([&](signal_request request) {
                           return target_of(request, job)
                             .transform([&](const subscription* target) {
                               requests_.push_back(
                                 {.job = &job,
                                  .answer = &answer,
                                  .target = target,
                                  .signal = std::move(request.signal)});
                             });
                         });
    if (!added)
      answer = outcome_of_failure(added.error());
  }

  void run() {
    if (!requests_.empty())
      route(requests_);
    // Senders that pass a job's lock to each other would keep a request out.
    if (!long_locked_.empty()) {
      const auto [request, job] = long_locked_[static_cast<std::size_t>(
        random_part() * static_cast<double>(long_locked_.size()))];
      route({request, 1}, job);
    }
  }

private:
  using signals = std::vector<store::batched_signal>;

  expected<const subscription*> target_of(const signal_request& request,
                                          const delivery& job) {
    auto known = targets_.find(request.queue);
    if (known == targets_.end()) {
      auto queue = standard_queue(request.queue, {},
                                  tables_.of.name->qualified());
      if (!queue)
        return std::unexpected(queue.error());
      known = targets_.emplace(request.queue, std::move(*queue)).first;
    }
    // What `send` has queued waits for its service, as it would in a mailbox.
    if (!request.signal.start || used_groups_.contains(request.queue)
        || job.partition_key().as_octets().value_or("").starts_with(
          store::mail_partition(store::no_sender, {})))
      return &known->second;
    return check_is_in_use(tables_, known->second, job).transform([&] {
      used_groups_.insert(request.queue);
      return &std::as_const(known->second);
    });
  }

  static store::routed_job job_of(const delivery& job) {
    const auto key = job.partition_key().as_octets();
    const auto due = store::due_time_in(
      role_text(job, column_role::unique_key));
    const auto sent = job.claimed_at() - job.age().value_or(0s);
    return {.place = {.id = job.id().as_integer().value_or(0),
                      .time = std::min(due.value_or(sent), job.claimed_at()),
                      .is_delayed = due.has_value()},
            .partition_key = key ? std::optional<std::string>{*key}
                                 : std::nullopt,
            .has_failed = !role_text(job, column_role::history).empty()};
  }

  /// @param awaited the id of a job whose lock is waited for; may be NULL.
  void route(std::span<const routed_request> requests,
             const value& awaited = {}, bool moves_runs = true) {
    signals sent;
    for (const auto& next : requests)
      sent.push_back(
        {.queue = next.target,
         .signal = &next.signal,
         .trace = find_trace(next.job->headers().value_or(header_map{})),
         .request = job_of(*next.job),
         .goes_alone = !moves_runs});
    const auto done = store::transact_without_waiting(tables_.database, [&] {
      return (awaited.is_null() ? false
                                : store::lock_briefly(tables_, {&awaited, 1}))
        .and_then([&](bool) {
          return store::send_signals(tables_.database, tables_.sql, sent,
                                     router_.writer->now());
        })
        .and_then([&] { return store_results(requests, sent); });
    });
    if (done)
      return report(requests, sent);
    if (requests.size() > 1 && !tables_.database.is_lost()
        && (done.error().code() != errc::busy
            || !store::is_table_locked(tables_))) {
      route(requests.first(requests.size() / 2));
      return route(requests.subspan(requests.size() / 2));
    }
    if (moves_runs && done.error().is_refusal()) // maybe of a later message
      return route(requests, awaited, false);
    for (const auto& next : requests)
      *next.answer = after_error(*next.job, done.error());
  }

  expected<void> store_results(std::span<const routed_request> requests,
                               signals& sent) const {
    std::map<signal_result, std::vector<value>> jobs;
    for (std::size_t at = 0; at < sent.size(); ++at) {
      auto& result = sent[at].result;
      const bool has_no_receiver = result ? *result == signal_result::too_late
                                          : result.error().code()
                                              == errc::no_such_job;
      if (has_no_receiver && store::ends_with_receiver(*sent[at].signal)) {
        result = sent[at].was_routed
                   ? signal_result::too_late
                   : end_late_mail(tables_, sent[at], router_.writer->now());
        if (!result)
          return std::unexpected(result.error());
      } else if (sent[at].signal->is_message
                 && result == signal_result::too_late) {
        result = refuse(errc::no_such_job,
                        "the workflow has finished, and takes no more "
                        R"(messages; to start the next one, add "start")");
      }
      if (result && !sent[at].was_routed)
        jobs[*result].push_back(requests[at].job->shared_id());
    }
    for (const auto& [result, ids] : jobs)
      if (auto stored = store::mark_routed(tables_, ids, result,
                                           router_.writer->now());
          !stored)
        return stored;
    return {};
  }

  void report(std::span<const routed_request> requests, const signals& sent) {
    std::set<const subscription*> woken;
    for (std::size_t at = 0; at < sent.size(); ++at) {
      const auto& [job, answer, target, signal] = requests[at];
      *answer = sent[at].result ? ack()
                                : after_error(*job, sent[at].result.error());
      if (sent[at].is_skipped() && job->age() > 1s)
        long_locked_.emplace_back(&requests[at], sent[at].job);
      if (sent[at].wakes && woken.insert(target).second)
        router_.writer->wake(tables_.database, *target, {target->group()});
    }
  }

  /// A locked receiver costs no attempt.
  static handled after_error(const delivery& job, const failure& why) {
    if (why.code() != errc::busy)
      return outcome_of_failure(why);
    return snooze(std::clamp<duration>(job.age().value_or(0s) / 8, 0ms, 100ms),
                  waits_for_receiver);
  }

  const signal_router& router_;
  store::executor tables_;
  std::set<std::string> used_groups_ = router_.served_groups;
  std::map<std::string, subscription> targets_;
  std::vector<routed_request> requests_;
  std::vector<std::pair<const routed_request*, value>> long_locked_;
};

} // namespace

expected<subscription>
signals_queue_beside(const subscription& workflows,
                     std::span<const subscription> served) {
  const auto& table = workflows.description.name();
  const auto pace = [](const subscription* queue) {
    return std::pair{queue->poll_interval(), !queue->polls_adaptively()};
  };
  // It polls as the most eager receiver does, and has the shortest lease of an
  // actor.
  const auto* eager = &workflows;
  const auto* briefest = &workflows;
  bool has_actors = workflows.has_waiting_callers;
  for (const auto& queue : served) {
    if (!queue.runs_workflows || queue.description.name() != table)
      continue;
    if (pace(&queue) < pace(eager))
      eager = &queue;
    if (queue.has_waiting_callers && queue.lease() < briefest->lease())
      briefest = &queue;
    has_actors = has_actors || queue.has_waiting_callers;
  }
  subscription_settings settings{.workers = 2,
                                 .batch = 128,
                                 .poll_interval = eager->settings.poll_interval,
                                 .lease = briefest->has_waiting_callers
                                            ? briefest->settings.lease
                                            : briefest->lease(),
                                 .ordered_by_key = true};
  // Each send of a typed actor is a job here, and holds up its receiver.
  if (has_actors)
    settings.keep_finished = 1h;
  auto signals = standard_queue(std::string{signals_queue}, settings,
                                table.qualified());
  if (!signals)
    return signals;
  signals->has_waiting_callers = has_actors;
  signals->description = signals->description.with_deferred_payloads();
  return signals;
}

std::vector<handled> signal_router::operator()(
  std::span<const std::shared_ptr<const delivery>> jobs,
  const std::shared_ptr<const stop_signal>& stop) const {
  std::vector<handled> answers(jobs.size(), ack());
  const context first{*jobs.front(), stop};
  const auto route_all = [&](connection& link) -> expected<void> {
    routing batch{*this, {link, writer->sql(), jobs.front()->of()}};
    for (std::size_t at = 0; at < jobs.size(); ++at)
      if (!was_routed(*jobs[at]))
        batch.add(*jobs[at], answers[at]);
    batch.run();
    return {};
  };
  if (const auto done = with_connection(route_all, &first); !done)
    answers.assign(jobs.size(), outcome_of_failure(done.error()));
  return answers;
}

} // namespace inbox::actors
