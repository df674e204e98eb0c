#pragma once

#include <future>

#include "inbox/actors/nodes/link.hpp"
#include "inbox/actors/nodes/service_address.hpp"

namespace inbox::actors {

struct seat_settings {
  link_settings link; ///< The seat sets `service` and the callbacks.
  std::optional<tls_files> tls{};
  std::shared_ptr<node_work> work{}; ///< null in a front node
  /// In a front node: gets each batch of replies, and nothing when a connection
  /// is over. The actor is the seat, which sends requests while it is
  /// connected.
  std::function<void(const request_gate&, std::optional<reply_batch>)>
    on_news{};
};

/// A node's place at one service: an actor that joins the service, and joins it
/// again after each failure until it is told to leave.
class service_seat {
public:
  /// @param system outlives this.
  service_seat(caf::actor_system& system, service_address address,
               seat_settings settings);
  /// Waits as `join` does.
  ~service_seat();
  service_seat(const service_seat&) = delete;
  service_seat& operator=(const service_seat&) = delete;

  /// Takes no more rows; returns at once.
  void leave();
  /// Waits until every handler has ended, or the drain time-out.
  void join();

private:
  interface<caf::result<void>(leave_service)> actor_;
  std::future<void> ended_;
};

} // namespace inbox::actors
