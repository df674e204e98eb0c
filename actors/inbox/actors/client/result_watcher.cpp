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
  std::shared_ptr<result_waits> waits;
  std::unique_ptr<ended_jobs> listener;
};

namespace {

bool has_same_results(const subscription& a, const subscription& b) {
  return &a == &b
         || (a.name == b.name && a.group() == b.group()
             && a.settings.dead_letter == b.settings.dead_letter
             && a.settings.delete_when_done == b.settings.delete_when_done
             && a.description == b.description);
}

/// A read changes nothing, so it can be repeated whatever its outcome was.
failure as_read_error(const failure& why) {
  return why.is_outcome_unknown()
           ? failure{errc::connection_lost,
                     "the connection was lost while the result was read"}
           : why;
}

} // namespace

/// All functions run on the actor's thread.
class result_watcher::state {
public:
  state(shared_database database, duration pause_per_wait)
    : database_{std::move(database)}, pause_per_wait_{pause_per_wait} {}

  void add(const std::shared_ptr<const subscription>& queue, result_wait wait) {
    waits_of(queue).add(std::move(wait), instant::clock::now());
  }

  void forget(const void* owner) {
    for (const auto& watched : queues_)
      watched.waits->forget(owner);
  }

  void on_tick(caf::event_based_actor* self, tick event) {
    if (event.timer == timer_)
      timer_due_ = instant::max();
    calls->run();
    const auto now = instant::clock::now();
    // Timers cannot be cancelled, and distant ones would accumulate.
    auto next = now + 1s;
    for (const auto& watched : queues_) {
      watched.waits->expire(now);
      read(watched, watched.waits->begin_read(now));
      next = std::min(next, watched.waits->next_due());
    }
    queues_.remove_if([](const auto& one) { return one.waits->is_idle(); });
    if (queues_.empty() || next >= timer_due_)
      return;
    timer_due_ = next;
    tell_after(self, caf::actor{self}, next - now, tick{.timer = ++timer_});
  }

  const std::shared_ptr<posted_calls> calls = std::make_shared<posted_calls>();
  connection_pool connections;

private:
  result_waits& waits_of(const std::shared_ptr<const subscription>& queue) {
    for (const auto& watched : queues_)
      if (has_same_results(*watched.queue, *queue))
        return *watched.waits;
    const auto waits = std::make_shared<result_waits>(pause_per_wait_);
    const auto on_end = [actor = calls, waits](const value& id) {
      actor->post([waits, id] { waits->wake(id); });
    };
    queues_.push_back(
      {.queue = queue,
       .lookup = std::make_shared<result_lookup>(database_, queue),
       .waits = waits,
       .listener = std::make_unique<ended_jobs>(queue->name, on_end)});
    return *waits;
  }

  void read(const watched_queue& watched, std::vector<value> ids) const {
    if (ids.empty())
      return;
    auto job = [actor = calls, lookup = watched.lookup, waits = watched.waits,
                ids = std::move(ids)](connection* database,
                                      const failure* why) {
      auto found = database ? lookup->read(*database, ids)
                            : tl::make_unexpected(*why);
      actor->post([waits, found = std::move(found).map_error(as_read_error)] {
        waits->end_read(found, instant::clock::now());
      });
    };
    connections.submit({.job = std::move(job)});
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
    target->add(queue, std::move(wait));
  });
}

void result_watcher::forget(const void* owner) const {
  state_->calls->post(
    [target = state_.get(), owner] { target->forget(owner); });
}

} // namespace inbox::actors
