#define CAF_SUITE signal_batch
#include "inbox/store/mail/signal_batch.hpp"

#include <thread>

#include <pqxx/pqxx>

#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/test/counted_database.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

job_signal mail_for(text key, std::optional<text> message_key = {},
                    std::optional<text> start = "0") {
  return {.job = {},
          .name = "add",
          .json = "1",
          .key = std::move(key),
          .is_message = true,
          .message_key = std::move(message_key),
          .start = std::move(start)};
}

/// @returns the results, separated by spaces.
text send_together(shop& at, const std::vector<job_signal>& signals,
                   shared_database database = nullptr) {
  if (!database)
    database = at.database();
  const auto link = database->connect();
  unbox(link->open());
  std::vector<store::batched_signal> batch;
  for (const auto& signal : signals)
    batch.push_back({.queue = &at.queue, .signal = &signal});
  const auto done = store::transact_without_waiting(*link, [&] {
    return store::send_signals(*link, database->speaks(), batch, host_now());
  });
  if (!done && done.error().code() == errc::busy)
    return "skipped all";
  unbox(done);
  text results;
  for (const auto& sent : batch)
    results.append(results.empty() ? "" : " ")
      .append(sent.result         ? to_string(*sent.result)
              : sent.is_skipped() ? "skipped"
                                  : "refused");
  return results;
}

workflow<> add_up(int sum, steps& s) {
  const int more = co_await s.receive<int>("next", "add");
  co_await s.restart(sum + more);
}

value job_with(shop& at, const text& key) {
  return at.db->count("SELECT id FROM inbox_jobs WHERE unique_key = '" + key
                      + "'");
}

bool comes_to(shop& at, const text& key, const text& condition) {
  return eventually([&] {
    return count_rows(
             at, "inbox_jobs WHERE unique_key = '" + key + "' AND " + condition)
           == 1;
  });
}

bool sums_to(shop& at, const text& key, int sum) {
  return comes_to(
    at, key, "status = 'pending' AND payload = '" + std::to_string(sum) + "'");
}

void insert_mail(shop& at, const text& key, const text& start = "0") {
  at.db->run("INSERT INTO inbox_jobs (queue, payload) VALUES ('inbox.signals', "
             R"('{"queue": "jobs", "topic": "add", "value": 1, "key": ")"
             + key + R"(", "start": )" + start + "}')");
}

void begin_and_lock(raw_database& client, const value& job) {
  client.run("BEGIN");
  client.run("UPDATE inbox_jobs SET run_id = run_id WHERE id = "
             + id_text(job));
}

void with_row_locks(void (*body)(shop&)) {
  run_in(cell::postgres_lease, body);
  run_in(cell::mariadb_lease, body);
}

/// Both steps have sent before either commits.
template <class Db>
void send_to_each_other(shop& at) {
  std::atomic<int> runs{0};
  const stops_first guard{at};
  const auto a = unbox(at.jobs.enqueue(at.operators, "b", {.unique_key = "a"}));
  const auto b = unbox(at.jobs.enqueue(at.operators, "a", {.unique_key = "b"}));
  at.start([&](text other, steps& s) -> workflow<text> {
    const auto results = co_await s.step("send", [&](transaction<Db>& lent) {
      if constexpr (std::is_same_v<Db, postgres_db>) {
        lent->exec("SAVEPOINT mine");
        (void)send_signal(lent, at.queue, mail_for(other, "m"));
        lent->exec("ROLLBACK TO mine");
      }
      text all;
      for (int n = 0; n < 2; ++n)
        all += to_string(
          send_signal(lent, at.queue, mail_for(other, "m")).value());
      ++runs;
      (void)eventually([&] { return runs >= 2; });
      return all;
    });
    co_await s.receive<int>("next", "add");
    co_return results;
  });
  CAF_CHECK_EQUAL(at.await_end(a), "storedduplicate");
  CAF_CHECK_EQUAL(at.await_end(b), "storedduplicate");
  CAF_CHECK_EQUAL(runs.load(), 2);
}

} // namespace

CAF_TEST(each message of a batch has its own result) {
  on_each_database([](shop& at) {
    const text odd = R"(b "\{,)";
    CAF_CHECK_EQUAL(
      send_together(at, {mail_for("a", "NULL"), mail_for(odd, odd),
                         mail_for("a", "NULL"), mail_for("c", {}, {}),
                         mail_for("c"), mail_for("a")}),
      "delivered delivered duplicate refused delivered stored");
    at.db->run("UPDATE inbox_steps SET result = 'add'");
    CAF_CHECK_EQUAL(
      send_together(at, {mail_for(odd, odd), mail_for(odd), mail_for(odd)}),
      "duplicate delivered stored");
    at.start(add_up);
    CAF_REQUIRE(sums_to(at, "a", 2));
    CAF_REQUIRE(eventually([&] { // A claim may have the row.
      return !send_together(at, std::vector(200, mail_for("a")))
                .starts_with("skipped");
    }));
    CAF_CHECK(sums_to(at, "a", 202));
  });
}

CAF_TEST(messages for many actors take as many statements as those for two) {
  on_each_database([](shop& at) {
    const auto statements_for = [&at](int actors) {
      const auto counted = std::make_shared<counted_database>(at.database());
      std::vector<job_signal> mail(static_cast<std::size_t>(actors));
      for (int n = actors; auto& message : mail)
        message = mail_for(std::to_string(n++));
      send_together(at, mail, counted); // starts them
      send_together(at, mail, counted);
      return counted->statements.load();
    };
    const int for_two = statements_for(2);
    CAF_CHECK_EQUAL(statements_for(64), for_two);
    // Outside Postgres, one statement reads the history of 64 new keys.
    CAF_CHECK_LESS_OR_EQUAL(statements_for(128), for_two + 1);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_messages"), 388);
  });
}

CAF_TEST(a request that was answered starts no actor again) {
  on_each_database([](shop& at) {
    at.db->run(
      "INSERT INTO inbox_replies (request_key, actor_key, job_table, reply, "
      "expires_at, nonce) VALUES ('m', 'a', 'inbox_jobs', '1', 1, 1)");
    CAF_CHECK_EQUAL(send_together(at, {mail_for("a", "m"), mail_for("b", "m")}),
                    "duplicate delivered");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 1);
    at.db->run("DROP TABLE inbox_replies");
    CAF_CHECK_EQUAL(send_together(at, {mail_for("c", "m")}), "delivered");
    CAF_CHECK(at.operators.signal(at.queue, mail_for("d", "m"))
              == signal_result::delivered);
  });
}

CAF_TEST(a router leaves what was moved although its receiver has finished) {
  on_each_database([](shop& at) {
    const auto receiver = at.add();
    insert_mail(at, "a");
    at.db->run("UPDATE inbox_jobs SET result = 'delivered'");
    at.db->run("UPDATE inbox_jobs SET status = 'done', finished_at = "
               "created_at WHERE queue = 'jobs'");
    const auto database = at.database();
    const auto link = database->connect();
    unbox(link->open());
    const job_signal message{
      .job = receiver, .name = "add", .is_message = true};
    const auto id = at.db->count("SELECT max(id) FROM inbox_jobs");
    store::batched_signal sent{
      .queue = &at.queue,
      .signal = &message,
      .request = store::routed_job{.place = {.id = id}}};
    unbox(store::transact_without_waiting(*link, [&] {
      return store::send_signals(*link, database->speaks(), {&sent, 1},
                                 host_now());
    }));
    CAF_CHECK(sent.was_routed && sent.result == signal_result::stored);
  });
}

CAF_TEST(a mailbox counts beyond the range of its position) {
  on_each_database([](shop& at) {
    send_together(at, {mail_for("a")});
    at.db->run("UPDATE inbox_steps SET position = 2147483646");
    send_together(at, {mail_for("a"), mail_for("a")});
    // An id as text takes the statements for one message.
    const text id = id_text(job_with(at, "a"));
    const job_signal alone{.job = id,
                           .name = "add",
                           .json = "1",
                           .is_message = true,
                           .message_key = "m"};
    CAF_CHECK_EQUAL(send_together(at, {alone, mail_for("a")}), "stored stored");
    CAF_CHECK_EQUAL(at.db->count("SELECT max(ordinal) FROM inbox_messages"),
                    2'147'483'650);
    at.start(add_up);
    CAF_CHECK(sums_to(at, "a", 5));
  });
}

CAF_TEST(a start that cannot be read blocks no key) {
  on_each_database([](shop& at) {
    send_together(at, {mail_for("a", {}, "[]"), mail_for("a", {}, "{"),
                       mail_for("a", {}, "10"), mail_for("b", {}, "[]")});
    at.start(add_up);
    CAF_CHECK(sums_to(at, "a", 13));
    CAF_REQUIRE(comes_to(at, "b", "status = 'failed'"));
    CAF_CHECK(at.operators.signal(at.queue, mail_for("b", {}, "10"))
              == signal_result::delivered);
    CAF_CHECK(sums_to(at, "b", 12));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_messages WHERE body IN ('[]', '{')"),
                    3);
    // A state is never replaced, even if it can no longer be read.
    at.db->run("UPDATE inbox_jobs SET payload = '[]' WHERE unique_key = 'a'");
    insert_mail(at, "a");
    CAF_REQUIRE(comes_to(at, "a", "status = 'failed' AND payload = '[]'"));
    CAF_CHECK(at.operators.signal(at.queue, mail_for("a"))
              == signal_result::stored);
  });
}

CAF_TEST(a lost connection costs a request no attempt) {
  on_each_database([](shop& at) {
    const auto flaky = std::make_shared<counted_database>(at.database());
    at.server.emplace(pool{.to = flaky},
                      service_settings{.log = [](const log_entry&) {}});
    at.start(add_up);
    flaky->loses_commits = true;
    insert_mail(at, "a");
    const text request = "inbox_jobs WHERE queue = 'inbox.signals' AND ";
    CAF_REQUIRE(eventually(
      [&] { return count_rows(at, request + "status = 'done'") == 1; }));
    CAF_CHECK_EQUAL(count_rows(at, request + "attempts = 1"), 1);
    flaky->loses_commits = false;
    CAF_CHECK(sums_to(at, "a", 1));
  });
}

CAF_TEST(a locked actor or key delays only its own messages) {
  with_row_locks([](shop& at) {
    send_together(at, {mail_for("a"), mail_for("b")});
    const auto holder = at.client();
    begin_and_lock(*holder, job_with(at, "a"));
    holder->run("UPDATE inbox_steps SET started_at = 1 WHERE run_id = '"
                + at.column(job_with(at, "a"), "run_id")
                + "' AND kind = 'mailbox' AND name = 'mailbox'");
    holder->run("INSERT INTO inbox_jobs (queue, payload, unique_key) VALUES "
                "('jobs', '0', 'c')");
    CAF_CHECK_EQUAL(send_together(at, {mail_for("a"), mail_for("b"),
                                       mail_for("c"), mail_for("a")}),
                    "skipped stored skipped skipped");
    at.start(add_up);
    for (const auto* key : {"a", "a", "c", "b"})
      insert_mail(at, key);
    CAF_CHECK(sums_to(at, "b", 3));
    holder->run("COMMIT");
    CAF_CHECK(sums_to(at, "a", 3) && sums_to(at, "c", 1));
  });
}

CAF_TEST(a brief wait for a lock leaves the transaction usable) {
  with_row_locks([](shop& at) {
    const auto job = at.add();
    const auto holder = at.client();
    begin_and_lock(*holder, job);
    const auto database = at.database();
    const auto link = database->connect();
    unbox(link->open());
    CAF_CHECK(!unbox(store::transact(*link, [&] {
      return store::lock_briefly({*link, database->speaks(), at.queue},
                                 {&job, 1});
    })));
  });
}

CAF_TEST(a workflow that is locked as it ends delays no other) {
  with_row_locks([](shop& at) {
    const auto holder = at.client();
    std::atomic<bool> is_locked{false};
    const stops_first guard{at};
    const auto locked = at.add("locked");
    at.start([&](text name, steps&) -> workflow<text> {
      if (name == "locked" && !is_locked) {
        begin_and_lock(*holder, locked);
        is_locked = true;
      }
      co_return name;
    });
    CAF_REQUIRE(eventually([&] { return is_locked.load(); }));
    for (int n = 0; n < 3; ++n)
      CAF_CHECK_EQUAL(at.await_end(at.add()), "x");
    holder->run("COMMIT");
    CAF_CHECK_EQUAL(at.await_end(locked), "locked");
  });
}

CAF_TEST(senders that never pause do not starve their receiver) {
  with_row_locks([](shop& at) {
    std::array<std::jthread, 2> senders;
    for (auto& sender : senders)
      sender = std::jthread{[&at](const std::stop_token& stop) {
        admin own{at.make_pool()};
        while (!stop.stop_requested())
          (void)own.signal(at.queue, mail_for("a"));
      }};
    CAF_REQUIRE(
      eventually([&] { return count_rows(at, "inbox_messages") > 20; }));
    at.start(add_up);
    CAF_CHECK(comes_to(at, "a", "payload <> '0'"));
  });
}

CAF_TEST(steps that send to each other do not deadlock) {
  run_in(cell::postgres_lease, send_to_each_other<postgres_db>);
  run_in(cell::mariadb_lease, send_to_each_other<mysql_db>);
}

CAF_TEST(a message in a transaction can notify) {
  run_in(cell::postgres_lease, [](shop& at) {
    const auto database = at.database();
    const auto listener = database->listen();
    unbox(listener->open(std::array{at.table}));
    pqxx::connection link{at.url()};
    pqxx::work work{link};
    unbox(
      send_message(work, at.helpers, by_key{"a"}, "add", 1, {.start = "0"}));
    unbox(send_message(work, at.jobs, by_key{"b"}, "add", 1,
                       {.start = "0", .notify = true}));
    work.commit();
    const auto heard = unbox(listener->wait(60s));
    CAF_REQUIRE_EQUAL(heard.size(), 1U);
    CAF_CHECK_EQUAL(heard[0].payload, "jobs");
  });
}
