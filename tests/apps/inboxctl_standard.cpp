#define CAF_SUITE inboxctl_standard
#include "inbox/test/unit.hpp"
#include "user.hpp"

#include <csignal>

using namespace inbox::test;

namespace {

std::vector<std::string> init_line(const place& at) {
  return {"init", at.url(), "--name", at.table("inbox_jobs")};
}

/// Runs a command that must succeed. @returns its standard output.
std::string output(const place& at, const std::vector<std::string>& words) {
  const auto ended = at.run(words);
  CAF_MESSAGE(at.product() << ": " << words.front() << ": " << ended.err);
  CAF_CHECK_EQUAL(ended.code, 0);
  return ended.out;
}

void check_refusal(const finished& ended, int code, const std::string& text) {
  CAF_MESSAGE(ended.out << ended.err);
  CAF_CHECK_EQUAL(ended.code, code);
  CAF_CHECK_EQUAL(count_of(ended.out + ended.err, text), 1u);
}

nlohmann::json queues(const place& at) {
  return at.run({"stats", "--json"}).json()["queues"];
}

/// Runs a test at each place, where the standard table has been created.
void with_standard_table(const std::string& settings,
                         const std::function<void(const place&)>& test) {
  for (const auto& at : places()) {
    at->configure("[standard_table]\nname = \"@inbox_jobs\"\n" + settings);
    output(*at, {"migrate"});
    test(*at);
  }
}

} // namespace

CAF_TEST(three commands run a job in an empty folder) {
  const auto at = sqlite_place();
  CAF_CHECK_EQUAL(output(*at, {"init", "sqlite:new.db"}),
                  "created table inbox_jobs (version 1)\n"
                  "outbox table inbox_outbox is ready\nwrote inboxctl.toml\n");
  CAF_CHECK(queues(*at).empty());
  CAF_CHECK_EQUAL(count_of(output(*at, {"doctor"}), "healthy"), 1u);
  output(*at, {"enqueue", "mails", "--payload", "hello"});
  output(*at, {"serve", "mails", "--until-empty", "--exec",
               at->script("send", "cat > sent\n")});
  CAF_CHECK_EQUAL(contents(at->folder() / "sent"), "hello");
}

CAF_TEST(init can run concurrently and again) {
  for (const auto& at : places()) {
    std::vector<std::unique_ptr<under_way>> racers;
    for (int i = 0; i < 4; ++i)
      racers.push_back(at->start(init_line(*at)));
    std::string printed;
    for (const auto& racer : racers) {
      const auto ended = racer->wait();
      CAF_CHECK_EQUAL(ended.err, "");
      printed += ended.out;
    }
    CAF_CHECK_EQUAL(count_of(printed, "created table"), 1u);
    CAF_CHECK_EQUAL(count_of(printed, "wrote "), 1u);
    const auto file = at->folder() / "inboxctl.toml";
    const auto edited = contents(file) + "workers = 3\n";
    write_file(file, edited);
    CAF_CHECK_EQUAL(count_of(output(*at, init_line(*at)), "up to date"), 1u);
    CAF_CHECK(contents(file) == edited);
  }
}

CAF_TEST(init replaces another configuration only with force) {
  const auto at = sqlite_place();
  write_file(at->folder() / "inboxctl.toml", "# mine\n");
  check_refusal(at->run({"init", "sqlite:new.db"}), 2, "--force");
  CAF_CHECK_EQUAL(contents(at->folder() / "inboxctl.toml"), "# mine\n");
  CAF_CHECK(!fs::exists(at->folder() / "new.db"));
  output(*at, {"init", "sqlite:new.db", "--force"});
  output(*at, {"enqueue", "mails", "--payload", "x"});
}

CAF_TEST(init neither stores nor prints a password) {
  for (const auto& at : places()) {
    if (at->product() != "Postgres") // which trusts any password here
      continue;
    auto line = init_line(*at);
    line[1] += line[1].find('?') == std::string::npos ? "?" : "&";
    line[1] += "password=hunter2";
    const auto ended = at->run(line);
    const auto file = contents(at->folder() / "inboxctl.toml");
    CAF_CHECK_EQUAL(count_of(ended.out + ended.err + file, "hunter2"), 0u);
    CAF_CHECK_EQUAL(count_of(file, "${INBOX_DATABASE_URL}"), 1u);
    CAF_CHECK_EQUAL(count_of(output(*at, line), "kept "), 1u);
    const auto stats = at->start_by_shell("INBOX_DATABASE_URL='" + line[1]
                                          + "' exec $0 stats");
    CAF_CHECK_EQUAL(stats->wait().code, 0);
  }
}

CAF_TEST(a missing file or table points to init) {
  for (const auto& at : places()) {
    check_refusal(at->run({"stats"}), 2, "inboxctl init");
    at->configure("[standard_table]\nname = \"@inbox_jobs\"\n");
    for (const auto& words : std::vector<std::vector<std::string>>{
           {"stats"},
           {"list", "mails"},
           {"doctor", "mails"},
           {"enqueue", "mails", "--payload", "x"},
           {"serve", "mails", "--exec", "true"}})
      check_refusal(at->run(words), 1, "inboxctl init");
  }
}

CAF_TEST(every command takes a queue that is not declared) {
  with_standard_table("max_attempts = 1\n", [](const place& at) {
    output(at, {"enqueue", "mails", "--payload", "hello"});
    output(at, {"serve", "mails", "--until-empty", "--exec", "false"});
    CAF_CHECK_EQUAL(queues(at)[0]["dead"], 1);
    CAF_CHECK_EQUAL(count_of(output(at, {"show", "mails", "1"}), "hello"), 1u);
    output(at, {"redrive", "mails"});
    CAF_CHECK_EQUAL(count_of(output(at, {"list", "mails"}), "ready"), 1u);
    output(at, {"move", "mails", "--to", "later"});
    CAF_CHECK_EQUAL(output(at, {"pause", "later"}), "paused later\n");
    output(at, {"resume", "later"});
    CAF_CHECK_EQUAL(count_of(output(at, {"doctor"}), "later ("), 1u);
    output(at, {"cancel", "later", "1"});
    const auto all = queues(at);
    CAF_REQUIRE_EQUAL(all.size(), 1u);
    CAF_CHECK_EQUAL(all[0]["queue"], "later");
    CAF_CHECK_EQUAL(all[0]["ready"], 0);
    check_refusal(at.run({"serve", "--exec", "true"}), 2, "name the queues");
  });
}

CAF_TEST(a schedule with a unique key has one unfinished job) {
  with_standard_table(
    "[schedule.sync]\nat = \"0 0 1 1 *\"\nqueue = \"q\"\nmissed = \"run_all\"\n"
    "unique_key = \"sync\"\npartition_key = \"k\"\npriority = -3\n"
    "delay = \"1h 30m\"\nexpires = \"1d\"\n",
    [](const place& at) {
      at.sql("INSERT INTO @inbox_control (kind, name, value) VALUES "
             "('schedule', 'sync', '2020-01-01T00:00:00Z')");
      output(at, {"serve", "q", "--until-empty", "--exec", "true"});
      CAF_CHECK_EQUAL(queues(at)[0]["delayed"], 1);
      const auto job = output(at, {"show", "q", "sync", "--by-key"});
      for (const auto* option : {" k\n", " -3\n", "inbox-expires"})
        CAF_CHECK(job.find(option) != std::string::npos);
    });
}

CAF_TEST(a section overrides the settings of all queues) {
  with_standard_table(
    "max_attempts = 1\nexec = [\"false\"]\n"
    "backoff = { first = \"1h\", cap = \"1h\" }\n"
    "[queue.patient]\nmax_attempts = 2\n"
    "[schedule.yearly]\nat = \"0 0 1 1 *\"\n"
    "queue = \"reports\"\n",
    [](const place& at) {
      output(at, {"enqueue", "patient", "--payload", "x"});
      output(at, {"enqueue", "other", "--payload", "x"});
      output(at, {"serve", "patient", "other", "--until-empty"});
      const auto all = queues(at);
      CAF_REQUIRE_EQUAL(all.size(), 3u);
      CAF_CHECK_EQUAL(all[0]["delayed"], 1);
      CAF_CHECK_EQUAL(all[1]["queue"], "reports");
      CAF_CHECK_EQUAL(all[2]["dead"], 1);
    });
}

CAF_TEST(a server refuses a binary payload and a name that is too long) {
  with_standard_table("", [](const place& at) {
    if (at.product() == "SQLite")
      return;
    check_refusal(at.run({"enqueue", "mails"}, "\xff"), 1, "base64");
    const auto name = std::string(70, 'n');
    check_refusal(
      at.run({"init", at.url(), "--force", "--name", at.table(name)}), 2,
      "has 70");
  });
}

CAF_TEST(doctor warns of records in a schema that their relay does not read) {
  with_standard_table("", [](const place& at) {
    if (at.product() == "SQLite")
      return;
    const auto relay_from = [&at](const place& schema) {
      at.configure("[standard_table]\nname = \"@inbox_jobs\"\n[outbox.orders]\n"
                   "preset = \"standard\"\ntable = \""
                   + schema.table("inbox_outbox") + "\"\n");
      output(at, {"migrate"});
    };
    const auto warnings = [&at] {
      return count_of(output(at, {"doctor"}), "this section does not read");
    };
    relay_from(at);
    at.sql("INSERT INTO @inbox_outbox (name, payload) VALUES ('orders', 'x')");
    CAF_CHECK_EQUAL(warnings(), 0U);
    for (const auto& other : places())
      if (other->product() == at.product()) {
        relay_from(*other);
        CAF_CHECK_EQUAL(warnings(), 1U);
      }
  });
}

CAF_TEST(top shows a queue that appears while it runs) {
  const auto at = sqlite_place();
  output(*at, init_line(*at));
  const auto top = at->start({"top", "--interval", "20ms"});
  CAF_REQUIRE(eventually([&] { return count_of(top->out(), "queue") > 0; }));
  output(*at, {"enqueue", "mails", "--payload", "x"});
  CAF_CHECK(eventually([&] { return count_of(top->out(), "mails") > 0; }));
}

CAF_TEST(ddl prints the standard table with its version) {
  for_each_place(
    "[standard_table]\nname = \"@inbox_jobs\"\n[queue.a]\n[queue.b]\n",
    [](const place& at) {
      CAF_CHECK_EQUAL(at.run({"migrate", "--json"}).json()["previous_version"],
                      1);
    });
}

CAF_TEST(ddl prints a shared table once with the columns of all queues) {
  const auto at = sqlite_place(
    "[queue.a]\ntable = \"jobs\"\ngroup = \"\"\n"
    "columns = { id = \"id\", group = \"q\", locked_until = \"lease\" }\n"
    "[queue.b]\ntable = \"jobs\"\n"
    "columns = { id = \"id\", group = \"q\", locked_until = \"lease\", "
    "payload = \"body\" }\n");
  const auto ddl = at->run({"ddl"});
  CAF_CHECK_EQUAL(count_of(ddl.out, "CREATE TABLE"), 1u);
  CAF_CHECK_EQUAL(count_of(ddl.out, "CREATE INDEX"), 1u);
  CAF_CHECK(ddl.says("is the empty string"));
  output(*at, {"enqueue", "b", "--payload", "x"});
}

CAF_TEST(a misspelled queue gets a warning that lists the known ones) {
  with_standard_table("[queue.idle]\n", [](const place& at) {
    CAF_CHECK_EQUAL(at.run({"enqueue", "mail", "--payload", "x"}).err, "");
    for (const auto* command : {"pause", "resume", "list", "redrive", "doctor"})
      check_refusal(at.run({command, "mial"}), 0, "\"idle, mail\"");
    CAF_CHECK(!at.run({"pause", "mail", "idle"}).says("spelling"));
  });
}

CAF_TEST(a command warns once of a misspelled queue and keeps its exit code) {
  const std::vector<std::pair<std::vector<std::string>, int>> typos{
    {{"prune", "mail", "mial", "--older-than", "1d"}, 0},
    {{"mail", "mial"}, 0},
    {{"mail", "mial", "k", "--by-key"}, 1},
    {{"result", "mial", "1"}, 1},
    {{"signal", "mial", "1", "go"}, 1},
    {{"message", "mial", "k", "go", "--by-key"}, 1},
    {{"message", "mial", "k", "go", "--by-key", "--wait"}, 1}};
  with_standard_table("", [&](const place& at) {
    output(at, {"enqueue", "mail", "--payload", "x"});
    for (const auto& [line, code] : typos) {
      const auto ended = at.run(line);
      CAF_CHECK_EQUAL(ended.code, code);
      CAF_CHECK_EQUAL(count_of(ended.err, "spelling queue=mial"), 1U);
    }
    CAF_CHECK(!at.run({"result", "mail", "2"}).says("spelling"));
    const auto top = at.start({"top", "mial", "--interval", "10ms"});
    CAF_CHECK(eventually([&] { return count_of(top->out(), "mial") > 2; }));
    CAF_CHECK_EQUAL(count_of(top->err(), "spelling"), 1U);
  });
}

CAF_TEST(brackets are part of a name) {
  const auto at = sqlite_place();
  output(*at, init_line(*at));
  output(*at, {"enqueue", "[eu]", "--payload", "[1,2]"});
  CAF_CHECK_EQUAL(output(*at, {"pause", "[eu]", "[a,b]", "[]"}),
                  "paused [eu]\npaused [a,b]\npaused []\n");
  CAF_CHECK_EQUAL(at->run({"show", "[eu]", "1", "--json"}).json()["payload"],
                  "[1,2]");
}

CAF_TEST(an empty unique key gets a warning) {
  const auto at = sqlite_place();
  output(*at, init_line(*at));
  check_refusal(at->run({"enqueue", "q", "--unique", ""}, "x"), 0,
                "the unique key is empty");
}

CAF_TEST(enqueue takes a time to run) {
  const auto at = sqlite_place();
  output(*at, init_line(*at));
  const auto day
    = inbox::to_rfc3339(inbox::host_now() + std::chrono::days{2}).substr(0, 10);
  output(*at,
         {"enqueue", "q", "--payload=x", "--run-at", day + " 09:00+01:00"});
  CAF_CHECK_EQUAL(
    at->run({"list", "q", "--json"}).json()["rows"][0]["retry_after"],
    day + "T08:00:00.000000Z");
  check_refusal(at->run({"enqueue", "q", "--run-at", "noon"}, "x"), 2,
                "is not a date and time");
}

CAF_TEST(a pipe gets results and keys as they are stored) {
  const auto at = sqlite_place();
  output(*at, init_line(*at));
  const auto text = "\ufeffx,y\r\n" + std::string(1000, 'z') + "\x1b\n";
  output(*at, {"enqueue", "q", "--payload", text, "--key", text});
  CAF_CHECK(queues(*at)[0]["top_keys"][0]["key"] == text);
  at->sql("UPDATE inbox_jobs SET partition_key = CAST(x'61ff' AS TEXT)");
  CAF_CHECK(queues(*at)[0]["top_keys"][0]["key"] == "a\ufffd");
  output(*at, {"serve", "q", "--until-empty", "--exec",
               at->script("echo", "{ printf 'result '; cat; } >&3\n")});
  CAF_CHECK(output(*at, {"result", "q", "1"}) == text);
}
