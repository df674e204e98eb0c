// Mail whose receiver has ended or moved, or that an operator stops on its way.
#define CAF_SUITE late_mail
#include "ending_fixture.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::endings;

namespace {

subscription queue_named(const workflow_shop& shop, const std::string& name) {
  return unbox(job_queue<std::string>{name, shop.table}.to_subscription());
}

std::vector<value> queued_mail(const workflow_shop& shop) {
  std::vector<value> ids;
  for (const auto& job : shop.db->ask(
         "SELECT id FROM inbox_jobs WHERE queue = 'inbox.signals' AND "
         "finished_at IS NULL ORDER BY id"))
    ids.emplace_back(std::int64_t{std::stoll(job[0].value_or(""))});
  return ids;
}

void await_no_queued_mail(const workflow_shop& shop) {
  CAF_REQUIRE(eventually([&] { return queued_mail(shop).empty(); }));
}

} // namespace

CAF_TEST(a failure that an erased actor has not read is kept at its receiver) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    unbox(bank.tills.send(shop.operators, "zoë", poke{"first"}));
    ask(shop, "ada", "send refuse");
    bank.await_unread(2);
    shop.restart();
    unbox(shop.operators.pause(shop.queue));
    send(shop, "ada", "erase");
    bank.serve();
    bank.await_till("zoë", "first;");
    bank.await_unread(2);
    unbox(shop.operators.resume(shop.queue));
    CAF_CHECK_EQUAL(ask(shop, "ada", "new"), "new;");
    CAF_CHECK(bank::has(bank.await_aside(bank.till_queue, 1)[0].reason,
                        "its sender has ended"));
  });
}

CAF_TEST(a moved actor keeps its replies and delayed messages) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    unbox(bank.tills.send(shop.operators, "zoë", poke{"first"}));
    ask(shop, "ada", "ask 1");
    ask(shop, "ada", "later 2");
    bank.await_unread(2);
    shop.restart();
    const auto parked = queue_named(shop, "parked");
    const move_options ada{.ids = {bank::id_of(shop, "ada")}};
    CAF_REQUIRE_EQUAL(unbox(shop.operators.move(shop.queue, parked, ada)).rows,
                      1U);
    bank.serve();
    bank.await_till("zoë", "first;1;");
    CAF_REQUIRE(eventually([&] { return queued_mail(shop).size() == 1; }));
    pass(shop, 2min);
    await_no_queued_mail(shop);
    unbox(shop.operators.move(parked, shop.queue, ada));
    CAF_CHECK_EQUAL(ask(shop, "ada", "3"), "ask 1;later 2;got=first;1;;2;3;");
  });
}

CAF_TEST(a cancel of queued mail tells each sender) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false); // The mail waits for a service of the tills.
    for (const bool in_bulk : {false, true}) {
      const std::string key = in_bulk ? "bulk" : "alone";
      ask(shop, key, "ask 1");
      ask(shop, key, "send 2");
      const auto ids = queued_mail(shop);
      CAF_REQUIRE_EQUAL(ids.size(), 2U);
      // One call for both would end a job that a router has claimed last.
      for (const auto& id : ids)
        CAF_REQUIRE(
          unbox(shop.operators.cancel(queue_named(shop, "inbox.signals"), {id},
                                      {.in_bulk = in_bulk}))
            .front()
          == cancel_state::cancelled);
      await_log(shop, key, "ask 1;send 2;got=job_failed;failed 2;");
      await_no_queued_mail(shop);
    }
  });
}

CAF_TEST(a cancel of mail that was just delivered tells no sender) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    ask(shop, "ada", "send 1");
    shop.restart();
    shop.db->run("UPDATE inbox_jobs SET result = 'delivered' WHERE queue = "
                 "'inbox.signals'");
    unbox(shop.operators.cancel(queue_named(shop, "inbox.signals"),
                                queued_mail(shop)));
    bank.serve(false);
    await_no_queued_mail(shop);
    CAF_CHECK_EQUAL(ask(shop, "ada", "2"), "send 1;2;");
  });
}

CAF_TEST(a message stays unread if its sender in another table cannot be told) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    unbox(migrate(shop.make_pool(), "others"));
    shop.db->run("CREATE TRIGGER rule BEFORE INSERT ON others BEGIN SELECT "
                 "RAISE(ABORT, 'not granted'); END");
    for (const std::string table : {"others", "missing"})
      bank::send_json(shop, "ada",
                      R"({"poke": {"text": "1"}, "inbox.from": [")" + table
                        + R"(", "jobs", "1"]})");
    const auto id = bank::id_of(shop, "ada");
    CAF_CHECK(!shop.operators.set_aside(shop.queue, id, {.number = 1}));
    CAF_CHECK(shop.operators.set_aside(shop.queue, id, {.number = 2}));
  });
}
