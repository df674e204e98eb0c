#define CAF_SUITE delayed_outcomes
#include "inbox/test/unit.hpp"

#include "inbox/decisions/delayed_outcomes.hpp"
#include "inbox/table/standard_table.hpp"

using namespace inbox;

namespace {

constexpr instant start{1h};

settlement ack_of(delivery_number job) {
  return {.what = event::ack,
          .delivery = job,
          .id = static_cast<std::int64_t>(job),
          .held = token{.locked_until = time_point{30s}, .attempt = 1}};
}

/// Each of the settlements has failed with that code, or has been stored.
delayed_outcomes::outcomes went(std::vector<settlement> ends,
                                std::optional<errc> code) {
  delayed_outcomes::outcomes all{.ends = std::move(ends), .results = {}};
  for (const auto& end : all.ends)
    all.results.push_back(
      {.delivery = end.delivery,
       .went = code ? settled::how::failed : settled::how::done,
       .why = code ? std::optional{failure{*code, "no"}} : std::nullopt});
  return all;
}

struct outcome_book {
  subscription queue = test::unbox(standard_queue("jobs"));
  lease_book leases{30s};
  delayed_outcomes delayed{queue, leases};
};

} // namespace

CAF_TEST(a batch that meets a lock is halved until the locked job is alone) {
  outcome_book test;
  auto& delayed = test.delayed;
  delayed.add(went({ack_of(1), ack_of(2), ack_of(3), ack_of(4)}, errc::busy),
              start);
  std::size_t stored = 0;
  while (delayed.is_isolating()) {
    const auto ends = delayed.take(start);
    const bool is_locked = std::ranges::count(ends, 3U, &settlement::delivery)
                           > 0;
    const auto code = is_locked ? std::optional{errc::busy} : std::nullopt;
    stored += delayed.on_written(went(ends, code), start).ended.ends.size();
  }
  CAF_CHECK_EQUAL(stored, 3U);
  CAF_CHECK(delayed.take(start).empty());
  CAF_CHECK(delayed.next_due() == start + 5ms);
  CAF_CHECK_EQUAL(delayed.take(start + 5ms).at(0).delivery, 3U);
}

CAF_TEST(a rejected outcome keeps its lease until the queue gives up) {
  outcome_book test;
  auto& delayed = test.delayed;
  delayed.add(went({ack_of(1)}, errc::constraint), start);
  CAF_CHECK(delayed.next_due() == start + 1s);
  CAF_CHECK(test.leases.next_due());
  delayed.give_up(false);
  const auto news = delayed.on_written(
    went(delayed.take(start), errc::constraint), start);
  CAF_CHECK_EQUAL(news.ended.ends.size(), 1U);
  CAF_CHECK(!delayed.next_due() && !test.leases.next_due());
}

CAF_TEST(a job that has not run is not worth a lease after a rejection) {
  const outcome_book test;
  auto end = ack_of(1);
  const auto rejected = went({end}, errc::constraint).results.front();
  CAF_CHECK(delayed_outcomes::takes(test.queue, end, rejected));
  end.what = event::release;
  CAF_CHECK(!delayed_outcomes::takes(test.queue, end, rejected));
}
