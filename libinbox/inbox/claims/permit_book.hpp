#pragma once

#include <deque>
#include <map>
#include <unordered_map>

#include "inbox/claims/key_permits.hpp"
#include "inbox/claims/steps.hpp"
#include "inbox/decisions/in_work.hpp"
#include "inbox/decisions/return_times.hpp"

namespace inbox::claims {

/// Decides which claimed jobs of a limited queue may start, what to ask the
/// database for, and when a key has room again. Its owner carries out
/// `take_news` after each event. No I/O and no clock; not thread-safe.
class permit_book {
public:
  /// The jobs of further keys at their limit are postponed.
  static constexpr std::size_t most_watched_keys = 20'000;

  struct news {
    std::vector<job_permit> dropped{};    ///< free their locks first
    std::vector<std::string> lock_keys{}; ///< `on_lock` follows for each
    bool wants_count = false; ///< `begin_count` and `on_count` follow
    std::vector<key_room> rooms{};
    bool may_start = false; ///< `admit` may answer differently now
  };

  /// One key's part in a count of starts.
  struct key_count {
    std::string key;
    rate_state state;
    bool is_stored = false;
    bool has_failed = false; ///< for this key, whatever became of the others
  };

  explicit permit_book(const limit_rules& rules);
  permit_book(const permit_book&) = delete;
  permit_book& operator=(const permit_book&) = delete;

  [[nodiscard]] const limit_rules& rules() const noexcept { return rules_; }
  [[nodiscard]] bool is_empty() const noexcept { return keys_.empty(); }

  void on_request(const permit_request& request, instant now);

  /// A claimed job waits for a permit. `on_end` follows.
  void on_waiting(const std::string& key);
  /// Fills `permit` if the job may start.
  in_work::admission admit(const std::string& key,
                           std::optional<job_permit>& permit, instant now);
  void on_started(const std::string& key, job_permit& permit, instant now);
  void on_end(const std::string& key, std::optional<job_permit> permit,
              instant now);
  /// For how long to postpone a job that was refused and has ended. Nothing if
  /// it is to be released: claims pass over its key, and a `key_room` follows.
  std::optional<duration> put_off(const std::string& key, instant now);

  void on_lock(const std::string& key, std::optional<job_permit> permit,
               instant now);
  /// The states to store, for all jobs that wait.
  std::vector<key_count> begin_count(instant now);
  /// @param counts as they are stored now, unless `has_failed`.
  void on_count(std::vector<key_count> counts, bool has_failed, instant now);
  void on_time(instant now);

  news take_news() { return std::exchange(news_, {}); }

private:
  using review_list = std::multimap<instant, std::string>;

  struct key_entry {
    key_permits permits;
    bool is_watched = false; ///< its room is to be reported
    bool is_probed = false;  ///< it is in `probes_`
    std::optional<review_list::iterator> review{};
  };

  key_entry& entry_of(const std::string& key);
  void watch(const std::string& key, instant now);
  void ask(const std::string& key, key_permits& permits, instant now);
  void offer_room(const std::string& key, key_entry& entry, instant now);
  void review(const std::string& key, key_entry& entry, instant now);
  void probe_next(instant now);

  limit_rules rules_;
  news news_;
  std::unordered_map<std::string, key_entry> keys_;
  review_list reviews_;
  bool passes_over_ = false;
  std::size_t watched_ = 0;
  return_times postponed_;
  std::deque<std::string> probes_; ///< refused keys that may ask again
  instant next_probe_{};
  std::vector<std::string> arrived_;  ///< keys that the next count may include
  std::deque<std::string> uncounted_; ///< keys that it has to include
  bool is_counting_ = false;
  instant count_begun_{};
  instant::duration count_time_{}; ///< of the last one
  /// While counts are slow, starts may come so much later, and their permits
  /// are kept so much longer.
  duration lateness_{};
};

} // namespace inbox::claims
