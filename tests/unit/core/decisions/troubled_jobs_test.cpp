#define CAF_SUITE troubled_jobs_book
#include "inbox/test/unit.hpp"

#include "inbox/decisions/troubled_jobs.hpp"

using namespace inbox;

namespace {

constexpr instant start{1h};

/// Acknowledges the jobs in one round trip, which fails with that code.
std::vector<value> settle(troubled_jobs& jobs, std::int64_t count,
                          std::optional<errc> code, instant now) {
  trip request;
  trip_result result;
  for (std::int64_t id = 1; id <= count; ++id) {
    request.settlements.push_back(
      {.what = event::ack, .delivery = 1, .id = id, .held = {}});
    result.settlements.push_back(
      {.delivery = 1,
       .went = code ? settled::how::failed : settled::how::done,
       .why = code ? std::optional{failure{*code, "no"}} : std::nullopt});
  }
  return jobs.on_trip(request, result, now);
}

} // namespace

CAF_TEST(a lock is logged once and only after it has lasted) {
  troubled_jobs jobs{30s};
  for (const auto& [time, logged] :
       {std::pair{0ms, 0U}, {900ms, 0U}, {1000ms, 1U}, {2000ms, 0U}}) {
    settle(jobs, 1, errc::busy, start + time);
    CAF_CHECK_EQUAL(jobs.take_new(start + time).size(), logged);
  }
}

CAF_TEST(a lock that fails a batch is blamed on none of its jobs) {
  troubled_jobs jobs{30s};
  for (const auto now : {start, start + 5s})
    settle(jobs, 2, errc::busy, now);
  CAF_CHECK(jobs.take_new(start + 5s).empty());
}

CAF_TEST(a rejection is reported at once and until the job is written) {
  troubled_jobs jobs{30s};
  const auto reported = [&jobs](instant now) {
    const auto report = jobs.take_report(now);
    return report ? std::ssize(*report) : -1;
  };
  CAF_CHECK_EQUAL(settle(jobs, 1, errc::constraint, start).size(), 1U);
  CAF_CHECK(jobs.take_new(start).empty()); // the queue logs it
  CAF_CHECK_EQUAL(reported(start), 1);
  CAF_CHECK_EQUAL(reported(start + 1s), -1);
  CAF_CHECK_EQUAL(reported(start + 8s), 1);
  settle(jobs, 1, std::nullopt, start + 9s);
  CAF_CHECK_EQUAL(reported(start + 9s), 0);
  CAF_CHECK_EQUAL(reported(start + 1h), -1);
}

CAF_TEST(claims leave out a job only while it cannot be claimed) {
  troubled_jobs jobs{30s};
  const std::array refused{store::unclaimable_job{
    .id = std::int64_t{7}, .why = {errc::constraint, "no"}}};
  CAF_CHECK(jobs.add_unclaimable(refused, start));
  CAF_CHECK(!jobs.add_unclaimable(refused, start));
  CAF_CHECK_EQUAL(jobs.take_new(start + 1h).size(), 1U);
  CAF_CHECK(jobs.skip_list() != nullptr);
  jobs.keep_unclaimable({});
  CAF_CHECK(jobs.skip_list() == nullptr);
}
