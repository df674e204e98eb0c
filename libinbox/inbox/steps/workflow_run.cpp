// How an attempt begins, takes its turns and ends. run_steps.cpp has the steps,
// and run_waits.cpp the waits.

#include "inbox/steps/workflow_run.hpp"

#include "inbox/steps/steps.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/workflow/children.hpp"

namespace inbox {

void detail::operation::await_suspend(
  std::coroutine_handle<> suspended) noexcept {
  owner_->run_.awaited_ = this;
  owner_->run_.suspended_ = suspended;
}

nlohmann::json detail::parse_stored(std::string_view text) {
  if (is_json_too_deep(text))
    throw std::length_error{too_deep_message("it")};
  return nlohmann::json::parse(text);
}

std::string steps::idempotency_key() {
  return run_.idempotency_key();
}

const context& steps::job() const noexcept {
  return run_.job_;
}

workflow_run::workflow_run(const workflow_environment& environment,
                           const context& job, bool is_repeated)
  : environment_(environment),
    job_(job),
    steps_{new steps{*this}},
    is_repeated_{is_repeated} {
  const auto column = job.job().of().description.position(column_role::run_id);
  run_id_ = job.columns().at(*column).as_octets().value_or("");
  had_run_id_ = !run_id_.empty();
}

workflow_run::~workflow_run() = default;

std::string_view workflow_run::started_run() const noexcept {
  return had_run_id_ ? std::string_view{} : run_id_;
}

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
  if (is_repeated_)
    if (const auto stored = start_run(); !stored)
      return fail(of_database(stored.error()));
  std::vector<step_record> recorded;
  if (const auto loaded = load(recorded); !loaded)
    return fail(loaded.error());
  replay_ = replay{std::move(recorded)};
  auto started = environment_.function.start(job_.job(), *steps_);
  if (!started)
    return fail(std::move(started).error());
  call_ = std::move(*started);
  suspended_ = call_->coroutine();
  return std::nullopt;
}

expected<void> workflow_run::load(std::vector<step_record>& into) const {
  if (run_id_.empty())
    return {};
  return environment_
    .with_connection([&](connection& database) {
      return store(database).read(run_id_).map(
        [&into](std::vector<step_record> all) { into = std::move(all); });
    })
    .map_error([this](const failure& why) { return of_database(why); });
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
    return fail(of_database(committed_.error()));
  run_id_ = written->stored_run_id();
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
  std::vector<step_record> recorded;
  if (const auto loaded = load(recorded); !loaded)
    return fail(loaded.error());
  for (auto& record : recorded)
    if (record.kind == step_kind::signal && record.name == awaited_->name)
      return use(std::move(record));
  return fail({errc::interrupted, "the workflow's records were deleted"});
}

std::shared_ptr<step_write> workflow_run::next_write() {
  auto write = std::make_shared<step_write>();
  write->starts_run = run_id_.empty();
  write->run_id = write->starts_run ? new_run_id() : run_id_;
  write->changed = std::exchange(changed_, {});
  return write;
}

workflow_run::pause workflow_run::commit(std::shared_ptr<step_write> write) {
  committing_ = write;
  return {.write = std::move(write)};
}

workflow_run::pause workflow_run::end(handled answer) {
  awaited_ = nullptr;
  call_.reset();
  return {.write = changed_.empty() ? nullptr : next_write(),
          .answer = std::move(answer)};
}

/// An error that will pass costs the job no attempt. The next attempt reads
/// whether a write with an unknown outcome has committed.
failure workflow_run::of_database(const failure& why) const {
  if (why.code() == errc::undecodable)
    return why;
  const bool passes = (why.is_retryable() && why.code() != errc::full)
                      || why.is_session_lost() || why.is_outcome_unknown()
                      || why.code() == errc::interrupted
                      || why.code() == errc::closed;
  const auto subject = awaited_ ? "\"" + awaited_->name + "\" cannot go on: "
                                : "the workflow's steps cannot be read: ";
  return {passes ? errc::interrupted : errc::handler_failed,
          subject + why.message()};
}

step_store workflow_run::store(connection& database) const {
  return {database, environment_.database->speaks(),
          job_.job().of().description};
}

} // namespace inbox
