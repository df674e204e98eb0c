#define CAF_SUITE suspects
#include "inbox/test/unit.hpp"

#include "in_work_rows.hpp"
#include "inbox/decisions/suspects.hpp"

using namespace inbox;
using test::crashed_job;
using test::start;

namespace {

std::size_t width_by_row(const test::crashed_row& row) {
  return suspects{suspects::evidence::history}.room_for(*crashed_job(1, row), 0,
                                                        start);
}

} // namespace

CAF_TEST(each crash of the process after the first halves the width) {
  CAF_CHECK_EQUAL(width_by_row({.attempt = 2}), suspects::any_width);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 3}), 8U);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 4}), 4U);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 20}), 1U);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 90, .limit = 100}), 1U);
}

CAF_TEST(only the crashes since the last outcome count) {
  const value history{"2027-01-01T00:00:00Z attempt 3: it failed\n"};
  CAF_CHECK_EQUAL(width_by_row({.attempt = 4, .limit = 4, .history = history}),
                  suspects::any_width);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 6, .history = history}), 8U);
}

CAF_TEST(the width shrinks with the attempts that are left) {
  CAF_CHECK_EQUAL(width_by_row({.attempt = 2, .limit = 4}),
                  suspects::any_width);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 2, .limit = 3}), 4U);
  CAF_CHECK_EQUAL(width_by_row({.attempt = 2, .limit = 2}), 1U);
}

CAF_TEST(a guess counts only where it is asked for) {
  const auto job = test::row_of(1, 1, 5);
  CAF_CHECK_EQUAL(suspects{suspects::evidence::any}.room_for(*job, 3, start),
                  1U);
  CAF_CHECK_EQUAL(
    suspects{suspects::evidence::history}.room_for(*job, 3, start),
    suspects::any_width);
}

CAF_TEST(the jobs of a lost worker are halved until one is the cause) {
  suspects rule;
  const auto job = crashed_job(1, {});
  for (const std::size_t open : {8U, 8U, 4U, 2U}) {
    CAF_CHECK_GREATER_OR_EQUAL(rule.room_for(*job, 0, start), open);
    rule.on_start(*job, 0, start);
    CAF_CHECK(!rule.on_loss(*job, open, false));
  }
  CAF_CHECK_EQUAL(rule.room_for(*job, 0, start), 1U);
  CAF_CHECK(rule.on_loss(*job, 1, true));
  rule.on_outcome(*job);
  CAF_CHECK(!rule.was_lost(*job));
}

CAF_TEST(a suspect waits and keeps others out for a lease each) {
  suspects rule;
  const auto job = crashed_job(1, {});
  const auto other = crashed_job(2, {.id = 2});
  CAF_CHECK(!rule.on_loss(*job, 1, true));
  CAF_CHECK(!rule.on_loss(*job, 5, true));
  CAF_CHECK_EQUAL(rule.room_for(*job, 1, start), 0U);
  CAF_CHECK(rule.has_next_turn(*job));
  CAF_CHECK_EQUAL(rule.room_for(*other, 1, start), 0U);
  CAF_CHECK(rule.next_change(start) == start + 30s);
  CAF_CHECK_EQUAL(rule.room_for(*job, 1, start + 30s), 1U);
  rule.on_start(*job, 1, start + 30s);
  CAF_CHECK_EQUAL(rule.room_for(*other, 1, start + 59s), 0U);
  CAF_CHECK_EQUAL(rule.room_for(*other, 1, start + 60s), suspects::any_width);
  CAF_MESSAGE("if it is lost in company after that, it gets twice as long");
  CAF_CHECK(!rule.on_loss(*job, 2, true));
  rule.on_start(*job, 0, start);
  CAF_CHECK(rule.next_change(start) == start + 60s);
}

CAF_TEST(a suspect waits only once although other jobs pass it) {
  suspects rule{suspects::evidence::history};
  const auto job = crashed_job(1, {.attempt = 2, .limit = 2});
  CAF_CHECK_EQUAL(rule.room_for(*job, 1, start), 0U);
  rule.on_start(*crashed_job(2, {.id = 2}), 1, start + 30s);
  CAF_CHECK_EQUAL(rule.room_for(*job, 2, start + 31s), 1U);
}

CAF_TEST(a long job delays only the first of several suspects) {
  suspects rule{suspects::evidence::history};
  const auto first = crashed_job(1, {.attempt = 2, .limit = 2});
  CAF_CHECK_EQUAL(rule.room_for(*first, 1, start), 0U);
  rule.on_start(*first, 1, start + 30s);
  rule.on_end(1);
  CAF_CHECK_EQUAL(rule.claim_width(1, start + 31s), 2U);
  const auto second = crashed_job(2, {.id = 2, .attempt = 2, .limit = 2});
  CAF_CHECK_EQUAL(rule.room_for(*second, 1, start + 31s), 1U);
}

CAF_TEST(a lost node takes the last attempt only from its cause) {
  suspects rule;
  const auto lose = [&rule](const delivery& job, std::size_t running) {
    rule.on_start(job, running - 1, start);
    return rule.judge(job, node_lost("gone", running == 1), running)
      .value_or(ack());
  };
  CAF_CHECK(lose(*crashed_job(2, {.id = 2}), 2) == handled{retry("gone")});
  const auto last = crashed_job(1, {.limit = 1});
  CAF_CHECK_EQUAL(test::refusal(lose(*last, 2)).code(), errc::interrupted);
  CAF_CHECK_EQUAL(test::refusal(lose(*last, 2)).code(), errc::interrupted);
  CAF_CHECK(lose(*last, 1) == handled{retry("gone")});
  CAF_CHECK(!rule.judge(*last, refuse(errc::connection_lost, "its own"), 1));
}

CAF_TEST(the oldest records are forgotten) {
  suspects rule;
  for (std::int64_t id = 0; id < 5000; ++id)
    rule.on_loss(*test::row_of(1, id), 2, false);
  CAF_CHECK(!rule.was_lost(*test::row_of(1, 0)));
  CAF_CHECK(rule.was_lost(*test::row_of(1, 1000)));
}
