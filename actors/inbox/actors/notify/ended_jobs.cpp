#include "inbox/actors/notify/ended_jobs.hpp"

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/signal_statements.hpp"

namespace inbox::actors {

bool may_be_direct(const subscription& queue, const job_signal& request) {
  return store::is_for_actor(queue, request) && local_server::exists(queue.name)
         && check_signal(queue.description, request).has_value();
}

bool offer_locally(const database* source, const subscription& queue,
                   const shared_offer& requests) {
  bool is_taken = false;
  local_server::report(queue.name, {.source = source,
                                    .queue = queue,
                                    .requests = requests,
                                    .is_taken = is_taken});
  return is_taken;
}

} // namespace inbox::actors
