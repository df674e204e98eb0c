#pragma once

#include <concepts>
#include <utility>

#include "inbox/actors/caf.hpp"

namespace inbox::actors {

/// Spawns an actor from a function that takes nothing, or only its `self`.
/// If `spawn` has no argument to pass on, CAF 0.17 dereferences a null pointer.
/// That aborts under the assertions of libstdc++, which GCC 15 and later enable
/// in unoptimized builds. So the function itself is the argument.
template <caf::spawn_options Options = caf::no_spawn_options, class Function>
auto spawn_function(caf::actor_system& system, Function function) {
  if constexpr (std::invocable<Function>)
    return system.spawn<Options>([](const Function& start) { return start(); },
                                 std::move(function));
  else
    return system.spawn<Options>(
      [](caf::event_based_actor* self, const Function& start) {
        return start(self);
      },
      std::move(function));
}

} // namespace inbox::actors
