#pragma once

#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/actors/service/end.hpp"
#include "inbox/actors/service_settings.hpp"
#include "inbox/statements/added_signal.hpp"

namespace inbox::actors {

/// What all parts of a service share.
struct service_context {
  caf::actor_system& system;
  service_settings settings; ///< its log sink neither blocks nor throws
  std::shared_ptr<service_end> end;
  failure_sink on_death; ///< an actor died, which ends the service
  std::shared_ptr<added_signal> added = std::make_shared<added_signal>();

  /// Runs a step of the start that needs the database. With
  /// `wait_for_database`, repeats it until an outage is over.
  /// @pre the step is safe to repeat, even if its outcome was unknown.
  template <class Step>
  auto when_reachable(Step step) const {
    const auto is_outage = [](errc code) {
      return code == errc::connect || code == errc::connection_lost
             || code == errc::outcome_unknown;
    };
    while (true) {
      auto result = step();
      if (result || !settings.wait_for_database
          || !is_outage(result.error().code())
          || end->wait(std::chrono::milliseconds{500}))
        return result;
    }
  }
};

/// Connections that a part may have open at once.
struct connection_use {
  std::uint32_t count = 0;
  std::string purpose; ///< follows the count in a message: "of the pool"
};

/// One part of a service. Parts start in order, and drain and stop in reverse
/// order, all on the thread that starts and stops the service. `drain` and
/// `stop` are also called for a part that has not started.
class service_part {
public:
  virtual ~service_part() = default;

  /// Refuses what is declared wrongly. No I/O; may be called again.
  virtual expected<void> check() { return {}; }
  /// What counts towards `connection_limit`.
  virtual std::vector<connection_use> connections() const { return {}; }
  /// Called at most once.
  virtual expected<void> start() = 0;
  /// Begins no new work. Returns at once.
  virtual void drain() {}
  /// Handlers have ended or were abandoned: releases actors and connections.
  virtual void stop() {}
};

} // namespace inbox::actors
