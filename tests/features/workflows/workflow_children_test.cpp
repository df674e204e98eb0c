#define CAF_SUITE workflow_children
#include "inbox/commit/workflows/step_write.hpp"
#include "inbox/decisions/settle.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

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
      park->awaited = {
        .record = {.name = "after", .kind = step_kind::children}};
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

CAF_TEST(a child without a usable result fails its own entry only) {
  on_each_database([](shop& at) {
    const auto id = at.add();
    at.server->serve(
      at.helpers,
      [](const text& payload) {
        return payload == "none"
                 ? ack()
                 : ack_with(payload == "bad" ? "\xff" : payload);
      },
      shop::settings());
    at.start([&at](text, steps& s) -> workflow<text> {
      const std::vector<text> jobs{"1", "none", "words", "bad"};
      const auto numbers = co_await s.all<int>("int", at.helpers, jobs);
      const auto any = co_await s.all<nlohmann::json>("any", at.helpers, jobs);
      const auto texts = co_await s.all<text>("text", at.helpers, jobs);
      const auto ends = co_await s.all("void", at.helpers, jobs);
      text seen;
      for (std::size_t n = 0; n < jobs.size(); ++n)
        seen += {numbers[n] ? 'i' : '-', any[n] ? 'j' : '-',
                 texts[n] ? 't' : '-', ends[n] ? 'v' : '-', ' '};
      co_return seen;
    });
    CAF_CHECK_EQUAL(at.await_end(id), "ijtv -jtv --tv ---v ");
  });
}

CAF_TEST(a child that its parent holds back is refused or named by doctor) {
  on_each_database([](shop& at) {
    const auto ordered = unbox(
      at.jobs.to_subscription({.ordered_by_key = true}));
    const auto add = [&at](const subscription& queue, const char* child_key) {
      const child_jobs child{.queue = queue,
                             .jobs = {{.partition_key = child_key}}};
      return at.operators.enqueue_after(queue, {.partition_key = "ada"},
                                        {&child, 1});
    };
    unbox(add(ordered, "bob"));
    CAF_CHECK_EQUAL(stuck_waits(at.operators, ordered), "");
    check_has(refusal(add(ordered, "ada")).message(), "would never run");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 2);
    unbox(add(at.queue, "ada")); // This producer does not know of the order.
    check_has(stuck_waits(at.operators, ordered), "which has the same key");
    CAF_CHECK_EQUAL(stuck_waits(at.operators, at.queue), "");
  });
}
