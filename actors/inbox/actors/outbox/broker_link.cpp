#include "inbox/actors/outbox/broker_link.hpp"

#include <algorithm>

#include "inbox/delivery/argument.hpp"

namespace inbox::actors {

namespace {

constexpr duration retry_warning_interval = 1min;

} // namespace

std::vector<send_result> broker_link::send(std::span<const outgoing> batch,
                                           const std::stop_token& stop) {
  const std::stop_callback wake{stop, [this] {
                                  const std::scoped_lock lock{mutex_};
                                  changed_.notify_all();
                                }};
  std::unique_lock lock{mutex_};
  const auto id = policy_.add(batch, instant::clock::now());
  while (!stop.stop_requested()) {
    const auto step = policy_.next(id, instant::clock::now());
    if (step.wait_until) {
      changed_.wait_until(lock, *step.wait_until);
      continue;
    }
    if (step.send.empty())
      break;
    changed_.notify_all();
    lock.unlock();
    const auto results = call_sink(step.send, stop);
    if (std::ranges::any_of(results, &send_result::is_login_refused))
      logins_.record_refusal(instant::clock::now());
    else
      logins_.record_success();
    lock.lock();
    const bool was_outage = policy_.is_outage();
    policy_.on_results(id, results, instant::clock::now());
    changed_.notify_all();
    if (!stop.stop_requested()) {
      report(was_outage, results);
      warn_of_retry(step.send, results);
    }
  }
  changed_.notify_all();
  return policy_.finish(id, instant::clock::now());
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
                       const std::stop_token& stop) const {
  send_result failed{.reason = "the sink did not return one result for each "
                               "message"};
  try {
    if (auto results = sink_->send(batch, stop); results.size() == batch.size())
      return results;
  } catch (...) {
    failed.reason = inbox::detail::exception_failure(errc::handler_failed,
                                                     "the sink threw: ")
                      .message();
  }
  std::vector results(batch.size(), failed);
  return results;
}

void broker_link::report(bool was_outage,
                         std::span<const send_result> results) {
  if (!was_outage && policy_.is_outage())
    log(log_level::warning,
        "cannot publish the outbox's messages; they remain in their table",
        &*std::ranges::find_if(results, lacks_verdict));
  if (was_outage && !policy_.is_outage())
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
  if (!log_ || failed == results.end() || clock_() < next_retry_warning_)
    return;
  next_retry_warning_ = clock_() + retry_warning_interval;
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
  if (cause)
    log_({.level = level,
          .text = text,
          .fields = {{"to", sink_->description()}, {"error", cause->reason}}});
  else
    log_(
      {.level = level, .text = text, .fields = {{"to", sink_->description()}}});
}

} // namespace inbox::actors
