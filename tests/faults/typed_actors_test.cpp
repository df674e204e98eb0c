#define CAF_SUITE typed_actors
#include "inbox/durable.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/testing/test_service.hpp"
#include "workflow_fixture.hpp"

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
    {.poll_interval = 10ms, .on_failure = retry_by(backoff{.first = 1ms})});
  unbox(shop.server->start());
  return sums_in(shop);
}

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
        {.poll_interval = 10ms, .on_failure = retry_by(backoff{.first = 1ms})}),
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
