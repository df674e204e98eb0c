#define CAF_SUITE workflow_mailbox
#include <future>
#include <map>
#include <set>

#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

/// Appends each message to its payload, until one is "end".
workflow<text> collect(text so_far, steps& s) {
  const auto next = co_await s.receive<text>("next", "words");
  if (next != "end")
    co_await s.restart(so_far + next);
  co_return so_far;
}

signal_result post(shop& at, const text& word,
                   const message_options<text>& options = {}) {
  return unbox(
    send_message(at.operators, at.jobs, by_key{"k"}, "words", word, options));
}

/// Sends a request as a program in another language would. @returns its job.
value insert_request(shop& at, const text& fields) {
  at.db->run("INSERT INTO inbox_jobs (queue, partition_key, payload) VALUES "
             R"(('inbox.signals', 'k', '{"queue": "jobs", )"
             + fields + "}')");
  return std::int64_t{at.db->count(
    "SELECT max(id) FROM inbox_jobs WHERE queue = 'inbox.signals'")};
}

value newest_workflow(shop& at) {
  return std::int64_t{
    at.db->count("SELECT max(id) FROM inbox_jobs WHERE queue = 'jobs'")};
}

} // namespace

CAF_TEST(messages are read in order and once through restarts) {
  on_each_database([](shop& at) {
    CAF_CHECK(post(at, "a", {.message_key = "1", .start = ">"})
              == signal_result::delivered);
    CAF_CHECK(post(at, "!", {.message_key = "1"}) == signal_result::duplicate);
    const auto id = newest_workflow(at);
    text wanted = ">a";
    for (int n = 0; n < 130; ++n) {
      if (n == 120)
        at.start(collect);
      post(at, std::to_string(n), {.start = "unused"});
      wanted += std::to_string(n);
    }
    CAF_REQUIRE(eventually([&] { return at.column(id, "payload") == wanted; }));
    CAF_CHECK(post(at, "!", {.message_key = "1"}) == signal_result::duplicate);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_messages"), 1);
    CAF_CHECK_LESS(count_rows(at, "inbox_steps"), 4);
    post(at, "end");
    CAF_CHECK(at.await_end(id) == wanted);
    CAF_CHECK(post(at, "late") == signal_result::too_late);
    unbox(at.operators.prune(at.queue, {.older_than = -1h}));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_messages"), 0);
  });
}

CAF_TEST(a message that comes as its workflow ends starts the next) {
  on_each_database([](shop& at) {
    at.start([](text, steps& s) -> workflow<text> {
      co_return co_await s.receive<text>("only", "words");
    });
    const auto send_some = [&at](const text& sender) {
      admin own{at.make_pool()};
      text errors;
      for (int n = 10; n < 30; ++n)
        if (const auto sent = send_message(own, at.jobs, by_key{"k"}, "words",
                                           sender + std::to_string(n),
                                           {.start = "x"});
            !sent)
          errors += sent.error().to_string();
      return errors;
    };
    auto other = std::async(std::launch::async, send_some, "a");
    CAF_CHECK_EQUAL(send_some("b") + other.get(), "");
    CAF_REQUIRE(eventually([&] {
      return count_rows(at, "inbox_jobs WHERE status = 'done'") == 40;
    }));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 40);
    CAF_CHECK_EQUAL(
      count_rows(at, "inbox_jobs a JOIN inbox_jobs b ON a.id < b.id AND "
                     "a.result >= b.result "
                     "AND substr(a.result, 1, 1) = substr(b.result, 1, 1)"),
      0);
  });
}

CAF_TEST(an insert signals a workflow and a wrong address is a dead letter) {
  on_each_database([](shop& at) {
    at.start(collect);
    insert_request(
      at, R"("key": "k", "topic": "words", "value": "a", "start": ">")");
    CAF_CHECK_EQUAL(
      at.await_end(insert_request(at, R"("key": "k", "signal": "go")")),
      "stored");
    const auto id = newest_workflow(at);
    insert_request(at,
                   R"("topic": "words", "value": "end", "id": )" + id_text(id));
    CAF_CHECK_EQUAL(at.await_end(id), ">a");
    for (const auto& [fields, reason] : std::map<text, text>{
           {R"("key": "other", "signal": "go")", "no job with the unique key"},
           {R"("id": 999, "signal": "go")", "999"},
           {R"("key": "k", "topic": "words")", "has finished"},
           {R"("key": "k", "sygnal": "go")", "\"sygnal\" is unknown"}}) {
      const auto request = insert_request(at, fields);
      check_has(at.await_end(request), reason);
      CAF_CHECK_EQUAL(at.column(request, "status"), "failed");
    }
  });
}

CAF_TEST(each round has its own idempotency keys and its own attempts) {
  on_each_database([](shop& at) {
    std::multiset<text> keys;
    const stops_first guard{at};
    const auto id = at.add("");
    at.server->serve(
      at.jobs.to_subscription({.poll_interval = 50ms,
                               .max_attempts = 2,
                               .on_failure = retry_by(backoff{.first = 1ms})}),
      workflow_handler{[&keys](text round, steps& s) -> workflow<text> {
        co_await s.step("call", [&] {
          keys.insert(s.idempotency_key());
          if (keys.count(s.idempotency_key()) == 1)
            throw std::runtime_error{"the first call fails"};
        });
        if (round.size() < 3)
          co_await s.restart(round + "x");
        co_return round;
      }});
    unbox(at.server->start());
    CAF_CHECK_EQUAL(at.await_end(id), "xxx");
    CAF_CHECK_EQUAL(keys.size(), 8U);
  });
}

CAF_TEST(a resumed workflow goes ahead of those that have not begun) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<> {
      co_await s.signal("a");
      co_await s.signal("b");
    });
    at.await_steps(id, "a:waiting");
    send(at, id, "a");
    at.await_steps(id, "a:done b:waiting");
    CAF_CHECK_EQUAL(at.column(id, "priority"), "-1");
  });
}

CAF_TEST(a message asks for a migration if the table of messages is missing) {
  on_each_database([](shop& at) {
    at.db->run("DROP TABLE inbox_messages");
    const auto early = send_message(at.operators, at.jobs, by_key{"k"}, "words",
                                    1, {.start = ""});
    check_has(early ? "" : early.error().message(), "inboxctl migrate");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 0);
    unbox(at.operators.migrate(at.table));
    CAF_CHECK(post(at, "a", {.start = ""}) == signal_result::delivered);
  });
}

CAF_TEST(a signal can come again as soon as the next round has begun) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto id = at.add("");
    at.start([&at](text round, steps& s) -> workflow<text> {
      co_await s.step("ask", [&] {
        (void)send_signal(*at.server, at.jobs, value::copy_of(s.job().id()),
                          "answer");
      });
      co_await s.signal("answer");
      if (round.size() < 3)
        co_await s.restart(round + "x");
      co_return round;
    });
    CAF_CHECK_EQUAL(at.await_end(id), "xxx");
  });
}

CAF_TEST(a repeated call drops what the first one has not committed) {
  run_in(cell::sqlite_lease, [](shop& at) {
    post(at, "a", {.start = ""});
    int calls = 0;
    const stops_first guard{at};
    at.server->layer(handler_layer{
      [](const delivery& job, context& about, const handler& next) {
        auto first = next(job, about);
        return first ? first : next(job, about);
      }});
    at.start([&calls](text, steps& s) -> workflow<text> {
      const auto word = co_await s.receive<text>("next", "words");
      co_await s.step("flaky", [&] {
        if (++calls == 1)
          throw std::runtime_error{"no luck"};
      });
      co_return word;
    });
    CAF_CHECK_EQUAL(at.await_end(newest_workflow(at)), "a");
    CAF_CHECK_EQUAL(calls, 2);
  });
}

CAF_TEST(neither debounce nor a misspelled queue takes the key of a mailbox) {
  on_each_database([](shop& at) {
    at.start(collect);
    // It is tried again for a while, as the queue's service may be restarting.
    const auto request = insert_request(
      at, R"("queue": "jbos", "key": "k", "topic": "words", "start": "")");
    CAF_CHECK(eventually([&] {
      at.db->run("UPDATE inbox_jobs SET attempts = 7 WHERE status = 'pending' "
                 "AND last_error IS NOT NULL");
      return at.db->count("SELECT max(attempts) FROM inbox_jobs") >= 7;
    }));
    check_has(at.await_end(request), "no process serves it");
    CAF_CHECK_EQUAL(at.db->count("SELECT max(attempts) FROM inbox_jobs"), 8);
    post(at, "a", {.start = ""});
    const auto id = at.jobs.enqueue(
      at.operators, "",
      {.unique_key = "k", .on_duplicate = duplicate::replace});
    check_has(id ? "" : id.error().message(), "with a mailbox");
  });
}

CAF_TEST(a dead actor collects its messages until it is redriven) {
  on_each_database([](shop& at) {
    post(at, "a", {.start = ">"});
    const auto id = newest_workflow(at);
    unbox(send_message(at.operators, at.jobs, by_key{"k"}, "words", 7));
    at.start(collect);
    check_has(at.await_end(id), "next");
    for (const auto* word : {"b", "end"})
      CAF_CHECK(post(at, word, {.start = "new"}) == signal_result::stored);
    unbox(at.operators.redrive(at.queue, {.ids = {id}, .from_step = "next"}));
    CAF_CHECK_EQUAL(at.await_end(id), ">ab");
  });
}
