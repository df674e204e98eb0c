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

/// The web UI's address, access rules and contents.
struct ui_settings {
  /// An address that other hosts can reach needs a token: the page shows jobs.
  std::string address = "127.0.0.1";
  std::uint16_t port = 9189; ///< 0 chooses a free port
  /// If set, every request for data needs it. If empty, the page generates one,
  /// which changes need; reading on this host then needs none.
  std::string token = {};
  /// Returns the metrics of the services that serve the queues. They give the
  /// rate of a table that deletes its finished jobs. A thread of the UI calls
  /// it every few seconds. The result may list a queue several times.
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

/// The web UI. It shows the number of jobs in each state and the oldest job's
/// wait over the last hour, single jobs with their payloads and errors,
/// schedules and outboxes. It can search for jobs, cancel, retry and redrive
/// them, and pause queues. Any process may serve the queues.
///
/// It has its own threads, and a pool of two connections, or of one if that is
/// the `connection_limit`. Its polls take at most a hundredth of one
/// connection's time, however large a table is.
class ui {
public:
  /// An unreachable database is not an error: the page shows the outage, and
  /// recovers after it.
  /// @returns `errc::invalid_setting` if the address cannot be bound, or is
  ///          public and there is no token; or the error of an invalid queue.
  static expected<ui> open(pool over, std::vector<subscription> queues,
                           ui_settings how = {});

  /// Shows the queues that a service has declared, with its `figures`. If the
  /// service has a `connection_limit`, the page opens no connection: it borrows
  /// from the service's pool, and shows data only while the service runs.
  /// @param shown outlives this.
  static expected<ui> open(const service& shown, ui_settings how = {});

  /// Takes over the other UI's HTTP server.
  ui(ui&&) noexcept;
  /// Stops this UI's HTTP server, and takes over the other one's.
  ui& operator=(ui&&) noexcept;
  /// Stops the HTTP server and closes its port.
  ~ui();

  /// The URL to open in a browser. A generated token is in its fragment, which
  /// browsers do not send.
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
