#define CAF_SUITE actor_timers
#include "inbox/sqlite/temporary.hpp"
#include "inbox/test/script_fixture.hpp"
#include "inbox/testing/test_service.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

void keep_time(machine& /*state*/, const std::string& text, effects& out) {
  if (text == "watch")
    out.set_timer("watchdog", 1h, ring{"silence"});
  if (text == "start")
    out.repeat_timer("meter", 1h, ring{"tick"});
  if (text == "stop")
    out.cancel_timer("meter");
  if (text == "remind" || text == "reminder")
    out.send_later(1h, ring{"reminder"});
  if (text == "erase")
    out.erase();
}

std::string timers_of(const workflow_shop& shop) {
  return shop.db
    ->ask("SELECT result FROM inbox_steps WHERE name = 'inbox.timers'")
    .at(0)
    .at(0)
    .value_or("");
}

void await_failures(const workflow_shop& shop, int count) {
  CAF_REQUIRE(eventually([&] {
    return bank::has(timers_of(shop), "\"failures\":" + std::to_string(count));
  }));
}

/// The code before `ring` was added.
struct machine_without_timers {
  std::string log;
  reply_promise<std::string> caller;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(machine_without_timers, log, caller)

  std::string on(const poke& message) { return log += message.text + ";"; }
};

/// Serves a script in a `test_service`.
struct clocked_machines {
  explicit clocked_machines(script run) {
    unbox(migrate(file.pool()));
    service->serve(actors, std::move(run));
    service.start();
  }

  void ask(const std::string& key, const std::string& text) {
    unbox(actors.ask(service, key, poke{text}, 1min));
  }

  void send(const std::string& key, const std::string& text) {
    unbox(actors.send(*service, key, poke{text}));
  }

  std::ptrdiff_t count_handled(const std::string& key) {
    return std::ranges::count(unbox(actors.state(service, key)).log, ';');
  }

  testing::temporary_sqlite file;
  machines actors{"machines"};
  testing::test_service service{file.pool()};
};

} // namespace

CAF_TEST(a watchdog that is set 100 times stores one timer and fires once) {
  on_each_database([](workflow_shop& shop) {
    std::string log;
    for (int count = 0; count < 100; ++count, log += "watch;")
      scripted::send(shop, "ada", "watch");
    const running service{shop, keep_time};
    await_log(shop, "ada", log);
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_jobs"), 1);
    CAF_CHECK_EQUAL(nlohmann::json::parse(timers_of(shop))["entries"].size(),
                    1U);
    pass(shop, 59min);
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "x"), log + "x;");
    pass(shop, 2min);
    await_log(shop, "ada", log + "x;silence;");
    pass(shop, 5h);
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "y"), log + "x;silence;y;");
  });
}

CAF_TEST(a timer that is cancelled or replaced in time never fires late) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, keep_time};
    for (const auto* text : {"start", "watch"})
      scripted::ask(shop, "ada", text);
    unbox(shop.server->pause("jobs"));
    for (const auto* text : {"stop", "watch"})
      scripted::send(shop, "ada", text);
    pass(shop, 2h);
    unbox(shop.server->resume("jobs"));
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "x"),
                    "start;watch;stop;watch;x;");
  });
}

CAF_TEST(a damaged agenda is kept and reported until it is repaired) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, keep_time};
    scripted::ask(shop, "ada", "watch");
    pass(shop, 0s);
    const auto stored = timers_of(shop);
    const auto store = [&shop](const std::string& text) {
      shop.db->run("UPDATE inbox_steps SET result = '" + text
                   + "' WHERE name = 'inbox.timers'");
    };
    store(stored.substr(0, 20));
    CAF_CHECK(bank::has(
      unbox(shop.operators.show_actor(shop.queue, "ada")).timers.at(0).error,
      "cannot be read"));
    unbox(shop.operators.retry_now(shop.queue, {bank::id_of(shop, "ada")}));
    bank::await_code_waits(shop, 1, "timers and open requests cannot be read");
    CAF_CHECK(std::ranges::any_of(
      unbox(shop.operators.doctor(shop.queue)), [](const finding& found) {
        return bank::has(found.fix, "damaged timers");
      }));
    scripted::send(shop, "ada", "start");
    bank::await_code_waits(shop, 1, "timers and open requests cannot be read");
    const auto counts = [&shop] {
      return shop.server->snapshot().queues.at(0);
    };
    const auto before = counts();
    CAF_REQUIRE(eventually([&] {
      shop.server->wake();
      return counts().empty_claims > before.empty_claims + 200;
    }));
    CAF_CHECK_LESS(counts().claimed, before.claimed + 5); // It does not spin.
    CAF_CHECK_EQUAL(timers_of(shop), stored.substr(0, 20));
    CAF_CHECK(bank::has(shop.steps_of(bank::id_of(shop, "ada")),
                        "inbox.timers:rejected"));
    store(stored);
    pass(shop, 2h);
    await_log(shop, "ada", "watch;start;silence;");
  });
}

CAF_TEST(ticks that are always late do not keep a new actor from starting) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<int> ticks{0};
    const running service{
      shop, [&](machine& state, const std::string& text, effects& out) {
        if (text == "start")
          out.repeat_timer("meter", 1ms, ring{"tick"});
        if (text != "tick")
          return;
        state.log.clear();
        ++ticks;
        std::this_thread::sleep_for(5ms);
      }};
    shop.server->pause("jobs").value();
    for (int actor = 0; actor < 300; ++actor)
      scripted::send(shop, std::to_string(actor), "start");
    shop.server->resume("jobs").value();
    CAF_REQUIRE(eventually([&] { return ticks > 300; }));
    CAF_CHECK_EQUAL(scripted::ask(shop, "new", "x"), "x;");
  });
}

CAF_TEST(a mailbox that never empties does not starve a timer) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<bool> has_fired{false};
    const std::string large(300'000, 'x'); // ends each turn
    admin sender{shop.make_pool()};
    for (const auto* text : {"set", "x", "x"})
      scripted::send(shop, "ada", text);
    const running service{
      shop, [&](machine& state, const std::string& text, effects& out) {
        state.log.clear();
        if (text == "set")
          out.set_timer("soon", 0s, ring{"fire"});
        has_fired = has_fired || text == "fire";
        if (has_fired)
          return;
        out.execute("SELECT length(?)", {large});
        unbox(machines_of(shop).send(sender, "ada", poke{"x"}));
      }};
    CAF_CHECK(eventually([&] { return has_fired.load(); }));
  });
}

CAF_TEST(missed ticks arrive as one and the next keeps its place) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, keep_time};
    scripted::ask(shop, "ada", "start");
    pass(shop, 10h + 50min);
    await_log(shop, "ada", "start;tick;");
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "x"), "start;tick;x;");
    pass(shop, 11min);
    await_log(shop, "ada", "start;tick;x;tick;");
  });
}

CAF_TEST(a repeating timer outlives exceptions and rejected commits) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<bool> throws{true};
    const running service{
      shop, [&](machine& state, const std::string& text, effects& out) {
        if (text == "tick" && throws)
          throw std::runtime_error{"an outage"};
        if (text == "tick")
          out.execute("INSERT INTO " + shop.name_of("ticks") + " VALUES (1)");
        keep_time(state, text, out);
      }};
    scripted::ask(shop, "ada", "start");
    for (int failures = 1; failures <= 6; ++failures) {
      throws = failures <= 4; // Then the table is missing.
      pass(shop, 1h);
      await_failures(shop, failures);
    }
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "x"), "start;x;");
    const auto id = bank::id_of(shop, "ada");
    CAF_CHECK(bank::has(shop.steps_of(id), "timer meter, every 1h:retrying"));
    bank::await_jobs(shop, 1, "last_error LIKE '%meter%has failed%ticks%'");
    shop.db->run("CREATE TABLE ticks (number INTEGER)");
    pass(shop, 1min);
    await_log(shop, "ada", "start;x;tick;");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM ticks"), 1);
    CAF_CHECK(bank::set_aside(shop).empty());
  });
}

CAF_TEST(a single timer that fails is set aside while mail keeps coming) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<int> tries{0};
    std::atomic<bool> throws{true};
    const running service{
      shop, [&](machine& state, const std::string& text, effects& out) {
        if (text == "silence" && throws) {
          ++tries;
          admin sender{shop.make_pool()};
          unbox(machines_of(shop).send(sender, "ada", poke{"x"}));
          throw std::runtime_error{"an outage"};
        }
        keep_time(state, text, out);
      }};
    scripted::ask(shop, "ada", "watch");
    pass(shop, 2h);
    await_log(shop, "ada", "watch;x;x;x;");
    CAF_CHECK_EQUAL(tries.load(), 3);
    const auto aside = bank::set_aside(shop);
    CAF_REQUIRE_EQUAL(aside.size(), 1U);
    throws = false;
    unbox(
      shop.operators.resend_message(shop.queue, aside[0].job, aside[0].number));
    await_log(shop, "ada", "watch;x;x;x;silence;");
  });
}

CAF_TEST(timers end with their actor and return with it) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, keep_time};
    for (const auto* key : {"ada", "bob"})
      for (const auto* text : {"start", "remind"})
        scripted::ask(shop, key, text);
    scripted::ask(shop, "ada", "erase");
    scripted::ask(shop, "ada", "x");
    const auto bob = bank::id_of(shop, "bob");
    pass(shop, 0s);
    unbox(shop.operators.cancel(shop.queue, {bob}));
    pass(shop, 90min);
    bank::await_jobs(shop, 0, "queue = 'inbox.signals' AND status <> 'done'");
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "y"), "x;y;");
    unbox(shop.operators.redrive(shop.queue, {.ids = {bob}}));
    await_log(shop, "bob", "start;remind;tick;reminder;");
  });
}

CAF_TEST(a timer waits for code that knows its message and holds back no mail) {
  on_each_database([](workflow_shop& shop) {
    {
      const running service{shop, keep_time};
      scripted::ask(shop, "ada", "start");
      scripted::ask(shop, "bob", "watch");
    }
    {
      const bank::process old_code{
        shop, bank::code_of<durable<machine_without_timers, poke>>(shop)};
      pass(shop, 1h);
      bank::await_code_waits(shop, 2, "ring");
      CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "x"), "start;x;");
      pass(shop, 6min);
      CAF_REQUIRE(
        eventually([&] { return bank::set_aside(shop).size() == 1; }));
    }
    const auto passed = shop.ahead.exchange({}); // A start checks the clock.
    const running service{shop, keep_time};
    pass(shop, passed + 1min);
    await_log(shop, "ada", "start;x;tick;");
    CAF_CHECK_EQUAL(log_of(shop, "bob"), "watch;");
  });
}

CAF_TEST(a timer that its actor could not handle fails the message that sets it) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    const running service{
      shop, [](machine&, const std::string& text, effects& out) {
        if (text == "unlisted")
          out.set_timer("t", 1s, bank::award{});
        if (text == "period")
          out.repeat_timer("t", 0s, ring{});
        for (int timer = 0; text == "many" && timer < 2; ++timer)
          out.set_timer(std::to_string(timer), 1h,
                        ring{std::string(600'000, 'x')});
      }};
    for (const auto& [text, advice] :
         {std::pair{"unlisted", "internal_messages"},
          std::pair{"period", "at least 1 ms"}, std::pair{"many", "at most"}})
      CAF_CHECK(bank::has(
        refusal(machines_of(shop).ask(shop.operators, "ada", poke{text}, 2min))
          .message(),
        advice));
  });
}

CAF_TEST(the test clock fires every tick) {
  clocked_machines test{keep_time};
  test.ask("ada", "start");
  test.send("bob", "remind");
  test.service.advance(10h + 30min);
  for (const auto* key : {"ada", "bob"})
    CAF_CHECK_EQUAL(test.count_handled(key), 11);
}

CAF_TEST(the test clock waits for the handler that sets the first timer) {
  std::atomic<bool> has_begun{false};
  clocked_machines test{
    [&](machine& state, const std::string& text, effects& out) {
      if (!has_begun.exchange(true))
        std::this_thread::sleep_for(100ms);
      keep_time(state, text, out);
    }};
  test.send("ada", "start");
  CAF_REQUIRE(eventually([&] { return has_begun.load(); }));
  test.service.advance(3h + 30min);
  CAF_CHECK_EQUAL(test.count_handled("ada"), 4);
}

// Real time passes while the clock stops at a timer. The two ticks drift apart,
// so that the later one comes due at each moment of the stop.
CAF_TEST(the test clock waits for a timer that comes due during a stop) {
  clocked_machines test{[](machine&, const std::string& text, effects& out) {
    if (text == "start") {
      out.repeat_timer("early", 1h, ring{"early"});
      out.repeat_timer("late", 1h + 1ms, ring{"late"});
    }
    if (text == "late")
      out.set_timer("echo", 30min, ring{"echo"});
  }};
  test.ask("ada", "start");
  test.service.advance(50h + 45min);
  CAF_CHECK_EQUAL(test.count_handled("ada"), 1 + 3 * 50);
}
