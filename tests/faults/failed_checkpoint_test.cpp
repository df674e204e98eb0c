// A step's result counts like a handler's outcome: unless another worker has
// claimed the job.
#define CAF_SUITE failed_checkpoint
#include "inbox/test/proxy.hpp"
#include "inbox/test/standard_stand.hpp"
#include "inbox/test/workflow_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

CAF_TEST(a step that outlasts its lease in an outage does not run again) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    std::atomic<int> runs{0};
    std::atomic<bool> has_lost_lease{false};
    std::atomic<bool> is_reachable{false};
    standard_stand place{where};
    proxy between{place.server_port()};
    place.other_url = place.over_tcp(between.port());
    const auto set_due_time = [&place](time_point due) {
      place.db().run("UPDATE inbox_jobs SET run_at = "
                     + place.db().instant(due));
    };
    const auto body = [&](std::string, steps& s) -> workflow<> {
      co_await s.step("send", [&] {
        if (++runs > 1)
          return;
        has_lost_lease = eventually(
          [&s] { return s.stopping().stop_requested(); });
        eventually([&] { return is_reachable.load(); });
      });
    };
    auto& server = place.make_service();
    server.serve(place.jobs, body,
                 {.workers = 2, .poll_interval = 50ms, .lease = 1s});
    unbox(server.start());
    unbox(place.jobs.enqueue(place.api, "x"));
    INBOX_UNTIL(place, runs == 1);
    set_due_time(host_now() + 1h); // No other claim takes the job.
    between.filter([](std::string&) { return fault::cut_before; });
    INBOX_UNTIL(place, has_lost_lease.load());
    between.filter([](std::string&) { return fault::none; });
    const auto claims = stand::figures(server).empty_claims;
    INBOX_UNTIL(place, stand::figures(server).empty_claims > claims);
    is_reachable = true;
    INBOX_UNTIL(place, stand::figures(server).held == 0);
    set_due_time(host_now());
    INBOX_UNTIL(place, place.jobs_where("finished_at IS NULL") == 0);
    place.stop(server);
    CAF_CHECK_EQUAL(runs.load(), 1);
  }
}
