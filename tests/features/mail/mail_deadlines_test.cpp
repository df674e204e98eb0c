// A deadline counts as a message that was committed at its due time.
#define CAF_SUITE mail_deadlines
#include "mail_fixture.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

void set_deadlines(machine& /*self*/, const std::string& text, effects& out) {
  if (text == "order")
    out.set_timer("expiry", 1h, ring{"expired"});
  if (text == "pay")
    out.cancel_timer("expiry");
  if (text == "mixed") {
    out.send_later(50min, ring{"50"});
    out.set_timer("a", 40min, ring{"40"});
    out.send_later(20min, ring{"20"});
    out.set_timer("b", 10min, ring{"10"});
  }
  for (int number = 1; text == "many" && number <= 300; ++number)
    out.send_later(1h, ring{std::to_string(number)});
}

/// Lets time pass, while the actors' service claims nothing.
class outage {
public:
  explicit outage(workflow_shop& shop) : shop_{shop} {
    bank::await_jobs(shop, 0, "status = 'running'");
    unbox(shop.server->pause("jobs"));
  }
  ~outage() { (void)shop_.server->resume("jobs"); }
  outage(const outage&) = delete;
  outage& operator=(const outage&) = delete;

private:
  workflow_shop& shop_;
};

} // namespace

CAF_TEST(a timer waits for a backlog of mail that was inserted in time) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, set_deadlines);
    ask(shop, "ada", "order");
    ask(shop, "bob", "order");
    const auto log = insert_mail(shop, "ada", 600);
    insert_rows(shop, mail_row("jobs/ada", "ada", "pay"));
    pass(shop, 2h);
    await_log(shop, "ada", "order;" + log + "pay;");
    await_log(shop, "bob", "order;expired;");
  });
}

CAF_TEST(a timer waits for mail that another transaction has locked) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    run_in(where, [](workflow_shop& shop) {
      serve_without_router(shop, set_deadlines);
      ask(shop, "ada", "order");
      ask(shop, "bob", "order");
      insert_rows(shop, mail_row("jobs/ada", "ada", "pay"));
      const auto locker = shop.client();
      locker->run("BEGIN");
      locker->run(
        "SELECT id FROM inbox_jobs WHERE id = "
        + std::to_string(shop.db->count("SELECT max(id) FROM inbox_jobs"))
        + " FOR UPDATE");
      pass(shop, 2h);
      await_log(shop, "bob", "order;expired;");
      CAF_CHECK_EQUAL(log_of(shop, "ada"), "order;");
      locker->run("COMMIT");
      await_log(shop, "ada", "order;pay;");
    });
}

CAF_TEST(a refused message holds back only the later deadlines of its actor) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, set_deadlines);
    refuse_poison(shop);
    for (const auto* key : {"ada", "bob", "cy"})
      ask(shop, key, "order");
    insert_rows(shop, mail_row("jobs/ada", "ada", "poison") + ", "
                        + mail_row("jobs/bob", "bob", "a") + ", "
                        + mail_row("jobs/cy", "cy", "poison"));
    shop.db->run("UPDATE inbox_jobs SET created_at = '2099-01-01 00:00:00' "
                 "WHERE partition_key = 'jobs/cy'");
    pass(shop, 2h);
    await_log(shop, "bob", "order;a;expired;");
    await_log(shop, "cy", "order;expired;");
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "order;");
  });
}

CAF_TEST(timers and delayed and other mail have one order after an outage) {
  on_each_database([](workflow_shop& shop) {
    serve_without_router(shop, set_deadlines);
    ask(shop, "ada", "mixed");
    {
      const outage stopped{shop};
      for (const auto* minute : {"15", "30", "45", "60"}) {
        pass(shop, 15min);
        unbox(machines_of(shop).send(*shop.server, "ada", poke{minute}));
      }
    }
    await_log(shop, "ada", "mixed;10;15;20;30;40;45;50;60;");
  });
}

CAF_TEST(delayed messages with one due time keep the order of their calls) {
  on_each_database([](workflow_shop& shop) {
    const running served{shop, set_deadlines};
    auto log = ask(shop, "ada", "many");
    for (int number = 1; number <= 300; ++number)
      log += std::to_string(number) + ";";
    pass(shop, 2h);
    await_log(shop, "ada", log);
  });
}

CAF_TEST(no wait of a workflow times out after its mail was inserted in time) {
  on_each_database([](workflow_shop& shop) {
    restart_without_router(shop);
    const auto by_id = shop.add("signal");
    const value by_key = unbox(
      shop.jobs.enqueue(shop.operators, "message", {.unique_key = "order"}));
    const auto late = shop.add("signal");
    shop.start([](std::string kind, steps& s) -> workflow<bool> {
      if (kind == "signal")
        co_return co_await s.signal("go", 1h);
      co_return (co_await s.receive<int>("go", "go", 1h)).has_value();
    });
    bank::await_jobs(shop, 3, "status = 'pending' AND run_id IS NOT NULL");
    insert_rows(shop, "('inbox.signals', '" + id_text(by_id)
                        + R"(', '{"queue": "jobs", "signal": "go", "id": )"
                        + id_text(by_id) + "}'), ('inbox.signals', 'order', "
                        + R"('{"queue": "jobs", "topic": "go", "value": 1, )"
                        + R"("key": "order"}'))");
    pass(shop, 2h);
    CAF_CHECK_EQUAL(shop.await_end(by_id), "true");
    CAF_CHECK_EQUAL(shop.await_end(by_key), "true");
    CAF_CHECK_EQUAL(shop.await_end(late), "false");
  });
}
