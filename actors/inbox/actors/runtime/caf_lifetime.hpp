#pragma once

// What differs between versions of CAF in how actors end. Not installed.

#include <caf/actor_registry.hpp>
#include <caf/event_based_actor.hpp>

#include "inbox/actors/caf.hpp"

namespace inbox::actors {

/// One of CAF's own actors, which ends when the system shuts down and before
/// its scheduler stops. After CAF 1.1, null in a system without a middleman.
inline caf::strong_actor_ptr shutdown_sentinel(caf::actor_system& system) {
#if CAF_MAJOR_VERSION > 0
  return system.registry().get("ConfigServ");
#else
  return system.config_serv();
#endif
}

/// Keeps a `caf::error` that arrives as a plain message from ending the actor.
/// @returns a handler that the actor's behavior must include.
inline auto ignore_errors([[maybe_unused]] caf::event_based_actor* self) {
#if CAF_MAJOR_VERSION == 0
  self->set_error_handler([](caf::scheduled_actor*, caf::error&) {});
#endif
  return [](const caf::error&) {};
}

/// Ends an actor before it reads the ordinary messages in its mailbox.
inline void stop_before_mail(const caf::actor& actor) {
  caf::exit_msg exit{.source = caf::actor_addr{},
                     .reason = caf::exit_reason::user_shutdown};
#if CAF_MAJOR_VERSION > 0
  caf::anon_mail(std::move(exit)).urgent().send(actor);
#else
  caf::anon_send<caf::message_priority::high>(actor, std::move(exit));
#endif
}

/// The name of the middleman's broker that owns its connections.
inline auto basp_broker_name() {
#if CAF_MAJOR_VERSION > 0
  return std::string{"BASP"};
#else
  return caf::atom("BASP");
#endif
}

} // namespace inbox::actors
