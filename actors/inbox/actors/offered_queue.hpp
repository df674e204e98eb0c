#pragma once

#include "inbox/durable.hpp"

namespace inbox::detail {

/// What a node port needs to know of a queue that it offers to front nodes.
struct offered_queue {
  expected<subscription> queue;
  /// For durable actors: the query that a message is, if it is one. It refuses
  /// an internal message, and leaves all others to the actor.
  std::function<expected<actor_query>(std::string_view name,
                                      const nlohmann::json& body)>
    to_query{};
};

template <class... Internal>
bool is_listed(message_list<Internal...> /*list*/,
               [[maybe_unused]] std::string_view name) {
  return ((Internal::message_name == name) || ...);
}

template <class Message, class Durable>
void read_query(const Durable& type, std::string_view name,
                const nlohmann::json& body, actor_query& query) {
  if constexpr (is_query<Message>)
    if (name == Message::message_name)
      query = type.to_query(read_message<Message>(body));
}

template <class State, class... Messages>
offered_queue to_offer(const durable<State, Messages...>& type) {
  const auto to_query = [type](
                          std::string_view name,
                          const nlohmann::json& body) -> expected<actor_query> {
    if (is_listed(typename internal_messages_of<State>::type{}, name))
      return refuse(errc::declaration, "\"" + std::string{name}
                                         + "\" is an internal message of the "
                                           "actor, which no client can send");
    actor_query query;
    try {
      (read_query<Messages>(type, name, body, query), ...);
    } catch (const undecodable_message&) {
      return actor_query{}; // other code may be able to read it
    }
    return query;
  };
  return {.queue = type.to_subscription(), .to_query = to_query};
}

template <class Job>
offered_queue to_offer(const job_queue<Job>& queue) {
  return {.queue = queue.to_subscription()};
}

} // namespace inbox::detail
