// Serves a service's metrics, health checks and web UI on the loopback interface.

#include "examples.hpp"
#include "inbox/monitor/monitor.hpp"
#include "inbox/monitor/ui.hpp"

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

  // [ui]
  // Serves the web UI until it is destroyed.
  const auto ui = inbox::or_exit(inbox::ui::open(service, {.port = port}));
  std::cout << "open " << ui.url() << '\n';
  // [ui]

  check(monitor.port() != 0, "the monitor listens");
  check(ui.url().find("#token=") != std::string::npos, "the UI's URL has a token");
  inbox::or_exit(service.stop());
}

} // namespace monitor_example
