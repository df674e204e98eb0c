// Serves a service's metrics and health checks on the loopback interface.

#include "examples.hpp"
#include "inbox/monitor/monitor.hpp"

namespace monitor_example {

const inbox::job_queue<std::string> mails{"mails"};

void send_mail(const std::string&) {}

void run() {
  inbox::testing::temporary_sqlite database;
  const auto pool = database.pool();
  inbox::or_exit(inbox::migrate(pool));
  const std::uint16_t port = 0; // any free port

  // [monitor]
  inbox::service service{pool};
  service.serve(mails, send_mail);
  // Serves /metrics, /health/live and /health/ready until it is destroyed.
  const auto monitor = inbox::or_exit(
    inbox::monitor::open(service, {.address = "127.0.0.1", .port = port}));
  inbox::or_exit(service.start());
  // [monitor]

  check(monitor.port() != 0, "the monitor listens");
  inbox::or_exit(service.stop());
}

} // namespace monitor_example
