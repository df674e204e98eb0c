#pragma once

#include <condition_variable>
#include <list>
#include <mutex>

#include "inbox/sqlite/trip_run.hpp"

namespace inbox::sqlite {

/// The connection by which the sessions of a pool run their trips of the
/// advisory form. SQLite lets one write at a time, and so those that wait form
/// a line. The first of them runs the trips of all in one transaction: they
/// share its commit, and find in the cache what the others have written. Any
/// thread.
class shared_writer {
public:
  /// A session's trip.
  struct call {
    const trip& request;
    session_keys& keys;
    time_point now;
    breaker& stop; ///< the session's
  };

  /// @param log hears of due times that cannot be read; may be empty.
  static expected<std::shared_ptr<shared_writer>>
  open(const location& where, const session_settings& bounds, log_sink log,
       std::span<const std::string> set_up = {});

  /// Runs the trip, or waits until another session has run it.
  trip_result run(const call& c);

  /// Whether the file cannot be used any more: each session has to open anew.
  bool is_lost() const noexcept { return is_lost_; }

private:
  shared_writer(const session_settings& bounds, log_sink log)
    : bounds_{bounds}, queues_{std::move(log)} {}

  struct waiting {
    call of;
    std::condition_variable moved{};
    std::optional<trip_result> result{};
    bool is_taken = false; ///< Another session runs it at this moment.
    bool is_alone = false; ///< It was undone with others, and runs by itself.
  };

  bool wait_for_turn(waiting& mine, std::unique_lock<std::mutex>& guard);
  std::vector<waiting*> take();
  void end_turn(const std::vector<waiting*>& taken);

  // By whoever has the turn:
  void run(const std::vector<waiting*>& all);
  void run_together(const std::vector<waiting*>& all);
  expected<void> start(breaker& stop);

  session_settings bounds_;
  breaker idle_; ///< has the file between two turns
  std::unique_ptr<open_file> file_;
  prepared_queues queues_;
  std::atomic<bool> is_lost_{false};

  std::mutex mutex_;
  std::list<waiting*> line_; ///< The first one has the turn.
};

/// Where the sessions of a pool find their writer. Any thread.
class writer_place {
public:
  expected<std::shared_ptr<shared_writer>>
  get(const location& where, const session_settings& bounds,
      const log_sink& log, std::span<const std::string> set_up = {});

private:
  std::mutex mutex_;
  std::weak_ptr<shared_writer> writer_;
};

} // namespace inbox::sqlite
