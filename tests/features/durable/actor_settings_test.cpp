#define CAF_SUITE actor_settings
#include "inbox/delivery/delivery.hpp"
#include "inbox/test/actor_fixture.hpp"

// What each setting of a queue, and each call of `admin`, does to an actor.
// tests/apps/actor_commands.sh has the same table for inboxctl.

using namespace inbox;
using namespace inbox::test;

namespace {

struct setting_case {
  const char* name;
  subscription_settings settings;
  int retries = 2; ///< of a message that always fails
};

constexpr failure_policy ack_it{
  .what = failure_policy::kind::skip, .delay = {}, .wait = {}};

std::vector<setting_case> setting_cases() {
  return {
    {.name = "defaults", .settings = {}},
    {.name = "on_failure drop",
     .settings = {.on_failure = drop_it},
     .retries = 0},
    {.name = "on_failure ack",
     .settings = {.on_failure = ack_it},
     .retries = 0},
    {.name = "on_failure keep",
     .settings = {.on_failure = keep_row},
     .retries = 0},
    {.name = "on_failure retry_after",
     .settings = {.on_failure = unbox(parse_policy("retry_after:1ms"))}},
    {.name = "on_error drop",
     .settings = {.on_error = {on<std::runtime_error>(drop_it)}},
     .retries = 0},
    {.name = "on_error for another type",
     .settings = {.on_error = {on<std::logic_error>(drop_it)}}},
    {.name = "on_decode_failure drop",
     .settings = {.on_decode_failure = drop_it}},
    {.name = "max_attempts", .settings = {.max_attempts = 1}},
    {.name = "max_age", .settings = {.max_age = 1ms}},
    {.name = "expires_after", .settings = {.expires_after = 1ms}},
    {.name = "delete_when_done",
     .settings = {.keep_finished = 1s, .delete_when_done = true}},
    {.name = "keys", .settings = {.workers = 2, .workers_by_key = true}},
    {.name = "ordered_by_key", .settings = {.ordered_by_key = true}},
    {.name = "fair_by_key", .settings = {.fair_by_key = true}},
    {.name = "limits", .settings = {.most_at_once = 1, .most_a_minute = 6000}}};
}

struct call_case {
  const char* name;
  /// @returns how many actors it says that it has kept.
  std::uint64_t (*call)(workflow_shop&, const value& id);
  std::uint64_t kept = 0;
};

subscription other_queue(const workflow_shop& shop) {
  return unbox(shop.helpers.to_subscription());
}

void kill(workflow_shop& shop, const value& id) { // as 0.3.0 could
  shop.db->run("UPDATE inbox_jobs SET status = 'failed', finished_at = "
               "created_at, last_error = 'x' WHERE id = "
               + id_text(id));
}

const auto call_cases = std::to_array<call_case>({
  {.name = "move",
   .call =
     [](workflow_shop& shop, const value&) {
       return unbox(shop.operators.move(shop.queue, other_queue(shop)))
         .actors_kept;
     },
   .kept = 1},
  {.name = "move by id, and back",
   .call =
     [](workflow_shop& shop, const value& id) {
       CAF_CHECK_EQUAL(unbox(shop.operators.move(shop.queue, other_queue(shop),
                                                 {.ids = {id}}))
                         .actors,
                       1U);
       return unbox(shop.operators.move(other_queue(shop), shop.queue))
         .actors_kept;
     }},
  {.name = "prune of dead letters, redrive elsewhere, redrive",
   .call =
     [](workflow_shop& shop, const value& id) {
       kill(shop, id);
       auto& api = shop.operators;
       const auto kept
         = unbox(api.prune(shop.queue, {.dead = true})).actors_kept
           + unbox(api.prune(shop.queue, {.dead = true}, {.dry_run = true}))
               .actors_kept
           + unbox(api.redrive(shop.queue, {.to = "helpers"})).actors_kept;
       CAF_CHECK_EQUAL(unbox(api.redrive(shop.queue)).rows, 1U);
       return kept;
     },
   .kept = 3},
  {.name = "prune",
   .call =
     [](workflow_shop& shop, const value&) {
       return unbox(shop.operators.prune(shop.queue, {})).rows;
     }},
  {.name = "retry_now, wake and release",
   .call =
     [](workflow_shop& shop, const value& id) {
       unbox(shop.operators.retry_now(shop.queue, {id}));
       unbox(shop.operators.wake(shop.queue, {}));
       return unbox(shop.operators.release(shop.queue, {})).rows;
     }},
  {.name = "a job with its key",
   .call =
     [](workflow_shop& shop, const value& id) {
       const auto same = shop.jobs.enqueue(shop.operators, "{}",
                                           {.unique_key = "jobs/ada"});
       CAF_CHECK(same == id);
       return std::uint64_t{0};
     }},
  {.name = "a signal",
   .call =
     [](workflow_shop& shop, const value& id) {
       unbox(shop.operators.signal(shop.queue, {.job = id, .name = "stray"}));
       return std::uint64_t{0};
     }},
  {.name = "a handler of jobs",
   .call =
     [](workflow_shop& shop, const value&) {
       service plain{shop.make_pool()};
       plain.serve(shop.jobs, [](const std::string&) {});
       CAF_CHECK(bank::has(refusal(plain.start()).message(), "durable actors"));
       return std::uint64_t{0};
     }},
  {.name = "cancel and redrive",
   .call =
     [](workflow_shop& shop, const value& id) {
       unbox(shop.operators.cancel(shop.queue, {id}));
       CAF_CHECK_EQUAL(unbox(shop.operators.redrive(shop.queue)).rows, 0U);
       CAF_CHECK_EQUAL(
         unbox(shop.operators.prune(shop.queue, {}, {.dry_run = true})).actors,
         1U);
       CAF_CHECK_EQUAL(
         unbox(shop.operators.redrive(shop.queue, {.ids = {id}})).actors, 1U);
       return std::uint64_t{0};
     }},
});

} // namespace

CAF_TEST(no setting removes a state and policies apply to the message) {
  on_each_database([](workflow_shop& shop) {
    for (const auto& [name, settings, retries] : setting_cases()) {
      CAF_MESSAGE(name);
      const auto aside = bank::set_aside(shop).size();
      for (const auto& message : {bank::deposit{.cents = 100},
                                  bank::deposit{.cents = 5, .action = "throw"},
                                  bank::deposit{.cents = 10}})
        bank::send(shop, name, message);
      bank::process running{shop, bank::code_of<bank::old_code>(shop),
                            settings};
      CAF_CHECK(bank::ask(shop, name, bank::deposit{.cents = 1}) == 111);
      CAF_CHECK_EQUAL(bank::set_aside(shop).size(), aside + 1);
      const auto errors = shop.column(bank::id_of(shop, name), "errors");
      CAF_CHECK_EQUAL(std::ranges::count(errors, '\n'), retries);
    }
  });
}

CAF_TEST(a policy that stops the service keeps the actor and its message) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    bank::send(shop, "ada", bank::deposit{.cents = 100});
    bank::send(shop, "ada", bank::deposit{.cents = 5, .action = "flaky"});
    const auto accounts = bank::code_of<bank::old_code>(shop);
    bank::has_outage = true;
    CAF_CHECK(!shop.server->serve(accounts, {.on_failure = fail_fast}).run());
    bank::has_outage = false;
    const bank::process running{shop, accounts};
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}) == 105);
  });
}

CAF_TEST(a layer cannot end an actor) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    std::atomic<int> calls = 0;
    const auto layer = [&](const delivery& job, context& about,
                           const handler& next) -> handled {
      const auto call = job.of().holds_actors ? ++calls : 0;
      if (call == 1)
        return ack();
      if (call == 2)
        return drop("a duplicate");
      if (call == 3)
        throw std::logic_error{"no access"};
      return next(job, about);
    };
    const bank::process running{
      shop,
      bank::code_of<bank::old_code>(shop),
      {.max_age = 1ms, .on_error = {on<std::logic_error>(keep_row)}},
      [&layer](service& server) { server.layer(layer); }};
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 100}) == 100);
    bank::await_jobs(shop, 1, "queue = 'jobs'");
  });
}

CAF_TEST(no call of an operator removes a state for good) {
  on_each_database([](workflow_shop& shop) {
    int balance = 0;
    const auto add_one = [&] {
      const bank::process running{shop, bank::code_of<bank::old_code>(shop)};
      CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 1}) == ++balance);
    };
    add_one();
    const auto stats = unbox(shop.operators.stats(shop.queue));
    CAF_CHECK_EQUAL(stats.idle_actors, 1U);
    CAF_CHECK_EQUAL(stats.count(job_state::delayed), 0U);
    for (const auto& [name, call, kept] : call_cases) {
      CAF_MESSAGE(name);
      CAF_CHECK_EQUAL(call(shop, bank::id_of(shop, "ada")), kept);
      add_one();
    }
  });
}

CAF_TEST(a redrive restores a cancelled actor while its key is unused) {
  on_each_database([](workflow_shop& shop) {
    std::optional<bank::process> running;
    running.emplace(shop, bank::code_of<bank::old_code>(shop));
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 100}) == 100);
    running.reset();
    const auto first = bank::id_of(shop, "ada");
    bank::send(shop, "ada", bank::deposit{.cents = 10}, "unread");
    unbox(shop.operators.cancel(shop.queue, {first}));
    running.emplace(shop, bank::code_of<bank::old_code>(shop));
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 1}) == 1);
    const auto refused = unbox(
      shop.operators.redrive(shop.queue, {.ids = {first}}));
    CAF_CHECK_EQUAL(refused.kept, 1U);
    CAF_CHECK(refused.why && bank::has(refused.why->message(), "has its key"));
    unbox(shop.operators.cancel(shop.queue, {bank::id_of(shop, "ada")}));
    unbox(shop.operators.redrive(shop.queue, {.ids = {first}}));
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 10}, "unread")
              == 110);
  });
}

CAF_TEST(a workflow with a key of the same form is not taken for an actor) {
  on_each_database([](workflow_shop& shop) {
    shop.start([](const std::string&, steps& recorder) -> workflow<> {
      co_await recorder.receive<int>("next", "items");
    });
    const value id = unbox(
      shop.jobs.enqueue(shop.operators, "{}", {.unique_key = "jobs/cart"}));
    bank::await_jobs(shop, 1, "priority = -1 AND status = 'pending'");
    CAF_CHECK(
      unbox(shop.operators.find_actors(shop.queue, std::array{id})).empty());
    CAF_CHECK_EQUAL(
      unbox(shop.operators.stats(shop.queue)).count(job_state::delayed), 1U);
  });
}
