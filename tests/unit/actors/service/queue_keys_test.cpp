#define CAF_SUITE queue_keys
#include "queue_fixture.hpp"

#include "inbox/actors/lease/lease_flow.hpp"
#include "inbox/test/random.hpp"
#include "inbox/test/scripted_connection.hpp"

using namespace inbox;

CAF_TEST_FIXTURE_SCOPE(queue_keys_tests, test::queue_fixture)

CAF_TEST(C-235 rows of one partition key keep their order in both forms) {
  test::random any;
  for (const auto kind : {form::lease, form::row_lock}) {
    std::map<std::string, std::pair<std::int64_t, duration>> last;
    std::size_t most = 0;
    handle = [&](const message& m) -> test::scripted_answer {
      const auto takes = 1ms * any.below(20);
      most = std::max(most, running.size());
      if (m.payload == "x") // no key
        return {ack(), takes};
      auto& [id, until] = last[m.payload];
      if (std::stoll(m.id) <= id || elapsed() < until)
        CAF_ERROR(to_string(kind) << ": row " << m.id << " after row " << id);
      id = std::stoll(m.id);
      until = elapsed() + takes;
      return {ack(), takes};
    };
    start(kind, [](auto& s) {
      s.workers = 4;
      s.workers_by_key = true;
      s.prefetch = 10;
    });
    std::int64_t rows = 0;
    for (int step = 0; step < 300; ++step) {
      for (auto n = any.below(20); n > 0; --n) {
        const auto key = any.chance(20) ? "" : std::to_string(any.below(5));
        table->insert({.id = ++rows,
                       .payload = key.empty() ? "x" : key,
                       .attempt = any.chance(1) ? 2 : 1,
                       .key = key});
      }
      queue->wake();
      advance(1ms * any.below(30));
    }
    advance(5min);
    CAF_MESSAGE(to_string(kind) << ": " << rows << " rows");
    CAF_CHECK_EQUAL(table->size(), 0u);
    CAF_CHECK_EQUAL(most, 4u);
    CAF_CHECK_EQUAL(table->audit().size(), static_cast<std::size_t>(rows));
    stop();
  }
}

CAF_TEST(a claim that arrives before a release is written goes back too) {
  of = test::scripted_queue(form::lease, [](auto& s) {
    s.workers = 1;
    s.workers_by_key = true;
    s.prefetch = 2;
  });
  table = std::make_shared<test::scripted_table>(of, wall());
  std::int64_t id = 0;
  for (const auto* key : {"a", "b", "c", "c"})
    table->insert({.id = ++id, .key = key});
  test::scripted_connection link{table};
  CAF_REQUIRE(link.open());
  const auto counters = std::make_shared<actors::queue_counters>();
  actors::delivery_log entries{of, log.sink(), counters};
  actors::call_timeouts timeouts{1min, entries, counters};
  actors::lease_flow jobs{
    of, entries, timeouts, std::make_shared<actors::cancelled_calls>(),
    {}, wall(),  nullptr};
  const auto claim = [&](std::uint32_t limit) {
    trip request;
    request.statements = of;
    request.claim = claim_order{.limit = limit};
    auto result = link.run(request, wall()());
    CAF_REQUIRE(result.claim && *result.claim);
    jobs.on_arrived({.rows = std::move(**result.claim), .since = steady()},
                    steady());
  };
  const auto check_released = [&](delivery_number expected) {
    const auto ends = jobs.take_ends();
    CAF_REQUIRE_EQUAL(ends.size(), 1u);
    CAF_CHECK(ends[0].what == event::release);
    CAF_CHECK_EQUAL(ends[0].delivery, expected);
  };
  claim(3);
  jobs.release_excess();
  check_released(3);
  claim(1); // Job 3 still has its lease, so this takes the next job of its key.
  check_released(4);
}

CAF_TEST(C-235 a long run of one key does not keep the others out) {
  handle = [](const message& m) -> test::scripted_answer {
    return {ack(), m.payload == "long" ? 1h : 1ms};
  };
  start(form::lease, [](auto& s) {
    s.workers = 2;
    s.workers_by_key = true;
    s.prefetch = 10;
  });
  for (std::int64_t id = 1; id <= 90; ++id)
    table->insert({.id = id, .payload = "long", .key = "a"});
  for (std::int64_t id = 91; id <= 100; ++id)
    table->insert({.id = id, .key = "b"});
  queue->wake();
  advance(10s);
  CAF_CHECK_EQUAL(table->size(), 90u);
  const auto claims = queue->snapshot().claims;
  advance(1min);
  CAF_CHECK(queue->snapshot().claims - claims <= 60); // no more than the polls
}

CAF_TEST_FIXTURE_SCOPE_END()
