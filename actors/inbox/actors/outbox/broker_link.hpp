#pragma once

#include <mutex>

#include "inbox/actors/outbox.hpp"
#include "inbox/actors/outbox/failing_messages.hpp"
#include "inbox/actors/outbox/outage_gate.hpp"
#include "inbox/actors/outbox/send_window.hpp"

namespace inbox::actors {

/// A sink and the state of its outages, shared by all relays that send to it.
/// Thread-safe.
class broker_link {
public:
  broker_link(shared_sink target, const outbox_settings& settings,
              outage_gate::partial_failure policy)
    : sink_{std::move(target)},
      log_{settings.log},
      clock_{settings.clock},
      tracks_failures_{policy == outage_gate::partial_failure::no_outage},
      gate_{policy},
      window_{sink_->timeout()} {}

  /// Sends the batch in as many parts as the window asks for, and begins none
  /// after a few seconds or after an outage.
  /// @returns a result for each of the first messages; the rest was not sent.
  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token& stop);

  bool is_available() const;

private:
  struct turn {
    outage_gate::ticket ticket;
    send_window::part part;
  };

  std::optional<turn> wait_for_turn(std::span<const outgoing> batch,
                                    instant until, const std::stop_token& stop);
  std::vector<send_result> send_first(std::size_t count,
                                      std::span<const outgoing> batch,
                                      instant until,
                                      const std::stop_token& stop) const;
  std::vector<send_result> call_sink(std::span<const outgoing> batch,
                                     const std::stop_token& stop) const;
  void report(outage_gate::change change, std::span<const send_result> results);
  void warn_of_retry(std::span<const outgoing> batch,
                     std::span<const send_result> results, bool is_at_fault);
  void log(log_level level, const char* text, const send_result* cause) const;

  shared_sink sink_;
  log_sink log_;
  clock_source clock_;
  bool tracks_failures_;
  mutable std::mutex mutex_; ///< guards the members below
  outage_gate gate_;
  send_window window_;
  /// The call that waits for room. Otherwise a large message might never fit.
  const void* first_in_line_ = nullptr;
  failing_messages failing_;
  std::size_t untried_waiting_ = 0; ///< batches with a message that is new
  time_point next_retry_warning_;
};

} // namespace inbox::actors
