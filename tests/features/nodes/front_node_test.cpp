// A node without a database, and the services that it fails over between.
#define CAF_SUITE front_node
#include "inbox/test/workflow_fixture.hpp"

#include "inbox/actors/front_node.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/test/proxy.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

std::atomic<duration> query_time{duration{}};

struct close_till {
  static constexpr std::string_view message_name = "close";
};

/// Each order must have the next number, so the state shows a wrong order.
struct register_state {
  using internal_messages = message_list<close_till>;
  std::int64_t last = 0;
  std::optional<reply_promise<receipt>> waiting{};

  friend void to_json(nlohmann::json& stored, const register_state& state) {
    stored = {{"last", state.last}};
    if (state.waiting)
      stored["waiting"] = *state.waiting;
  }
  friend void from_json(const nlohmann::json& stored, register_state& state) {
    state.last = stored.value("last", 0);
    if (stored.contains("waiting"))
      state.waiting = stored["waiting"].get<reply_promise<receipt>>();
  }

  expected<receipt> on(const order& sale, effects& out) {
    if (sale.number != last + 1)
      return refuse("out_of_turn", "expected " + std::to_string(last + 1));
    if (waiting)
      out.reply(*std::exchange(waiting, {}), receipt{sale.number});
    return receipt{++last};
  }
  /// Is answered by the next order.
  reply_promise<receipt> on(receipt /*wait*/, effects& out) {
    return waiting.emplace(out.make_promise<receipt>(1h));
  }
  [[nodiscard]] receipt on(till_total /*query*/) const {
    // Stands for slow work that outlasts lost_after. No event marks that time
    // in a run that passes, because the node then stays connected.
    std::this_thread::sleep_for(query_time.load());
    return {last};
  }
  void on(close_till /*close*/) { last = -1; }
};

using registers = durable<register_state, order, receipt, till_total>;

registers registers_of(const workflow_shop& shop) {
  return registers{"registers", {.table = shop.table}};
}

job_queue<order> orders_in(const workflow_shop& shop) {
  return job_queue<order>{"orders", shop.table};
}

constexpr auto secret = "a secret of the test";

/// A service with a port, and a proxy in front of that.
struct back_node {
  explicit back_node(const workflow_shop& shop)
    : server{shop.make_pool(), {.log = [](const log_entry&) {}}},
      port{unbox(node_port::open({.access = {.secret = secret}}))},
      link{port.port()} {
    server.serve(registers_of(shop));
    server.serve(orders_in(shop),
                 [](const order& job) {
                   return job.number < 0 ? retry("sold out")
                                         : ack_with_json(receipt{job.number});
                 },
                 {.max_attempts = 1});
    server.serve(shop.jobs, [](std::string, steps& s) -> workflow<int> {
      co_return co_await s.signal<int>("go");
    });
    unbox(server.start());
    unbox(port.offer(server, registers_of(shop), orders_in(shop), shop.jobs));
  }

  [[nodiscard]] std::string address() const {
    return "127.0.0.1:" + std::to_string(link.port());
  }

  service server;
  node_port port;
  proxy link;
};

struct front_host : queue_host<> {
  explicit front_host(std::vector<std::string> services,
                      front_node_settings settings = {.timeout = 2min}) {
    settings.services = std::move(services);
    if (settings.access.empty())
      settings.access.secret = secret;
    settings.log = [this](const log_entry& entry) {
      joined += entry.text.starts_with("joined") ? 1 : 0;
      refused += entry.text.find("secret") != std::string::npos ? 1 : 0;
    };
    front.emplace(unbox(front_node::open(system, std::move(settings))));
  }

  template <class Handle, class... Key>
  auto sell(const Handle& handle, std::string actor, std::int64_t number,
            Key... key) {
    return send<receipt>(handle, std::move(actor), order{.number = number},
                         std::string{key}...);
  }

  std::atomic<int> joined{0};
  std::atomic<int> refused{0};
  std::optional<front_node> front;
};

std::int64_t orders_added(const workflow_shop& shop) {
  return shop.db->count(
    "SELECT count(*) FROM inbox_jobs WHERE queue = 'orders'");
}

/// One service runs requests whose replies never arrive.
void fail_over(workflow_shop& shop, fault kind) {
  back_node first{shop};
  const back_node second{shop};
  front_host host{{first.address(), second.address()},
                  {.timeout = 2min, .lost_after = 2s}};
  const auto tills = host.front->handle(registers_of(shop));
  const auto orders = host.front->handle<receipt>(orders_in(shop));
  CAF_REQUIRE(eventually([&] { return host.joined == 2; }));
  constexpr int keys = 20;
  for (int key = 0; key < keys; ++key)
    unbox(host.sell(tills, std::to_string(key), 1)());
  first.link.arm(kind, "inbox-node-");
  std::vector<std::function<expected<receipt>()>> replies;
  for (int sale = 0; sale < 5 * keys; ++sale) {
    const auto number = (sale / keys) + 2;
    replies.emplace_back(host.sell(tills, std::to_string(sale % keys), number));
    replies.emplace_back(
      host.send<receipt>(orders, caf::put_atom_v, caf::get_atom_v,
                         order{.number = number}, caf::timespan{2min}));
  }
  for (int at = 0; const auto& reply : replies)
    CAF_CHECK_EQUAL(unbox(reply()).number, (at++ / 2 / keys) + 2);
  CAF_CHECK_EQUAL(orders_added(shop), 5 * keys);
  CAF_CHECK(kind != fault::stall || first.link.holds_reply());
}

} // namespace

CAF_TEST(a front node asks actors in order) {
  on_each_database([](workflow_shop& shop) {
    const back_node back{shop};
    front_host host{{back.address()}};
    const auto tills = host.front->handle(registers_of(shop));
    std::vector<std::function<expected<receipt>()>> replies;
    for (int sale = 0; sale < 60; ++sale)
      replies.emplace_back(
        host.sell(tills, std::to_string(sale % 3), (sale / 3) + 1));
    for (int sale = 0; const auto& reply : replies)
      CAF_CHECK_EQUAL(unbox(reply()).number, (sale++ / 3) + 1);
    const auto refused = refusal(host.sell(tills, "0", 1)());
    CAF_CHECK_EQUAL(std::string{refused.refusal_code()}, "out_of_turn");
    CAF_CHECK(refused.fate() == request_fate::ended);
    CAF_CHECK_EQUAL(unbox(host.sell(tills, "0", 21, "once")()).number, 21);
    CAF_CHECK_EQUAL(unbox(host.sell(tills, "0", 21, "once")()).number, 21);
    CAF_CHECK_EQUAL(refusal(host.sell(tills, "0", 22, "")()).code(),
                    errc::invalid_setting);
    CAF_CHECK_EQUAL(refusal(host.sell(tills, "", 1)()).code(),
                    errc::invalid_setting);
    const auto replies_before = shop.db->count(
      "SELECT count(*) FROM inbox_replies");
    CAF_CHECK_EQUAL(
      unbox(host.send<receipt>(tills, std::string{"0"}, till_total{})()).number,
      21);
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_replies"),
                    replies_before);
  });
}

CAF_TEST(an open promise does not hold up the next request of its sender) {
  workflow_shop shop{cell::sqlite_lease};
  const back_node back{shop};
  front_host host{{back.address()}};
  const auto tills = host.front->handle(registers_of(shop));
  for (const int number : {1, 2}) { // the second one finds a running actor
    auto waiting = host.send<receipt>(tills, std::string{"a"}, receipt{});
    CAF_CHECK_EQUAL(unbox(host.sell(tills, "a", number)()).number, number);
    CAF_CHECK_EQUAL(unbox(waiting()).number, number);
  }
}

CAF_TEST(a front node adds jobs and signals workflows and gets their results) {
  on_each_database([](workflow_shop& shop) {
    const back_node back{shop};
    front_host host{{back.address()}};
    const auto orders = host.front->handle<receipt>(orders_in(shop));
    const job_options once{.priority = 3, .request_key = "checkout"};
    const auto first = unbox(
      host.put<enqueued_job>(orders, order{.number = 7}, once));
    CAF_CHECK(first.is_new());
    CAF_CHECK_EQUAL(unbox(host.await(orders, first.id)()).number, 7);
    CAF_CHECK_EQUAL(shop.column(first.id, "priority"), "3");
    CAF_CHECK_EQUAL(
      unbox(host.put<receipt>(orders, caf::get_atom_v, order{.number = 8}, once,
                              caf::timespan{1min}))
        .number,
      7);
    using job_list = std::vector<enqueued_job>;
    CAF_CHECK_EQUAL(
      unbox(host.put<job_list>(orders, std::vector<order>(3))).size(), 3U);
    CAF_CHECK(unbox(host.put<job_list>(orders, std::vector<order>{})).empty());
    CAF_CHECK_EQUAL(orders_added(shop), 4);
    const auto failed = unbox(host.put(orders, order{.number = -1}));
    CAF_CHECK(
      refusal(host.await(orders, failed)()).message().ends_with("sold out"));

    const auto flows = host.front->handle<receipt>(shop.jobs);
    const auto flow = unbox(host.put<enqueued_job>(
      flows, std::string{"x"}, job_options{.unique_key = "f"}));
    CAF_CHECK_EQUAL(refusal(host.await(flows, flow.id, 10ms)()).code(),
                    errc::timed_out);
    const auto signal = [&](job_signal sent) {
      return unbox(host.send<signal_reply>(
                     flows, signal_workflow{.signal = std::move(sent)})())
        .result;
    };
    CAF_CHECK_EQUAL(
      refusal(signal({.job = {}, .name = "go", .key = "typo"})).code(),
      errc::no_such_job);
    unbox(signal({.job = {}, .name = "go", .json = "5", .key = "f"}));
    CAF_CHECK_EQUAL(unbox(host.send<std::string>(host.front->handle(shop.jobs),
                                                 caf::get_atom_v, flow.id,
                                                 caf::timespan{1min})()),
                    "5");
  });
}

CAF_TEST(a request whose reply is lost with its connection runs once) {
  on_each_database(
    [](workflow_shop& shop) { fail_over(shop, fault::cut_after); });
}

CAF_TEST(the requests of a silent service go to another one) {
  workflow_shop shop{cell::sqlite_lease};
  fail_over(shop, fault::stall);
}

CAF_TEST(a slow query costs no connection) {
  workflow_shop shop{cell::sqlite_lease};
  const back_node back{shop};
  front_host host{{back.address()}, {.timeout = 20s, .lost_after = 4s}};
  query_time = 5s;
  const auto total = host.send<receipt>(host.front->handle(registers_of(shop)),
                                        std::string{"a"}, till_total{})();
  query_time = 0s;
  CAF_CHECK(total.has_value());
  CAF_CHECK_EQUAL(host.joined.load(), 1);
}

CAF_TEST(without a service requests are bounded and answered) {
  workflow_shop shop{cell::sqlite_lease};
  back_node back{shop};
  front_host host{
    {back.address()},
    {.access = {.secret = "another"}, .timeout = 300ms, .max_requests = 2}};
  const auto tills = host.front->handle(registers_of(shop));
  std::array replies{host.sell(tills, "a", 1), host.sell(tills, "a", 2),
                     host.sell(tills, "b", 1)};
  CAF_CHECK_EQUAL(refusal(replies[2]()).code(), errc::overloaded);
  for (auto& reply : std::span{replies}.first(2))
    CAF_CHECK(refusal(reply()).fate() == request_fate::not_sent);
  CAF_CHECK(eventually([&] { return host.refused > 0; }));
  CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_jobs"), 0);
  host.front.reset();
  CAF_CHECK_EQUAL(refusal(host.sell(tills, "a", 1)()).code(), errc::closed);
}

CAF_TEST(a service offers only what it names) {
  workflow_shop shop{cell::sqlite_lease};
  const back_node back{shop};
  front_host host{{back.address()}, {.timeout = 2min, .lost_after = 2s}};
  CAF_CHECK_EQUAL(
    refusal(host.put(host.front->handle(shop.helpers), std::string{"x"}))
      .code(),
    errc::unknown_queue);
  const job_queue<std::string> as_jobs{"registers"};
  CAF_CHECK_EQUAL(
    refusal(host.put(host.front->handle(as_jobs), std::string{"{}"})).code(),
    errc::declaration);
  CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_jobs"), 0);
}

CAF_TEST(invalid settings are refused) {
  queue_host<> host;
  for (const auto& settings :
       {front_node_settings{}, front_node_settings{.services = {"host"}},
        front_node_settings{.services = {"127.0.0.1:1"}, .timeout = 1h},
        front_node_settings{.services = {"127.0.0.1:1"}, .lost_after = 1s}})
    CAF_CHECK_EQUAL(refusal(front_node::open(host.system, settings)).code(),
                    errc::invalid_setting);
}

CAF_TEST(a request that a frozen service has kept for too long does not run) {
  on_each_database([](workflow_shop& shop) {
    unbox(shop.server->serve(registers_of(shop)).start());
    const auto ask = [&shop](std::int64_t number, duration age) {
      return registers_of(shop).ask(*shop.server, "a", order{.number = number},
                                    2min, node_key(host_now() - age, "n"));
    };
    unbox(ask(1, 4min));
    CAF_CHECK_EQUAL(refusal(ask(2, 7min)).code(), errc::gave_up);
    unbox(ask(2, 0s));
  });
}

CAF_TEST(a reply stays while a repeat of its request is unread) {
  on_each_database([](workflow_shop& shop) {
    unbox(shop.server->serve(registers_of(shop)).start());
    const auto repeated = node_key(host_now(), "a");
    const auto tills = registers_of(shop);
    unbox(tills.ask(*shop.server, "a", order{.number = 1}, 2min, repeated));
    unbox(tills.ask(*shop.server, "a", order{.number = 2}, 2min,
                    node_key(host_now(), "b")));
    shop.restart();
    unbox(tills.send(shop.operators, "a", order{.number = 1},
                     {.request_key = repeated}));
    const auto database = shop.database();
    const auto link = database->connect();
    unbox(link->open());
    time_point from{};
    unbox(store::prune_replies({*link, database->speaks(), shop.queue}, from,
                               host_now() + 11min));
    const auto kept = shop.db->ask("SELECT request_key FROM inbox_replies");
    CAF_REQUIRE_EQUAL(kept.size(), 1U);
    CAF_CHECK(kept.front().front() == repeated);
  });
}
