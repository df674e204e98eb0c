#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "inbox/delivery/layer.hpp"
#include "inbox/table/new_row.hpp"
#include "inbox/table/subscription.hpp"

namespace inbox {

/// A job or an outbox record that is not written yet.
struct routed_row {
  std::shared_ptr<const subscription> queue{}; ///< never null
  new_row row{};
};

/// Finds the row that a message becomes. It runs no user code and does no I/O.
/// @returns `errc::no_route` unless the name leads into a table.
using row_finder = std::function<expected<routed_row>(const outgoing&)>;

/// How a service turns messages into rows without writing them. Any thread.
struct message_routes {
  /// The user's layers, which come before `find_row`.
  std::vector<publish_layer> layers{};
  row_finder find_row{};
};

} // namespace inbox
