// How an attempt waits, and how it takes up what is recorded.

#include "inbox/steps/steps.hpp"
#include "inbox/steps/workflow_run.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/workflow/children.hpp"

namespace inbox {

namespace {

expected<std::string> result_of_child(child_status child) {
  if (child.state == child_state::done)
    return std::move(child.result).value_or("");
  return refuse(errc::job_failed,
                "job " + child.id + " of " + child.queue + " ended as "
                  + std::string{to_string(child.state)}
                  + (child.error.empty() ? "" : ": " + child.error));
}

/// Called within a catch clause.
failure undecodable_record(const step_record& record) {
  return detail::exception_failure(
    errc::undecodable, "the value of " + std::string{to_string(record.kind)}
                         + " \"" + record.name + "\" does not decode: ");
}

} // namespace

expected<void> workflow_run::decode(const step_record& record) const {
  try {
    awaited_->accept(detail::parse_stored(record.result.value_or("null")));
    return {};
  } catch (...) {
    return tl::make_unexpected(undecodable_record(record));
  }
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
  const auto decoded = decode(record);
  const auto state = decoded ? step_state::done : step_state::rejected;
  if (record.kind == step_kind::signal && record.state != state) {
    record.state = state;
    changed_.push_back(std::move(record));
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
  changed_.push_back(std::move(record));
  return is_sleep ? turn{} : commit(next_write());
}

workflow_run::pause workflow_run::park(step_record record, bool is_new) {
  const auto delay = record.due_at ? *record.due_at - environment_.clock()
                                   : max_delay;
  auto write = next_write();
  write->awaited = std::move(record);
  write->is_new_wait = is_new;
  auto ended = end(snooze(delay));
  ended.write = std::move(write);
  fault_point("parking");
  return ended;
}

/// The record's value is the number of children.
workflow_run::turn workflow_run::start_children(step_record record) {
  auto& children = *awaited_->children;
  if (!children)
    return fail({errc::handler_failed,
                 "the children of \"" + record.name
                   + "\" cannot be added: " + children.error().message()});
  auto write = next_write();
  record.result = std::to_string(children->jobs.size());
  write->added = std::move(record);
  if (!children->jobs.empty())
    write->children.push_back(std::move(*children));
  return commit(std::move(write));
}

workflow_run::turn workflow_run::collect_children(step_record record) {
  std::vector<child_status> children;
  const auto read = environment_.with_connection([&](connection& database) {
    return read_children(database, environment_.database->speaks(),
                         job_.job().of().description.name(), run_id_,
                         record.name)
      .map([&](std::vector<child_status> all) { children = std::move(all); });
  });
  if (!read)
    return fail(of_database(read.error()));
  if (record.result != std::to_string(children.size()))
    return fail(
      {errc::undecodable, "records of the children of \"" + record.name
                            + "\" were deleted; enqueue the job again"});
  std::vector<expected<std::string>> results;
  for (auto& child : children) {
    if (child.state == child_state::unfinished)
      return park(std::move(record), false);
    results.push_back(result_of_child(std::move(child)));
  }
  try {
    awaited_->accept_children(std::move(results));
  } catch (...) {
    return fail(undecodable_record(record));
  }
  if (record.state == step_state::waiting) {
    record.state = step_state::done;
    record.ended_at = environment_.clock();
    changed_.push_back(std::move(record));
  }
  return std::nullopt;
}

} // namespace inbox
