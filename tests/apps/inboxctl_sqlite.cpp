// What SQLite does otherwise than the servers, as a user meets it.
#define CAF_SUITE inboxctl_sqlite
#include "inbox/test/unit.hpp"
#include "user.hpp"

#include <csignal>

using namespace inbox::test;

namespace {

const std::string queue = R"([queue.q]
table = "jobs"
poll_interval = "100ms"
lease = "2s"
)";

constexpr auto columns = R"([queue.q.columns]
id = "id"
retry_after = "due"
attempt = "attempt"
locked_until = "locked_until"
payload = "body"
generated = ["id", "due", "attempt"]
)";

/// @param body the payload column's declared type.
std::string own_table(const std::string& body = "TEXT") {
  return "CREATE TABLE jobs (id INTEGER PRIMARY KEY, due TEXT NOT NULL DEFAULT "
         "CURRENT_TIMESTAMP, attempt INTEGER NOT NULL DEFAULT 1, "
         "locked_until TEXT, body "
         + body + "); CREATE INDEX due_jobs ON jobs (due, id);";
}

struct file {
  file() { at->configure(queue + columns); }

  std::string ask(const std::string& query) const {
    return at->sql(query)->at(0, 0).to_display();
  }
  /// The payloads that ran, in order.
  std::string ran() const { return contents(at->folder() / "runs"); }
  bool runs(const std::string& payload) const {
    return eventually(
      [&] { return ran().find(payload + "\n") != std::string::npos; });
  }

  std::unique_ptr<place> at = sqlite_place();
  std::string note = at->script("note", "cat >> runs; echo >> runs\n");
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(sqlite_files, file)

CAF_TEST(F11 a dead letter stops no other by its id) {
  at->configure(queue + "max_attempts = 1\ndead_letter = \"dead\"\n" + columns);
  at->create_tables();
  for (const auto* payload : {"job 1", "job 2"}) {
    at->run({"enqueue", "q", "--payload", payload});
    const auto ended = at->run({"serve", "--until-empty", "--exec", "false"});
    CAF_CHECK_EQUAL(ended.code, 0);
  }
  CAF_CHECK_EQUAL(ask("SELECT count(*) || ' ' || count(DISTINCT id) FROM dead"),
                  "2 2");
}

CAF_TEST(F12 what refers to a job goes with it) {
  at->sql(own_table()
          + "CREATE TABLE files (job INTEGER REFERENCES jobs (id) ON DELETE "
            "CASCADE); INSERT INTO jobs (body) VALUES ('letter'); "
            "INSERT INTO files VALUES (1)");
  at->run({"serve", "--until-empty", "--exec", note});
  CAF_CHECK_EQUAL(ask("SELECT count(*) FROM files"), "0");
}

CAF_TEST(F13 a worker goes on with the file that takes the place of its own) {
  at->sql(own_table());
  for (const char* mode : {"DELETE", "WAL"}) {
    CAF_MESSAGE(mode);
    at->sql(std::string{"PRAGMA journal_mode = "} + mode);
    at->run({"enqueue", "q", "--payload", std::string{"before "} + mode});
    const auto serving = at->start({"serve", "--exec", note});
    CAF_CHECK(runs(std::string{"before "} + mode));
    // A row whose end is not written yet would be settled in the new file,
    // without a word.
    CAF_CHECK(
      eventually([&] { return ask("SELECT count(*) FROM jobs") == "0"; }));
    const auto path = at->url().substr(at->url().find(':') + 1);
    fs::copy_file(path, path + ".copy");
    for (const auto* ending : {"-wal", "-shm"})
      fs::remove(path + ending);
    fs::rename(path + ".copy", path);
    at->run({"enqueue", "q", "--payload", std::string{"after "} + mode});
    CAF_CHECK(runs(std::string{"after "} + mode));
    CAF_CHECK(serving->says("was replaced"));
    serving->send(SIGTERM);
    CAF_CHECK_EQUAL(serving->wait().code, 0);
    CAF_CHECK_EQUAL(ask("PRAGMA integrity_check"), "ok");
  }
}

CAF_TEST(F14 a payload that looks like a number reaches its program) {
  at->sql(own_table("JSON")
          + "INSERT INTO jobs (body) VALUES ('{\"user\": 41}'), ('42'), "
            "('1.5'), ('\"43\"')");
  at->run({"serve", "--until-empty", "--exec", note});
  CAF_CHECK_EQUAL(ran(), "{\"user\": 41}\n42\n1.5\n\"43\"\n");
}

// That the very next claim takes it is among the unit tests of SQLite's times.
CAF_TEST(a row due in ISO form is claimed by a service that runs already) {
  at->sql(own_table());
  at->run({"enqueue", "q", "--payload", "first"});
  const auto serving = at->start({"serve", "--exec", note});
  CAF_CHECK(runs("first"));
  at->sql("INSERT INTO jobs (due, body) VALUES "
          "(strftime('%Y-%m-%dT%H:%M:%SZ', 'now'), 'iso')");
  CAF_CHECK(runs("iso"));
}

CAF_TEST_FIXTURE_SCOPE_END()
