#pragma once

#include <functional>
#include <map>
#include <set>

#include "inbox/admin/result_lookup.hpp"
#include "inbox/admin/result_polls.hpp"

namespace inbox::actors {

/// A request for a job's result.
struct result_wait {
  value id;
  duration timeout{}; ///< zero asks for the job's present state
  std::function<void(expected<job_result>)> done;
  const void* owner = nullptr; ///< for `forget`
};

/// The waits for one queue's results. Decides which jobs the next read covers,
/// and when a wait is over. One read runs at a time. No I/O and no clock.
class result_waits {
public:
  using results = inbox::detail::result_lookup::results;

  /// How long past its timeout a wait lasts if the database does not respond.
  static constexpr duration read_grace = 2s;

  /// @param pause_per_wait each open wait adds this to the shortest pause
  ///        between polls, which bounds the rows that polls read in a second.
  explicit result_waits(duration pause_per_wait)
    : pause_per_wait_{pause_per_wait} {}

  /// The job is read at once.
  void add(result_wait request, instant now);
  /// The job has probably ended, and is read at once.
  void wake(const value& id);
  /// Removes an owner's waits without calling them.
  void forget(const void* owner);

  /// The jobs to read now. Unless there are none, `end_read` must follow.
  std::vector<value> begin_read(instant now);
  void end_read(const expected<results>& found, instant now);
  /// Ends the waits whose last read is overdue.
  void expire(instant now);

  /// When `begin_read` or `expire` next has work; `instant::max()` for never.
  instant next_due() const;
  bool is_idle() const noexcept { return waits_.empty() && reading_.empty(); }

private:
  using number = std::uint64_t;

  struct entry {
    result_wait request;
    inbox::detail::result_polls polls;
    instant expiry;
    instant due{}; ///< its latest key in `due_`
  };

  void on_result(number key, expected<job_result> job, instant now);
  instant next_poll(const entry& wait, instant now) const;
  void schedule(number key, instant due);
  result_wait remove(number key);

  duration pause_per_wait_;
  number last_ = 0;
  std::map<number, entry> waits_;
  std::set<std::pair<std::string, number>> by_id_;
  std::set<std::pair<instant, number>> due_;
  std::set<std::pair<instant, number>> expiries_;
  std::vector<number> reading_;
};

} // namespace inbox::actors
