#define CAF_SUITE conclusion
#include "inbox/test/deliveries.hpp"

#include <stdexcept>

#include "inbox/decisions/conclusion.hpp"

using namespace inbox;
using role = column_role;
using kind = failure_policy::kind;

namespace {

/// A queue whose two policies differ, with a cap of three; a lease or none.
shared_statements queue(bool leased,
                        failure_policy on_failure = {kind::skip, {}, {}},
                        failure_policy on_decode = {kind::drop, {}, {}}) {
  std::vector<std::pair<role, column_type>> columns{
    {role::id, column_type::integer},
    {role::retry_after, column_type::time},
    {role::attempt, column_type::integer}};
  if (leased)
    columns.emplace_back(role::locked_until, column_type::time);
  return test::jobs(columns, [&](subscription_settings& s) {
    s.max_attempts = 3;
    s.dead_letter = "dead";
    s.on_failure = on_failure;
    s.on_decode_failure = on_decode;
  });
}

delivery leased(const shared_statements& of, value attempt = 1) {
  return test::deliver(of, {42, value{}, std::move(attempt), value{}},
                       time_point{30s});
}

handled failing(errc why) {
  return refuse(why, "no");
}

} // namespace

CAF_TEST(an answer ends the delivery as it says) {
  const auto c = conclude(leased(queue(true)), retry_after(5s), {0.5});
  CAF_CHECK(c.decision.end.what == event::retry_after);
  CAF_CHECK(c.decision.end.delay == duration{5s});
  CAF_CHECK(!c.fault);
  CAF_CHECK(!c.stops);
}

CAF_TEST(C-148 what does not read has a policy of its own) {
  const auto d = leased(queue(true));
  for (const auto why :
       {errc::undecodable, errc::wrong_type, errc::null_in_role}) {
    const auto c = conclude(d, failing(why), {0.5});
    CAF_CHECK(c.decision.end.what == event::discard);
    CAF_CHECK(c.fault.value().code() == why);
  }
  for (const auto why : {errc::handler_failed, errc::timed_out}) {
    const auto c = conclude(d, failing(why), {0.5});
    CAF_CHECK(c.decision.end.what == event::ack);
    CAF_CHECK(c.fault.value().code() == why);
  }
}

CAF_TEST(a failing delivery waits longer by its attempt and the random number) {
  const auto of = queue(true,
                        {kind::retry, {}, backoff{.first = 1s, .jitter = 0.5}});
  const auto delay_of = [&](value attempt, double random) {
    const auto c = conclude(leased(of, std::move(attempt)),
                            failing(errc::handler_failed), {random});
    CAF_CHECK(c.decision.end.what == event::retry_after);
    return c.decision.end.delay;
  };
  CAF_CHECK(delay_of(1, 0.5) == duration{1s});
  CAF_CHECK(delay_of(2, 0.5) == duration{2s});
  CAF_CHECK(delay_of(2, 0) == duration{1s});
}

CAF_TEST(the jitter of a row comes from its id and attempt alone) {
  const auto of = queue(true);
  double sum = 0;
  for (std::int64_t n = 1; n <= 1000; ++n) {
    const auto at = jitter_of(leased(of, n));
    CAF_CHECK(at >= 0 && at < 1 && at == jitter_of(leased(of, n)));
    sum += at;
  }
  CAF_CHECK(sum > 450 && sum < 550);
}

CAF_TEST(a policy whose condition throws or is missing fits no failure) {
  const auto of = test::jobs(
    {{role::id, column_type::integer}}, [](subscription_settings& s) {
      s.on_error = {{[](const failure&) -> bool { throw 1; }, fail_fast},
                    {{}, fail_fast}};
      s.on_failure = {kind::drop, {}, {}};
    });
  const auto c = conclude(test::deliver(of, {42}),
                          failing(errc::handler_failed), {0.5});
  CAF_CHECK(!c.stops);
  CAF_CHECK(c.decision.end.what == event::discard);
}

CAF_TEST(the first policy that fits a failure goes before that for all) {
  const auto of = test::jobs({{role::id, column_type::integer}},
                             [](subscription_settings& s) {
                               s.on_error = {on<std::out_of_range>(drop_it),
                                             on<std::logic_error>(fail_fast),
                                             on(errc::undecodable, fail_fast)};
                               s.on_failure = {kind::skip, {}, {}};
                               s.on_decode_failure = {kind::drop, {}, {}};
                             });
  const auto end_of = [&of](failure why) {
    const auto c = conclude(test::deliver(of, {42}),
                            std::unexpected(std::move(why)), {0.5});
    return c.stops ? event::release : c.decision.end.what;
  };
  const auto threw = [](const auto& what) {
    return failure{errc::handler_failed, "it threw"}.caused_by(
      std::make_exception_ptr(what));
  };
  CAF_CHECK(end_of(threw(std::out_of_range{"no row"})) == event::discard);
  CAF_CHECK(end_of(threw(std::logic_error{"a mistake"})) == event::release);
  CAF_CHECK(end_of(threw(std::runtime_error{"busy"})) == event::ack);
  // What does not read has its own policy.
  CAF_CHECK(end_of({errc::undecodable, "no JSON"}) == event::discard);
}

CAF_TEST(C-126 the cap ends a failing delivery whatever its policy waits) {
  const auto of = queue(true, {kind::retry, {}, {}});
  const auto c = conclude(leased(of, 3), failing(errc::handler_failed), {0.5});
  CAF_CHECK(c.decision.end.what == event::dead_letter);
  CAF_CHECK(c.decision.note == settle_note::capped);
}

CAF_TEST(a policy that stops gives the row back and keeps its reason) {
  for (const bool leases : {true, false}) {
    const auto of = queue(leases, fail_fast);
    const auto d = leases ? leased(of)
                          : test::deliver(of, {42, value{}, value{1}});
    const auto c = conclude(d, failing(errc::handler_failed), {0.5});
    CAF_CHECK(c.stops);
    CAF_CHECK(c.fault.value().code() == errc::handler_failed);
    // What the claim has counted stays; a row lock's claim counts nothing.
    CAF_CHECK(c.decision.end.what == (leases ? event::retry : event::release));
  }
}

CAF_TEST(X-8 a call that did not begin or was interrupted does not count) {
  const auto d = leased(queue(true, fail_fast), 3);
  for (const auto why : {errc::not_started, errc::interrupted}) {
    const auto c = conclude(d, failing(why), {0.5});
    CAF_CHECK(c.decision.end == release(d));
    CAF_CHECK(!c.fault && !c.stops);
  }
}

CAF_TEST(a row that was cancelled ends whatever its handler says but for an ack) {
  const auto d = leased(queue(true, {kind::retry, {}, {}}));
  const circumstances with{.asked = stop_reason::cancelled};
  for (const handled& answer :
       {handled{retry("busy")}, handled{retry_after(5s)},
        failing(errc::handler_failed), failing(errc::interrupted)}) {
    const auto c = conclude(d, answer, with);
    CAF_CHECK(c.decision.end.what == event::discard);
    CAF_CHECK_EQUAL(c.decision.end.error, "cancelled");
    CAF_CHECK(!c.fault && !c.stops);
  }
  CAF_CHECK(conclude(d, ack(), with).decision.end.what == event::ack);
}

CAF_TEST(X-7 a row that does not read goes to the dead letters at once) {
  const auto d = leased(queue(true, {kind::skip, {}, {}}, keep_row));
  const auto c = conclude(d, failing(errc::undecodable), {0.5});
  CAF_CHECK(c.decision.end.what == event::dead_letter);
  CAF_CHECK_EQUAL(c.decision.end.error, "no");
}

CAF_TEST(X-7 without dead letters it comes back and waits longer each time) {
  const auto of = test::jobs({{role::id, column_type::integer},
                              {role::retry_after, column_type::time},
                              {role::attempt, column_type::integer}});
  const auto wait_of = [&](int attempt) {
    const auto d = test::deliver(of, {42, value{}, attempt});
    const auto c = conclude(d, failing(errc::undecodable), {0.5});
    CAF_CHECK(c.decision.end.what == event::retry_after);
    return c.decision.end.delay;
  };
  CAF_CHECK(wait_of(1) == duration{1s});
  CAF_CHECK(wait_of(4) == duration{8s});
  CAF_CHECK(wait_of(40) == duration{10min});
}

CAF_TEST(a row that its table cannot keep away waits in the process) {
  const auto of = test::jobs({{role::id, column_type::integer}});
  const auto c = conclude(test::deliver(of, {42}), failing(errc::undecodable),
                          {0.5, 2});
  CAF_CHECK(c.decision.end.what == event::retry);
  CAF_CHECK(c.decision.end.delay == duration{4s});
  CAF_CHECK(c.decision.note == settle_note::none);
}

CAF_TEST(the reason goes with the end) {
  const auto d = leased(queue(true));
  CAF_CHECK_EQUAL(conclude(d, retry("busy"), {}).decision.end.error, "busy");
  CAF_CHECK_EQUAL(conclude(d, drop("spam"), {}).decision.end.error, "spam");
  CAF_CHECK_EQUAL(conclude(d, ack(), {}).decision.end.error, "");
  const auto over = conclude_unrun(leased(queue(true), 4), {});
  CAF_CHECK(!over.value().decision.end.error.empty());
  const std::string endless(5000, 'x');
  CAF_CHECK(conclude(d, retry(endless), {}).decision.end.error.size() <= 1000);
}

CAF_TEST(a row that reads and is within its cap is run) {
  CAF_CHECK(!conclude_unrun(leased(queue(true), 3), {0.5}));
}

CAF_TEST(B74 a row past its cap is moved unrun and no policy is asked) {
  const auto c = conclude_unrun(leased(queue(true, fail_fast), 4), {0.5});
  CAF_REQUIRE(c.has_value());
  CAF_CHECK(c->decision.end.what == event::dead_letter);
  CAF_CHECK(c->decision.note == settle_note::capped);
  CAF_CHECK(!c->fault && !c->stops);
}

CAF_TEST(a row that does not read ends unrun by the policy for that) {
  const auto c = conclude_unrun(leased(queue(true), "three"), {0.5});
  CAF_REQUIRE(c.has_value());
  CAF_CHECK(c->decision.end.what == event::discard);
  CAF_CHECK(c->fault.value().code() == errc::wrong_type);
}
