#define CAF_SUITE ask
#include "inbox/test/workflow_fixture.hpp"

#include <future>

#include "inbox/durable.hpp"
#include "inbox/test/counted_database.hpp"
#include "inbox/testing/test_service.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Replies with the commands that it has had so far.
workflow<void> history(std::string seen, steps& s) {
  const auto asked = co_await s.receive<request<std::string>>("next", "do");
  if (asked.value == "die")
    throw std::runtime_error{"told to die"};
  if (asked.value == "quit")
    co_return;
  if (asked.value == "sleep")
    co_await s.sleep("pause", 10min);
  seen += asked.value;
  if (asked.value != "ignore")
    s.reply(asked, seen);
  if (asked.value != "last")
    co_await s.restart(seen);
}

/// The reply, or the error's code. The command is also the request key.
template <class Target>
std::string command(const workflow_shop& shop, Target& target,
                    const std::string& actor, const std::string& text,
                    duration timeout = 1h) {
  const auto reply = inbox::ask<std::string>(
    target, shop.jobs, {actor}, "do", text, timeout,
    {.message_key = text, .start = ">"});
  return reply ? *reply : std::string{to_string(reply.error().code())};
}

std::string command(workflow_shop& shop, const std::string& actor,
                    const std::string& text, duration timeout = 1h) {
  return command(shop, shop.operators, actor, text, timeout);
}

/// Returns once the request is in the mailbox. @pre the actor does not reply.
std::future<std::string> open_request(workflow_shop& shop,
                                      const std::string& actor,
                                      const std::string& text) {
  auto reply = std::async(std::launch::async, [&shop, actor, text] {
    admin sender{shop.make_pool()};
    return command(shop, sender, actor, text);
  });
  CAF_REQUIRE(eventually([&] {
    return shop.db->count(
             "SELECT count(*) FROM inbox_messages WHERE message_key = '" + text
             + "'")
           == 1;
  }));
  return reply;
}

value job_of(workflow_shop& shop, const std::string& actor) {
  return unbox(shop.operators.find_by_key(shop.queue, actor));
}

} // namespace

CAF_TEST(a repeat gets the same reply whatever has become of the actor) {
  on_each_database([](workflow_shop& shop) {
    shop.start(history);
    CAF_CHECK_EQUAL(command(shop, "ada", "a"), ">a");
    CAF_CHECK_EQUAL(command(shop, *shop.server, "ada", "b"), ">ab");
    CAF_CHECK_EQUAL(command(shop, *shop.server, "ada", "a"), ">a");
    CAF_CHECK_EQUAL(command(shop, "ada", "last"), ">ablast");
    CAF_CHECK_EQUAL(command(shop, "bob", "b"), ">b");
    CAF_CHECK_EQUAL(command(shop, "bob", "die"), "outcome_unknown");
    shop.restart();
    CAF_CHECK_EQUAL(command(shop, "ada", "last"), ">ablast");
    CAF_CHECK_EQUAL(command(shop, "bob", "b"), ">b");
    shop.db->run("DELETE FROM inbox_jobs");
    CAF_CHECK_EQUAL(command(shop, "ada", "b"), ">ab");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_jobs"), 0);
  });
}

CAF_TEST(a request still runs once after a timeout or an unknown outcome) {
  on_each_database([](workflow_shop& shop) {
    CAF_CHECK_EQUAL(command(shop, "ada", "a", 1ms), "timed_out");
    CAF_CHECK_EQUAL(command(shop, "ada", "a", 0s), "timed_out");
    const auto lossy = std::make_shared<counted_database>(shop.database());
    lossy->loses_commits = true;
    admin sender{pool{.to = lossy}};
    CAF_CHECK_EQUAL(
      refusal(inbox::ask<void>(sender, shop.jobs, {"ada"}, "do", "b", 1h))
        .code(),
      errc::outcome_unknown);
    shop.db->run(
      "UPDATE inbox_jobs SET status = 'failed', finished_at = run_at");
    CAF_CHECK_EQUAL(command(shop, "ada", "c"), "outcome_unknown");
    unbox(shop.operators.redrive(shop.queue));
    shop.start(history);
    CAF_CHECK_EQUAL(command(shop, "ada", "c"), ">abc");
  });
}

CAF_TEST(every end of an actor fails its open requests) {
  on_each_database([](workflow_shop& shop) {
    auto deleted = open_request(shop, "ada", "a");
    shop.db->run("DELETE FROM inbox_jobs");
    CAF_CHECK_EQUAL(deleted.get(), "job_failed");
    auto cancelled = open_request(shop, "bob", "b");
    unbox(shop.operators.cancel(shop.queue, {job_of(shop, "bob")}));
    CAF_CHECK_EQUAL(cancelled.get(), "job_failed");
    auto ignored = open_request(shop, "cy", "ignore");
    shop.start(history);
    // An open request does not hold back the next one.
    CAF_CHECK_EQUAL(command(shop, "cy", "c"), ">ignorec");
    CAF_CHECK_EQUAL(command(shop, *shop.server, "cy", "quit"), "job_failed");
    CAF_CHECK_EQUAL(ignored.get(), "job_failed");
    const auto without_start = [&shop](const char* actor) {
      return refusal(inbox::ask<void>(shop.operators, shop.jobs, {actor}, "do",
                                      "d", 1h))
        .code();
    };
    CAF_CHECK_EQUAL(without_start("cy"), errc::job_failed);
    CAF_CHECK_EQUAL(without_start("dan"), errc::no_such_job);
  });
}

CAF_TEST(a reply whose commit is refused never reaches the sender) {
  on_each_database([](workflow_shop& shop) {
    shop.start([&shop](std::string, steps& s) -> workflow<void> {
      const auto asked = co_await s.receive<request<std::string>>("next", "do");
      shop.client()->run("DELETE FROM inbox_jobs");
      s.reply(asked, asked.value);
      co_await s.restart(asked.value);
    });
    CAF_CHECK_EQUAL(command(shop, *shop.server, "ada", "a"), "job_failed");
  });
}

CAF_TEST(actors that ask each other time out and go on) {
  workflow_shop shop{cell::sqlite_lease};
  const auto ada = unbox(
    shop.jobs.enqueue(shop.operators, "bob", {.unique_key = "ada"}));
  const auto bob = unbox(
    shop.jobs.enqueue(shop.operators, "ada", {.unique_key = "bob"}));
  shop.start([&shop](std::string other, steps& s) -> workflow<std::string> {
    const auto reply = inbox::ask<void>(*shop.server, shop.jobs, by_key{other},
                                        "do", 1, 10ms);
    if (other == "ada")
      co_await s.sleep("stay", 1h);
    co_return std::string{reply ? "" : to_string(reply.error().code())};
  });
  CAF_CHECK(shop.await_end(ada).find("timed_out") != std::string::npos);
  CAF_CHECK(eventually([&] {
    return shop.steps_of(bob).find("stay:waiting") != std::string::npos;
  }));
}

CAF_TEST(requests by SQL wait for no earlier reply and stay open over a restart) {
  on_each_database([](workflow_shop& shop) {
    shop.start([](std::string earlier, steps& s) -> workflow<void> {
      const auto asked = co_await s.receive<request<int>>("next", "do");
      auto previous = asked;
      previous.key = earlier;
      if (earlier != "none")
        s.reply(previous, asked.value);
      co_await s.restart(asked.key);
    });
    for (const int n : {1, 2}) {
      const nlohmann::json body{{"queue", "jobs"},
                                {"key", "ada"},
                                {"topic", "do"},
                                {"start", "none"},
                                {"message_key", std::to_string(n)},
                                {"value", n}};
      shop.db->run("INSERT INTO inbox_jobs (queue, partition_key, payload) "
                   "VALUES ('inbox.signals', 'ada', '"
                   + body.dump() + "')");
    }
    CAF_CHECK(eventually([&] {
      return shop.db->count(
               "SELECT count(*) FROM inbox_replies WHERE request_key = '1' AND "
               "actor_key = 'ada' AND job_table = 'inbox_jobs' AND reply = '2'")
             == 1;
    }));
  });
}

CAF_TEST(a test service waits on its own clock) {
  workflow_shop shop{cell::sqlite_lease};
  testing::test_service server{shop.make_pool()};
  server->serve(shop.jobs, history);
  server.start();
  CAF_CHECK_EQUAL(command(shop, server, "ada", "a", 0s), ">a");
  CAF_CHECK_EQUAL(command(shop, server, "ada", "sleep", 1min), "timed_out");
  CAF_CHECK_EQUAL(command(shop, server, "ada", "sleep", 1h), ">asleep");
  CAF_CHECK_EQUAL(
    refusal(inbox::ask<int>(server, shop.jobs, {"ada"}, "do", "b", 1h)).code(),
    errc::undecodable);
  CAF_CHECK_EQUAL(
    refusal(inbox::ask(server, shop.queue, {.job = 1, .name = "do"}, 1h))
      .code(),
    errc::invalid_setting);
}
