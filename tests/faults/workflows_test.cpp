#define CAF_SUITE workflows
#include "inbox/decisions/settle.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/workflow/replay.hpp"
#include "inbox/workflow/step_write.hpp"
#include "workflow_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using text = std::string;
using shop = workflow_shop;

void check_has(const text& whole, std::string_view part) {
  if (whole.find(part) == text::npos)
    CAF_ERROR('"' << whole << "\" lacks \"" << part << '"');
  else
    CAF_CHECK(!whole.empty());
}

void redrive(shop& at, const value& id) {
  CAF_CHECK_EQUAL(unbox(at.operators.redrive(at.queue, {.ids = {id}})).rows,
                  1U);
}

signal_result send(shop& at, const value& id, text name, int data = 0) {
  return unbox(send_signal(at.operators, at.jobs, id, std::move(name), data));
}

/// Creates the table `flows`, which deletes finished jobs.
subscription create_deleting_queue(shop& at) {
  auto spec = standard_spec(unbox(table_name::parse(at.name_of("flows"))));
  spec.status_values = {};
  spec.attempts_from = 1;
  std::erase_if(spec.columns, [](const table_column& column) {
    using enum column_role;
    return column.role != id && column.role != payload
           && column.role != retry_after && column.role != locked_until
           && column.role != run_id && column.role != attempt
           && column.role != parent;
  });
  subscription flows{.name = "flows",
                     .description = unbox(table::make(spec)),
                     .settings = {.poll_interval = 10ms}};
  unbox(at.operators.create_tables(flows));
  return flows;
}

std::int64_t count_rows(shop& at, const text& table) {
  return at.db->count("SELECT count(*) FROM " + table);
}

/// What `doctor` reports about waits.
text stuck_waits(admin& operators, const subscription& queue) {
  text all;
  for (const auto& found : unbox(operators.doctor(queue)))
    all += found.check == "waits" ? found.text : "";
  return all;
}

/// Ends when its owner does, so that handlers may use the test's variables.
struct stops_first {
  shop& at;
  ~stops_first() { at.server.reset(); }
};

} // namespace

CAF_TEST(another process with reordered steps resumes a sleeping workflow) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<> {
      co_await s.step("a", [] { return 1; });
      co_await s.step("b", [] { return text{"\xF0\x9F\x93\xA6"}; });
      co_await s.sleep("nap", 1h);
    });
    at.await_steps(id, "a:done b:done nap:waiting");
    CAF_CHECK_EQUAL(at.column(id, "attempts"), "0");
    at.restart();
    at.start([](text, steps& s) -> workflow<text> {
      const auto b = co_await s.step("b", [] { return text{"again"}; });
      const int a = co_await s.step("a", [] { return 2; });
      co_await s.sleep("nap", 100h);
      co_return b + std::to_string(a);
    });
    at.ahead = 1h;
    CAF_CHECK_EQUAL(at.await_end(id), "\xF0\x9F\x93\xA6"
                                      "1");
    CAF_CHECK_EQUAL(at.steps_of(id), "a:done b:done nap:done");
  });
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

CAF_TEST(one thread starts another workflow while a checkpoint commits) {
  on_each_database([](shop& at) {
    int started = 0;
    const stops_first guard{at};
    const auto first = at.add();
    at.add();
    auto settings = shop::settings();
    settings.workers = 1;
    const auto body = [&started](text, steps& s) -> workflow<int> {
      ++started;
      int step = 0;
      while (started < 2) // The other workflow changes it.
        co_await s.step(std::to_string(step++), [] {});
      co_return started;
    };
    unbox(at.server->serve(at.jobs, body, settings).start());
    CAF_CHECK_EQUAL(at.await_end(first), "2");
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

namespace {

template <class Db>
void late_holders_write_nothing(shop& at) {
  const auto plain = at.add("plain");
  const auto transactional = at.add("transactional");
  at.start([&at](text payload, steps& s) -> workflow<> {
    at.steal(s.job());
    if (payload == "plain")
      co_await s.step("late", [] {});
    co_await s.step("late write", [&](transaction<Db>& lent) {
      (void)at.helpers.enqueue(lent, "written");
    });
  });
  CAF_REQUIRE(eventually([&] {
    const auto now = at.server->snapshot().queues.front();
    return now.claimed == 2 && now.lost == 2;
  }));
  CAF_CHECK_EQUAL(at.steps_of(plain) + at.steps_of(transactional), "");
  CAF_CHECK_EQUAL(at.db->count("SELECT count(*) FROM inbox_jobs"), 2);
}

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

CAF_TEST(a checkpoint is refused once another process holds the job) {
  run_in(cell::sqlite_lease, late_holders_write_nothing<sqlite_db>);
  run_in(cell::postgres_lease, late_holders_write_nothing<postgres_db>);
  run_in(cell::mariadb_lease, late_holders_write_nothing<mysql_db>);
}

CAF_TEST(a signal commits or rolls back with the transaction of its sender) {
  run_in(cell::sqlite_lease, signals_commit_with_a_step<sqlite_db>);
  run_in(cell::postgres_lease, signals_commit_with_a_step<postgres_db>);
  run_in(cell::mariadb_lease, signals_commit_with_a_step<mysql_db>);
}

namespace {

/// Counts the leaves of a tree whose nodes add their children as they run.
workflow<int> count_leaves(const job_queue<text>& jobs, text depth, steps& s) {
  const std::vector<text> below(2, depth.substr(1));
  const auto children = co_await s.all<int>("below", jobs, below);
  co_return children[0].value_or(-100) + children[1].value_or(-100);
}

} // namespace

CAF_TEST(a parent resumes only after the descendants that its children add) {
  on_each_database([](shop& at) {
    const auto root = at.add("***");
    at.start([&at](text depth, steps& s) -> workflow<int> {
      if (depth.empty())
        co_return 1;
      co_return co_await count_leaves(at.jobs, depth, s);
    });
    CAF_CHECK_EQUAL(at.await_end(root), "8");
    CAF_CHECK_EQUAL(at.db->count("SELECT count(*) FROM inbox_jobs"), 15);
  });
}

CAF_TEST(a value that no longer decodes keeps its job until it is fixed) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<> {
      co_await s.step("a", [] { return 1; });
      co_await s.signal<text>("go");
    });
    send(at, id, "go", 5);
    check_has(at.await_end(id), "the value of signal \"go\" does not decode");
    CAF_CHECK_EQUAL(at.column(id, "status"), "failed");
    CAF_CHECK(send_signal(at.operators, at.jobs, id, "go", "five")
              == signal_result::stored);
    at.restart();
    at.start([](text, steps& s) -> workflow<> {
      co_await s.step("a", [] { return text{}; });
    });
    redrive(at, id);
    check_has(at.await_end(id), "the value of step \"a\" does not decode");
    at.restart();
    at.start([](text, steps& s) -> workflow<text> {
      co_return co_await s.signal<text>("go");
    });
    redrive(at, id);
    CAF_CHECK_EQUAL(at.await_end(id), "five");
  });
}

CAF_TEST(mistakes are named and neither they nor a wait can be caught) {
  run_in(cell::sqlite_lease, [](shop& at) {
    at.start([](text payload, steps& s) -> workflow<text> {
      try {
        co_await s.step(payload, [&] {
          return text(payload == "large" ? max_step_value_size : 1, 'x');
        });
        co_await s.sleep("nap", 1h);
      } catch (...) {
        co_return "caught";
      }
      co_return "woke up";
    });
    check_has(at.await_end(at.add("nap")), "uses the name \"nap\" twice");
    check_has(at.await_end(at.add("a\nb")), "is not a valid name");
    check_has(at.await_end(at.add("large")), "the limit is 1048576");
    const auto id = at.add("fine");
    at.await_steps(id, "fine:done nap:waiting");
    CAF_CHECK_EQUAL(at.column(id, "status"), "pending");
    const text large(max_step_value_size, 'x');
    CAF_CHECK_EQUAL(
      refusal(send_signal(at.operators, at.jobs, id, "go", large)).code(),
      errc::too_large);
    CAF_CHECK_EQUAL(
      refusal(send_signal(at.operators, at.helpers, id, "go")).code(),
      errc::no_such_job);
  });
}

CAF_TEST(steps move with their job and are deleted with it) {
  on_each_database([](shop& at) {
    const auto body = [](text, steps& s) -> workflow<text> {
      const auto queue = co_await s.step(
        "where", [&] { return id_text(s.job().group()); });
      co_await s.signal("go");
      co_return queue;
    };
    const auto id = at.add();
    at.start(body);
    at.await_steps(id, "where:done go:waiting");
    at.restart();
    const auto other = unbox(at.helpers.to_subscription());
    unbox(at.operators.move(at.queue, other));
    unbox(send_signal(at.operators, at.helpers, id, "go"));
    unbox(at.server->serve(at.helpers, body, shop::settings()).start());
    CAF_CHECK_EQUAL(at.await_end(id), "jobs");
    CAF_CHECK_EQUAL(at.db->count("SELECT count(*) FROM inbox_steps"), 2);
    unbox(at.operators.prune(other, {}));
    CAF_CHECK_EQUAL(at.db->count("SELECT count(*) FROM inbox_steps"), 0);
  });
}

CAF_TEST(a table that deletes finished jobs deletes their steps) {
  on_each_database([](shop& at) {
    const auto flows = create_deleting_queue(at);
    at.server->serve(flows, [](text payload, steps& s) -> workflow<> {
      co_await s.step("a", [] {});
      if (payload == "sleeps")
        co_await s.sleep("nap", 0s);
    });
    unbox(at.server->start());
    unbox(at.server->enqueue("flows", {.payload = "sleeps"}));
    unbox(at.server->enqueue("flows", {.payload = "runs through"}));
    CAF_CHECK(eventually(
      [&] { return at.db->count("SELECT count(*) FROM flows") == 0; }));
    CAF_CHECK_EQUAL(at.db->count("SELECT count(*) FROM inbox_steps"), 0);
  });
}

CAF_TEST(the last child of a deleted parent deletes the records of children) {
  on_each_database([](shop& at) {
    const auto flows = create_deleting_queue(at);
    const auto children = unbox(at.helpers.as_children({"a", "b"}));
    const auto add_parent = [&] {
      return unbox(at.operators.enqueue_after(flows, {}, {&children, 1}));
    };
    unbox(at.operators.cancel(flows, {add_parent()}));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs WHERE status = 'discarded'"), 2);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_fan_outs"), 0);
    add_parent();
    at.db->run("UPDATE flows SET run_at = " + at.db->instant(host_now() - 1h));
    at.server->serve(flows, adapt([](const text&) { return drop("no use"); }));
    unbox(at.server->start());
    CAF_REQUIRE(eventually([&] { return count_rows(at, "flows") == 0; }));
    at.restart();
    at.server->serve(
      at.helpers, [](const text&) {}, shop::settings());
    unbox(at.server->start());
    CAF_REQUIRE(eventually(
      [&] { return count_rows(at, "inbox_jobs WHERE status = 'done'") == 2; }));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_fan_outs"), 0);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_children"), 0);
  });
}

CAF_TEST(a parent in a table of dead letters keeps the records of children) {
  on_each_database([](shop& at) {
    auto flows = create_deleting_queue(at);
    flows.settings.max_attempts = 1;
    flows.settings.dead_letter = at.name_of("dead_flows");
    unbox(at.operators.create_tables(flows));
    const auto body = [&at](text, steps& s) -> workflow<> {
      const std::vector<text> one{"x"};
      co_await s.all("help", at.helpers, one);
    };
    unbox(at.server->serve(flows, body).start());
    unbox(at.server->enqueue("flows", {.payload = "x"}));
    CAF_REQUIRE(eventually([&] { return count_rows(at, "inbox_jobs") == 1; }));
    at.restart();
    at.db->run("UPDATE flows SET run_at = " + at.db->instant(host_now() - 1h));
    at.server->serve(flows, adapt([](const text&) { return retry("boom"); }));
    unbox(at.server->start());
    CAF_REQUIRE(eventually([&] { return count_rows(at, "dead_flows") == 1; }));
    at.restart();
    unbox(at.operators.cancel(unbox(at.helpers.to_subscription()), {1}));
    CAF_REQUIRE_EQUAL(count_rows(at, "inbox_children"), 1);
    unbox(at.operators.redrive(flows));
    unbox(at.server->serve(flows, body).start());
    CAF_REQUIRE(eventually([&] { return count_rows(at, "flows") == 0; }));
    CAF_CHECK_EQUAL(count_rows(at, "dead_flows"), 0);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_children"), 0);
  });
}

CAF_TEST(cancelling a waiting workflow cancels its children) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([&at](text, steps& s) -> workflow<> {
      const std::vector<text> two{"x", "y"};
      co_await s.all("help", at.helpers, two);
    });
    at.await_steps(id, "help:waiting");
    unbox(at.operators.cancel(at.queue, {id}));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs WHERE status = 'discarded'"), 3);
  });
}

CAF_TEST(a parent that parks in the transaction of its last child is due) {
  on_each_database([](shop& at) {
    const auto database = at.database();
    const auto link = database->connect();
    unbox(link->open());
    trip empty;
    empty.statements = unbox(database->speaks().build(at.queue));
    unbox(link->prepare(empty.statements));
    const auto claim = [&](delivery_number number) {
      auto request = empty;
      request.claim = claim_order{};
      const auto claimed = unbox(*link->run(request, host_now() + 1s).claim);
      CAF_REQUIRE_EQUAL(claimed.rows->size(), 1U);
      return unbox(delivery::from_row(empty.statements, claimed, 0, number));
    };
    for (const bool is_parent_first : {true, false}) {
      const auto id = unbox(
        at.jobs.enqueue_after(at.operators, "", {at.jobs.as_children({"x"})}));
      const auto child = claim(1);
      at.db->run("UPDATE inbox_jobs SET run_at = created_at");
      const auto parent = claim(2);
      const auto park = std::make_shared<step_write>();
      park->run_id = at.column(id, "run_id");
      park->awaited = {.name = "after", .kind = step_kind::children};
      auto request = empty;
      request.settlements = {settle(parent, snooze(max_delay)).end,
                             settle(child, ack()).end};
      add_write(request.settlements.front(), park);
      if (!is_parent_first)
        std::ranges::reverse(request.settlements);
      for (const auto& end : link->run(request, host_now() - 1s).settlements)
        CAF_CHECK(end.went == settled::how::done);
      CAF_CHECK(unbox(at.operators.has_work(at.queue)));
      at.db->run("DELETE FROM inbox_jobs");
    }
  });
}

CAF_TEST(a layer that calls a workflow again repeats no recorded step) {
  on_each_database([](shop& at) {
    int runs = 0;
    const stops_first guard{at};
    at.server->layer(handler_layer{
      [](const delivery& job, context& about, const handler& next) {
        (void)next(job, about);
        return next(job, about);
      }});
    const auto with_step = at.add("step");
    const auto without = at.add("none");
    at.start([&runs](text payload, steps& s) -> workflow<int> {
      if (payload == "step")
        co_await s.step("count", [&] { ++runs; });
      co_await s.sleep("nap", 1h);
      co_return co_await s.signal<int>("go");
    });
    at.await_steps(with_step, "count:done nap:waiting");
    at.await_steps(without, "nap:waiting");
    at.ahead = 1h;
    for (const auto& id : {with_step, without}) {
      send(at, id, "go", 7);
      CAF_CHECK_EQUAL(at.await_end(id), "7");
    }
    CAF_CHECK_EQUAL(runs, 1);
  });
}

CAF_TEST(doctor names a parent whose child was deleted by hand) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.start([](text, steps& s) -> workflow<> { co_await s.signal("old"); });
    at.await_steps(id, "old:waiting");
    at.restart();
    at.db->run("UPDATE inbox_jobs SET run_at = created_at");
    at.start([&at](text, steps& s) -> workflow<> {
      const std::vector<text> many(200, "x");
      co_await s.all("help", at.helpers, many);
    });
    at.await_steps(id, "old:waiting help:waiting");
    CAF_CHECK_EQUAL(stuck_waits(at.operators, at.queue), "");
    const auto last = unbox(at.operators.children(at.queue, id)).back().id;
    at.db->run("DELETE FROM inbox_jobs WHERE id = " + last);
    check_has(stuck_waits(at.operators, at.queue),
              "job 1 waits forever for job " + last + " of helpers");
  });
}

CAF_TEST(doctor checks children in other tables) {
  on_each_database([](shop& at) {
    const auto flows = create_deleting_queue(at);
    admin operators{pool{.to = at.database()}, {.queues = {flows}}};
    const child_jobs in_flows{.queue = flows, .jobs = {{.payload = "x"}}};
    unbox(operators.enqueue_after(at.queue, {}, {&in_flows, 1}));
    const auto standard = unbox(at.helpers.as_children({"x"}));
    unbox(operators.enqueue_after(flows, {}, {&standard, 1}));
    CAF_CHECK_EQUAL(stuck_waits(operators, at.queue), "");
    CAF_CHECK_EQUAL(stuck_waits(operators, flows), "");
    at.db->run("DELETE FROM flows WHERE id = 1");
    at.db->run("UPDATE inbox_jobs SET status = 'done' WHERE id = 2");
    check_has(stuck_waits(operators, at.queue), "forever for job 1 of flows");
    check_has(stuck_waits(operators, flows), "forever for job 2 of helpers");
    // Without its description, the table cannot be checked.
    CAF_CHECK_EQUAL(stuck_waits(at.operators, at.queue), "");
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

CAF_TEST(a service refuses workflows if the unique key replaces jobs) {
  run_in(cell::sqlite_lease, [](shop& at) {
    auto spec = standard_spec(unbox(table_name::parse("flows")));
    for (auto& column : spec.columns)
      column.replaces = column.role == column_role::unique_key;
    const subscription flows{
      .name = "flows", .description = unbox(table::make(spec)), .settings = {}};
    unbox(at.operators.create_tables(flows));
    at.server->serve(flows, [](text, steps&) -> workflow<> { co_return; });
    check_has(refusal(at.server->start()).to_string(), "remove replaces");
  });
}

CAF_TEST(the number of steps and the length of their names are limited) {
  replay run;
  const auto reach = [&run](const text& name) {
    return run.reach(step_kind::step, name, std::nullopt, {});
  };
  check_has(refusal(reach(text(201, 'x'))).message(), "200");
  unbox(reach(text(200, 'x')));
  for (int n = 1; n < 10'000; ++n)
    unbox(reach(std::to_string(n)));
  check_has(refusal(reach("last")).message(), "more than 10000 steps");
}

CAF_TEST(a service refuses workflows without the table of steps) {
  on_each_database([](shop& at) {
    at.db->run("DROP TABLE inbox_steps");
    at.server->serve(at.jobs, [](text, steps&) -> workflow<> { co_return; });
    check_has(refusal(at.server->start()).to_string(), "inbox_steps");
  });
}
