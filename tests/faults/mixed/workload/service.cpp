// A service with every kind of part: queues, workflows, a port for nodes,
// schedules, a relay and an ingest.

#include <iostream>
#include <sstream>
#include <thread>

#include "inbox/actors/node_port.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/transports/by_url.hpp"

#include "bank.hpp"
#include "handlers.hpp"
#include "operations.hpp"
#include "sales.hpp"
#include "trips.hpp"

#include "../../../../apps/demos/shopping_cart.hpp"

namespace workload {

namespace {

/// The host's clock, shifted by the seconds in the process's file ".clock".
inbox::time_point shifted_now() {
  static const int file = open((variable("FAULT_PROCESS") + ".clock").c_str(),
                               O_RDONLY | O_CLOEXEC);
  std::int32_t seconds = 0;
  if (pread(file, &seconds, sizeof seconds, 0) < 0)
    std::abort();
  return inbox::host_now() + seconds * 1s;
}

void print_entry(const inbox::log_entry& entry) {
  if (entry.level >= inbox::log_level::info)
    std::cerr << std::to_string(monotonic_seconds()) + " "
                   + inbox::to_line(entry) + "\n";
}

inbox::service service_with_schedules(const inbox::configuration& config) {
  inbox::service service{
    pool_of(config),
    {.log = print_entry, .clock = shifted_now, .wait_for_database = true}};
  service.route("ticks", config.find("ticks")->queue.description);
  for (const auto& schedule : config.schedules)
    service.schedule(schedule.at, schedule.message, schedule.how);
  return service;
}

template <class Db>
void serve_queue(inbox::service& service, const inbox::subscription& queue) {
  if (serve_operations<Db>(service, queue))
    return;
  const auto& name = queue.name;
  if (name == "accounts") {
    serve_trips(service, queue.settings);
    service.serve(wallets, queue.settings);
  }
  if (name == "orders")
    service.serve(queue, inbox::workflow_handler{fulfil<Db>});
  else if (name == "carts")
    service.serve(queue, inbox::workflow_handler{cart_demo::shop<Db>});
  else if (name == "accounts")
    service.serve(accounts, queue.settings);
  else if (name == "signals")
    service.serve(queue, inbox::adapt(send_approval<Db>));
  else if (name.ends_with("booked") || name == "received" || name == "ticks")
    service.serve(queue, inbox::adapt(booking_handler<Db>(name)));
  else
    service.serve(queue, inbox::adapt(plain_handler(name)));
}

} // namespace

inbox::expected<void> serve(const inbox::configuration& config) {
  const auto& url = config.database.url;
  const auto add = url.starts_with("postgres") ? serve_queue<inbox::postgres_db>
                   : url.starts_with("mysql")  ? serve_queue<inbox::mysql_db>
                                               : serve_queue<inbox::sqlite_db>;
  std::optional<inbox::node_port> nodes;
  actor_host host;
  auto service = service_with_schedules(config);
  service.serve(config.find("sales")->queue, inbox::supervised([&host] {
                  return host.system.spawn(clerk);
                }));
  std::istringstream names{variable("FAULT_QUEUES")};
  for (std::string name; names >> name;)
    add(service, config.find(name)->queue);
  if (const auto port = variable("FAULT_NODE_PORT"); !port.empty()) {
    nodes = inbox::or_exit(inbox::node_port::open(
      {.port = static_cast<std::uint16_t>(std::stoi(port)),
       .log = print_entry}));
    service.serve(config.find("remote")->queue, *nodes);
  }
  const auto broker = variable("FAULT_BROKER");
  inbox::outbox records{
    pool_of(config),
    {.log = print_entry, .clock = shifted_now, .relaying = {.lease = 4s}}};
  service.use(records.track("received").relay_to(inbox::make_sink(broker)));
  if (!variable("FAULT_INGESTS").empty())
    service.ingest(inbox::make_source(broker, {.topic = "received"}),
                   config.find("received")->queue);
  std::jthread teller;
  service.at(inbox::stage::started, [&] {
    teller = std::jthread{run_teller, std::ref(service)};
    record("ready");
    return inbox::expected<void>{};
  });
  return service.run();
}

inbox::expected<void> serve_bank(const inbox::configuration& config) {
  inbox::service service{pool_of(config),
                         {.log = print_entry, .wait_for_database = true}};
  service.serve(accounts_with_points, queue_named("accounts").settings);
  service.serve(wallets, queue_named("accounts").settings);
  std::jthread teller;
  service.at(inbox::stage::started, [&] {
    teller = std::jthread{run_teller, std::ref(service)};
    record("ready");
    return inbox::expected<void>{};
  });
  return service.run();
}

inbox::expected<void> start_schedules(const inbox::configuration& config) {
  auto service = service_with_schedules(config);
  return service.start().and_then([&] { return service.stop(); });
}

} // namespace workload
