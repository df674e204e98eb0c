#define CAF_SUITE durable_handle
#include "inbox/test/workflow_fixture.hpp"

#include <caf/io/middleman.hpp>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/store/durable/request_status.hpp"
#include "inbox/test/counted_database.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct till {
  std::int64_t total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(till, total)

  expected<receipt> on(const order& sale) {
    if (sale.number < 0) // a code that a failed poll could have too
      return refuse(errc::conflict, "no refunds");
    return receipt{total += sale.number};
  }
  void on(receipt reset) { total = reset.number; }
  [[nodiscard]] receipt on(till_total /*query*/) const { return {total}; }
};

using tills = durable<till, order, receipt, till_total>;
using till_handle = inbox::durable_handle<tills>;

tills tills_of(const workflow_shop& shop) {
  return tills{"tills", {.table = shop.table}};
}

/// The queue does not poll, so each request has to wake it.
void serve_tills(workflow_shop& shop) {
  unbox(shop.server->serve(tills_of(shop), {.poll_interval = 1h}).start());
}

/// @returns a function that waits for the reply.
template <class Host, class... Key>
auto sell(Host& host, const till_handle& handle, std::string actor,
          std::int64_t number, Key... key) {
  return host.template send<receipt>(
    handle, std::move(actor), order{.number = number}, std::string{key}...);
}

void await_messages(const workflow_shop& shop, std::int64_t count) {
  CAF_REQUIRE(eventually([&] {
    return shop.db->count("SELECT count(*) FROM inbox_messages") == count;
  }));
}

} // namespace

CAF_TEST(a query of another node writes nothing and sees each reply) {
  on_each_database([](workflow_shop& shop) {
    serve_tills(shop);
    queue_host<caf::io::middleman> host;
    queue_host<caf::io::middleman> node;
    const auto port = or_exit(host.system.middleman().publish(
      spawn_handle(host.system, shop.make_pool(), tills_of(shop)), 0,
      "127.0.0.1"));
    const auto handle = or_exit(
      node.system.middleman().remote_actor<till_handle>("127.0.0.1", port));
    const auto total = [&](std::string key) {
      return unbox(node.send<receipt>(handle, std::move(key), till_total{})())
        .number;
    };
    CAF_CHECK_EQUAL(total("typo"), 0);
    for (int sale = 1; sale <= 10; ++sale) {
      unbox(tills_of(shop).ask(*shop.server, "ada", order{.number = 1}, 2min));
      CAF_CHECK_EQUAL(total("ada"), sale);
    }
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_jobs"), 1);
    // At most one for each sale; a direct turn stores none.
    CAF_CHECK_LESS_OR_EQUAL(
      shop.db->count("SELECT count(*) FROM inbox_replies"), 10);
  });
}

CAF_TEST(a node without a database asks actors in order) {
  on_each_database([](workflow_shop& shop) {
    serve_tills(shop);
    queue_host<caf::io::middleman> host;
    queue_host<caf::io::middleman> node;
    const auto port = or_exit(host.system.middleman().publish(
      spawn_handle(host.system, *shop.server, tills_of(shop),
                   {.poll_after = 1h}),
      0, "127.0.0.1"));
    const auto handle = or_exit(
      node.system.middleman().remote_actor<till_handle>("127.0.0.1", port));
    std::vector<std::function<expected<receipt>()>> replies;
    for (int sale = 0; sale < 90; ++sale)
      replies.emplace_back(sell(node, handle, std::to_string(sale % 3), 1));
    for (int sale = 0; const auto& reply : replies)
      CAF_CHECK_EQUAL(unbox(reply()).number, (sale++ / 3) + 1);
    actors::ask(node.self.ptr(), handle, 3600s, std::string{"0"}, receipt{5})
      .receive(
        [] {},
        [](const caf::error& why) { CAF_FAIL(to_failure(why).to_string()); });
    CAF_CHECK_EQUAL(refusal(sell(node, handle, "0", -1)()).code(),
                    errc::conflict);
    auto first = sell(node, handle, "0", 2, "once");
    CAF_CHECK_EQUAL(unbox(sell(node, handle, "0", 2, "once")()).number, 7);
    CAF_CHECK_EQUAL(unbox(first()).number, 7);
    CAF_CHECK_EQUAL(unbox(sell(node, handle, "0", 2, "once")()).number, 7);
    CAF_CHECK_EQUAL(refusal(sell(node, handle, "0", 2, "")()).code(),
                    errc::invalid_setting);
  });
}

CAF_TEST(a reply from this process needs no query) {
  workflow_shop shop{cell::sqlite_lease};
  serve_tills(shop);
  queue_host<> host;
  const auto counts = std::make_shared<counted_database>(shop.database());
  const auto handle = spawn_handle(host.system, pool{.to = counts},
                                   tills_of(shop), {.poll_after = 1h});
  CAF_CHECK_EQUAL(unbox(sell(host, handle, "ada", 1)()).number, 1);
  CAF_CHECK_EQUAL(counts->opens.load(), 1); // a poll has its own connection
  CAF_CHECK_EQUAL(unbox(sell(host, handle, "ada", 1, "a")()).number, 2);
}

CAF_TEST(a reply in another database is not taken for the same keys) {
  workflow_shop served{cell::sqlite_lease};
  workflow_shop idle{cell::sqlite_lease};
  serve_tills(served);
  queue_host<> host;
  auto open = sell(host,
                   spawn_handle(host.system, idle.make_pool(), tills_of(idle)),
                   "ada", 1, "a");
  await_messages(idle, 1);
  unbox(
    tills_of(served).ask(*served.server, "ada", order{.number = 9}, 1h, "a"));
  serve_tills(idle);
  CAF_CHECK_EQUAL(unbox(open()).number, 1);
}

CAF_TEST(polls find stored replies and actors that cannot reply) {
  on_each_database([](workflow_shop& shop) {
    serve_tills(shop);
    queue_host<> host;
    const auto handle = spawn_handle(host.system, *shop.server, tills_of(shop),
                                     {.poll_after = 1ms});
    unbox(sell(host, handle, "ada", 1, "a")());
    refusal(sell(host, handle, "ada", -1, "b")());
    CAF_REQUIRE(
      eventually([&] { return shop.column(1, "status") == "pending"; }));
    shop.db->run(
      "UPDATE inbox_jobs SET status = 'failed', finished_at = run_at");
    CAF_CHECK_EQUAL(unbox(sell(host, handle, "ada", 1, "a")()).number, 1);
    shop.restart();
    shop.db->run(
      "UPDATE inbox_jobs SET status = 'failed', finished_at = run_at");
    CAF_CHECK_EQUAL(refusal(sell(host, handle, "ada", 1)()).code(),
                    errc::outcome_unknown);
    shop.db->run("DELETE FROM inbox_messages");
    auto open = sell(host, handle, "bob", 1);
    await_messages(shop, 1);
    shop.db->run("DELETE FROM inbox_jobs");
    CAF_CHECK_EQUAL(refusal(open()).code(), errc::job_failed);
    CAF_CHECK_EQUAL(refusal(sell(host, handle, "ada", -1, "b")()).code(),
                    errc::conflict);
  });
}

CAF_TEST(a poll for many actors takes two statements) {
  on_each_database([](workflow_shop& shop) {
    std::vector<store::request_address> requests;
    for (int actor = 0; actor < 20; ++actor) {
      requests.push_back(
        {.actor_key = std::to_string(actor), .request_key = "a"});
      unbox(shop.jobs.enqueue(shop.operators, "x",
                              {.unique_key = requests.back().actor_key}));
    }
    const counted_database counts{shop.database()};
    const auto link = counts.connect();
    unbox(link->open());
    for (const auto& [address, status] : unbox(store::read_statuses(
           {*link, counts.speaks(), shop.queue}, requests)))
      CAF_CHECK(!status.has_ended());
    CAF_CHECK_EQUAL(counts.statements.load(), 2);
  });
}

CAF_TEST(every request to a handle gets a response) {
  workflow_shop shop{cell::sqlite_lease};
  queue_host<> host;
  const auto spawn = [&](const handle_settings& settings) {
    return spawn_handle(host.system, shop.make_pool(), tills_of(shop),
                        settings);
  };
  const auto code_of = [&host](const till_handle& handle) {
    return refusal(sell(host, handle, "ada", 1)()).code();
  };
  CAF_CHECK_EQUAL(code_of(spawn({.timeout = 1ms})), errc::timed_out);
  const auto small = spawn({.max_requests = 1});
  auto open = sell(host, small, "ada", 1);
  CAF_CHECK_EQUAL(code_of(small), errc::overloaded);
  await_messages(shop, 2);
  host.self->send_exit(small, caf::exit_reason::user_shutdown);
  CAF_CHECK_EQUAL(refusal(open()).code(), errc::outcome_unknown);
  const pool invalid{.to = refuse(errc::unknown_database, "no such URL")};
  CAF_CHECK_EQUAL(code_of(spawn_handle(host.system, invalid, tills_of(shop))),
                  errc::unknown_database);
  serve_tills(shop);
  CAF_CHECK_EQUAL(unbox(sell(host, spawn({}), "ada", 1)()).number, 3);
}
