// Writes and reads what only the library can in the standard tables: workflows,
// and outbox records with a stored id. The same source writes the dumps and
// checks them.
//
//   standard CONFIG serve    runs the due workflows, and prints each step
//   standard CONFIG durable  runs those of durable.hpp, and inbox.signals
//   standard CONFIG typed    runs the due actors of typed.hpp; prints states
//   standard CONFIG ask      serves those actors until it is killed
//   standard CONFIG calls    runs the due actors of calls.hpp; prints logs
//   standard CONFIG mail     sends them mail that belongs to a trace
//   standard CONFIG monitor  serves them, with their metrics on the port PORT
//   standard CONFIG repairs  runs the due actors of repairs.hpp; prints logs
//   standard CONFIG queue    leaves mail for them in inbox.signals
//   standard CONFIG request  adds jobs with request keys, and prints their ids
//   standard CONFIG record   adds a record to the outbox "shipments"

#include <algorithm>
#include <iostream>
#include <stdexcept>
#include <string>
#include <vector>

#include "calls.hpp"
#include "durable.hpp"
#include "inbox/any/by_url.hpp"
#include "inbox/inbox.hpp"
#include "inbox/monitor/monitor.hpp"
#include "inbox/settings.hpp"
#include "inbox/workflow.hpp"
#include "repairs.hpp"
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

inbox::subscription requests_beside(const inbox::subscription& queue) {
  return {
    .name = "inbox.signals", .description = queue.description, .settings = {}};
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
  inbox::service service{pool};
  service.serve(sagas, inbox::workflow_handler{restarting::saga});
  service.serve(carts, inbox::workflow_handler{restarting::cart});
  // Requests come first, because they make workflows due.
  run_until_idle(service, pool, {requests_beside(carts), sagas, carts});
}

void serve_typed(const inbox::pool& pool) {
  const auto wallets = inbox::or_exit(typed::wallets.to_subscription());
  std::vector queues{requests_beside(wallets), wallets};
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

template <class Number>
Number number_in(const char* variable) {
  const char* text = secure_getenv(variable);
  return static_cast<Number>(std::stoul(text != nullptr ? text : "0"));
}

template <class Actors>
void print_logs(const inbox::pool& pool, const std::vector<Actors>& served) {
  inbox::admin admin{pool};
  for (const auto& actors : served)
    for (const auto& actor : inbox::or_exit(actors.list(admin)))
      std::cout << actors.to_subscription()->name << '/' << actor.key << ' '
                << inbox::or_exit(actor.state).log << '\n';
}

/// The variable LEDGER_VERSION has the version that the ledgers declare.
void serve_calls(const inbox::pool& pool, const inbox::subscription& visits) {
  std::vector served{
    calls::desks, calls::ledgers(number_in<std::uint32_t>("LEDGER_VERSION"))};
  if (!typed::is_recording())
    served.push_back(calls::annexes);
  std::vector queues{requests_beside(visits), visits};
  inbox::service service{pool};
  service.serve(visits, inbox::workflow_handler{calls::visit});
  for (const auto& actors : served) {
    service.serve(actors);
    queues.push_back(inbox::or_exit(actors.to_subscription()));
  }
  run_until_idle(service, pool, queues);
  print_logs(pool, served);
}

void serve_metrics(const inbox::pool& pool) {
  inbox::service service{pool};
  service.serve(calls::desks);
  const auto monitor = inbox::or_exit(
    inbox::monitor::open(service, {.port = number_in<std::uint16_t>("PORT")}));
  inbox::or_exit(service.run());
}

void send_mail(const inbox::pool& pool) {
  inbox::admin admin{pool};
  const inbox::trace_scope trace{[] {
    return inbox::header_map{
      {"traceparent",
       "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"},
      {"tracestate", "shop=north"}};
  }};
  inbox::or_exit(calls::desks.send(admin, "reader", calls::note{"traced"}));
  // A job's follow-up stays in inbox.signals: this service delivers no mail.
  const inbox::job_queue<std::string> notices{"notices"};
  inbox::or_exit(notices.enqueue(admin, "queued"));
  inbox::service service{pool};
  service.serve(notices, [&service](const std::string& text) {
    service.drain();
    return inbox::ack().then(calls::desks, "reader", calls::note{text});
  });
  inbox::or_exit(service.run());
}

/// The configuration gives the actors a pause of one day before a retry.
void serve_repairs(const inbox::pool& pool,
                   const inbox::configuration& config) {
  const auto& baskets = config.find("baskets")->queue;
  const std::vector served{repairs::tills, repairs::booths};
  std::vector queues{requests_beside(baskets), baskets};
  inbox::service service{pool};
  service.serve(baskets, inbox::workflow_handler{restarting::cart});
  for (const auto& actors : served) {
    service.serve(actors, baskets.settings);
    queues.push_back(inbox::or_exit(actors.to_subscription()));
  }
  run_until_idle(service, pool, queues);
  print_logs(pool, served);
}

/// A job's follow-ups stay in inbox.signals: this service delivers no mail.
void queue_mail(const inbox::pool& pool) {
  inbox::admin admin{pool};
  const inbox::job_queue<std::string> notices{"notices"};
  inbox::or_exit(notices.enqueue(admin, "waiting"));
  inbox::service service{pool};
  service.serve(notices, [&service](const std::string& key) {
    service.drain();
    return inbox::ack()
      .then(repairs::tills, key, calls::note{"second"})
      .then(repairs::tills, key, calls::note{"third"})
      .then(repairs::tills, "new", calls::note{"Zoë"});
  });
  inbox::or_exit(service.run());
}

/// Prints the id of each job, and whether the request has added it. The list
/// grows by one job after the recording.
void request_jobs(const inbox::pool& pool) {
  inbox::admin admin{pool};
  const inbox::job_queue<std::string> checkouts{"checkouts"};
  const auto print = [](const inbox::row_id& id) {
    std::cout << id.view().to_display()
              << (id.is_new() ? " new\n" : " known\n");
  };
  print(inbox::or_exit(
    checkouts.enqueue(admin, "finished", {.request_key = "Zoë's cart"})));
  print(inbox::or_exit(checkouts.enqueue(
    admin, "delayed", {.delay = 24h, .request_key = "delayed"})));
  std::vector<std::string> list{"first", "second"};
  if (!typed::is_recording())
    list.emplace_back("third");
  std::ranges::for_each(inbox::or_exit(checkouts.enqueue_many(
                          admin, list, {.request_key = "list"})),
                        print);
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
    std::cerr << "usage: standard CONFIG ACTION\n";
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
  else if (std::string_view{argv[2]} == "calls")
    serve_calls(pool, config.find("visits")->queue);
  else if (std::string_view{argv[2]} == "mail")
    send_mail(pool);
  else if (std::string_view{argv[2]} == "monitor")
    serve_metrics(pool);
  else if (std::string_view{argv[2]} == "repairs")
    serve_repairs(pool, config);
  else if (std::string_view{argv[2]} == "queue")
    queue_mail(pool);
  else if (std::string_view{argv[2]} == "request")
    request_jobs(pool);
  else
    serve(pool, config.find("orders")->queue);
}
