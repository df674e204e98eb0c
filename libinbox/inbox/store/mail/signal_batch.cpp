#include "inbox/store/mail/signal_batch.hpp"

#include <algorithm>

#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/earlier_mail.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/mail/mail_send.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

/// Sends the signals of one queue. `write_signal` takes the rare cases.
class queue_sender {
public:
  queue_sender(const executor& tables, time_point now, bool waits)
    : tables_(tables),
      queue_(*tables.of.queue),
      now_{now},
      waits_{waits},
      receivers_{tables, now, waits} {}

  expected<void> send(std::span<batched_signal* const> signals) {
    if (!is_standard_table(queue_.description))
      return send_in_order(signals).map_error(naming(queue_));
    earlier_mail earlier{tables_, now_};
    return earlier.look(signals)
      .and_then([&] { return lock_or_start(signals); })
      .and_then([&] { return earlier.merge(signals, receivers_); })
      .and_then([this](const auto& order) { return send_in_order(order); })
      .and_then([&earlier] { return earlier.finish(); })
      .map_error(naming(queue_));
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
          && signal.start && is_utf8(*signal.start) && next->trace.empty())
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
             [&] { return read_replies(tables_, requests, 0).map(remove); })
      .map([](const auto&) {});
  }

  expected<void> add(batched_signal& next) {
    auto* job = receivers_.find(*next.signal);
    if (job) {
      next.job = job->id;
      next.wakes = job->is_due;
    }
    const bool is_held = job && job->is_held;
    if ((job && !is_held && !waits_)
        || skipped_.contains(address_of(*next.signal))) {
      next.result = refuse(errc::busy, "another transaction locks the job");
      return {};
    }
    if (!is_held || !next.signal->is_message
        || (!next.trace.empty() && !job->has_trace))
      return flush().and_then([&] { return send_alone(next); });
    mail_[job].push_back(&next);
    return {};
  }

  expected<void> flush() {
    const auto mail = std::exchange(mail_, {});
    auto done = add_messages(tables_, mail, now_);
    for (const auto& [job, messages] : mail)
      for (auto* message : messages)
        if (done && message->result == signal_result::duplicate)
          done = check_duplicate(*job, *message);
    return done;
  }

  expected<void> check_duplicate(const signal_receiver& job,
                                 batched_signal& message) const {
    const auto transaction = signals_on(tables_.database, tables_.sql);
    message.result = judge_duplicate(
      {.transaction = transaction, .queue = queue_}, job.run_id,
      *message.signal);
    if (message.result || is_key_clash(message.result.error()))
      return {};
    return tl::make_unexpected(message.result.error());
  }

  expected<void> send_alone(batched_signal& next) {
    const auto write_it = [&] {
      const trace_scope trace{[&next] { return next.trace; }};
      auto transaction = signals_on(tables_.database, tables_.sql);
      transaction.has_mail_order = true;
      next.result = write_signal(transaction, queue_, *next.signal, now_);
      next.wakes |= next.result == signal_result::delivered;
      return next.result.map([](signal_result) {});
    };
    if (waits_ && !next.is_moved)
      return write_it();
    return in_savepoint(tables_.database, write_it).map([&](const auto&) {
      if (next.is_skipped())
        skipped_.insert(address_of(*next.signal));
    });
  }

  executor tables_;
  const subscription& queue_;
  time_point now_;
  bool waits_;
  signal_receivers receivers_;
  mail_by_receiver mail_;
  std::set<std::string> skipped_;
};

/// @returns whether the signal is valid. Otherwise its result says why not.
bool reset_and_check(batched_signal& next) {
  next.wakes = next.was_routed = false;
  next.result = check_signal(next.queue->description, *next.signal)
                  .map([] { return signal_result::stored; })
                  .map_error(naming(*next.queue));
  return next.result.has_value();
}

} // namespace

expected<void> send_signals(connection& database, const dialect& sql,
                            std::span<batched_signal> signals, time_point now) {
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
    done = queue_sender{{database, sql, queue}, now, false}.send({first, last});
    first = last;
  }
  return done;
}

expected<void> send_waiting(connection& database, const dialect& sql,
                            batched_signal& signal, time_point now) {
  if (!reset_and_check(signal))
    return {};
  return queue_sender{{database, sql, *signal.queue}, now, true}.send(
    std::array{&signal});
}

} // namespace inbox::store
