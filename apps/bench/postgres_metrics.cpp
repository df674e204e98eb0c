// A drain whose figures and health somebody asks for ten times a second, which
// is 150 times as often as Prometheus does.
#include <thread>

#include <httplib.h>

#include "databases.hpp"
#include "inbox/monitor/monitor.hpp"
#include "inbox/postgres/pool.hpp"
#include "library.hpp"

namespace bench {

namespace {

using namespace std::chrono_literals;

constexpr serving metrics_serving{inbox::form::lease, 4, 100};
constexpr std::uint32_t metrics_sessions = 8; // as a pool has them

/// Asks for everything until it is told to stop.
void ask(const std::stop_token& end, std::uint16_t port) {
  httplib::Client client{"127.0.0.1", port};
  while (!end.stop_requested()) {
    client.Get("/metrics");
    client.Get("/health/live");
    client.Get("/health/ready");
    std::this_thread::sleep_for(100ms);
  }
}

inbox::expected<void> drain_and_tell(const std::string& url, stopwatch& watch,
                                     tally& rows) {
  inbox::service service{inbox::postgres::pool(url)};
  serve_rows(service, jobs(metrics_serving), rows);
  const auto told = inbox::monitor::open(service, {.port = 0});
  if (!told)
    return std::unexpected(told.error());
  const std::jthread asks{ask, told->port()};
  return drain(service, watch, rows);
}

} // namespace

scenario postgres_metrics_scenario(std::shared_ptr<stage> on,
                                   const std::string& url) {
  return {"postgres.metrics",
          std::move(on),
          {{"inbox, asked", metrics_sessions,
            [=](stopwatch& watch, tally& rows) {
              return drain_and_tell(url, watch, rows);
            }},
           {"inbox", metrics_sessions, [=](stopwatch& watch, tally& rows) {
              return drain_by_library(inbox::postgres::pool(url),
                                      metrics_serving, watch, rows);
            }}}};
}

} // namespace bench
