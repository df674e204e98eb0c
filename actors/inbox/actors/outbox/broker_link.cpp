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
  const auto until = instant::clock::now() + longest_turn_wait;
  std::vector<send_result> all;
  while (all.size() < batch.size()) {
    const auto mine = wait_for_turn(batch.subspan(all.size()), until, stop);
    if (!mine)
      break;
    const auto rest = batch.subspan(all.size());
    const auto begun = instant::clock::now();
    const auto results = send_first(mine->part.count, rest, until, stop);
    const auto part = rest.first(results.size());
    all.insert(all.end(), results.begin(), results.end());
    const std::scoped_lock lock{mutex_};
    window_.on_answered(
      mine->part, results,
      std::chrono::ceil<duration>(instant::clock::now() - begun));
    const bool is_at_fault = failing_.are_at_fault(part);
    const auto change = gate_.leave(mine->ticket, results, clock_(),
                                    is_at_fault);
    if (tracks_failures_)
      failing_.record(part, results);
    if (!stop.stop_requested()) {
      report(change, results);
      warn_of_retry(part, results, is_at_fault && !gate_.is_outage());
    }
    if (gate_.is_outage())
      break;
  }
  return all;
}

/// If those are refused quickly, the rest follows. It may have healthy
/// messages, and a probe must get past a whole batch of failing ones.
std::vector<send_result>
broker_link::send_first(std::size_t count, std::span<const outgoing> batch,
                        instant until, const std::stop_token& stop) const {
  auto results = call_sink(batch.first(count), stop);
  const auto is_refused = [](const send_result& result) {
    return result.status == send_status::unavailable;
  };
  if (count < batch.size() && instant::clock::now() < until
      && std::ranges::all_of(results, is_refused))
    std::ranges::move(call_sink(batch.subspan(count), stop),
                      std::back_inserter(results));
  return results;
}

bool broker_link::is_available() const {
  const std::scoped_lock lock{mutex_};
  return !gate_.is_blocking(clock_());
}

/// A message that has not failed yet is the better probe, so it goes first.
std::optional<broker_link::turn>
broker_link::wait_for_turn(std::span<const outgoing> batch, instant until,
                           const std::stop_token& stop) {
  std::optional<turn> mine;
  std::unique_lock lock{mutex_};
  const std::size_t untried = failing_.have_failed(batch) ? 0 : 1;
  untried_waiting_ += untried;
  while (instant::clock::now() < until && !stop.stop_requested()) {
    const auto part = window_.fit(batch);
    if (!first_in_line_ || first_in_line_ == &mine)
      first_in_line_ = part.count == 0 ? &mine : nullptr;
    if (!first_in_line_ && (untried > 0 || untried_waiting_ == 0))
      if (const auto ticket = gate_.enter(clock_())) {
        window_.on_sent(part);
        mine = turn{.ticket = *ticket, .part = part};
        break;
      }
    lock.unlock();
    pass_time(turn_poll_interval, stop);
    lock.lock();
  }
  untried_waiting_ -= untried;
  if (first_in_line_ == &mine)
    first_in_line_ = nullptr;
  return mine;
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
}

void broker_link::warn_of_retry(std::span<const outgoing> batch,
                                std::span<const send_result> results,
                                bool is_at_fault) {
  const bool is_outage = gate_.is_outage();
  const auto failed = std::ranges::find_if(results, [=](const auto& result) {
    return result.status == send_status::retry_later
           || (is_at_fault && result.status == send_status::unavailable)
           || (result.status == send_status::unknown && !is_outage);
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
