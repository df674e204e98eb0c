#include "inbox/actors/client/result_watcher.hpp"

#include <list>

#include "inbox/actors/notify/ended_jobs.hpp"
#include "inbox/actors/runtime/call_later.hpp"
#include "inbox/actors/runtime/pending_timers.hpp"
#include "inbox/actors/sessions/connection_pool.hpp"

namespace inbox::actors {

using inbox::detail::result_lookup;

using reply_waits = polled_waits<for_replies>;
using watcher_actor
  = interface<caf::result<void>(watcher_call), caf::result<void>(call_later),
              caf::result<void>(tick)>;

/// What other threads use. It may outlive the actor and its system.
struct watcher_link {
  guarded_handle<watcher_actor> actor;
  connection_pool connections;
  shared_database database;
};

/// A queue that has waits.
struct watched_queue {
  std::shared_ptr<const subscription> queue;
  std::shared_ptr<result_lookup> lookup; ///< used on the connection's thread
  std::shared_ptr<result_waits> results;
  std::shared_ptr<reply_waits> replies;
  std::unique_ptr<ended_jobs> listener;

  [[nodiscard]] bool is_idle() const {
    return results->is_idle() && replies->is_idle();
  }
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

class watcher_state {
public:
  using interface_type = watcher_actor;
  static inline const char* name = "inbox.result_watcher";

  explicit watcher_state(watcher_actor::pointer self) : self_{self} {}

  watcher_actor::behavior_type start(std::shared_ptr<watcher_link> link,
                                     duration pause_per_wait) {
    link_ = std::move(link);
    pause_per_wait_ = pause_per_wait;
    return {
      [this](const watcher_call& order) {
        order.call(*this);
        advance_soon();
      },
      [](const call_later& order) { order.call(); },
      [this](tick due) { on_tick(due.timer); },
    };
  }

  watched_queue& watch(const std::shared_ptr<const subscription>& queue) {
    for (auto& watched : queues_)
      if (has_same_results(*watched.queue, *queue))
        return watched;
    const auto waits = std::make_shared<result_waits>(pause_per_wait_);
    const auto on_end = [link = link_, waits](const value& id) {
      link->actor.send(watcher_call{[waits, id](auto&) { waits->wake(id); }});
    };
    queues_.push_back(
      {.queue = queue,
       .lookup = std::make_shared<result_lookup>(link_->database, queue),
       .results = waits,
       .replies = std::make_shared<reply_waits>(pause_per_wait_),
       .listener = std::make_unique<ended_jobs>(queue->name, on_end)});
    return queues_.back();
  }

  void forget(const void* owner) {
    for (const auto& watched : queues_) {
      watched.results->forget(owner);
      watched.replies->forget(owner);
    }
  }

private:
  static constexpr std::uint64_t mailbox_read = 0;
  static constexpr std::uint64_t next_poll = 1;

  /// Waits that are in the mailbox already share one read.
  void advance_soon() {
    if (!std::exchange(is_reading_, true))
      tell(self_, watcher_actor{self_}, tick{mailbox_read});
  }

  void on_tick(std::uint64_t timer) {
    if (timer == mailbox_read)
      is_reading_ = false;
    else
      timers_.on_fired();
    const auto now = instant::clock::now();
    // Timers cannot be cancelled, and distant ones would accumulate.
    auto next = now + 1s;
    for (const auto& watched : queues_)
      next = std::min(next, poll(watched, now));
    queues_.remove_if(std::mem_fn(&watched_queue::is_idle));
    if (!queues_.empty() && timers_.add(next))
      tell_after(self_, watcher_actor{self_}, next - now, tick{next_poll});
  }

  // These functions return when they next have work.

  instant poll(const watched_queue& watched, instant now) {
    const auto read_results = std::bind_front(&result_lookup::read,
                                              watched.lookup);
    const auto read_replies = [source = link_->database, queue = watched.queue](
                                connection& database, const auto& requests) {
      return store::read_statuses({database, source->speaks(), *queue},
                                  requests);
    };
    return std::min(poll(watched.results, read_results, now),
                    poll(watched.replies, read_replies, now));
  }

  template <class Waits, class Read>
  instant poll(const std::shared_ptr<Waits>& waits, const Read& read,
               instant now) {
    waits->expire(now);
    auto ids = waits->begin_read(now);
    if (ids.empty())
      return waits->next_due();
    auto job = [link = link_, read, waits, ids = std::move(ids)](
                 connection* database, const failure* why) {
      auto found = database ? read(*database, ids) : std::unexpected(*why);
      link->actor.send(
        watcher_call{[waits, found = std::move(found).transform_error(
                               inbox::detail::as_read_error)](auto&) {
          waits->end_read(found, instant::clock::now());
        }});
    };
    link_->connections.submit({.job = std::move(job)});
    return waits->next_due();
  }

  watcher_actor::pointer self_;
  std::shared_ptr<watcher_link> link_;
  duration pause_per_wait_{};
  std::list<watched_queue> queues_;
  bool is_reading_ = false; ///< a `mailbox_read` tick is under way
  pending_timers timers_;
};

result_watcher::result_watcher(caf::actor_system& system,
                               shared_database database,
                               const failure_sink& on_death,
                               duration pause_per_wait)
  : link_{std::make_shared<watcher_link>()} {
  link_->database = database;
  link_->connections.open(system, {.database = database,
                                   .book = {.size = 1, .backoff_cap = 500ms},
                                   .clock = host_now,
                                   .log = {},
                                   .on_death = on_death});
  auto actor = spawn_state<watcher_state>(system, link_, pause_per_wait);
  monitor_actor(actor, "result watcher", on_death);
  link_->actor.reset(std::move(actor));
}

result_watcher::~result_watcher() {
  stop_actor(link_->actor.get());
  link_->actor.reset();
  link_->connections.close();
}

void result_watcher::add(std::shared_ptr<const subscription> queue,
                         result_wait wait) const {
  link_->actor.send(watcher_call{
    [queue = std::move(queue), wait = std::move(wait)](auto& state) mutable {
      state.watch(queue).results->add(std::move(wait), instant::clock::now());
    }});
}

void result_watcher::add(std::shared_ptr<const subscription> queue,
                         reply_wait wait) const {
  link_->actor.send(watcher_call{
    [queue = std::move(queue), wait = std::move(wait)](auto& state) mutable {
      state.watch(queue).replies->add(std::move(wait), instant::clock::now());
    }});
}

void result_watcher::read_state(std::shared_ptr<const subscription> queue,
                                std::string unique_key,
                                state_callback done) const {
  auto job = [source = link_->database, queue = std::move(queue),
              key = std::move(unique_key), done = std::move(done)](
               connection* database, const failure* why) {
    const auto access = [&](const inbox::detail::table_reader& reader) {
      return database != nullptr ? reader({*database, source->speaks(), *queue})
                                 : std::unexpected(*why);
    };
    done(inbox::detail::read_state(access, key));
  };
  link_->connections.submit({.job = std::move(job)});
}

void result_watcher::call_at(instant due, std::function<void()> call) const {
  const auto wait = std::chrono::ceil<duration>(due - instant::clock::now());
  tell_anonymously_after(link_->actor.get(), std::max(wait, duration::zero()),
                         call_later{std::move(call)});
}

void result_watcher::forget(const void* owner) const {
  link_->actor.send(
    watcher_call{[owner](auto& state) { state.forget(owner); }});
}

} // namespace inbox::actors
