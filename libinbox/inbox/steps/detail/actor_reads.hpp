#pragma once

// Reads the states of typed actors without running them.

#include "inbox/steps/ask.hpp"

namespace inbox {

/// Which actors `durable::list` returns.
struct actor_page {
  std::string after{};     ///< the last key of the page before
  std::size_t limit = 100; ///< up to 1,000
};

/// An actor in a page of `durable::list`.
template <class State>
struct listed_actor {
  std::string key;       ///< without the queue's name
  expected<State> state; ///< or `errc::undecodable`
};

namespace detail {

struct stored_state {
  std::string key{};
  std::string json{};
  std::uint32_t version = 0;
};

/// Calls a reader on a connection, with the tables of one queue.
using table_access = std::function<expected<void>(const table_reader&)>;

/// The arguments outlive the result.
template <class Target>
table_access access_by(Target& target, const subscription& queue) {
  static_assert(can_ask<Target>, "inbox: read through an admin or a service");
  if constexpr (can_ask<Target>)
    return [&target, &queue](const table_reader& reader) {
      return ask_target<Target>::read(target, queue, reader);
    };
  else
    return {};
}

/// @returns `errc::no_such_job` if the actor has not started, or has ended.
expected<stored_state> read_state(const table_access& access,
                                  const std::string& unique_key);
expected<std::vector<stored_state>> list_states(const table_access& access,
                                                const actor_page& options);

/// The handler of a query, with its message.
struct actor_query {
  /// Returns nothing if the state cannot be read. Empty unless it is a query.
  std::function<std::optional<expected<std::string>>(std::string_view state)>
    call{};
  std::uint32_t version = 0; ///< of this code
};

/// The reply as JSON. Nothing if the query needs other code, and so has to be
/// sent to the actor.
std::optional<expected<std::string>>
answer_query(const actor_query& query, const expected<stored_state>& stored);

} // namespace detail

} // namespace inbox
