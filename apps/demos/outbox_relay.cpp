// A shop on Postgres commits each order together with a message about it, and a
// relay sends those messages to a broker.
//
//   export DATABASE_URL=postgres://user@host/shop
//   outbox_relay order ada
//   outbox_relay relay redis://localhost

#include <cstdlib>
#include <iostream>

#include "inbox/inbox.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/transports/by_url.hpp"

namespace {

void create_tables(const std::string& url) {
  inbox::or_exit(inbox::create_outbox(inbox::postgres::pool(url)));
  pqxx::connection shop{url};
  pqxx::nontransaction{shop}.exec("SET client_min_messages = warning; "
                                  "CREATE TABLE IF NOT EXISTS sales (customer text)");
}

void place_order(const std::string& url, const std::string& customer) {
  // [record]
  inbox::outbox outbox;
  outbox.track("orders"); // in the table inbox_outbox

  pqxx::connection shop{url};
  pqxx::work transaction{shop};
  transaction.exec("INSERT INTO sales VALUES (" + transaction.quote(customer) + ")");
  const inbox::outgoing message{
    .name = "orders", .payload = R"({"total": 42})", .partition_key = customer};
  inbox::or_exit(outbox.record(transaction, message));
  transaction.commit(); // the order and its message, or neither
  // [record]
}

void relay(const std::string& url, const std::string& broker_url) {
  // [relay]
  const auto database = inbox::postgres::pool(url);
  inbox::outbox outbox{database};
  outbox.track("orders").relay_to(inbox::make_sink(broker_url));

  inbox::service service{database};
  inbox::or_exit(service.use(outbox).run()); // until Ctrl-C
  // [relay]
}

} // namespace

int main(int argc, char** argv) try {
  const char* url = std::getenv("DATABASE_URL");
  const std::string_view command = argc == 3 ? argv[1] : "";
  if (url == nullptr || (command != "order" && command != "relay")) {
    std::cerr << "usage: DATABASE_URL=postgres://... " << argv[0]
              << " order CUSTOMER | relay BROKER_URL\n";
    return 2;
  }
  create_tables(url);
  command == "order" ? place_order(url, argv[2]) : relay(url, argv[2]);
} catch (const std::exception& error) { // from libpqxx
  std::cerr << error.what() << '\n';
  return 1;
}
