// A shop on three CAF nodes. Only the first has access to the database.
//
//   caf_shop --inbox.url=sqlite:shop.db
//   caf_shop --printer
//   caf_shop --buy=book --count=2

#include "shop.hpp"

// [config]
#include "inbox/any/by_url.hpp"
#include "inbox/caf.hpp"

using inbox::or_exit;

struct config : caf::actor_system_config {
  config() {
    inbox::add_types<caf::id_block::shop>(*this);
    opt_group{custom_options_, "global"}
      .add(port, "port", "the port for customers and printers")
      .add(is_printer, "printer", "print labels")
      .add(wish.item, "buy", "order this item")
      .add(wish.count, "count", "how many to order");
  }

  inbox::host_options options{*this, custom_options_, {"orders", "labels"}};
  std::uint16_t port = 4711;
  bool is_printer = false;
  order wish{.item = "", .count = 1};
};
// [config]

namespace {

// [supervise]
// Drains at SIGTERM or SIGINT, and exits with 1 if the service fails.
void run_until_stopped(caf::actor_system& system, const inbox::service_actor& running) {
  const inbox::actors::signal_watch watch{[&running](int count) {
    inbox::actors::tell_anonymously(running, inbox::drain_service{.at_once = count > 1});
  }};
  const caf::scoped_actor self{system};
  caf::error reason;
  self->monitor(running);
  self->receive([&reason](const caf::down_msg& down) { reason = down.reason; });
  if (reason != caf::none)
    or_exit(caf::expected<void>{reason});
}
// [supervise]

// [serve]
void run_shop(caf::actor_system& system, const config& cfg) {
  const auto pool = inbox::any::pool_for(or_exit(cfg.options.database()));
  or_exit(inbox::migrate(pool));
  or_exit(inbox::create_outbox(pool));
  const auto nodes = or_exit(inbox::node_port::open({.port = cfg.port}));

  inbox::outbox outbox{pool, {.when = inbox::processed::when_sent, .relay = true}};
  inbox::service service{pool, {.log = inbox::log_to(system)}};
  service.use(outbox.track("sold"));
  service.route("sold", [](const inbox::outgoing& sale) { // or relay_to a broker
    std::cout << "sold: " << sale.payload << '\n' << std::flush;
    return inbox::expected<void>{};
  });
  service.serve(orders, inbox::supervised([&system] { return system.spawn(clerk); }),
                or_exit(cfg.options.queue("orders", {.workers = 4, .max_attempts = 2})));
  service.serve(labels, nodes, or_exit(cfg.options.queue("labels")));
  const auto running = or_exit(inbox::spawn_service(system, std::move(service)));
  inbox::report_metrics(running);

  or_exit(nodes.offer(pool, orders));
  std::cout << "port: " << nodes.port() << '\n' << std::flush;
  run_until_stopped(system, running);
}
// [serve]

} // namespace

// [main]
void caf_main(caf::actor_system& system, const config& cfg) {
  const std::vector services{"127.0.0.1:" + std::to_string(cfg.port)};
  if (cfg.is_printer) {
    inbox::worker_node node{{.services = services}};
    node.serve(labels, inbox::supervised([&system] { return system.spawn(printer); }));
    or_exit(node.run()); // until SIGTERM
  } else if (!cfg.wish.item.empty()) {
    const auto front = or_exit(inbox::front_node::open(system, {.services = services}));
    const order_desk desk = front.handle<receipt>(orders);
    caf::scoped_actor{system}->wait_for(system.spawn(customer, desk, cfg.wish));
  } else {
    run_shop(system, cfg);
  }
}

CAF_MAIN()
// [main]
