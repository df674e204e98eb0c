// Enqueues jobs in the same transaction as their orders, and then one job outside
// a transaction.
//
//   05_enqueue shop.db      the table of orders is in 01_first_queue.sql

#include <iostream>
#include <syncstream>

#include <SQLiteCpp/SQLiteCpp.h>

#include "inbox/inbox.hpp"
#include "inbox/sqlite/jobs.hpp"

using namespace std::chrono_literals;
using inbox::expected;

struct mail { std::string to; NLOHMANN_DEFINE_TYPE_INTRUSIVE(mail, to) };
const inbox::job_queue<mail> mails{"mails"};

inbox::outcome send(const mail& job) {
  std::osyncstream{std::cout} << "to " << job.to << std::endl;
  return inbox::ack();
}

// [enqueue]
expected<void> sell(SQLite::Database& shop, inbox::service& service,
                    const std::vector<std::string>& customers) {
  SQLite::Transaction sale{shop};
  std::vector<mail> receipts;
  for (const auto& customer : customers) {
    SQLite::Statement order{shop, "INSERT INTO orders (customer) VALUES (?)"};
    order.bind(1, customer);
    order.exec();
    receipts.push_back({.to = customer});
  }
  const auto ids = mails.enqueue_many(shop, receipts); // all or none
  if (!ids)
    return std::unexpected(ids.error()); // rolls back the orders
  sale.commit();
  service.wake("mails"); // optional: saves a few milliseconds
  return {};
}
// [enqueue]

expected<void> run(const char* path) {
  SQLite::Database shop{path, SQLite::OPEN_READWRITE, 5000}; // waits 5 s at most
  const auto pool = inbox::sqlite::pool(path);
  inbox::or_exit(inbox::migrate(pool));
  inbox::service service{pool};
  service.serve(mails, send, {.workers = 4});
  if (auto started = service.start(); !started)
    return started;
  if (auto sold = sell(shop, service, {"ada@example.org", "bob@example.org"});
      !sold)
    return sold;
  if (auto id = mails.enqueue(service, {.to = "eve@example.org"}); !id)
    return std::unexpected(id.error());
  // A real service would do other work here. This demo waits for three jobs.
  while (service.snapshot().queues[0].acked < 3)
    service.wait(20ms);
  return service.stop();
}

int main(int, char** argv) {
  if (auto ran = run(argv[1]); !ran) {
    std::cerr << ran.error() << '\n';
    return 1;
  }
}
