// An actor's own SQL, its queries and its end.
#define CAF_SUITE actor_life
#include "inbox/test/script_fixture.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::scripted;

namespace {

void erase_on_request(machine& /*state*/, const std::string& text,
                      effects& out) {
  if (text == "erase")
    out.erase();
}

std::int64_t count_actors(const workflow_shop& shop) {
  return shop.db->count("SELECT count(*) FROM inbox_jobs WHERE queue = 'jobs' "
                        "AND finished_at IS NULL");
}

} // namespace

CAF_TEST(a rejected statement fails its message alone and changes nothing) {
  on_each_database([](workflow_shop& shop) {
    shop.db->run("CREATE TABLE seats (name VARCHAR(40) PRIMARY KEY, holder "
                 "VARCHAR(40), price BIGINT)");
    for (const auto* seat : {"a", "it's ?", "a", "b"})
      scripted::send(shop, "ada", seat);
    scripted::send(shop, "bob", "c");
    const running service{
      shop, [&](machine&, const std::string& seat, effects& out) {
        out.enqueue(shop.helpers, seat);
        out.execute("/* ? */ insert INTO " + shop.name_of("seats")
                      + " VALUES (?, ?, ?); -- it's ?",
                    {seat, out.key(), 5});
        out.execute("UPDATE " + shop.name_of("seats")
                      + " SET price = price+? WHERE name = ? AND '?;' <> ''",
                    {2, seat});
        if (seat == "a" && out.key() == "cleo")
          out.erase();
      }};
    await_log(shop, "ada", "a;it's ?;b;");
    await_log(shop, "bob", "c;");
    CAF_CHECK_EQUAL(shop.db->count("SELECT sum(price) FROM seats"), 28);
    bank::await_jobs(shop, 4, "queue = 'helpers'");
    CAF_CHECK_EQUAL(bank::set_aside(shop).size(), 1U);
    CAF_MESSAGE("nor does its erase happen");
    scripted::ask(shop, "cleo", "d");
    CAF_CHECK(!machines_of(shop).ask(shop.operators, "cleo", poke{"a"}, 2min));
    CAF_CHECK_EQUAL(log_of(shop, "cleo"), "d;");
  });
}

CAF_TEST(a statement cannot end the transaction that it shares) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, [](machine&, const std::string& sql,
                                   effects& out) { out.execute(sql); }};
    for (const auto& [sql, advice] :
         {std::pair{"COMMIT", "takes an INSERT"},
          std::pair{"CREATE TABLE t (a INTEGER)", "takes an INSERT"},
          std::pair{"", "takes an INSERT"},
          std::pair{"SELECT 1; ROLLBACK", "one statement"},
          std::pair{"SELECT ?", "1 placeholders, and 0 values"},
          std::pair{"SELECT 'open", "rejected its commit"}})
      CAF_CHECK(bank::has(
        refusal(machines_of(shop).ask(shop.operators, "ada", poke{sql}, 2min))
          .message(),
        advice));
    CAF_CHECK_EQUAL(scripted::ask(shop, "ada", "SELECT 1"), "SELECT 1;");
  });
}

CAF_TEST(a query needs no service and writes nothing) {
  on_each_database([](workflow_shop& shop) {
    CAF_CHECK_EQUAL(log_of(shop, "typo"), "");
    for (const auto* table : {"inbox_jobs", "inbox_steps", "inbox_replies"})
      CAF_CHECK_EQUAL(
        shop.db->count(std::string{"SELECT count(*) FROM "} + table), 0);
    const running service{shop, erase_on_request};
    for (int count = 0; count < 20; ++count) {
      const auto reply = scripted::ask(shop, "ada", "x");
      CAF_CHECK(machines_of(shop).ask(*shop.server, "ada", peek{}, 2min)
                == reply);
    }
    CAF_MESSAGE("one that comes as mail leaves no actor either");
    unbox(machines_of(shop).send(shop.operators, "typo", peek{}));
    bank::await_jobs(shop, 1, "unique_key = 'jobs/typo' AND status = 'done'");
  });
}

CAF_TEST(a query of older code is answered by the newer code) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, erase_on_request, {.version = 2}};
    scripted::ask(shop, "ada", "x");
    CAF_CHECK_EQUAL(log_of(shop, "ada"), "x;");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_replies"), 2);
  });
}

CAF_TEST(an erased actor leaves no state and its mail goes to a new one) {
  on_each_database([](workflow_shop& shop) {
    const auto actors = machines_of(shop);
    for (const auto* text : {"secret", "erase", "a"})
      scripted::send(shop, "ada", text);
    for (const auto* text : {"secret", "erase"})
      scripted::send(shop, "bob", text);
    auto without_start = unbox(actors.to_message("bob", poke{"b"}));
    without_start.start.reset();
    unbox(send_signal(shop.operators, shop.queue, without_start));
    const running service{shop, erase_on_request};
    await_log(shop, "ada", "a;");
    await_log(shop, "bob", "b;");
    CAF_CHECK(actors.ask(shop.operators, "ada", poke{"erase"}, 2min, "end")
              == "a;erase;");
    CAF_CHECK(refusal(actors.state(shop.operators, "ada")).code()
              == errc::no_such_job);
    CAF_CHECK(actors.ask(shop.operators, "ada", poke{"erase"}, 2min, "end")
              == "a;erase;");
    CAF_CHECK_EQUAL(count_actors(shop), 1);
    bank::await_jobs(shop, 0, "payload LIKE '%secret%'");
  });
}

CAF_TEST(no actor starts beside a dead one after many have erased themselves) {
  on_each_database([](workflow_shop& shop) {
    const auto add_ended = [&shop](const std::string& key, int count,
                                   const std::string& status, duration age) {
      const auto row = "('jobs', 'jobs/" + key + "', '" + key + status + "', '"
                       + status + "', " + shop.db->instant(host_now() - age)
                       + ")";
      auto rows = row;
      for (int at = 1; at < count; ++at)
        rows.append(", ").append(row);
      shop.db->run("INSERT INTO inbox_jobs (queue, unique_key, run_id, status, "
                   "finished_at) VALUES "
                   + rows);
    };
    // None of the dead ones has a last error.
    add_ended("early", 100, "done", 5h);
    add_ended("early", 1, "failed", 4h);
    add_ended("erased", 1100, "done", 3h);
    add_ended("late", 100, "done", 2h);
    add_ended("late", 1, "failed", 1h);
    // The host that ended the job before the dead one has a fast clock.
    add_ended("skewed", 100, "done", 2h);
    add_ended("skewed", 1, "done", 1h - 2s);
    add_ended("skewed", 1, "failed", 1h);
    add_ended("replaced", 1, "failed", 2h);
    add_ended("replaced", 3, "done", 1h);
    const auto check_starts = [&shop](auto& sender) {
      for (const auto* key : {"early", "erased", "late", "skewed", "replaced"})
        unbox(machines_of(shop).send(sender, key, poke{"a"}));
      const auto started = shop.db->ask(
        "SELECT unique_key FROM inbox_jobs WHERE finished_at IS NULL");
      CAF_REQUIRE_EQUAL(started.size(), 1U);
      CAF_CHECK_EQUAL(started[0][0].value_or(""), "jobs/erased");
    };
    check_starts(shop.operators);
    shop.db->run("DELETE FROM inbox_jobs WHERE finished_at IS NULL");
    const running server{shop, erase_on_request};
    check_starts(*shop.server);
  });
}

CAF_TEST(delayed messages that wait behind an erase start no actor) {
  on_each_database([](workflow_shop& shop) {
    constexpr int delayed = 100; // more than one turn reads
    const running service{
      shop, [&](machine&, const std::string& text, effects& out) {
        for (int count = 0; text == "soon" && count < delayed; ++count)
          out.send_later(10s, ring{"late"});
        if (text != "erase")
          return;
        shop.ahead = 11s;
        const auto watcher = shop.client();
        eventually([&] {
          return watcher->count("SELECT count(*) FROM inbox_messages "
                                "WHERE body LIKE '%late%'")
                 == delayed;
        });
        out.erase();
      }};
    scripted::ask(shop, "ada", "soon");
    scripted::ask(shop, "ada", "erase");
    await_routed(shop);
    CAF_REQUIRE(eventually([&] { return count_actors(shop) == 0; }));
  });
}

CAF_TEST(an actor erases itself also behind a layer) {
  run_in(cell::sqlite_lease, [](workflow_shop& shop) {
    shop.server->layer([](const delivery& job, context& about,
                          const handler& next) { return next(job, about); });
    const running service{shop, erase_on_request};
    scripted::ask(shop, "ada", "x");
    CAF_CHECK_EQUAL(count_actors(shop), 1);
    scripted::ask(shop, "ada", "erase");
    CAF_CHECK_EQUAL(count_actors(shop), 0);
  });
}

CAF_TEST(actors are listed with their states page by page) {
  on_each_database([](workflow_shop& shop) {
    const running service{shop, erase_on_request};
    const auto actors = machines_of(shop);
    for (const auto* key : {"b", "a/1", "B", "\u00e4", "a", "gone", "a "})
      scripted::ask(shop, key, key);
    scripted::ask(shop, "gone", "erase");
    unbox(shop.helpers.enqueue(shop.operators, "", {.unique_key = "jobs/c"}));
    unbox(machines{"jobs.eu", {.table = shop.table}}.send(shop.operators, "d",
                                                          poke{}));
    shop.db->run("UPDATE inbox_jobs SET payload = '[]' WHERE unique_key = "
                 "'jobs/B'");
    std::string seen;
    actor_page page{.limit = 2};
    for (auto found = unbox(actors.list(*shop.server, page)); !found.empty();
         found = unbox(actors.list(shop.operators, page))) {
      for (const auto& [key, state] : found)
        seen += key + "=" + (state ? state->log : "?;");
      page.after = found.back().key;
    }
    CAF_CHECK(seen == "B=?;a=a;a =a ;a/1=a/1;b=b;\u00e4=\u00e4;");
    CAF_CHECK(!actors.list(shop.operators, {.limit = 1001}));
  });
}

CAF_TEST(a unit test sees the effects of a handler) {
  const job_queue<int> numbers{"numbers"};
  effects out{"ada", time_point{5s}};
  machine state;
  state.on(defer{"x"}, out, [&](machine& self, const auto&, effects& then) {
    then.send("bob", poke{then.key()});
    then.ask(numbers, 7, 1min, answered{"got"});
    then.repeat_timer("meter", 2s, ring{"tick"});
    then.publish({.name = "sold", .payload = "1"});
    then.execute("SELECT ?", {3});
    then.reply(self.caller, "yes");
  });
  const auto done = out.list();
  CAF_REQUIRE_EQUAL(done.size(), 7U);
  CAF_CHECK(out.now() == time_point{5s});
  CAF_CHECK(done[0].what == effect::kind::promise);
  CAF_CHECK_EQUAL(done[1].as<poke>().value_or(poke{}).text, "ada");
  CAF_CHECK(!done[1].as<ring>());
  CAF_CHECK(done[2].name == "numbers" && done[2].as<int>() == 7);
  CAF_CHECK(done[2].delay == 1min && done[2].continuation<answered>());
  CAF_CHECK(done[3].name == "meter" && done[3].delay == 2s);
  CAF_CHECK(done[4].name == "sold" && done[4].as<std::string>() == "1");
  CAF_CHECK(done[5].values == std::vector<value>{3});
  CAF_CHECK(done[6].as<std::string>() == "yes");
}

CAF_TEST(mail behind an erase goes to the next actor without being written again) {
  on_each_database([](workflow_shop& shop) {
    for (const auto* text :
         {"a", "refuse", "erase", "erase", "b", "erase", "c"})
      scripted::send(shop, "ada", text);
    const auto run_id = shop.column(bank::id_of(shop, "ada"), "run_id");
    auto settings = quick_settings();
    settings.delete_when_done = true;
    unbox(
      shop.server->serve(machines_of(shop), script{erase_on_request}, settings)
        .start());
    await_log(shop, "ada", "c;");
    CAF_CHECK(shop.column(bank::id_of(shop, "ada"), "run_id") == run_id);
    CAF_CHECK_EQUAL(bank::set_aside(shop).at(0).actor_key, "ada");
    scripted::ask(shop, "ada", "erase");
    CAF_CHECK_EQUAL(shop.db->count("SELECT count(*) FROM inbox_steps"), 0);
  });
}
