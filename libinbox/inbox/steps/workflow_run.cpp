#include "inbox/steps/workflow_run.hpp"

#include <algorithm>

#include "inbox/steps/steps.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

/// Children are inserted on another thread, which knows nothing of the trace.
void continue_trace(child_jobs& children) {
  const auto* trace = trace_scope::here();
  if (!trace || !children.queue.description.has(column_role::headers))
    return;
  for (auto& child : children.jobs)
    if (!has_traceparent(child.headers))
      child.headers.insert(trace->begin(), trace->end());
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

const context& steps::job() const noexcept {
  return run_.job_;
}

workflow_run::workflow_run(const workflow_environment& environment,
                           const context& job, bool is_repeated)
  : environment_(environment),
    job_(job),
    journal_{environment, job},
    runner_{environment, job, journal_},
    steps_{new steps{*this}},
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
      paused = awaited_ ? carry_out() : end(call_->finish());
    }
    return std::move(*paused);
  } catch (...) {
    return end(detail::handler_threw());
  }
}

workflow_run::turn workflow_run::begin() {
  auto recorded = (is_repeated_ ? journal_.start_run() : expected<void>{})
                    .and_then([this] { return journal_.load(); });
  if (!recorded)
    return fail_by_database(recorded.error());
  replay_ = replay{std::move(*recorded)};
  auto started = environment_.function.start(job_.job(), *steps_);
  if (!started)
    return fail(std::move(started).error());
  call_ = std::move(*started);
  suspended_ = call_->coroutine();
  return std::nullopt;
}

workflow_run::turn workflow_run::carry_out() {
  auto next = replay_.reach(awaited_->kind, awaited_->name, awaited_->timeout,
                            environment_.clock());
  if (!next)
    return fail({errc::handler_failed, next.error().message()});
  auto& [action, record] = *next;
  const bool is_new = action == replay::action::begin_wait;
  if (awaited_->kind == step_kind::children)
    return is_new ? start_children(std::move(record))
                  : collect_children(std::move(record));
  switch (action) {
    case replay::action::use_record: return use(std::move(record));
    case replay::action::run_step: return run_step(std::move(record));
    case replay::action::end_wait: return end_wait(std::move(record));
    default: return park(std::move(record), is_new);
  }
}

workflow_run::turn workflow_run::after_commit() {
  const auto written = std::exchange(committing_, nullptr);
  if (!committed_)
    return fail_by_database(committed_.error());
  journal_.on_committed(*written);
  if (awaited_->kind == step_kind::children) {
    fault_point("children_added");
    return park(*written->added, false);
  }
  if (awaited_->kind == step_kind::step) {
    fault_point("checkpoint");
    return std::nullopt;
  }
  // The time-out was stored, unless the signal came just before it.
  fault_point("timed_out");
  auto recorded = journal_.load();
  if (!recorded)
    return fail_by_database(recorded.error());
  for (auto& record : *recorded)
    if (record.kind == step_kind::signal && record.name == awaited_->name)
      return use(std::move(record));
  return fail({errc::interrupted, "the workflow's records were deleted"});
}

workflow_run::turn workflow_run::run_step(step_record record) {
  if (auto allowed = runner_.may_begin(record.name); !allowed)
    return fail(std::move(allowed).error());
  if (!awaited_->writes_in.empty()) {
    const auto done = runner_.run_in_transaction(*awaited_, std::move(record));
    return done ? turn{} : fail(done.error());
  }
  if (const auto ran = runner_.run(*awaited_, record); !ran)
    return fail(ran.error());
  fault_point("step_ran");
  auto write = journal_.next_write();
  write->added = std::move(record);
  return commit(std::move(write));
}

workflow_run::turn workflow_run::use(step_record record) {
  if (record.state == step_state::timed_out) {
    if (awaited_->timeout)
      return std::nullopt;
    return fail({errc::undecodable,
                 "the wait for signal \"" + record.name
                   + "\" has timed out, but the workflow now waits without a "
                     "time-out; restore the time-out, or use a new name"});
  }
  const auto decoded = decode_record(*awaited_, record);
  const auto state = decoded ? step_state::done : step_state::rejected;
  if (record.kind == step_kind::signal && record.state != state) {
    record.state = state;
    journal_.change(std::move(record));
  }
  return decoded ? turn{} : fail(decoded.error());
}

/// A sleep ends the same way in every attempt, so its end can be stored later.
/// A time-out races with the signal, and the database decides.
workflow_run::turn workflow_run::end_wait(step_record record) {
  const bool is_sleep = record.kind == step_kind::sleep;
  if (!is_sleep && !awaited_->timeout) { // the code has dropped its time-out
    record.due_at.reset();
    return park(std::move(record), false);
  }
  record.state = is_sleep ? step_state::done : step_state::timed_out;
  record.ended_at = environment_.clock();
  journal_.change(std::move(record));
  return is_sleep ? turn{} : commit(journal_.next_write());
}

/// The record's value is the number of children.
workflow_run::turn workflow_run::start_children(step_record record) {
  if (auto allowed = runner_.may_begin(record.name); !allowed)
    return fail(std::move(allowed).error());
  auto& children = *awaited_->children;
  if (!children)
    return fail({errc::handler_failed,
                 "the children of \"" + record.name
                   + "\" cannot be added: " + children.error().message()});
  continue_trace(*children);
  auto write = journal_.next_write();
  record.result = std::to_string(children->jobs.size());
  write->added = std::move(record);
  if (!children->jobs.empty())
    write->children.push_back(std::move(*children));
  return commit(std::move(write));
}

workflow_run::turn workflow_run::collect_children(step_record record) {
  auto children = journal_.load_children(record.name);
  if (!children)
    return fail_by_database(children.error());
  if (record.result != std::to_string(children->size()))
    return fail(
      {errc::undecodable, "records of the children of \"" + record.name
                            + "\" were deleted; enqueue the job again"});
  if (std::ranges::count(*children, child_state::unfinished,
                         &child_status::state)
      > 0)
    return park(std::move(record), false);
  const auto decoded = decode_children(*awaited_, record, *children);
  if (!decoded)
    return fail(decoded.error());
  if (record.state == step_state::waiting) {
    record.state = step_state::done;
    record.ended_at = environment_.clock();
    journal_.change(std::move(record));
  }
  return std::nullopt;
}

workflow_run::pause workflow_run::commit(std::shared_ptr<step_write> write) {
  committing_ = write;
  return {.write = std::move(write)};
}

workflow_run::pause workflow_run::park(step_record record, bool is_new) {
  const auto delay = record.due_at ? *record.due_at - environment_.clock()
                                   : max_delay;
  auto write = journal_.next_write();
  write->awaited = std::move(record);
  write->is_new_wait = is_new;
  auto ended = end(snooze(delay));
  ended.write = std::move(write);
  fault_point("parking");
  return ended;
}

workflow_run::pause workflow_run::end(handled answer) {
  awaited_ = nullptr;
  call_.reset();
  return {.write = journal_.has_changes() ? journal_.next_write() : nullptr,
          .answer = std::move(answer)};
}

workflow_run::pause workflow_run::fail_by_database(const failure& why) {
  return fail(attempt_failure(why, awaited_ ? awaited_->name : ""));
}

} // namespace inbox
