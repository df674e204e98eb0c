#include "inbox/replay/step_runner.hpp"

#include "inbox/steps/steps.hpp"
#include "inbox/store/mail/step_sends.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/in_words.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox {

namespace {

std::unexpected<failure> child_failure(const child_status& child,
                                       const std::string& why) {
  return refuse(errc::job_failed, "job " + child.id + " of " + child.queue
                                    + " ended as "
                                    + std::string{to_string(child.state)}
                                    + (why.empty() ? "" : ": " + why));
}

/// A child that is done has an error if its result could not be stored.
expected<std::string> result_of_child(const child_status& child,
                                      bool needs_result) {
  if (child.state == child_state::unfinished)
    return refuse(errc::timed_out, "job " + child.id + " of " + child.queue
                                     + " has not ended in time");
  if (child.state != child_state::done
      || (needs_result && !child.error.empty()))
    return child_failure(child, child.error);
  return child.result.value_or("");
}

/// Called within a catch clause.
std::unexpected<failure> undecodable_record(const step_record& record) {
  return std::unexpected(detail::exception_failure(
    errc::undecodable, "the value of " + std::string{to_string(record.kind)}
                         + " \"" + record.name + "\" does not decode: "));
}

/// No change of the workflow's types can read a result that is not JSON, so
/// that is the child's failure.
expected<void> decode_child_page(detail::operation& awaited,
                                 const step_record& record,
                                 std::span<const child_status> children) {
  for (const auto& child : children)
    try {
      awaited.accept_child(result_of_child(child, awaited.reads_results));
    } catch (...) {
      if (child.result && nlohmann::json::accept(*child.result))
        return undecodable_record(record);
      awaited.accept_child(child_failure(child, "it returned no JSON"));
    }
  return {};
}

/// The savepoint is gone if the transaction has ended during the step. MySQL
/// then begins another one silently, which holds only the step's later writes.
expected<void> release_step_savepoint(connection& database) {
  const auto released = database.execute("RELEASE SAVEPOINT inbox_step", {});
  if (released)
    return {};
  if (database.is_lost())
    return std::unexpected(released.error());
  return refuse(errc::statement,
                "its transaction ended while it ran, as after a deadlock, a "
                "COMMIT or DDL; let such errors leave the step");
}

} // namespace

expected<void> step_runner::may_begin(const std::string& name) const {
  if (job_.why() == stop_reason::timed_out)
    return refuse(errc::handler_failed,
                  "the workflow timed out before step \"" + name + "\"");
  if (job_.why() != stop_reason::none
      || (environment_.is_draining && environment_.is_draining()))
    return refuse(errc::interrupted, "the workflow was asked to stop");
  return {};
}

expected<void> step_runner::run_in_transaction(detail::operation& step,
                                               step_record record,
                                               bool awaits_cancel) {
  const auto product = environment_.database->speaks().name();
  if (step.writes_in != product)
    return refuse(errc::handler_failed,
                  "step \"" + step.name + "\" takes the transaction of "
                    + std::string{step.writes_in} + ", but the queue is in "
                    + std::string{product});
  expected<void> ran;
  std::vector<added_rows> added;
  const auto run_step = [&](connection& database) -> expected<void> {
    const auto lent = database.lend();
    if (!lent)
      return refuse(errc::connection_lost, "the connection has ended");
    store::step_sends sends{
      {database, environment_.database->speaks(), job_.job().of()},
      lent->native()};
    ran = call_lent(step, record, *lent);
    added = lent->added();
    return ran.and_then([&] { return release_step_savepoint(database); })
      .and_then([&] {
        return sends.write(job_.job().shared_id(), environment_.clock(), added);
      })
      .and_then([&] {
        return journal_.write_in(database, std::move(record), awaits_cancel);
      });
  };
  const auto in_transaction = [&](connection& database) {
    return store::transact(database, [&] {
      return database.execute("SAVEPOINT inbox_step", {})
        .and_then([&](const execution&) { return run_step(database); });
    });
  };
  // The attempt may have been asked to stop while it waited for a connection.
  bool has_begun = false;
  const auto done = journal_.start_run().and_then([&] {
    return environment_.with_connection(
      [&](connection& database) {
        return may_begin(step.name).and_then([&] {
          has_begun = true;
          return in_transaction(database);
        });
      },
      &job_);
  });
  if (!has_begun)
    ran = may_begin(step.name);
  if (!done)
    return std::unexpected(ran ? attempt_failure(done.error(), step.name)
                               : ran.error());
  fault_point("step_committed");
  for (const auto& rows : added)
    environment_.on_added(rows);
  return {};
}

std::string step_runner::idempotency_key() {
  if (!running_)
    throw std::logic_error{"call idempotency_key() inside a step's function"};
  if (const auto started = journal_.start_run(); !started)
    throw std::runtime_error{"the idempotency key cannot be stored: "
                             + started.error().message()};
  const auto round = journal_.round();
  return journal_.run_id() + "-" + stable_hash{}.add_bytes(running_->name).hex()
         + (round == 0 ? "" : "-" + std::to_string(round));
}

expected<void> step_runner::call(detail::operation& step, step_record& record,
                                 lent_client* writes_by) {
  return detail::trace_step(environment_.trace, job_.job(), step.name, [&] {
    return call_untraced(step, record, writes_by);
  });
}

expected<nlohmann::json> step_runner::try_once(detail::operation& step,
                                               lent_client* writes_by) {
  const auto subject = "step \"" + step.name + "\"";
  const auto timeout = step.policy.and_then(
    [](const auto& policy) { return policy.timeout; });
  const auto begun = environment_.clock();
  std::stop_source stop{std::nostopstate};
  if (timeout)
    stop = timed_stop_.emplace();
  if (timeout && environment_.stop_after)
    environment_.stop_after(*timeout, stop);
  const std::stop_callback follow_job{timeout ? job_.stopping()
                                              : std::stop_token{},
                                      [&stop] { stop.request_stop(); }};
  expected<nlohmann::json> result;
  running_ = &step;
  try {
    *result = step.run(writes_by);
  } catch (...) {
    result = std::unexpected(
      detail::exception_failure(errc::handler_failed, subject + " threw: "));
  }
  running_ = nullptr;
  timed_stop_.reset();
  if (timeout
      && (stop.stop_requested() || environment_.clock() - begun > *timeout))
    return refuse(errc::timed_out,
                  subject + " did not end within " + in_words(*timeout));
  if (step.returned_error)
    return std::unexpected(*std::exchange(step.returned_error, {}));
  return result;
}

/// The workflow gets the decoded value, as it will in every replay.
expected<void> step_runner::call_untraced(detail::operation& step,
                                          step_record& record,
                                          lent_client* writes_by) {
  const auto subject = "step \"" + record.name + "\"";
  auto returned = try_once(step, writes_by);
  if (!returned) {
    const failure& why = returned.error();
    if (job_.why() == stop_reason::none)
      failed_try_ = why;
    return step.policy ? refuse(errc::handler_failed, why.message())
                       : std::unexpected(why);
  }
  try {
    record.result = returned->dump();
  } catch (...) { // A retry would run the step again, and fail again.
    return std::unexpected(detail::exception_failure(
      errc::wrong_type, subject + " returned a value that is not JSON: "));
  }
  record.state = step_state::done;
  record.ended_at = environment_.clock();
  if (const auto fits = detail::check_step_value(*record.result); !fits)
    return refuse(errc::wrong_type, subject + ": " + fits.error().message());
  return decode_record(step, record);
}

/// The scope lets the service refuse a write that would wait for this one.
expected<void> step_runner::call_lent(detail::operation& step,
                                      step_record& record, lent_client& lent) {
  expected<void> ran;
  std::vector<after_call> left;
  {
    handler_scope scope{environment_.database.get(), &lent};
    ran = call(step, record, &lent);
    left = scope.take_left();
  }
  for (auto& later : left)
    handler_scope::leave(std::move(later));
  if (auto misuse = lent.let_go(); misuse && ran)
    return std::unexpected(std::move(*misuse));
  return ran;
}

nlohmann::json detail::parse_stored(std::string_view text) {
  if (is_json_too_deep(text))
    throw std::length_error{too_deep_message("it")};
  return nlohmann::json::parse(text);
}

expected<void> decode_record(detail::operation& awaited,
                             const step_record& record) {
  try {
    awaited.accept(detail::parse_stored(record.result.value_or("null")));
    return {};
  } catch (...) {
    return undecodable_record(record);
  }
}

expected<void> decode_children(const run_journal& journal,
                               detail::operation& awaited,
                               const step_record& record,
                               std::span<const store::stored_child> children) {
  while (!children.empty()) {
    expected<std::vector<child_status>> page{std::in_place, 1U,
                                             children.front()};
    if (awaited.reads_results && children.front().unread_bytes > 0)
      page = journal.read([children](const store::executor& tables) {
        return store::read_result_page(tables, children);
      });
    if (!page)
      return std::unexpected(attempt_failure(page.error(), record.name));
    if (auto decoded = decode_child_page(awaited, record, *page); !decoded)
      return decoded;
    children = children.subspan(page->size());
  }
  return {};
}

} // namespace inbox
