#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "inbox/actors/counters.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/table/subscription.hpp"

namespace inbox {

/// Where the page is, and who may use it. Plain data.
struct ui_settings {
  /// One that other hosts reach needs a token, since rows are shown.
  std::string address = "127.0.0.1";
  std::uint16_t port = 9189; ///< 0: any free one
  /// What a browser has to know for a change; and for reading, too, unless it
  /// runs on this host. Without one the page makes it up.
  std::string token = {};
  /// The figures of the services that serve the queues, for how quickly rows
  /// are finished where the table deletes them. Called every few seconds, on a
  /// thread of the page's, until that ends; a queue may come several times.
  ///
  ///   [&service] { return service.snapshot().queues; }
  std::function<std::vector<queue_snapshot>()> figures = {};
};

/// A page to look at queues, for any browser: how many rows are in which state,
/// how long the oldest has waited, both over the last hour, single rows with
/// what they hold and why they failed, and dead letters, which go back from
/// there. Which service serves the queues does not matter.
///
/// It has threads of its own, and two connections of its own at most. It looks
/// seldom enough to cost the database a hundredth of one connection's time,
/// however large a table is.
class ui {
public:
  /// A database that is away is no error: the page says so, and comes back with
  /// it.
  /// @returns `errc::invalid_setting` when the address cannot be bound, or is
  ///          public and there is no token; and what a queue is refused for.
  static expected<ui> open(pool over, std::vector<subscription> queues,
                           ui_settings how = {});

  /// The other one answers nobody any more.
  ui(ui&&) noexcept;
  /// Ends what this one showed.
  ui& operator=(ui&&) noexcept;
  /// Answers nobody any more.
  ~ui();

  /// What to open in a browser. Its end is the token, if the page made it up;
  /// browsers keep that to themselves.
  std::string url() const;

private:
  class body;
  explicit ui(std::unique_ptr<body> made) noexcept;
  std::unique_ptr<body> body_;
};

} // namespace inbox
