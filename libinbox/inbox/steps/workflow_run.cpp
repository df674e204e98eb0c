#include "inbox/steps/workflow_run.hpp"

#include "inbox/decisions/conclusion.hpp"
#include "inbox/steps/steps.hpp"
#include "inbox/store/children.hpp"
#include "inbox/values/fault_point.hpp"

namespace inbox {

namespace {

/// The value of a step that is `retrying` or has `failed`.
std::string failed_tries_json(std::uint32_t tries, const failure& why) {
  return nlohmann::json{{"tries", tries},
                        {"code", static_cast<int>(why.code())},
                        {"error", error_text(why.message())}}
    .dump();
}

expected<next_move> use_step(detail::operation& step,
                             const step_record& record) {
  if (record.state != step_state::failed)
    return decode_record(step, record).map([] { return next_move{}; });
  const auto stored = detail::stored_value<expected<void>>::read(
    detail::parse_stored(record.result.value_or("")));
  if (!step.policy || stored)
    return refuse(errc::undecodable, "step \"" + step.name
                                       + "\" has failed for good; "
                                         "redrive the job from that step");
  step.accept_failure(stored.error());
  return next_move{};
}

} // namespace

void detail::operation::await_suspend(
  std::coroutine_handle<> suspended) noexcept {
  owner_->run_.awaited_ = this;
  owner_->run_.suspended_ = suspended;
}

std::string steps::idempotency_key() {
  return run_.runner_.idempotency_key();
}

std::stop_token steps::stopping() const noexcept {
  return run_.runner_.stopping();
}

const context& steps::job() const noexcept {
  return run_.job_;
}

workflow_run::workflow_run(const workflow_environment& environment,
                           const context& job, bool is_repeated)
  : environment_(environment),
    job_(job),
    journal_{environment, job},
    runner_{environment, job, journal_},
    waits_{environment, journal_, replay_, runner_},
    cancel_{environment, job, journal_, replay_, waits_},
    steps_{new steps{*this}},
    begun_at_{environment.clock()},
    is_repeated_{is_repeated} {}

workflow_run::~workflow_run() = default;

workflow_run::pause workflow_run::advance() {
  try {
    auto paused = call_ ? after_commit() : begin();
    while (!paused) {
      awaited_ = nullptr;
      suspended_.resume();
      if (!awaited_)
        fault_point("workflow_returned");
      paused = awaited_ ? carry_out() : finish();
    }
    return std::move(*paused);
  } catch (...) {
    return end(detail::handler_threw());
  }
}

workflow_run::turn workflow_run::carry_out() {
  if (awaited_->kind == step_kind::restart)
    return restart();
  if (awaited_->kind == step_kind::cancel)
    return follow(
      cancel_.handle(awaited_->cancel_points == cancel_at::waits_and_steps));
  if (awaited_->asks == detail::question::outcomes)
    return follow(cancel_.read_outcomes(*awaited_));
  if (awaited_->asks == detail::question::changed)
    return follow(reach_change());
  const auto now = environment_.clock();
  auto next = replay_.reach(
    awaited_->kind, awaited_->name,
    awaited_->until ? *awaited_->until - now : awaited_->timeout, now);
  if (!next)
    return fail({errc::handler_failed, next.error().message()});
  if (auto ended = cancel_.deliver(*awaited_, next->record))
    return follow(std::move(*ended));
  return follow(awaited_->kind == step_kind::step
                  ? reach_step(std::move(*next))
                  : waits_.reach(*awaited_, std::move(*next)));
}

workflow_run::turn workflow_run::follow(expected<next_move> move) {
  if (!move && cancel_.has_interrupted_step())
    return fail({errc::interrupted, "the workflow was cancelled"});
  if (!move)
    return fail(std::move(move).error());
  if (move->what == next_move::kind::resume)
    return std::nullopt;
  if (move->what == next_move::kind::commit) {
    after_commit_ = std::move(move->then);
    committing_ = journal_.take_pending();
    return pause{.write = committing_};
  }
  auto parked = end(
    snooze(move->due_at ? *move->due_at - environment_.clock() : max_delay));
  fault_point("parking");
  return parked;
}

workflow_run::turn workflow_run::after_commit() {
  const auto written = std::exchange(committing_, nullptr);
  if (!committed_)
    return fail_by_database(committed_.error());
  journal_.on_committed(*written);
  return follow(std::exchange(after_commit_, {})());
}

/// Every attempt would answer the same, so the record can be stored later.
expected<next_move> workflow_run::reach_change() {
  const auto next = replay_.reach_change(awaited_->name, environment_.clock());
  if (!next)
    return refuse(errc::handler_failed, next.error().message());
  if (next->what == replay::action::run_step)
    journal_.pending().added.push_back(next->record);
  return use_step(*awaited_, next->record);
}

expected<next_move> workflow_run::reach_step(replay::decision next) {
  if (next.what == replay::action::use_record)
    return use_step(*awaited_, next.record);
  if (next.what != replay::action::run_step)
    return waits_.park(std::move(next.record));
  if (awaited_->asks == detail::question::is_cancelled)
    return cancel_.answer(*awaited_, std::move(next.record));
  if (!replay_.may_be_cancelled() || !journal_.has_pending()
      || !awaited_->writes_in.empty())
    return run_step(std::move(next.record));
  // After a crash, a cancel must not end a wait that this step has acted on.
  return next_move{.what = next_move::kind::commit,
                   .then = [this, next] { return run_step(next.record); }};
}

/// The record of an earlier try is replaced and not changed, so that its
/// primary key still lets only one attempt commit.
expected<next_move> workflow_run::run_step(step_record record) {
  if (auto allowed = runner_.may_begin(record.name); !allowed)
    return tl::make_unexpected(std::move(allowed).error());
  const auto before = record;
  if (before.state == step_state::retrying)
    journal_.pending().closed.push_back(before);
  record.due_at.reset();
  const bool has_transaction = !awaited_->writes_in.empty();
  const auto ran = has_transaction
                     ? runner_.run_in_transaction(*awaited_, record)
                     : runner_.run(*awaited_, record);
  if (const auto why = runner_.take_failed_try(); why && awaited_->policy)
    return fail_try(before, *why);
  if (!ran && before.state == step_state::retrying && journal_.has_pending())
    journal_.pending().closed.pop_back(); // keeps the count of tries
  if (!ran || has_transaction)
    return ran.map([] { return next_move{}; });
  fault_point("step_ran");
  journal_.pending().added.push_back(std::move(record));
  return next_move{.what = next_move::kind::commit, .then = [] {
                     fault_point("checkpoint");
                     return next_move{};
                   }};
}

expected<next_move> workflow_run::fail_try(step_record record,
                                           const failure& why) {
  const auto policy = awaited_->policy.value_or(step_policy{});
  const auto now = environment_.clock();
  const auto tries
    = 1 + detail::parse_stored(record.result.value_or("{}")).value("tries", 0U);
  const bool is_last = tries >= policy.max_attempts;
  record.result = failed_tries_json(tries, why);
  record.state = is_last ? step_state::failed : step_state::retrying;
  record.due_at.reset();
  if (is_last)
    record.ended_at = now;
  else
    record.due_at = after_delay(
      now, policy.wait.delay(tries, jitter_of(job_.job())));
  journal_.pending().added.push_back(record);
  if (!is_last)
    return waits_.park(std::move(record));
  return next_move{.what = next_move::kind::commit, .then = [this, record] {
                     return use_step(*awaited_, record);
                   }};
}

workflow_run::pause workflow_run::finish() {
  try {
    auto answer = call_->finish();
    if (!cancel_.is_delivered() || answer.what() != outcome::kind::ack)
      return end(std::move(answer));
  } catch (const workflow_cancelled&) {
    return end(drop(std::string{cancelled_reason}));
  }
  return end(drop(std::string{cancelled_reason}));
}

workflow_run::pause workflow_run::end(handled answer) {
  cancel_.stop_steps(false);
  awaited_ = nullptr;
  call_.reset();
  if (!answer
      || (answer->what() != outcome::kind::ack
          && answer->what() != outcome::kind::snooze))
    journal_.output() = {};
  return {.write = journal_.has_pending() ? journal_.take_pending() : nullptr,
          .answer = std::move(answer)};
}

workflow_run::pause workflow_run::fail_by_database(const failure& why) {
  return fail(attempt_failure(why, awaited_ ? awaited_->name : ""));
}

} // namespace inbox
