#include "inbox/replay/step_tries.hpp"

#include "inbox/decisions/conclusion.hpp"
#include "inbox/steps/detail/operation.hpp"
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
    return decode_record(step, record).transform([] { return next_move{}; });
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

/// Every attempt would answer the same, so the record can be stored later.
expected<next_move> step_tries::reach_change(detail::operation& step) {
  const auto next = records.reach_change(step.name, environment.clock());
  if (!next)
    return refuse(errc::handler_failed, next.error().message());
  if (next->what == replay::action::run_step)
    journal.pending().added.push_back(next->record);
  return use_step(step, next->record);
}

expected<next_move> step_tries::reach(detail::operation& step,
                                      replay::decision next) {
  if (next.what == replay::action::use_record)
    return use_step(step, next.record);
  if (next.what != replay::action::run_step)
    return waits.park(std::move(next.record));
  if (step.asks == detail::question::is_cancelled)
    return cancel.answer(step, std::move(next.record));
  if (!records.may_be_cancelled() || !journal.has_pending()
      || !step.writes_in.empty())
    return run(step, std::move(next.record));
  // After a crash, a cancel must not end a wait that this step has acted on.
  return next_move{
    .what = next_move::kind::commit,
    .then = [this, &step, next] { return run(step, next.record); }};
}

/// The record of an earlier try is replaced and not changed, so that its
/// primary key still lets only one attempt commit.
expected<next_move> step_tries::run(detail::operation& step,
                                    step_record record) {
  if (auto allowed = runner.may_begin(record.name); !allowed)
    return std::unexpected(std::move(allowed).error());
  const auto before = record;
  if (before.state == step_state::retrying)
    journal.pending().closed.push_back(before);
  record.due_at.reset();
  const bool has_transaction = !step.writes_in.empty();
  const bool awaits_cancel = records.cancel && !cancel.is_delivered();
  const auto ran = has_transaction
                     ? runner.run_in_transaction(step, record, awaits_cancel)
                     : runner.run(step, record);
  if (const auto why = runner.take_failed_try(); why && step.policy)
    return fail(step, before, *why);
  if (!ran && before.state == step_state::retrying && journal.has_pending())
    journal.pending().closed.pop_back(); // keeps the count of tries
  if (!ran || has_transaction)
    return ran.transform([] { return next_move{}; });
  fault_point("step_ran");
  journal.pending().added.push_back(std::move(record));
  return next_move{.what = next_move::kind::commit, .then = [] {
                     fault_point("checkpoint");
                     return next_move{};
                   }};
}

expected<next_move> step_tries::fail(detail::operation& step,
                                     step_record record, const failure& why) {
  const auto policy = step.policy.value_or(step_policy{});
  const auto now = environment.clock();
  const auto tries
    = 1 + detail::parse_stored(record.result.value_or("{}")).value("tries", 0U);
  const bool is_last = tries >= policy.max_attempts;
  record.result = failed_tries_json(tries, why);
  record.state = is_last ? step_state::failed : step_state::retrying;
  record.due_at.reset();
  if (is_last)
    record.ended_at = now;
  else
    record.due_at = after_delay(now,
                                policy.wait.delay(tries, jitter_of(job.job())));
  journal.pending().added.push_back(record);
  if (!is_last)
    return waits.park(std::move(record));
  return next_move{.what = next_move::kind::commit,
                   .then = [&step, record] { return use_step(step, record); }};
}

} // namespace inbox
