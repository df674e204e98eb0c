#define CAF_SUITE inboxctl_outbox
#include "inbox/test/unit.hpp"
#include "outbox_samples.hpp"

using namespace inbox::test;
using nlohmann::json;

CAF_TEST(records are listed and shown and ended and repeated by hand) {
  for_each_place(routed(), [](const place& at) {
    leave(at, "emails", {"one", "two", "three"});
    leave(at, "others", {"foreign"});
    const auto dropped = at.run(
      {"outbox", "drop", "emails", "--id", "4", "--id", "1", "--json"});
    CAF_CHECK_EQUAL(dropped.out,
                    "{\"name\":\"emails\",\"dropped\":1,\"not_waiting\":1}\n");
    CAF_CHECK_EQUAL(dropped.code, 1);
    CAF_CHECK(dropped.says("no record 4 in emails"));
    CAF_CHECK_EQUAL(at.run({"outbox", "drop", "emails", "--id", "1"}).code, 0);
    const auto rows = [&at](std::vector<std::string> more) {
      more.insert(more.begin(), {"outbox", "list", "emails", "--json"});
      return at.run(more).json()["records"].size();
    };
    CAF_CHECK_EQUAL(rows({}), 2u);
    CAF_CHECK_EQUAL(rows({"--all"}), 3u);
    CAF_CHECK_EQUAL(rows({"--all", "--limit", "1"}), 1u);
    const auto shown
      = at.run({"outbox", "show", "emails", "--id", "2", "--json"}).json();
    CAF_CHECK_EQUAL(shown["payload"], "two");
    CAF_CHECK_EQUAL(shown["headers"], json::object());
    CAF_CHECK_EQUAL(shown["attempt"], 1);
    CAF_CHECK(shown["created_at"].is_string());
    CAF_CHECK_EQUAL(at.run({"outbox", "show", "emails", "--id", "4"}).code, 1);
    at.sql("UPDATE @box SET due = '2099-01-01 00:00:00', attempt = 7, "
           "locked_until = '2020-01-01 00:00:00' WHERE id = 3");
    const auto resent = at.run(
      {"outbox", "resend", "emails", "--id", "1", "3", "77"});
    CAF_CHECK_EQUAL(resent.out, "2 records of emails due again, 1 not found\n");
    CAF_CHECK_EQUAL(resent.code, 1);
    CAF_CHECK(resent.says("no record 77 in emails"));
    CAF_CHECK_EQUAL(stats_of(at)["waiting"], 3);
    CAF_CHECK_EQUAL(at.run({"relay", "--until-empty"}).code, 0);
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @jobs")->size(), 3u);
  });
}

CAF_TEST(a record that a relay has leased is neither dropped nor resent) {
  for_each_place(routed(), [](const place& at) {
    leave(at, "emails", {"held", "free"});
    at.sql("UPDATE @box SET locked_until = '2099-01-01 00:00:00' WHERE id = 1");
    for (const auto* command : {"resend", "drop"}) {
      const auto alone = at.run({"outbox", command, "emails", "--id", "1"});
      CAF_CHECK_EQUAL(alone.code, 1);
      CAF_CHECK(alone.says("may still be sent"));
    }
    const auto both = at.run({"outbox", "drop", "emails", "--id", "1", "2"});
    CAF_CHECK_EQUAL(both.code, 1);
    CAF_CHECK_EQUAL(both.out,
                    "dropped 1 record of emails, 0 were not waiting\n");
    CAF_CHECK(both.says("could not change 1: a relay"));
    CAF_CHECK_EQUAL(stats_of(at)["waiting"], 1);
  });
}

CAF_TEST(a record that a relay has locked is not dropped) {
  const auto sends = plain_outbox("order", "exec = [\"./send\"]\n");
  for_each_server(sends, [](const place& at) {
    at.script("send", "echo >began; until [ -e go ]; do sleep 0.05; done");
    at.sql("INSERT INTO @plain (name, body) VALUES ('order', 'a')");
    const auto relay = at.start({"relay", "--until-empty"});
    CAF_REQUIRE(eventually([&] { return fs::exists(at.folder() / "began"); }));
    const auto dropped = at.run({"outbox", "drop", "order", "--id", "1"});
    write_file(at.folder() / "go", "");
    CAF_CHECK_EQUAL(dropped.code, 1);
    CAF_CHECK(dropped.says("may still be sent"));
    CAF_CHECK_EQUAL(relay->wait().code, 0);
  });
}

CAF_TEST(a doctor warns of old records that are due and not being sent) {
  for_each_place(routed(), [](const place& at) {
    const auto warns = [&at](const std::string& change) {
      at.sql("UPDATE @box SET " + change);
      return count_of(at.run({"doctor"}).out, "inboxctl relay emails") == 1;
    };
    leave(at, "emails", {"one"});
    CAF_CHECK(!warns("due = '2020-01-01 00:00:00'"));
    CAF_CHECK(warns("created_at = '2020-01-01 00:00:00'"));
    CAF_CHECK(!warns("due = '2099-01-01 00:00:00'"));
  });
}

CAF_TEST(stats tell how long the oldest record has waited) {
  for_each_place(routed(), [](const place& at) {
    leave(at, "emails", {"old", "done", "new"});
    at.sql("UPDATE @box SET created_at = '2020-01-01 00:00:00' WHERE id < 3");
    at.run({"outbox", "drop", "emails", "--id", "2"});
    const auto seen = stats_of(at);
    CAF_CHECK_EQUAL(seen["waiting"], 2);
    CAF_CHECK_EQUAL(seen["processed"], 1);
    CAF_CHECK_GREATER(seen["oldest_seconds"].get<double>(), 5 * 365 * 86400.0);
    CAF_CHECK_LESS(seen["oldest_seconds"].get<double>(), 1e9);
  });
}

CAF_TEST(a healthy outbox has nothing for a doctor) {
  for_each_place(routed(), [](const place& at) {
    const auto ended = at.run({"doctor", "--json"});
    CAF_MESSAGE(ended.out << ended.err);
    CAF_CHECK_EQUAL(ended.json()["outbox"][0]["name"], "emails");
    CAF_CHECK(ended.json()["outbox"][0]["healthy"].get<bool>());
  });
}

CAF_TEST(a doctor finds what keeps records from being sent) {
  const auto at = sqlite_place(plain_outbox("order", "exec = [\"true\"]\n"));
  at->sql("INSERT INTO plain (name, body) VALUES ('order', 'a'), "
          "('orders', 'b'), ('Order', 'c')");
  const auto ended = at->run({"doctor"});
  CAF_MESSAGE(ended.out << ended.err);
  CAF_CHECK_EQUAL(ended.code, 1);
  for (const char* said :
       {"name a locked_until column", "without last_error you cannot see why",
        "2 records in plain have names that no [outbox.NAME] sends: "
        "\"Order\", \"orders\""})
    CAF_CHECK_NOT_EQUAL(ended.out.find(said), std::string::npos);
  at->configure(outbox("o", "exec = [\"./gone\"]\n"));
  CAF_CHECK_NOT_EQUAL(at->run({"doctor"}).out.find("./gone"),
                      std::string::npos);
}
