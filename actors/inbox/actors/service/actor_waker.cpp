#include "inbox/actors/service/periodic_part.hpp"

#include <algorithm>

#include "inbox/commit/job_channel.hpp"
#include "inbox/durable/code_waits.hpp"
#include "inbox/store/cost_meter.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/mail/mail_sweep.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::actors {

namespace {

struct search_result {
  bool wakes = false;
  duration pause = 1s; ///< until the next search
};

/// Repeats a search, in at most a tenth of the database's time. Each run gets a
/// copy of its task, so the copies share their state.
template <class Search>
auto paced(const subscription& queue, const dialect& sql, clock_source clock,
           Search search) {
  const auto state = std::make_shared<std::pair<Search, store::cost_meter>>(
    std::move(search), store::cost_meter{});
  return [state, queue, &sql, clock = std::move(clock)](connection& database) {
    auto& [find, meter] = *state;
    meter.start(database);
    const search_result found = find({database, sql, queue}, clock());
    if (found.wakes)
      queue.channel->wake(
        {.to = queue.description.name(), .groups = {queue.group()}});
    const auto cost = std::chrono::ceil<duration>(meter.cost());
    return clock() + std::clamp<duration>(10 * cost, found.pause, 30s);
  };
}

} // namespace

/// An error is not logged: claims meet and report the same ones, and each
/// search is repeated.
expected<void> plan_actor_searches(periodic_part& part, const queue_set& queues,
                                   const service_settings& settings) {
  const auto& clock = settings.clock;
  for (const auto& declared : queues.declared().all()) {
    const auto& queue = declared.queue;
    const auto* handler = std::get_if<workflow_handler>(&declared.target);
    if (handler == nullptr || !is_standard_table(queue.description))
      continue;
    const auto& sql = queues.writer()->sql();
    // A sender queues its mail whether or not any service routes it.
    auto sweep = [mail = store::mail_sweep{}](const store::executor& tables,
                                              time_point now) mutable {
      return search_result{.wakes = mail.deliver(tables, now) == true};
    };
    if (!settings.routes_signals)
      part.add(queue, paced(queue, sql, clock, std::move(sweep)));
    const auto* type = handler->actor_type();
    if (type == nullptr)
      continue;
    // A task that is blocked in the database can outlive the service, so each
    // keeps the type alive. After an error, some actors may have been woken.
    auto wake = [owner = *handler, waker = code_wait_waker{*type, clock()}](
                  const store::executor& tables, time_point now) mutable {
      return search_result{.wakes = waker.wake(tables, now).value_or(true),
                           .pause = waker.pause()};
    };
    part.add(queue, paced(queue, sql, clock, std::move(wake)));
    part.add(queue,
             [owner = *handler, queue, &sql, clock](connection& database) {
               if (!owner.actor_type()->has_run())
                 return clock() + 5s;
               (void)store::promote_new_actors({database, sql, queue}, clock());
               return clock() + 1s;
             });
  }
  return {};
}

} // namespace inbox::actors
