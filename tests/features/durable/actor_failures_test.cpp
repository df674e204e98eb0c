#define CAF_SUITE actor_failures
#include "inbox/test/actor_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

void resend(workflow_shop& shop, const mail_item& message) {
  unbox(shop.operators.resend_message(shop.queue, message.job, message.number));
}

/// A job of another queue has the key, so no actor can start with it.
value take_key_of(workflow_shop& shop, const std::string& actor) {
  return unbox(
    shop.helpers.enqueue(shop.operators, "", {.unique_key = "jobs/" + actor}));
}

} // namespace

CAF_TEST(a rejected commit fails only its message and is not waited out) {
  on_each_database([](workflow_shop& shop) {
    const bank::deposit rejected{
      .cents = 100, .action = "enqueue", .table = shop.name_of("missing")};
    for (const auto* key : {"ada", "bob"})
      for (int count = 0; count < 3; ++count)
        bank::send(shop, key, bank::deposit{.cents = 1});
    bank::send(shop, "ada", rejected, "order");
    bank::send(
      shop, "ada",
      bank::deposit{.cents = 1, .action = "enqueue", .table = shop.table});
    bank::process running{
      shop, bank::code_of<bank::new_code>(shop), {.lease = 1h}};
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}) == 4);
    CAF_CHECK(bank::ask(shop, "bob", bank::deposit{}) == 3);
    bank::await_jobs(shop, 1, "queue = 'helpers'");
    const auto aside = bank::set_aside(shop);
    CAF_REQUIRE_EQUAL(aside.size(), 1U);
    CAF_CHECK(bank::has(aside[0].reason, "rejected its commit"));
    CAF_CHECK(bank::has(aside[0].reason, "missing"));
    CAF_CHECK(refusal(bank::ask(shop, "ada", rejected, "order")).code()
              == errc::handler_failed);
    // A caller in the serving process gets no reply of the rejected commit.
    CAF_CHECK(!bank::code_of<bank::new_code>(shop).ask(running.server, "bob",
                                                       rejected, 2min));
  });
}

CAF_TEST(a commit that a deferred constraint rejects fails its message) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    shop.db->run("CREATE FUNCTION " + shop.name_of("veto")
                 + "() RETURNS trigger LANGUAGE plpgsql AS "
                   "'BEGIN RAISE EXCEPTION ''no receipts''; END'");
    shop.db->run("CREATE CONSTRAINT TRIGGER veto AFTER INSERT ON inbox_jobs "
                 "INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.queue = 'helpers') "
                 "EXECUTE FUNCTION veto()");
    const bank::process running{
      shop, bank::code_of<bank::new_code>(shop), {.lease = 1h}};
    const auto why = refusal(bank::ask(
      shop, "ada",
      bank::deposit{.cents = 1, .action = "enqueue", .table = shop.table}));
    CAF_CHECK(bank::has(why.message(), "no receipts"));
  });
}

CAF_TEST(a refusal is kept unless a caller waits for it) {
  on_each_database([](workflow_shop& shop) {
    const bank::process running{shop, bank::code_of<bank::new_code>(shop)};
    bank::send(shop, "ada", bank::deposit{.cents = 1, .action = "refuse"});
    bank::send(shop, "ada", bank::deposit{.cents = 2, .action = "refuse"},
               "sent");
    CAF_CHECK(
      !bank::ask(shop, "ada", bank::deposit{.cents = 3, .action = "refuse"}));
    CAF_CHECK(!bank::ask(
      shop, "ada", bank::deposit{.cents = 4, .action = "refuse"}, "asked"));
    const auto aside = bank::set_aside(shop);
    CAF_REQUIRE_EQUAL(aside.size(), 2U);
    CAF_CHECK(aside[1].message_key == "sent");
    CAF_CHECK(aside[1].reason.ends_with("read this refusal: not today"));
  });
}

CAF_TEST(after a resend the request key gives the new reply) {
  on_each_database([](workflow_shop& shop) {
    const bank::deposit flaky{.cents = 100, .action = "flaky"};
    bank::send(shop, "bob", flaky, "order");
    unbox(shop.operators.set_aside(shop.queue, bank::id_of(shop, "bob"),
                                   {.number = 1}));
    const bank::process running{shop, bank::code_of<bank::new_code>(shop)};
    bank::has_outage = true;
    for (const auto* key : {"ada", "bob"})
      CAF_CHECK(refusal(bank::ask(shop, key, flaky, "order")).code()
                == errc::handler_failed);
    bank::has_outage = false;
    for (const auto& message : bank::set_aside(shop))
      resend(shop, message);
    for (const auto* key : {"ada", "bob"}) {
      CAF_CHECK(bank::ask(shop, key, flaky, "order") == 100);
      bank::send(shop, key, flaky, "order");
      CAF_CHECK(bank::ask(shop, key, bank::deposit{}) == 100);
    }
  });
}

CAF_TEST(a request key is refused with a message of another type) {
  on_each_database([](workflow_shop& shop) {
    const auto accounts = bank::code_of<bank::new_code>(shop);
    const auto is_clash = [](const auto& result) {
      return !result && bank::has(result.error().message(), "another type");
    };
    bank::send(shop, "ada", bank::deposit{.cents = 100}, "order");
    CAF_CHECK(
      is_clash(accounts.send(shop.operators, "ada", bank::award{.points = 5},
                             {.request_key = "order"})));
    CAF_CHECK(
      is_clash(bank::ask(shop, "ada", bank::award{.points = 5}, "order")));
    bank::process running{shop, accounts};
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}, "order") == 100);
    CAF_CHECK(
      is_clash(bank::ask(shop, "ada", bank::award{.points = 5}, "order")));
    CAF_CHECK(is_clash(accounts.ask(running.server, "ada",
                                    bank::award{.points = 5}, 2min, "order")));
    // A send reads no reply, so the actor finds the clash.
    bank::send(shop, "ada", bank::award{.points = 5}, "order");
    CAF_CHECK(bank::ask(shop, "ada", bank::award{}) == 0);
    const auto aside = bank::set_aside(shop);
    CAF_REQUIRE_EQUAL(aside.size(), 1U);
    resend(shop, aside[0]);
    CAF_CHECK(bank::ask(shop, "ada", bank::award{}) == 5);
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}, "order") == 100);
  });
}

CAF_TEST(the sender of a message that cannot be delivered is told once) {
  on_each_database([](workflow_shop& shop) {
    const auto signals = unbox(
      standard_queue(std::string{signals_queue}, {}, shop.table));
    const auto holder = take_key_of(shop, "bob");
    const bank::process running{shop, bank::code_of<bank::new_code>(shop)};
    CAF_CHECK(bank::ask(
      shop, "ada",
      bank::deposit{.cents = 0, .action = "pay bob", .table = shop.table}));
    bank::await_jobs(shop, 1, "payload LIKE '%bob failed;%'");
    const auto dead = unbox(
      shop.operators.list(signals, {.state = job_state::dead}));
    CAF_REQUIRE_EQUAL(dead.jobs.size(), 1U);
    CAF_CHECK(bank::has(id_text(dead.jobs[0].last_error), "sender was told"));
    // The sender may have refunded it, so a redrive has to name it.
    CAF_CHECK_EQUAL(unbox(shop.operators.redrive(signals)).kept, 1U);
    CAF_CHECK_EQUAL(
      unbox(shop.operators.redrive(
              signals, {.ids = {dead.jobs[0].id}, .are_matches = true}))
        .kept,
      1U);
    unbox(shop.operators.redrive(signals, {.ids = {dead.jobs[0].id}}));
    bank::await_jobs(shop, 1, "status = 'failed'");
    unbox(
      shop.operators.cancel(unbox(shop.helpers.to_subscription()), {holder}));
    unbox(shop.operators.redrive(signals, {.ids = {dead.jobs[0].id}}));
    bank::await_jobs(shop, 0, "queue = 'inbox.signals' AND status <> 'done'");
    CAF_CHECK(bank::ask(shop, "bob", bank::deposit{}) == 1);
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}));
    CAF_CHECK_EQUAL(bank::state_of(shop, "ada").notes, "bob failed;");
  });
}

CAF_TEST(a request that cannot be delivered fails until its redrive) {
  on_each_database([](workflow_shop& shop) {
    const auto holder = take_key_of(shop, "bob");
    const bank::process old{shop, bank::code_of<bank::old_code>(shop)};
    unbox(
      job_queue<std::string>{std::string{signals_queue}, shop.table}.enqueue(
        shop.operators,
        R"({"queue": "jobs", "key": "jobs/bob", "topic": "call", "start": {},
          "message_key": "order", "value": {"award": {"points": 5}}})"));
    bank::await_jobs(shop, 1, "status = 'failed'");
    CAF_CHECK(bank::has(
      refusal(bank::ask(shop, "bob", bank::award{}, "order")).message(),
      "could not be delivered"));
    unbox(
      shop.operators.cancel(unbox(shop.helpers.to_subscription()), {holder}));
    unbox(shop.operators.redrive(
      unbox(standard_queue(std::string{signals_queue}, {}, shop.table))));
    // Once it is delivered, no reply lets any code take it for a repeat.
    bank::await_code_waits(shop, 1, "award");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_replies"), 0);
    const bank::process next{shop, bank::code_of<bank::new_code>(shop)};
    CAF_CHECK(bank::ask(shop, "bob", bank::award{}, "order") == 5);
  });
}

CAF_TEST(a resend waits for a repeat that a worker may have read) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    const bank::deposit refused{.cents = 1, .action = "refuse"};
    bank::send(shop, "ada", bank::deposit{}); // A refusal starts no actor.
    bank::send(shop, "ada", refused, "order");
    {
      const bank::process running{shop, bank::code_of<bank::new_code>(shop)};
      CAF_CHECK(!bank::ask(shop, "ada", refused, "order"));
    }
    bank::send(shop, "ada", refused, "order");
    const auto message = bank::set_aside(shop).at(0);
    CAF_CHECK(refusal(shop.operators.resend_message(shop.queue, message.job,
                                                    message.number))
                .code()
              == errc::busy);
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 1U);
  });
}
