#define CAF_SUITE workflow_mail_repair
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/steps/actor_state.hpp"
#include "inbox/steps/request.hpp"

#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

/// Appends each message to its payload. "bad" fails after one step.
workflow<> append_good(text so_far, steps& s) {
  const auto next = co_await s.receive<text>("next", "words");
  const auto copy = co_await s.step("copy", [&] { return text{next}; });
  co_await s.step("check", [&] {
    if (copy == "bad")
      throw std::runtime_error{"a bad word in " + s.idempotency_key()};
  });
  co_await s.restart(so_far + copy);
}

/// @returns the actor's id.
value mail_word(shop& at, const nlohmann::json& word,
                const std::optional<text>& key = {}) {
  unbox(send_message(at.operators, at.jobs, by_key{"k"}, "words", word,
                     {.message_key = key, .start = ">"}));
  return unbox(at.operators.find_by_key(at.queue, "k"));
}

void set_time(shop& at, const text& column, time_point time) {
  at.db->run("UPDATE inbox_jobs SET " + column + " = " + at.db->instant(time));
}

/// A worker reads "a" and stalls until an operator has set it aside. Its lease
/// then looks as if it had just expired: an inboxctl of 0.4.0 leaves it so, and
/// so does a release of the job where `locked_until` defaults to now().
template <class Db>
void stall_before_step(shop& at) {
  std::atomic<bool> has_read{false};
  std::atomic<bool> is_aside{false};
  std::atomic<bool> has_stepped{false};
  const stops_first guard{at};
  const auto body = [&](text, steps& s) -> workflow<text> {
    const auto word = co_await s.receive<text>("next", "words");
    has_read = true;
    eventually([&] { return is_aside.load(); });
    co_return co_await s.step("keep", [&](transaction<Db>&) {
      has_stepped = true;
      return text{word};
    });
  };
  const auto id = mail_word(at, "a");
  mail_word(at, "b");
  auto settings = shop::settings();
  settings.lease = 1min;
  settings.max_attempts = 2;
  unbox(at.server->serve(at.jobs, body, settings).start());
  CAF_REQUIRE(eventually([&] { return has_read.load(); }));
  set_time(at, "run_at", host_now() + 1h); // No other claim replaces this one.
  set_time(at, "locked_until", host_now() - 10s);
  unbox(at.operators.set_aside(at.queue, id, {.number = 1}));
  set_time(at, "locked_until", host_now() - 1s);
  is_aside = true;
  CAF_REQUIRE(eventually([&] {
    return has_stepped && at.server->snapshot().queues.front().held == 0;
  }));
  set_time(at, "run_at", host_now());
  CAF_CHECK_EQUAL(at.await_end(id), "b");
}

text listed_mail(shop& at, const value& id) {
  text all;
  for (const auto& message : unbox(at.operators.mail(at.queue, id)).messages)
    all += text{to_string(message.state)} + message.json;
  return all;
}

std::int64_t first_aside(shop& at) {
  return unbox(at.operators.mail(at.queue, {})).messages.at(0).number;
}

bool reaches_state(shop& at, const text& wanted) {
  return eventually(
    [&] { return inbox::state(at.operators, at.jobs, by_key{"k"}) == wanted; });
}

template <class T>
void check_mail_error(const expected<T>& result, std::string_view part) {
  check_has(result ? "no error" : result.error().message(), part);
}

text doctor_on_mail(shop& at) {
  text all;
  for (const auto& found : unbox(at.operators.doctor(at.queue)))
    all += found.check == "mail" || found.check == "replies" ? found.text : "";
  return all;
}

} // namespace

CAF_TEST(an actor continues with its state after each way to skip a message) {
  on_each_database([](shop& at) {
    const auto id = mail_word(at, "a");
    for (const auto& word : nlohmann::json::array({"bad", "bad", "b", 7, "c"}))
      mail_word(at, word);
    at.start(append_good);
    const auto first_error = at.await_end(id);
    check_has(first_error, "a bad word");
    check_has(listed_mail(at, id), R"(received"bad"unread"bad"unread"b")");
    CAF_CHECK(reaches_state(at, ">a"));
    const auto done = unbox(
      at.operators.redrive(at.queue, {.ids = {id}, .skip_message = true}));
    CAF_CHECK_EQUAL(done.messages_set_aside, 1U);
    CAF_CHECK(at.await_end(id) != first_error);
    check_mail_error(at.operators.set_aside(at.queue, id, {.step = "copy"}),
                     "\"next\"");
    unbox(at.operators.set_aside(at.queue, id, {.step = "next"}));
    redrive(at, id);
    at.await_end(id);
    unbox(at.operators.redrive(at.queue, {.ids = {id}, .from_step = "next"}));
    CAF_CHECK(reaches_state(at, ">abc"));
    CAF_CHECK_EQUAL(listed_mail(at, {}),
                    R"(set_aside"bad"set_aside"bad"set_aside7)");
    check_mail_error(at.operators.resend_message(at.queue, id, first_aside(at)),
                     "topic");
  });
}

CAF_TEST(a stalled worker commits no step after a message is set aside) {
  run_in(cell::postgres_lease, stall_before_step<postgres_db>);
  run_in(cell::mariadb_lease, stall_before_step<mysql_db>);
  run_in(cell::sqlite_lease, stall_before_step<sqlite_db>);
}

CAF_TEST(a message is set aside where no lease is the earliest TIMESTAMP) {
  run_in(cell::mariadb_lease, [](shop& at) {
    at.db->run("ALTER TABLE inbox_jobs MODIFY locked_until TIMESTAMP(6) "
               "NOT NULL DEFAULT '1970-01-02 12:00:00'");
    const auto id = mail_word(at, "a");
    CAF_CHECK(at.operators.set_aside(at.queue, id, {.number = 1}));
  });
}

CAF_TEST(an unread message is set aside and sent again once) {
  on_each_database([](shop& at) {
    const auto id = mail_word(at, "a", "request");
    mail_word(at, "b");
    const set_aside_options first{.number = 1, .reason = "too early"};
    at.db->run("UPDATE inbox_jobs SET locked_until = '2999-01-01 00:00:00'");
    check_mail_error(at.operators.set_aside(at.queue, id, first), "is running");
    at.db->run("UPDATE inbox_jobs SET locked_until = created_at");
    const auto ended_lease = at.column(id, "locked_until");
    unbox(at.operators.set_aside(at.queue, id, first));
    CAF_CHECK(at.column(id, "locked_until") != ended_lease);
    check_mail_error(at.operators.set_aside(at.queue, id, first),
                     "no message 1");
    CAF_CHECK_EQUAL(
      count_rows(at, "inbox_replies WHERE error LIKE '%too early'"), 1);
    mail_word(at, "a", "request");
    at.start(append_good);
    CAF_CHECK(reaches_state(at, ">b"));
    const auto number = first_aside(at);
    unbox(at.operators.resend_message(at.queue, id, number));
    check_mail_error(at.operators.resend_message(at.queue, id, number),
                     "no message");
    CAF_CHECK(reaches_state(at, ">ba"));
  });
}

CAF_TEST(mail of a dead actor is reported and mail set aside outlives it) {
  on_each_database([](shop& at) {
    const auto id = mail_word(at, "bad");
    for (const auto* word : {"a", "b", "c"})
      mail_word(at, word);
    CAF_CHECK_EQUAL(doctor_on_mail(at), "");
    at.start(append_good);
    at.await_end(id);
    unbox(at.operators.set_aside(at.queue, id, {.number = 3}));
    const auto found = doctor_on_mail(at);
    check_has(found, "2 messages are unread");
    check_has(found, "1 message is set aside");
    const auto other
      = unbox(at.operators.stats(unbox(at.helpers.to_subscription()))).mail;
    CAF_CHECK(other && other->for_dead_jobs + other->set_aside == 0);
    for (const bool dry_run : {true, false}) {
      const auto done = unbox(at.operators.prune(
        at.queue, {.older_than = -1h, .dead = true}, {.dry_run = dry_run}));
      CAF_CHECK_EQUAL(done.rows, 1U);
      CAF_CHECK_EQUAL(done.unread_messages, 2U);
      CAF_CHECK_EQUAL(done.messages_set_aside, 1U);
    }
    check_mail_error(at.operators.actor_state(at.queue, "k"), "no job");
    check_mail_error(at.operators.resend_message(at.queue, id, first_aside(at)),
                     "no job");
    CAF_CHECK_EQUAL(listed_mail(at, id), R"(set_aside"b")");
    mail_word(at, "new");
    unbox(at.operators.resend_message(at.queue, id, first_aside(at)));
    CAF_CHECK(reaches_state(at, ">newb"));
  });
}

CAF_TEST(a woken workflow waits for what the new code names) {
  on_each_database([](shop& at) {
    const auto id = mail_word(at, "a");
    const value later = unbox(
      at.jobs.enqueue(at.operators, "x", {.delay = 1h}));
    send(at, later, "early");
    at.start([](text, steps& s) -> workflow<> {
      co_await s.receive<text>("next", "old topic");
    });
    const auto waits = [&at] {
      return unbox(at.operators.wake(at.queue, {}, {.dry_run = true})).rows
             == 1;
    };
    CAF_REQUIRE(eventually(waits));
    const auto done = unbox(at.operators.wake(at.queue, {id, later}));
    CAF_CHECK(done.rows == 1 && done.missing == std::vector{later});
    CAF_REQUIRE(eventually(waits));
    mail_word(at, "b");
    unbox(at.operators.set_aside(at.queue, id, {.number = 2}));
    at.restart();
    at.start(append_good);
    CAF_CHECK_EQUAL(unbox(at.operators.wake(at.queue, {})).rows, 1U);
    CAF_CHECK(reaches_state(at, ">a"));
  });
}

CAF_TEST(mail stays as it is until a migration adds the table of replies) {
  on_each_database([](shop& at) {
    at.db->run("DROP TABLE inbox_replies");
    const auto id = mail_word(at, "a", "key");
    check_has(
      refusal(at.operators.set_aside(at.queue, id, {.number = 1})).message(),
      "inboxctl migrate");
    check_has(doctor_on_mail(at), "inbox_replies");
    unbox(at.operators.migrate(at.table));
    unbox(at.operators.set_aside(at.queue, id, {.number = 1}));
    unbox(at.operators.discard_message(at.queue, id, first_aside(at)));
    CAF_CHECK_EQUAL(doctor_on_mail(at), "");
  });
}

CAF_TEST(a received request that is set aside fails and leaves no key behind) {
  on_each_database([](shop& at) {
    const auto id = mail_word(at, "stuck", "first");
    mail_word(at, "a", "second");
    at.start([](text so_far, steps& s) -> workflow<> {
      const auto asked = co_await s.receive<request<text>>("next", "words");
      if (asked.value == "stuck")
        co_await s.signal("never");
      s.reply(asked, 1);
      co_await s.restart(so_far + asked.value);
    });
    CAF_REQUIRE(eventually([&] {
      return at.operators.set_aside(at.queue, id, {.step = "next"}).has_value();
    }));
    CAF_CHECK(reaches_state(at, ">a"));
    for (const text reply :
         {"'first' AND error LIKE '%set aside%'", "'second' AND reply = '1'"})
      CAF_CHECK_EQUAL(
        count_rows(at, "inbox_replies WHERE request_key = " + reply), 1);
  });
}

CAF_TEST(a repair passes an expired child and runs none of a replaced parent) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.server->serve(
      at.helpers, [](const text&) { return retry("broken"); },
      shop::settings());
    const auto parent = [&at](text, steps& s) -> workflow<> {
      const std::vector<text> parts{"expired", "sound"};
      const auto results = co_await s.all<text>("parts", at.helpers, parts);
      if (results.front() || !results.back())
        throw std::runtime_error{"not only the sound part is done"};
    };
    at.start(parent);
    at.await_end(id);
    at.restart();
    const auto set_headers = [&at](const text& payload, const text& headers) {
      at.db->run("UPDATE inbox_jobs SET headers = '" + headers
                 + "' WHERE payload = '" + payload + "'");
    };
    const redrive_options repair{.ids = {id}, .children = true};
    set_headers("x", R"({"inbox-replaced": "1"})");
    CAF_CHECK_EQUAL(unbox(at.operators.redrive(at.queue, repair)).kept, 1U);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs WHERE status = 'failed'"), 3);
    set_headers("x", "{}");
    set_headers("expired", R"({"inbox-expires": "2020-01-01T00:00:00Z"})");
    CAF_CHECK_EQUAL(unbox(at.operators.redrive(at.queue, repair)).rows, 1U);
    at.server->serve(
      at.helpers, [](const text& part) { return ack_with(part); },
      shop::settings());
    at.start(parent);
    at.await_end(id);
    CAF_CHECK_EQUAL(at.column(id, "status"), "done");
  });
}

CAF_TEST(a bulk resend skips a request whose key would keep its failure) {
  on_each_database([](shop& at) {
    mail_word(at, "a", "key");
    const auto id = mail_word(at, "b");
    for (const std::int64_t number : {1, 2})
      unbox(at.operators.set_aside(at.queue, id, {.number = number}));
    CAF_CHECK_EQUAL(
      unbox(at.operators.resend_messages(at.queue, "operator")).kept, 1U);
    at.start(append_good);
    CAF_CHECK(reaches_state(at, ">b"));
  });
}
