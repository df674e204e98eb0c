// Makes the writes that share their statements with other callers' writes:
// requests to the batch writer, and follow-ups. The tests of costs and of
// servers run it. It exits with 1 if a request fails.
//
//   shared_writes URL [--pooler]

#include <iostream>
#include <string>
#include <thread>
#include <vector>

#include "../../apps/demos/bank/bank_handle.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"

using namespace std::chrono_literals;

#if CAF_MAJOR_VERSION > 0
CAF_BEGIN_TYPE_ID_BLOCK(shared_writes, caf::id_block::bank::end)
CAF_ADD_TYPE_ID(shared_writes, (std::vector<std::string>))
CAF_END_TYPE_ID_BLOCK(shared_writes)
#endif

namespace {

constexpr int callers = 12;
const inbox::job_queue<std::string> origins{"origins"};
const inbox::job_queue<std::string> followers{"followers"};

inbox::outgoing receipt_for(const std::string& name) {
  return {.name = "receipts", .payload = name, .partition_key = name};
}

/// One follow-up of each kind. Jobs meet on their unique keys.
inbox::outcome follow_up(const std::string& name) {
  return inbox::ack()
    .then(followers, "plain", {.partition_key = name})
    .then(followers, "unique", {.unique_key = "follows once"})
    .then(followers, "debounced",
          {.delay = 1h,
           .unique_key = "follows last",
           .on_duplicate = inbox::duplicate::replace})
    .then(receipt_for(name));
}

/// Sends all requests at once, so that they share commits.
void send_requests(caf::event_based_actor* self,
                   const inbox::queue_actor<std::string>& queue,
                   const bank_handle& bank) {
  const auto fail = [](const caf::error& why) {
    inbox::or_exit(
      inbox::expected<void>{std::unexpected(inbox::to_failure(why))});
  };
  for (int caller = 0; caller < callers; ++caller) {
    const auto name = "key" + std::to_string(caller);
    const inbox::job_options now{.partition_key = name};
    inbox::actors::ask(self, queue, caf::infinite, caf::put_atom_v,
                       caf::get_atom_v, name, now, caf::timespan{10min})
      .then([](const std::string&) {}, fail);
    for (const auto rule :
         {inbox::duplicate::keep, inbox::duplicate::replace}) {
      const inbox::job_options later{
        .delay = 1h, .unique_key = "later " + name, .on_duplicate = rule};
      inbox::actors::ask(self, queue, caf::infinite, caf::put_atom_v, name,
                         later)
        .then([](const inbox::enqueued_job&) {}, fail);
    }
    inbox::actors::ask(self, bank, caf::infinite, name, deposit{2})
      .then([](balance) {}, fail);
    inbox::actors::ask(self, bank, caf::infinite, name,
                       transfer{.to = "shop", .cents = 1})
      .then([](balance) {}, fail);
  }
}

void publish_from_threads(inbox::service& service) {
  std::vector<std::jthread> threads;
  for (int caller = 0; caller < callers; ++caller)
    threads.emplace_back(
      [&service] { inbox::or_exit(service.publish(receipt_for("direct"))); });
}

} // namespace

int main(int argc, char** argv) {
  const bool has_pooler = argc == 3 && std::string_view{argv[2]} == "--pooler";
  if (argc != 2 && !has_pooler) {
    std::cerr << "usage: shared_writes URL [--pooler]\n";
    return 2;
  }
  const auto pool = inbox::any::pool(argv[1],
                                     {.prepared_statements = !has_pooler});
  inbox::outbox outbox{pool, {.resend_after = 1h}};
  inbox::service service{pool};
  service.use(outbox.track("receipts"));
  service.route("receipts",
                [](const inbox::outgoing&) { return inbox::expected<void>{}; });
  service.serve(origins, follow_up,
                {.poll_interval = 100ms, .max_attempts = 1});
  service.serve(accounts);
  inbox::or_exit(service.start());
  publish_from_threads(service);

  caf::actor_system_config config;
  inbox::configure(config);
  inbox::add_types<caf::id_block::bank>(config);
#if CAF_MAJOR_VERSION > 0
  inbox::add_types<caf::id_block::shared_writes>(config);
#endif
  caf::actor_system system{config};
  const caf::scoped_actor self{system};
  self->wait_for(system.spawn(send_requests,
                              inbox::spawn_queue(system, pool, origins),
                              inbox::spawn_handle(system, service, accounts)));
  inbox::or_exit(service.stop());
}
