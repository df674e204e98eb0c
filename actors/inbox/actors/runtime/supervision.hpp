#pragma once

#include <functional>
#include <string>

#include <caf/exit_reason.hpp>

#include "inbox/actors/caf.hpp"
#include "inbox/values/error.hpp"

namespace inbox::actors {

/// Receives the reason why a part of a service cannot go on. Called on any
/// thread; must not block.
using failure_sink = std::function<void(const failure&)>;

/// Reports it when an actor dies, that is, ends by an exception or is killed.
/// @param name what the report calls the actor, such as "settler".
template <class Actor>
void monitor_actor(const Actor& actor, std::string name, failure_sink report) {
  if (!report)
    return;
  caf::actor_cast<caf::abstract_actor*>(actor)->attach_functor(
    [system = &actor.home_system(), name = std::move(name),
     report = std::move(report)](const caf::error& reason) {
      if (reason == caf::none || reason == caf::exit_reason::normal
          || reason == caf::exit_reason::user_shutdown
          || reason == caf::exit_reason::unreachable)
        return;
      report(failure{errc::internal, "the " + name + " actor died ("
                                       + render(*system, reason)
                                       + "); restart the service"});
    });
}

/// Ends an actor on purpose, which `monitor_actor` does not report.
template <class Actor>
void stop_actor(const Actor& actor) {
  if (actor)
    caf::anon_send_exit(actor, caf::exit_reason::user_shutdown);
}

/// An actor system that runs all event-based actors on one thread.
class private_system {
public:
  private_system() : system_{configure(config_)} {}

  caf::actor_system& get() noexcept { return system_; }

private:
  /// Work sharing makes round trips to detached actors several times faster
  /// than the default policy, whose threads poll for work after each run.
  static caf::actor_system_config& configure(caf::actor_system_config& config) {
    make_service_messages_known();
    share_one_thread(config);
    return config;
  }

  caf::actor_system_config config_;
  caf::actor_system system_;
};

} // namespace inbox::actors
