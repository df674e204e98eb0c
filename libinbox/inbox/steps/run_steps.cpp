// How an attempt runs a step.

#include "inbox/steps/steps.hpp"
#include "inbox/steps/workflow_run.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/workflow/children.hpp"

namespace inbox {

namespace {

/// FNV-1a. Keys must not change between releases.
std::string hash_step_name(std::string_view name) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const unsigned char byte : name)
    hash = (hash ^ byte) * 0x100000001b3;
  std::string bytes;
  for (int shift = 56; shift >= 0; shift -= 8)
    bytes += static_cast<char>(hash >> shift);
  return to_hex(bytes);
}

} // namespace

workflow_run::turn workflow_run::run_step(step_record record) {
  if (job_.why() == stop_reason::timed_out)
    return fail({errc::handler_failed,
                 "the workflow timed out before step \"" + record.name + "\""});
  if (job_.why() != stop_reason::none)
    return fail({errc::interrupted, "the workflow was asked to stop"});
  if (!awaited_->writes_in.empty())
    return run_in_transaction(std::move(record));
  if (const auto ran = call_step(record, nullptr); !ran)
    return fail(ran.error());
  fault_point("step_ran");
  auto write = next_write();
  write->added = std::move(record);
  return commit(std::move(write));
}

/// The workflow gets the decoded value, as it will in every replay.
expected<void> workflow_run::call_step(step_record& record,
                                       lent_client* writes_by) {
  const auto subject = "step \"" + record.name + "\"";
  is_in_step_ = true;
  try {
    record.result = awaited_->run(writes_by).dump();
    is_in_step_ = false;
  } catch (...) {
    is_in_step_ = false;
    return tl::make_unexpected(
      detail::exception_failure(errc::handler_failed, subject + " threw: "));
  }
  record.state = step_state::done;
  record.ended_at = environment_.clock();
  if (const auto fits = detail::check_step_value(*record.result); !fits)
    return refuse(errc::wrong_type, subject + ": " + fits.error().message());
  return decode(record);
}

workflow_run::turn workflow_run::run_in_transaction(step_record record) {
  const auto product = environment_.database->speaks().name();
  if (awaited_->writes_in != product)
    return fail({errc::handler_failed,
                 "step \"" + record.name + "\" takes the transaction of "
                   + std::string{awaited_->writes_in} + ", but the queue is in "
                   + std::string{product}});
  expected<void> ran;
  std::vector<added_rows> added;
  const auto transact = [&](connection& database) -> expected<void> {
    const auto lent = database.lend();
    if (!lent)
      return refuse(errc::connection_lost, "the connection has ended");
    ran = call_lent(record, *lent);
    added = lent->added();
    return ran.and_then([&] { return write_in(database, record); });
  };
  const auto done = start_run().and_then([&] {
    return environment_.with_connection([&](connection& database) {
      return database.begin()
        .and_then([&] { return transact(database); })
        .or_else([&](const failure&) { database.roll_back(); });
    });
  });
  if (!done)
    return fail(ran ? of_database(done.error()) : ran.error());
  fault_point("step_committed");
  for (const auto& rows : added)
    environment_.on_added(rows);
  return std::nullopt;
}

/// The scope lets the service refuse a write that would wait for this one.
expected<void> workflow_run::call_lent(step_record& record, lent_client& lent) {
  lent.announces = environment_.announces;
  expected<void> ran;
  std::vector<after_call> left;
  {
    handler_scope scope{environment_.database.get(), &lent};
    ran = call_step(record, &lent);
    left = scope.take_left();
  }
  for (auto& call : left)
    handler_scope::leave(std::move(call));
  if (auto misuse = lent.let_go(); misuse && ran)
    return tl::make_unexpected(std::move(*misuse));
  return ran;
}

/// The job's row is locked last, so that its lease can be extended while the
/// step runs. The record's primary key lets only one attempt commit.
expected<void> workflow_run::write_in(connection& database,
                                      step_record& record) {
  const auto id = job_.job().shared_id();
  write_batch batch{.database = database,
                    .sql = environment_.database->speaks(),
                    .queue = job_.job().of(),
                    .now = environment_.clock()};
  const auto is_held = store(database).lock_if_held(
    id, run_id_, *job_.job().held(), batch.now);
  if (!is_held)
    return tl::make_unexpected(is_held.error());
  if (!*is_held || job_.why() == stop_reason::lease_lost)
    return refuse(errc::interrupted, "the job has lost its lease");
  const auto write = next_write();
  write->added = std::move(record);
  const pending_write pending{.write = write.get(), .id = &id};
  return write->apply(batch, {&pending, 1}).and_then([&database] {
    fault_point("step_written");
    return database.commit();
  });
}

/// A run id is usually stored with the first checkpoint, which is cheaper.
expected<void> workflow_run::start_run() {
  if (!run_id_.empty())
    return {};
  const auto id = job_.job().shared_id();
  const value proposed{new_run_id()};
  return environment_.with_connection([&](connection& database) {
    return store(database)
      .start_runs({&id, 1}, {&proposed, 1})
      .and_then([this](std::vector<std::string> actual) -> expected<void> {
        run_id_ = std::move(actual.front());
        if (run_id_.empty())
          return refuse(errc::interrupted, "the job was deleted");
        return {};
      });
  });
}

std::string workflow_run::idempotency_key() {
  if (!is_in_step_)
    throw std::logic_error{"call idempotency_key() inside a step's function"};
  if (const auto started = start_run(); !started)
    throw std::runtime_error{"the idempotency key cannot be stored: "
                             + started.error().message()};
  return run_id_ + "-" + hash_step_name(awaited_->name);
}

} // namespace inbox
