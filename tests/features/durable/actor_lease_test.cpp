// How long a crash stops an actor, and how often it polls.
#define CAF_SUITE actor_lease
#include "inbox/test/workflow_fixture.hpp"

#include "inbox/actors/workflow/signal_router.hpp"
#include "inbox/durable.hpp"
#include "inbox/test/shop_types.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Replies with the seconds for which its own job is leased.
struct lease_reader {
  using dependencies_type = const workflow_shop*;
  int unused = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(lease_reader, unused)

  std::int64_t on(const order& /*ask*/, effects& /*out*/,
                  const dependencies_type& shop) {
    const auto until = shop->client()->ask(
      "SELECT locked_until FROM inbox_jobs WHERE queue = 'readers'");
    const auto left = parse_time(until.at(0).at(0).value()).value() - host_now()
                      - shop->ahead.load();
    return std::chrono::ceil<std::chrono::seconds>(left).count();
  }
};

/// A lease ends up to two seconds late, because it is rounded up.
expected<std::int64_t> lease_of(subscription_settings settings,
                                duration skew = {}) {
  workflow_shop shop{cell::sqlite_lease};
  shop.ahead = skew;
  const durable<lease_reader, order> readers{"readers", {.table = shop.table}};
  return shop.server->serve(readers, &shop, std::move(settings))
    .start()
    .and_then([&] { return readers.ask(*shop.server, "a", order{}, 2min); });
}

subscription actors_with(subscription_settings settings) {
  return unbox(durable<lease_reader, order>{"readers"}.to_subscription(
    std::move(settings)));
}

subscription workflows_with(subscription_settings settings) {
  return unbox(standard_queue("flows", std::move(settings)));
}

subscription signals_beside(std::vector<subscription> served) {
  for (auto& queue : served)
    queue.runs_workflows = true;
  return unbox(actors::signals_queue_beside(served.front(), served));
}

} // namespace

CAF_TEST(an actor has a short lease unless one is set) {
  CAF_CHECK_LESS_OR_EQUAL(unbox(lease_of({})), 7);
  CAF_CHECK_GREATER(unbox(lease_of({.lease = 30s})), 15);
}

CAF_TEST(a wrong clock lengthens the default lease and no other) {
  CAF_CHECK_GREATER(unbox(lease_of({}, 9s)), 15);
  CAF_CHECK_EQUAL(refusal(lease_of({}, 12s)).code(), errc::clock_skew);
  CAF_CHECK_EQUAL(refusal(lease_of({.lease = 5s}, 4s)).code(),
                  errc::clock_skew);
}

CAF_TEST(an actor polls at the interval that is set) {
  const auto fixed_rate = actors_with({.poll_interval = 1s});
  CAF_CHECK(fixed_rate.poll_interval() == 1s);
  CAF_CHECK(!fixed_rate.polls_adaptively());
  CAF_CHECK(!actors_with({.poll_interval = 100ms}).polls_adaptively());
  CAF_CHECK(actors_with({}).poll_interval() == 100ms);
  CAF_CHECK(actors_with({}).polls_adaptively());
}

CAF_TEST(signals travel as soon as their most eager receiver polls) {
  const auto slow = workflows_with({.poll_interval = 5s});
  CAF_CHECK(signals_beside({slow}).settings.poll_interval == 5s);
  CAF_CHECK(signals_beside({slow, workflows_with({})}).polls_adaptively());
  const auto with_actors = signals_beside({slow, actors_with({})});
  CAF_CHECK(with_actors.polls_adaptively());
  CAF_CHECK(with_actors.poll_interval() == 100ms);
}

CAF_TEST(signals have the short lease of actors only if those have it) {
  const auto flows = workflows_with({});
  CAF_CHECK(signals_beside({flows}).lease() == 30s);
  CAF_CHECK(signals_beside({flows, actors_with({})}).lease() == 5s);
  CAF_CHECK(signals_beside({flows, actors_with({.lease = 1min})}).lease()
            == 30s);
}

CAF_TEST(an actor with a poll interval does not poll sooner after a message) {
  workflow_shop shop{cell::sqlite_lease};
  const durable<lease_reader, order> steady{"readers", {.table = shop.table}};
  unbox(
    shop.server
      ->serve(steady, &shop, {.poll_interval = 1h, .direct_requests = false})
      .start());
  unbox(steady.ask(*shop.server, "a", order{}, 2min));
  // By default, the queue would poll more than ten times in this time.
  shop.server->wait(500ms);
  CAF_CHECK_LESS_OR_EQUAL(shop.server->snapshot().queues.front().empty_claims,
                          6U);
}
