#define CAF_SUITE workflow_cancel
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

cancel_state cancel_job(shop& at, const value& id,
                        const cancel_options& options = {.wait = 2min}) {
  return unbox(at.operators.cancel(at.queue, {id}, options)).at(0);
}

bool await_flag(const std::atomic<bool>& flag) {
  return eventually([&] { return flag.load(); });
}

workflow<> undo_at_cancel(workflow<> work, steps& s,
                          cancel_at points = cancel_at::waits) {
  co_await s.handle_cancel(points);
  try {
    co_await std::move(work);
    co_return;
  } catch (const workflow_cancelled&) { // NOLINT(bugprone-empty-catch)
    // The clean-up follows, since a catch block cannot co_await.
  }
  co_await s.step("undo", [&] {
    if (s.stopping().stop_requested())
      throw std::runtime_error{"the clean-up was stopped"};
  });
}

workflow<> wait_and_ship(text how, steps& s) {
  if (how == "signal")
    co_await s.signal("paid");
  else if (how == "any")
    co_await s.any("decision", "paid", "refused");
  else
    co_await s.receive("next", "paid");
  co_await s.step("ship", [] {});
}

workflow<> pack_and_ship(std::function<void(steps&)> pack, steps& s) {
  co_await s.step("pack", [&] { pack(s); });
  co_await s.step("ship", [] {});
}

/// @returns the job that has the key "ada".
value mail_ada(shop& at, const text& topic, const text& body,
               std::optional<text> key = {}) {
  unbox(send_message(at.operators, at.jobs, by_key{"ada"}, topic, body,
                     {.message_key = std::move(key), .start = "1"}));
  return std::int64_t{at.db->count("SELECT max(id) FROM inbox_jobs")};
}

workflow<outcome> end_on_request(text, steps& s) {
  const auto how = co_await s.receive<text>("next", "end");
  if (how == "throw")
    throw std::runtime_error{"closed"};
  co_return drop(how);
}

struct counter_state {
  int count = 0;
};

void from_json(const nlohmann::json& stored, counter_state& state) {
  stored.get_to(state.count);
}

workflow<> restart_with_message(steps& s) {
  const auto next = co_await s.receive<text>("next", "state");
  co_await s.restart(next);
}

template <class State>
workflow<> become_message(const State&, steps& s) {
  return restart_with_message(s);
}

} // namespace

CAF_TEST(nothing that arrives after a cancel hides it) {
  on_each_database([](shop& at) {
    const auto saga = [](text how, steps& s) {
      return undo_at_cancel(wait_and_ship(std::move(how), s), s);
    };
    const std::vector ids{at.add("signal"), at.add("any"), at.add("message")};
    at.start(saga);
    for (const auto& id : ids)
      CAF_REQUIRE(eventually(
        [&] { return at.steps_of(id).find("waiting") != text::npos; }));
    at.restart();
    for (const auto& id : ids) {
      CAF_CHECK(cancel_job(at, id) == cancel_state::cleaning_up);
      send(at, id, "paid");
      unbox(send_message(at.operators, at.jobs, id, "paid", 1));
    }
    at.start(saga);
    for (const auto& id : ids) {
      CAF_CHECK_EQUAL(at.await_end(id), "cancelled");
      check_has(at.steps_of(id), "undo:done");
    }
  });
}

CAF_TEST(a cancel reports that a saga without a further wait has finished) {
  on_each_database([](shop& at) {
    std::atomic<bool> has_begun = false;
    std::atomic<bool> may_end = false;
    const auto pack = [&](steps&) {
      has_begun = true;
      await_flag(may_end);
    };
    const stops_first guard{at};
    const auto id = at.add();
    at.start([&](text, steps& s) {
      return undo_at_cancel(pack_and_ship(pack, s), s);
    });
    CAF_REQUIRE(await_flag(has_begun));
    CAF_CHECK(cancel_job(at, id, {.wait = 0s}) == cancel_state::requested);
    const cancel_options options{.wait = 2min,
                                 .progress = [&](auto) { may_end = true; }};
    CAF_CHECK(cancel_job(at, id, options) == cancel_state::too_late);
    CAF_CHECK_EQUAL(at.column(id, "status"), "done");
  });
}

CAF_TEST(a saga can have its running step stopped and begins no other) {
  on_each_database([](shop& at) {
    std::atomic<int> begun = 0;
    std::atomic<int> stopped = 0;
    const auto pack = [&](steps& s) {
      ++begun;
      if (eventually([&] { return s.stopping().stop_requested(); }))
        ++stopped;
      if (s.job().id().as_integer() == 2)
        throw std::runtime_error{"stopped"};
    };
    const stops_first guard{at};
    const std::vector ids{at.add("returns"), at.add("throws")};
    at.start([&](text, steps& s) {
      return undo_at_cancel(pack_and_ship(pack, s), s,
                            cancel_at::waits_and_steps);
    });
    CAF_REQUIRE(eventually([&] { return begun == 2; }));
    for (const auto state :
         unbox(at.operators.cancel(at.queue, ids, {.wait = 2min})))
      CAF_CHECK(state == cancel_state::cancelled
                || state == cancel_state::cleaning_up);
    at.await_steps(ids[0], "cancel:cancelled pack:done undo:done");
    at.await_steps(ids[1], "cancel:cancelled undo:done");
    CAF_CHECK_EQUAL(stopped.load(), 2);
  });
}

CAF_TEST(a cancel does not end a wait that came before handle_cancel) {
  run_in(cell::sqlite_lease, [](shop& at) {
    const auto id = at.add();
    send(at, id, "approved");
    const auto pack = [&at, id](steps&) {
      (void)admin{at.make_pool()}.cancel(at.queue, {id}, {.wait = 0s});
      throw std::runtime_error{"broken"};
    };
    const stops_first guard{at};
    at.start([&](text, steps& s) -> workflow<> {
      co_await s.signal("approved");
      auto saga = undo_at_cancel(pack_and_ship(pack, s), s,
                                 cancel_at::waits_and_steps);
      co_await std::move(saga);
    });
    CAF_CHECK_EQUAL(at.await_end(id), "cancelled");
    check_has(at.steps_of(id), "undo:done");
  });
}

CAF_TEST(a cleanup begins after the children and reads their outcomes) {
  on_each_database([](shop& at) {
    std::atomic<bool> has_begun = false;
    std::atomic<bool> may_end = false;
    std::atomic<int> runs = 0;
    const stops_first guard{at};
    const auto id = at.add();
    const auto book = [&](const text& part) {
      if (part == "later")
        return snooze(1h);
      has_begun = true;
      await_flag(may_end);
      return ack_with(part);
    };
    at.server->serve(at.helpers, book, shop::settings());
    at.start([&](text, steps& s) -> workflow<> {
      ++runs;
      const std::vector<text> parts{"later", "slow"};
      co_await s.handle_cancel();
      try {
        (void)co_await s.all<text>("parts", at.helpers, parts);
      } catch (const workflow_cancelled&) { // NOLINT(bugprone-empty-catch)
        // The clean-up follows, since a catch block cannot co_await.
      }
      co_await s.step("begin", [] {});
      const auto booked = co_await s.outcomes<text>("parts");
      for (const auto& part : booked)
        co_await s.step(part.value_or("none"), [] {});
    });
    CAF_REQUIRE(await_flag(has_begun));
    at.await_steps(id, "cancel:done parts:waiting");
    CAF_CHECK(cancel_job(at, id, {.wait = 0s}) == cancel_state::in_work);
    CAF_REQUIRE(eventually([&] { return runs > 1; }));
    at.await_steps(id, "cancel:cancelled parts:waiting");
    cancel_job(at, id,
               {.wait = 2min, .progress = [&](auto) { may_end = true; }});
    CAF_CHECK_EQUAL(at.await_end(id), "cancelled");
    check_has(at.steps_of(id), "begin:done none:done slow:done");
  });
}

CAF_TEST(a cancelled actor has no successor and fails its requests) {
  on_each_database([](shop& at) {
    std::atomic<bool> has_begun = false;
    const auto pack = [&](steps& s) {
      has_begun = true;
      (void)eventually([&] { return s.stopping().stop_requested(); });
    };
    const stops_first guard{at};
    for (const text when : {"waiting", "running"}) {
      mail_ada(at, "orders", "a");
      const auto id = mail_ada(at, "orders", "b", when);
      if (when == "running") {
        at.start([&](text, steps& s) { return pack_and_ship(pack, s); });
        CAF_REQUIRE(await_flag(has_begun));
      }
      cancel_report report;
      cancel_job(at, id,
                 {.wait = 2min, .report = [&](auto& job) { report = job; }});
      CAF_CHECK_EQUAL(report.unread_messages, 2U);
      CAF_CHECK(!report.has_completed);
    }
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 2);
    CAF_CHECK_EQUAL(
      count_rows(at, "inbox_replies WHERE error LIKE '%cancelled'"), 2);
  });
}

CAF_TEST(a successor takes unread requests but no open ones) {
  on_each_database([](shop& at) {
    mail_ada(at, "orders", "a", "open");
    at.db->run("UPDATE inbox_messages SET topic = '', body = 'open'");
    mail_ada(at, "orders", "b", "unread");
    const auto id = mail_ada(at, "end", "drop");
    at.start(end_on_request);
    at.await_end(id);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 2);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_replies"), 1);
    CAF_CHECK_EQUAL(count_rows(at, "inbox_replies WHERE request_key = 'open'"),
                    1);
  });
}

CAF_TEST(a dropped actor counts its unread mail) {
  on_each_database([](shop& at) {
    mail_ada(at, "orders", "a", "unread");
    const auto id = mail_ada(at, "end", "throw");
    auto settings = shop::settings();
    settings.on_failure = drop_it;
    at.server->serve(at.jobs, end_on_request, settings);
    unbox(at.server->start());
    check_has(at.await_end(id), "closed; unread messages: 1");
    CAF_CHECK_EQUAL(count_rows(at, "inbox_jobs"), 1);
  });
}

CAF_TEST(a state that cannot be read or stored replaces no good one) {
  static constexpr auto check = [](shop& at, workflow_handler actor,
                                   const text& bad) {
    mail_ada(at, "state", "2");
    const auto id = mail_ada(at, "state", bad);
    at.start(std::move(actor));
    check_has(at.await_end(id), "the state of the restart was not stored");
    CAF_CHECK_EQUAL(at.column(id, "payload"), "2");
  };
  on_each_database(
    [](shop& at) { check(at, become_message<counter_state>, "null"); });
  run_in(cell::postgres_lease,
         [](shop& at) { check(at, become_message<text>, text(1, '\0')); });
}

CAF_TEST(a state that the database refuses makes a dead letter) {
  run_in(cell::postgres_lease, [](shop& at) {
    at.db->run("ALTER TABLE inbox_jobs ADD CHECK (payload <> 'bad')");
    const auto id = mail_ada(at, "state", "bad");
    auto settings = shop::settings();
    settings.lease = 1s;
    at.server->serve(at.jobs, become_message<text>, settings);
    unbox(at.server->start());
    at.await_end(id);
    CAF_CHECK_EQUAL(at.column(id, "status"), "failed");
    CAF_CHECK_EQUAL(at.column(id, "payload"), "1");
  });
}
