#pragma once

#include <functional>
#include <memory>
#include <string>
#include <type_traits>

#include <caf/fwd.hpp>
#include <vector>

namespace inbox {

struct actor_handler; // "inbox/actors/actor_handler.hpp"
class async_handler;  // "inbox/actors/async_handler.hpp"
template <class Factory>
struct supervised_actor; // "inbox/actors/actor_handler.hpp"

namespace actors {
class call_ends;
class worker_line;
} // namespace actors

/// Other processes that run handlers: a `node_port` (node_port.hpp) is made
/// into it.
struct remote_workers {
  /// Gives the workers of one queue. @param ends hears of their calls.
  std::function<std::shared_ptr<actors::worker_line>(
    std::string queue, std::shared_ptr<actors::call_ends> ends)>
    open;
  /// Set by `async_workers` instead of `open`.
  std::shared_ptr<async_handler> handler{};
  /// The names of the connected nodes that take jobs of a queue. May be empty.
  std::function<std::vector<std::string>(std::string_view queue)> nodes{};
};

namespace detail {

/// Whether a handler is no function of this process.
template <class F>
inline constexpr bool runs_elsewhere
  = std::is_same_v<
      F,
      caf::
        actor> || std::is_same_v<F, actor_handler> || std::is_convertible_v<F, remote_workers>;

template <class... Signatures>
inline constexpr bool runs_elsewhere<caf::typed_actor<Signatures...>> = true;

template <class Factory>
inline constexpr bool runs_elsewhere<supervised_actor<Factory>> = true;

/// Whether a handler's interface is checked against its queue's job type.
template <class F>
inline constexpr bool has_actor_interface = false;
template <class... Signatures>
inline constexpr bool
  has_actor_interface<caf::typed_actor<Signatures...>> = true;
template <class Factory>
inline constexpr bool has_actor_interface<supervised_actor<Factory>> = true;

/// Binds such a handler to a job type, and copies any other.
template <class Job, class F, class Bound = actor_handler>
auto for_job(const F& target) {
  if constexpr (has_actor_interface<F>)
    return Bound{target, std::type_identity<Job>{}};
  else
    return target;
}

} // namespace detail

} // namespace inbox
