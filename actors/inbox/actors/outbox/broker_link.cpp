#include "inbox/actors/outbox/broker_link.hpp"

#include <algorithm>

#include "inbox/actors/pass_time.hpp"
#include "inbox/delivery/argument.hpp"

namespace inbox::actors {

namespace {

/// After this a waiting worker returns its records, so that a stopping service
/// does not wait for the broker.
constexpr duration longest_turn_wait = 3s;
constexpr duration turn_poll_interval = 20ms;
constexpr duration retry_warning_interval = 1min;

} // namespace

std::vector<send_result> broker_link::send(std::span<const outgoing> batch,
                                           const std::stop_token& stop) {
  const auto ticket = wait_for_turn(stop);
  if (!ticket)
    return {};
  auto results = call_sink(batch, stop);
  const std::scoped_lock lock{mutex_};
  const auto change = gate_.leave(*ticket, results, clock_());
  if (!stop.stop_requested())
    report(change, results);
  return results;
}

bool broker_link::is_available() const {
  const std::scoped_lock lock{mutex_};
  return !gate_.is_outage();
}

std::optional<outage_gate::ticket>
broker_link::wait_for_turn(const std::stop_token& stop) {
  for (duration waited{}; waited < longest_turn_wait && !stop.stop_requested();
       waited += turn_poll_interval) {
    if (const std::scoped_lock lock{mutex_};
        const auto ticket = gate_.enter(clock_()))
      return ticket;
    pass_time(turn_poll_interval, stop);
  }
  return std::nullopt;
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

void broker_link::report(outage_gate::change change,
                         std::span<const send_result> results) {
  if (change == outage_gate::change::outage_began)
    log(log_level::warning,
        "cannot publish the outbox's messages; they remain in their table",
        gate_.find_outage(results));
  if (change == outage_gate::change::outage_ended)
    log(log_level::info, "the outbox's destination is available again",
        nullptr);
  const auto failed = std::ranges::find(results, send_status::retry_later,
                                        &send_result::status);
  if (failed == results.end() || clock_() < next_retry_warning_)
    return;
  next_retry_warning_ = clock_() + retry_warning_interval;
  log(log_level::warning, "a message was not accepted, and will be retried",
      &*failed);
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
