// Calls the workflow function: when an attempt begins, and after each restart.

#include "inbox/steps/steps.hpp"
#include "inbox/steps/workflow_run.hpp"
#include "inbox/store/children.hpp"
#include "inbox/store/next_start.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// A workflow that keeps restarting then goes back into its queue, so that
/// others get their turn, and it learns of new signals.
constexpr std::uint32_t restarts_per_claim = 100;
constexpr duration longest_claim = 1s;

bool can_store_state(const dialect& sql, const table& jobs,
                     std::string_view state) {
  const auto type = jobs.find(column_role::payload)->type;
  if (sql.name() == "postgres" && type != column_type::bytes)
    return is_utf8(state) && state.find('\0') == std::string_view::npos;
  return sql.name() != "mysql" || type != column_type::text || is_utf8(state);
}

} // namespace

workflow_run::turn workflow_run::begin() {
  const bool was_preloaded = preloaded.has_value();
  auto loaded = std::exchange(preloaded, std::nullopt).value_or(loaded_run{});
  if (!was_preloaded) {
    auto recorded = (is_repeated_ ? journal_.start_run() : expected<void>{})
                      .and_then([this] { return journal_.load(); });
    if (!recorded)
      return fail_by_database(recorded.error());
    loaded.records = std::move(*recorded);
  }
  journal_.begin_with(loaded);
  replay_ = replay{std::move(loaded.records)};
  journal_.on_loaded(replay_.round());
  // The claim's payload may be that of an earlier round than these records.
  if (replay_.round() == 0)
    return call_first();
  if (was_preloaded)
    return call(job_.job());
  const auto payload = journal_.load_payload();
  if (!payload)
    return fail_by_database(payload.error());
  return call(restarted_.emplace(job_.job().with_payload(*payload)));
}

workflow_run::turn workflow_run::call(const delivery& job) {
  auto started = environment_.function.start(job, *steps_);
  if (!started)
    return fail(std::move(started).error());
  call_ = std::move(*started);
  suspended_ = call_->coroutine();
  return std::nullopt;
}

/// A payload that does not decode gives way to the `start` of a later message.
workflow_run::turn workflow_run::call_first() {
  const auto& job = job_.job();
  const auto take_next_start = [&job](const store::executor& tables) {
    return store::take_next_start(tables, job.shared_id(), job.payload());
  };
  auto failed = call(job);
  if (failed && journal_.read(take_next_start) == true)
    failed->answer = snooze(duration::zero());
  return failed;
}

/// Runs before the state is stored, so that a bad one replaces no good one.
workflow_run::turn workflow_run::call_with_state(const std::string& state) {
  auto failed = can_store_state(environment_.database->speaks(),
                                job_.job().of().description, state)
                  ? call(restarted_.emplace(job_.job().with_payload(state)))
                  : fail({errc::wrong_type,
                          "it is not UTF-8 text without NUL characters; encode "
                          "binary data, for example as base64"});
  if (failed) {
    auto& why = failed->answer->error();
    why = {why.code(),
           "the state of the restart was not stored: " + why.message()};
  }
  return failed;
}

/// The next round is what every attempt would run, so the restart can commit
/// with that round's first write. After a signal it commits at once, because
/// the old record would make the next signal of that name a duplicate.
workflow_run::turn workflow_run::restart() {
  if (cancel_.is_delivered())
    return end(drop(std::string{cancelled_reason}));
  if (!job_.job().of().description.has(column_role::payload))
    return fail(
      {errc::handler_failed, "a restart needs a column with the role payload"});
  const bool has_failed_before = job_.attempt() > 1;
  const auto payload = std::move(awaited_->text);
  awaited_ = nullptr;
  call_.reset();
  cancel_.stop_steps(false);
  if (auto failed = call_with_state(payload))
    return failed;
  waits_.raise_priority();
  auto ended = replay_.restart();
  const bool has_signals = !ended.read_signals.empty();
  journal_.restart({.payload = payload,
                    .ended = std::move(ended),
                    .resets_attempts = has_failed_before},
                   replay_.round());
  fault_point("restarting");
  if (has_failed_before || ++restarts_ == restarts_per_claim
      || environment_.clock() - begun_at_ > longest_claim
      || !runner_.may_begin("restart"))
    return end(snooze(duration::zero()));
  if (!has_signals)
    return std::nullopt;
  return follow(next_move::commit_and_resume());
}

} // namespace inbox
