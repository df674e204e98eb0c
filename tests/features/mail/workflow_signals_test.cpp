#define CAF_SUITE workflow_signals
#include <cppconn/driver.h>
#include <cppconn/statement.h>

#include "inbox/mysql/address.hpp"
#include "inbox/mysql/signal.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

template <class Db>
void signals_commit_with_a_step(shop& at) {
  const auto waiter = at.add("waits");
  bool fails = true;
  const stops_first guard{at};
  at.start([&](text payload, steps& s) -> workflow<text> {
    if (payload == "waits")
      co_return co_await s.signal<text>("it's");
    co_return co_await s.step("send", [&](transaction<Db>& lent) {
      const auto sent = send_signal(lent, at.jobs, waiter, "it's",
                                    "\xF0\x9F\x93\xA6'");
      if (std::exchange(fails, false))
        throw std::runtime_error{"undone"};
      return sent ? text{to_string(*sent)} : sent.error().to_string();
    });
  });
  at.await_steps(waiter, "it's:waiting");
  const auto sender = at.add("sends");
  check_has(at.await_end(sender), "undone");
  CAF_CHECK_EQUAL(at.steps_of(waiter), "it's:waiting");
  redrive(at, sender);
  CAF_CHECK_EQUAL(at.await_end(sender), "delivered");
  CAF_CHECK_EQUAL(at.await_end(waiter), "\xF0\x9F\x93\xA6'");
}

} // namespace

CAF_TEST(a signal commits or rolls back with the transaction of its sender) {
  run_in(cell::sqlite_lease, signals_commit_with_a_step<sqlite_db>);
  run_in(cell::postgres_lease, signals_commit_with_a_step<postgres_db>);
  run_in(cell::mariadb_lease, signals_commit_with_a_step<mysql_db>);
}

CAF_TEST(a timeout is recorded and a redrive resumes at the failed step) {
  on_each_database([](shop& at) {
    std::vector<text> keys;
    const stops_first guard{at};
    const auto id = at.add();
    at.start([&keys](text, steps& s) -> workflow<bool> {
      co_await s.step("first", [&] { keys.push_back(s.idempotency_key()); });
      const bool has_come = co_await s.signal("go", 1h);
      co_await s.step("flaky", [&] {
        keys.push_back(s.idempotency_key());
        if (keys.size() == 2)
          throw std::runtime_error{"no luck"};
      });
      co_await s.sleep("later", 1h);
      co_return has_come;
    });
    at.await_steps(id, "first:done go:waiting");
    at.ahead = 1h;
    check_has(at.await_end(id), "step \"flaky\" threw: no luck");
    CAF_CHECK(send(at, id, "go") == signal_result::too_late);
    redrive(at, id);
    at.await_steps(id, "first:done go:timed_out flaky:done later:waiting");
    at.ahead = 2h;
    CAF_CHECK_EQUAL(at.await_end(id), "false");
    CAF_REQUIRE_EQUAL(keys.size(), 3U);
    CAF_CHECK(keys[0] != keys[1]);
    CAF_CHECK(keys[1] == keys[2]);
  });
}

CAF_TEST(more workflows wait than there are workers and connections) {
  on_each_database([](shop& at) {
    std::vector<value> ids(40);
    std::ranges::generate(ids, [&at] { return at.add(); });
    at.start([](text, steps& s) -> workflow<bool> {
      co_return co_await s.signal("go", 1h);
    });
    for (const auto& id : ids) {
      at.await_steps(id, "go:waiting");
      const auto lease = at.column(id, "locked_until");
      CAF_CHECK(lease == "NULL" || lease.starts_with("1970-")); // on MySQL
    }
    CAF_CHECK(send(at, ids.back(), "go") == signal_result::delivered);
    CAF_CHECK_EQUAL(at.await_end(ids.back()), "true");
  });
}

CAF_TEST(a signal between the claim and the wait is not lost) {
  on_each_database([](shop& at) {
    const auto with_step = at.add("step");
    const auto without = at.add("none");
    at.start([&at](text payload, steps& s) -> workflow<int> {
      (void)send_signal(*at.server, at.jobs, value::copy_of(s.job().id()), "go",
                        7);
      if (payload == "step")
        co_await s.step("a", [] {});
      co_return co_await s.signal<int>("go");
    });
    CAF_CHECK_EQUAL(at.await_end(with_step), "7");
    CAF_CHECK_EQUAL(at.await_end(without), "7");
    CAF_CHECK_EQUAL(at.steps_of(without), "go:done");
  });
}

CAF_TEST(signals and cancellations may race with running workflows) {
  on_each_database([](shop& at) {
    at.start([](text, steps& s) -> workflow<int> {
      const int first = co_await s.signal<int>("first");
      co_await s.step("between", [] {});
      const int second = co_await s.signal<int>("second");
      co_return first + second;
    });
    const auto ids = unbox(
      at.jobs.enqueue_many(*at.server, std::vector<text>(40, "x")));
    for (const auto& id : ids)
      send(at, id, "first", 1);
    for (const auto& id : ids)
      send(at, id, "second", 2);
    unbox(at.operators.cancel(at.queue, {ids.begin() + 36, ids.end()}));
    for (std::size_t n = 0; n < ids.size(); ++n)
      if (const auto end = at.await_end(ids[n]); n < 36 || end != "cancelled")
        CAF_CHECK(end == "3");
  });
}

CAF_TEST(doctor names a wait for a signal that has lasted a week) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<> { co_await s.signal("go"); });
    at.await_steps(id, "go:waiting");
    CAF_CHECK_EQUAL(stuck_waits(at.operators, at.queue), "");
    at.db->run("UPDATE inbox_steps SET started_at = 0");
    check_has(stuck_waits(at.operators, at.queue), "for the signal \"go\"");
    at.db->run("DELETE FROM inbox_steps");
    check_has(stuck_waits(at.operators, at.queue), "it has no open wait");
  });
}

CAF_TEST(a signal reads past the snapshot of a MySQL transaction) {
  run_in(cell::mariadb_lease, [](shop& at) {
    const auto id = at.add();
    const auto server = unbox(mysql::read_address(at.url()));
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
                       + at.name_of("inbox_steps"));
    at.start([](text, steps& s) -> workflow<int> {
      co_return co_await s.signal<int>("go");
    });
    at.await_steps(id, "go:waiting");
    CAF_CHECK(unbox(send_signal(*own, at.jobs, id, "go", 7))
              == signal_result::delivered);
    own->commit();
    CAF_CHECK_EQUAL(at.await_end(id), "7");
  });
}
