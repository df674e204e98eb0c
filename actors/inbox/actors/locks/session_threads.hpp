#pragma once

#include <deque>
#include <functional>

#include "inbox/actors/locks/session_work.hpp"
#include "inbox/actors/workers/thread_team.hpp"

namespace inbox::actors {

/// Threads that keep a session from the claim to the commit: each settles its
/// rows and claims the next in one trip, until nothing more is due or somebody
/// else needs the session.
class session_threads : public thread_team {
public:
  using news_sink = std::function<void(session_news)>;
  using session_sink = std::function<void(std::shared_ptr<session_work>)>;

  session_threads(handler_call with, std::size_t threads, clock_source clock)
    : thread_team{std::move(with), threads},
      clock_{std::move(clock)},
      served_(threads) {}

  /// Who hears what becomes of rows, and takes back the sessions: one that
  /// still has rows waits for them, or has to release them.
  virtual void report_to(news_sink news, session_sink over);

  virtual void serve(std::shared_ptr<session_work> work);
  void drain() override;
  bool is_busy() const override;
  bool is_idle() const override;
  /// The sessions of the calls that are left to themselves come back.
  std::vector<shared_delivery> abandon() override;

private:
  void loop(worker_place& at) override;
  std::shared_ptr<session_work> next(guard& lock);
  void serve(session_work& work, worker_place& at);
  void run_trip(session_work& work);
  void tell_news(session_work& work);
  bool may_claim(const session_work& work) const;
  bool call_each(session_work& work, worker_place& at);
  bool call(session_work& work, std::vector<shared_delivery> rows,
            worker_place& at);

  clock_source clock_;
  news_sink news_;
  session_sink over_;
  std::deque<std::shared_ptr<session_work>> line_;
  std::vector<std::shared_ptr<session_work>> served_; ///< by place
  std::atomic<std::size_t> waiting_{0};               ///< in the line
  std::atomic<bool> draining_{false};
};

} // namespace inbox::actors
