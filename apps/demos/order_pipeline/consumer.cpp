// The receiving side of the order pipeline: copies orders from a broker into
// its own database, and books each one in its job's transaction.
//
//   order_consumer DATABASE_URL BROKER_URL

#include <iostream>

#include "inbox/inbox.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/transports/by_url.hpp"

using namespace std::chrono_literals;

struct order {
  std::string customer;
  std::int64_t number = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(order, customer, number)
};

namespace {

// [ingest]
void book(const order& job, inbox::transaction<inbox::postgres_db>& tx) {
  tx->exec("INSERT INTO bookings (customer, number) VALUES ("
           + tx->quote(job.customer) + ", " + tx->quote(job.number) + ")");
}

void consume(const char* database_url, const char* broker_url) {
  const inbox::job_queue<order> orders{"orders"};
  const auto pool = inbox::postgres::pool(database_url);
  inbox::or_exit(inbox::migrate(pool));
  inbox::service service{pool};
  service.ingest(inbox::make_source(broker_url, {.topic = "orders"}), orders);
  service.serve(orders, book, {.workers = 4, .lease = 2s, .ordered_by_key = true});
  inbox::or_exit(service.run());
}
// [ingest]

} // namespace

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: order_consumer DATABASE_URL BROKER_URL\n";
    return 2;
  }
  consume(argv[1], argv[2]);
}
