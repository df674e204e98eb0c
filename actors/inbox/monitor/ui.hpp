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

class service; // "inbox/actors/service.hpp"
namespace actors {
struct connection_source;
} // namespace actors

/// A schedule that the page shows.
struct ui_schedule {
  std::string name;  ///< As in `schedule_settings`.
  std::string queue; ///< The queue that gets its jobs; one that the page shows.
  std::string cron;  ///< Its cron expression.
};

/// Where the page is, and who may use it. Plain data.
struct ui_settings {
  /// One that other hosts reach needs a token, since rows are shown.
  std::string address = "127.0.0.1";
  std::uint16_t port = 9189; ///< 0: any free one
  /// If set, every request for data needs it. If empty, the page generates one,
  /// which changes need; reading on this host then needs none.
  std::string token = {};
  /// The figures of the services that serve the queues, for how quickly rows
  /// are finished where the table deletes them. Called every few seconds, on a
  /// thread of the page's, until that ends; a queue may come several times.
  ///
  ///   [&service] { return service.snapshot().queues; }
  std::function<std::vector<queue_snapshot>()> figures = {};
  /// Refuses every change, also with the token, and hides the buttons.
  bool read_only = false;
  /// Outboxes in the same database, described as `admin` takes them.
  std::vector<subscription> outboxes = {};
  std::vector<ui_schedule> schedules = {}; ///< Shown with their next times.
  /// Queues of the database that the page does not show. With them, it can mark
  /// dead letters that a shown queue shares with one of these.
  std::vector<subscription> other_queues = {};
  /// If set, the page also shows each queue that gets jobs in this standard
  /// table.
  std::string standard_table = {};
  /// /health/live fails once logins have been refused for longer than this, so
  /// that a restart can supply a new password.
  duration refused_login_limit = 30s;
};

/// A page to look at queues, for any browser: how many rows are in which state,
/// how long the oldest has waited, both over the last hour, single rows with
/// what they hold and why they failed, schedules and outboxes. It can search
/// for jobs, cancel, retry and redrive them, and pause queues. Which service
/// serves the queues does not matter.
///
/// It has threads of its own, and a pool of two connections, or of one if that
/// is the `connection_limit`. It looks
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

  /// Shows the queues that a service has declared, with its `figures`. If the
  /// service has a `connection_limit`, the page opens no connection: it borrows
  /// from the service's pool, and shows data only while the service runs.
  /// @param shown outlives this.
  static expected<ui> open(const service& shown, ui_settings how = {});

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
  static expected<ui> open_with(const actors::connection_source& source,
                                pool over, std::vector<subscription> queues,
                                ui_settings how, const service* host);
  explicit ui(std::unique_ptr<body> made) noexcept;
  std::unique_ptr<body> body_;
};

} // namespace inbox
