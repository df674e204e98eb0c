#define CAF_SUITE inboxctl_relay
#include "inbox/test/unit.hpp"
#include "outbox_samples.hpp"

#include <csignal>
#include <regex>

using namespace inbox::test;

CAF_TEST(records go where their name leads and are served there) {
  for_each_place(routed(), [](const place& at) {
    leave(at, "emails", {"a", "b"});
    at.sql("UPDATE @box SET meta = '{\"lang\": \"en\"}'");
    const auto ended = at.run({"relay", "--until-empty"});
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 0);
    CAF_CHECK(ended.says("relaying emails (lease)"));
    const auto note = at.script("note", "cat >> runs; echo \" "
                                        "$INBOX_HEADERS\" >> runs\n");
    CAF_CHECK_EQUAL(at.run({"serve", "--until-empty", "--exec", note}).code, 0);
    CAF_CHECK_EQUAL(std::regex_replace(contents(at.folder() / "runs"),
                                       std::regex{"-[0-9a-f]{16}"}, "-HASH"),
                    R"(a {"lang":"en","x-message-id":"1-HASH","x-outbox-id":"1"}
b {"lang":"en","x-message-id":"2-HASH","x-outbox-id":"2"}
)");
    const auto seen = stats_of(at);
    CAF_CHECK_EQUAL(seen["waiting"], 0);
    CAF_CHECK_EQUAL(seen["processed"], 2);
    CAF_CHECK(seen["oldest_seconds"].is_null());
  });
}

CAF_TEST(a program sends each record and one that fails stops no other) {
  const auto how = outbox("emails", "exec = [\"./send\"]\n");
  for_each_place(how, [](const place& at) {
    at.script("send", "read -r mail; [ \"$mail\" = bad ] && { echo no such "
                      "address >&2; exit 1; }; echo \"$mail\" >> sent\n");
    leave(at, "emails", {"a", "bad", "c"});
    const auto ended = at.run({"relay", "emails", "--until-empty"});
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 0);
    CAF_CHECK_EQUAL(contents(at.folder() / "sent"), "a\nc\n");
    const auto left = at.run({"outbox", "list", "--json"}).json()["records"];
    CAF_REQUIRE_EQUAL(left.size(), 1u);
    CAF_CHECK_EQUAL(left[0]["id"], 2);
    CAF_CHECK_EQUAL(left[0]["name"], "emails");
    CAF_CHECK(left[0]["processed_at"].is_null());
    CAF_CHECK_NOT_EQUAL(
      left[0]["last_error"].get<std::string>().find("no such address"),
      std::string::npos);
  });
}

CAF_TEST(a failure is tried again and only exit code 65 is for good) {
  const auto how = outbox("emails", "exec = [\"./send\"]\nunsent = \"skip\"\n");
  for_each_place(how, [](const place& at) {
    at.script("send", "read -r mail; [ \"$mail\" = bad ] && { echo no such "
                      "address >&2; exit 65; }; [ -e up ] || { echo connection "
                      "refused >&2; exit 1; }; echo \"$mail\" >> sent\n");
    leave(at, "emails", {"a", "bad"});
    const auto ended = at.run({"relay", "--until-empty"});
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 0);
    CAF_CHECK(ended.err.ends_with(
      "1 record of emails still waits; inboxctl outbox list shows why\n"));
    const auto all
      = at.run({"outbox", "list", "--all", "--json"}).json()["records"];
    CAF_REQUIRE_EQUAL(all.size(), 2u);
    CAF_CHECK(all[0]["processed_at"].is_null());
    CAF_CHECK_EQUAL(all[0]["last_error"], "exit code 1: connection refused");
    CAF_CHECK(!all[1]["processed_at"].is_null());
    CAF_CHECK_EQUAL(all[1]["last_error"], "exit code 65: no such address");
    write_file(at.folder() / "up", "");
    const auto doctor_warns = [&at] {
      return at.run({"doctor"}).out.find("1 record could not be sent")
             != std::string::npos;
    };
    CAF_CHECK(doctor_warns());
    CAF_CHECK_EQUAL(at.run({"outbox", "resend", "emails", "--id", "1"}).code,
                    0);
    const auto again = at.run({"relay", "--until-empty"});
    CAF_CHECK_EQUAL(contents(at.folder() / "sent"), "a\n");
    CAF_CHECK(!again.says("still wait"));
    CAF_CHECK(!doctor_warns());
  });
}

CAF_TEST(a record that nobody will take waits or ends the relay if that is said) {
  const auto at = sqlite_place(outbox("emails", "exec = [\"./send\"]\n"));
  at->script("send", "exit 65\n");
  leave(*at, "emails", {"a"});
  CAF_CHECK_EQUAL(at->run({"relay", "--until-empty"}).code, 0);
  CAF_CHECK_EQUAL(stats_of(*at)["waiting"], 1);
  at->configure(outbox("emails", "exec = [\"./send\"]\nunsent = \"fail\"\n"));
  at->run({"outbox", "resend", "emails", "--id", "1"});
  const auto ended = at->run({"relay"});
  CAF_MESSAGE(ended.err);
  CAF_CHECK_EQUAL(ended.code, 1);
  CAF_CHECK_EQUAL(stats_of(*at)["waiting"], 1);
}

CAF_TEST(a program that hangs is ended and holds up no other record) {
  const auto at = sqlite_place(
    outbox("emails", "exec = [\"./send\"]\ntimeout = \"300ms\"\n"));
  at->script("send", "read -r mail; [ \"$mail\" = hangs ] && sleep 100; echo "
                     "\"$mail\" >> sent\n");
  leave(*at, "emails", {"hangs", "b"});
  const auto ended = at->run({"relay", "--until-empty"});
  CAF_MESSAGE(ended.err);
  CAF_CHECK_EQUAL(ended.code, 0);
  CAF_CHECK(ended.says("longer than the queue's timeout"));
  CAF_CHECK_EQUAL(contents(at->folder() / "sent"), "b\n");
  CAF_CHECK_EQUAL(stats_of(*at)["waiting"], 1);
}

CAF_TEST(a record that nobody takes ends a relay without due times too) {
  const auto at = sqlite_place(
    plain_outbox("o", "exec = [\"./send\"]\n", "locked_until = \"until\"\n"));
  at->script("send", "read -r mail; [ \"$mail\" != bad ]\n");
  at->sql("INSERT INTO plain (name, body) VALUES ('o', 'bad'), ('o', 'good')");
  CAF_CHECK_EQUAL(at->run({"relay", "--until-empty"}).code, 0);
  CAF_CHECK_EQUAL(at->sql("SELECT id FROM plain")->size(), 1u);
}

CAF_TEST(records are relayed by row locks with few connections) {
  const auto how = "pool = 2\n" + bare_queue() + plain_outbox("a")
                   + plain_outbox("b") + plain_outbox("c")
                   + "[routes]\n\"*\" = \"bare\"\n";
  for_each_server(how, [](const place& at) {
    for (const std::string name : {"a", "b", "c"})
      at.sql("INSERT INTO @plain (name, body) VALUES ('" + name + "', '1'), ('"
             + name + "', '2')");
    const auto ended = at.run({"relay", "--until-empty"});
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 0);
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @bare_jobs")->size(), 6u);
    CAF_CHECK_EQUAL(at.sql("SELECT id FROM @plain")->size(), 0u);
  });
}

CAF_TEST(a relay sends what comes until it is told to stop) {
  const auto at = sqlite_place(routed());
  const auto relay = at->start({"relay"});
  CAF_CHECK(relay->says("relaying emails"));
  leave(*at, "emails", {"late"});
  CAF_CHECK(eventually([&] { return stats_of(*at)["processed"] == 1; }));
  relay->send(SIGTERM);
  CAF_CHECK_EQUAL(relay->wait().code, 0);
  CAF_CHECK_EQUAL(at->sql("SELECT id FROM jobs")->size(), 1u);
}

CAF_TEST(a relay waits for its database if that is asked for) {
  const auto at = sqlite_place(routed());
  leave(*at, "emails", {"x"});
  const auto file = at->url().substr(at->url().find(':') + 1);
  fs::rename(file, file + ".away");
  CAF_CHECK_EQUAL(at->run({"relay", "--until-empty"}).code, 1);
  const auto stopped = at->start({"relay", "--wait"});
  CAF_CHECK(stopped->says("does not exist"));
  stopped->send(SIGTERM);
  CAF_CHECK_EQUAL(stopped->wait().code, 0);
  const auto relay = at->start({"relay", "--wait", "--until-empty"});
  CAF_CHECK(relay->says("does not exist"));
  fs::rename(file + ".away", file);
  CAF_CHECK_EQUAL(relay->wait().code, 0);
  CAF_CHECK_EQUAL(at->sql("SELECT id FROM jobs")->size(), 1u);
}

CAF_TEST(what is processed when it is handled is only put off when it is sent) {
  const auto at = sqlite_place(
    routed("processed = \"when_handled\"\nresend_after = \"1h\"\n"));
  leave(*at, "emails", {"x"});
  CAF_CHECK_EQUAL(at->run({"relay", "--until-empty"}).code, 0);
  CAF_CHECK_EQUAL(at->sql("SELECT id FROM jobs")->size(), 1u);
  CAF_CHECK_EQUAL(stats_of(*at)["waiting"], 1);
}

CAF_TEST(records are kept for as long as it is said and those of others too) {
  const auto at = sqlite_place(routed("keep = \"1h\"\n"));
  leave(*at, "emails", {"old", "new", "waits"});
  leave(*at, "others", {"old"});
  at->sql("UPDATE box SET done_at = '2020-01-01 00:00:00' WHERE body = 'old'");
  at->sql("UPDATE box SET done_at = CURRENT_TIMESTAMP WHERE body = 'new'");
  CAF_CHECK_EQUAL(at->run({"relay", "--until-empty"}).code, 0);
  CAF_CHECK_EQUAL(at->sql("SELECT id FROM box")->size(), 3u);
}

CAF_TEST(a relay that could not send is refused before it begins) {
  const auto at = sqlite_place();
  const struct {
    std::string text;
    const char* reason;
  } cases[] = {
    {lease_queue(), "[outbox.NAME]"},
    {outbox("o"), "the records have no destination"},
    {plain_outbox("o", "exec = [\"true\"]\n"),
     "name a locked_until column in [outbox.o.columns]"},
    {plain_outbox("o", "processed = \"when_handled\"\n"), "retry_after"},
    {lease_queue() + outbox("orders") + "[routes]\norders = \"emails\"\n",
     "[routes] \"orders\" becomes the group \"orders\" of jobs, which no queue "
     "reads; add [queue.orders], or set group = \"orders\" in [queue.emails]"},
  };
  for (const auto& c : cases) {
    at->configure(c.text);
    const auto ended = at->run({"relay"});
    CAF_MESSAGE(ended.err);
    CAF_CHECK_EQUAL(ended.code, 2);
    CAF_CHECK(ended.says(c.reason));
  }
  at->configure(outbox("o"));
  CAF_CHECK(
    at->run({"relay", "x"}).says("no outbox is called \"x\"; it has o"));
}
