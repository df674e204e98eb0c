#pragma once

#include <condition_variable>
#include <mutex>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/outbox/send_policy.hpp"
#include "inbox/values/login_refusals.hpp"

namespace inbox::actors {

/// Carries out a `send_policy` on a sink, for all relays that send to it.
/// Thread-safe.
class broker_link {
public:
  broker_link(shared_sink target, const outbox_settings& settings,
              bool stops_at_outage)
    : sink_{std::move(target)},
      log_{settings.log},
      clock_{settings.clock},
      policy_{
        {.timeout = sink_->timeout(), .stops_at_outage = stops_at_outage}} {}

  /// Sends the batch in as many parts as the window asks for, and begins none
  /// after a few seconds or after an outage.
  /// @returns a result for each of the first messages; the rest was not sent.
  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token& stop);

  bool is_available() const;

  duration logins_refused_for() const {
    return logins_.refused_for(instant::clock::now());
  }

  /// Whether the message is likely to keep its batch waiting again.
  bool hangs(const outgoing& message) const;

private:
  std::vector<send_result> call_sink(std::span<const outgoing> batch,
                                     const std::stop_token& stop) const;
  void report(bool was_outage, std::span<const send_result> results);
  void warn_of_retry(std::span<const outgoing> batch,
                     std::span<const send_result> results);
  void log(log_level level, const char* text, const send_result* cause) const;

  shared_sink sink_;
  log_sink log_;
  clock_source clock_;
  login_refusals logins_;
  mutable std::mutex mutex_; ///< guards the members below
  std::condition_variable changed_;
  send_policy policy_;
  time_point next_retry_warning_;
};

} // namespace inbox::actors
