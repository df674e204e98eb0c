#include "inbox/actors/service/actor_waker.hpp"

#include <algorithm>

#include "inbox/commit/job_channel.hpp"
#include "inbox/durable/code_waits.hpp"
#include "inbox/store/cost_meter.hpp"
#include "inbox/store/mail/mail_sweep.hpp"

namespace inbox::actors {

/// An error is not logged: claims meet and report the same ones, and each
/// waiting actor also becomes due by itself.
expected<void> actor_waker::add_tasks(const queue_set& queues,
                                      const service_settings& settings) {
  for (const auto& declared : queues.declared().all()) {
    const auto* handler = std::get_if<workflow_handler>(&declared.target);
    if (handler == nullptr || handler->actor_type() == nullptr)
      continue;
    const auto waker = std::make_shared<code_wait_waker>(*handler->actor_type(),
                                                         settings.clock());
    add(declared.queue,
        [waker, queue = declared.queue, &sql = queues.writer()->sql(),
         clock = settings.clock, delivers = !settings.routes_signals,
         sweep = store::mail_sweep{},
         meter = store::cost_meter{}](connection& database) mutable {
          meter.start(database);
          const store::executor tables{database, sql, queue};
          // A sender queues its mail whether or not any service routes it.
          const bool has_mail = delivers
                                && sweep.deliver(tables, clock()) == true;
          // After an error, some actors may have been woken.
          if (waker->wake(tables, clock()).value_or(true) || has_mail)
            queue.channel->wake(
              {.to = queue.description.name(), .groups = {queue.group()}});
          const auto cost = std::chrono::ceil<duration>(meter.cost());
          const auto pause = delivers ? std::min<duration>(waker->pause(), 1s)
                                      : waker->pause();
          return clock() + std::clamp<duration>(10 * cost, pause, 30s);
        });
  }
  return {};
}

} // namespace inbox::actors
