// What a turn leaves unwritten, and what must hold without those writes.
#define CAF_SUITE actor_records
#include "inbox/test/script_fixture.hpp"

#include "inbox/delivery/delivery.hpp"
#include "inbox/durable/stored_actor.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

/// The value of the only actor's record of that kind.
std::string record_of(const workflow_shop& shop, const std::string& kind) {
  return shop.db
    ->ask("SELECT result FROM inbox_steps WHERE kind = '" + kind + "'")
    .at(0)
    .at(0)
    .value_or("NULL");
}

std::string run_at_of(workflow_shop& shop) {
  return shop.column(bank::id_of(shop, "ada"), "run_at");
}

signal_result send_to_ada(workflow_shop& shop, const std::string& text) {
  return unbox(
    send_signal(shop.operators, shop.queue,
                unbox(machines_of(shop).to_message("ada", poke{text}))));
}

/// Sends no message, which would change the actor's due time.
std::string stored_log(workflow_shop& shop) {
  return unbox(machines_of(shop).state(shop.operators, "ada")).log;
}

void await_stored_log(workflow_shop& shop, const std::string& end) {
  CAF_REQUIRE(eventually([&] { return stored_log(shop).ends_with(end); }));
}

void only_log(machine& /*self*/, const std::string& /*text*/,
              effects& /*out*/) {}

/// Leaves an idle actor that has handled "a", and no service.
void start_ada(workflow_shop& shop) {
  const running service{shop, only_log};
  scripted::ask(shop, "ada", "a");
}

/// Serves an actor with a timer, which "later" sets to an hour from now.
class watchdog_stand {
public:
  explicit watchdog_stand(workflow_shop& shop)
    : shop_{shop}, service_{shop, std::bind_front(&watchdog_stand::on, this)} {
    scripted::ask(shop, "ada", "later");
  }

  /// A slow machine sends a request to the mailbox, so it is repeated.
  /// @returns whether its direct turn has left the job's due time alone.
  bool ask_directly(const std::string& text) {
    std::string before;
    CAF_REQUIRE(eventually([&] {
      before = run_at_of(shop_);
      was_direct_ = false;
      unbox(machines_of(shop_).ask(*shop_.server, "ada", poke{text}, 2min));
      return was_direct_.load();
    }));
    return run_at_of(shop_) == before;
  }

private:
  void on(machine& /*self*/, const std::string& text, effects& out) {
    const bool is_direct = out.job().job().direct() != nullptr;
    if (is_direct)
      was_direct_ = true;
    if (text.starts_with("later"))
      out.set_timer("watchdog", 1h, ring{"silence"});
    if (text == "later with mail" && is_direct)
      unbox(machines_of(shop_).send(sender_, "ada", poke{"mail"}));
    if (text == "sooner")
      out.set_timer("watchdog", 10min, ring{"silence"});
    if (text == "cancel")
      out.cancel_timer("watchdog");
  }

  workflow_shop& shop_;
  admin sender_{shop_.make_pool()};
  std::atomic<bool> was_direct_{false};
  running service_;
};

/// Counts its conversions, and has a member that is not stored.
struct counted_state {
  static inline std::atomic<int> decodes{0};
  static inline std::atomic<int> encodes{0};

  int total = 0;
  int unstored = 0;

  void on(const poke& /*message*/) { total += ++unstored; }

  friend void to_json(nlohmann::json& stored, const counted_state& state) {
    ++encodes;
    stored["total"] = state.total;
  }
  friend void from_json(const nlohmann::json& stored, counted_state& state) {
    ++decodes;
    stored.at("total").get_to(state.total);
  }
};

} // namespace

CAF_TEST(mail counts no round and keeps the topic and the place of its actor) {
  on_each_database([](workflow_shop& shop) {
    start_ada(shop);
    CAF_CHECK(send_to_ada(shop, "b") == signal_result::delivered);
    const auto due = run_at_of(shop);
    CAF_CHECK(send_to_ada(shop, "c") == signal_result::stored);
    CAF_CHECK(run_at_of(shop) == due);
    CAF_CHECK_EQUAL(record_of(shop, "mailbox"), "call");
    const running service{shop, only_log};
    await_stored_log(shop, "a;b;c;");
    CAF_CHECK_EQUAL(record_of(shop, "restart"), "1");
  });
}

CAF_TEST(a turn restores the topic that an older sender has cleared) {
  on_each_database([](workflow_shop& shop) {
    start_ada(shop);
    send_to_ada(shop, "b");
    shop.db->run("UPDATE inbox_steps SET result = NULL WHERE kind = 'mailbox'");
    const running service{shop, only_log};
    await_stored_log(shop, "a;b;");
    CAF_CHECK_EQUAL(record_of(shop, "mailbox"), "call");
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "c"), "a;b;c;");
  });
}

CAF_TEST(mail does not end the pause after a failed message) {
  on_each_database([](workflow_shop& shop) {
    start_ada(shop);
    const script fail = [](auto&&...) { throw std::runtime_error{"no luck"}; };
    auto settings = quick_settings();
    settings.on_failure = retry_by(fixed{.wait = 1h});
    unbox(shop.server->serve(machines_of(shop), fail, settings).start());
    send_to_ada(shop, "b");
    bank::await_jobs(shop, 1, "status = 'pending' AND attempts = 1");
    shop.restart();
    const auto due = run_at_of(shop);
    CAF_CHECK(send_to_ada(shop, "c") == signal_result::stored);
    CAF_CHECK(run_at_of(shop) == due);

    // A turn of 0.4.0, or one that times out, leaves the topic.
    shop.db->run(
      "UPDATE inbox_steps SET result = 'call' WHERE kind = 'mailbox'");
    send_to_ada(shop, "d");
    CAF_CHECK_EQUAL(record_of(shop, "mailbox"), "NULL");

    // The stored try and the turn after it each count a round.
    const running service{shop, only_log};
    await_stored_log(shop, "a;b;c;d;");
    CAF_CHECK_EQUAL(record_of(shop, "restart"), "3");
  });
}

CAF_TEST(the lease token alone stops a turn that another one has overtaken) {
  on_each_database([](workflow_shop& shop) {
    start_ada(shop);
    std::atomic<bool> has_lost{false};
    const running service{
      shop, [&](machine& self, const std::string&, effects& out) {
        if (has_lost.exchange(true))
          return;
        self.log += "stale;";
        // The attempt and the round stay, as after a turn and another claim.
        shop.client()->run("UPDATE inbox_jobs SET locked_until = "
                           + shop.db->instant(host_now() - 1s)
                           + " WHERE id = " + id_text(out.job().id()));
      }};
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "b"), "a;b;");
  });
}

CAF_TEST(a turn that starts late does not see an old state with newer mail) {
  on_each_database([](workflow_shop& shop) {
    start_ada(shop);
    send_to_ada(shop, "b");
    const auto database = shop.database();
    const auto link = database->connect();
    unbox(link->open());
    auto queue = shop.queue;
    queue.holds_actors = true;
    queue.lease_step = 1ms;
    trip request;
    request.statements = unbox(database->speaks().build(queue));
    request.claim = claim_order{};
    unbox(link->prepare(request.statements));
    const auto claimed = unbox(*link->run(request, host_now()).claim);
    const auto job = unbox(
      delivery::from_row(request.statements, claimed, 0, 1));
    const workflow_environment an_hour_later{
      .function = [](const std::string&, steps&) -> workflow<> { co_return; },
      .database = database,
      .clock = [] { return host_now() + 1h; },
      .with_connection = [&link](const auto& work,
                                 const context*) { return work(*link); }};
    CAF_REQUIRE(is_guarded_by_token(job.of()));
    CAF_CHECK(load_actor(an_hour_later, job, std::nullopt).has_value());
    // As after the turn of another process.
    shop.db->run(R"(UPDATE inbox_jobs SET payload = '{"log":"a;b;"}')");
    CAF_CHECK(!load_actor(an_hour_later, job, std::nullopt).has_value());
  });
}

CAF_TEST(each turn counts a round if leases end at whole seconds) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    shop.db->run(
      "ALTER TABLE inbox_jobs ALTER locked_until TYPE timestamptz(0)");
    const running service{shop, only_log};
    for (const auto* text : {"a", "b", "c"})
      unbox(machines_of(shop).ask(*shop.server, "ada", poke{text}, 2min));
    CAF_CHECK_EQUAL(record_of(shop, "restart"), "3");
  });
}

CAF_TEST(a timer that is put off keeps the due time and does not fire early) {
  on_each_database([](workflow_shop& shop) {
    watchdog_stand stand{shop};
    pass(shop, 30min);
    CAF_CHECK(stand.ask_directly("later"));
    CAF_CHECK_EQUAL(record_of(shop, "restart"), "1");
    const auto shown = unbox(shop.operators.show_actor(shop.queue, "ada"));
    const auto listed = unbox(shop.operators.list_actors(shop.queue, {})).at(0);
    CAF_CHECK(listed.due >= shown.timers.at(0).due && listed.due == shown.due);

    pass(shop, 31min);
    bank::await_jobs(shop, 1,
                     "status = 'pending' AND run_at > "
                       + shop.db->instant(host_now() + 70min));
    CAF_CHECK(!bank::has(stored_log(shop), "silence"));
    pass(shop, 30min);
    await_stored_log(shop, "later;silence;");
  });
}

CAF_TEST(a turn that puts off a timer keeps the wake up of a sender) {
  on_each_database([](workflow_shop& shop) {
    watchdog_stand stand{shop};
    stand.ask_directly("later with mail");
    await_stored_log(shop, "later with mail;mail;");
  });
}

CAF_TEST(a timer that is brought forward or cancelled moves the due time) {
  on_each_database([](workflow_shop& shop) {
    watchdog_stand stand{shop};
    stand.ask_directly("sooner");
    pass(shop, 11min);
    await_stored_log(shop, "sooner;silence;");
    stand.ask_directly("later");
    stand.ask_directly("cancel");
    const auto stats = unbox(shop.operators.stats(shop.queue));
    CAF_CHECK_EQUAL(stats.idle_actors, 1U);
    CAF_CHECK(!unbox(shop.operators.list_actors(shop.queue, {})).at(0).due);
  });
}

CAF_TEST(each further message of a turn decodes and encodes the state once) {
  workflow_shop shop{cell::sqlite_lease};
  const auto actors = bank::code_of<durable<counted_state, poke>>(shop);
  for (int count = 0; count < 10; ++count)
    unbox(actors.send(shop.operators, "ada", poke{}));
  shop.db->run(R"(UPDATE inbox_jobs SET payload = '{"total":0}')");
  shop.server->serve(actors, quick_settings());
  counted_state::decodes = counted_state::encodes = 0;
  unbox(shop.server->start());
  bank::await_jobs(shop, 1, R"(payload = '{"total":10}')");
  // A slow machine needs several turns, and each adds one.
  CAF_CHECK_LESS(counted_state::decodes.load(), 15);
  CAF_CHECK_LESS(counted_state::encodes.load(), 15);
}
