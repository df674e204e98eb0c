#pragma once

// Workflows on a real SQLite database, in one thread and under virtual time.
// Attempts advance, commit, stall past their leases and crash in a seeded
// order, while signals arrive and children end. Included after CAF_SUITE.

#include <deque>

#include "chance.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/decisions/conclusion.hpp"
#include "inbox/durable/actor_run.hpp"
#include "inbox/durable/direct_turn.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/mail/signals.hpp"
#include "inbox/store/workflows/cancel_record.hpp"
#include "inbox/test/unit.hpp"
#include "inbox/workflow.hpp"

namespace inbox::simulation {

using test::unbox;

inline const job_queue<std::string> parents{"parents"};
inline const job_queue<std::string> children{"children"};

class workflow_world {
public:
  workflow_world(std::uint64_t seed, workflow_handler function)
    : dice{seed},
      environment_{
        .function = std::move(function),
        .database = unbox(file.pool().to),
        .clock = [this] { return now_; },
        .with_connection = [this](auto& work, auto*) { return work(*link); },
        .on_added = [](const added_rows&) {}} {
    unbox(migrate(file.pool()));
    link = environment_.database->connect();
    unbox(link->open());
    unbox(link->execute("PRAGMA synchronous = OFF", {}));
    parents_ = prepare(parents);
    children_ = prepare(children);
    now_ = host_now() + 1h;
  }

  /// One random event.
  /// @param has_faults lets processes crash and leases end.
  void turn(bool has_faults) {
    const auto choice = dice.below(100);
    if (choice < 15)
      claim_parent();
    else if (choice < 30)
      run_child();
    else if (choice < 40)
      now_ += has_faults ? dice.within(40s) : attempts_.empty() ? 10s : 0s;
    else if (!attempts_.empty())
      move_attempt(has_faults && choice >= 95);
  }

  signal_result send(const job_signal& signal) {
    return unbox(commit_signal(*link, environment_.database->speaks(),
                               parents_->of(), signal, now_));
  }

  /// Delivers the oldest job of `inbox.signals`, and the run behind it.
  void route_one() {
    const store::executor tables{*link, environment_.database->speaks(),
                                 parents_->of()};
    for (const auto& job : unbox(tables.rows(
           "SELECT id, partition_key, payload FROM {jobs} WHERE queue = "
           "'inbox.signals' AND finished_at IS NULL ORDER BY id LIMIT 1"))) {
      const auto request = unbox(parse_routed_request(store::text_at(job, 2)));
      const auto id = value::copy_of(job.at(0));
      store::batched_signal sent{
        .queue = &parents_->of(),
        .signal = &request.signal,
        .request = store::routed_job{
          .place = {.id = id.view().as_integer().value_or(0), .time = now_},
          .partition_key = store::text_at(job, 1)}};
      unbox(store::transact(*link, [&] {
        return store::send_signals(*link, tables.sql, {&sent, 1}, now_)
          .and_then([&] {
            return store::mark_routed(tables, {&id, 1}, unbox(sent.result),
                                      now_);
          });
      }));
    }
  }

  /// Records a cancel, or has one reach the worker that holds the job.
  /// @returns false if the workflow does not handle cancels yet.
  bool cancel(const value& id) {
    const store::executor tables{*link, environment_.database->speaks(),
                                 parents_->of()};
    const auto run_id = store::text_at(unbox(store::read_job(tables, id)).at(0),
                                       0);
    if (unbox(store::read_cancel_stage(tables, run_id))
        == store::cancel_stage::unhandled)
      return false;
    std::erase_if(attempts_, [&](const auto& current) {
      if (current->job.shared_id() != id || dice.comes(50))
        return false;
      auto request = trip_of(parents_);
      request.settlements = {inbox::cancel(current->job).end};
      CAF_REQUIRE(!link->run(request, now_).settlements.front().why);
      return true;
    });
    return unbox(store::request_cleanup(tables, id, run_id, now_));
  }

  /// Leases an idle actor for these requests. Real leases differ in their time.
  void claim_directly(std::vector<shared_offer> offers) {
    const auto turn = std::make_shared<direct_turn>(std::move(offers), [] {});
    const auto claim = unbox(inbox::claim_directly(
      {*link, environment_.database->speaks(), parents_->of()}, {&turn, 1},
      now_ += 1ms));
    now_ += 1ms;
    if (claim.turns.empty())
      return;
    auto job = unbox(
      delivery::from_row(parents_, claim.jobs, 0, ++deliveries_));
    job.set_direct(turn);
    begin_attempt(std::move(job));
  }

  /// Takes every lease away and leaves no trace, as an operator can.
  void release_all() {
    unbox(link->execute("UPDATE inbox_jobs SET status = 'pending', attempts = "
                        "0, locked_until = NULL WHERE status = 'running'",
                        {}));
  }

  void crash_all() { attempts_.clear(); }

  chance dice;
  testing::temporary_sqlite file;
  std::unique_ptr<connection> link;
  std::shared_ptr<job_channel> channel = std::make_shared<job_channel>();
  int refused_checkpoints = 0;

private:
  struct attempt {
    attempt(const workflow_environment& environment, delivery claimed)
      : job{std::move(claimed)},
        about{job, std::make_shared<stop_signal>()},
        run{start_run(environment, about)} {}

    delivery job;
    context about;
    std::unique_ptr<job_run> run;
    std::optional<job_run::pause> paused;
    bool has_begun = false;
  };

  shared_statements prepare(const job_queue<std::string>& queue) {
    auto served = unbox(queue.to_subscription({.max_attempts = 1000}));
    served.runs_workflows = &queue == &parents;
    served.holds_actors = served.runs_workflows
                          && environment_.function.actor_type() != nullptr;
    if (served.holds_actors)
      served.lease_step = 1us;
    served.channel = channel;
    channel->route_by(std::make_shared<message_routes>());
    auto built = unbox(environment_.database->speaks().build(served));
    unbox(link->prepare(built));
    return built;
  }

  trip trip_of(const shared_statements& queue) const {
    trip request;
    request.statements = queue;
    return request;
  }

  std::optional<delivery> claim(const shared_statements& queue) {
    auto request = trip_of(queue);
    request.claim = claim_order{};
    const auto claimed = unbox(*link->run(request, now_).claim);
    if (claimed.rows->size() == 0)
      return std::nullopt;
    return unbox(delivery::from_row(queue, claimed, 0, ++deliveries_));
  }

  void settle_job(const shared_statements& queue, const delivery& job,
                  const handled& answer, shared_write write) {
    auto request = trip_of(queue);
    request.settlements = {conclude(job, answer, {}).decision.end};
    if (write)
      add_write(request.settlements.front(), std::move(write));
    const auto why = link->run(request, now_).settlements.front().why;
    if (why && (why->code() != errc::interrupted || !shares_token(job)))
      CAF_FAIL(why->to_string());
  }

  /// Claims at the same virtual time can take the same token. Only the round
  /// then tells their attempts apart, and refuses the outdated one.
  bool shares_token(const delivery& job) const {
    return std::ranges::count(leases_, std::pair{job.shared_id(), *job.held()})
           > 1;
  }

  void begin_attempt(delivery job) {
    leases_.emplace_back(job.shared_id(), *job.held());
    attempts_.push_back(
      std::make_unique<attempt>(environment_, std::move(job)));
  }

  /// Only the token guards an actor's turn. It differs between real claims of a
  /// row, because they take time.
  void claim_parent() {
    if (parents_->of().holds_actors)
      now_ += 1ms;
    if (auto job = claim(parents_))
      begin_attempt(std::move(*job));
  }

  /// A child returns its payload, or is dropped if that is "fails".
  void run_child() {
    if (const auto job = claim(children_))
      settle_job(children_, *job,
                 job->payload() == "fails"
                   ? drop("no luck")
                   : ack_with(std::string{job->payload()}),
                 nullptr);
  }

  void move_attempt(bool crashes) {
    const auto chosen = attempts_.begin() + dice.below(attempts_.size());
    auto& current = **chosen;
    if (!crashes && !current.paused) {
      if (!std::exchange(current.has_begun, true) && may_be_actor(current.job)
          && dice.comes(70)) {
        const shared_delivery job{shared_delivery{}, &current.job};
        for (auto& [number, loaded] : load_actors(environment_, {&job, 1}))
          current.run->preloaded = std::move(loaded);
        return;
      }
      current.paused = current.run->advance();
    } else if (!crashes && !current.paused->answer) {
      current.run->on_committed(commit(current));
      current.paused.reset();
    } else {
      if (!crashes)
        finish(current);
      attempts_.erase(chosen);
    }
  }

  void finish(const attempt& current) {
    const auto& answer = *current.paused->answer;
    if (!answer && answer.error().code() != errc::interrupted
        && !answer.error().message().ends_with("planned"))
      CAF_FAIL(answer.error().to_string());
    const auto& direct = current.job.direct();
    if (direct && dice.comes(5)) // A commit may or may not have happened.
      direct->on_committed(refuse(errc::outcome_unknown, "the reply is lost"),
                           {});
    if (direct && dice.comes(5))
      return;
    settle_job(parents_, current.job, answer, current.paused->write);
  }

  expected<void> commit(const attempt& current) {
    auto request = trip_of(parents_);
    request.checkpoints.push_back({.delivery = current.job.number(),
                                   .id = current.job.shared_id(),
                                   .held = *current.job.held(),
                                   .writes = std::make_shared<job_writes>(
                                     job_writes{{current.paused->write}})});
    const auto went = link->run(request, now_).checkpoints.front();
    if (went.why)
      CAF_FAIL(went.why->to_string());
    if (went.went == settled::how::lost) {
      ++refused_checkpoints;
      return refuse(errc::interrupted, "the lease is lost");
    }
    if (dice.comes(5))
      return refuse(errc::outcome_unknown, "the reply is lost");
    return {};
  }

  time_point now_;
  workflow_environment environment_;
  shared_statements parents_;
  shared_statements children_;
  std::deque<std::unique_ptr<attempt>> attempts_;
  std::vector<std::pair<value, token>> leases_; ///< of all attempts so far
  delivery_number deliveries_ = 0;
};

} // namespace inbox::simulation
