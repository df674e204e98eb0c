#pragma once

// The messages about front nodes that stay within a process.

#include "inbox/actors/nodes/front_book.hpp"
#include "inbox/actors/offered_queue.hpp"

namespace inbox::actors {

/// A request that a handle passes on to the client, with its sender.
struct front_order {
  using local = void;
  expected<front_request> request{}; ///< An error is the result at once.
  duration timeout{};
  bool is_ordered = true; ///< among the requests of its sender
  /// Makes the response of the result. It runs in the client.
  std::function<expected<caf::message>(const expected<std::string>&)> decode{};
  /// In place of `decode`, it makes the order that follows this one.
  std::function<front_order(const expected<std::string>&)> next{};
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
