#pragma once

#include "inbox/steps/send_signal.hpp"

namespace inbox {

/// Reads a durable actor's last committed state, without running the actor.
/// @returns `errc::no_such_job` unless an unfinished or dead job of the queue
///          has the key, and `errc::undecodable`.
template <class State>
expected<State> state(admin& reader, const job_queue<State>& queue,
                      const by_key& actor) {
  return queue.to_subscription()
    .and_then([&](const subscription& described) {
      return reader.actor_state(described, actor.key);
    })
    .and_then([](const std::string& payload) -> expected<State> {
      try {
        if constexpr (std::is_same_v<State, std::string>)
          return expected<State>{std::in_place, payload};
        else
          return expected<State>{
            std::in_place,
            nlohmann::json::parse(payload).template get<State>()};
      } catch (...) {
        return std::unexpected(detail::exception_failure(
          errc::undecodable, "the actor's state does not decode: "));
      }
    });
}

} // namespace inbox
