#pragma once

#include "inbox/actors/service.hpp"
#include "inbox/durable/blocking_ask.hpp"

namespace inbox::actors {

/// A request to a durable actor that the service's writer stores. The calling
/// thread waits for the reply, and holds no connection between its polls.
class blocking_request {
public:
  /// Lets a test wait on a clock of its own.
  struct virtual_clock {
    std::function<instant()> now;
    std::function<void(const inbox::detail::result_polls&)> advance;
  };

  /// @returns as `inbox::ask`.
  [[nodiscard]] static expected<std::string>
  run(service& server, const subscription& queue, job_signal request,
      duration timeout, const virtual_clock* clock = nullptr);

  /// Calls the reader on a connection, for which it waits that long at most.
  [[nodiscard]] static expected<void>
  read(service& server, const subscription& queue,
       const inbox::detail::table_reader& reader, duration timeout = 30s);

  [[nodiscard]] static bool serves_actors(service& server);

  /// When the next timer of an actor that the service serves is due.
  [[nodiscard]] static expected<std::optional<time_point>>
  next_timer(service& server, time_point now);
};

} // namespace inbox::actors
