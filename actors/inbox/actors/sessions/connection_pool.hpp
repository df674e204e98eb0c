#pragma once

#include <stop_token>

#include "inbox/actors/runtime/reply.hpp"
#include "inbox/actors/sessions/session_pool.hpp"
#include "inbox/delivery/argument.hpp"

namespace inbox::actors {

/// Turns work on a connection into a job for the pool that delivers the work's
/// result. An exception becomes a failure, and an open transaction is rolled
/// back.
template <class T, class Work>
session_job job_for(reply<T> result, Work work) {
  return [result = std::move(result),
          work = std::move(work)](connection* database, const failure* why) {
    if (!database)
      return result.deliver(std::unexpected(*why));
    if (!result.begin())
      return;
    try {
      result.finish(work(*database));
    } catch (...) {
      database->roll_back();
      result.finish(std::unexpected(inbox::detail::exception_failure(
        errc::handler_failed, "the work on the connection threw: ")));
    }
  };
}

/// The failure of a request that got no connection in time.
std::unexpected<failure> no_connection_within(duration waited);

/// Refuses a write that would wait for the transaction of the handler that this
/// thread runs, as happens on SQLite.
/// @param advice what the handler should do instead.
expected<void> check_not_blocked(const database& target,
                                 std::string_view advice);

/// Owns a pool actor, and lets threads that are not actors run work on its
/// connections. `open` and `close` belong to one thread; the rest is
/// thread-safe and refuses with `errc::closed` while the pool is not open.
class connection_pool {
public:
  /// Spawns the pool. It opens connections when they are first needed.
  void open(caf::actor_system& system, session_pool_settings settings);

  /// Interrupts running work and waits a few seconds for the connections to
  /// close. Idempotent.
  void close();

  /// Null while the pool is not open.
  session_pool actor() const { return actor_.get(); }

  /// Readable also before `open` and after `close`.
  const pool_counters& counters() const noexcept { return *counters_; }

  /// Runs `work(connection&)` on the connection's thread and returns its
  /// `expected` result.
  /// @param at_most how long to wait for a free connection.
  template <class Work>
  auto run(const Work& work, duration at_most = 30s) const {
    using result = std::invoke_result_t<const Work&, connection&>;
    pending_reply<typename result::value_type> pending;
    submit({.job = job_for(pending.make_reply(), std::cref(work))});
    auto finished = pending.wait(at_most);
    return finished ? std::move(*finished)
                    : result{no_connection_within(at_most)};
  }

  /// Runs `work(connection&)` on this thread, if a connection is parked.
  /// @pre `work` does not throw.
  template <class Work>
  auto try_run(const Work& work) const {
    std::optional<std::invoke_result_t<const Work&, connection&>> result;
    if (auto loan = take_parked()) {
      result = work(*loan->database);
      const bool is_usable = !loan->database->is_lost();
      give_back(std::move(*loan), is_usable);
    }
    return result;
  }

  /// Queues a job and returns at once. A pool that is not open refuses it on
  /// this thread.
  void submit(const do_job& job) const;

  /// Lends a connection to this thread until `give_back`.
  /// @returns `errc::no_session` after `at_most`, `errc::interrupted` on
  ///          `stop`, or why the pool cannot connect.
  expected<connection_loan> take(duration at_most,
                                 loan_purpose purpose = loan_purpose::other,
                                 const std::stop_token& stop = {}) const;

  /// A connection that has ended is replaced when one is next needed.
  /// @param is_usable false closes it now, and starts the pool's backoff.
  void give_back(connection_loan loan, bool is_usable = true) const;

private:
  std::optional<connection_loan> take_parked() const;

  std::atomic<bool> parks_{false};
  guarded_handle<session_pool> actor_;
  std::shared_ptr<pool_counters> counters_ = std::make_shared<pool_counters>();
  log_sink log_;
};

} // namespace inbox::actors
