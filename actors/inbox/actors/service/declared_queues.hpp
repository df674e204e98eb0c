#pragma once

#include "inbox/actors/queue/queue_runtime.hpp"
#include "inbox/actors/service/part.hpp"

namespace inbox::actors {

/// A queue with its handler, as `service::serve` received them.
struct declared_queue {
  subscription queue;
  handler_target target;
  std::vector<handler_wrapper> wrappers{}; ///< inside the layers
};

/// The queues that a service was told to serve, and the checks of them that
/// need no database. Changed by one thread, before the start.
class declared_queues {
public:
  explicit declared_queues(pool source) : pool_{std::move(source)} {}

  /// An invalid queue is reported by `check`.
  void add(expected<subscription> queue, handler_target target);
  /// A layer goes inside those that were added before it.
  void add_layer(handler_layer layer) { layers_.push_back(std::move(layer)); }

  const pool& source() const noexcept { return pool_; }
  std::span<declared_queue> all() noexcept { return queues_; }
  std::span<const declared_queue> all() const noexcept { return queues_; }
  const std::vector<handler_layer>& layers() const noexcept { return layers_; }
  std::vector<subscription> subscriptions() const;
  /// See `service::served_name`.
  std::string served_name(const subscription& queue) const;
  /// The queues under those names, for metrics and the web UI.
  const std::vector<subscription>& as_served() const { return as_served_; }
  /// @returns `errc::unknown_queue`.
  expected<const subscription*> find(std::string_view name) const;

  expected<void> check() const;

  // These need a valid database.

  /// The size of the pool, which may be larger than the one asked for.
  std::uint32_t pool_size() const;
  /// Whether one of those connections listens; see `pool::listen_notify`.
  bool spares_listener() const;
  /// The workers that keep a connection while their job runs.
  [[nodiscard]] std::uint32_t holders() const;
  /// Whether there are more lease queues than connections.
  bool crowd_the_pool() const;
  /// @param pools the main one, and those of distributed schemas.
  std::vector<connection_use> connections(std::size_t pools = 1) const;
  /// The statements of each queue, in the order of `all`.
  expected<std::vector<shared_statements>> build() const;

private:
  pool pool_;
  std::vector<declared_queue> queues_;
  std::vector<subscription> as_served_; ///< by queue
  std::vector<handler_layer> layers_;
  std::optional<failure> invalid_; ///< the first
};

} // namespace inbox::actors
