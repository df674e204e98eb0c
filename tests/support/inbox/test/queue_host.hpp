#pragma once

// A host's actor system that sends requests to queue actors.

#include <caf/scoped_actor.hpp>

#include "inbox/actors/queue_actor.hpp"
#include "inbox/test/shop_types.hpp"

namespace inbox::test {

/// @tparam Modules the CAF modules to load.
template <class... Modules>
struct queue_host {
  static caf::actor_system_config& prepare(caf::actor_system_config& config) {
    configure_shop(config);
    actors::share_one_thread(config);
    (actors::load<Modules>(config), ...);
    return config;
  }

  /// Sends a request now. @returns a function that waits for the reply.
  template <class Reply, class Actor, class... Arguments>
  auto send(const Actor& to, Arguments... arguments) {
    return
      [request = actors::ask(self.ptr(), to, 3600s, arguments...)]() mutable {
        expected<Reply> reply;
        std::move(request).receive([&](Reply& got) { reply = std::move(got); },
                                   [&](const caf::error& why) {
                                     reply = std::unexpected(to_failure(why));
                                   });
        return reply;
      };
  }

  template <class Reply = std::int64_t, class Actor, class... Arguments>
  expected<Reply> put(const Actor& to, Arguments... arguments) {
    return send<Reply>(to, caf::put_atom_v, arguments...)();
  }

  template <class Actor>
  auto await(const Actor& to, std::int64_t id, caf::timespan timeout = 1h) {
    return send<receipt>(to, caf::get_atom_v, id, timeout);
  }

  caf::actor_system_config config;
  caf::actor_system system{prepare(config)};
  caf::scoped_actor self{system};
};

} // namespace inbox::test
