#define CAF_SUITE retry_groups
#include "inbox/test/unit.hpp"

#include <numeric>

#include "inbox/decisions/retry_groups.hpp"

using namespace inbox;

CAF_TEST(halving writes all other items before any pause) {
  const instant now = instant{} + 1h;
  retry_groups<int> groups;
  std::vector<int> all(1000);
  std::ranges::iota(all, 0);
  groups.isolate({.items = all}, lock_backoff, now);
  std::size_t written = 0;
  int tries = 0;
  while (auto next = groups.take(now)) {
    ++tries;
    if (std::ranges::count(next->items, 617) > 0)
      groups.isolate(std::move(*next), lock_backoff, now);
    else
      written += next->items.size();
  }
  CAF_CHECK_EQUAL(written, 999U);
  CAF_CHECK_LESS_OR_EQUAL(tries, 20);
  CAF_CHECK_EQUAL(groups.size(), 1U);
  CAF_CHECK(groups.next_due() == now + lock_backoff.first);
}

CAF_TEST(writes that keep failing leave the connection free most of the time) {
  const instant begun = instant{} + 1h;
  auto now = begun;
  retry_groups<int> groups;
  for (int item = 0; item < 100; ++item)
    groups.postpone({.items = {item}, .failures = 5}, lock_backoff, {});
  duration busy{};
  while (now < begun + 1min) {
    now = std::max(now, groups.next_due().value_or(now));
    auto next = groups.take(now).value_or(retry_groups<int>::group{});
    busy += 25ms;
    groups.postpone(std::move(next), lock_backoff, now += 25ms);
  }
  CAF_CHECK(busy <= 16s);
  CAF_MESSAGE("a write that fails for the first time does not wait for them");
  groups.postpone({.items = {-1}}, lock_backoff, now);
  const auto fresh = groups.take(now + lock_backoff.first);
  CAF_CHECK(fresh && fresh->items == std::vector{-1});
}
