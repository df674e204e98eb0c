// The claim policy and the permits against a model table, in virtual time.
#define CAF_SUITE claim_policy
#include "inbox/test/unit.hpp"

#include <random>

#include "model_process.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

enum class limit_kind : std::uint8_t { none, at_once, rate, both };

struct queue_mix {
  limit_kind limit = limit_kind::rate;
  bool is_fair = false;
  bool is_ordered = false;
  bool has_index = true;
  std::size_t waiting_keys = 1;
  std::size_t free_keys = 60;
};

/// Each limit is five, and a minute is so long that no rate comes free.
claims::limit_rules rules_for(limit_kind limit) {
  using enum limit_kind;
  claims::limit_rules rules;
  if (limit == at_once || limit == both)
    rules.most_at_once = 5;
  if (limit == rate || limit == both)
    rules.rate = claims::rate_rule::for_limit(begun_within(1h, 5));
  return rules;
}

/// Another process has used up these keys' limits, or their first job is
/// delayed.
void add_waiting_keys(model_table& table, const queue_mix& mix) {
  for (std::size_t number = 0; number < mix.waiting_keys; ++number) {
    const auto key = std::to_string(number);
    if (mix.limit == limit_kind::none && !mix.is_ordered)
      return;
    if (mix.is_ordered && (mix.limit == limit_kind::none || number % 2 == 1))
      table.add(key, 0, 1h);
    else if (rules_for(mix.limit).rate)
      table.rates[key] = {.stamp = 1, .free_at = {5, table.now + 1h}};
    else
      table.locks[model_table::lock_of(key)] = 5;
    for (int jobs = number == 0 ? 300 : 1; jobs > 0; --jobs)
      table.add(key);
  }
}

std::set<model_table::job>
add_free_jobs(model_table& table, const queue_mix& mix, std::mt19937& random) {
  std::vector<std::string> keys(150); // jobs without a key
  const bool has_one_job = mix.is_ordered || mix.free_keys > 1000;
  for (std::size_t key = 0; key < mix.free_keys; ++key)
    keys.insert(keys.end(), has_one_job ? 1 : 1 + (random() % 5),
                std::to_string(random()) + "x" + std::to_string(key));
  std::ranges::shuffle(keys, random);
  std::set<model_table::job> added;
  for (const auto& key : keys)
    added.insert(table.add(key, static_cast<std::int64_t>(random() % 3) - 1));
  return added;
}

/// @returns the promises that were broken.
std::string broken_promises(const queue_mix& mix, unsigned seed) {
  std::mt19937 random{seed};
  model_table table;
  table.latency = std::array{0ms, 1ms, 6ms, 20ms}.at(random() % 4);
  table.is_ordered = mix.is_ordered;
  table.has_index = mix.has_index;
  add_waiting_keys(table, mix);
  model_process process{table, mix.is_fair, rules_for(mix.limit)};
  table.run(mix.waiting_keys > 1000 ? 30s : 5s);
  std::string broken;
  const auto before = table.statements;
  table.run(5s);
  if (table.statements - before > 100 || !process.started.empty())
    broken += " waiting took " + std::to_string(table.statements - before);

  for (auto locks = random() % 3; locks > 0; --locks) {
    table.locked_until = table.now + 2s;
    table.run(2300ms);
  }
  // Jobs that arrive during a round are in order only from the next one on.
  const auto is_quiet = [&, last = table.statements]() mutable {
    table.run(50ms);
    return std::exchange(last, table.statements) == table.statements;
  };
  for (auto has_paused = is_quiet; broken.empty() && !has_paused();) {
  }
  const auto added = add_free_jobs(table, mix, random);
  const auto bound = mix.waiting_keys + mix.free_keys > 2000 ? 5s : 1s;
  if (!table.run(bound, [&] { return !process.started.empty(); }))
    broken += " no job started in time";
  if (!table.run(1min, [&] { return process.started.size() == added.size(); }))
    broken += " only " + std::to_string(process.started.size()) + " ran";
  std::erase_if(process.claimed,
                [&added](const auto& job) { return !added.contains(job); });
  if (!mix.is_fair && !std::ranges::equal(process.claimed, added))
    broken += " the claim order was lost";
  return broken.empty() ? broken : "seed " + std::to_string(seed) + broken;
}

} // namespace

CAF_TEST(each mix waits cheaply and starts free jobs soon and in claim order) {
  using enum limit_kind;
  unsigned seed = 0;
  for (const auto limit : {none, at_once, rate, both})
    for (const bool is_fair : {false, true})
      for (const bool is_ordered : {false, true})
        for (const std::size_t keys : {1U, 30U, 1000U}) {
          if (is_ordered && rules_for(limit).most_at_once)
            continue; // a service refuses this
          const queue_mix mix{.limit = limit,
                              .is_fair = is_fair,
                              .is_ordered = is_ordered,
                              .waiting_keys = keys};
          CAF_CHECK_EQUAL(broken_promises(mix, ++seed), "");
        }
}

CAF_TEST(the promises hold with more keys than a process remembers) {
  CAF_CHECK_EQUAL(broken_promises({.waiting_keys = 30'000}, 101), "");
  CAF_CHECK_EQUAL(broken_promises({.free_keys = 30'000}, 102), "");
  CAF_CHECK_EQUAL(
    broken_promises({.is_fair = true, .waiting_keys = 30'000}, 103), "");
}

CAF_TEST(the promises hold without the index) {
  for (const unsigned keys : {1U, 3000U})
    CAF_CHECK_EQUAL(
      broken_promises({.has_index = false, .waiting_keys = keys}, keys), "");
}

CAF_TEST(keys go on when the process that held their locks has ended) {
  model_table table;
  add_waiting_keys(table, {.limit = limit_kind::at_once, .waiting_keys = 200});
  model_process process{table, false, rules_for(limit_kind::at_once)};
  table.run(20s);
  table.locks.clear();
  CAF_CHECK(table.run(3s, [&] { return process.started.size() == 499; }));
}

CAF_TEST(two processes reach any rate together and never exceed it) {
  for (const std::uint32_t rate : {1U, 7U, 60U, 299U, 2999U, 3000U, 60'000U}) {
    model_table table;
    table.latency = 6ms;
    const std::size_t jobs = std::min(4 * rate, 5000U);
    for (std::size_t job = 0; job < jobs; ++job)
      table.add("api");
    const claims::limit_rules rules{
      .rate = claims::rate_rule::for_limit(begun_within(1min, rate))};
    model_process first{table, false, rules};
    model_process second{table, false, rules};
    CAF_CHECK(table.run(duration{63s} * jobs / rate, [&] {
      return first.started.size() + second.started.size() == jobs;
    }));
    auto all = first.started;
    all.insert(all.end(), second.started.begin(), second.started.end());
    std::ranges::sort(all);
    instant::duration shortest = 1h;
    for (std::size_t at = rate; at < all.size(); ++at)
      shortest = std::min(shortest, all[at].first - all[at - rate].first);
    CAF_CHECK(shortest >= 1min);
    CAF_CHECK_LESS(first.claimed.size() + second.claimed.size(),
                   500 + (jobs * 3 / 2));
  }
}

CAF_TEST(a round that is slow or has no end in sight does not stop the claims) {
  for (const bool is_slow : {false, true}) {
    claims::turn_plan turns{{}};
    instant now{1h};
    turns.next(now);
    turns.on_refused({.key = "limited"}, now);
    const claims::keys_found found{
      .keys = {2000, claims::key_jobs{.key = "free", .jobs = {{.id = 1}}}},
      .goes_on_after = "free"};
    claim_order order;
    int steps = 0;
    for (; steps < 100 && !turns.plan(order, now); ++steps) {
      turns.next(now);
      turns.on_scanned({.found = found}, now += is_slow ? 900ms : 1ms);
    }
    CAF_CHECK_EQUAL(steps, is_slow ? 3 : 51);
    CAF_CHECK_EQUAL(order.turns != nullptr, is_slow);
  }
}

CAF_TEST(an ordered claim shrinks behind few keys and grows when it is full) {
  claims::claim_policy policy{{.fewest_heads = 5}};
  /// @returns the limit of a claim that then finds at most so many heads.
  const auto claim = [&policy](std::uint32_t heads) {
    claim_order order{.limit = 100};
    CAF_REQUIRE(policy.plan(order, instant{1h}));
    policy.on_claimed(
      order,
      {.jobs = std::min(heads, order.limit), .is_full = heads >= order.limit},
      instant{1h});
    return order.limit;
  };
  CAF_CHECK_EQUAL(claim(0), 100U);
  CAF_CHECK_EQUAL(claim(10), 100U);
  CAF_CHECK_EQUAL(claim(1), 30U);
  CAF_CHECK_EQUAL(claim(0), 5U);
  for (const auto limit : {5U, 15U, 45U, 100U})
    CAF_CHECK_EQUAL(claim(1000), limit);
}
