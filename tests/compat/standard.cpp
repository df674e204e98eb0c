// Writes and reads what only the library can in the standard tables: workflows,
// and outbox records with a stored id. It uses only what releases offered, so
// the same source writes the dumps and checks them.
//
//   standard CONFIG serve    runs the due workflows, and prints each step
//   standard CONFIG durable  runs those of durable.hpp, and inbox.signals
//   standard CONFIG typed    runs the due actors of typed.hpp, and prints
//   states standard CONFIG ask      serves those actors until it is killed
//   standard CONFIG record   adds a record to the outbox "shipments"

#include <algorithm>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

#include "durable.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"
#include "inbox/settings.hpp"
#include "inbox/workflow.hpp"
#include "typed.hpp"

using namespace std::chrono_literals;

namespace {

const inbox::job_queue<std::string> labels{"labels"};

/// The payload says where the workflow waits.
inbox::workflow<std::string> fulfil(std::string order, inbox::steps& s) {
  auto result = co_await s.step("charge", [&] {
    std::cout << "charge " + order + "\n";
    return "Zoë's " + order;
  });
  if (order == "early" || order == "asleep")
    co_await s.sleep("rest", order == "early" ? 24h : 720h);
  if (order == "early" || order == "waiting" || order == "overdue") {
    const auto timeout = order == "overdue" ? 24h : 720h;
    const auto name = co_await s.signal<std::string>("approved", timeout);
    result += ", " + name.value_or("timed out");
  }
  if (order == "parent") {
    const std::vector<std::string> jobs{"done", "dropped", "snooze 1d",
                                        "snooze 30d"};
    const auto children = co_await s.all<std::string>("labels", labels, jobs);
    for (const auto& child : children)
      result += ", " + child.value_or("failed");
  }
  const auto key = co_await s.step("ship", [&] {
    std::cout << "ship " + order + "\n";
    // The job's error then holds the key of the first attempt.
    if (order == "failed" && s.job().attempt() == 1)
      throw std::runtime_error{s.idempotency_key()};
    return s.idempotency_key();
  });
  co_return order == "failed" ? key : result;
}

/// Runs the service until each of these queues in turn has nothing to do.
void run_until_idle(inbox::service& service, const inbox::pool& pool,
                    const std::vector<inbox::subscription>& queues) {
  inbox::admin admin{pool};
  const auto is_busy = [&](const inbox::subscription& queue) {
    const auto stats = inbox::or_exit(admin.stats(queue));
    return stats.count(inbox::job_state::ready) > 0
           || stats.count(inbox::job_state::in_work) > 0;
  };
  inbox::or_exit(service.start());
  while (std::ranges::any_of(queues, is_busy) && !service.wait(20ms)) {
  }
  inbox::or_exit(service.stop());
}

void serve(const inbox::pool& pool, const inbox::subscription& orders) {
  inbox::service service{pool};
  service.serve(orders, inbox::workflow_handler{fulfil});
  run_until_idle(service, pool, {orders});
}

void serve_durable(const inbox::pool& pool,
                   const inbox::configuration& config) {
  const auto& sagas = config.find("sagas")->queue;
  const auto& carts = config.find("carts")->queue;
  const inbox::subscription requests{
    .name = "inbox.signals", .description = carts.description, .settings = {}};
  inbox::service service{pool};
  service.serve(sagas, inbox::workflow_handler{durable::saga});
  service.serve(carts, inbox::workflow_handler{durable::cart});
  // Requests come first, because they make workflows due.
  run_until_idle(service, pool, {requests, sagas, carts});
}

void serve_typed(const inbox::pool& pool) {
  const auto wallets = inbox::or_exit(typed::wallets.to_subscription());
  std::vector<inbox::subscription> queues{{.name = "inbox.signals",
                                           .description = wallets.description,
                                           .settings = {}},
                                          wallets};
  inbox::service service{pool};
  service.serve(typed::wallets);
  if (!typed::is_recording()) {
    service.serve(typed::vaults);
    queues.push_back(inbox::or_exit(typed::vaults.to_subscription()));
  }
  run_until_idle(service, pool, queues);
  inbox::admin admin{pool};
  for (const auto* key : {"ada", "bob", "eve", "sam", "tim"})
    if (const auto state = typed::wallets.state(admin, key))
      std::cout << "wallets/" << key << ' ' << state->items << '\n';
  if (const auto state = typed::vaults.state(admin, "sam"))
    std::cout << "vaults/sam " << state->items << '\n';
}

void answer_requests(const inbox::pool& pool) {
  inbox::service service{pool};
  service.serve(typed::wallets);
  inbox::or_exit(service.run());
}

void record(const inbox::pool& pool) {
  inbox::admin admin{pool};
  inbox::outbox records;
  records.track("shipments");
  const inbox::outgoing message{.name = "shipments",
                                .payload = "stored id",
                                .headers = {{"shop", "north"}},
                                .partition_key = "Zoë"};
  inbox::or_exit(records.record(admin, message));
}

} // namespace

int main(int argc, char** argv) {
  if (argc != 3) {
    std::cerr << "usage: standard CONFIG serve|durable|typed|ask|record\n";
    return 2;
  }
  const auto config = inbox::or_exit(inbox::read_configuration(argv[1]));
  const auto pool = inbox::any::pool(config.database.url);
  if (std::string_view{argv[2]} == "record")
    record(pool);
  else if (std::string_view{argv[2]} == "durable")
    serve_durable(pool, config);
  else if (std::string_view{argv[2]} == "typed")
    serve_typed(pool);
  else if (std::string_view{argv[2]} == "ask")
    answer_requests(pool);
  else
    serve(pool, config.find("orders")->queue);
}
