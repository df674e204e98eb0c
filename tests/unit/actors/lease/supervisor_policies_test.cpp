// Rows that do not decode and handlers that fail, by their policies.
#define CAF_SUITE supervisor_policies
#include "inbox/test/fakes.hpp"

#include "supervisor_fixture.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

const failure handler_threw{errc::handler_failed, "the handler threw"};

struct fixture : test::supervisor_fixture {
  static change policy(failure_policy p) {
    return [p](subscription_settings& s) { s.on_decode_failure = p; };
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(supervisor_policies_tests, fixture)

CAF_TEST(C-140 rows that do not read go by the decode policy unhandled) {
  using kind = failure_policy::kind;
  const struct {
    failure_policy policy;
    event end;
  } cases[] = {{{kind::drop, {}, {}}, event::discard},
               {{kind::skip, {}, {}}, event::ack},
               {{kind::retry, {}, {}}, event::retry},
               {{kind::retry_after, 5s, {}}, event::retry_after}};
  for (const auto& c : cases) {
    start(form::lease, policy(c.policy));
    arrive({{.id = 1, .bad = true}, {.id = 2}});
    CAF_REQUIRE_EQUAL(calls().size(), 1u);
    CAF_CHECK_EQUAL(id_of(0), 2);
    CAF_CHECK(write().what == c.end);
  }
}

CAF_TEST(C-140 bad rows do not wait for one another) {
  start(form::lease, [](auto& s) { s.workers = 2; });
  std::vector<test::scripted_row> rows{{.id = 1}};
  for (std::int64_t id = 2; id <= 50; ++id)
    rows.push_back({.id = id, .bad = true});
  arrive(rows);
  CAF_CHECK_EQUAL(ends.size(), 49u);
}

CAF_TEST(C-141 a row that does not decode counts up to its cap) {
  start(form::lease, [](auto& s) {
    cap_at_three(s);
    s.on_decode_failure = {failure_policy::kind::retry, {}, {}};
  });
  arrive({{.id = 1, .attempt = 3, .bad = true}});
  CAF_CHECK(write().what == event::dead_letter);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::undecodable>(), 1u);
}

CAF_TEST(C-148 a decode policy of stop drains and reports the failure) {
  start(form::lease, policy(fail_fast));
  arrive({{.id = 1, .bad = true}});
  CAF_CHECK_EQUAL(stops, 1);
  CAF_CHECK(write().what == event::retry);
  CAF_REQUIRE_EQUAL(ended.size(), 1u);
  CAF_CHECK(ended[0].has_value());
}

CAF_TEST(a row whose id does not read is told and leaves its claim) {
  start();
  arrive({{.id = -1}});
  CAF_REQUIRE_EQUAL(holds.size(), 1u);
  CAF_CHECK(holds[0].rows.empty());
  CAF_CHECK_EQUAL(log.count("its id is unreadable"), 1u);
  CAF_CHECK_EQUAL(credit_given(), 2u);
}

CAF_TEST(the row of a failing handler is retried after the backoff) {
  start();
  arrive_fresh(1, 1);
  answer(std::unexpected(handler_threw));
  const auto end = write();
  CAF_CHECK(end.what == event::retry_after);
  CAF_CHECK(end.delay >= 900ms && end.delay <= 1100ms);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::failed>(), 1u);
  CAF_CHECK_EQUAL(log.count("the handler failed"), 1u);
}

CAF_TEST(a failure policy of stop ends the queue with the failure) {
  start(form::lease, [](auto& s) { s.on_failure = fail_fast; });
  arrive_fresh(1, 1);
  answer(std::unexpected(handler_threw));
  write();
  CAF_REQUIRE_EQUAL(ended.size(), 1u);
  CAF_CHECK(ended[0]->code() == errc::handler_failed);
}

CAF_TEST(the handler of a cancelled job is asked to stop once) {
  start();
  arrive_fresh(1, 2);
  for (int poll = 0; poll < 2; ++poll)
    send(work, row_cancelled{"1"});
  CAF_CHECK(why(0) == stop_reason::cancelled);
  CAF_CHECK_EQUAL(log.count("its handler was asked to stop"), 1u);
  send(work, row_cancelled{"2"}); // it waits for the worker
  CAF_CHECK(write().what == event::discard);
  answer(retry());
  CAF_CHECK(write().what == event::discard);
  CAF_CHECK(calls().empty());
}

CAF_TEST_FIXTURE_SCOPE_END()
