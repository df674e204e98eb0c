#pragma once

// Serves a `model_table` with the classes that decide in a real process.

#include "model_table.hpp"

#include <list>

#include "inbox/claims/claim_policy.hpp"
#include "inbox/decisions/claim_loop.hpp"

namespace inbox::test {

class model_process {
public:
  using job = model_table::job;
  static constexpr duration poll_interval = 200ms;

  std::vector<job> claimed;
  std::vector<std::pair<instant, job>> started;

  model_process(model_table& table, bool is_fair,
                const claims::limit_rules& limits)
    : table_{table},
      policy_{
        {.turns = claims::turn_plan::settings{.is_fair = is_fair,
                                              .is_ordered = table.is_ordered,
                                              .resumes_turns = true}}},
      book_{limits} {
    loop_.on_credit(100);
    tick();
  }

private:
  void tick() {
    book_.on_time(table_.now);
    if (table_.now >= sleeps_until_)
      loop_.on_timer();
    follow();
    table_.after(20ms, [this] { tick(); });
  }

  void follow() {
    do {
      follow_book();
      for (auto next = loop_.next(); next != claim_loop::step::none;
           next = loop_.next())
        if (next == claim_loop::step::claim)
          claim(loop_.order());
        else
          sleeps_until_ = table_.now + poll_interval;
    } while (std::visit([&](const auto& step) { return take(step); },
                        policy_.next(table_.now)));
  }

  static bool take(const claims::wait& /*pause*/) { return false; }
  static bool take(const claims::mark_survey& /*survey*/) { return false; }

  bool take(const claims::permit_request& request) {
    book_.on_request(request, table_.now);
    return true;
  }

  template <class Request>
  bool take(const Request& request) {
    table_.send([this, request] { return table_.read(request); },
                [this]<class Found>(const Found& found, auto cost) {
                  const claims::answer<Found> read{.found = found,
                                                   .cost = cost};
                  if (policy_.on_answer(read, table_.now).may_claim)
                    loop_.on_wake();
                  follow();
                });
    return true;
  }

  void claim(claim_order order) {
    if (!policy_.plan(order, table_.now))
      return loop_.on_claimed(order, order.limit, 0);
    table_.send([this, order] { return table_.claim(order); },
                [this, order](const auto& jobs, auto) { arrive(order, jobs); });
  }

  void arrive(const claim_order& order, const std::vector<job>& jobs) {
    claims::claim_report report{.jobs = static_cast<std::uint32_t>(jobs.size()),
                                .is_full = jobs.size() == order.limit};
    std::map<std::string, std::vector<turn_position>> keys;
    for (const auto& taken : jobs) {
      keys[taken.key].push_back(taken.position);
      claimed.push_back(taken);
      waiting_.push_back(taken);
      if (is_limited(taken))
        book_.on_waiting(taken.key);
    }
    for (const auto& [key, positions] : keys)
      report.keys.push_back(
        {.key = model_table::key_value(key), .jobs = positions});
    loop_.on_claimed(order, order.limit, report.jobs);
    if (policy_.on_claimed(order, report, table_.now))
      loop_.on_more();
    admit_soon();
    follow();
  }

  [[nodiscard]] bool is_limited(const job& taken) const {
    return !taken.key.empty()
           && (book_.rules().rate || book_.rules().most_at_once);
  }

  void admit_soon() {
    if (!std::exchange(admits_, true))
      table_.after(10us, [this] {
        admits_ = false;
        waiting_.remove_if([this](const job& next) { return admit(next); });
        follow();
      });
  }

  /// @returns whether the job has stopped waiting.
  bool admit(const job& next) {
    std::optional<claims::job_permit> permit;
    const auto admitted = is_limited(next)
                            ? book_.admit(next.key, permit, table_.now)
                            : in_work::admission::granted;
    if (admitted == in_work::admission::granted)
      start(next, permit);
    else if (admitted == in_work::admission::refused)
      put_off(next);
    else
      return false;
    return true;
  }

  void start(const job& next, std::optional<claims::job_permit> permit) {
    started.emplace_back(table_.now, next);
    if (permit)
      book_.on_started(next.key, *permit, table_.now);
    table_.after(1ms, [this, next, permit] {
      if (permit)
        book_.on_end(next.key, permit, table_.now);
      settle([this, next] { table_.finish(next); }, table_.is_ordered);
      admit_soon();
    });
  }

  void put_off(const job& next) {
    book_.on_end(next.key, std::nullopt, table_.now);
    follow_book();
    const auto delay = book_.put_off(next.key, table_.now);
    if (!delay)
      policy_.on_refused({.key = next.key, .position = next.position},
                         table_.now);
    settle([this, next, delay] { table_.put_back(next, delay.value_or(0s)); },
           !delay);
  }

  /// Settlements share a statement with a claim.
  void settle(const std::function<void()>& write, bool wakes) {
    loop_.on_credit(1);
    table_.after(table_.latency / 2, [this, write, wakes] {
      write();
      if (!wakes)
        return;
      policy_.on_wake();
      loop_.on_wake();
      admit_soon();
    });
  }

  void follow_book() {
    const auto news = book_.take_news();
    for (const auto& permit : news.dropped)
      if (permit.lock)
        --table_.locks[*permit.lock];
    for (const auto& key : news.lock_keys)
      take_lock(key);
    if (news.wants_count)
      count_starts();
    for (const auto& room : news.rooms) {
      policy_.on_room(room);
      loop_.on_wake();
    }
    if (news.may_start)
      admit_soon();
  }

  void take_lock(const std::string& key) {
    const auto lock = model_table::lock_of(key);
    const auto most = book_.rules().most_at_once;
    table_.send(
      [this, lock, most] {
        auto& held = table_.locks[lock];
        const bool is_free = held < most.value_or(1);
        held += is_free ? 1 : 0;
        return is_free;
      },
      [this, key, lock](bool is_taken, auto) {
        const claims::job_permit permit{.lock = lock, .taken = table_.now};
        book_.on_lock(key, is_taken ? std::optional{permit} : std::nullopt,
                      table_.now);
        follow();
      });
  }

  void count_starts() {
    table_.send(
      [this, proposed = book_.begin_count(table_.now)] {
        auto counts = proposed;
        for (auto& count : counts)
          table_.exchange(count);
        return counts;
      },
      [this](const auto& counts, auto) {
        book_.on_count(counts, false, table_.now);
        follow();
      });
  }

  model_table& table_;
  claim_loop loop_{{}};
  claims::claim_policy policy_;
  claims::permit_book book_;
  std::list<job> waiting_;
  instant sleeps_until_{};
  bool admits_ = false;
};

} // namespace inbox::test
