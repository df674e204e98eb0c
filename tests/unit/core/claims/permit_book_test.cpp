#define CAF_SUITE permit_book
#include "inbox/test/unit.hpp"

#include <optional>

#include "inbox/claims/permit_book.hpp"

using namespace inbox;

namespace {

struct one_key {
  using enum in_work::admission;

  claims::permit_book book{{.most_at_once = 1}};
  instant now{1h};
  std::optional<claims::job_permit> permit{};

  in_work::admission admit() { return book.admit("k", permit, now); }

  void start_first_job() {
    book.on_waiting("k");
    CAF_REQUIRE(admit() == soon);
    book.on_lock("k", claims::job_permit{.lock = 7, .taken = now}, now);
    CAF_REQUIRE(admit() == granted);
    book.take_news();
  }

  /// The running job ends after that time, while another one waits.
  in_work::admission hand_over(duration took) {
    book.on_waiting("k");
    book.on_end("k", permit, now += took);
    return admit();
  }

  /// @returns how many keys the count had.
  std::size_t count(duration took = {}) {
    auto counts = book.begin_count(now);
    for (auto& key : counts)
      key.is_stored = true;
    book.on_count(counts, false, now += took);
    return counts.size();
  }
};

claims::limit_rules one_a_minute() {
  return {.rate = claims::rate_rule::for_limit(begun_within(1min, 1))};
}

} // namespace

CAF_TEST(a key at its limit asks for nothing and has room when a job ends) {
  one_key key;
  key.start_first_job();
  const auto running = key.permit;
  key.book.on_waiting("k");
  CAF_CHECK(key.admit() == one_key::refused);
  key.book.on_end("k", std::nullopt, key.now);
  CAF_CHECK(key.book.put_off("k", key.now)); // claims would take it again
  key.book.on_request({}, key.now);
  CAF_CHECK(!key.book.put_off("k", key.now));
  const auto news = key.book.take_news();
  CAF_CHECK(news.lock_keys.empty() && news.rooms.empty());
  key.book.on_end("k", running, key.now += 1s);
  CAF_CHECK_EQUAL(key.book.take_news().rooms.at(0).jobs, 1U);
  key.book.on_time(key.now + 1s);
  CAF_CHECK(key.book.is_empty());
}

CAF_TEST(a permit passes to the next job only while it is young) {
  one_key key;
  key.start_first_job();
  CAF_CHECK(key.hand_over(1ms) == one_key::granted);
  CAF_CHECK(key.book.take_news().dropped.empty());
  CAF_CHECK(key.hand_over(1s) == one_key::soon);
  CAF_CHECK_EQUAL(key.book.take_news().dropped.size(), 1U);
}

CAF_TEST(short jobs are claimed ahead until they turn slow) {
  one_key key;
  key.start_first_job();
  for (int n = 0; n < 100; ++n)
    key.hand_over(100us);
  key.book.on_request({.keys = {"k"}}, key.now);
  CAF_CHECK_GREATER(key.book.take_news().rooms.at(0).jobs, 50U);
  key.book.on_waiting("k");
  CAF_CHECK(key.admit() == one_key::later);
  key.now += 1s;
  CAF_CHECK(key.admit() == one_key::refused);
}

CAF_TEST(one count covers all keys of a claim) {
  one_key key{.book = claims::permit_book{one_a_minute()}};
  for (const auto* name : {"k", "l", "m"})
    key.book.on_waiting(name);
  CAF_CHECK(key.admit() == one_key::soon);
  CAF_CHECK_EQUAL(key.count(), 3U);
  CAF_CHECK(key.book.admit("m", key.permit, key.now) == one_key::granted);
}

CAF_TEST(a start that waited for a worker or did not happen is counted anew) {
  one_key key{.book = claims::permit_book{one_a_minute()}};
  key.book.on_waiting("k");
  key.count();
  key.now += 30s;
  CAF_CHECK(key.admit() == one_key::soon);
  key.count();
  CAF_CHECK(key.admit() == one_key::granted);
  CAF_CHECK(key.hand_over(0s) == one_key::soon);
  key.count();
  CAF_CHECK(key.admit() == one_key::granted);
  key.permit = claims::job_permit{}; // it has started
  CAF_CHECK(key.hand_over(59s) == one_key::refused);
}

CAF_TEST(a count that fails starts no job) {
  one_key key{.book = claims::permit_book{one_a_minute()}};
  key.book.on_waiting("k");
  key.book.on_count(key.book.begin_count(key.now), true, key.now);
  CAF_CHECK(key.admit() == one_key::refused);
  key.now += 1s;
  CAF_CHECK(key.admit() == one_key::soon);
}

CAF_TEST(the minute counts from a start that is late) {
  for (const duration slow_count : {0s, 3s}) {
    one_key key{.book = claims::permit_book{one_a_minute()}};
    key.book.on_waiting("k");
    while (key.admit() == one_key::soon)
      key.count(slow_count);
    key.now += 3s - slow_count; // it waits to run alone
    auto permit = key.permit.value_or(claims::job_permit{});
    CAF_CHECK(permit.start.has_value());
    key.book.on_started("k", permit, key.now);
    key.permit = permit;
    key.count();
    CAF_CHECK(key.hand_over(59s) == one_key::refused);
  }
}
