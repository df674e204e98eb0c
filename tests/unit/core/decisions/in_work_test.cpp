#define CAF_SUITE in_work
#include "inbox/test/unit.hpp"

#include "in_work_rows.hpp"
#include "inbox/decisions/settle.hpp"

using namespace inbox;
using test::row_of;
using test::start;
using ending = in_work::ending;
using kind = in_work::step::kind;
using steps = std::vector<in_work::step>;

namespace {

struct fixture {
  /// Rows 1 to `last`, each claimed for the first time.
  static void add_first(in_work& to, delivery_number last) {
    for (delivery_number n = 1; n <= last; ++n)
      to.add(row_of(n, static_cast<std::int64_t>(n)));
  }

  lock_book locks;
  in_work book{locks};
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(in_work_tests, fixture)

CAF_TEST(deliveries start in claim order as workers are free) {
  add_first(book, 4);
  CAF_CHECK(book.next(0, start).empty());
  CAF_CHECK(book.next(2, start) == (steps{{kind::start, 1}, {kind::start, 2}}));
  CAF_CHECK_EQUAL(book.running(), 2u);
  CAF_CHECK_EQUAL(book.waiting(), 2u);
  book.finish(1, ending::gone);
  CAF_CHECK(book.next(1, start) == (steps{{kind::start, 3}}));
  CAF_CHECK_EQUAL(book.size(), 3u);
  CAF_CHECK_EQUAL(book.find(4)->number(), 4u);
  CAF_CHECK(book.find(1) == nullptr);
}

CAF_TEST(C-133 a row claimed again waits until its first delivery ends) {
  in_work rows{locks};
  rows.add(row_of(1, 7));
  CAF_REQUIRE_EQUAL(rows.next(4, start).size(), 1u);
  rows.add(row_of(2, 7, 2));
  rows.add(row_of(3, 8));
  CAF_CHECK(rows.next(3, start) == (steps{{kind::start, 3}}));
  CAF_CHECK(rows.next(2, start).empty());
  rows.finish(1, ending::gone);
  CAF_CHECK(rows.next(3, start) == (steps{{kind::start, 2}}));
}

CAF_TEST(C-132 a row that ended does not start again before its time) {
  in_work rows{locks};
  rows.add(row_of(1, 7));
  CAF_REQUIRE(rows.next(1, start) == (steps{{kind::start, 1}}));
  rows.finish(1, ending::retried, start + 1s);
  CAF_CHECK_EQUAL(rows.size(), 0u);
  rows.add(row_of(2, 7, 2));
  CAF_CHECK(rows.next(1, start).empty());
  CAF_CHECK_EQUAL(rows.blocked(), 1u);
  CAF_CHECK(locks.on_time(start + 1s));
  CAF_CHECK(rows.next(1, start + 1s) == (steps{{kind::start, 2}}));
}

CAF_TEST(jobs that have lost one attempt start together with new ones) {
  book.add(row_of(1, 1, 2));
  book.add(row_of(2, 2));
  book.add(row_of(3, 3, 2));
  CAF_CHECK(book.next(4, start, 10)
            == (steps{{kind::start, 1}, {kind::start, 2}, {kind::start, 3}}));
  CAF_CHECK_EQUAL(book.claim_room(), suspects::any_width);
}

CAF_TEST(a narrow suspect starts once its neighbours are released) {
  book.add(row_of(1, 1, 5));
  book.add(row_of(2, 2));
  book.add(row_of(3, 3, 3));
  CAF_CHECK(book.next(4, start)
            == (steps{{kind::release, 2}, {kind::release, 3}}));
  CAF_CHECK_EQUAL(book.claim_room(), 0U);
  book.finish(2, ending::gone);
  CAF_CHECK(book.next(4, start).empty());
  book.finish(3, ending::gone);
  CAF_CHECK(book.next(4, start, 1).empty()); // A claim is under way.
  CAF_CHECK(book.next(4, start) == (steps{{kind::start, 1}}));
  CAF_CHECK_EQUAL(book.claim_room(), 0U);
  CAF_CHECK(book.next_due() == start + 250ms);
}

CAF_TEST(a suspect that has had its head start holds nobody up) {
  book.add(row_of(1, 1, 5));
  CAF_REQUIRE_EQUAL(book.next(4, start).size(), 1u);
  book.add(row_of(2, 2));
  CAF_CHECK(book.next(3, start + 249ms) == (steps{{kind::release, 2}}));
  book.finish(2, ending::gone);
  CAF_CHECK(book.next(3, start + 250ms).empty());
  CAF_CHECK_EQUAL(book.claim_room(), suspects::any_width);
  CAF_CHECK(book.next_due() == instant::max());
  book.add(row_of(3, 2));
  CAF_CHECK(book.next(3, start + 251ms) == (steps{{kind::start, 3}}));
}

CAF_TEST(a suspect on its last attempt waits in the table for running jobs) {
  add_first(book, 1);
  book.next(4, start);
  book.add(test::crashed_job(2, {.id = 2, .attempt = 2, .limit = 2}));
  CAF_CHECK(book.next(3, start) == (steps{{kind::release, 2}}));
  book.finish(2, ending::gone);
  book.next(3, start);
  CAF_CHECK_EQUAL(book.claim_room(), 0U);
  CAF_MESSAGE("but for no longer than a lease");
  const auto later = book.next_due();
  CAF_CHECK(book.next(3, later).empty());
  CAF_CHECK_EQUAL(book.claim_room(), suspects::any_width);
  book.add(test::crashed_job(3, {.id = 2, .attempt = 2, .limit = 2}));
  CAF_CHECK(book.next(3, later) == (steps{{kind::start, 3}}));
}

CAF_TEST(claims stay narrow until a job comes that is no suspect) {
  book.add(row_of(1, 1, 5));
  book.next(4, start);
  book.finish(1, ending::gone);
  book.next(4, start);
  CAF_CHECK_EQUAL(book.claim_room(), 1U);
  book.add(row_of(2, 2));
  CAF_CHECK(book.next(4, start) == (steps{{kind::start, 2}}));
  CAF_CHECK_EQUAL(book.claim_room(), suspects::any_width);
}

CAF_TEST(B07 a row that was retried or snoozed here is no suspect) {
  for (const auto how : {ending::retried, ending::snoozed, ending::gone}) {
    fixture own;
    own.book.add(row_of(1, 1, 4));
    own.book.next(4, start);
    own.book.finish(1, how);
    own.book.add(row_of(2, 1, how == ending::snoozed ? 4 : 5));
    own.book.next(4, start);
    CAF_CHECK_EQUAL(own.book.claim_room() == 0, how == ending::gone);
  }
}

CAF_TEST(B74 a row over its cap is no suspect since it does not run) {
  book.add(row_of(1, 1, 6));
  book.add(row_of(2, 2));
  CAF_CHECK_EQUAL(book.next(4, start).size(), 2u);
  CAF_CHECK(over_cap(*book.find(1)).has_value());
}

CAF_TEST(a drain releases all that has not started) {
  add_first(book, 3);
  book.next(1, start);
  book.on_drain();
  CAF_CHECK(!book.may_claim());
  CAF_CHECK(book.next(1, start)
            == (steps{{kind::release, 2}, {kind::release, 3}}));
  CAF_CHECK(book.next(1, start).empty());
  book.add(row_of(4, 4));
  CAF_CHECK(book.next(1, start) == (steps{{kind::release, 4}}));
}

CAF_TEST(a row put back waits in its place again) {
  in_work small{locks};
  add_first(small, 4);
  CAF_REQUIRE_EQUAL(small.next(3, start).size(), 3u);
  small.put_back(3);
  small.put_back(2);
  small.put_back(2);
  small.put_back(99);
  CAF_CHECK_EQUAL(small.running(), 1u);
  CAF_CHECK_EQUAL(small.waiting(), 3u);
  CAF_CHECK(small.next(2, start)
            == (steps{{kind::start, 2}, {kind::start, 3}}));
}

CAF_TEST(the newest that wait are released) {
  in_work plain{locks};
  add_first(plain, 4);
  plain.next(1, start);
  CAF_CHECK(plain.release_newest(2) == (std::vector<delivery_number>{4, 3}));
  CAF_CHECK(!plain.is_waiting(4));
  CAF_CHECK(plain.release_newest(9) == (std::vector<delivery_number>{2}));
  CAF_CHECK_EQUAL(plain.size(), 4u);
  plain.finish(4, ending::gone);
  CAF_CHECK_EQUAL(plain.size(), 3u);
}

CAF_TEST(a row that waits is taken out by its id) {
  add_first(book, 3);
  CAF_REQUIRE(book.next(1, start) == (steps{{kind::start, 1}}));
  CAF_CHECK(book.take_out("1") == nullptr); // it runs
  CAF_CHECK_EQUAL(book.take_out("3")->number(), 3u);
  CAF_CHECK(book.take_out("3") == nullptr);
  CAF_CHECK(book.next(4, start) == (steps{{kind::start, 2}}));
  CAF_CHECK_EQUAL(book.size(), 3u);
  book.finish(3, ending::gone);
  CAF_CHECK_EQUAL(book.size(), 2u);
}

CAF_TEST(C-235 rows that wait for their key keep no other out) {
  lock_book by_key{true};
  in_work keyed{by_key};
  for (delivery_number n = 1; n <= 4; ++n)
    keyed.add(row_of(n, static_cast<std::int64_t>(n), 1, n == 4 ? "b" : "a"));
  CAF_CHECK_EQUAL(keyed.behind(), 2u);
  CAF_CHECK(keyed.next(4, start)
            == (steps{{kind::start, 1}, {kind::start, 4}}));
  keyed.put_back(1); // keeps its place
  CAF_CHECK(keyed.next(4, start) == (steps{{kind::start, 1}}));
  keyed.finish(1, ending::gone);
  CAF_CHECK(keyed.next(4, start) == (steps{{kind::start, 2}}));
  keyed.on_drain();
  CAF_CHECK(keyed.next(4, start) == (steps{{kind::release, 3}}));
}

CAF_TEST(C-235 the newest of a key go back first and nothing is claimed then) {
  lock_book by_key{true};
  in_work keyed{by_key};
  keyed.add(row_of(1, 1, 1, "a"));
  keyed.add(row_of(2, 2, 1, "a"));
  keyed.add(row_of(3, 3, 1, "b"));
  keyed.add(row_of(4, 4, 1, "a"));
  CAF_CHECK(keyed.release_newest(3) == (std::vector<delivery_number>{4, 3, 2}));
  CAF_CHECK(!keyed.may_claim());
  for (const delivery_number n : {2, 3, 4})
    keyed.finish(n, ending::gone);
  CAF_CHECK(keyed.may_claim());
  CAF_CHECK(keyed.next(4, start) == (steps{{kind::start, 1}}));
}

CAF_TEST(C-235 ten thousand rows of one key run in their order) {
  lock_book by_key{true};
  in_work keyed{by_key};
  constexpr delivery_number rows = 10'000;
  for (delivery_number n = 1; n <= rows; ++n)
    keyed.add(row_of(n, static_cast<std::int64_t>(n), 1, "a"));
  for (delivery_number n = 1; n <= rows; ++n) {
    CAF_REQUIRE(keyed.next(4, start) == (steps{{kind::start, n}}));
    keyed.finish(n, ending::gone);
  }
  CAF_CHECK_EQUAL(keyed.size(), 0u);
}

CAF_TEST(C-235 rows of ten thousand keys do not wait for one another) {
  lock_book by_key{true};
  in_work keyed{by_key};
  constexpr delivery_number rows = 10'000;
  for (delivery_number n = 1; n <= rows; ++n)
    keyed.add(row_of(n, static_cast<std::int64_t>(n), 1, std::to_string(n)));
  for (delivery_number n = 1; n <= rows; n += 4) {
    CAF_REQUIRE_EQUAL(keyed.next(4, start).size(), 4u);
    for (delivery_number one = n; one < n + 4; ++one)
      keyed.finish(one, ending::gone);
  }
  CAF_CHECK_EQUAL(keyed.size(), 0u);
}

CAF_TEST(a delivery that is lost while it waits is taken out) {
  book.add(row_of(1, 1));
  book.finish(1, ending::gone);
  book.finish(9, ending::gone);
  CAF_CHECK(book.next(1, start).empty());
  CAF_CHECK_EQUAL(book.size(), 0u);
}

CAF_TEST_FIXTURE_SCOPE_END()
