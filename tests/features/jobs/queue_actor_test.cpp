#define CAF_SUITE queue_actor
#include "inbox/test/workflow_fixture.hpp"

#include <caf/io/middleman.hpp>

#include "inbox/test/counted_database.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using order_queue = queue_actor<order, receipt>;
using network_host = queue_host<caf::io::middleman>;
using job_list = std::vector<enqueued_job>;

constexpr caf::timespan hour = 1h;

job_queue<order> orders_of(const workflow_shop& shop) {
  return job_queue<order>{"orders", shop.table};
}

order_queue spawn_orders(caf::actor_system& host, const workflow_shop& shop,
                         const queue_actor_settings& settings = {}) {
  return spawn_queue<receipt>(host, shop.make_pool(), orders_of(shop),
                              settings);
}

/// The service does not poll, so only a wake-up runs a job.
void serve_orders(workflow_shop& shop) {
  const auto sell = [](const order& job) {
    if (job.item == "fail")
      return retry("sold out");
    return job.item == "text" ? ack_with("no JSON")
                              : ack_with_json(receipt{job.number});
  };
  shop.server->serve(orders_of(shop), sell,
                     {.poll_interval = 1h, .max_attempts = 1});
  unbox(shop.server->start());
}

order_queue connect_to(network_host& node, const order_queue& local) {
  const auto port = local.home_system().middleman().publish(local, 0,
                                                            "127.0.0.1");
  CAF_REQUIRE(static_cast<bool>(port));
  auto remote = node.system.middleman().remote_actor<order_queue>("127.0.0.1",
                                                                  *port);
  CAF_REQUIRE(static_cast<bool>(remote));
  return *remote;
}

std::int64_t job_count(const workflow_shop& shop) {
  return shop.db->count("SELECT count(*) FROM inbox_jobs");
}

} // namespace

CAF_TEST(another node enqueues jobs and gets their results) {
  on_each_database([](workflow_shop& shop) {
    network_host host;
    network_host node;
    const auto out = connect_to(node, spawn_orders(host.system, shop));
    auto first = node.await(out, unbox(node.put(out, order{.number = 1})));
    const auto many = unbox(node.put<job_list>(
      out, std::vector<order>{{.number = 2}, {.number = 3}}));
    serve_orders(shop);
    CAF_CHECK_EQUAL(unbox(first()).number, 1);
    CAF_CHECK_EQUAL(unbox(node.await(out, many.at(1).id)()).number, 3);
    const auto sell = [&](const order& job) {
      return node.put<receipt>(out, caf::get_atom_v, job, hour);
    };
    CAF_CHECK_EQUAL(unbox(sell({.number = 4})).number, 4);
    const auto dead = refusal(sell({.item = "fail"}));
    CAF_CHECK_EQUAL(dead.code(), errc::job_failed);
    CAF_CHECK(dead.message() == "the job is dead: sold out");
    CAF_CHECK_EQUAL(refusal(sell({.item = "text"})).code(), errc::undecodable);
    CAF_CHECK_EQUAL(refusal(node.await(out, 999)()).code(), errc::no_such_job);
    CAF_CHECK(unbox(node.put<job_list>(out, std::vector<order>{})).empty());
  });
}

CAF_TEST(options cross nodes and a duplicate is reported) {
  workflow_shop shop{cell::sqlite_lease};
  network_host host;
  network_host node;
  const auto out = connect_to(node, spawn_orders(host.system, shop));
  job_options options{.delay = 1h,
                      .priority = -3,
                      .unique_key = "once",
                      .partition_key = "ada",
                      .headers = {{"via", "web"}},
                      .expires = 2h};
  const auto first = unbox(node.put<enqueued_job>(out, order{}, options));
  CAF_CHECK(first.is_new());
  CAF_CHECK_EQUAL(shop.column(first.id, "priority || partition_key"), "-3ada");
  CAF_CHECK_EQUAL(shop.column(first.id, "headers LIKE '%expires%via%web%'"),
                  "1");
  CAF_CHECK(
    !unbox(shop.operators.has_work(unbox(orders_of(shop).to_subscription()))));
  const auto again = unbox(
    node.put<job_list>(out, std::vector<order>(1), options));
  CAF_CHECK(again.at(0).id == first.id && !again.at(0).is_new());
  serve_orders(shop);
  options.on_duplicate = duplicate::replace;
  options.run_at = host_now();
  CAF_CHECK(!node.put<enqueued_job>(out, order{}, options)); // beside a delay
  options.delay = 0s;
  CAF_CHECK_EQUAL(unbox(node.put<receipt>(out, caf::get_atom_v,
                                          order{.number = 7}, options, hour))
                    .number,
                  7);
  CAF_CHECK_EQUAL(job_count(shop), 1);
}

CAF_TEST(bad input fails its own request) {
  workflow_shop shop{cell::sqlite_lease};
  queue_host host;
  const auto out = spawn_orders(host.system, shop);
  const std::vector<order> jobs{{}, {.item = "\xff"}};
  CAF_CHECK_EQUAL(refusal(host.put<job_list>(out, jobs)).code(),
                  errc::wrong_type);
  // A sender returns this for a reply that it did not expect.
  actors::tell_anonymously(caf::actor_cast<caf::actor>(out),
                           make_error(caf::sec::unexpected_message));
  unbox(host.put(out, order{}));
  CAF_CHECK_EQUAL(job_count(shop), 1);
  const auto check = [&](const pool& source, const job_queue<order>& queue,
                         errc code) {
    const auto broken = spawn_queue<receipt>(host.system, source, queue);
    CAF_CHECK_EQUAL(refusal(host.put(broken, order{})).code(), code);
    CAF_CHECK_EQUAL(refusal(host.await(broken, 1)()).code(), code);
  };
  const job_queue<order> unnamed{""};
  check(shop.make_pool(), unnamed, refusal(unnamed.to_subscription()).code());
  check(shop.make_pool(), job_queue<order>{"orders", "missing"}, errc::schema);
  check({.to = refuse(errc::unknown_database, "no URL")}, orders_of(shop),
        errc::unknown_database);
}

CAF_TEST(waits are bounded in number and in time) {
  workflow_shop shop{cell::sqlite_lease};
  queue_host host;
  const auto out = spawn_orders(host.system, shop, {.max_waits = 1});
  const auto brief = spawn_orders(host.system, shop, {.max_timeout = 1ms});
  const auto id = unbox(host.put(out, order{}));
  CAF_CHECK_EQUAL(refusal(host.await(brief, id)()).code(), errc::timed_out);
  CAF_CHECK_EQUAL(refusal(host.await(out, id, 0s)()).code(), errc::timed_out);
  auto waiting = host.await(out, id);
  CAF_CHECK_EQUAL(
    refusal(host.put<receipt>(out, caf::get_atom_v, order{}, hour)).code(),
    errc::overloaded);
  CAF_CHECK_EQUAL(job_count(shop), 1);
  shop.db->run("DELETE FROM inbox_jobs");
  CAF_CHECK_EQUAL(refusal(waiting()).code(), errc::no_such_job);
}

CAF_TEST(an actor that is killed answers its open requests) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    queue_host host;
    const auto out = spawn_orders(host.system, shop);
    auto waiting = host.await(out, unbox(host.put(out, order{})));
    const auto locker = shop.client();
    locker->run("BEGIN; LOCK TABLE inbox_jobs IN SHARE MODE");
    auto writing = host.send<std::int64_t>(out, caf::put_atom_v, order{});
    CAF_CHECK_EQUAL(refusal(host.await(out, 999)()).code(), errc::no_such_job);
    caf::anon_send_exit(out, caf::exit_reason::kill);
    CAF_CHECK_EQUAL(refusal(waiting()).code(), errc::closed);
    CAF_CHECK_EQUAL(refusal(writing()).code(), errc::outcome_unknown);
    CAF_CHECK_EQUAL(refusal(host.put(out, order{})).code(), errc::closed);
  });
}

CAF_TEST(a host ends while its published actor has an open wait) {
  workflow_shop shop{cell::sqlite_lease};
  const auto source = shop.make_pool();
  {
    network_host host;
    const auto out = spawn_queue<receipt>(host.system, source, orders_of(shop));
    network_host node;
    const auto remote = connect_to(node, out);
    actors::tell(node.self.ptr(), caf::actor_cast<caf::actor>(remote),
                 caf::get_atom_v, unbox(node.put(remote, order{})), hour);
    unbox(node.put(remote, order{}));
  }
  CAF_CHECK(eventually([&] { return source.to->use_count() == 1; }));
}

CAF_TEST(actors on one pool share connections and outlast an outage) {
  on_each_database([](workflow_shop& shop) {
    const auto counted = std::make_shared<counted_database>(shop.database());
    queue_host host;
    std::vector<order_queue> all(10);
    std::int64_t id = 0;
    for (auto& out : all) {
      out = spawn_queue<receipt>(host.system, {.to = counted}, orders_of(shop));
      id = unbox(host.put(out, order{.number = 5}));
      refusal(host.await(out, 999)());
    }
    CAF_CHECK_LESS_OR_EQUAL(counted->opens.load(), 4);
    auto waiting = host.await(all[0], id);
    counted->is_down = true;
    CAF_CHECK(refusal(host.put(all[0], order{})).is_session_lost());
    CAF_CHECK_EQUAL(refusal(host.await(all[0], id, 50ms)()).code(),
                    errc::timed_out);
    all.clear();
    counted->is_down = false;
    serve_orders(shop);
    CAF_CHECK_EQUAL(unbox(waiting()).number, 5);
    CAF_CHECK(eventually([&] { return counted.use_count() == 1; }));
  });
}

CAF_TEST(new jobs are announced to other processes) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    const pool source{.to = shop.database(), .listen_notify = true};
    const auto channel = unbox(
      (*source.to)->speaks().channel(shop.queue.description));
    const auto other = (*source.to)->listen();
    unbox(other->open({&channel, 1}));
    queue_host host;
    unbox(host.put(spawn_queue(host.system, source, orders_of(shop)), order{}));
    CAF_CHECK(eventually([&] { return !unbox(other->wait(10ms)).empty(); }));
  });
}
