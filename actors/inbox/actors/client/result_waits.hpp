#pragma once

#include <functional>
#include <map>
#include <set>

#include "inbox/admin/jobs/result_lookup.hpp"
#include "inbox/admin/jobs/result_polls.hpp"
#include "inbox/store/durable/request_status.hpp"

namespace inbox::actors {

/// Waits for the results of jobs.
struct for_results {
  using id = value;
  using state = job_result;
  using results = inbox::detail::result_lookup::results;
};

/// Waits for the replies of durable actors.
struct for_replies {
  using id = store::request_address;
  using state = store::request_status;
  using results = store::request_statuses;
};

/// A request for a job's result, or for a reply.
template <class Kind>
struct polled_wait {
  typename Kind::id id;
  duration timeout{}; ///< zero asks for the present state
  std::function<void(expected<typename Kind::state>)> done;
  const void* owner = nullptr; ///< for `forget`
  duration waited{};           ///< before `timeout` began; it makes polls rarer
};

/// The waits of one kind in one queue. Decides which of them the next read
/// covers, and when a wait is over. One read runs at a time. No I/O and no
/// clock.
template <class Kind>
class polled_waits {
public:
  using id_type = typename Kind::id;
  using state = typename Kind::state;
  using results = typename Kind::results;

  /// How long past its timeout a wait lasts if the database does not respond.
  static constexpr duration read_grace = 2s;

  /// @param pause_per_wait each open wait adds this to the shortest pause
  ///        between polls, which bounds the rows that polls read in a second.
  explicit polled_waits(duration pause_per_wait)
    : pause_per_wait_{pause_per_wait} {}

  /// The job is read at once.
  void add(polled_wait<Kind> request, instant now);
  /// The job has probably ended, and is read at once.
  void wake(const id_type& id);
  /// Removes an owner's waits without calling them.
  void forget(const void* owner);

  /// The jobs to read now. Unless there are none, `end_read` must follow.
  std::vector<id_type> begin_read(instant now);
  void end_read(const expected<results>& found, instant now);
  /// Ends the waits whose last read is overdue.
  void expire(instant now);

  /// When `begin_read` or `expire` next has work; `instant::max()` for never.
  instant next_due() const;
  bool is_idle() const noexcept { return waits_.empty() && reading_.empty(); }

private:
  using number = std::uint64_t;

  struct entry {
    polled_wait<Kind> request;
    inbox::detail::result_polls polls;
    instant expiry;
    instant due{}; ///< its latest key in `due_`
  };

  void on_result(number key, expected<state> job, instant now);
  instant next_poll(const entry& wait, instant now) const;
  void schedule(number key, instant due);
  polled_wait<Kind> remove(number key);

  duration pause_per_wait_;
  number last_ = 0;
  std::map<number, entry> waits_;
  std::set<std::pair<std::string, number>> by_id_;
  std::set<std::pair<instant, number>> due_;
  std::set<std::pair<instant, number>> expiries_;
  std::vector<number> reading_;
};

using result_wait = polled_wait<for_results>;
using result_waits = polled_waits<for_results>;
using reply_wait = polled_wait<for_replies>;

} // namespace inbox::actors
