// [handlers]
#include "carts.hpp"
#include "checkout.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/testing/deliver.hpp"
#include "inbox/testing/test_service.hpp"

void check(bool passed, std::string_view name) {
  std::cout << (passed ? "ok: " : "FAILED: ") << name << '\n';
  if (!passed)
    throw std::runtime_error{"a test failed"};
}

void test_handlers() {
  const auto outcome = inbox::testing::deliver(charge, payment{.cents = 25'000});
  check(outcome == inbox::drop("card declined"), "a declined card is not retried");

  shelf lamps{.count = 1};
  inbox::effects effects{"lamp"};
  check(lamps.on(reserve{}, effects) == 0, "the last lamp can be reserved");
  check(effects.list().at(0).as<mail>()->to == "purchasing", "purchasing gets a mail");
}
// [handlers]

// [service]
void test_shop() {
  inbox::testing::temporary_sqlite database;
  inbox::or_exit(inbox::migrate(database.pool()));
  inbox::testing::test_service service{database.pool()};
  service->serve(mails, [](const mail&) {});      // sends nothing
  service->serve(charges, [](const payment&) {}); // always succeeds
  service->serve(stock);
  service->serve(carts);
  service->serve(checkouts, check_out);
  service.start();

  inbox::or_exit(carts.ask(service, "ada", add_item{"lamp"}, 1min));
  service.advance(24h);
  check(service.calls("mails").size() == 1, "a cart sends one reminder");

  inbox::or_exit(stock.ask(service, "lamp", restock{5}, 1min));
  inbox::or_exit(checkouts.enqueue(*service, {.id = 1, .customer = "ada", .item = "lamp"}));
  service.run_until_idle();
  check(inbox::or_exit(stock.state(service, "lamp")).count == 4, "a checkout takes a lamp");
  service.advance(72h);
  check(service.calls("checkouts").back().answer->result() == "parcel-1 is overdue",
        "a parcel is overdue after three days");
}

int main() {
  test_handlers();
  test_shop();
}
// [service]
