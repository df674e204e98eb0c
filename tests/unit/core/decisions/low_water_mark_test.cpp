#define CAF_SUITE low_water_mark
#include "inbox/test/dsl.hpp"

#include "inbox/decisions/low_water_mark.hpp"

using namespace inbox;

namespace {

constexpr time_point noon{std::chrono::hours{12}};

struct fixture {
  /// A claim begins and ends, full.
  claim_order full(time_point first) {
    const auto order = begin();
    mark.on_claimed(order, true, first);
    return order;
  }

  /// Full claims of one row each, due so many seconds after noon.
  void one_by_one(int first, int last, bool is_too_early = false) {
    for (int n = first; n <= last; ++n) {
      auto order = begin(is_too_early);
      order.limit = 1;
      mark.on_claimed(order, true, noon + n * 1s);
    }
  }

  claim_order begin(bool is_too_early = false) {
    const auto number = ++claims;
    return {number, 100, mark.begin(number, now, !is_too_early)};
  }

  low_water_mark mark;
  std::uint64_t claims = 0;
  instant now{std::chrono::hours{1}};
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(low_water_mark_tests, fixture)

CAF_TEST(a claim begins where the full one before it began) {
  CAF_CHECK(!begin().since);
  CAF_CHECK(!full(noon).since);
  CAF_CHECK(full(noon + 1s).since == noon);
  CAF_CHECK(begin().since == noon + 1s);
}

CAF_TEST(a short claim is followed by one that looks at all rows) {
  full(noon);
  mark.on_claimed(begin(), false, noon + 1s);
  CAF_CHECK(!begin().since);
}

CAF_TEST(rows without a due time leave no mark) {
  full(noon);
  mark.on_claimed(begin(), true, std::nullopt);
  CAF_CHECK(!begin().since);
}

CAF_TEST(a dropped mark is not set again by claims that began before) {
  full(noon);
  const auto before = begin();
  mark.drop();
  mark.on_claimed(before, true, noon + 1s);
  CAF_CHECK(!full(noon + 2s).since);
  CAF_CHECK(begin().since == noon + 2s);
}

CAF_TEST(each 64th claim looks at all rows) {
  full(noon);
  int marked = 0;
  while (full(noon).since)
    ++marked;
  CAF_CHECK_EQUAL(marked, 63);
  CAF_CHECK(full(noon).since.has_value());
}

CAF_TEST(every 250 ms a claim looks at all rows) {
  full(noon);
  now += 249ms;
  CAF_CHECK(full(noon).since.has_value());
  now += 1ms;
  CAF_CHECK(!full(noon).since);
  CAF_CHECK(full(noon).since.has_value());
}

CAF_TEST(the mark stays a hundred rows behind) {
  full(noon);
  for (int n = 1; n <= 20; ++n)
    mark.on_claimed(begin(true), false, noon + n * 1s, 10);
  CAF_CHECK(begin(true).since == noon + 11s);
  // Late and taken: nothing lies behind it.
  mark.on_claimed(begin(), false, noon - 1s, 100);
  CAF_CHECK(begin(true).since == noon + 11s);
}

CAF_TEST(in a backlog the mark follows each row until a claim is short) {
  one_by_one(1, 110);
  CAF_CHECK(begin().since == noon + 110s);
  mark.on_claimed(begin(), false, std::nullopt, 0);
  one_by_one(111, 115);
  CAF_CHECK(begin().since == noon + 111s);
}

CAF_TEST(while claims may not look the mark stays behind in a backlog) {
  one_by_one(1, 110, true);
  CAF_CHECK(begin(true).since == noon + 2s);
}

CAF_TEST(rows that are given back bring the mark down) {
  full(noon + 9s);
  const auto before = begin();
  mark.lower(noon);
  mark.on_claimed(before, true, noon + 10s);
  CAF_CHECK(begin().since == noon);
}

CAF_TEST(who may not look yet begins at the mark and says that he wants to) {
  CAF_CHECK(!begin(true).since);
  full(noon);
  CAF_CHECK(!mark.wants_look(now));
  CAF_CHECK(begin(true).since == noon);
  CAF_CHECK(!mark.wants_look(now));
  mark.drop();
  CAF_CHECK(begin(true).since == noon);
  CAF_CHECK(mark.wants_look(now));
  CAF_CHECK(!begin().since);
  CAF_CHECK(!mark.wants_look(now));
}

CAF_TEST(a low row that a look found brings the mark down) {
  full(noon);
  now += 1s;
  CAF_CHECK(!full(noon - 1s).since);
  CAF_CHECK(begin().since == noon - 1s);
}

CAF_TEST_FIXTURE_SCOPE_END()
