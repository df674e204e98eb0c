#include "inbox/steps/run_journal.hpp"

#include "inbox/store/children.hpp"
#include "inbox/store/jobs.hpp"
#include "inbox/values/fault_point.hpp"

namespace inbox {

run_journal::run_journal(const workflow_environment& environment,
                         const context& job)
  : environment_(environment), job_(job) {
  const auto column = job.job().of().description.position(column_role::run_id);
  run_id_ = job.columns().at(*column).as_octets().value_or("");
  had_run_id_ = !run_id_.empty();
}

std::string_view run_journal::started_run() const noexcept {
  return had_run_id_ ? std::string_view{} : run_id_;
}

expected<void> run_journal::start_run() {
  if (!run_id_.empty())
    return {};
  const auto id = job_.job().shared_id();
  const value proposed{store::new_run_id()};
  return environment_.with_connection(
    [&](connection& database) {
      return store::start_runs(tables(database), {&id, 1}, {&proposed, 1})
        .and_then([this](std::vector<std::string> actual) -> expected<void> {
          run_id_ = std::move(actual.front());
          if (run_id_.empty())
            return refuse(errc::interrupted, "the job was deleted");
          return {};
        });
    },
    nullptr);
}

expected<std::vector<step_record>> run_journal::load() const {
  std::vector<step_record> records;
  if (run_id_.empty())
    return records;
  const auto read = [&](connection& database) {
    return store::read_steps(tables(database), run_id_)
      .map([&](std::vector<step_record> all) { records = std::move(all); });
  };
  return environment_.with_connection(read, nullptr).map([&] {
    return std::move(records);
  });
}

expected<std::vector<child_status>>
run_journal::load_children(const std::string& step) const {
  std::vector<child_status> children;
  const auto read = [&](connection& database) {
    return store::read_children(tables(database), run_id_, step)
      .map([&](std::vector<child_status> all) { children = std::move(all); });
  };
  return environment_.with_connection(read, nullptr).map([&] {
    return std::move(children);
  });
}

std::shared_ptr<step_write> run_journal::next_write() {
  auto write = std::make_shared<step_write>();
  write->starts_run = run_id_.empty();
  write->run_id = write->starts_run ? store::new_run_id() : run_id_;
  write->changed = std::exchange(changed_, {});
  return write;
}

/// The job's row is locked last, so that its lease can be extended while the
/// step runs. The record's primary key lets only one attempt commit.
expected<void> run_journal::write_in(connection& database, step_record record) {
  const auto id = job_.job().shared_id();
  write_batch batch{.database = database,
                    .sql = environment_.database->speaks(),
                    .queue = job_.job().of(),
                    .now = environment_.clock()};
  const auto is_held = store::lock_if_held(
    batch.tables(), id, run_id_, *job_.job().held()->attempt, batch.now);
  if (!is_held)
    return tl::make_unexpected(is_held.error());
  if (!*is_held || job_.why() == stop_reason::lease_lost)
    return refuse(errc::interrupted, "the job has lost its lease");
  const auto write = next_write();
  write->added = std::move(record);
  const pending_write pending{.write = write.get(), .id = &id};
  return write->apply(batch, {&pending, 1}).map([] {
    fault_point("step_written");
  });
}

store::executor run_journal::tables(connection& database) const {
  return {database, environment_.database->speaks(), job_.job().of()};
}

failure attempt_failure(const failure& why, std::string_view step) {
  if (why.code() == errc::undecodable)
    return why;
  const bool passes = (why.is_retryable() && why.code() != errc::full)
                      || why.is_session_lost() || why.is_outcome_unknown()
                      || why.code() == errc::interrupted
                      || why.code() == errc::closed;
  const auto subject = step.empty()
                         ? "the workflow's steps cannot be read: "
                         : "\"" + std::string{step} + "\" cannot go on: ";
  return {passes ? errc::interrupted : errc::handler_failed,
          subject + why.message()};
}

} // namespace inbox
