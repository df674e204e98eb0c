#include "inbox/store/mail/signal_batch.hpp"

#include <algorithm>

#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/mail/mail_mover.hpp"
#include "inbox/store/mail/one_signal.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

/// Sends the signals of one queue. `write_to_job` takes the rare cases.
class queue_sender {
public:
  queue_sender(const executor& tables, time_point now, bool waits)
    : tables_(tables),
      queue_(*tables.of.queue),
      now_{now},
      waits_{waits},
      receivers_{tables, now, waits},
      transaction_{signals_on(tables.database, tables.sql)} {}

  expected<void> send(std::span<batched_signal* const> signals) {
    if (!is_standard_table(queue_.description))
      return send_in_order(signals).transform_error(naming(queue_));
    mail_mover earlier{tables_, now_};
    return earlier.look(signals)
      .and_then([&] { return lock_or_start(signals); })
      .and_then([&] { return earlier.merge(signals, receivers_); })
      .and_then([this](const auto& order) { return send_in_order(order); })
      .and_then([&earlier] { return earlier.finish(); })
      .transform_error(naming(queue_));
  }

private:
  expected<void> send_in_order(std::span<batched_signal* const> signals) {
    expected<void> done;
    for (auto next = signals.begin(); done && next != signals.end(); ++next)
      done = add(**next);
    return done.and_then([this] { return flush(); });
  }

  static std::string address_of(const job_signal& signal) {
    return signal.key ? "key " + *signal.key : id_text(signal.job);
  }

  expected<void> lock_or_start(std::span<batched_signal* const> signals) {
    std::vector<const job_signal*> all;
    for (const auto* next : signals)
      all.push_back(next->signal);
    if (auto locked = receivers_.lock(all); !locked || waits_)
      return locked;
    std::set<std::string> missing;
    std::vector<const job_signal*> starts;
    for (const auto* next : signals)
      if (const auto& signal = *next->signal;
          !receivers_.find(signal) && missing.insert(address_of(signal)).second
          && signal.start && is_utf8(*signal.start) && !next->only_moves)
        starts.push_back(&signal);
    if (auto checked = remove_answered(starts); !checked || starts.empty())
      return checked;
    // After a refusal, each is started alone and gets its own result.
    return in_savepoint(tables_.database,
                        [&] { return receivers_.start(starts); })
      .and_then([&](const auto&) { return receivers_.lock(starts); });
  }

  /// A repeated request may have to start nothing. It is sent alone.
  expected<void> remove_answered(std::vector<const job_signal*>& starts) const {
    std::vector<request_address> requests;
    for (const auto* message : starts)
      if (message->message_key && !is_generated_key(*message->message_key))
        requests.push_back(
          {.actor_key = *message->key, .request_key = *message->message_key});
    if (requests.empty())
      return {};
    const auto remove = [&starts](const std::vector<stored_reply>& replies) {
      for (const auto& reply : replies)
        std::erase_if(starts, [&reply](const job_signal* message) {
          return message->key == reply.to.actor_key;
        });
    };
    return in_savepoint(
             tables_.database,
             [&] {
               return read_replies(tables_, requests, 0).transform(remove);
             })
      .transform([](const auto&) {});
  }

  expected<void> add(batched_signal& next) {
    auto* job = receivers_.find(*next.signal);
    if (job) {
      next.job = job->id;
      next.wakes = job->is_due;
    }
    if ((job && !job->is_held) || skipped_.contains(address_of(*next.signal))) {
      next.result = refuse(errc::busy, "another transaction locks the job");
      return {};
    }
    if (next.only_moves)
      return {};
    if (auto valid = check_key_age(next.signal->message_key.value_or(""));
        !valid && !next.request && !next.is_moved) {
      next.result = std::unexpected(valid.error());
      return {};
    }
    if (auto reopened = reopen_redriven(next); !reopened)
      return reopened;
    if (!job || !next.signal->is_message)
      return flush().and_then([&] { return send_alone(next); });
    mail_[job].push_back(&next);
    return {};
  }

  /// A process of 0.3.0 would take a request that has a reply for a repeat.
  expected<void> reopen_redriven(const batched_signal& next) const {
    const auto& signal = *next.signal;
    if (!next.request || !next.request->has_failed || !signal.message_key
        || !is_for_actor(queue_, signal))
      return {};
    const request_address request{.actor_key = signal.key.value_or(""),
                                  .request_key = *signal.message_key};
    return write_optional(
             tables_.database,
             [&] { return delete_undelivered_reply(tables_, request); })
      .transform([](const auto&) {});
  }

  expected<void> flush() {
    return add_messages(statements_, std::exchange(mail_, {}), now_);
  }

  expected<void> send_alone(batched_signal& next) {
    const auto write_it = [&] {
      const trace_scope trace{[&next] { return next.trace; }};
      next.result = write_to_job(statements_, *next.signal, now_)
                      .transform_error(naming(queue_));
      next.wakes |= next.result == signal_result::delivered;
      return next.result.transform([](signal_result) {});
    };
    if (waits_ && !next.is_moved)
      return write_it();
    return in_savepoint(tables_.database, write_it)
      .transform([&](const auto& error) {
        if (error && error->is_retryable())
          skipped_.insert(address_of(*next.signal));
      });
  }

  executor tables_;
  const subscription& queue_;
  time_point now_;
  bool waits_;
  signal_receivers receivers_;
  signal_transaction transaction_;
  signal_statements statements_{.transaction = transaction_, .queue = queue_};
  mail_by_receiver mail_;
  std::set<std::string> skipped_;
};

/// @returns whether the signal is valid. Otherwise its result says why not.
bool reset_and_check(batched_signal& next) {
  next.wakes = next.was_routed = false;
  next.result = check_signal(next.queue->description, *next.signal)
                  .transform([] { return signal_result::stored; })
                  .transform_error(naming(*next.queue));
  return next.result.has_value();
}

/// A refusal is about one receiver. Its mail is then only looked at, and the
/// router finds out which message has to end.
void move_for(const executor& tables, std::span<batched_signal* const> moves,
              time_point now) {
  const auto done = transact_without_waiting(tables.database, [&] {
    return queue_sender{tables, now, false}.send(moves);
  });
  if (!done && done.error().is_refusal() && !moves.front()->goes_alone) {
    moves.front()->goes_alone = moves.size() == 1;
    for (auto* const& move : moves)
      move_for(tables, {&move, 1}, now);
    return;
  }
  for (auto* move : moves)
    if (!done || !move->result)
      move->held_since = time_point{};
}

} // namespace

expected<void> send_signals(connection& database, const dialect& sql,
                            std::span<batched_signal> signals, time_point now,
                            bool waits) {
  std::vector<batched_signal*> valid;
  for (auto& next : signals)
    if (reset_and_check(next))
      valid.push_back(&next);
  expected<void> done;
  for (auto first = valid.begin(); done && first != valid.end();) {
    const auto& queue = *(*first)->queue;
    const auto last = std::stable_partition(
      first, valid.end(), [&queue](const batched_signal* next) {
        return next->queue == &queue
               || (next->queue->group() == queue.group()
                   && next->queue->description == queue.description);
      });
    done = queue_sender{{database, sql, queue}, now, waits}.send({first, last});
    first = last;
  }
  return done;
}

expected<std::vector<std::optional<time_point>>>
move_queued_mail(const executor& tables, std::span<const job_signal> receivers,
                 time_point now) {
  const auto addresses_of = [](const job_signal& receiver) {
    const auto id = receiver.job.is_null() ? receiver.key
                                           : id_text(receiver.job);
    return std::array{receiver.key.value_or(id.value_or("")), id.value_or("")};
  };
  mail_check check;
  for (const auto& receiver : receivers)
    for (const auto& address : addresses_of(receiver))
      check.add(address);
  const auto look = [&] { return check.begin(tables, now); };
  const auto done = tables.traits().pipelines_reads
                      ? transact_pipelined(tables.database, look)
                      : look();
  std::vector<batched_signal> moves(receivers.size());
  std::vector<batched_signal*> needed;
  for (auto move = moves.begin(); const auto& receiver : receivers) {
    *move = {.queue = tables.of.queue, .signal = &receiver, .only_moves = true};
    if (std::ranges::any_of(addresses_of(receiver), [&](const auto& address) {
          return check.has_mail(address);
        }))
      needed.push_back(&*move);
    ++move;
  }
  if (!done)
    return std::unexpected(done.error());
  if (!needed.empty())
    move_for(tables, needed, now);
  std::vector<std::optional<time_point>> held;
  std::ranges::transform(moves, std::back_inserter(held),
                         &batched_signal::held_since);
  return held;
}

} // namespace inbox::store
