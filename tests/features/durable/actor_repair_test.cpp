#define CAF_SUITE actor_repair
#include <future>

#include "inbox/test/script_fixture.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

/// Serves actors whose message "hang" blocks until `let_go`.
class hanging_service {
public:
  explicit hanging_service(workflow_shop& shop)
    : server{shop.make_pool(), {.log = [](const log_entry&) {}}} {
    const script run = [this](machine&, const std::string& text, effects& out) {
      if (text == "once")
        out.set_timer("once", 1ms, ring{"hang"});
      if (text == "repeat")
        out.repeat_timer("meter", 10ms, ring{"hang"});
      if (text != "hang")
        return;
      ++blocked;
      is_free_.wait(false);
    };
    auto settings = quick_settings();
    settings.workers = 6;
    settings.timeout = 2s;
    unbox(server.serve(machines_of(shop), run, settings).start());
  }
  ~hanging_service() { let_go(); }
  hanging_service(const hanging_service&) = delete;
  hanging_service& operator=(const hanging_service&) = delete;

  void let_go() {
    is_free_ = true;
    is_free_.notify_all();
  }

private:
  std::atomic<bool> is_free_{false};

public:
  std::atomic<int> blocked{0};
  service server;
};

std::vector<hanging_message> hangs_of(workflow_shop& shop) {
  return unbox(shop.operators.actor_stats(shop.queue))
    .value_or(actor_report{})
    .hanging;
}

std::string advice_of(workflow_shop& shop) {
  std::string text;
  for (const auto& found : unbox(shop.operators.doctor(shop.queue)))
    text.append(found.text).append(" ").append(found.fix).append("\n");
  return text;
}

/// The tables that have the text in any cell.
std::string tables_with(const workflow_shop& shop, std::string_view text) {
  std::string names;
  for (const std::string table :
       {"jobs", "steps", "messages", "replies", "children", "fan_outs"}) {
    std::string cells;
    for (const auto& stored : shop.db->ask("SELECT * FROM inbox_" + table))
      for (const auto& cell : stored)
        cells += cell.value_or("");
    names += bank::has(cells, text) ? table + " " : "";
  }
  return names;
}

errc refusal_of(const expected<erase_result>& result) {
  CAF_REQUIRE(!result);
  return result.error().code();
}

void spread_secret(machine& /*state*/, const std::string& text, effects& out) {
  if (text == "SECRET fails")
    throw std::runtime_error{text};
  if (text != "SECRET")
    return;
  out.set_timer("timer", 1h, ring{text});
  out.send_later(1h, ring{text});
}

} // namespace

CAF_TEST(a service marks its queue as one of actors before the first has run) {
  on_each_database([](workflow_shop& shop) {
    const auto holds_actors = [&shop] {
      return unbox(shop.operators.holds_actors(shop.queue));
    };
    CAF_CHECK(!holds_actors());
    const hanging_service node{shop};
    CAF_CHECK(eventually(holds_actors));
  });
}

CAF_TEST(each kind of hanging message is named and set aside alone) {
  on_each_database([](workflow_shop& shop) {
    for (const auto* text : {"before", "hang", "after"})
      send(shop, "mail", text);
    std::future<expected<std::string>> caller;
    hanging_service node{shop};
    ask(shop, "direct", "first");
    bank::await_jobs(shop, 1, "status = 'running'");
    caller = std::async(std::launch::async, [&] {
      return machines_of(shop).ask(node.server, "direct", poke{"hang"}, 2min);
    });
    ask(shop, "timer", "once");
    ask(shop, "tick", "repeat");
    CAF_REQUIRE(eventually([&] {
      return std::ranges::count(hangs_of(shop), false,
                                &hanging_message::is_abandoned)
             == 4;
    }));
    CAF_CHECK(bank::has(advice_of(shop),
                        "inboxctl actor set-aside --hanging -- jobs timer"));
    for (const auto* key : {"mail", "direct", "timer", "tick"}) {
      unbox(shop.operators.set_hanging_aside(shop.queue, key));
      CAF_CHECK(!shop.operators.set_hanging_aside(shop.queue, key));
    }
    CAF_CHECK(bank::has(advice_of(shop), "restart that process"));
    const auto reply = caller.get();
    CAF_CHECK(!reply && reply.error().code() == errc::handler_failed);
    await_log(shop, "mail", "before;after;");

    node.let_go();
    CAF_REQUIRE(eventually(
      [&] { return node.server.snapshot().queues.front().held == 0; }));
    CAF_CHECK_EQUAL(ask(shop, "direct", "next"), "first;next;");
    CAF_CHECK_EQUAL(ask(shop, "timer", "next"), "once;next;");
    CAF_CHECK_EQUAL(ask(shop, "tick", "next"), "repeat;next;");
    const auto resent = unbox(shop.operators.resend_messages(
      shop.queue, "did not return", {.with_told = true}));
    CAF_CHECK_EQUAL(resent.rows, 3U);
    await_log(shop, "mail", "before;after;hang;");
    await_log(shop, "direct", "first;next;hang;");
    await_log(shop, "timer", "once;next;hang;");
  });
}

CAF_TEST(a resend by error keeps the order and skips what a sender has undone) {
  on_each_database([](workflow_shop& shop) {
    std::atomic<bool> is_down{false};
    const running server{shop,
                         [&](machine&, const std::string& text, effects&) {
                           if (is_down || text == "always")
                             throw std::runtime_error{
                               text == "other" ? "other" : R"(100% "Down")"};
                         },
                         {.max_attempts = 1}};
    // A cancelled sender keeps its notice, and may undo its part when restored.
    ask(shop, "sender", "start");
    const auto sender = bank::id_of(shop, "sender");
    pass(shop, 0s);
    unbox(shop.operators.cancel(shop.queue, {sender}));
    bank::await_jobs(shop, 0, "finished_at IS NULL");
    is_down = true;
    for (const auto* text : {"1", "2", "other", "always", "3"})
      send(shop, "ada", text);
    send(shop, "bob", "4");
    bank::send_json(shop, "bob",
                    R"({"poke":{"text":"undone"},"inbox.from":[")" + shop.table
                      + R"(","jobs",")" + sender.view().to_display()
                      + R"("]})");
    CAF_REQUIRE(eventually([&] { return bank::set_aside(shop).size() == 7; }));
    bank::await_jobs(shop, 0, "queue = 'inbox.signals' AND status <> 'done'");
    is_down = false;
    auto& admin = shop.operators;
    const auto failures = unbox(admin.message_failures(shop.queue));
    CAF_CHECK_EQUAL(failures.at(0).messages, 5U);
    const auto listed
      = unbox(admin.mail(shop.queue, {}, {.error = "OTHER"})).messages;
    CAF_REQUIRE_EQUAL(listed.size(), 1U);
    CAF_CHECK_EQUAL(listed.front().actor_key, "ada");
    CAF_CHECK(!admin.resend_messages(shop.queue, ""));
    for (const bool dry_run : {true, false}) {
      const auto result = unbox(
        admin.resend_messages(shop.queue, R"(% "down)", {.dry_run = dry_run}));
      CAF_CHECK_EQUAL(result.rows, 5U);
      CAF_CHECK_EQUAL(result.kept, 1U);
    }
    await_log(shop, "ada", "1;2;3;");
    await_log(shop, "bob", "4;");
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 3U);
  });
}

CAF_TEST(an erased actor leaves nothing in any table) {
  on_each_database([](workflow_shop& shop) {
    const std::string key = "zoë_1";
    auto& admin = shop.operators;
    {
      const running server{shop, spread_secret};
      for (const auto* request : {"of a cancelled actor", "of its successor"}) {
        if (const auto earlier = admin.find_by_key(shop.queue, "jobs/" + key))
          unbox(admin.cancel(shop.queue, {*earlier}));
        unbox(machines_of(shop).ask(admin, key, poke{"SECRET"}, 2min, request));
        CAF_CHECK(
          !machines_of(shop).ask(admin, key, poke{"SECRET fails"}, 2min));
      }
      ask(shop, key + "0", "stays");
    }
    send(shop, key, "SECRET");
    const job_queue<std::string> routed{"inbox.signals", shop.table};
    unbox(routed.enqueue(
      admin,
      R"({"queue": "jobs", "key": "jobs\/zo\u00eb_1", "topic": "call", "value": "SECRET"})"));
    unbox(routed.enqueue(
      admin,
      R"({"queue": "jobs", "key": "jobs/zoë_10", "topic": "call", "value": "other mail"})"));
    CAF_CHECK(
      refusal_of(admin.erase(shop.queue, {.id = bank::id_of(shop, key)}))
      == errc::invalid_setting);
    for (const bool dry_run : {true, false}) {
      CAF_CHECK_EQUAL(tables_with(shop, "SECRET"),
                      "jobs steps messages replies ");
      const auto result = unbox(
        admin.erase(shop.queue, {.key = key, .dry_run = dry_run}));
      CAF_CHECK(result.actor_key == key);
      CAF_CHECK_EQUAL(result.jobs, 2U);
      CAF_CHECK_EQUAL(result.unread, 1U);
      CAF_CHECK_EQUAL(result.set_aside, 2U);
      CAF_CHECK_EQUAL(result.routed, 3U);
    }
    CAF_CHECK_EQUAL(tables_with(shop, "SECRET"), "");
    CAF_CHECK_EQUAL(tables_with(shop, "other mail"), "jobs ");
    CAF_CHECK_EQUAL(log_of(shop, key + "0"), "stays;");
    CAF_CHECK(refusal_of(admin.erase(shop.queue, {.key = key}))
              == errc::no_such_job);
  });
}

CAF_TEST(a turn that runs during an erase stores nothing) {
  on_each_database([](workflow_shop& shop) {
    hanging_service node{shop};
    ask(shop, "zoe", "SECRET");
    unbox(machines_of(shop).send(shop.operators, "zoe", poke{"hang"},
                                 {.request_key = "k"}));
    CAF_REQUIRE(eventually([&] { return node.blocked == 1; }));
    unbox(shop.operators.erase(shop.queue, {.key = "zoe"}));
    node.let_go();
    CAF_CHECK_EQUAL(ask(shop, "zoe", "new"), "new;");
    unbox(node.server.stop());
    CAF_CHECK_EQUAL(tables_with(shop, "SECRET"), "");
  });
}

CAF_TEST(a job is erased in any state and its parent goes on) {
  on_each_database([](workflow_shop& shop) {
    auto& admin = shop.operators;
    const auto helpers = unbox(shop.helpers.to_subscription());
    const child_jobs children{
      .queue = helpers,
      .jobs = {{.payload = "SECRET done"},
               {.payload = "SECRET dead"},
               {.payload = "SECRET runs"},
               {.payload = "SECRET waits", .delay = 1h}}};
    const value parent = unbox(
      admin.enqueue_after(shop.queue, {.payload = "parent"}, {&children, 1}));
    const auto ids = unbox(admin.children(shop.queue, parent));
    service server{shop.make_pool(), {.log = [](const log_entry&) {}}};
    server.serve(
      shop.helpers,
      [](const std::string& text, context& job) {
        if (text.ends_with("dead"))
          throw std::runtime_error{text};
        if (text.ends_with("done"))
          return ack_with(text);
        eventually([&job] { return job.stopping().stop_requested(); });
        return retry();
      },
      workflow_shop::settings());
    unbox(server.start());
    bank::await_jobs(shop, 3,
                     "status <> 'pending' AND (finished_at IS NOT NULL OR "
                     "payload = 'SECRET runs')");
    const auto erase = [&](std::size_t child) {
      return admin.erase(helpers, {.id = ids.at(child).id});
    };
    CAF_CHECK(refusal_of(admin.erase(shop.queue, {.id = ids.at(3).id}))
              == errc::no_such_job);
    CAF_CHECK(refusal_of(erase(0)) == errc::conflict);
    unbox(erase(2));
    unbox(erase(3));
    CAF_CHECK(unbox(admin.has_work(shop.queue)));
    unbox(admin.cancel(shop.queue, {parent}));
    CAF_CHECK_EQUAL(tables_with(shop, "SECRET"), "jobs children ");
    unbox(erase(0));
    unbox(erase(1));
    CAF_CHECK_EQUAL(tables_with(shop, "SECRET"), "");
    unbox(admin.erase(shop.queue, {.id = parent}));
    CAF_CHECK_EQUAL(tables_with(shop, "e"), "");
  });
}
