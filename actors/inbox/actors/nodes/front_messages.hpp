#pragma once

// The messages about front nodes that stay within a process.

#include "inbox/actors/nodes/front_book.hpp"
#include "inbox/actors/offered_queue.hpp"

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

/// What the client hears of one service.
struct front_news {
  using local = void;
  std::size_t server = 0;
  request_gate seat{};                ///< passes requests on to that service
  std::optional<reply_batch> batch{}; ///< nothing if the connection is over
};

/// The gate has let a front node in.
struct front_joined {
  using local = void;
  std::uint64_t ticket = 0;
  std::string name{};
  reply_link node{};
};

/// Front nodes may use this queue from now on.
struct add_offer {
  using local = void;
  std::shared_ptr<const pool> database{};
  std::shared_ptr<const inbox::detail::offered_queue> offered{};
};

} // namespace inbox::actors
