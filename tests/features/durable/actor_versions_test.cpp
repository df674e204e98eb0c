#define CAF_SUITE actor_versions
#include "inbox/test/actor_fixture.hpp"

#include "../../../apps/demos/bank/bank_v2.hpp"
#include "inbox/durable/code_waits.hpp"
#include "inbox/store/control/processes.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Waits until the doctor says that actors wait for that reason.
void await_finding(workflow_shop& shop, const std::string& text) {
  CAF_CHECK(eventually([&] {
    return std::ranges::any_of(
      unbox(shop.operators.doctor(shop.queue)),
      [&text](const finding& one) { return bank::has(one.text, text); });
  }));
}

/// Has the name and the size of `bank::award`, and another field.
struct renamed_award {
  static constexpr std::string_view message_name = "award";
  int stars = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(renamed_award, stars)
};

struct starred_account : bank::account_v2 {
  using account_v2::on;
  int on(renamed_award message) { return points += message.stars; }
};

} // namespace

CAF_TEST(a new message waits for a process that knows it and keeps its place) {
  on_each_database([](workflow_shop& shop) {
    const bank::process old{shop, bank::code_of<bank::old_code>(shop)};
    const auto send_to = [&shop](int first, int last) {
      for (int key = first; key <= last; ++key) {
        bank::send(shop, std::to_string(key), bank::deposit{.cents = 1});
        bank::send(shop, std::to_string(key), bank::award{.points = 5});
        bank::send(shop, std::to_string(key), bank::deposit{.cents = 10});
      }
    };
    send_to(1, 20);
    bank::await_code_waits(shop, 20, "award");
    await_finding(shop, R"(20 actors, such as ")");
    CAF_CHECK_EQUAL(unbox(shop.operators.stats(shop.queue))
                      .mail.value_or(mail_counts{})
                      .for_other_code,
                    40U);
    CAF_CHECK(eventually([&] { return old.count_logged("other code") == 1; }));
    // The old process stays, and meets some of the later messages first.
    const bank::process next{shop, bank::code_of<bank::new_code>(shop)};
    send_to(21, 40);
    bank::await_jobs(
      shop, 40,
      R"(payload = '{"cents":11,"notes":"award at 1;","points":5}' OR )"
      R"(payload = '{"cents":11,"notes":"award at 1;"}')");
    CAF_CHECK(bank::set_aside(shop).empty());
  });
}

CAF_TEST(a process searches for waiting actors only when a heartbeat asks) {
  on_each_database([](workflow_shop& shop) {
    const auto source = shop.database();
    const auto link = source->connect();
    unbox(link->open());
    const store::executor tables{*link, source->speaks(), shop.queue};
    const auto marks = [&] {
      return unbox(store::read_code_wait_marks(tables));
    };
    std::optional<bank::process> old;
    old.emplace(shop, bank::code_of<bank::old_code>(shop));
    CAF_REQUIRE(eventually([&] { return marks().size() == 1; }));
    const auto before = marks();
    CAF_CHECK(!before.contains(""));
    bank::send(shop, "ada", bank::award{});
    bank::await_code_waits(shop, 1, "award");
    CAF_CHECK(eventually([&] { return marks() != before; }));
    old.reset();
    shop.db->run("DELETE FROM inbox_processes");

    const detail::actor_type type{
      detail::actor_behavior{.default_state = [] { return nlohmann::json{}; }}};
    const auto beat = [&](const std::string& id, const std::string& mark) {
      unbox(store::write_heartbeat(
        tables, {.id = id, .queues = {as_served(shop.queue)}}, {&mark, 1}));
    };
    const auto now = host_now();
    code_wait_waker waker{type, now};
    const auto finds_wait = [&] {
      shop.db->run("UPDATE inbox_jobs SET run_at = "
                   + shop.db->instant(now + 20s));
      const bool has_found = unbox(waker.wake(tables, now));
      while (waker.pause() < 1s)
        CAF_REQUIRE(!unbox(waker.wake(tables, now)));
      return has_found;
    };
    beat("own", type.code_wait_mark());
    beat("other", "@other 1");
    CAF_CHECK(finds_wait());
    CAF_CHECK(!finds_wait());
    beat("other", "@other 2");
    CAF_CHECK(finds_wait());
    CAF_CHECK(!finds_wait());
    beat("other", ""); // as 0.4.0 writes it
    CAF_CHECK(finds_wait());
    CAF_CHECK(finds_wait());
  });
}

CAF_TEST(messages that no code knows share one bounded wait) {
  on_each_database([](workflow_shop& shop) {
    const bank::process old{shop, bank::code_of<bank::old_code>(shop)};
    for (int count = 0; count < 3; ++count)
      bank::send_json(shop, "bob", R"({"award": {"points": 1}})");
    bank::send(shop, "ada", bank::deposit{.action = "misspell"});
    CAF_REQUIRE(bank::ask(shop, "ada", bank::deposit{}) == 0);
    bank::send(shop, "bob", bank::deposit{.cents = 7});
    bank::await_code_waits(shop, 1, "award");
    await_finding(shop, R"("bob" waits for a process with other code)");
    CAF_CHECK(bank::set_aside(shop).empty());
    shop.ahead = 5min;
    CAF_CHECK(bank::ask(shop, "bob", bank::deposit{}) == 7);
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 4U);
    CAF_CHECK(eventually(
      [&] { return bank::state_of(shop, "ada").notes == "bob failed;"; }));
    // A later one waits anew, since a deployment may have begun by now.
    bank::send(shop, "bob", bank::award{});
    bank::await_code_waits(shop, 1, "award");
  });
}

CAF_TEST(a message that does not decode waits only for running processes) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    const bank::process next{shop, bank::code_of<bank::new_code>(shop)};
    bank::send_json(shop, "ada", R"({"award": {"points": "many"}})");
    CAF_CHECK(bank::ask(shop, "ada", bank::award{.points = 1}) == 1);
    CAF_CHECK(bank::has(bank::set_aside(shop).at(0).reason, "cannot be read"));
    CAF_CHECK_EQUAL(next.count_logged("waits for a process"), 1);
  });
}

CAF_TEST(a state that cannot be read waits for the next deployment) {
  on_each_database([](workflow_shop& shop) {
    std::optional<bank::process> running;
    running.emplace(shop, bank::code_of<bank::old_code>(shop));
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 100}) == 100);
    running.emplace(shop, bank::code_of<bank::strict_code>(shop),
                    subscription_settings{.on_decode_failure = drop_it});
    bank::send(shop, "ada", bank::deposit{.cents = 1});
    bank::await_code_waits(shop, 1, "cannot be read");
    await_finding(shop, "its state cannot be read");
    // After a long wait, only the start of a process makes it due soon.
    const auto due = [&shop] {
      return shop.column(bank::id_of(shop, "ada"), "run_at");
    };
    const auto before = due();
    shop.ahead = 20min;
    CAF_REQUIRE(eventually([&] { return due() != before; }));
    running.reset();
    shop.ahead = 0s;
    // This code differs from the last only in `from_json`.
    running.emplace(shop, bank::code_of<bank::new_code>(shop));
    CAF_CHECK(
      eventually([&] { return bank::state_of(shop, "ada").cents == 101; }));
    CAF_CHECK(bank::set_aside(shop).empty());
  });
}

CAF_TEST(an unchanged state is not written and a dropped field is logged) {
  on_each_database([](workflow_shop& shop) {
    std::optional<bank::process> running;
    running.emplace(shop, bank::code_of<bank::new_code>(shop));
    for (const auto* key : {"ada", "bob"})
      CAF_CHECK(bank::ask(shop, key, bank::award{.points = 5}) == 5);
    running.reset();
    // One turn changes the state and changes it back.
    bank::send(shop, "ada", bank::deposit{.cents = 1});
    bank::send(shop, "ada", bank::deposit{.cents = -1});
    running.emplace(shop, bank::code_of<bank::old_code>(shop));
    for (const auto* key : {"ada", "bob"})
      CAF_CHECK(bank::ask(shop, key, bank::deposit{}) == 0);
    CAF_CHECK_EQUAL(bank::state_of(shop, "ada").points, 5);
    CAF_CHECK(
      !bank::ask(shop, "bob", bank::deposit{.cents = 1, .action = "refuse"}));
    CAF_CHECK_EQUAL(bank::state_of(shop, "bob").points, 5);
    for (const auto* key : {"ada", "bob"})
      CAF_CHECK(bank::ask(shop, key, bank::deposit{.cents = 1}) == 1);
    unbox(running->server.stop());
    CAF_CHECK_EQUAL(running->count_logged("/points"), 1);
    CAF_CHECK_EQUAL(running->count_logged("durable_options::version"), 1);
  });
}

CAF_TEST(older code leaves a state of a newer version alone) {
  on_each_database([](workflow_shop& shop) {
    const bank::process old{shop, bank::code_of<bank::old_code>(shop)};
    std::optional<bank::process> next;
    next.emplace(shop, bank::code_of<bank::new_code>(shop, {.version = 2}));
    CAF_CHECK(bank::ask(shop, "ada", bank::award{.points = 5}) == 5);
    for (int cents = 1; cents <= 5; ++cents)
      CAF_CHECK(bank::ask(shop, "ada", bank::deposit{.cents = 1}) == cents);
    CAF_CHECK_EQUAL(bank::state_of(shop, "ada").points, 5);
    next.reset();
    bank::send(shop, "ada", bank::deposit{.cents = 1});
    bank::await_code_waits(shop, 1, "version 2");
    CAF_CHECK(bank::ask(shop, "eve", bank::deposit{.cents = 1}) == 1);
    // A rollback for good: the old code, with a version as high.
    next.emplace(shop, bank::code_of<bank::old_code>(shop, {.version = 2}));
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}) == 6);
    unbox(next->server.stop());
    CAF_CHECK_EQUAL(next->count_logged("/points"), 1);
  });
}

CAF_TEST(a message that the last release was retrying keeps its place and key) {
  on_each_database([](workflow_shop& shop) {
    bank::send(shop, "ada", bank::deposit{.cents = 100, .action = "flaky"},
               "first");
    bank::send(shop, "ada", bank::award{.points = 1});
    // What 0.3.0 has stored after the second try.
    const auto record = [&shop](const std::string& values) {
      shop.db->run("INSERT INTO inbox_steps (run_id, started_at, state, kind, "
                   "name, position, result) SELECT run_id, 1, 'done', "
                   + values + " FROM inbox_messages WHERE ordinal = 1");
    };
    record("'message', 'next', 1, body");
    record("'message', 'next\tkey', 0, '\"first\"'");
    record("'step', 'try 1', 2, '1'");
    shop.db->run("UPDATE inbox_messages SET topic = '', body = 'open' WHERE "
                 "ordinal = 1");
    shop.db->run("UPDATE inbox_jobs SET attempts = 2");
    const bank::process next{shop, bank::code_of<bank::new_code>(shop)};
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}, "first") == 100);
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}) == 100);
    CAF_CHECK_EQUAL(bank::state_of(shop, "ada").notes, "award at 100;");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_steps"), 3);
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_messages"), 0);
  });
}

CAF_TEST(the account of the manual takes a new field as it stands) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    std::optional<bank::process> running;
    running.emplace(shop, accounts);
    unbox(accounts.ask(shop.operators, "ada", deposit{100}, 2min));
    running.emplace(shop, accounts_v2);
    CAF_CHECK(accounts_v2.ask(shop.operators, "ada", earn{5}, 2min) == 5);
    CAF_CHECK_EQUAL(unbox(accounts_v2.state(shop.operators, "ada")).cents, 100);
  });
}

CAF_TEST(a message with a renamed field finds the process that can read it) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    using starred = durable<starred_account, bank::deposit, renamed_award>;
    const bank::process old{shop, bank::code_of<bank::new_code>(shop)};
    const bank::process next{
      shop, bank::code_of<starred>(shop), {.poll_interval = 1h}};
    for (int key = 0; key < 10; ++key) {
      bank::send_json(shop, std::to_string(key), R"({"award": {"x": 1}})");
      unbox(bank::code_of<starred>(shop).send(
        shop.operators, std::to_string(key), renamed_award{.stars = 5}));
    }
    bank::await_jobs(shop, 10, R"(payload LIKE '%"points":5%')");
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 10U);
  });
}

CAF_TEST(a first state that cannot be read is not replaced by an empty one) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    for (const auto* key : {"ada", "bob"})
      unbox(shop.jobs.enqueue(shop.operators,
                              key[0] == 'a' ? R"({"cents": 100})" : "a typo",
                              {.unique_key = std::string{"jobs/"} + key}));
    const bank::process old{shop, bank::code_of<bank::old_code>(shop)};
    bank::send(shop, "ada", bank::deposit{.cents = 1});
    CAF_CHECK(bank::ask(shop, "bob", bank::deposit{.cents = 1}) == 1);
    bank::await_code_waits(shop, 1, "cannot be read");
    const bank::process next{shop, bank::code_of<bank::new_code>(shop)};
    CAF_CHECK(bank::ask(shop, "ada", bank::deposit{}) == 101);
  });
}
