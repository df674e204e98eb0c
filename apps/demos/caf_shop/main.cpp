// A shop on three CAF nodes. Only the first has access to the database.
//
//   caf_shop --inbox.url=sqlite:shop.db
//   caf_shop --printer
//   caf_shop --buy=book --count=2

#include "shop.hpp"

// [config]
#include <caf/io/all.hpp>

#include "inbox/actors/caf_reports.hpp"
#include "inbox/actors/host_options.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/actors/spawn_service.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"

using inbox::or_exit;

struct config : caf::actor_system_config {
  config() {
    inbox::add_types<caf::id_block::shop>(*this);
    opt_group{custom_options_, "global"}
      .add(port, "port", "the port for customers")
      .add(node_port, "node-port", "the port for printers")
      .add(is_printer, "printer", "print labels")
      .add(wish.item, "buy", "order this item")
      .add(wish.count, "count", "how many to order");
  }

  inbox::host_options options{*this, custom_options_, {"orders", "labels"}};
  std::uint16_t port = 4710;
  std::uint16_t node_port = 4711;
  bool is_printer = false;
  order wish{.item = "", .count = 1};
};
// [config]

namespace {

// [supervise]
// Drains at SIGTERM or SIGINT, and exits with 1 if the service fails.
void run_until_stopped(caf::actor_system& system, const inbox::service_actor& running,
                       const order_desk& desk) {
  const inbox::actors::signal_watch watch{[&running](int count) {
    inbox::actors::tell_anonymously(running, inbox::drain_service{.at_once = count > 1});
  }};
  const caf::scoped_actor self{system};
  caf::error reason;
  self->monitor(running);
  self->receive([&reason](const caf::down_msg& down) { reason = down.reason; });
  self->send_exit(desk, caf::exit_reason::user_shutdown); // it replies to waiting customers
  self->wait_for(desk);
  if (reason != caf::none)
    or_exit(caf::expected<void>{reason});
}
// [supervise]

// [serve]
void run_shop(caf::actor_system& system, const config& cfg) {
  const auto pool = inbox::any::pool_for(or_exit(cfg.options.database()));
  or_exit(inbox::migrate(pool));
  or_exit(inbox::create_outbox(pool));
  const auto printers = or_exit(inbox::node_port::open({.port = cfg.node_port}));

  inbox::outbox outbox{pool, {.when = inbox::processed::when_sent, .relay = true}};
  inbox::service service{pool, {.log = inbox::log_to(system)}};
  service.use(outbox.track("sold"));
  service.route("sold", [](const inbox::outgoing& sale) { // or relay_to a broker
    std::cout << "sold: " << sale.payload << '\n' << std::flush;
    return inbox::expected<void>{};
  });
  service.serve(orders, inbox::supervised([&system] { return system.spawn(clerk); }),
                or_exit(cfg.options.queue("orders", {.workers = 4, .max_attempts = 2})));
  service.serve(labels, printers, or_exit(cfg.options.queue("labels")));
  const auto running = or_exit(inbox::spawn_service(system, std::move(service)));
  inbox::report_metrics(running);

  const auto desk = inbox::spawn_queue<receipt>(system, pool, orders);
  const auto port = or_exit(system.middleman().publish(desk, cfg.port, "127.0.0.1", true));
  std::cout << "ports: " << port << ' ' << printers.port() << '\n' << std::flush;
  run_until_stopped(system, running, desk);
}
// [serve]

} // namespace

// [main]
void caf_main(caf::actor_system& system, const config& cfg) {
  if (cfg.is_printer) {
    inbox::worker_node node{{.services = {"127.0.0.1:" + std::to_string(cfg.node_port)}}};
    node.serve(labels, inbox::supervised([&system] { return system.spawn(printer); }));
    or_exit(node.run()); // until SIGTERM
  } else if (!cfg.wish.item.empty()) {
    auto desk = or_exit(system.middleman().remote_actor<order_desk>("127.0.0.1", cfg.port));
    system.spawn(customer, desk, cfg.wish);
  } else {
    run_shop(system, cfg);
  }
}

CAF_MAIN(caf::io::middleman)
// [main]
