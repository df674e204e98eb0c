#pragma once

// A database in virtual time, with the reads that a `claim_policy` asks for.

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <vector>

#include "inbox/claims/permit_book.hpp"

namespace inbox::test {

class model_table {
public:
  /// The empty key stands for none.
  struct job {
    turn_position position;
    std::string key;

    friend auto operator<=>(const job&, const job&) = default;
  };

  instant now{1h};
  duration latency{};
  instant locked_until{};
  bool is_ordered = false;
  bool has_index = true;
  std::size_t statements = 0;
  std::map<std::int64_t, std::uint32_t> locks; ///< how many of each are held
  std::map<std::string, claims::rate_state> rates;

  static value key_value(const std::string& key) {
    return key.empty() ? value{} : value{key};
  }

  void after(instant::duration wait, std::function<void()> event) {
    events_.emplace(now + wait, std::move(event));
  }

  /// Runs a statement, and passes its result and its cost to `then`.
  template <class Statement, class Then>
  void send(Statement statement, Then then) {
    ++statements;
    const auto waited = std::max(locked_until, now) - now;
    after(waited + (latency / 2), [=, this] {
      rows_read_ = 0;
      auto result = statement();
      const auto cost = 100us + (rows_read_ * 10us);
      after(cost + (latency / 2), [=] { then(result, waited + cost); });
    });
  }

  /// @returns whether `is_done` came true in that time.
  bool run(duration longest, const std::function<bool()>& is_done = {}) {
    for (const auto end = now + longest; events_.begin()->first <= end;) {
      if (is_done && is_done())
        return true;
      auto event = events_.extract(events_.begin());
      now = event.key();
      event.mapped()();
    }
    return false;
  }

  job add(const std::string& key, std::int64_t priority = 0,
          duration delay = {}) {
    job added{.position = {.priority = priority, .due = time(), .id = ++ids_},
              .key = key};
    unfinished_[key].insert(ids_);
    put_back(added, delay);
    return added;
  }

  void put_back(job returned, duration delay = {}) {
    if (delay > 0s) {
      returned.position.due = time() + delay;
      return after(delay, [this, returned] { put_back(returned); });
    }
    by_key_[returned.key].insert(returned.position);
    if (is_head(returned))
      claimable_.insert(std::move(returned));
  }

  void finish(const job& done) {
    unfinished_[done.key].erase(done.position.id);
    if (is_ordered && !done.key.empty())
      for (const auto& next : first_jobs({.key = done.key, .jobs = 5}))
        put_back({.position = next, .key = done.key});
  }

  std::vector<job> claim(const claim_order& order) {
    std::vector<job> taken;
    for (auto at = claimable_.begin();
         !order.turns && at != claimable_.end() && taken.size() < order.limit;)
      taken.push_back(*at++);
    for (const auto& turn :
         order.turns ? *order.turns : std::vector<key_turn>{})
      for (const auto& position : first_jobs(turn))
        if (job found{.position = position, .key = name_of(turn)};
            is_head(found))
          taken.push_back(std::move(found));
    for (const auto& claimed : taken) {
      claimable_.erase(claimed);
      const auto jobs = by_key_.find(claimed.key);
      jobs->second.erase(claimed.position);
      if (jobs->second.empty())
        by_key_.erase(jobs);
    }
    std::ranges::sort(taken);
    return taken;
  }

  claims::keys_found read(const claims::key_scan& scan) {
    claims::keys_found found;
    if (scan.checks_index && !has_index)
      found.unindexed_jobs = static_cast<std::uint32_t>(ids_);
    auto at = scan.after ? by_key_.upper_bound(name_of({.key = *scan.after}))
                         : by_key_.begin();
    for (; at != by_key_.end() && found.keys.size() < scan.rows; ++at)
      found.keys.push_back(
        {.key = key_value(at->first), .jobs = {*at->second.begin()}});
    if (found.keys.size() == scan.rows)
      found.goes_on_after = found.keys.back().key;
    rows_read_ += std::ssize(found.keys);
    return found;
  }

  std::vector<claims::key_jobs> read(const claims::turn_preview& preview) {
    std::vector<claims::key_jobs> found;
    for (const auto& turn : preview.turns)
      if (auto jobs = first_jobs(turn); !jobs.empty())
        found.push_back({.key = turn.key, .jobs = std::move(jobs)});
    return found;
  }

  void exchange(claims::permit_book::key_count& count) {
    auto& stored = rates[count.key];
    count.is_stored = stored.stamp == count.state.stamp;
    if (count.is_stored)
      stored = {.stamp = stored.stamp + 1, .free_at = count.state.free_at};
    count.state = stored;
  }

  static std::int64_t lock_of(const std::string& key) {
    return static_cast<std::int64_t>(std::hash<std::string>{}(key));
  }

private:
  static std::string name_of(const key_turn& turn) {
    return claims::name_of_key(turn.key).value_or("");
  }

  [[nodiscard]] time_point time() const {
    return time_point{std::chrono::floor<duration>(now.time_since_epoch())};
  }

  bool is_head(const job& due) {
    return !is_ordered || due.key.empty()
           || *unfinished_[due.key].begin() == due.position.id;
  }

  std::vector<turn_position> first_jobs(const key_turn& turn) {
    std::vector<turn_position> found;
    const auto key = by_key_.find(name_of(turn));
    if (key == by_key_.end())
      return found;
    const auto& jobs = key->second;
    for (auto at = turn.from ? jobs.lower_bound(*turn.from) : jobs.begin();
         at != jobs.end() && found.size() < turn.jobs; ++at, ++rows_read_)
      found.push_back(*at);
    return found;
  }

  std::multimap<instant, std::function<void()>> events_;
  std::int64_t ids_ = 0;
  std::int64_t rows_read_ = 0;
  std::set<job> claimable_;
  std::map<std::string, std::set<turn_position>> by_key_; ///< due and free
  std::map<std::string, std::set<std::int64_t>> unfinished_;
};

} // namespace inbox::test
