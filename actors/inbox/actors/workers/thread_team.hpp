#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <thread>
#include <variant>

#include "inbox/actors/workers/call_ends.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::actors {

/// A queue's handler: for one row, or for several in one call.
using handler_call = std::variant<handler, batch_handler>;

/// What one thread of a team runs. Guarded by the team's mutex; the rows and
/// the signal that a handler has got stay as they are while it runs.
struct worker_place {
  /// A call for `rows` begins.
  void begin(instant now);
  /// One row of the call is not worth its while any more.
  /// @returns true when none of them is.
  bool stop(delivery_number d);

  std::vector<shared_delivery> rows; ///< of its call; empty while there is none
  std::vector<call_end> ends;        ///< the thread's own, while it runs
  std::size_t stopped = 0;           ///< rows not worth their while any more
  instant since{};
  std::shared_ptr<stop_signal> signal = std::make_shared<stop_signal>();
  lent_client* client = nullptr; ///< what its handler writes by, if any
  bool abandoned = false; ///< the call's end is nobody's business any more
  bool over = true;       ///< the thread has ended, or not started
};

/// Threads that run the handler of one queue, so that no user code runs on a
/// CAF thread. Made by `hire`. Each thread keeps the team alive: one whose
/// handler never returns may outlive the owner.
class thread_team : public virtual workers {
public:
  thread_team(handler_call with, std::size_t threads)
    : places_(threads), with_{std::move(with)} {}

  /// Starts the threads. @param self this team, for them to keep.
  void start(const std::shared_ptr<thread_team>& self);

  std::optional<failure> trouble() const override { return trouble_; }
  std::vector<shared_delivery> running_jobs() const override;
  void stop(delivery_number d, stop_reason why) override;
  void stop_all(stop_reason why) override;
  std::vector<shared_delivery> stop_older(instant begun,
                                          stop_reason why) override;
  std::vector<shared_delivery> abandon() override;
  /// An idle thread ends at once; one in a handler is not waited for, since the
  /// drain has waited already.
  void close() override;

protected:
  using guard = std::unique_lock<std::mutex>;

  /// The others start with `grow_to`.
  virtual std::size_t threads_at_start() const { return places_.size(); }
  /// Starts threads until there are so many, or one for each place.
  void grow_to(std::size_t count);

  /// What a thread does from its start to its end.
  virtual void loop(worker_place& at) = 0;
  /// Calls the handler for the place's rows. @pre the mutex is not locked.
  void call_handler(worker_place& at);
  /// The thread is over. @pre the mutex is locked.
  void leave(worker_place& at);

  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<worker_place> places_;
  bool ending_ = false;

private:
  template <class Which>
  void request(stop_reason why, Which which);

  handler_call with_;
  std::weak_ptr<thread_team> self_;
  std::vector<std::thread> threads_;
  std::optional<failure> trouble_; ///< some threads did not start
};

/// Makes a team and starts its threads. They are closed with the last copy of
/// the answer.
template <class Team, class... Arguments>
std::shared_ptr<Team> hire(Arguments&&... arguments) {
  auto team = std::make_shared<Team>(std::forward<Arguments>(arguments)...);
  team->start(team);
  return {team.get(), [team](Team*) { team->close(); }};
}

} // namespace inbox::actors
