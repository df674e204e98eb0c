#pragma once

#include <deque>
#include <map>

#include "inbox/actors/locks/session_threads.hpp"

namespace inbox::test {

/// Takes the steps of `session_threads` in virtual time. A round trip takes a
/// millisecond, and a call has one job.
class timed_threads : public actors::session_threads,
                      public std::enable_shared_from_this<timed_threads> {
public:
  using shared_work = std::shared_ptr<actors::session_work>;

  struct environment {
    clock_source wall;
    std::function<instant()> steady;
    /// Runs a function after that much virtual time.
    std::function<void(duration, std::function<void()>)> after;
    /// Calls the handler, which answers later.
    std::function<void(const delivery&, std::function<void(outcome)>)> call;
  };

  timed_threads(std::uint32_t count, environment world)
    : session_threads{handler{}, 0, world.wall},
      world_{std::move(world)},
      free_{count} {}

  void report_to(news_sink news, session_sink over) override {
    on_news_ = std::move(news);
    on_over_ = std::move(over);
  }

  void serve(shared_work work) override {
    unserved_.push_back(std::move(work));
    take_up();
  }

  void drain() override { is_draining_ = true; }

  std::vector<shared_delivery> abandon() override {
    std::vector<shared_delivery> left;
    for (const auto& [work, job] : std::exchange(calls_, {})) {
      left.push_back(job);
      on_over_(work);
    }
    for (const auto& work : std::exchange(unserved_, {}))
      on_over_(work);
    return left;
  }

private:
  void take_up() {
    while (free_ > 0 && !unserved_.empty()) {
      --free_;
      const auto work = std::move(unserved_.front());
      unserved_.pop_front();
      work->has_rows() ? serve_rows(work) : start_trip(work);
    }
  }

  void serve_rows(const shared_work& work) {
    if (work->has_rows() && !is_draining_ && work->begin())
      return call_next(work);
    on_over_(work);
    ++free_;
    take_up();
  }

  void call_next(const shared_work& work) {
    const auto jobs = work->next_call(world_.steady());
    if (jobs.empty())
      return start_trip(work);
    calls_[work] = jobs.front();
    world_.call(*jobs.front(), [self = shared_from_this(), work](outcome what) {
      const auto call = self->calls_.extract(work);
      if (!call)
        return; // abandoned
      work->answer(
        {.delivery = call.mapped()->number(), .answer = std::move(what)});
      self->report(*work);
      self->call_next(work);
    });
  }

  void start_trip(const shared_work& work) {
    const bool has_turn = work->claims_in_turn();
    if (has_turn && std::exchange(is_claiming_, true))
      return turns_.push_back(work);
    const auto now = world_.steady();
    const bool claims = work->is_fresh()
                        || (!is_draining_ && unserved_.empty()
                            && work->may_claim(now));
    world_.after(1ms, [self = shared_from_this(), work, has_turn,
                       request = work->next_trip(claims, now)] {
      self->end_trip(work, request);
      if (has_turn)
        self->end_turn();
    });
  }

  void end_trip(const shared_work& work, const trip& request) {
    const auto database = work->session().direct.lock();
    if (!database)
      return; // the pool has closed
    const bool again = work->on_trip(
      request, database->run(request, world_.wall()), world_.steady());
    report(*work);
    again ? start_trip(work) : serve_rows(work);
  }

  void end_turn() {
    is_claiming_ = false;
    if (turns_.empty())
      return;
    const auto next = std::move(turns_.front());
    turns_.pop_front();
    start_trip(next);
  }

  void report(actors::session_work& work) {
    if (auto news = work.news(); !news.empty())
      on_news_(std::move(news));
  }

  environment world_;
  std::uint32_t free_; ///< threads without a session
  news_sink on_news_;
  session_sink on_over_;
  std::deque<shared_work> unserved_;
  std::deque<shared_work> turns_; ///< wait for their turn to claim
  std::map<shared_work, shared_delivery> calls_;
  bool is_claiming_ = false;
  bool is_draining_ = false;
};

} // namespace inbox::test
