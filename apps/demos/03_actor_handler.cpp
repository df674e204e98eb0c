// An actor of the host's actor system as the handler. The actor owns the message
// that it receives, so it can reply later.
//
//   03_actor_handler shop.db      the tables are in 01_first_queue.sql

#include <iostream>

#include <caf/all.hpp>

#include "inbox/actors/message.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/describe.hpp"
#include "inbox/sqlite/pool.hpp"

using namespace std::chrono_literals;

struct mail_job { std::int64_t id; std::string queue, body; };

consteval auto inbox_table(std::type_identity<mail_job>) {
  using namespace inbox::role;
  return inbox::describe<mail_job, "mail_jobs">(
    id<&mail_job::id>(generated), group<&mail_job::queue>(),
    payload<&mail_job::body>(), retry_after<"due">(generated),
    attempt<"attempt">(generated), locked_until<"locked_until">(generated));
}

// [actor]
caf::behavior postman() {
  return {
    [](const inbox::message& mail) -> inbox::outcome {
      std::cout << mail.queue << ' ' << mail.id << ": " << mail.payload
                << std::endl;
      return inbox::ack();
    },
  };
}
// [actor]

int main(int, char** argv) {
  // [host]
  caf::actor_system_config config;
  inbox::configure(config); // call this before creating the system
  caf::actor_system host{config};
  inbox::service service{inbox::sqlite::pool(argv[1])};
  auto mails = inbox::to_table<mail_job>().transform([](inbox::table t) {
    return inbox::subscription{"mails", std::move(t), {.workers = 4}};
  });
  service.serve(std::move(*mails), host.spawn(postman));
  if (auto started = service.start(); !started) {
    std::cerr << started.error() << '\n';
    return 1;
  }
  // The host would do its own work here. This demo waits for one job.
  while (service.snapshot().queues[0].acked == 0)
    service.wait(20ms);
  if (auto stopped = service.stop(); !stopped) {
    std::cerr << stopped.error() << '\n';
    return 1;
  }
  // [host]
}
