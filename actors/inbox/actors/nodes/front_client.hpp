#pragma once

#include "inbox/actors/front_node.hpp"
#include "inbox/actors/nodes/front_book.hpp"
#include "inbox/actors/nodes/front_line.hpp"

namespace inbox::actors {

/// A request that a handle passes on to the client, with its sender.
struct front_order {
  using local = void;
  using responder = std::function<void(expected<caf::message>)>;
  /// Runs in the client. It adds the request to the book, or responds at once.
  /// The string stands for the sender.
  std::function<void(const std::function<void(front_book::call)>& add,
                     std::string sender, responder respond)>
    start;
};

/// What a `front_line` reports.
struct front_news {
  using local = void;
  std::size_t server = 0;
  std::optional<reply_batch> batch{};
};

/// The actor that carries out what the `front_book` decides. It ends on an exit
/// message, after it has failed the open requests.
/// @param lines one for each service. They report to it in `front_news`.
caf::actor spawn_front_client(caf::actor_system& host,
                              const front_node_settings& settings,
                              std::vector<std::shared_ptr<front_line>> lines);

} // namespace inbox::actors
