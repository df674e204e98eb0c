// Examples of job options, handlers, layers and hooks.

#include <atomic>
#include <future>
#include <thread>

#include "examples.hpp"
#include "inbox/actors/async_handler.hpp"
#include "inbox/testing/deliver.hpp"

namespace handler_examples {

using namespace std::chrono_literals;

const inbox::job_queue<std::string> orders{"orders"};
const inbox::job_queue<std::string> previews{"previews"};

void do_nothing(const std::string&) {}

void requests_are_debounced() {
  fixture test;
  test.service->serve(previews, do_nothing);
  test.service.start();
  inbox::service& service = *test.service;
  // [debounce]
  const inbox::job_options debounced{.delay = 1min,
                                     .unique_key = "previews:home",
                                     .on_duplicate = inbox::duplicate::replace};
  inbox::or_exit(previews.enqueue(service, "draft 1", debounced));
  inbox::or_exit(previews.enqueue(service, "draft 2", debounced)); // only this runs
  // [debounce]
  test.service.advance(2min);
  const auto calls = test.service.calls("previews");
  check(calls.size() == 1 && calls[0].payload == "draft 2", "only the last draft runs");
}

void a_request_adds_one_job() {
  fixture test;
  test.service->serve(orders, do_nothing);
  test.service.start();
  inbox::service& service = *test.service;
  // [request key]
  const auto job = inbox::or_exit(orders.enqueue(service, "a lamp", {.request_key = "cart-17"}));
  // [request key]
  test.service.advance(1h);
  const auto again = inbox::or_exit(orders.enqueue(service, "a lamp", {.request_key = "cart-17"}));
  check(again == job && test.service.calls("orders").size() == 1, "a repeat gets the first job");
}

// [follow up]
const inbox::job_queue<std::string> labels{"labels"};
const inbox::job_queue<std::string> surveys{"surveys"};

inbox::outcome pack(const std::string& order) {
  return inbox::ack()
    .then(labels, order)
    .then(surveys, order, {.delay = 72h});
}
// [follow up]

void an_ack_adds_jobs() {
  fixture test;
  test.service->serve(orders, pack).serve(labels, do_nothing).serve(surveys, do_nothing);
  test.service.start();
  inbox::or_exit(orders.enqueue(*test.service, "order-17"));
  test.service.run_until_idle();
  check(test.service.calls("labels").size() == 1, "a label at once");
  check(test.service.calls("surveys").empty(), "no survey yet");
  test.service.advance(73h);
  check(test.service.calls("surveys").size() == 1, "a survey after three days");
}

void render_page(int) { std::this_thread::sleep_for(1ms); }

// [stop early]
inbox::outcome render(const nlohmann::json& book, inbox::context& context) {
  for (int page = 0; page < book.at("pages"); ++page) {
    if (context.stopping().stop_requested())
      return inbox::retry("stopped early");
    render_page(page);
  }
  return inbox::ack();
}
// [stop early]

void a_timeout_stops_a_handler() {
  const inbox::job_queue<nlohmann::json> books{"books"};
  inbox::subscription_settings settings;
  settings.timeout = 20ms;
  settings.max_attempts = 1;
  fixture test;
  test.service->serve(books, render, settings);
  test.service.start();
  inbox::or_exit(books.enqueue(*test.service, {{"pages", 20'000}}));
  test.service.run_until_idle();
  check(test.service.calls("books").at(0).answer.value().what() == inbox::outcome::kind::retry,
        "the handler stops");
}

// [headers]
struct origin {
  std::string tenant;
  std::optional<int> order;
};

consteval auto inbox_headers(std::type_identity<origin>) {
  return inbox::describe_headers<origin>(
    inbox::role::header<&origin::tenant>(), // the header has the member's name
    inbox::role::header<&origin::order, "x-order">());
}

inbox::outcome archive(const std::string& file, const origin& from) {
  return inbox::ack_with(from.tenant + "/" + file);
}
// [headers]

void headers_are_parsed() {
  using inbox::testing::deliver;
  const auto archived = deliver(archive, "a.pdf", {.headers = {{"tenant", "acme"}}});
  check(archived.answer.value().result() == "acme/a.pdf", "the handler gets the tenant");
  check(!deliver(archive, "a.pdf").answer, "the tenant is required");
}

// [layer]
inbox::handled require_tenant(const inbox::delivery& job, inbox::context& context,
                              const inbox::handler& next) {
  const auto headers = job.headers();
  if (!headers || !headers->contains("tenant"))
    return inbox::drop("no tenant"); // the handler does not run
  return next(job, context);
}
// [layer]

void a_layer_guards_the_handler() {
  std::atomic<int> handled = 0;
  fixture test;
  test.service->layer(require_tenant);
  test.service->serve(orders, [&handled](const std::string&) { ++handled; });
  test.service.start();
  inbox::or_exit(orders.enqueue(*test.service, "order-17"));
  inbox::or_exit(orders.enqueue(*test.service, "order-18", {.headers = {{"tenant", "acme"}}}));
  test.service.run_until_idle();
  check(handled == 1, "only the job with a tenant is handled");
}

void hooks_run() {
  std::promise<std::string> evicted;
  bool is_warm = false;
  const auto evict_from_cache = [&evicted](const std::string& key) { evicted.set_value(key); };
  const auto warm_cache = [&is_warm] { is_warm = true; };
  fixture test;
  inbox::service& service = *test.service;
  // [hooks]
  service.at(inbox::stage::starting, [&]() -> inbox::expected<void> {
    warm_cache();
    return {};
  });
  service.serve(orders, [&](const std::string& order, inbox::context& context) {
    context.after(inbox::outcome::kind::ack, [&, order] { evict_from_cache(order); });
  });
  // [hooks]
  auto eviction = evicted.get_future();
  test.service.start();
  check(is_warm, "the hook runs at the start");
  inbox::or_exit(orders.enqueue(service, "order-17"));
  check(eviction.wait_for(30s) == std::future_status::ready, "the hook runs after the ack");
}

/// Stands for a network client with callbacks.
void send_async(std::string_view, const std::function<void()>& on_sent) { on_sent(); }

// [async]
class forwarder : public inbox::async_handler {
public:
  void start(std::vector<inbox::shared_delivery> jobs, inbox::async_reply reply) override {
    for (const auto& job : jobs)
      send_async(job->payload(), [job, reply] {
        (*reply)({{.job = job->number(), .answer = inbox::ack()}});
      });
  }

  // Abort the request here if the client can. The job still needs its reply.
  void stop(const inbox::shared_delivery&, inbox::stop_reason) override {}
};
// [async]

void a_callback_acks() {
  fixture test;
  test.service->serve(orders, inbox::async_workers(std::make_shared<forwarder>()));
  test.service.start();
  const auto id = inbox::or_exit(orders.enqueue(*test.service, "order-17"));
  test.service.run_until_idle();
  const auto job = inbox::or_exit(test.admin.result(*orders.to_subscription(), id));
  check(job.state == inbox::result_state::done, "the forwarded job is done");
}

// [client]
inbox::outcome reject(const std::string& order, inbox::client<inbox::sqlite_db>& db) {
  SQLite::Statement entry{*db, "INSERT INTO audit_log (entry) VALUES (?)"};
  entry.bind(1, "rejected " + order);
  entry.exec(); // commits at once, whatever the outcome
  return inbox::drop("rejected");
}
// [client]

void an_audit_entry_survives_a_drop() {
  fixture test;
  test.connection.exec("CREATE TABLE audit_log (entry TEXT)");
  test.service->serve(orders, reject);
  test.service.start();
  inbox::or_exit(orders.enqueue(*test.service, "order-17"));
  test.service.run_until_idle();
  check(test.connection.execAndGet("SELECT count(*) FROM audit_log").getInt() == 1, "one entry");
}

/// Stands for a payment provider that is over its quota at the first call.
struct payment_provider {
  std::vector<std::string> keys;

  int charge(const std::string&, const std::string& key) {
    keys.push_back(key);
    return keys.size() == 1 ? 429 : 200;
  }
} provider;

// [snooze]
inbox::outcome charge(const std::string& order, inbox::context& context) {
  const int status = provider.charge(order, context.idempotency_key());
  if (status == 429)
    return inbox::snooze(1h, "the quota is used up");
  return status == 200 ? inbox::ack() : inbox::retry_after(1min, "the charge failed");
}
// [snooze]

void a_snooze_keeps_the_attempt_and_the_key() {
  fixture test;
  test.service->serve(orders, charge);
  test.service.start();
  inbox::or_exit(orders.enqueue(*test.service, "order-17"));
  test.service.run_until_idle();
  test.service.advance(61min);
  check(test.service.calls("orders").at(1).attempt == 1, "a snooze uses no attempt");
  check(provider.keys.at(0) == provider.keys.at(1), "the idempotency key stays");
}

void run() {
  requests_are_debounced();
  a_request_adds_one_job();
  an_ack_adds_jobs();
  a_timeout_stops_a_handler();
  headers_are_parsed();
  a_layer_guards_the_handler();
  hooks_run();
  a_callback_acks();
  an_audit_entry_survives_a_drop();
  a_snooze_keeps_the_attempt_and_the_key();
}

} // namespace handler_examples
