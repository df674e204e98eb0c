#pragma once

#include "inbox/actors/service/part.hpp"
#include "inbox/actors/service/staged_message.hpp"
#include "inbox/actors/writer/batch_writer.hpp"
#include "inbox/delivery/layer.hpp"
#include "inbox/table/routes.hpp"

namespace inbox::actors {

/// The rest of a message's way, for callers that wait and for those that do
/// not.
struct message_path {
  publisher send;
  message_stager stage;
};

/// Puts an outbox in front of a path.
using path_wrapper = std::function<message_path(message_path)>;

/// The part of a service that sends published messages through the layers, to
/// where their names lead: a table, a function or the service's broker. Routes
/// and layers are added before the start.
class router final : public service_part {
public:
  /// @param database null when the service has none.
  router(shared_database database, std::shared_ptr<const batch_writer> writer);

  /// An invalid table is reported by `check`.
  void add_route(std::string name, expected<table> target);
  void add_route(std::string name, publisher::function send);
  /// A layer goes inside those that were added before it.
  void add_layer(publish_layer layer) { layers_.push_back(std::move(layer)); }
  /// Outboxes go inside all layers, and so record what those have added.
  void add_outbox(path_wrapper outbox) {
    outboxes_.push_back(std::move(outbox));
  }

  const std::vector<publish_layer>& custom_layers() const noexcept {
    return layers_;
  }
  /// Works while the service runs, and may outlive it.
  message_stager row_stager() const;

  /// Null unless the service is built over a broker.
  const database* broker() const noexcept;
  bool has_route(std::string_view name) const;
  /// Null unless a route leads the name into a table.
  const table* table_for(std::string_view name) const;
  /// The queue that the name leads to.
  expected<subscription> queue_for(std::string name,
                                   subscription_settings settings) const;

  /// Sends while the service runs, and returns `errc::closed` before and after.
  /// It may outlive the service.
  const publisher& as_publisher() const noexcept { return publisher_; }

  expected<void> check() override;
  expected<void> start() override;
  /// Does not wait for messages that are being sent: a function may never
  /// return.
  void stop() override { active_->store(nullptr); }

private:
  class destinations;
  using active_publisher = shared_slot<const message_path>;

  std::shared_ptr<destinations> destinations_;
  std::vector<publish_layer> layers_;
  std::vector<path_wrapper> outboxes_;
  std::optional<failure> invalid_; ///< the first
  /// Null unless the service runs.
  std::shared_ptr<active_publisher> active_
    = std::make_shared<active_publisher>();
  publisher publisher_;
};

} // namespace inbox::actors
