// A unit test of the shop's clerk. It needs no server.

#include "shop.hpp"

// [test]
#include "inbox/sqlite/temporary.hpp"
#include "inbox/testing/test_service.hpp"

int main() {
  caf::actor_system_config config;
  inbox::configure(config);
  inbox::add_types<caf::id_block::shop>(config);
  caf::actor_system system{config};

  const inbox::testing::temporary_sqlite database{""};
  inbox::or_exit(inbox::migrate(database.pool()));
  inbox::testing::test_service service{database.pool()};
  service->route("sold", inbox::or_exit(orders.to_subscription()).description);
  service->serve(orders, system.spawn(clerk));
  service->serve(labels, [](const order&) {});
  service.start();

  inbox::or_exit(orders.enqueue(*service, {.item = "book", .count = 2}));
  service.run_until_idle();
  return service.calls("labels").size() == 1 && service.published("sold").size() == 1 ? 0 : 1;
}
// [test]
