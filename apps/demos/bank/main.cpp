// A bank whose accounts are durable actors. `run` starts its nodes, and kills the servers.
//
//   bank --database=sqlite:bank.db    a server; prints its port
//   bank                              the customer; reads "order PORT" or "audit PORT" lines

#include <caf/io/all.hpp>

#include "customer.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"

using inbox::or_exit;

struct config : caf::actor_system_config {
  config() {
    inbox::configure(*this);
    inbox::add_types<caf::id_block::bank>(*this);
    inbox::actors::share_one_thread(*this);
    opt_group{custom_options_, "global"}.add(url, "database", "serve the accounts at this URL");
  }

  std::string url;
};

namespace {

void run_server(caf::actor_system& system, const inbox::pool& pool) {
  or_exit(inbox::migrate(pool));
  // [serve]
  inbox::service service{pool};
  service.serve(accounts, {.poll_interval = 50ms, .lease = 2s});
  const bank_handle bank = inbox::spawn_handle(system, service, accounts);
  const auto port = or_exit(system.middleman().publish(bank, 0, "127.0.0.1"));
  // [serve]
  std::cout << port << '\n' << std::flush;
  or_exit(service.run());
}

bool run_customer(caf::actor_system& system) {
  customer client{system};
  std::string command;
  for (std::uint16_t port = 0; std::cin >> command >> port;) {
    const auto bank = or_exit(system.middleman().remote_actor<bank_handle>("127.0.0.1", port));
    if (command == "audit")
      return client.audit(bank);
    client.open_accounts(bank);
    std::cout << "connected\n" << std::flush;
    client.order_until_down(bank);
  }
  return false;
}

} // namespace

void caf_main(caf::actor_system& system, const config& cfg) {
  if (!cfg.url.empty())
    run_server(system, inbox::any::pool(cfg.url, {.wal = cfg.url.starts_with("sqlite:")}));
  else if (!run_customer(system))
    or_exit(inbox::expected<void>{inbox::refuse(inbox::errc::internal, "the audit has failed")});
}

CAF_MAIN(caf::io::middleman)
