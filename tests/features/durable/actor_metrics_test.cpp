#define CAF_SUITE actor_metrics
#include "inbox/actors/workflow/recent_keys.hpp"
#include "inbox/monitor/metrics.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/mail_stamp.hpp"
#include "inbox/test/script_fixture.hpp"
#include "inbox/values/trace.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

std::string parent_of(char digit) {
  return "00-" + std::string(32, digit) + "-1234567812345678-01";
}

header_map trace_with(char digit) {
  return {{"traceparent", parent_of(digit)}, {"tracestate", "a=1, b=2"}};
}

actor_report report_of(workflow_shop& shop) {
  return unbox(shop.operators.actor_stats(shop.queue)).value_or(actor_report{});
}

void await_metric(const service& server, const std::string& line) {
  const auto text = [&server] { return to_metrics(server.snapshot()); };
  if (!eventually([&] { return bank::has(text(), line + "\n"); }))
    CAF_FAIL(line << " is not in " << text());
}

std::string counted(const std::string& name, const std::string& outcome,
                    int count) {
  return R"(inbox_actor_messages_total{queue="jobs",message=")" + name
         + R"(",outcome=")" + outcome + "\"} " + std::to_string(count);
}

/// Each step of a chain leaves a job with its name.
script chain(const workflow_shop& shop) {
  return [&shop](machine& /*state*/, const std::string& text, effects& out) {
    out.enqueue(shop.helpers, text.substr(0, text.find('=')));
    if (text == "start")
      out.send("bob", poke{"sent"});
    if (text == "sent")
      out.set_timer("soon", 1ms, ring{"timer"});
    if (text == "timer")
      out.send_later(1ms, ring{"later"});
    if (text == "later")
      out.ask(machines_of(shop), "ada", poke{"asked"}, 1h, answered{"reply"});
  };
}

} // namespace

CAF_TEST(messages are counted by name and outcome once they have committed) {
  on_each_database([](workflow_shop& shop) {
    const auto code = bank::code_of<bank::old_code>(shop,
                                                    {.wait_for_code = 0s});
    bank::process node{shop, code};
    unbox(bank::ask(shop, "ada", bank::deposit{.cents = 1}));
    bank::await_jobs(shop, 0, "status = 'running'");
    for (int times = 0; times < 2; ++times)
      unbox(code.ask(node.server, "ada", bank::deposit{.cents = 1}, 2min, "k"));
    CAF_CHECK(!bank::ask(shop, "ada", bank::deposit{.action = "refuse"}));
    CAF_CHECK(!bank::ask(shop, "ada", bank::deposit{.action = "throw"}));
    CAF_CHECK(!bank::ask(
      shop, "ada", bank::deposit{.action = "enqueue", .table = "missing"}));
    bank::send_json(shop, "bob", R"({"typo": {}})");
    await_metric(node.server, counted("inbox.unknown", "set_aside", 1));
    await_metric(node.server, counted("deposit", "set_aside", 2));
    await_metric(node.server, counted("deposit", "handled", 2));
    await_metric(node.server, counted("deposit", "repeated", 1));
    await_metric(node.server, counted("deposit", "refused", 1));
    await_metric(node.server, counted("deposit", "retried", 2));
    await_metric(node.server,
                 R"(inbox_actor_reply_seconds_count{queue="jobs"} 7)");
    CAF_CHECK(!bank::has(to_metrics(node.server.snapshot()), "ada"));
    CAF_REQUIRE(eventually([&] {
      const auto busiest = report_of(shop).busiest;
      return !busiest.empty() && busiest.front().recent_messages == 8;
    }));
    CAF_CHECK_EQUAL(report_of(shop).busiest.front().key, "ada");
    const auto id = " id=" + id_text(bank::id_of(shop, "ada"));
    CAF_CHECK_GREATER(node.count_logged(id), 2);
    CAF_CHECK_EQUAL(node.count_logged(id),
                    node.count_logged(id + " actor=ada"));
  });
}

CAF_TEST(unread mail has its own age and is counted without a service) {
  on_each_database([](workflow_shop& shop) {
    CAF_CHECK(!unbox(shop.operators.actor_stats(shop.queue)));
    for (const auto* key : {"ada", "bob", "bob", "b%", "bö", "c"})
      send(shop, key, "hello");
    shop.db->run("UPDATE inbox_messages SET body = REPLACE(body, 'sent 1', "
                 "'sent 0') WHERE run_id IN (SELECT run_id FROM inbox_jobs "
                 "WHERE unique_key = 'jobs/c')");
    const auto report = report_of(shop);
    CAF_CHECK_EQUAL(report.unread, 6U);
    CAF_CHECK_GREATER(report.oldest_unread_seconds, 1e8);
    CAF_CHECK_EQUAL(report.busiest.at(0).key, "bob");
    const auto keys = [&shop](const actor_filter& filter) {
      std::string text;
      for (const auto& actor :
           unbox(shop.operators.list_actors(shop.queue, filter)))
        text += actor.key + ":" + std::to_string(actor.unread) + " ";
      return text;
    };
    CAF_CHECK_EQUAL(keys({.prefix = "b"}), "b%:1 bob:2 bö:1 ");
    CAF_CHECK_EQUAL(keys({.prefix = "b%"}), "b%:1 ");
    CAF_CHECK_EQUAL(keys({.after = "b%", .limit = 1}), "bob:2 ");
    const auto ada = unbox(shop.operators.show_actor(shop.queue, "ada"));
    CAF_CHECK_EQUAL(ada.mail.messages.at(0).json,
                    R"({"poke":{"text":"hello"}})");
  });
}

CAF_TEST(each request keeps its trace through mail and timers and replies) {
  on_each_database([](workflow_shop& shop) {
    const running server{shop, chain(shop)};
    const auto code = machines_of(shop);
    for (const char digit : {'a', 'b', 'c'}) {
      const trace_scope trace{[digit] { return trace_with(digit); }};
      // The first starts the actor, and the second is direct.
      unbox(digit == 'c' ? code.ask(shop.operators, "ada", poke{"start"}, 2min)
                         : code.ask(*shop.server, "ada", poke{"start"}, 2min));
      bank::await_jobs(shop, digit - 'a' + 1, "payload = 'reply'");
    }
    ask(shop, "ada", "untraced");
    std::string traces;
    for (const auto& job : shop.db->ask("SELECT headers FROM inbox_jobs WHERE "
                                        "queue = 'helpers' ORDER BY id")) {
      const auto headers = unbox(parse_headers(job.at(0).value_or("{}")));
      traces += headers.empty() ? '-' : headers.at("traceparent").at(3);
      CAF_CHECK(headers.empty() || headers == trace_with(traces.back()));
    }
    CAF_CHECK_EQUAL(std::string{traces}, "aaaaaabbbbbbcccccc-");
  });
}

CAF_TEST(a tracer gets a span for each message below the span of its sender) {
  on_each_database([](workflow_shop& shop) {
    std::string spans;
    const auto begin = [&spans](const traced_call& call) {
      if (call.step.empty())
        return trace_span{};
      spans.append(call.actor_key).append(call.step).append(call.traceparent);
      return trace_span{.traceparent = parent_of('f'),
                        .end = [&spans](const handled& answer) {
                          spans += answer ? ";" : answer.error().message();
                        }};
    };
    service server{shop.make_pool(), {.trace = begin}};
    const auto code = machines_of(shop);
    unbox(server.serve(code, chain(shop), quick_settings()).start());
    {
      const trace_scope trace{[] { return trace_with('a'); }};
      ask(shop, "ada", "one");
    }
    CAF_CHECK(!code.ask(shop.operators, "ada", poke{"refuse"}, 2min));
    unbox(server.stop());
    CAF_CHECK_EQUAL(std::string{spans},
                    "adapoke" + parent_of('a') + ";adapokenot today");
    const auto job = shop.db->ask(
      "SELECT headers FROM inbox_jobs WHERE queue = 'helpers'");
    CAF_CHECK(bank::has(job.at(0).at(0).value_or(""), parent_of('f')));
  });
}

CAF_TEST(a stamp changes nothing for a reader that does not know it) {
  const auto queue = unbox(standard_queue("jobs"));
  auto trace = trace_with('a');
  trace["tracestate"] = R"(a=","x":"\)";
  for (const auto* json :
       {R"({"a":1})", R"({"a":1,"inbox.from":["x"]})", "{ }", "[1]"}) {
    auto body = store::stamped_body(queue,
                                    {.job = {},
                                     .name = "call",
                                     .json = json,
                                     .key = "jobs/a",
                                     .is_message = true},
                                    time_point{1h}, trace);
    const store::actor_message plain{json};
    const store::actor_message stamped{body};
    CAF_CHECK(stamped.value == plain.value);
    CAF_CHECK(plain.sender.is_null() || stamped.sender == plain.sender);
    const auto stamp = store::take_stamp(body);
    CAF_CHECK_EQUAL(stamp.trace.size(), plain.name().size());
    CAF_CHECK_EQUAL(std::string{body}, json);
  }
}

CAF_TEST(a busy key is found among many and is forgotten after a minute) {
  actors::recent_keys keys;
  const instant start{1h};
  for (int n = 0; n < 50'000; ++n)
    keys.add(n % 20 == 7 ? "hot" : std::to_string(n), 1, start + (n * 1ms));
  CAF_CHECK_GREATER_OR_EQUAL(keys.busiest(start + 50s)["hot"], 1'500U);
  CAF_CHECK_EQUAL(keys.rate(start + 50s), 1000.0);
  CAF_CHECK_EQUAL(keys.rate(start + 1min), 0.0);
  CAF_CHECK(keys.busiest(start + 2min).empty());
}
