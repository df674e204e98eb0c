// A bank whose accounts are durable actors. `run` starts its nodes, and kills the servers.
//
//   bank --database=sqlite:bank.db [--port=PORT]    a server; prints its port
//   bank --inbox.nodes.services=HOST:PORT,...       the customer; orders until its input ends

#include "customer.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/caf.hpp"

using inbox::or_exit;

struct config : caf::actor_system_config {
  config() {
    inbox::add_types<caf::id_block::bank>(*this);
    inbox::actors::share_one_thread(*this);
    opt_group{custom_options_, "global"}
      .add(url, "database", "serve the accounts at this URL")
      .add(port, "port", "the server's port for front nodes");
  }

  inbox::node_options nodes{*this, custom_options_};
  std::string url;
  std::uint16_t port = 0;
};

namespace {

void run_server(const inbox::pool& pool, std::uint16_t port) {
  or_exit(inbox::migrate(pool));
  // [serve]
  inbox::service service{pool};
  service.serve(accounts);
  const auto nodes = or_exit(inbox::node_port::open({.port = port}));
  or_exit(nodes.offer(service, accounts));
  // [serve]
  std::cout << nodes.port() << '\n' << std::flush;
  or_exit(service.run());
}

bool run_customer(caf::actor_system& system, const config& cfg) {
  // [front]
  const auto front = or_exit(inbox::front_node::open(system, or_exit(cfg.nodes.front())));
  const bank_handle bank = front.handle(accounts);
  // [front]
  customer client{system, bank};
  client.open_accounts();
  client.order_until([] { std::cin.ignore(std::numeric_limits<std::streamsize>::max()); });
  return client.audit();
}

} // namespace

void caf_main(caf::actor_system& system, const config& cfg) {
  if (!cfg.url.empty())
    run_server(inbox::any::pool(cfg.url, {.wal = cfg.url.starts_with("sqlite:")}), cfg.port);
  else if (!run_customer(system, cfg))
    or_exit(inbox::expected<void>{inbox::refuse(inbox::errc::internal, "the audit has failed")});
}

CAF_MAIN()
