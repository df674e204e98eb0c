#define CAF_SUITE workflows
#include <future>

#include "inbox/commit/workflows/replay.hpp"
#include "inbox/mysql/transaction.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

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

} // namespace

CAF_TEST(a checkpoint is refused once another process holds the job) {
  run_in(cell::sqlite_lease, late_holders_write_nothing<sqlite_db>);
  run_in(cell::postgres_lease, late_holders_write_nothing<postgres_db>);
  run_in(cell::mariadb_lease, late_holders_write_nothing<mysql_db>);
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
    CAF_CHECK_EQUAL(count_rows(at, "inbox_steps JOIN inbox_jobs ON "
                                   "inbox_jobs.run_id = inbox_steps.run_id"),
                    2);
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
    CAF_CHECK_EQUAL(count_rows(at, "inbox_steps"), 0);
    CAF_CHECK_EQUAL(
      count_rows(at,
                 "inbox_steps JOIN flows ON flows.run_id = inbox_steps.run_id"),
      0);
  });
}

CAF_TEST(delete_when_done deletes children and steps with their workflow) {
  on_each_database([](shop& at) {
    auto settings = shop::settings();
    settings.delete_when_done = true;
    at.server->serve(
      at.helpers, [](const text& job) { return ack_with(job + "!"); },
      settings);
    std::promise<text> seen;
    const stops_first guard{at};
    const auto body = [&](text payload, steps& s) -> workflow<> {
      co_await s.step("a", [] {});
      if (payload == "dies")
        throw std::runtime_error{"no"};
      const std::vector<text> one{"child"};
      const auto children = co_await s.all<text>("children", at.helpers, one);
      seen.set_value(children.at(0).value_or("failed"));
    };
    unbox(at.server->serve(at.jobs, body, settings).start());
    const auto dead = at.add("dies");
    at.add();
    CAF_CHECK(eventually([&] {
      return at.db->count("SELECT count(*) FROM inbox_jobs WHERE status <> "
                          "'failed'")
             == 0;
    }));
    CAF_CHECK_EQUAL(seen.get_future().get(), "child!");
    CAF_CHECK_EQUAL(at.steps_of(dead), "a:done");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_steps"), 1);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_children"), 0);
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
