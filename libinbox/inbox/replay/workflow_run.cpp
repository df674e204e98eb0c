#include "inbox/replay/workflow_run.hpp"

#include "inbox/commit/durable/actor_mail.hpp"
#include "inbox/commit/durable/permanent_error.hpp"
#include "inbox/commit/follow_up_write.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/commit/job_end.hpp"
#include "inbox/steps/steps.hpp"
#include "inbox/store/mail/next_start.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/table/standard_table.hpp"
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

/// When a wait for a signal, a message or a reply ends without one.
time_point first_time_out(std::span<const step_record> records) {
  auto first = time_point::max();
  for (const auto& record : records)
    if (record.state == step_state::waiting
        && (record.kind == step_kind::signal || record.kind == step_kind::any
            || record.kind == step_kind::message))
      first = std::min(first, record.due_at.value_or(first));
  return first;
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

void steps::add_reply(const std::string& request_key,
                      expected<std::string> json) {
  run_.journal_.reply(request_key, std::move(json));
}

std::string steps::add_request(const subscription& actors,
                               const job_signal& request) {
  const auto& job = run_.job_.job();
  if (!is_standard_table(job.of().description))
    throw std::logic_error{"a workflow that asks an actor needs a standard "
                           "table, whose queue inbox.signals brings the reply"};
  const auto sender = mail_address::of(
    job, std::string{store::reply_signal_prefix}
           + store::new_run_id().substr(0, 16) + " from "
           + to_ascii(to_printable(request.key.value_or(""), 40)));
  auto message = nlohmann::json::parse(request.json);
  message[store::sender_field] = sender;
  const mail_address receiver{.table = actors.description.name().qualified(),
                              .queue = actors.group(),
                              .key = request.key.value_or("")};
  auto write = actor_mail(receiver, message, sender.id)
                 .and_then([&job](follow_up_job mail) {
                   auto added = ack();
                   detail::follow_up_codec::add(added, std::move(mail));
                   return follow_up_write_for(job, added, false);
                 });
  if (!write)
    throw std::runtime_error{write.error().message()};
  run_.journal_.output().effects.push_back(std::move(*write));
  return sender.call;
}

std::string detail::reply_json(const nlohmann::json& reply) {
  std::string json;
  try {
    json = reply.dump();
  } catch (const nlohmann::json::exception& error) { // It is not UTF-8.
    throw permanent_error<>{error.what()};
  }
  valid_or_throw(check_step_value(json));
  return json;
}

workflow_run::workflow_run(const workflow_environment& environment,
                           const context& job, bool is_repeated)
  : environment_(environment),
    job_(job),
    journal_{environment, job},
    runner_{environment, job, journal_},
    waits_{environment, journal_, replay_, runner_},
    cancel_{environment, job, journal_, replay_, waits_},
    tries_{.environment = environment,
           .job = job,
           .journal = journal_,
           .records = replay_,
           .runner = runner_,
           .waits = waits_,
           .cancel = cancel_},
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
    return follow(tries_.reach_change(*awaited_));
  const auto now = environment_.clock();
  auto next = replay_.reach(
    awaited_->kind, awaited_->name,
    awaited_->until ? *awaited_->until - now : awaited_->timeout, now);
  if (!next)
    return fail({errc::handler_failed, next.error().message()});
  if (auto ended = cancel_.deliver(*awaited_, next->record))
    return follow(std::move(*ended));
  return follow(awaited_->kind == step_kind::step
                  ? tries_.reach(*awaited_, std::move(*next))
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
  if (committed()) {
    journal_.on_committed(*written);
    return follow(std::exchange(after_commit_, {})());
  }
  auto ended = fail_by_database(committed().error());
  // The settlement tries the write again, so that a finished step counts.
  // Children could delay it, or be added after a cancel.
  if (ended.answer->error().code() == errc::interrupted
      && !committed().error().is_outcome_unknown() && written->children.empty())
    ended.write = written;
  return ended;
}

workflow_run::turn workflow_run::begin() {
  bool was_preloaded = preloaded.has_value();
  auto loaded = std::exchange(preloaded, std::nullopt).value_or(loaded_run{});
  if (!was_preloaded) {
    auto recorded = (is_repeated_ ? journal_.start_run() : expected<void>{})
                      .and_then([this] { return journal_.load(); });
    if (!recorded)
      return fail_by_database(recorded.error());
    loaded.records = std::move(*recorded);
  }
  const auto now = environment_.clock();
  if (const auto due = first_time_out(loaded.records);
      due <= now && is_standard_table(job_.job().of().description)) {
    const auto delivered = journal_.read([&](const store::executor& tables) {
      return deliver_before_deadlines(tables, std::array{&job_.job()}, now);
    });
    auto recorded = delivered.and_then(
      [this](const auto&) { return journal_.load(); });
    if (!recorded)
      return fail_by_database(recorded.error());
    if (delivered->front().complete_until < due)
      return end(snooze(held_mail_pause));
    loaded = {.records = std::move(*recorded)};
    was_preloaded = false;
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
  if (cancel_.is_delivered()) {
    journal_.output() = {}; // Its state is not stored.
    return end(drop(std::string{cancelled_reason}));
  }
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
  if (!has_signals && !journal_.is_output_full())
    return std::nullopt;
  return follow(next_move::commit_and_resume());
}

workflow_run::pause workflow_run::finish() {
  try {
    auto answer = call_->finish();
    if (const auto& channel = job_.job().of().channel;
        channel && answer.what() == outcome::kind::drop
        && !cancel_.is_delivered())
      channel->attach(job_.job(), own_drop_write());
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
  if (!answer || answer->what() == outcome::kind::retry
      || answer->what() == outcome::kind::retry_after)
    journal_.output() = {};
  return {.write = journal_.has_pending() ? journal_.take_pending() : nullptr,
          .answer = std::move(answer)};
}

workflow_run::pause workflow_run::fail_by_database(const failure& why) {
  return fail(attempt_failure(why, awaited_ ? awaited_->name : ""));
}

} // namespace inbox
