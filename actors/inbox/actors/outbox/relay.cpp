#include "inbox/actors/outbox/relay.hpp"

#include <algorithm>

#include "inbox/actors/outbox/broker_link.hpp"
#include "inbox/actors/outbox/publisher_sink.hpp"
#include "inbox/actors/outbox/record_message.hpp"
#include "inbox/actors/outbox/resend_policy.hpp"
#include "inbox/actors/workers/batch_workers.hpp"
#include "inbox/decisions/postponed.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/values/fault_point.hpp"

namespace inbox::actors {

namespace {

/// The waits of a message for which a sink returns `retry_later`.
constexpr backoff message_backoff{.first = 1s, .cap = 5min, .jitter = 0};

/// Forgetting bounds the memory, and delays one batch for each hanging record.
constexpr std::size_t most_hanging_records = 10'000;

failure_policy policy_of(unsent how) {
  switch (how) {
    case unsent::fail: return fail_fast;
    case unsent::set_aside: return keep_row;
    case unsent::skip: break;
  }
  return {failure_policy::kind::skip, {}, {}};
}

handled not_sent() {
  return refuse(errc::not_started, "cannot publish messages");
}

/// Moves a record behind the others, at no attempt. It would otherwise be in
/// every batch, and a batch of such records would look like a lasting outage.
handled postpone(const delivery& record, const send_result& result) {
  if (!record.of().description.has(column_role::retry_after))
    return std::unexpected(postponed(result.reason, result.retry_after));
  return snooze(result.retry_after, result.reason);
}

/// A table without due times cannot store the wait. The record then waits in
/// this process, by the policy for `errc::busy` or as long as the broker asks.
handled retry_record(const delivery& record, const send_result& result,
                     const outbox_settings& how) {
  if (!record.of().description.has(column_role::retry_after))
    return std::unexpected(
      with_wait({errc::busy, result.reason}, result.retry_after));
  const auto wait = how.sink
                      ? message_backoff.delay(record.attempt().value_or(1), 0)
                      : wait_for_handler(how.resend_after, record.attempt());
  return retry_after(std::max(wait, result.retry_after), result.reason);
}

} // namespace

std::vector<handled>
relay::send(std::span<const std::shared_ptr<const delivery>> records,
            const std::stop_token& stop) {
  std::vector<handled> answers(records.size(), handled{ack()});
  std::vector<outgoing> batch;
  std::vector<std::size_t> places;
  std::vector<const delivery*> ready;
  batch.reserve(records.size());
  for (std::size_t at = 0; at < records.size(); ++at) {
    auto message = relayed_message(*records[at], settings_);
    if (!message) {
      answers[at] = std::unexpected(message.error());
    } else if (settings_.sink && message->delay > duration::zero()
               && records[at]->of().description.has(column_role::retry_after)) {
      answers[at] = snooze(message->delay); // brokers have no delays
    } else {
      batch.push_back(std::move(*message));
      places.push_back(at);
      ready.push_back(records[at].get());
    }
  }
  if (batch.empty())
    return answers;
  auto sent = send_messages(ready, batch, stop);
  fault_point("relayed");
  for (std::size_t at = 0; at < places.size(); ++at)
    answers[places[at]] = std::move(sent[at]);
  return answers;
}

std::vector<handled>
relay::send_messages(std::span<const delivery* const> records,
                     std::span<const outgoing> messages,
                     const std::stop_token& stop) {
  auto* const progress = link_->is_streaming() ? running_batch::here()
                                               : nullptr;
  std::vector<handled> answers;
  std::optional<send_result> last_failure;
  std::uint64_t failures = 0;
  const auto on_start = [&](auto first, auto count, instant overdue_at) {
    if (progress && !progress->start(records.subspan(first, count), overdue_at))
      return false;
    answers.resize(first + count, ack());
    return true;
  };
  const auto on_result = [&](auto at, const auto& result, instant overdue_at) {
    // A publisher's records stay in place, which keeps their order.
    if (lacks_verdict(result) && settings_.sink && !stop.stop_requested()) {
      ++failures;
      answers[at] = postpone(*records[at], last_failure.emplace(result));
      if (link_->hangs(messages[at]))
        isolate(*records[at]);
    } else {
      answers[at] = settle(*records[at], result);
    }
    if (progress)
      progress->answer(*records[at], answers[at], overdue_at);
  };
  link_->send(messages, stop,
              {.on_start = on_start,
               .on_result = on_result,
               .max_hanging = progress ? batch_workers::spare_threads / 2 : 1});
  const bool is_sink_up = failures < answers.size() || link_->is_available();
  retried_ += is_sink_up ? failures : 0;
  // Without due times, claims get past only a whole batch.
  const auto& record = *records.front();
  const bool moves_all = last_failure && !is_sink_up
                         && !record.of().description.has(
                           column_role::retry_after);
  answers.resize(records.size(),
                 moves_all ? postpone(record, *last_failure) : not_sent());
  return answers;
}

handled relay::settle(const delivery& record, const send_result& result) {
  switch (result.status) {
    case send_status::confirmed:
      ++confirmed_;
      if (settings_.when == processed::when_sent)
        return ack();
      return retry_after(
        wait_for_handler(settings_.resend_after, record.attempt()));
    case send_status::retry_later:
      ++retried_;
      return retry_record(record, result, settings_);
    case send_status::rejected:
      ++rejected_;
      return refuse(errc::handler_failed,
                    "the message was rejected: " + result.reason);
    case send_status::unavailable:
    case send_status::unknown: break;
  }
  return not_sent();
}

void relay::isolate(const delivery& record) {
  const std::scoped_lock lock{mutex_};
  if (hanging_.size() >= most_hanging_records)
    hanging_.clear();
  hanging_.insert(value::copy_of(record.id()));
}

bool relay::hangs(const delivery& record) const {
  const std::scoped_lock lock{mutex_};
  return !hanging_.empty() && hanging_.contains(value::copy_of(record.id()));
}

relay_snapshot relay::snapshot() const {
  return {.name = name_,
          .is_available = link_->is_available(),
          .confirmed = confirmed_,
          .retried = retried_,
          .rejected = rejected_,
          .logins_refused_for = link_->logins_refused_for()};
}

std::shared_ptr<broker_link> link_to_sink(const outbox_settings& how) {
  return std::make_shared<broker_link>(how.sink, how,
                                       /*stops_at_outage=*/false);
}

std::shared_ptr<broker_link> link_to_publisher(publisher to,
                                               const outbox_settings& how) {
  // Routes are called in order, so a failure is the latest news of a batch.
  return std::make_shared<broker_link>(
    std::make_shared<publisher_sink>(std::move(to)), how,
    /*stops_at_outage=*/true);
}

batch_handler handler_of(std::shared_ptr<relay> sender) {
  return {.call =
            [sender](auto records, const auto& signal) {
              return sender->send(records, signal->token());
            },
          .runs_alone =
            [sender](const delivery& record) { return sender->hangs(record); }};
}

relay_queue relay_factory::make(subscription records,
                                const outbox_settings& how, publisher routes) {
  // Each name may have a route of its own, and so has its own outages.
  auto& link = links_[how.sink];
  if (!link || !how.sink)
    link = how.sink ? link_to_sink(how)
                    : link_to_publisher(std::move(routes), how);
  const auto sender = std::make_shared<relay>(records.name, link, how);
  records.settings = relayed(records.description, how);
  records.ended_by_others = how.when == processed::when_handled;
  records.description = records.description.with_deferred_payloads();
  return {.queue = std::move(records),
          .handler = handler_of(sender),
          .snapshot = [sender] { return sender->snapshot(); }};
}

bool relays_in_order(const table& records, const outbox_settings& how,
                     bool has_sink) {
  return how.relaying.ordered.value_or(
    can_keep_order(records) && how.when == processed::when_sent
    && (has_sink || is_standard_outbox(records)));
}

subscription_settings relayed(const table& records,
                              const outbox_settings& how) {
  const auto& options = how.relaying;
  subscription_settings s;
  s.workers = options.workers.value_or(how.sink ? default_sink_workers : 1);
  s.batch = options.batch;
  // One worker claims nothing ahead, and so keeps a publisher's order.
  s.prefetch = s.workers == 1 ? s.batch : 2 * s.workers * s.batch;
  s.ordered_by_key = relays_in_order(records, how, how.sink != nullptr);
  s.poll_interval = options.poll_interval;
  s.lease = options.lease;
  s.timeout = duration::zero(); // a sink has its own
  s.on_decode_failure = s.on_failure = policy_of(
    resend_policy{how}.on_rejection());
  s.on_error = {on(errc::busy, retry_by(message_backoff))};
  return s;
}

expected<outgoing> relayed_message(const delivery& record,
                                   const outbox_settings& how) {
  auto headers = record.headers();
  if (!headers)
    return refuse(errc::undecodable, headers.error().message());
  auto message = message_from({.outbox = record.of(),
                               .columns = record.columns(),
                               .id = record.id(),
                               .headers = std::move(*headers)},
                              how.relaying.source, how.clock());
  if (how.when == processed::when_handled)
    add_record_check(message, record.of().description);
  address_message(message, record.of().description, record.columns(),
                  how.relaying);
  return message;
}

duration wait_for_handler(duration resend_after,
                          const std::optional<std::uint64_t>& attempt) {
  return backoff{.first = resend_after,
                 .cap = std::max<duration>(resend_after, 1h),
                 .jitter = 0}
    .delay(attempt.value_or(1), 0);
}

expected<void> check_relay(const subscription& of, const outbox_settings& how) {
  if (how.when == processed::when_sent
      || of.description.has(column_role::retry_after))
    return {};
  return std::unexpected(failure{
    errc::declaration, "a relay must know when it last sent an unprocessed "
                       "record; give the records a retry_after column, or mark "
                       "them as processed when they are sent"}
                           .in_subscription(of.name)
                           .on_table(of.description.name().qualified()));
}

} // namespace inbox::actors
