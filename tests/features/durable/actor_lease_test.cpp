// How long a crash stops an actor.
#define CAF_SUITE actor_lease
#include "inbox/test/workflow_fixture.hpp"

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
