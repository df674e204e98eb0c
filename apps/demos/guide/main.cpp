// The shop that the guide builds, starting at config/site/guide-1-job.md.

#include "inbox/actors/node_port.hpp"
#include "inbox/monitor/monitor.hpp"
#include "events.hpp"
#include "checkout.hpp"
#include "carts.hpp"
#include "stock.hpp"
#include "charges.hpp"
#include "orders.hpp"
// [start]
#include "mails.hpp"

int main(int argc, char** argv) try {
  const char* url = std::getenv("DATABASE_URL");
  if (!url)
    throw std::runtime_error{"set DATABASE_URL"};
  const auto is_command = [&](std::string_view name, int arguments) {
    return argc == arguments + 2 && argv[1] == name;
  };

  const auto pool = inbox::postgres::pool(url);
  inbox::or_exit(inbox::migrate(pool)); // creates libinbox's tables if they are missing
  inbox::admin admin{pool};             // adds and reads jobs
  inbox::service service{pool};         // runs jobs, but only once it is started

  service.serve(mails, send_mail, {.workers = 4});
  if (is_command("welcome", 1)) {
    const auto id = inbox::or_exit(mails.enqueue(admin, {.to = argv[2], .text = "welcome"}));
    std::cout << "job " << inbox::id_text(id) << '\n';
    return 0;
  }
  // [start]

  // [orders]
  service.serve(payments, book_payment);
  if (is_command("order", 2)) {
    pqxx::connection connection{url};
    pqxx::work tx{connection};
    const order placed = place_order(tx, argv[2], argv[3]);
    tx.commit(); // the order and its mail, or neither
    std::cout << "order " << placed.id << '\n';
    return 0;
  }
  // [orders]

  // [charges]
  service.serve(charges, charge, {.max_attempts = 3});
  // [charges]

  // [stock]
  service.serve(stock, {.workers = 4});
  if (is_command("restock", 2)) {
    const restock request{.count = std::stoi(argv[3])};
    std::cout << inbox::or_exit(stock.ask(admin, argv[2], request, 1min)) << " in stock\n";
    return 0;
  }
  if (is_command("reserve", 2)) { // the item, and a request key
    const inbox::expected<int> left = stock.ask(admin, argv[2], reserve{}, 1min, argv[3]);
    if (left)
      std::cout << "reserved, " << *left << " left\n";
    else
      std::cout << left.error().message() << '\n';
    return 0;
  }
  if (is_command("stock", 1)) {
    std::cout << inbox::or_exit(stock.state(admin, argv[2])).count << " in stock\n";
    return 0;
  }
  // [stock]

  // [carts]
  service.serve(carts);
  if (is_command("add", 2)) {
    inbox::or_exit(carts.ask(admin, argv[2], add_item{argv[3]}, 1min));
    return 0;
  }
  // [carts]

  // [checkout]
  service.serve(checkouts, check_out);
  if (is_command("checkout", 2)) {
    pqxx::connection connection{url};
    pqxx::work tx{connection};
    const order placed = place_order(tx, argv[2], argv[3]);
    const auto key = "order-" + std::to_string(placed.id);
    inbox::or_exit(checkouts.enqueue(tx, placed, {.unique_key = key}));
    inbox::or_exit(carts.send(tx, placed.customer, remove_item{placed.item}));
    tx.commit();
    std::cout << key << '\n';
    return 0;
  }
  if (is_command("packed", 2)) { // the workflow's key, and the packer's name
    const auto sent = inbox::or_exit(
      inbox::send_signal(admin, checkouts, inbox::by_key{argv[2]}, "packed", argv[3]));
    return sent == inbox::signal_result::too_late ? 1 : 0;
  }
  // [checkout]

  // [events]
  inbox::or_exit(inbox::create_outbox(pool));
  inbox::outbox outbox{pool};
  outbox.track("shipped");
  outbox.relay_to(inbox::make_sink("http://127.0.0.1:8099/events"));
  service.use(outbox);
  if (is_command("ship", 1)) {
    pqxx::connection connection{url};
    pqxx::work tx{connection};
    ship(tx, outbox, std::stoll(argv[2]));
    tx.commit(); // the update and its event, or neither
    return 0;
  }
  // [events]

  // [monitor]
  if (is_command("work", 1)) { // with a port for health checks and metrics
    const auto port = static_cast<std::uint16_t>(std::stoi(argv[2]));
    const auto monitor = inbox::or_exit(inbox::monitor::open(service, {.port = port}));
    inbox::or_exit(service.run());
    return 0;
  }
  // [monitor]

  // [offer]
  if (is_command("serve", 1)) { // works, and lets front nodes join at a port
    const auto port = static_cast<std::uint16_t>(std::stoi(argv[2]));
    const auto nodes = inbox::or_exit(inbox::node_port::open({.port = port}));
    inbox::or_exit(nodes.offer(service, stock, mails));
    inbox::or_exit(service.run());
    return 0;
  }
  // [offer]

// [end]
// Add more commands above this line.
  if (!is_command("work", 0))
    throw std::runtime_error{"unknown command, or wrong number of arguments"};
  inbox::or_exit(service.run()); // until Ctrl-C
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
// [end]
