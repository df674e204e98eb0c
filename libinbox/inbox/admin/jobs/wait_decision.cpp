#include "inbox/admin/jobs/wait_decision.hpp"

#include <algorithm>

#include "inbox/statements/admin_query.hpp"

namespace inbox {

namespace {

/// How many ready jobs of one key its order and concurrency limit let start.
std::uint64_t room_of_key(const key_class& key, const queue_capacity& rules) {
  if (!key.has_key || (!rules.is_ordered && rules.most_at_once == 0))
    return key.ready;
  if (key.is_first_delayed)
    return 0;
  const std::uint64_t limit = rules.is_ordered ? 1 : rules.most_at_once;
  return std::min(key.ready, limit - std::min(limit, key.running));
}

/// How many keys that have such room are at their rate limit. The jobs' table
/// does not show that, so it follows from what the processes do.
std::uint64_t keys_at_rate_limit(const wait_facts& facts) {
  const auto& capacity = facts.capacity;
  if (capacity.most_a_minute == 0)
    return 0;
  // A free worker would have started any job that is under its limit.
  if (facts.backlog.running < capacity.jobs && !capacity.is_saturated)
    return UINT64_MAX;
  auto limited = capacity.limited_keys;
  for (const auto& key : facts.keys)
    if (!capacity.is_ordered && key.ready > 0
        && room_of_key(key, capacity) == 0)
      limited -= std::min(limited, key.keys);
  return limited;
}

/// Sums up the keys, the largest backlog first: those are the most likely to be
/// at a rate limit.
struct key_demand {
  const queue_capacity& rules;
  std::uint64_t rate_limited_keys; ///< that are not yet added
  wait_decision decision{};
  std::uint64_t late_running = 0;
  bool has_late_startable = false;

  void add(const key_class& key) {
    const auto room = room_of_key(key, rules);
    auto startable = key.keys * room;
    if (key.has_key && rules.most_a_minute > 0 && room > 0) {
      const auto limited = std::min(rate_limited_keys, key.keys);
      rate_limited_keys -= limited;
      startable = (key.keys - limited)
                  * std::min<std::uint64_t>(room, rules.most_a_minute);
    }
    decision.runnable += startable + (key.keys * key.running);
    if (!key.is_late)
      return;
    late_running += key.keys * key.running;
    has_late_startable = has_late_startable || startable > 0;
    if (startable < key.keys * room)
      hold_back(key, wait_reason::rate_limit);
    else if (room < key.ready)
      hold_back(key, rules.is_ordered ? wait_reason::blocked
                                      : wait_reason::concurrency_limit);
  }

  void hold_back(const key_class& key, wait_reason reason) {
    if (decision.reason != wait_reason::none)
      return;
    decision.reason = reason;
    decision.held_back = key;
  }

  /// Prefetched jobs count as running, although they wait for a worker.
  [[nodiscard]] bool exceeds(std::uint64_t capacity) const {
    return (has_late_startable ? decision.runnable : late_running) > capacity;
  }
};

key_demand demand_of_keys(const wait_facts& facts) {
  auto keys = facts.keys;
  if (keys.empty())
    keys.push_back({.ready = facts.backlog.ready,
                    .running = facts.backlog.running,
                    .has_key = false});
  std::ranges::sort(keys, std::greater{}, &key_class::ready);
  key_demand demand{.rules = facts.capacity,
                    .rate_limited_keys = keys_at_rate_limit(facts)};
  for (const auto& key : keys)
    demand.add(key);
  return demand;
}

} // namespace

wait_decision decide_wait(const wait_facts& facts) {
  const auto& backlog = facts.backlog;
  if (facts.is_paused)
    return {.reason = wait_reason::paused, .runnable = backlog.running};
  const auto demand = demand_of_keys(facts);
  auto decision = demand.decision;
  const auto waited = backlog.oldest_ready_seconds;
  if (backlog.ready == 0 || (waited && *waited < admin_query::late_seconds))
    decision.reason = wait_reason::none;
  else if (decision.reason == wait_reason::none
           || demand.exceeds(facts.capacity.jobs)
           || (facts.capacity.jobs == 0 && facts.has_heartbeats))
    decision.reason = backlog.is_served ? wait_reason::workers
                                        : wait_reason::no_service;
  return decision;
}

} // namespace inbox
