// Fulfils orders on any database: charge, print labels in parallel, wait for an
// approval, and refund if none comes. Kill it at any moment and start it again:
// the ledger gets each entry exactly once.
//
//   order_workflow URL COUNT [--pooler]
//
// Places COUNT orders, approves those with odd ids, and works until no order is
// left. --pooler is for PgBouncer in transaction mode.
#include <iostream>

#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/workflow.hpp"

using namespace std::chrono_literals;

namespace {

struct order {
  std::vector<std::string> parcels;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(order, parcels)
};

const inbox::job_queue<order> orders{"orders"};
const inbox::job_queue<std::string> printing{"printing"};
/// Nothing serves this queue. It stands for a table of the application.
const inbox::job_queue<std::string> ledger{"ledger"};

constexpr auto approval_timeout = 100ms; // days, in a real shop

template <class Db>
void book(inbox::transaction<Db>& transaction, const std::string& entry) {
  if (const auto added = ledger.enqueue(transaction, entry); !added)
    throw std::runtime_error{added.error().to_string()};
}

inbox::outcome print_label(const std::string& parcel) {
  return inbox::ack_with("label for " + parcel);
}

// [order]
template <class Db>
inbox::workflow<std::string> fulfil(order placed, inbox::steps& s) {
  const auto number = inbox::id_text(s.job().id());
  co_await s.step("charge", [&](inbox::transaction<Db>& transaction) {
    book(transaction, "charge " + number);
  });
  const auto labels = co_await s.all<std::string>("labels", printing, placed.parcels);
  std::string packed;
  for (const auto& label : labels)
    packed += (label ? *label : label.error().message()) + "; ";
  const bool is_approved = co_await s.signal("approved", approval_timeout);
  if (!is_approved)
    co_await s.step("refund", [&](inbox::transaction<Db>& transaction) {
      book(transaction, "refund " + number);
    });
  co_await s.step("mail", [&] { std::cout << "mail about order " + number + "\n"; });
  co_return packed + (is_approved ? "shipped" : "refunded");
}
// [order]

inbox::workflow_handler fulfil_on(std::string_view database) {
  if (database == inbox::postgres_db::name)
    return fulfil<inbox::postgres_db>;
  if (database == inbox::mysql_db::name)
    return fulfil<inbox::mysql_db>;
  return fulfil<inbox::sqlite_db>;
}

void place_orders(inbox::admin& shop, int count) {
  for (int placed = 0; placed < count; ++placed) {
    const auto id = inbox::or_exit(orders.enqueue(shop, {.parcels = {"lamp", "desk"}}));
    if (*id.view().as_integer() % 2 == 1)
      inbox::or_exit(inbox::send_signal(shop, orders, id, "approved"));
  }
}

bool has_open_orders(inbox::admin& shop) {
  using enum inbox::job_state;
  const auto stats = inbox::or_exit(shop.stats(*orders.to_subscription()));
  return stats.count(ready) + stats.count(delayed) + stats.count(in_work) > 0;
}

} // namespace

int main(int argc, char** argv) {
  const bool has_pooler = argc == 4 && std::string_view{argv[3]} == "--pooler";
  if (argc != 3 && !has_pooler) {
    std::cerr << "usage: order_workflow URL COUNT [--pooler]\n";
    return 2;
  }
  const std::string url = argv[1];
  const auto pool = inbox::any::pool(url, {.prepared_statements = !has_pooler, .wal = url.starts_with("sqlite:")});
  inbox::admin shop{pool};
  inbox::or_exit(shop.migrate());
  place_orders(shop, std::stoi(argv[2]));
  const inbox::subscription_settings settings{.workers = 4, .poll_interval = 50ms, .max_attempts = 100};
  inbox::service service{pool};
  service.serve(orders.to_subscription(settings), fulfil_on((*pool.to)->speaks().name()));
  service.serve(printing, print_label, settings);
  inbox::or_exit(service.start());
  while (has_open_orders(shop) && !service.wait(50ms)) {
  }
  inbox::or_exit(service.stop());
}
