#pragma once

#include <functional>
#include <mutex>

#include "inbox/actors/nodes/front_wire.hpp"

namespace inbox::actors {

/// Joins a front node's client to its current connection to one service. The
/// client holds no actor of the connection, whose system ends with it.
/// Thread-safe.
class front_line {
public:
  /// @param report gets each batch, and nothing when the connection is over.
  explicit front_line(std::function<void(std::optional<reply_batch>)> report)
    : report_{std::move(report)} {}

  void open(request_gate gate, std::uint64_t ticket) {
    const std::scoped_lock lock{mutex_};
    gate_ = std::move(gate);
    ticket_ = ticket;
  }

  void close() {
    const std::scoped_lock lock{mutex_};
    if (std::exchange(gate_, nullptr))
      report_(std::nullopt);
  }

  void receive(reply_batch batch) {
    const std::scoped_lock lock{mutex_};
    if (gate_)
      report_(std::move(batch));
  }

  /// Without a connection it drops them; the client is about to learn of that.
  void send(std::vector<front_request> requests) {
    const std::scoped_lock lock{mutex_};
    if (gate_)
      tell_anonymously(gate_, request_batch{.ticket = ticket_,
                                            .requests = std::move(requests)});
  }

private:
  std::function<void(std::optional<reply_batch>)> report_;
  std::mutex mutex_;
  request_gate gate_;
  std::uint64_t ticket_ = 0;
};

} // namespace inbox::actors
