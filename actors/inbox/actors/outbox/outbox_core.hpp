#pragma once

#include "inbox/actors/outbox/outbox_client.hpp"

namespace inbox::actors {

/// What the copies of an `inbox::outbox` share: settings, names and database.
/// Each service that uses the outbox runs an outbox actor in its own system.
/// Calls outside a service get one in a system that this class owns.
class outbox_core {
public:
  explicit outbox_core(outbox_settings settings);
  ~outbox_core();
  outbox_core(const outbox_core&) = delete;
  outbox_core& operator=(const outbox_core&) = delete;

  /// Any thread, also while a service runs.
  expected<void> open(pool source);
  /// An invalid table is reported by `check`.
  void track(std::string name, expected<table> records);
  /// An error is reported by `check`.
  void relay_to(expected<shared_sink> target);
  expected<void> check() const;

  const outbox_settings& settings() const noexcept { return settings_; }
  /// Whether `relay_to` has taken the place of an earlier sink.
  bool has_replaced_sink() const noexcept { return has_replaced_sink_; }
  std::shared_ptr<const tracked_names> names() const { return names_; }
  /// @returns `errc::no_route` for a name that is not tracked.
  expected<const subscription*> find(std::string_view name) const;
  /// Nothing until `open`.
  std::optional<pool> source() const;

  /// Calls `start` now, or else from `open`, which returns its failure.
  /// @param owner identifies the call for `cancel`.
  expected<void> when_open(const void* owner,
                           std::function<expected<void>()> start);
  /// Once this returns, the owner's `start` neither runs nor will.
  void cancel(const void* owner);

  /// @returns false when another service runs the relay.
  bool acquire_relay() { return !has_relay_.exchange(true); }
  void release_relay() { has_relay_ = false; }

  /// A running service's client, which `republish` and `prune` then use.
  void share_client(const std::shared_ptr<const outbox_client>& client);

  /// Null without a database.
  /// @param outlives_services false allows the client of a running service.
  std::shared_ptr<const outbox_client> client(bool outlives_services);

  /// The pool of a running service's client; null if there is none.
  std::shared_ptr<const connection_pool> service_pool() const;

private:
  struct standalone;

  void use_sink(shared_sink target);
  expected<void> prepare(tracked_name& name, const pool& source) const;

  outbox_settings settings_;
  bool has_replaced_sink_ = false;
  std::shared_ptr<tracked_names> names_ = std::make_shared<tracked_names>();
  std::atomic<bool> has_relay_{false};

  /// Held while `open` starts services' parts, which runs user code.
  std::recursive_mutex open_mutex_;
  std::vector<std::pair<const void*, std::function<expected<void>()>>> waiting_;

  mutable std::mutex mutex_; ///< guards the members below
  std::optional<pool> source_;
  std::optional<failure> invalid_; ///< the first
  std::weak_ptr<const outbox_client> shared_client_;
  std::shared_ptr<standalone> standalone_;
  bool standalone_only_prunes_ = false;
};

} // namespace inbox::actors
