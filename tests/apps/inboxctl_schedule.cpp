#define CAF_SUITE inboxctl_schedule
#include "inbox/test/unit.hpp"
#include "samples.hpp"
#include "user.hpp"

#include <csignal>
#include <future>
#include <thread>

using namespace inbox::test;

namespace {

/// A queue with a schedule, which somebody kept until long ago.
void for_each_schedule(const std::function<void(const place&)>& test) {
  const auto schedule = "[schedule.news]\n"
                        "at = \"0 * * * * Europe/Berlin\"\n"
                        "queue = \"emails\"\n"
                        "payload = \"all\"\n"
                        "headers = { lang = \"de\" }\n";
  for_each_place(lease_queue() + schedule, [&](const place& at) {
    at.sql("INSERT INTO @inbox_control (kind, name, value) VALUES ('schedule', "
           "'news', '2026-01-02T06:00:00Z')");
    test(at);
  });
}

nlohmann::json shown(const place& at) {
  return at.run({"schedule", "--json"}).json()["schedules"][0];
}

/// A lock keeps the start from adding the missed slot's job.
finished serve_beside_lock(const place& at) {
  const auto lock = std::async(std::launch::async, [&at] {
    at.sql(at.product() == "Postgres"
             ? "SELECT pg_sleep(2) FROM (SELECT 1 FROM @inbox_control "
               "FOR UPDATE) AS locked"
             : "SELECT SLEEP(2) FROM @inbox_control FOR UPDATE");
  });
  // Lets the lock come first. If it comes later, a test only proves less.
  std::this_thread::sleep_for(std::chrono::milliseconds{200});
  return at.run(
    {"serve", "--until-empty", "--exec", at.script("work", "cat > got\n")});
}

} // namespace

CAF_TEST(serve adds the rows of its queues) {
  for_each_schedule([](const place& at) {
    const auto before = shown(at);
    CAF_CHECK_EQUAL(before["schedule"], "news");
    CAF_CHECK_EQUAL(before["queue"], "emails");
    CAF_CHECK_EQUAL(before["last"], "2026-01-02T06:00:00.000000Z");
    const auto served = at.run(
      {"serve", "--until-empty", "--exec",
       at.script("work", "cat > got\necho \"$INBOX_HEADERS\" > headers\n")});
    CAF_MESSAGE(served.err);
    CAF_CHECK_EQUAL(served.code, 0);
    CAF_CHECK_EQUAL(contents(at.folder() / "got"), "all");
    const auto headers = nlohmann::json::parse(
      contents(at.folder() / "headers"));
    const auto after = shown(at);
    CAF_CHECK_EQUAL(headers["lang"], "de");
    CAF_CHECK_EQUAL(headers["x-schedule-slot"], after["last"]);
    CAF_CHECK(after["last"] > before["last"]);
    CAF_CHECK(after["next"] > after["last"]);
  });
}

CAF_TEST(a run until empty waits for a slot that a lock holds up) {
  for_each_schedule([](const place& at) {
    if (at.product() == "SQLite")
      return;
    CAF_CHECK_EQUAL(serve_beside_lock(at).code, 0);
    CAF_CHECK(fs::exists(at.folder() / "got"));
  });
}

CAF_TEST(a run until empty does not wait for a slot that is rejected) {
  for_each_schedule([](const place& at) {
    if (at.product() == "SQLite")
      return;
    at.sql("ALTER TABLE @jobs ADD CONSTRAINT no_news CHECK (body <> 'all')");
    const auto served = serve_beside_lock(at);
    CAF_MESSAGE(served.err);
    CAF_CHECK(served.code == 0 || served.code == 1); // 1 if the lock came late
    CAF_CHECK(served.says("no_news"));
  });
}

CAF_TEST(a schedule that nobody has kept yet has no last slot) {
  const auto at = sqlite_place(lease_queue()
                               + "[schedule.news]\nat = \"0 0 1 1 *\"\n"
                                 "queue = \"emails\"\n");
  at->sql("DROP TABLE inbox_control");
  CAF_CHECK(shown(*at)["last"].is_null());
  CAF_CHECK_EQUAL(
    at->run({"serve", "--until-empty", "--exec", "/bin/true"}).code, 0);
  CAF_CHECK(shown(*at)["last"].is_null());
  const auto text = at->run({"schedule"}).out;
  CAF_MESSAGE(text);
  CAF_CHECK(text.find("-01-01 00:00") != std::string::npos);
}

#ifdef INBOX_FAULTS
CAF_TEST(a process that dies as it takes a slot has not taken it) {
  for_each_schedule([](const place& at) {
    const auto killed = at.start_by_shell(
                            "INBOX_FAULT=slot:1 exec \"$0\" serve --exec true")
                          ->wait();
    CAF_MESSAGE(killed.err);
    CAF_CHECK_EQUAL(killed.code, 128 + SIGKILL);
    const auto rows = [&at] {
      return at.sql("SELECT count(*) FROM @jobs")->at(0, 0).to_display();
    };
    CAF_CHECK_EQUAL(shown(at)["last"], "2026-01-02T06:00:00.000000Z");
    CAF_CHECK_EQUAL(rows(), "0");
    CAF_CHECK_EQUAL(at.run({"serve", "--until-empty", "--exec", "true"}).code,
                    0);
    CAF_CHECK_EQUAL(rows(), "1"); // which is done
  });
}
#endif
