#define CAF_SUITE typed_actors
#include "inbox/delivery/delivery.hpp"
#include "inbox/durable.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/test/workflow_fixture.hpp"
#include "inbox/testing/test_service.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {
namespace typed {

/// Adds to the total, and then does what `action` names.
struct add {
  static constexpr std::string_view message_name = "add";
  double amount = 1;
  std::string action{};
  std::string target{};
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(add, amount, action, target)
};

struct reset {
  static constexpr std::string_view message_name = "reset";
};

std::function<void(const context&)> lose_attempt;

struct sum {
  double total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(sum, total)

  void on(reset) { total = 0; }

  expected<double> on(const add& message, effects& out) {
    total += message.amount;
    if (!message.target.empty())
      out.enqueue(job_queue<std::string>{"helpers", message.target}, out.key());
    if (message.action == "throw")
      throw std::runtime_error{"no luck"};
    if (message.action == "die")
      lose_attempt(out.job());
    if (message.action == "refuse")
      return refuse(errc::constraint, "not today");
    if (message.action == "overflow")
      total = std::numeric_limits<double>::infinity();
    if (message.action == "forward")
      out.send("neighbour", add{.amount = message.amount});
    if (message.action == "expire")
      out.send_later(720h, reset{});
    if (message.action == "publish")
      out.publish({.name = "news", .payload = out.key()});
    return total;
  }
};

using sums = durable<sum, add, reset>;

sums sums_in(const workflow_shop& shop) {
  return sums{"jobs", {.table = shop.table}};
}

sums serve_sums(workflow_shop& shop) {
  shop.server->serve(
    sums_in(shop),
    {.poll_interval = 50ms, .on_failure = retry_by(backoff{.first = 1ms})});
  unbox(shop.server->start());
  return sums_in(shop);
}

/// Passes each message on to a sum, and notes those that fail there.
struct clerk {
  std::string failures;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(clerk, failures)

  static void on(const add& message, effects& out) {
    const auto table = out.job().job().of().description.name().qualified();
    out.send(sums{"jobs", {.table = table}}, "ada", message);
  }

  void on_failed(const failed_message& failed, effects&) {
    failures += failed.queue + " " + failed.key + " "
                + failed.as<add>().value_or(add{}).action
                + (failed.was_refused ? ": " : "! ") + failed.reason + ";";
  }
};

std::int64_t rows_in(workflow_shop& shop, const std::string& rows) {
  return shop.db->count("SELECT count(*) FROM " + rows);
}

constexpr auto aside = "inbox_messages WHERE run_id LIKE 'aside:%'";

/// Replies after a wait, and fails once between its reply and its restart.
workflow<> slow_counter(std::atomic<int>& runs, int total, steps& s) {
  const auto asked = co_await s.receive<request<int>>("next", "add");
  co_await s.sleep("think", 1ms);
  s.reply(asked, ++runs == 1 ? -1 : total + asked.value);
  if (runs == 1)
    throw std::runtime_error{"after the reply"};
  co_await s.restart(total + asked.value);
}

} // namespace typed
} // namespace

CAF_TEST(a failed message changes nothing and the actor goes on) {
  on_each_database([](workflow_shop& shop) {
    using namespace typed;
    const auto actors = serve_sums(shop);
    const auto ask_for = [&](const char* action) {
      return actors.ask(shop.operators, "ada",
                        add{.action = action, .target = shop.table}, 2min,
                        action);
    };
    CAF_CHECK(ask_for("first") == 1.0);
    CAF_CHECK(refusal(ask_for("throw")).message().ends_with("no luck"));
    CAF_CHECK(refusal(ask_for("overflow")).code() == errc::handler_failed);
    CAF_CHECK(refusal(ask_for("publish")).code()
              == errc::handler_failed); // no route
    CAF_CHECK(refusal(ask_for("refuse")).code() == errc::constraint);
    CAF_CHECK_EQUAL(rows_in(shop, aside), 3);
    unbox(actors.send(shop.operators, "ada", add{.action = "refuse"}));
    unbox(
      send_message(shop.operators, shop.jobs, by_key{"jobs/ada"}, "call", 7));
    CAF_CHECK(ask_for("last") == 2.0);
    CAF_CHECK_EQUAL(rows_in(shop, aside), 5);
    CAF_CHECK_EQUAL(
      rows_in(shop, "inbox_jobs WHERE queue = 'helpers' AND payload = 'ada'"),
      2);
    CAF_CHECK(unbox(actors.state(shop.operators, "ada")).total == 2);
    auto stray = unbox(actors.to_message("ada", add{}));
    stray.key = "ada";
    CAF_CHECK(refusal(ask(shop.operators, shop.queue, stray, 2min)).code()
              == errc::invalid_setting);
    CAF_CHECK(refusal(actors.send(shop.operators, "", reset{})).code()
              == errc::invalid_setting);
  });
}

CAF_TEST(an actor is told once of each message that its receiver has failed) {
  on_each_database([](workflow_shop& shop) {
    using namespace typed;
    const durable<clerk, add> clerks{"clerks", {.table = shop.table}};
    shop.server->serve(clerks);
    const auto actors = serve_sums(shop);
    for (const auto* action : {"refuse", "", "throw"})
      unbox(clerks.send(shop.operators, "bob", add{.action = action}));
    const auto failures = [&] {
      return unbox(clerks.state(shop.operators, "bob")).failures;
    };
    CAF_REQUIRE(eventually([&] { return failures().ends_with("no luck;"); }));
    CAF_CHECK_EQUAL(failures(),
                    "jobs ada refuse: not today;jobs ada throw! no luck;");
    CAF_CHECK_EQUAL(
      rows_in(shop,
              "inbox_messages WHERE start_payload LIKE '%sender was told%'"),
      1);
    // An address that is of no use stops no actor.
    auto stray = unbox(actors.to_message("ada", add{}));
    stray.json = R"({"inbox.from": ["nowhere"]})";
    unbox(send_signal(shop.operators, shop.queue, stray));
    CAF_CHECK(actors.ask(shop.operators, "ada", add{}, 2min) == 2.0);
    CAF_CHECK_EQUAL(rows_in(shop, aside), 2);
  });
}

CAF_TEST(a locked actor can be read and a request does not outwait its timeout) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    run_in(where, [](workflow_shop& shop) {
      using namespace typed;
      const auto actors = serve_sums(shop);
      CAF_CHECK(actors.ask(shop.operators, "ada", add{}, 2min) == 1.0);
      const auto holder = shop.client();
      holder->run("BEGIN");
      holder->ask("SELECT id FROM inbox_jobs WHERE id = 1 FOR UPDATE");
      CAF_CHECK(unbox(actors.state(shop.operators, "ada")).total == 1);
      // Its connections would wait for longer than this test may take.
      const auto patient = shop.make_pool(
        {.how_connected = {.statement_timeout = 1h}});
      admin sender{patient};
      CAF_CHECK(refusal(actors.ask(sender, "ada", add{}, 1ms)).code()
                == errc::busy);
      holder->run("COMMIT");
      CAF_CHECK(actors.ask(sender, "ada", add{}, 2min) == 2.0);
    });
}

CAF_TEST(a reply is kept for a day or without a request key for a minute) {
  on_each_database([](workflow_shop& shop) {
    using namespace typed;
    const auto actors = serve_sums(shop);
    const auto ask_after = [&](duration time, std::int64_t replies_left) {
      shop.restart();
      shop.db->run("UPDATE inbox_replies SET expires_at = expires_at - "
                   + std::to_string(time.count()));
      serve_sums(shop);
      CAF_REQUIRE(eventually(
        [&] { return rows_in(shop, "inbox_replies") == replies_left; }));
      return actors.ask(shop.operators, "ada", add{}, 2min, "same");
    };
    CAF_CHECK(actors.ask(shop.operators, "ada", add{}, 2min) == 1.0);
    CAF_CHECK(ask_after(1min, 0) == 2.0);
    CAF_CHECK(actors.ask(shop.operators, "ada", add{}, 2min) == 3.0);
    CAF_CHECK(ask_after(23h, 1) == 2.0);
    CAF_CHECK(ask_after(1h, 0) == 4.0);
  });
}

CAF_TEST(lost attempts count only against the message that causes them) {
  on_each_database([](workflow_shop& shop) {
    using namespace typed;
    std::atomic<int> lost = 0;
    lose_attempt = [&](const context& job) {
      ++lost; // as if the lease of a dead process had ended
      shop.client()->run("UPDATE inbox_jobs SET locked_until = NULL, status = "
                         "'pending' WHERE id = "
                         + id_text(job.id()));
    };
    const auto actors = sums_in(shop);
    unbox(actors.send(shop.operators, "unlucky", add{}));
    shop.db->run("UPDATE inbox_jobs SET attempts = 12");
    for (int n = 0; n < 6; ++n)
      unbox(
        actors.send(shop.operators, "ada", add{.action = n == 5 ? "die" : ""}));
    CAF_CHECK(serve_sums(shop).ask(shop.operators, "ada", add{}, 2min) == 6.0);
    CAF_CHECK(actors.ask(shop.operators, "unlucky", add{}, 2min) == 2.0);
    CAF_CHECK_EQUAL(rows_in(shop, aside), 1);
    CAF_CHECK_GREATER(lost.load(), 0);
  });
}

CAF_TEST(backlogs of many actors are read once and their replies are pruned) {
  on_each_database([](workflow_shop& shop) {
    using namespace typed;
    const auto actors = sums_in(shop);
    const auto send_all = [&](int to_first) {
      for (int actor = 0; actor < 140; ++actor)
        unbox(actors.send(shop.operators, "\"é\\" + std::to_string(actor),
                          add{.action = "forward"}, {.request_key = "same"}));
      for (int n = 1; n <= to_first; ++n)
        unbox(actors.send(shop.operators, "busy",
                          add{.action = std::string(n == 40 ? 5000 : 0, 'x')},
                          {.request_key = std::to_string(n)}));
      serve_sums(shop);
      CAF_REQUIRE(eventually(
        [&] {
          return actors.state(shop.operators, "neighbour").value_or(sum{}).total
                   >= 140
                 && rows_in(shop, "inbox_messages") == 0;
        },
        4min));
      shop.restart();
    };
    send_all(10);
    send_all(250);
    CAF_CHECK(unbox(actors.state(shop.operators, "busy")).total == 250);
    CAF_CHECK_EQUAL(
      rows_in(shop,
              "inbox_replies WHERE request_key = '249' AND reply = '249.0'"),
      1);
    CAF_CHECK_EQUAL(
      rows_in(shop, R"(inbox_jobs WHERE payload = '{"total":1.0}')"), 140);
    CAF_CHECK_EQUAL(rows_in(shop, "inbox_replies"), 390);
    const auto commits = shop.db->count(
      "SELECT count(DISTINCT expires_at) FROM inbox_replies WHERE actor_key = "
      "'jobs/busy'");
    CAF_CHECK_LESS(commits, 50);
    shop.db->run(
      "UPDATE inbox_replies SET expires_at = 1 WHERE request_key = 'same'");
    serve_sums(shop);
    CAF_CHECK(
      eventually([&] { return rows_in(shop, "inbox_replies") == 250; }));
  });
}

CAF_TEST(a reply outlasts a replay and is dropped with a failed attempt) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<int> runs = 0;
    shop.server->serve(
      shop.jobs.to_subscription(
        {.poll_interval = 50ms, .on_failure = retry_by(backoff{.first = 1ms})}),
      [&runs](int total, steps& s) {
        return typed::slow_counter(runs, total, s);
      });
    unbox(shop.server->start());
    for (const int wanted : {5, 10})
      CAF_CHECK(ask<int>(shop.operators, shop.jobs, {"ada"}, "add", 5, 2min,
                         {.start = "0"})
                == wanted);
    CAF_CHECK_EQUAL(typed::rows_in(shop, "inbox_messages"), 0);
    shop.restart();
  });
}

CAF_TEST(an actor sends to itself later and publishes on the virtual clock) {
  using namespace typed;
  const testing::temporary_sqlite file;
  unbox(migrate(file.pool()));
  const sums actors{"sums"};
  testing::test_service service{file.pool()};
  service->serve(actors);
  service->serve(job_queue<std::string>{"news"}, [](const std::string&) {});
  service->route("news", unbox(standard_queue("news")).description);
  service.start();
  CAF_CHECK(actors.ask(service, "ada", add{.action = "expire"}, 1s) == 1.0);
  service.advance(719h);
  CAF_CHECK(actors.ask(service, "ada", add{.action = "publish"}, 1s) == 2.0);
  service.advance(1h);
  CAF_CHECK(actors.ask(service, "ada", add{}, 1s) == 1.0);
  CAF_CHECK_EQUAL(service.calls("news").size(), 1U);
}

CAF_TEST(an actor goes on if the database refuses its effects and its notice) {
  using namespace typed;
  workflow_shop shop{cell::sqlite_lease};
  const auto actors = sums_in(shop);
  auto refused = unbox(actors.to_message("ada", add{.target = "missing"}));
  refused.json.insert(1, R"("inbox.from": ["missing", "clerks", "1"], )");
  unbox(send_signal(shop.operators, shop.queue, refused));
  CAF_CHECK(serve_sums(shop).ask(shop.operators, "ada", add{}, 2min) == 1.0);
  CAF_CHECK_EQUAL(rows_in(shop, aside), 1);
}

CAF_TEST(the requests of one turn share their statements) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    const auto actors = typed::sums_in(shop);
    for (int key = 0; key < 50; ++key)
      unbox(actors.send(shop.operators, "ada", typed::add{},
                        {.request_key = std::to_string(key)}));
    shop.db->run("CREATE TABLE writes (at serial)");
    shop.db->run("CREATE FUNCTION note_write() RETURNS trigger LANGUAGE "
                 "plpgsql AS 'BEGIN INSERT INTO "
                 + shop.name_of("writes")
                 + " DEFAULT VALUES; RETURN NULL; END'");
    for (const std::string table : {"messages", "replies", "steps"})
      shop.db->run("CREATE TRIGGER note AFTER INSERT OR DELETE ON inbox_"
                   + table + " EXECUTE FUNCTION note_write()");
    typed::serve_sums(shop);
    CAF_REQUIRE(
      eventually([&] { return typed::rows_in(shop, "inbox_replies") == 50; }));
    CAF_CHECK_EQUAL(typed::rows_in(shop, "writes"), 3);
  });
}
