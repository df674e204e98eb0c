#pragma once

#include <deque>
#include <map>
#include <memory>

#include "inbox/actors/locks/session_work.hpp"

namespace inbox::actors {

/// Sessions whose rows the workers of an actor's handler are asked for, one
/// call after another. Kept by the lock registry alone.
class asked_sessions {
public:
  using shared_work = std::shared_ptr<session_work>;

  void begin(std::shared_ptr<worker_line> workers,
             std::shared_ptr<call_ends> ends) {
    workers_ = std::move(workers);
    ends_ = std::move(ends);
  }

  /// Its calls are made as soon as workers are free.
  void add(shared_work work) {
    line_.push_back(std::move(work));
    ask_next();
  }

  /// Hears what was answered.
  /// @param f called with each session that has an answer, and whether it was
  ///        its last one.
  template <class F>
  void take_answers(F f) {
    if (!ends_) // before `begin`
      return;
    std::vector<call_end> ends;
    ends_->take(ends);
    for (const auto& end : ends) {
      workers_->on_end(end.delivery);
      if (auto work = asked_.extract(end.delivery); !work.empty()) {
        const bool is_last = work.mapped()->answer(end);
        f(std::move(work.mapped()), is_last);
      }
    }
    ask_next();
  }

  /// Takes out those that nobody was asked for.
  std::deque<shared_work> take_line() { return std::exchange(line_, {}); }

private:
  void ask_next() {
    for (; !line_.empty() && workers_->room(0) > 0; line_.pop_front()) {
      const auto& work = line_.front();
      for (const auto& d : work->calls())
        asked_[d->number()] = work;
      workers_->run(work->calls());
    }
  }

  std::shared_ptr<worker_line> workers_;
  std::shared_ptr<call_ends> ends_;
  std::deque<shared_work> line_;
  std::map<delivery_number, shared_work> asked_;
};

} // namespace inbox::actors
