// Calls that are asked to end.
#define CAF_SUITE thread_workers_stops
#include "inbox/test/unit.hpp"

#include <atomic>

#include "call_results.hpp"
#include "inbox/actors/workers/thread_workers.hpp"

using namespace inbox;
using namespace inbox::actors;
using test::call_results;
using test::latch;
using test::rows_of;

CAF_TEST(a batch is asked to end once none of its rows is held) {
  call_results got;
  latch inside;
  batch_handler until_asked{
    [&](std::span<const shared_delivery> rows, const auto& signal) {
      latch asked;
      const std::stop_callback call{signal->token(), [&] { asked.open(); }};
      inside.open();
      asked.wait();
      return std::vector<handled>(rows.size(), handled{ack()});
    }};
  const auto workers = hire<thread_workers>(until_asked, 1, 2, got.out);
  workers->run(rows_of(1, 2));
  CAF_REQUIRE(inside.wait());
  CAF_CHECK_EQUAL(workers->find("1"), 1u); // each of these rows is called so
  CAF_CHECK_EQUAL(workers->find("2"), 0u);
  workers->stop(1, stop_reason::lease_lost);
  CAF_CHECK(got.seen.empty());
  CAF_CHECK_EQUAL(workers->running_jobs().size(), 2u);
  workers->stop(2, stop_reason::lease_lost);
  CAF_REQUIRE(got.wait_for(2));
  CAF_CHECK(got.seen[0].asked == stop_reason::lease_lost);
}

CAF_TEST(a handler that watches its signal ends when it is asked to) {
  call_results got;
  latch inside;
  const auto workers = hire<thread_workers>(
    handler{[&](const delivery&, context& about) -> handled {
      latch asked;
      const std::stop_callback call{about.stopping(),
                                    [&asked] { asked.open(); }};
      inside.open();
      if (!asked.wait())
        return drop();
      return about.why() == stop_reason::draining ? retry() : drop();
    }},
    1, 1, got.out);
  workers->run(rows_of(1, 1));
  CAF_REQUIRE(inside.wait());
  workers->stop_all(stop_reason::draining);
  CAF_REQUIRE(got.wait_for(1));
  CAF_CHECK(*got.seen[0].answer == retry());
  CAF_CHECK(got.seen[0].asked == stop_reason::draining);
}

CAF_TEST(a signal that was used says nothing to the next call) {
  call_results got;
  latch inside;
  std::atomic<int> asked{0};
  const auto workers = hire<thread_workers>(
    handler{[&](const delivery& d, context& about) -> handled {
      if (d.number() > 1) {
        asked += about.why() == stop_reason::none ? 0 : 1;
        return ack();
      }
      inside.open();
      while (!about.stopping().stop_requested())
        std::this_thread::yield();
      return ack();
    }},
    1, 1, got.out);
  workers->run(rows_of(1, 2));
  CAF_REQUIRE(inside.wait());
  workers->stop(2, stop_reason::lease_lost); // does not run yet
  workers->stop_older(std::chrono::steady_clock::now(), stop_reason::timed_out);
  CAF_REQUIRE(got.wait_for(2));
  CAF_CHECK_EQUAL(asked.load(), 0);
  CAF_CHECK(got.seen[0].asked == stop_reason::timed_out);
  CAF_CHECK(got.seen[1].asked == stop_reason::none);
}
