#define CAF_SUITE ui_queue_look
#include "inbox/test/unit.hpp"

#include "inbox/monitor/looks/queue_look.hpp"

using namespace inbox;
using actors::queue_look;

namespace {

constexpr time_point noon{std::chrono::sys_days{std::chrono::days{20'000}}};

struct line {
  const char* state;
  std::int64_t rows;
  value age = {};
};

/// As `look_statements::count_unfinished` answers.
shared_rows unfinished(const std::vector<line>& lines) {
  row_set::builder rows{{"state", "attempt", "count", "age"}};
  for (const auto& l : lines) {
    rows.add(value_view::text(l.state));
    rows.add(value_view::of(std::int64_t{1}));
    rows.add(value_view::of(l.rows));
    rows.add(l.age);
  }
  return std::move(rows).finish();
}

shared_rows count(std::int64_t rows) {
  row_set::builder one{{"count"}};
  one.add(value_view::of(rows));
  return std::move(one).finish();
}

/// As `look_statements::count_locked` answers.
shared_rows locked(std::int64_t rows, const value& oldest_free) {
  row_set::builder one{{"count", "age"}};
  one.add(value_view::of(rows));
  one.add(oldest_free);
  return std::move(one).finish();
}

void take(queue_look& seen, count_scope scope, const shared_rows& result,
          time_point at) {
  const auto stats = job_counter::read(scope, *result);
  seen.take(scope, &stats, at);
}

queue_look look(const std::vector<line>& lines, time_point at = noon) {
  queue_look seen;
  take(seen, count_scope::unfinished, unfinished(lines), at);
  return seen;
}

} // namespace

CAF_TEST(rows count by state over all their attempts) {
  const auto seen = look({{"ready", 3, 7.5},
                          {"ready", 2, 60.25},
                          {"in-work", 4, 90.0},
                          {"delayed", 9, -30.0}})
                      .to_json();
  CAF_CHECK_EQUAL(seen["ready"], 5);
  CAF_CHECK_EQUAL(seen["in_work"], 4);
  CAF_CHECK_EQUAL(seen["delayed"], 9);
  CAF_CHECK_EQUAL(seen["oldest_ready_seconds"], 60.25);
  CAF_CHECK(seen["processed"].is_null());
  CAF_CHECK(seen["dead"].is_null());
  CAF_CHECK(queue_look{}.to_json().is_null());
}

CAF_TEST(rows that are locked are in work and not ready) {
  auto seen = look({{"ready", 3, 500.0}});
  take(seen, count_scope::locked, locked(2, 5.0), noon);
  CAF_CHECK_EQUAL(seen.ready(), 1u);
  CAF_CHECK_EQUAL(seen.in_work(), 2u);
  CAF_CHECK_EQUAL(seen.to_json()["oldest_ready_seconds"], 5.0);
  take(seen, count_scope::unfinished, unfinished({{"ready", 1, 5.0}}), noon);
  CAF_CHECK_EQUAL(seen.ready(), 0u);
  CAF_CHECK(seen.to_json()["oldest_ready_seconds"].is_null());
}

CAF_TEST(a rate is of the rows that finished since the last look) {
  auto seen = look({});
  const auto rate = [&](std::int64_t rows, time_point at) {
    take(seen, count_scope::processed, count(rows), at);
    return seen.to_json()["finished_a_second"];
  };
  CAF_CHECK(rate(1000, noon).is_null());
  CAF_CHECK_EQUAL(rate(1050, noon + 20s), 2.5);
  CAF_CHECK(rate(70, noon + 40s).is_null()); // old ones were deleted
  CAF_CHECK_EQUAL(rate(70, noon + 60s), 0);
}

CAF_TEST(services tell the rate where the table keeps no finished rows) {
  auto seen = look({});
  seen.take_finished(70, noon);
  seen.take_finished(90, noon + 10s);
  CAF_CHECK_EQUAL(seen.to_json()["finished_a_second"], 2);
  CAF_CHECK(seen.to_json()["processed"].is_null());
  take(seen, count_scope::processed, count(7), noon + 10s);
  CAF_CHECK(seen.to_json()["finished_a_second"].is_null());
}

CAF_TEST(metrics have the states that the table tells) {
  auto seen = look({{"ready", 3, 7.5}, {"delayed", 9}});
  using states = std::vector<std::pair<std::string_view, std::uint64_t>>;
  const auto rows = seen.to_rows("mails");
  CAF_CHECK(rows.by_state
            == (states{{"ready", 3}, {"delayed", 9}, {"in-work", 0}}));
  CAF_CHECK_EQUAL(rows.oldest_ready_seconds.value(), 7.5);
  take(seen, count_scope::dead, count(4), noon);
  CAF_CHECK(seen.to_rows("mails").by_state.back()
            == (states::value_type{"dead", 4}));
}

CAF_TEST(a queue that nobody serves stands still and says why) {
  const auto stands = look({{"ready", 2, 125.0}}).judge();
  CAF_CHECK_EQUAL(stands.is, "stands");
  CAF_CHECK_NOT_EQUAL(stands.why.find("2 minutes"), std::string::npos);
  const auto lags = look({{"ready", 2, 900.0}, {"in-work", 1}}).judge();
  CAF_CHECK_EQUAL(lags.is, "lags");
  CAF_CHECK_NOT_EQUAL(lags.why.find("15 minutes"), std::string::npos);
  CAF_CHECK_EQUAL(look({{"ready", 2, 20.0}}).judge().is, "runs");
  CAF_CHECK_EQUAL(look({{"delayed", 2}}).judge().is, "runs");
  CAF_CHECK_EQUAL(queue_look{}.judge().is, "unknown");
}

CAF_TEST(a queue whose rows finish runs although none is seen in work) {
  auto seen = look({{"ready", 2, 125.0}});
  seen.take_finished(70, noon - 10s);
  seen.take_finished(90, noon);
  CAF_CHECK_EQUAL(seen.judge().is, "runs");
}

CAF_TEST(a queue whose work cannot be seen is not said to stand) {
  CAF_CHECK_EQUAL(look({{"ready", 2, 125.0}}).judge(true).is, "runs");
  CAF_CHECK_EQUAL(look({{"ready", 2, 900.0}}).judge(true).is, "lags");
}

CAF_TEST(between two quick rows a queue does not stand still) {
  auto seen = look({{"ready", 2, 900.0}, {"in-work", 1}});
  const auto later = [&](duration after) {
    take(seen, count_scope::unfinished, unfinished({{"ready", 2, 900.0}}),
         noon + after);
    return seen.judge().is;
  };
  CAF_CHECK_EQUAL(later(10s), "lags");
  CAF_CHECK_EQUAL(later(30s), "stands");
}

CAF_TEST(without due times a queue stands still once nothing moves) {
  auto seen = look({{"ready", 9}});
  const auto later = [&](std::int64_t rows, duration after) {
    take(seen, count_scope::unfinished, unfinished({{"ready", rows}}),
         noon + after);
    return seen.judge().is;
  };
  CAF_CHECK_EQUAL(later(9, 30s), "runs");
  CAF_CHECK_EQUAL(later(9, 90s), "stands");
  CAF_CHECK_EQUAL(later(8, 120s), "runs");
  CAF_CHECK_EQUAL(later(9, 150s), "runs");
  CAF_CHECK_EQUAL(later(10, 190s), "stands");
}

CAF_TEST(a point has the mean rate since the point before it) {
  queue_look seen;
  seen.take_finished(0, noon);
  seen.take_finished(12, noon + 2s);
  seen.take_finished(12, noon + 6s);
  CAF_CHECK_EQUAL(seen.to_point(0).back().dump(), "2.0");
  seen.begin_point();
  seen.take_finished(18, noon + 12s);
  CAF_CHECK_EQUAL(seen.to_point(0).back().dump(), "1.0");
}
