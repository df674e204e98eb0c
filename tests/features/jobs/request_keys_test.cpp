// A job with a request key is added once, by every way in.
#define CAF_SUITE request_keys
#include "inbox/test/workflow_fixture.hpp"

#include <future>

#include <cppconn/driver.h>
#include <cppconn/statement.h>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

std::int64_t job_count(const workflow_shop& shop) {
  return shop.db->count("SELECT count(*) FROM inbox_jobs");
}

template <class Target>
row_id add_keyed(const workflow_shop& shop, Target& target, const char* key) {
  return unbox(shop.jobs.enqueue(target, "x", {.request_key = key}));
}

} // namespace

CAF_TEST(a repeat gets the first job and its result after that has finished) {
  on_each_database([](workflow_shop& shop) {
    shop.server->serve(
      shop.jobs, [](const std::string& text) { return ack_with(text + "!"); },
      workflow_shop::settings());
    unbox(shop.server->start());
    const auto first = add_keyed(shop, shop.operators, "a");
    CAF_CHECK(first.is_new());
    CAF_CHECK_EQUAL(shop.await_end(first), "x!");
    for (const auto& again : {add_keyed(shop, shop.operators, "a"),
                              add_keyed(shop, *shop.server, "a")}) {
      CAF_CHECK(again == first && !again.is_new());
      CAF_CHECK_EQUAL(unbox(shop.jobs.wait(shop.operators, again, 1min)), "x!");
    }
    CAF_CHECK_EQUAL(job_count(shop), 1);
    CAF_CHECK(add_keyed(shop, *shop.server, "b").is_new());
    CAF_CHECK(
      unbox(shop.helpers.enqueue(shop.operators, "x", {.request_key = "a"}))
        .is_new());
  });
}

CAF_TEST(a repeat of many jobs gets each of their ids) {
  on_each_database([](workflow_shop& shop) {
    const std::vector<std::string> jobs(257, "x");
    const job_options options{.request_key = std::string(190, 'k')};
    const auto first = unbox(
      shop.jobs.enqueue_many(shop.operators, jobs, options));
    CAF_CHECK(unbox(shop.jobs.enqueue_many(shop.operators, jobs, options))
              == first);
    CAF_CHECK_EQUAL(job_count(shop), 257);
  });
}

CAF_TEST(a request key outlasts the unique key of its job) {
  on_each_database([](workflow_shop& shop) {
    const auto add = [&shop](const char* key) {
      return unbox(shop.jobs.enqueue(shop.operators, "x",
                                     {.unique_key = "u", .request_key = key}));
    };
    const auto first = add("a");
    CAF_CHECK(add("b") == first);
    shop.db->run("UPDATE inbox_jobs SET status = 'done', finished_at = run_at");
    CAF_CHECK(add("a") == first && add("b") == first);
    CAF_CHECK(add("c") != first);
  });
}

CAF_TEST(concurrent repeats add one job) {
  on_each_database([](workflow_shop& shop) {
    const auto add_all = [&shop] {
      admin producer{shop.make_pool()};
      for (int key = 0; key < 30; ++key)
        if (!shop.jobs.enqueue(producer, "x",
                               {.request_key = std::to_string(key)}))
          return false;
      return true;
    };
    std::array others{std::async(std::launch::async, add_all),
                      std::async(std::launch::async, add_all)};
    CAF_CHECK(add_all() && others[0].get() && others[1].get());
    CAF_CHECK_EQUAL(job_count(shop), 30);
  });
}

CAF_TEST(repeats and jobs without a key share the commit of a queue actor) {
  on_each_database([](workflow_shop& shop) {
    queue_host<> host;
    const auto queue = spawn_queue<receipt>(
      host.system, shop.make_pool(), job_queue<order>{"orders", shop.table});
    std::vector<std::function<expected<enqueued_job>()>> replies;
    for (int number = 0; number < 300; ++number) {
      job_options options;
      if (number % 50 != 49)
        options.request_key = std::to_string(number % 70);
      replies.emplace_back(host.send<enqueued_job>(
        queue, caf::put_atom_v, order{.number = number % 70}, options));
    }
    for (int number = 0; const auto& reply : replies)
      CAF_CHECK_EQUAL(shop.column(unbox(reply()).id, "payload"),
                      nlohmann::json(order{.number = number++ % 70}).dump());
    CAF_CHECK_EQUAL(job_count(shop), 70 + 6);
  });
}

CAF_TEST(a job that follows an ack keeps its request key) {
  on_each_database([](workflow_shop& shop) {
    const auto helpers = shop.helpers;
    shop.server->serve(
      shop.jobs,
      [helpers](const std::string&) {
        return ack().then(helpers, "x",
                          {.run_at = host_now(), .request_key = "a"});
      },
      workflow_shop::settings());
    unbox(shop.server->start());
    shop.await_end(shop.add());
    shop.await_end(shop.add());
    CAF_CHECK_EQUAL(job_count(shop), 3);
  });
}

CAF_TEST(a request key commits with a Postgres transaction) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    pqxx::connection link{shop.url()};
    {
      pqxx::work rolled_back{link};
      add_keyed(shop, rolled_back, "a");
    }
    pqxx::work work{link};
    const auto first = add_keyed(shop, work, "a");
    CAF_CHECK(first.is_new() && add_keyed(shop, work, "a") == first);
    work.commit();
    CAF_CHECK(add_keyed(shop, shop.operators, "a") == first);
  });
}

CAF_TEST(a request key commits with an SQLite transaction) {
  workflow_shop shop{cell::sqlite_lease};
  SQLite::Database link{shop.url().substr(shop.url().find(':') + 1),
                        SQLite::OPEN_READWRITE, 60'000};
  {
    const SQLite::Transaction rolled_back{link};
    add_keyed(shop, link, "a");
  }
  const auto first = add_keyed(shop, link, "a");
  CAF_CHECK(first.is_new() && add_keyed(shop, link, "a") == first);
}

CAF_TEST(a request key is read past the snapshot of a MySQL transaction) {
  run_in(cell::mariadb_lease, [](workflow_shop& shop) {
    const auto server = unbox(mysql::read_address(shop.url()));
    const std::unique_ptr<::sql::Connection> own{get_driver_instance()->connect(
      server.socket.empty()
        ? "tcp://" + server.host + ":" + std::to_string(server.port)
        : "unix://" + server.socket,
      server.user, server.password)};
    own->setTransactionIsolation(::sql::TRANSACTION_REPEATABLE_READ);
    own->setAutoCommit(false);
    const std::unique_ptr<::sql::Statement> statement{own->createStatement()};
    statement->execute("SET wait_timeout = 28800"
                       "/*M!101108 , innodb_snapshot_isolation = ON*/");
    statement->execute("SELECT count(*) INTO @seen FROM "
                       + shop.name_of("inbox_replies"));
    const auto first = add_keyed(shop, shop.operators, "a");
    CAF_CHECK(add_keyed(shop, *own, "a") == first);
    CAF_CHECK(add_keyed(shop, *own, "b").is_new());
    own->commit();
    CAF_CHECK_EQUAL(job_count(shop), 2);
  });
}

CAF_TEST(a service without workflows prunes the keys after a day) {
  workflow_shop shop{cell::sqlite_lease};
  add_keyed(shop, shop.operators, "old");
  shop.db->run(
    "UPDATE inbox_replies SET expires_at = expires_at - 86400000000");
  add_keyed(shop, shop.operators, "new");
  unbox(shop.server->serve(shop.helpers, [](const std::string&) {}).start());
  CAF_REQUIRE(eventually(
    [&] { return shop.db->count("SELECT count(*) FROM inbox_replies") == 1; }));
  CAF_CHECK(!add_keyed(shop, shop.operators, "new").is_new());
  CAF_CHECK(add_keyed(shop, shop.operators, "old").is_new());
}

CAF_TEST(what cannot check a request key refuses it) {
  workflow_shop shop{cell::sqlite_lease};
  const job_options keyed{.request_key = "a"};
  const auto check = [](const auto& result) {
    CAF_CHECK_NOT_EQUAL(refusal(result).message().find("request key"),
                        std::string::npos);
  };
  check(shop.jobs.insert_statement({.database = shop.make_pool()}, "x", keyed));
  check(shop.jobs.enqueue_after(shop.operators, "x", {}, keyed));
  check(shop.jobs.enqueue_after(shop.operators, "x",
                                {shop.helpers.as_children({"x"}, keyed)}));
  for (const auto& key :
       {std::string{}, std::string(191, 'k'), std::string{"\xff"},
        std::string{"a\n1"}, node_key(host_now() - 7min, "a")})
    CAF_CHECK(!shop.jobs.enqueue(shop.operators, "x", {.request_key = key}));
  CAF_CHECK_EQUAL(job_count(shop), 0);
  CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_replies"), 0);
}
