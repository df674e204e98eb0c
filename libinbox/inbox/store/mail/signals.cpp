#include "inbox/store/mail/signals.hpp"

#include "inbox/statements/added_signal.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/caller_mail.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/step_sends.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

/// Whatever the result was: claims skip the job until this transaction ends.
expected<void> notify_queue(const signal_statements& tables,
                            const job_signal& signal) {
  if (!traits_of(tables.sql()).has_notifications)
    return {};
  return announcement_of(tables.sql(), tables.queue.description,
                         groups_of_signal(tables.queue, signal))
    .and_then([&](const announcement& what) {
      return tables.transaction.run(what.text, what.values);
    })
    .transform([](const auto&) {});
}

} // namespace

std::set<std::string> groups_of_signal(const subscription& queue,
                                       const job_signal& signal) {
  if (store::is_for_actor(queue, signal))
    return {queue.group(), std::string{signals_queue}};
  return {queue.group()};
}

/// A step reads at READ COMMITTED, but locks no receiver until it has returned.
expected<signal_result> write_signal(const signal_transaction& transaction,
                                     const subscription& queue,
                                     const job_signal& signal, time_point now) {
  auto sender = transaction;
  const signal_statements tables{.transaction = sender, .queue = queue};
  store::signal_keeper keep;
  if (auto* step = store::step_sends::of(sender)) {
    sender.locking_clause = sender.sees_present = {};
    keep = [&, step](const value& job, const std::string& run_id) {
      return step->add(tables, signal, job, run_id);
    };
  }
  return check_signal(queue.description, signal)
    .and_then([&] { return store::send_as_caller(tables, signal, now, keep); })
    .and_then([&](signal_result result) {
      expected_jobs().notify({.to = queue.description.name(),
                              .groups = groups_of_signal(queue, signal)});
      return (signal.notify ? notify_queue(tables, signal) : expected<void>{})
        .transform([result] { return result; });
    })
    .transform_error(naming(queue));
}

expected<signal_result> commit_signal(connection& database, const dialect& sql,
                                      const subscription& queue,
                                      const job_signal& signal, time_point now,
                                      const std::function<void()>& wake,
                                      duration timeout) {
  store::batched_signal sent{
    .queue = &queue, .signal = &signal, .trace = trace_scope::copy()};
  const auto send = [&] {
    return store::send_signals(database, sql, {&sent, 1}, now, /*waits=*/true);
  };
  const auto commit = [&] {
    if (timeout > 24h)
      return store::transact_pipelined(database, send);
    return store::transact_without_waiting(database, send, timeout);
  };
  auto done = store::repeat_after_conflict(commit);
  sent.goes_alone = !done && done.error().is_refusal(); // maybe of other mail
  if (sent.goes_alone)
    done = store::repeat_after_conflict(commit);
  if (done && sent.wakes && wake)
    wake();
  return done.and_then([&sent] { return sent.result; });
}

} // namespace inbox
