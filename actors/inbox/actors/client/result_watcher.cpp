#include "inbox/actors/client/result_watcher.hpp"

#include <list>

#include <caf/event_based_actor.hpp>

#include "inbox/actors/client/posted_calls.hpp"
#include "inbox/actors/ended_jobs.hpp"
#include "inbox/actors/sessions/connection_pool.hpp"

namespace inbox::actors {

using inbox::detail::result_lookup;

/// A queue that has waits.
struct watched_queue {
  std::shared_ptr<const subscription> queue;
  std::shared_ptr<result_lookup> lookup; ///< used on the connection's thread
  std::shared_ptr<result_waits> results;
  std::shared_ptr<polled_waits<for_replies>> replies;
  std::unique_ptr<ended_jobs> listener;

  bool is_idle() const { return results->is_idle() && replies->is_idle(); }
};

namespace {

bool has_same_results(const subscription& a, const subscription& b) {
  return &a == &b
         || (a.name == b.name && a.group() == b.group()
             && a.settings.dead_letter == b.settings.dead_letter
             && a.settings.delete_when_done == b.settings.delete_when_done
             && a.description == b.description);
}

} // namespace

/// All functions run on the actor's thread.
class result_watcher::state {
public:
  state(shared_database database, duration pause_per_wait)
    : database_{std::move(database)}, pause_per_wait_{pause_per_wait} {}

  watched_queue& watch(const std::shared_ptr<const subscription>& queue) {
    for (auto& watched : queues_)
      if (has_same_results(*watched.queue, *queue))
        return watched;
    const auto waits = std::make_shared<result_waits>(pause_per_wait_);
    const auto on_end = [actor = calls, waits](const value& id) {
      actor->post([waits, id] { waits->wake(id); });
    };
    queues_.push_back(
      {.queue = queue,
       .lookup = std::make_shared<result_lookup>(database_, queue),
       .results = waits,
       .replies = std::make_shared<polled_waits<for_replies>>(pause_per_wait_),
       .listener = std::make_unique<ended_jobs>(queue->name, on_end)});
    return queues_.back();
  }

  void forget(const void* owner) {
    for (const auto& watched : queues_) {
      watched.results->forget(owner);
      watched.replies->forget(owner);
    }
  }

  void on_tick(caf::event_based_actor* self, tick event) {
    if (event.timer == timer_)
      timer_due_ = instant::max();
    calls->run();
    const auto now = instant::clock::now();
    // Timers cannot be cancelled, and distant ones would accumulate.
    auto next = std::min(now + 1s, run_due_calls(now));
    for (const auto& watched : queues_)
      next = std::min(next, poll(watched, now));
    queues_.remove_if(std::mem_fn(&watched_queue::is_idle));
    if ((queues_.empty() && later_calls.empty()) || next >= timer_due_)
      return;
    timer_due_ = next;
    tell_after(self, caf::actor{self}, next - now, tick{.timer = ++timer_});
  }

  const std::shared_ptr<posted_calls> calls = std::make_shared<posted_calls>();
  std::multimap<instant, std::function<void()>> later_calls;
  connection_pool connections;

private:
  // These functions return when they next have work.

  instant run_due_calls(instant now) {
    while (!later_calls.empty() && later_calls.begin()->first <= now)
      later_calls.extract(later_calls.begin()).mapped()();
    return later_calls.empty() ? instant::max() : later_calls.begin()->first;
  }

  instant poll(const watched_queue& watched, instant now) const {
    const auto read_results = std::bind_front(&result_lookup::read,
                                              watched.lookup);
    const auto read_replies = [source = database_, queue = watched.queue](
                                connection& database, const auto& requests) {
      return store::read_statuses({database, source->speaks(), *queue},
                                  requests);
    };
    return std::min(poll(watched.results, read_results, now),
                    poll(watched.replies, read_replies, now));
  }

  template <class Waits, class Read>
  instant poll(const std::shared_ptr<Waits>& waits, const Read& read,
               instant now) const {
    waits->expire(now);
    auto ids = waits->begin_read(now);
    if (ids.empty())
      return waits->next_due();
    auto job = [actor = calls, read, waits, ids = std::move(ids)](
                 connection* database, const failure* why) {
      auto found = database ? read(*database, ids) : tl::make_unexpected(*why);
      actor->post([waits, found = std::move(found).map_error(
                            inbox::detail::as_read_error)] {
        waits->end_read(found, instant::clock::now());
      });
    };
    connections.submit({.job = std::move(job)});
    return waits->next_due();
  }

  shared_database database_;
  duration pause_per_wait_;
  std::list<watched_queue> queues_;
  std::uint64_t timer_ = 0; ///< the number of the latest timer
  instant timer_due_ = instant::max();
};

result_watcher::result_watcher(caf::actor_system& system,
                               shared_database database,
                               const failure_sink& on_death,
                               duration pause_per_wait)
  : state_{std::make_shared<state>(database, pause_per_wait)} {
  state_->connections.open(system, {.database = std::move(database),
                                    .book = {.size = 1, .backoff_cap = 500ms},
                                    .clock = host_now,
                                    .log = {},
                                    .on_death = on_death});
  actor_ = system.spawn([shared = state_](caf::event_based_actor* self) {
    return caf::behavior{[=](tick event) { shared->on_tick(self, event); }};
  });
  monitor_actor(actor_, "result watcher", on_death);
  state_->calls->send_to(actor_);
}

result_watcher::~result_watcher() {
  state_->calls->close();
  stop_actor(actor_);
  state_->connections.close();
}

void result_watcher::add(std::shared_ptr<const subscription> queue,
                         result_wait wait) const {
  state_->calls->post([target = state_.get(), queue = std::move(queue),
                       wait = std::move(wait)]() mutable {
    target->watch(queue).results->add(std::move(wait), instant::clock::now());
  });
}

void result_watcher::add(std::shared_ptr<const subscription> queue,
                         reply_wait wait) const {
  state_->calls->post([target = state_.get(), queue = std::move(queue),
                       wait = std::move(wait)]() mutable {
    target->watch(queue).replies->add(std::move(wait), instant::clock::now());
  });
}

void result_watcher::call_at(instant due, std::function<void()> call) const {
  state_->calls->post([target = state_.get(), due, call = std::move(call)] {
    target->later_calls.emplace(due, call);
  });
}

void result_watcher::forget(const void* owner) const {
  state_->calls->post(
    [target = state_.get(), owner] { target->forget(owner); });
}

} // namespace inbox::actors
