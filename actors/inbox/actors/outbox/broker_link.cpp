#include "inbox/actors/outbox/broker_link.hpp"

#include <algorithm>
#include <utility>

#include "inbox/delivery/argument.hpp"

namespace inbox::actors {

namespace {

constexpr duration retry_warning_interval = 1min;

} // namespace

void broker_link::send(std::span<const outgoing> batch,
                       const std::stop_token& stop, const observer& owner) {
  const std::stop_callback wake{stop, [this] {
                                  const std::scoped_lock lock{mutex_};
                                  changed_.notify_all();
                                }};
  std::unique_lock lock{mutex_};
  const auto id = policy_.add(batch, instant::clock::now(), owner.max_hanging);
  while (!stop.stop_requested()) {
    const auto first = batch.size() - id->unsent.size();
    const auto step = policy_.next(id, instant::clock::now());
    if (step.wait_until) {
      changed_.wait_until(lock, *step.wait_until);
      continue;
    }
    const auto count = step.skip ? 1 : step.send.size();
    const auto overdue_at = policy_.overdue_at(instant::clock::now());
    if (count == 0 || !owner.on_start(first, count, overdue_at))
      break;
    changed_.notify_all();
    lock.unlock();
    if (step.skip)
      owner.on_result(first, *step.skip, overdue_at);
    else
      send_part(id, step.send, first, stop, owner);
    lock.lock();
  }
  changed_.notify_all();
  policy_.finish(id, instant::clock::now());
}

void broker_link::send_part(send_policy::batch_id id,
                            std::span<const outgoing> part, std::size_t first,
                            const std::stop_token& stop,
                            const observer& owner) {
  std::vector<bool> is_reported(part.size());
  std::vector<send_result> results(part.size());
  auto returned = call_sink(part, stop, [&](auto at, const auto& result) {
    if (at >= part.size() || is_reported[at])
      return;
    is_reported[at] = true;
    std::unique_lock lock{mutex_};
    policy_.on_result(id, at, results[at] = result, instant::clock::now());
    const auto overdue_at = id->in_flight->overdue_at;
    lock.unlock();
    owner.on_result(first + at, results[at], overdue_at);
  });
  if (std::ranges::any_of(returned, &send_result::is_login_refused))
    logins_.record_refusal(instant::clock::now());
  else
    logins_.record_success();
  std::unique_lock lock{mutex_};
  const auto now = instant::clock::now();
  for (const bool failures : {false, true})
    for (std::size_t at = 0; at < part.size(); ++at)
      if (!is_reported[at] && lacks_verdict(returned[at]) == failures)
        policy_.on_result(id, at, results[at] = returned[at], now);
  policy_.on_call_end(id, now);
  changed_.notify_all();
  if (!stop.stop_requested()) {
    report_outage(results);
    warn_of_retry(part, results);
  }
  lock.unlock();
  for (std::size_t at = 0; at < part.size(); ++at)
    if (!is_reported[at])
      owner.on_result(first + at, results[at], instant::max());
}

bool broker_link::is_available() const {
  const std::scoped_lock lock{mutex_};
  return !policy_.is_blocking(instant::clock::now());
}

bool broker_link::hangs(const outgoing& message) const {
  const std::scoped_lock lock{mutex_};
  return policy_.hangs(message);
}

/// A custom sink may throw, or return too few results.
std::vector<send_result>
broker_link::call_sink(std::span<const outgoing> batch,
                       const std::stop_token& stop,
                       const streaming_sink::result_callback& on_result) const {
  send_result failed{.reason = "the sink did not return one result for each "
                               "message"};
  try {
    auto results = is_streaming() ? streaming_->stream(batch, stop, on_result)
                                  : sink_->send(batch, stop);
    if (results.size() == batch.size())
      return results;
  } catch (...) {
    failed.reason = inbox::detail::exception_failure(errc::handler_failed,
                                                     "the sink threw: ")
                      .message();
  }
  std::vector results(batch.size(), failed);
  return results;
}

void broker_link::report_outage(std::span<const send_result> results) {
  const auto cause = std::ranges::find_if(results, lacks_verdict);
  if (policy_.is_outage() && cause != results.end()
      && !std::exchange(has_logged_outage_, true))
    log(log_level::warning,
        "cannot publish the outbox's messages; they remain in their table",
        &*cause);
  if (!policy_.is_outage() && std::exchange(has_logged_outage_, false))
    log(log_level::info, "the outbox's destination is available again",
        nullptr);
}

void broker_link::warn_of_retry(std::span<const outgoing> batch,
                                std::span<const send_result> results) {
  const auto failed = std::ranges::find_if(results, [&](const auto& result) {
    if (!lacks_verdict(result) || policy_.is_outage())
      return result.status == send_status::retry_later;
    return result.status == send_status::unknown
           || policy_.keeps_failing(batch[&result - results.data()]);
  });
  if (!log_ || failed == results.end()
      || clock_() < next_retry_warning_[failed->status])
    return;
  next_retry_warning_[failed->status] = clock_() + retry_warning_interval;
  const auto& message = batch[failed - results.begin()];
  log_({.level = log_level::warning,
        .text = "a message was not accepted, and will be retried",
        .fields = {{"to", sink_->description()},
                   {"error", failed->reason},
                   {"key", message.partition_key.value_or("")}}});
}

void broker_link::log(log_level level, const char* text,
                      const send_result* cause) const {
  if (!log_)
    return;
  log_entry entry{
    .level = level, .text = text, .fields = {{"to", sink_->description()}}};
  if (cause)
    entry.fields.emplace_back("error", cause->reason);
  log_(entry);
}

} // namespace inbox::actors
