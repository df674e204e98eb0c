// Typed handler actors, and what becomes of the jobs when such an actor ends.
#define CAF_SUITE supervised_actors
#include "inbox/test/unit.hpp"

#include <future>

#include <caf/event_based_actor.hpp>
#include <caf/io/middleman.hpp>
#include <httplib.h>

#include "inbox/actors/actor_handler.hpp"
#include "inbox/actors/node_port.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/monitor/monitor.hpp"
#include "inbox/test/eventually.hpp"
#include "inbox/test/proxy.hpp"
#include "inbox/test/server.hpp"
#include "inbox/test/shop_types.hpp"
#include "inbox/test/standard_stand.hpp"
#include "inbox/testing/test_service.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using clerk = job_handler<order>;

constexpr backoff quickly{.first = 1ms, .cap = 20ms};

/// A host's actor system. Its end waits for all actors.
struct shop_host {
  static caf::actor_system_config& prepare(caf::actor_system_config& config) {
    actors::share_one_thread(config);
    actors::load<caf::io::middleman>(configure_shop(config));
    return config;
  }

  /// The order's item says what the actor does.
  clerk spawn() {
    return system.spawn([this](clerk::pointer self) -> clerk::behavior_type {
      auto kept
        = std::make_shared<std::vector<caf::typed_response_promise<outcome>>>();
      return {[this, self, kept](const order& job,
                                 const job_info& info) -> caf::result<outcome> {
        ++calls;
        if (job.item.empty())
          return ack_with(info.queue + " " + std::to_string(job.number));
        if (job.item == "throw")
          throw std::runtime_error{"poison"};
        if (job.item == "pass on") {
          self->quit(caf::sec::request_receiver_down);
          return caf::make_error(caf::sec::request_receiver_down);
        }
        kept->push_back(self->make_response_promise<outcome>());
        if (job.item == "quit")
          self->quit(caf::exit_reason::kill);
        else
          info.report({.done = 1, .total = 2, .message = "halfway"});
        return kept->back();
      }};
    });
  }

  auto factory() {
    return supervised([this] { return spawn(); }, quickly);
  }

  auto connecting(const std::atomic<std::uint16_t>& port) {
    return supervised(
      [this, &port] {
        return system.middleman().remote_actor<clerk>("127.0.0.1", port);
      },
      quickly);
  }

  std::atomic<int> calls{0};
  caf::actor_system_config config;
  caf::actor_system system{prepare(config)};
};

/// A clerk on another node.
struct published_clerk {
  ~published_clerk() { caf::anon_send_exit(actor, caf::exit_reason::kill); }

  shop_host host;
  clerk actor = host.spawn();
  std::uint16_t port = *host.system.middleman().publish(actor, 0, "127.0.0.1");
};

std::string order_of(const std::string& item = "") {
  return nlohmann::json(order{.number = 7, .item = item}).dump();
}

handled pass_on(const delivery& job, context& about, const handler& next) {
  return next(job, about);
}

/// A standard table whose jobs have one attempt.
struct order_stand : standard_stand {
  order_stand() : standard_stand{cell::sqlite_lease} {}

  template <class Handler>
  service& start(Handler target, bool has_layer = false) {
    auto& served = make_service();
    if (has_layer)
      served.layer(pass_on);
    unbox(served.serve(orders, target, settings).start());
    return served;
  }

  void add_orders(const std::vector<std::string>& items) {
    std::vector<std::string> payloads;
    for (const auto& item : items)
      payloads.push_back(order_of(item));
    unbox(jobs.enqueue_many(api, payloads));
  }

  void check_end(std::int64_t done, std::int64_t failed) {
    await_end();
    CAF_CHECK_EQUAL(jobs_where("status = 'done' AND result = 'q 7'"), done);
    CAF_CHECK_EQUAL(jobs_where("status = 'failed'"), failed);
  }

  job_queue<order> orders{"q", name("inbox_jobs")};
  subscription_settings settings{
    .workers = 4, .poll_interval = 50ms, .max_attempts = 1};
};

bool has_problem(const service& served, std::string_view part) {
  return stand::figures(served).handler_problem.find(part) != std::string::npos;
}

} // namespace

CAF_TEST(a queue without an actor claims nothing until it has one again) {
  for (const auto where : cells)
    for (const bool has_layer : {false, true}) {
      if (!is_there(where))
        continue;
      CAF_MESSAGE(to_string(where));
      shop_host host;
      std::atomic<int> tries{0};
      std::atomic<bool> may_spawn{true};
      const auto factory = [&]() -> caf::expected<clerk> {
        ++tries;
        if (may_spawn.exchange(false))
          return host.spawn();
        return caf::make_error(caf::sec::cannot_connect_to_node);
      };
      stand s{where};
      auto& served = s.make_service();
      if (has_layer)
        served.layer(pass_on);
      for (const auto* item : {"throw", "", "", "", "", ""})
        s.add({.payload = order_of(item)});
      served.serve(
        s.queue({.workers = 4, .poll_interval = 5ms, .on_failure = drop_it}),
        supervised(factory, quickly));
      unbox(served.start());
      INBOX_UNTIL(s, has_problem(served, "cannot_connect_to_node"));
      CAF_CHECK(!served.snapshot().is_ready);
      const auto late = s.add({.payload = order_of()});
      const auto claims = stand::figures(served).claims;
      const auto later = tries + 5;
      INBOX_UNTIL(s, (served.wake(), tries > later));
      // Each worker may have had a claim in progress.
      CAF_CHECK_LESS_OR_EQUAL(stand::figures(served).claims, claims + 4);
      INBOX_UNTIL(s, s.find(late)->attempt == 1);
      CAF_CHECK_EQUAL(s.logged("jobs wait", log_level::error), 1U);
      may_spawn = true;
      INBOX_UNTIL(s, s.count() == 0 && served.snapshot().is_ready);
      unbox(served.stop());
      CAF_CHECK_EQUAL(stand::figures(served).acked, 6U);
      CAF_CHECK_EQUAL(host.calls.load(), 7);
    }
}

CAF_TEST(an actor without a factory ends and the service reports why) {
  shop_host host;
  order_stand s;
  s.add_orders({"throw", "", "", "", "", ""});
  auto& served = s.start(host.spawn());
  INBOX_UNTIL(s, has_problem(served, "runtime_error"));
  unbox(served.pause("q"));
  unbox(served.resume("q"));
  INBOX_UNTIL(s, s.jobs_where("status = 'pending' AND attempts = 0") == 5
                   && s.jobs_where("status = 'failed'") == 1);
  CAF_CHECK_EQUAL(s.logged("inbox::supervised", log_level::error), 1U);
  const auto health = unbox(monitor::open(served, {.port = 0}));
  const auto ready = httplib::Client{"127.0.0.1", health.port()}.Get(
    "/health/ready");
  CAF_REQUIRE(ready != nullptr);
  CAF_CHECK_EQUAL(ready->status, 503);
  CAF_CHECK(ready->body.starts_with("no\nq: the handler actor has ended"));
}

CAF_TEST(only the jobs that end the actor become dead letters) {
  for (const bool has_layer : {false, true}) {
    shop_host host;
    order_stand s;
    s.add_orders({"", "throw", "", "", "quit", "", "pass on", "", ""});
    s.start(host.factory(), has_layer);
    s.check_end(6, 3);
  }
}

CAF_TEST(poisonous jobs do not lengthen the wait for the next actor) {
  shop_host host;
  order_stand s;
  s.add_orders({"throw", "throw", "throw", "throw", "throw", ""});
  s.start(supervised([&] { return host.spawn(); },
                     {.first = 1ms, .factor = 100, .cap = 1h}));
  s.check_end(1, 5);
}

CAF_TEST(jobs that wait for a fast actor survive its ends) {
  shop_host host;
  order_stand s;
  std::vector<std::string> items(2000);
  items[1000] = items[1500] = "throw";
  s.add_orders(items);
  s.start(host.factory());
  s.check_end(1998, 2);
  CAF_CHECK_EQUAL(host.calls.load(), 2000);
}

CAF_TEST(an actor gets no further job once a drain has begun) {
  shop_host host;
  order_stand s;
  s.add_orders(std::vector<std::string>(3000));
  auto& served = s.make_service();
  const auto actor = host.system.spawn([&]() -> clerk::behavior_type {
    return {[&](const order&, const job_info&) {
      if (++host.calls == 2000)
        served.drain();
      return ack();
    }};
  });
  unbox(served.serve(s.orders, actor).start());
  INBOX_UNTIL(s, host.calls >= 2000);
  unbox(served.stop());
  CAF_CHECK_EQUAL(host.calls.load(), 2000);
}

CAF_TEST(a payload that does not decode never reaches the actor) {
  shop_host host;
  order_stand s;
  s.settings.on_decode_failure = drop_it;
  s.enqueue("{ malformed");
  s.add_orders({""});
  s.start(host.spawn());
  s.check_end(1, 0);
  CAF_CHECK_EQUAL(host.calls.load(), 1);
}

CAF_TEST(a factory may throw or return no actor or an ended one) {
  shop_host host;
  order_stand s;
  s.add_orders({"", ""});
  const auto factory = [&host, tries = 0]() mutable {
    if (++tries == 1)
      throw std::runtime_error{"no licence"};
    if (tries == 2)
      return caf::actor{};
    return host.system.spawn([tries](caf::event_based_actor* self) {
      if (tries < 6)
        self->quit();
      return caf::behavior{[](const message&) { return ack_with("q 7"); }};
    });
  };
  s.start(supervised(factory, quickly));
  s.check_end(2, 0);
  CAF_CHECK_EQUAL(s.logged("no licence", log_level::error), 1U);
}

CAF_TEST(a stop leaves a blocked factory behind and ends its late actor) {
  shop_host host;
  const auto late = host.spawn();
  std::promise<void> gate;
  std::atomic<bool> has_begun{false};
  auto factory_life = std::make_shared<int>();
  const std::weak_ptr factory_watch{factory_life};
  {
    order_stand s;
    auto& served = s.start(supervised(
      [&, life = std::move(factory_life), opened = gate.get_future()] {
        has_begun = true;
        opened.wait();
        return clerk{late};
      }));
    INBOX_UNTIL(s, has_begun.load());
    CAF_CHECK(!served.snapshot().is_ready);
    unbox(served.stop());
  }
  gate.set_value();
  host.system.await_all_actors_done();
  CAF_CHECK(eventually([&] { return factory_watch.expired(); }));
}

CAF_TEST(a remote actor reports progress and is replaced when its node ends) {
  shop_host host;
  std::optional<published_clerk> first{std::in_place};
  published_clerk second;
  std::atomic port{first->port};
  order_stand s;
  s.add_orders({"hold"});
  s.start(host.connecting(port));
  INBOX_UNTIL(s, s.jobs_where("progress LIKE '%halfway%'") == 1);
  s.db().run("UPDATE inbox_jobs SET payload = '" + order_of() + "'");
  port = second.port;
  first.reset();
  s.add_orders({"", "", ""});
  s.check_end(4, 0);
}

CAF_TEST(a frozen remote actor costs one job an attempt) {
  for (const bool is_replaced : {false, true}) {
    shop_host host;
    published_clerk frozen;
    published_clerk other;
    proxy network{frozen.port};
    std::atomic port{network.port()};
    order_stand s;
    s.settings.timeout = 200ms;
    auto& served = s.start(host.connecting(port), is_replaced);
    INBOX_UNTIL(s, served.snapshot().is_ready);
    network.arm(fault::stall);
    s.add_orders({"", "", "", "", "", ""});
    INBOX_UNTIL(s, has_problem(served, "does not respond"));
    INBOX_UNTIL(s, s.jobs_where("status = 'pending' AND attempts = 0") == 5);
    if (is_replaced)
      port = other.port;
    else
      network.heal();
    s.await_end();
    INBOX_UNTIL(s, (other.host.calls > 0) == is_replaced);
  }
}

CAF_TEST(a node gets no jobs while it has no actor) {
  shop_host host;
  std::atomic<bool> may_spawn{true};
  order_stand s;
  const auto port = unbox(node_port::open({.lost_after = 1h, .log = s.log()}));
  s.add_orders({"throw", "", "", "", "", ""});
  auto& served = s.start(port);
  worker_node node{{.services = {"127.0.0.1:" + std::to_string(port.port())},
                    .slots = 4,
                    .lost_after = 1h,
                    .log = s.log()}};
  const auto factory = [&] {
    return may_spawn.exchange(false) ? host.spawn() : clerk{};
  };
  unbox(node.serve(s.orders, supervised(factory, quickly)).start());
  INBOX_UNTIL(s, s.logged("has no handler actor") > 0
                   && s.jobs_where("status = 'failed'") == 1);
  INBOX_UNTIL(s, s.jobs_where("status = 'pending' AND attempts = 0") == 5);
  may_spawn = true;
  s.check_end(5, 1);
  s.stop(served);
}

CAF_TEST(a test service runs a supervised actor through its attempts) {
  shop_host host;
  order_stand s;
  inbox::testing::test_service served{s.make_pool()};
  served->serve(s.orders, host.factory(), {.max_attempts = 2});
  s.add_orders({"throw", ""});
  served.start();
  served.run_until_idle();
  served.advance(1h);
  s.check_end(1, 1);
  CAF_CHECK_EQUAL(host.calls.load(), 3);
}
