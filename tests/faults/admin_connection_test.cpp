// An admin replaces a lost connection between calls, and never during one.
#define CAF_SUITE admin_connection
#include "inbox/test/proxy.hpp"
#include "inbox/test/standard_stand.hpp"
#include "inbox/test/workflow_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

// The redrive of a workflow makes such calls too, for its children.
CAF_TEST(a call from a callback keeps the connection that its caller uses) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    standard_stand place{where};
    const std::vector<std::string> payloads(2000, "x"); // over one transaction
    unbox(place.jobs.enqueue_many(place.api, payloads));
    place.db().run("UPDATE inbox_jobs SET status = 'running', locked_until = "
                   + place.db().instant(host_now() + 1h));
    proxy between{place.server_port()};
    place.other_url = place.over_tcp(between.port());
    admin api{place.make_pool()};
    const auto can_count = [&] {
      return api.stats(place.standard()).has_value();
    };
    std::optional<bool> has_reconnected;
    const auto lose_connection = [&](std::uint64_t) {
      between.arm(fault::cut_before);
      CAF_CHECK(!can_count());
      between.heal();
      has_reconnected = can_count();
      return false;
    };
    std::ignore = api.release(place.standard(), {},
                              {.progress = lose_connection});
    CAF_CHECK(has_reconnected == false);
    CAF_CHECK(can_count());
  }
}
