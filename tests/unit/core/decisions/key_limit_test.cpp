#define CAF_SUITE key_limit
#include "inbox/test/unit.hpp"

#include <set>

#include "inbox/decisions/key_limit.hpp"

using namespace inbox;

namespace {

subscription queue(std::string name) {
  table_spec spec;
  spec.name = "jobs";
  spec.columns = {{"id", column_role::id}};
  return {std::move(name), test::unbox(table::make(std::move(spec))), {}};
}

} // namespace

CAF_TEST(a limit by the minute has few permits and is never exceeded) {
  for (std::uint32_t most = 1; most <= 1000; ++most) {
    const auto limit = begun_within(1min, most);
    CAF_REQUIRE(limit.permits >= 1 && limit.permits <= 10);
    // Whole spans fill a minute, in each of which a permit is had once.
    CAF_REQUIRE_EQUAL(most % limit.permits, 0u);
    CAF_REQUIRE(limit.kept * (most / limit.permits) <= 1min);
  }
  CAF_CHECK_EQUAL(begun_within(1min, 60).permits, 10u);
  CAF_CHECK(begun_within(1min, 60).kept == 10s);
  CAF_CHECK(begun_within(1min, 7).kept == 1min);
}

CAF_TEST(permits differ by queue and limit and key and are the same everywhere) {
  std::set<std::int64_t> all;
  for (const auto* name : {"emails", "bills"})
    for (const auto& limit : {at_once(3), begun_within(1min, 3)})
      for (const auto* key : {"", "a", "b", "ab"})
        for (const auto n : permits_of("jobs", queue(name), limit, key)) {
          CAF_CHECK(n >= 0 && n < (std::int64_t{1} << 62));
          all.insert(n);
        }
  CAF_CHECK_EQUAL(all.size(), 48u);
  CAF_CHECK_EQUAL(permits_of("jobs", queue("emails"), at_once(1), "a").at(0),
                  3256133181631045564);
}
