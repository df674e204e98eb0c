#define CAF_SUITE actor_calls
#include <future>

#include "inbox/actors/outbox.hpp"
#include "inbox/test/script_fixture.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

/// "ask TEXT" pokes bob, "wait TEXT" defers to him, and "job TEXT" asks a
/// helper. The continuation passes the result on to the caller.
script forwarding(const workflow_shop& shop) {
  return [&shop](machine& state, const std::string& text, effects& out) {
    if (text.starts_with("ask "))
      out.ask(machines_of(shop), "bob", poke{text.substr(4)}, 10min,
              answered{"got"});
    if (text.starts_with("wait "))
      out.ask(machines_of(shop), "bob", defer{text.substr(5)}, 10min,
              answered{"got"});
    if (text.starts_with("job "))
      out.ask(shop.helpers, text.substr(4), 10min, answered{"got"});
    if (text == "keyed job")
      out.ask(shop.helpers, "x", 10min, answered{"got"}, {.request_key = "k"});
    if (text == "throw" || text == "got=bad;")
      throw std::runtime_error{"no luck"};
    if (text.starts_with("got=") || text == "answer")
      out.reply(state.caller, text);
    if (text == "erase")
      out.erase();
  };
}

expected<std::string> ask_later(workflow_shop& shop, const std::string& key,
                                const std::string& text,
                                std::optional<std::string> request_key = {}) {
  admin caller{shop.make_pool()};
  return machines_of(shop).ask(caller, key, defer{text}, 2min,
                               std::move(request_key));
}

auto begin_asking(workflow_shop& shop, const std::string& key,
                  const std::string& text,
                  std::optional<std::string> request_key = {}) {
  return std::async(std::launch::async, ask_later, std::ref(shop), key, text,
                    std::move(request_key));
}

} // namespace

CAF_TEST(an actor gets a reply or an error as mail and answers its caller) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, forwarding(shop)};
    CAF_CHECK(ask_later(shop, "ada", "ask hello") == "got=hello;");
    CAF_CHECK(ask_later(shop, "ada", "ask refuse") == "got=constraint");
    CAF_CHECK(bank::set_aside(shop).empty());
    CAF_CHECK(ask_later(shop, "ada", "ask throw") == "got=handler_failed");
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 1U);
  });
}

CAF_TEST(a request that cannot be delivered gives its error to the asker) {
  on_each_database([](workflow_shop& shop) {
    unbox(shop.helpers.enqueue(shop.operators, "", {.unique_key = "jobs/bob"}));
    const running service{shop, forwarding(shop)};
    CAF_CHECK(ask_later(shop, "ada", "ask hello") == "got=job_failed");
  });
}

CAF_TEST(two actors ask each other with one worker) {
  on_each_database([](workflow_shop& shop) {
    scripted::send(shop, "ada", "bob");
    scripted::send(shop, "bob", "ada");
    const running service{
      shop, [&](machine&, const std::string& text, effects& out) {
        if (text == "ada" || text == "bob")
          out.ask(machines_of(shop), text, poke{"hi"}, 10min, answered{"got"});
      }};
    CAF_REQUIRE(eventually([&] {
      return bank::has(log_of(shop, "ada"), "got=ada;hi;")
             && bank::has(log_of(shop, "bob"), "got=bob;hi;");
    }));
  });
}

CAF_TEST(a call is answered once and a late reply is no second answer) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, forwarding(shop)};
    scripted::ask(shop, "ada", "wait slow");
    await_log(shop, "bob", "slow;");
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "x"), "wait slow;x;");
    pass(shop, 11min);
    await_log(shop, "ada", "wait slow;x;got=timed_out;");
    scripted::ask(shop, "bob", "answer");
    await_routed(shop);
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "wait slow;x;got=timed_out;");
    CAF_CHECK(bank::set_aside(shop).empty());
  });
}

CAF_TEST(no time out overtakes a reply that is in the mailbox) {
  on_each_database([](workflow_shop& shop) {
    constexpr int calls = 150; // more than one turn reads
    const machines others{"others", {.table = shop.table}};
    shop.server->serve(others, script{[](auto&, auto&, auto&) {}},
                       quick_settings());
    const running service{
      shop, [&](machine& state, const std::string& text, effects& out) {
        if (text.starts_with("got="))
          state.log.resize(state.log.size() - text.size() - 1);
        if (text == "got=timed_out")
          state.log += "late;";
        for (int call = 0; text == "ask" && call < calls; ++call)
          out.ask(others, std::to_string(call), poke{}, 20s, answered{"got"});
        if (text == "ask")
          out.send("ada", poke{"block"});
        if (text != "block")
          return;
        const auto watcher = shop.client();
        eventually([&] {
          return watcher->count("SELECT count(*) FROM inbox_jobs WHERE queue = "
                                "'inbox.signals' AND status = 'done'")
                 == (2 * calls) + 1;
        });
        shop.ahead = 21s;
      }};
    scripted::ask(shop, "ada", "ask");
    await_log(shop, "ada", "ask;block;");
    await_routed(shop);
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "ask;block;");
  });
}

CAF_TEST(a repeat of a request with an open promise waits for the same reply) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, forwarding(shop)};
    auto first = begin_asking(shop, "ada", "hold", "order");
    await_log(shop, "ada", "hold;");
    CAF_CHECK(machines_of(shop).send(shop.operators, "ada", defer{"hold"},
                                     {.request_key = "order"})
              == signal_result::duplicate);
    scripted::ask(shop, "ada", "answer");
    scripted::ask(shop, "ada", "got=again");
    CAF_CHECK(first.get() == "answer");
    CAF_CHECK(ask_later(shop, "ada", "hold", "order") == "answer");
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "hold;answer;got=again;");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_messages"), 0);
  });
}

CAF_TEST(the caller of a promise that is not kept gets an error) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, forwarding(shop)};
    CAF_MESSAGE("its continuation fails, and can be resent");
    CAF_CHECK(refusal(ask_later(shop, "ada", "ask bad")).code()
              == errc::handler_failed);
    const auto aside = bank::set_aside(shop);
    CAF_REQUIRE_EQUAL(aside.size(), 1U);
    CAF_CHECK(bank::has(aside[0].json, R"("value":"bad;")"));
    CAF_MESSAGE("its actor is erased");
    auto forwarded = begin_asking(shop, "ada", "wait slow");
    await_log(shop, "bob", "bad;slow;");
    scripted::ask(shop, "bob", "erase");
    CAF_CHECK(forwarded.get() == "got=job_failed");
    CAF_MESSAGE("its time is over");
    auto forgotten = begin_asking(shop, "cleo", "hold");
    await_log(shop, "cleo", "hold;");
    pass(shop, 61min);
    CAF_CHECK(bank::has(refusal(forgotten.get()).message(), "promise"));
  });
}

CAF_TEST(a reply to an erased actor reaches no successor) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, forwarding(shop)};
    scripted::ask(shop, "ada", "wait slow");
    await_log(shop, "bob", "slow;");
    scripted::ask(shop, "ada", "erase");
    scripted::ask(shop, "ada", "job unserved");
    scripted::ask(shop, "bob", "answer");
    await_routed(shop);
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "job unserved;");
  });
}

CAF_TEST(an asked job cannot have a request key) {
  workflow_shop shop{cell::sqlite_lease};
  const running service{shop, forwarding(shop)};
  const auto why = refusal(
    machines_of(shop).ask(*shop.server, "ada", poke{"keyed job"}, 2min));
  CAF_CHECK_NOT_EQUAL(why.message().find("request key"), std::string::npos);
}

CAF_TEST(an actor gets the result or the final error of a job) {
  on_each_database([](workflow_shop& shop) {
    shop.server->serve(
      shop.helpers,
      [](const std::string& job) {
        if (job == "large")
          return ack_with(std::string(max_result_size, 'x'));
        return job == "dies"    ? retry("no")
               : job == "drops" ? drop("no")
                                : ack_with("done " + job);
      },
      workflow_shop::settings());
    const running service{shop, forwarding(shop)};
    CAF_CHECK(ask_later(shop, "ada", "job 7") == "got=done 7");
    CAF_CHECK(ask_later(shop, "ada", "job dies") == "got=job_failed");
    CAF_CHECK(ask_later(shop, "ada", "job drops") == "got=job_failed");
    CAF_CHECK(ask_later(shop, "ada", "job large") == "got=too_large");
  });
}

CAF_TEST(the outcome of a job carries a message for an actor) {
  on_each_database([](workflow_shop& shop) {
    shop.server->serve(
      shop.helpers,
      [&shop](const std::string& key) {
        return ack()
          .then(machines_of(shop), key, poke{"first"})
          .then(machines_of(shop), key, poke{"second"});
      },
      workflow_shop::settings());
    const running service{shop, forwarding(shop)};
    unbox(shop.helpers.enqueue(shop.operators, "ada"));
    await_log(shop, "ada", "first;second;");
    const auto invalid = unbox(shop.helpers.enqueue(shop.operators, ""));
    CAF_CHECK(bank::has(shop.await_end(invalid), "not a valid key"));
  });
}

CAF_TEST(a workflow awaits a reply and sends each request once) {
  on_each_database([](workflow_shop& shop) {
    const auto actors = machines_of(shop);
    const auto flow = [&](std::string round,
                          steps& s) -> workflow<std::string> {
      const defer slow{"slow"};
      const poke refused{"refuse"};
      const poke quick{"answer"};
      if (round == "1") {
        const auto late = co_await s.ask("ask", actors, "bob", slow, 10min);
        co_await s.restart(std::string{to_string(late.error().code())});
      }
      const auto first = co_await s.ask("ask", actors, "bob", quick, 10min);
      const auto second = co_await s.ask("again", actors, "bob", refused,
                                         10min);
      co_return round + " " + first.value_or("") + second.error().message();
    };
    shop.server->serve(shop.helpers, flow, workflow_shop::settings());
    const running service{shop, forwarding(shop)};
    const auto id = unbox(shop.helpers.enqueue(shop.operators, "1"));
    await_log(shop, "bob", "slow;");
    pass(shop, 11min);
    CAF_CHECK_EQUAL(shop.await_end(id), "timed_out slow;answer;not today");
    await_routed(shop);
  });
}

CAF_TEST(actors that stop their service wait for no other handler) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    std::atomic<bool> may_end{false};
    shop.server->serve(shop.helpers, [&](const std::string&) {
      eventually([&] { return may_end.load(); });
      return ack();
    });
    const script fails = [](auto&, auto&, auto&) {
      throw std::runtime_error{"no luck"};
    };
    unbox(shop.server
            ->serve(machines_of(shop, {.max_attempts = 1000}), fails,
                    {.poll_interval = 50ms, .on_failure = fail_fast})
            .start());
    unbox(shop.helpers.enqueue(*shop.server, "slow"));
    bank::await_jobs(shop, 1, "status = 'running'");
    scripted::send(shop, "ada", "x");
    CAF_CHECK(shop.server->wait(2min));
    scripted::send(shop, "bob", "x");
    CAF_CHECK(
      !machines_of(shop).ask(shop.operators, "bob", poke{"refuse"}, 300ms));
    bank::await_jobs(
      shop, 1,
      "unique_key = 'jobs/bob' AND attempts = 0 AND last_error IS NULL");
    may_end = true;
    CAF_CHECK(!shop.server->stop());
  });
}

CAF_TEST(a service with actors and a relay stops without waiting) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    unbox(create_outbox(shop.make_pool()));
    outbox records{shop.make_pool(),
                   {.when = processed::when_sent, .relay = true}};
    shop.server->use(records.track("sold"));
    shop.server->route("sold",
                       [](const outgoing&) { return expected<void>{}; });
    unbox(shop.server
            ->serve(machines_of(shop), forwarding(shop), {.drain_timeout = 1h})
            .start());
    auto stopped = std::async(std::launch::async,
                              [&shop] { return shop.server->stop(); });
    CAF_CHECK(stopped.wait_for(30s) == std::future_status::ready);
    shop.server->drain(true);
    unbox(stopped.get());
  });
}

CAF_TEST(a drain serves the actors that running handlers wait for) {
  on_each_database([](workflow_shop& shop) {
    const machines front{"front", {.table = shop.table}};
    std::atomic<int> waiting{0};
    std::atomic<bool> has_drained{false};
    const auto ask_after_drain = [&](const std::string& text) {
      admin caller{shop.make_pool()};
      const auto actors = machines_of(shop);
      unbox(actors.ask(caller, text, poke{"early"}, 2min));
      ++waiting;
      const auto watcher = shop.client();
      eventually([&] { // The actor asks when no job is left.
        return has_drained
               && (text == "job"
                   || watcher->count("SELECT count(*) FROM inbox_jobs WHERE "
                                     "queue = 'helpers' AND status = 'done'")
                        == 1);
      });
      return actors.ask(caller, text, defer{"ask " + text}, 10s)
        .value_or("no reply");
    };
    shop.server->serve(
      shop.helpers,
      [&](const std::string& job) { return ack_with(ask_after_drain(job)); },
      workflow_shop::settings());
    shop.server->serve(
      front, script{[&](machine& state, const std::string& text, effects&) {
        eventually([&] { return waiting > 0; });
        state.log = ask_after_drain(text);
      }},
      quick_settings());
    const running service{shop, forwarding(shop)};
    const auto id = unbox(shop.helpers.enqueue(shop.operators, "job"));
    unbox(front.send(shop.operators, "ada", poke{"actor"}));
    CAF_REQUIRE(eventually([&] { return waiting == 2; }));
    shop.server->drain();
    has_drained = true;
    unbox(shop.server->stop());
    CAF_CHECK(shop.column(id, "result").starts_with("got="));
    CAF_CHECK(
      unbox(front.state(shop.operators, "ada")).log.starts_with("got="));
  });
}
