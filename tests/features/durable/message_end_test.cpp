#define CAF_SUITE message_end
#include "ending_fixture.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::endings;

namespace {

/// An actor that asks, one that sends and a program without a request key have
/// mail for the till "zoë", which is not served. So has a program that only
/// sends. @returns the first program's answer.
std::future<expected<std::string>> mail_from_everybody(branch& bank) {
  bank.serve(false);
  unbox(bank.tills.send(bank.shop.operators, "zoë", poke{"plain"}));
  unbox(bank.ask(bank.front, "asker", "ask 1"));
  bank.await_unread(2);
  unbox(bank.ask(bank.front, "sender", "send 2"));
  bank.await_unread(3);
  auto answer = std::async(
    std::launch::async, [&bank] { return bank.ask(bank.tills, "zoë", "3"); });
  bank.await_unread(4);
  return answer;
}

void check_all_know(branch& bank, std::future<expected<std::string>>& answer,
                    const std::string& code) {
  CAF_CHECK_EQUAL(code_of(answer.get()), code.c_str());
  await_log(bank.shop, "asker", "ask 1;got=" + code + ";");
  await_log(bank.shop, "sender", "send 2;failed 2;");
}

} // namespace

CAF_TEST(setting aside tells each sender once and a bulk resend skips those) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    auto answer = mail_from_everybody(bank);
    for (std::int64_t number = 1; number <= 4; ++number)
      unbox(shop.operators.set_aside(bank.till_queue, bank.till_id("zoë"),
                                     {.number = number}));
    check_all_know(bank, answer, "handler_failed");
    const auto resent = unbox(
      shop.operators.resend_messages(bank.till_queue, "operator"));
    CAF_CHECK_EQUAL(resent.kept, 3U);
    bank.serve();
    bank.await_till("zoë", "plain;");
    for (const auto& message : bank.await_aside(bank.till_queue, 3))
      unbox(shop.operators.discard_message(bank.till_queue, message.job,
                                           message.number));
    await_routed(shop);
    CAF_CHECK_EQUAL(log_of(shop, "sender"), "send 2;failed 2;");
  });
}

CAF_TEST(a cancel tells each sender and a restore runs only the other mail) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    auto answer = mail_from_everybody(bank);
    const auto id = bank.till_id("zoë");
    unbox(shop.operators.cancel(bank.till_queue, {id}));
    check_all_know(bank, answer, "job_failed");
    const auto aside = bank.await_aside(bank.till_queue, 3);
    CAF_CHECK(
      !shop.operators.resend_message(bank.till_queue, id, aside[0].number));
    CAF_CHECK_EQUAL(unbox(shop.operators.resend_messages(
                            bank.till_queue, "cancelled",
                            {.dry_run = true, .with_told = true}))
                      .kept,
                    3U);
    unbox(shop.operators.redrive(bank.till_queue, {.ids = {id}}));
    bank.serve();
    CAF_CHECK_EQUAL(code_of(bank.ask(bank.tills, "zoë", "next")),
                    "plain;next;");
  });
}

CAF_TEST(an erase tells each sender also if a new actor follows at once) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    auto answer = mail_from_everybody(bank);
    auto keyed = std::async(std::launch::async, [&] {
      return bank.ask(bank.tills, "zoë", "4", "key");
    });
    bank.await_unread(5);
    unbox(shop.operators.erase(bank.till_queue, {.key = "zoë"}));
    unbox(bank.tills.send(shop.operators, "zoë", poke{"new"}));
    check_all_know(bank, answer, "job_failed");
    CAF_CHECK_EQUAL(code_of(keyed.get()), "job_failed");
    CAF_CHECK(!bank::has(tables_having(shop, "zoë"), "replies"));
    bank.serve();
    CAF_CHECK_EQUAL(code_of(bank.ask(bank.tills, "zoë", "4", "key")), "new;4;");
  });
}

CAF_TEST(an erase tells the senders of queued mail and of promises) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    unbox(bank.ask(bank.front, "ada", "ask_promise 1"));
    bank.await_till("zoë", "1;");
    shop.restart();
    shop.db->run(
      "INSERT INTO inbox_jobs (queue, payload) VALUES ('inbox.signals', "
      R"('{"queue": "tills", "key": "tills/zoë", "topic": "call", "value": )"
      R"({"poke": {"text": "2"}, "inbox.from": [")"
      + shop.table + R"(", "jobs", ")" + id_text(bank::id_of(shop, "ada"))
      + R"("]}}'))");
    unbox(shop.operators.erase(bank.till_queue, {.key = "zoë"}));
    bank.serve();
    await_log(shop, "ada", "ask_promise 1;got=job_failed;failed 2;");
    await_routed(shop);
    unbox(shop.operators.erase(bank.till_queue, {.key = "zoë"})); // the notice
    CAF_CHECK_EQUAL(tables_having(shop, "zoë"), "");
  });
}

CAF_TEST(a discard tells the sender that an earlier release has not told) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    unbox(bank.tills.send(shop.operators, "zoë", poke{"first"}));
    unbox(bank.ask(bank.front, "ada", "ask 1"));
    bank.await_unread(2);
    const auto body
      = shop.db->ask("SELECT body FROM inbox_messages WHERE ordinal = 2")[0][0]
          .value_or("");
    const auto id = bank.till_id("zoë");
    unbox(shop.operators.set_aside(bank.till_queue, id, {.number = 1}));
    shop.db->run("DELETE FROM inbox_messages WHERE topic = 'call'");
    shop.db->run("UPDATE inbox_messages SET body = '" + body + "'");
    unbox(shop.operators.discard_message(
      bank.till_queue, id, bank.await_aside(bank.till_queue, 1)[0].number));
    await_log(shop, "ada", "ask 1;got=handler_failed;");
  });
}

CAF_TEST(a reply that is set aside ends its call and its promise) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    unbox(bank.tills.send(shop.operators, "zoë", poke{"first"}));
    unbox(bank.front.send(shop.operators, "ada", defer{{"ask_flaky 1"}},
                          {.request_key = "key"}));
    await_log(shop, "ada", "ask_flaky 1;");
    unbox(shop.operators.pause(shop.queue));
    bank.serve();
    bank.await_till("zoë", "first;1;");
    bank.await_unread(1);
    unbox(shop.operators.set_aside(shop.queue, bank::id_of(shop, "ada"),
                                   {.number = 2}));
    CAF_CHECK_EQUAL(code_of(bank.ask<defer>(bank.front, "ada", "", "key")),
                    "handler_failed");
    CAF_CHECK(
      unbox(shop.operators.show_actor(shop.queue, "ada")).timers.empty());
  });
}

CAF_TEST(a promise that fails for no reader is kept but not resent in bulk) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    for (const auto* key : {"refuses", "expires", "erases"})
      unbox(bank.front.send(shop.operators, key, defer{{key}}));
    unbox(bank.ask(bank.front, "refuses", "keep badly"));
    unbox(bank.ask(bank.front, "erases", "erase"));
    await_log(shop, "expires", "expires;");
    pass(shop, 2h);
    for (const auto& message : bank.await_aside(shop.queue, 3))
      CAF_CHECK(bank::has(message.json, message.actor_key));
    CAF_CHECK_EQUAL(
      unbox(shop.operators.resend_messages(shop.queue, "promise")).kept, 3U);
  });
}

CAF_TEST(a failure is kept at its receiver if its sender has ended) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.has_outage = true;
    bank.serve();
    unbox(bank.ask(bank.front, "ada", "close refuse"));
    unbox(bank.ask(bank.front, "bob", "close flaky"));
    bank.await_aside(bank.till_queue, 2);
    await_routed(shop);
    bank.has_outage = false;
    CAF_CHECK_EQUAL(
      unbox(shop.operators.resend_messages(bank.till_queue, "outage")).rows,
      1U);
    bank.await_till("zoë", "flaky;");
    CAF_CHECK(
      bank::has(bank.await_aside(bank.till_queue, 1)[0].reason, "not today"));
  });
}

CAF_TEST(a refusal is kept also if its receiver has deleted its row) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    branch bank{shop};
    bank.till_settings.delete_when_done = true;
    bank.serve();
    ask(shop, "ada", "close refuse");
    CAF_CHECK_EQUAL(bank.await_aside(bank.till_queue, 1)[0].actor_key, "zoë");
  });
}

CAF_TEST(a failed promise is not resent in bulk if its sender has ended) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    unbox(bank.ask(bank.front, "ada", "close_later 1"));
    bank.await_till("zoë", "1;");
    unbox(bank.ask(bank.tills, "zoë", "keep badly"));
    CAF_CHECK(
      bank::has(bank.await_aside(bank.till_queue, 1)[0].reason, "has run"));
    CAF_CHECK_EQUAL(
      unbox(shop.operators.resend_messages(bank.till_queue, "no")).kept, 1U);
  });
}

CAF_TEST(a restored sender learns what has happened since its cancel) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    unbox(bank.tills.send(shop.operators, "zoë", poke{"first"}));
    ask(shop, "ada", "ask 1");
    ask(shop, "ada", "send refuse");
    bank.await_unread(3);
    const auto id = bank::id_of(shop, "ada");
    unbox(shop.operators.cancel(shop.queue, {id}));
    bank.serve();
    CAF_CHECK(bank::has(bank.await_aside(bank.till_queue, 1)[0].reason,
                        "sender was told"));
    pass(shop, 1h);
    unbox(shop.operators.redrive(shop.queue, {.ids = {id}}));
    await_log(shop, "ada", "ask 1;send refuse;got=first;1;;failed refuse;");
  });
}

CAF_TEST(a message whose sender was told stays marked if its resend fails) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.has_outage = true;
    bank.serve();
    ask(shop, "ada", "send flaky");
    const auto first = bank.await_aside(bank.till_queue, 1)[0];
    unbox(
      shop.operators.resend_message(bank.till_queue, first.job, first.number));
    bank.await_aside(bank.till_queue, 1);
    CAF_CHECK_EQUAL(
      unbox(shop.operators.resend_messages(bank.till_queue, "outage")).kept,
      1U);
    await_log(shop, "ada", "send flaky;failed flaky;");
  });
}

CAF_TEST(a promise that an operator ends frees its key and ends its repeat) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    const auto order = [&] {
      unbox(bank.front.send(shop.operators, "ada", defer{{"1"}},
                            {.request_key = "key"}));
    };
    order();
    await_log(shop, "ada", "1;");
    const auto id = bank::id_of(shop, "ada");
    unbox(shop.operators.set_aside(shop.queue, id, {.number = -1}));
    unbox(shop.operators.resend_message(
      shop.queue, id, bank.await_aside(shop.queue, 1)[0].number));
    await_log(shop, "ada", "1;1;");
    shop.restart();
    unbox(shop.operators.cancel(shop.queue, {id}));
    unbox(shop.operators.redrive(shop.queue, {.ids = {id}}));
    order();
    unbox(shop.operators.set_aside(shop.queue, id, {.number = 3}));
    CAF_CHECK(unbox(shop.operators.mail(shop.queue, id)).messages.empty());
  });
}

CAF_TEST(an operator who interrupts a turn costs its message no try) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    constexpr int messages = 12;
    branch bank{shop};
    for (int count = 0; count < messages; ++count)
      send(shop, "ada", "hold");
    bank.is_held = true;
    bank.serve(false, messages);
    for (int number = messages; number > 1; --number) {
      // A suspect of a crash would wait 30 s for the handlers that hang.
      CAF_REQUIRE(
        eventually([&] { return bank.holds > messages - number; }, 25s));
      CAF_CHECK(shop.operators.set_aside(shop.queue, bank::id_of(shop, "ada"),
                                         {.number = number}));
    }
    bank.is_held = false;
    await_log(shop, "ada", "hold;");
  });
}

CAF_TEST(mail for the calls of an erased actor is dropped) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve(false);
    unbox(bank.tills.send(shop.operators, "zoë", poke{"first"}));
    unbox(bank.ask(bank.front, "SECRET", "ask 1"));
    unbox(bank.ask(bank.front, "SECRET", "send refuse"));
    bank.await_unread(3);
    shop.restart();
    unbox(shop.operators.erase(shop.queue, {.key = "SECRET"}));
    bank.serve();
    bank.await_aside(bank.till_queue, 1);
    await_routed(shop);
    CAF_CHECK_EQUAL(tables_having(shop, "SECRET"), "");
  });
}

CAF_TEST(a refused request leaves no actor and its resend starts one) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    CAF_CHECK_EQUAL(code_of(bank.ask(bank.front, "ada", "refuse")),
                    "constraint");
    send(shop, "bob", "refuse");
    const auto aside = bank.await_aside(shop.queue, 1);
    bank::await_jobs(shop, 0, "finished_at IS NULL");
    unbox(
      shop.operators.resend_message(shop.queue, aside[0].job, aside[0].number));
    CAF_CHECK(bank.await_aside(shop.queue, 1)[0].job != aside[0].job);
  });
}

CAF_TEST(a resend revives only what is still current) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.has_outage = true;
    bank.serve();
    for (const auto* key : {"same", "replaced", "cancelled", "erased"})
      ask(shop, key, "timer flaky");
    ask(shop, "erased", "later flaky");
    pass(shop, 2min);
    bank::send_json(shop, "erased",
                    R"({"inbox.failed": {"value": {"poke": 1}}})");
    bank.await_aside(shop.queue, 6);
    ask(shop, "replaced", "timer other");
    ask(shop, "cancelled", "cancel");
    ask(shop, "erased", "erase");
    ask(shop, "erased", "new");
    CAF_CHECK(
      unbox(shop.operators.show_actor(shop.queue, "same")).timers.empty());
    bank.has_outage = false;
    for (const bool dry_run : {true, false})
      CAF_CHECK_EQUAL(unbox(shop.operators.resend_messages(
                              shop.queue, "outage", {.dry_run = dry_run}))
                        .rows,
                      1U);
    await_log(shop, "same", "timer flaky;flaky;");
    for (const auto& message : bank.await_aside(shop.queue, 5)) {
      CAF_CHECK(!shop.operators.resend_message(shop.queue, message.job,
                                               message.number));
      unbox(shop.operators.discard_message(shop.queue, message.job,
                                           message.number));
    }
    CAF_CHECK_EQUAL(ask(shop, "erased", "last"), "new;last;");
  });
}

CAF_TEST(a resent continuation keeps the promise of a request key) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.has_outage = true;
    bank.serve();
    const auto order = [&] {
      return code_of(
        bank.ask<defer>(bank.front, "ada", "ask_flaky 1", "order"));
    };
    for (int outage = 0; outage < 2; ++outage) {
      CAF_CHECK_EQUAL(order(), "handler_failed");
      bank.has_outage = outage == 0;
      CAF_CHECK_EQUAL(
        unbox(shop.operators.resend_messages(shop.queue, "outage")).rows, 1U);
    }
    CAF_CHECK_EQUAL(order(), "kept");
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "ask_flaky 1;flaky=1;;");
  });
}

CAF_TEST(a restored actor keeps the promise of a request key) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    unbox(bank.front.send(shop.operators, "ada", defer{{"1"}},
                          {.request_key = "key"}));
    await_log(shop, "ada", "1;");
    const auto id = bank::id_of(shop, "ada");
    unbox(shop.operators.cancel(shop.queue, {id}));
    CAF_CHECK_EQUAL(code_of(bank.ask<defer>(bank.front, "ada", "1", "key")),
                    "job_failed");
    unbox(shop.operators.redrive(shop.queue, {.ids = {id}}));
    unbox(bank.front.send(shop.operators, "ada", defer{{"1"}},
                          {.request_key = "key"}));
    CAF_CHECK_EQUAL(ask(shop, "ada", "keep"), "1;keep;");
    CAF_CHECK_EQUAL(code_of(bank.ask<defer>(bank.front, "ada", "1", "key")),
                    "kept");
  });
}

CAF_TEST(the end of an asked job reaches its actor and holds back a redrive) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    const auto helpers = unbox(shop.helpers.to_subscription());
    const auto last_job = [&] {
      return shop.db->count(
        "SELECT max(id) FROM inbox_jobs WHERE queue = 'helpers'");
    };
    for (const auto* key : {"alone", "bulk"}) {
      ask(shop, key, "ask_job 1");
      unbox(
        shop.operators.cancel(helpers, {last_job()}, {.in_bulk = *key == 'b'}));
      await_log(shop, key, "ask_job 1;got=job_failed;");
    }
    service failing{shop.make_pool(), {.log = {}}};
    unbox(failing
            .serve(
              shop.helpers,
              [](const std::string&) { throw std::runtime_error{"no"}; },
              workflow_shop::settings())
            .start());
    ask(shop, "dead", "ask_job 1");
    await_log(shop, "dead", "ask_job 1;got=job_failed;");
    CAF_CHECK_EQUAL(unbox(shop.operators.redrive(helpers)).kept, 1U);
  });
}

CAF_TEST(a rule that ends the transaction of SQLite fails only its message) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    shop.db->run("CREATE TABLE once (n int PRIMARY KEY ON CONFLICT ROLLBACK)");
    shop.db->run("CREATE TABLE late (n int REFERENCES once DEFERRABLE "
                 "INITIALLY DEFERRED)");
    branch bank{shop};
    bank.serve();
    for (const auto* text : {"sql INSERT INTO once VALUES (1), (1)",
                             "sql INSERT INTO late VALUES (2)"}) {
      CAF_CHECK_EQUAL(code_of(bank.ask(bank.front, "ada", text)),
                      "handler_failed");
      CAF_CHECK_EQUAL(
        code_of(bank.front.ask(*shop.server, "ada", poke{text}, 30s)),
        "handler_failed");
    }
    CAF_CHECK_EQUAL(ask(shop, "ada", "next"), "next;");
  });
}

CAF_TEST(after a crash the suspect is named with the command that ends it) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    for (const auto* text : {"innocent", "hold", "after"})
      send(shop, "ada", text);
    shop.db->run(
      "UPDATE inbox_jobs SET attempts = 1"); // by a claim that has died
    bank.is_held = true;
    bank.serve();
    CAF_CHECK(eventually([&] {
      return bank::has(
        doctor_text(shop),
        "message 2, \"poke\" inboxctl actor set-aside -- jobs ada 2");
    }));
    const auto done = shop.operators.set_aside(
      shop.queue, bank::id_of(shop, "ada"), {.number = 2});
    bank.is_held = false;
    unbox(done);
    CAF_CHECK_EQUAL(ask(shop, "ada", "next"), "innocent;after;next;");
    CAF_CHECK(!bank::has(doctor_text(shop), "died"));
  });
}

CAF_TEST(an actor that waits for a lock is named by its key) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    shop.db->run("CREATE TABLE audit (n int); INSERT INTO audit VALUES (1)");
    branch bank{shop};
    bank.serve();
    const auto locker = shop.client();
    locker->run("BEGIN; UPDATE audit SET n = 2");
    send(shop, "ada", "sql UPDATE " + shop.name_of("audit") + " SET n = 3");
    CAF_CHECK(eventually([&] {
      return bank::has(doctor_text(shop), "delays job 1 (the actor \"ada\")");
    }));
    CAF_CHECK(bank::has(
      unbox(shop.operators.show_actor(shop.queue, "ada")).last_error, "lock"));
    locker->run("COMMIT");
  });
}

CAF_TEST(an erase finds each spelling of a key and clears the heartbeats) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    ask(shop, "Зоя<1>", "first");
    CAF_REQUIRE(eventually(
      [&] { return bank::has(tables_having(shop, "Зоя"), "processes"); }));
    shop.db->run("INSERT INTO inbox_processes SELECT 'killed', seen_at, status "
                 "FROM inbox_processes");
    shop.restart();
    const job_queue<std::string> routed{"inbox.signals", shop.table};
    for (const std::string key : {"/Зоя<1>", R"(\/\u0417\u043e\u044f<1>)",
                                  R"(/\u0417\u043E\u044F\u003C1\u003E)",
                                  R"(/Зоя\u003c1\u003e)", "/Зоя<12>"})
      unbox(routed.enqueue(
        shop.operators,
        R"({"queue": "jobs", "topic": "call", "key": "jobs)" + key + "\"}"));
    CAF_CHECK_EQUAL(
      unbox(shop.operators.erase(shop.queue, {.key = "Зоя<1>"})).routed, 4U);
    CAF_CHECK_EQUAL(tables_having(shop, "Зоя"), "jobs ");
  });
}

CAF_TEST(a key that an operator has set aside is free once its reply expires) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    unbox(bank.front.send(shop.operators, "ada", poke{"1"},
                          {.request_key = "key"}));
    unbox(shop.operators.set_aside(shop.queue, bank::id_of(shop, "ada"),
                                   {.number = 1}));
    bank.serve();
    CAF_CHECK_EQUAL(code_of(bank.ask(bank.front, "ada", "1", "key")),
                    "handler_failed");
    CAF_CHECK_EQUAL(ask(shop, "ada", "2"), "2;");
    shop.db->run("DELETE FROM inbox_replies");
    CAF_CHECK_EQUAL(code_of(bank.ask(bank.front, "ada", "3", "key")), "2;3;");
  });
}

CAF_TEST(a cancel does not wait for a handler that hangs) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.is_held = true;
    bank.serve(false, 2);
    ask(shop, "ada", "first");
    send(shop, "ada", "hold");
    CAF_REQUIRE(eventually([&] { return bank.holds > 0; }));
    const auto id = bank::id_of(shop, "ada");
    CAF_CHECK(unbox(shop.operators.cancel(shop.queue, {id}))[0]
              == cancel_state::cancelled);
    CAF_CHECK(!bank::has(
      shop.db->ask("SELECT errors FROM inbox_jobs")[0][0].value_or(""),
      "died"));
    bank.is_held = false;
    unbox(shop.operators.redrive(shop.queue, {.ids = {id}}));
    CAF_CHECK_EQUAL(ask(shop, "ada", "next"), "first;hold;next;");
  });
}

CAF_TEST(a sender learns whether the handler of a failed message has run) {
  on_each_database([](workflow_shop& shop) {
    branch bank{shop};
    bank.serve();
    ask(shop, "ada", "send_promise 1");
    bank.await_till("zoë", "1;");
    pass(shop, 2h);
    await_log(shop, "ada", "send_promise 1;failed promise after its handler;");
  });
}
