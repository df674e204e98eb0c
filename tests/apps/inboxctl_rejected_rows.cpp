// What commands and services do beside a row that the database rejects.
#define CAF_SUITE inboxctl_rejected_rows
#include <csignal>

#include "inbox/test/unit.hpp"
#include "outbox_samples.hpp"

using namespace inbox::test;

namespace {

/// Makes the database reject that kind of write to the rows that match.
void reject_rows(const place& at, const std::string& write,
                 const std::string& table, const std::string& condition) {
  const auto event = " BEFORE " + write + " ON @" + table + " FOR EACH ROW ";
  const auto name = "no_" + write;
  if (at.product() == "SQLite") {
    at.sql("CREATE TRIGGER " + name + event + "WHEN " + condition
           + " BEGIN SELECT RAISE(ABORT, 'frozen'); END");
  } else if (at.product() == "Postgres") {
    at.sql("CREATE OR REPLACE FUNCTION @refuse() RETURNS trigger LANGUAGE "
           "plpgsql AS 'BEGIN RAISE ''frozen''; END'");
    at.sql("CREATE TRIGGER " + name + event + "WHEN (" + condition
           + ") EXECUTE FUNCTION @refuse()");
  } else {
    at.sql("CREATE TRIGGER @" + name + event + "BEGIN IF " + condition
           + " THEN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'frozen'; END "
             "IF; END");
  }
}

/// Runs a test at each place, with that many jobs in the standard table.
void with_standard_jobs(int count, const std::string& settings,
                        const std::function<void(const place&)>& test) {
  for (const auto& at : places()) {
    CAF_MESSAGE(at->product());
    at->configure("[standard_table]\nname = \"@inbox_jobs\"\n[queue.other]\n"
                  "[queue.q]\nexec = [\"true\"]\n"
                  + settings);
    CAF_REQUIRE_EQUAL(at->run({"migrate"}).code, 0);
    at->run(
      {"enqueue", "q", "--payload", "x", "--count", std::to_string(count)});
    test(*at);
  }
}

std::size_t count_jobs(const place& at, const std::string& condition) {
  return at.sql("SELECT id FROM @inbox_jobs WHERE " + condition)->size();
}

void check_left(const finished& ended, const std::string& ids) {
  CAF_MESSAGE(ended.out << ended.err);
  CAF_CHECK_EQUAL(ended.code, 1);
  CAF_CHECK(ended.says("could not change " + ids + ": "));
  CAF_CHECK(ended.says("frozen"));
}

} // namespace

CAF_TEST(bulk commands change all other jobs and name the rejected ones) {
  with_standard_jobs(40, "", [](const place& at) {
    const std::string odd = "OLD.id IN (2, 31) AND ";
    reject_rows(at, "UPDATE", "inbox_jobs",
                odd
                  + "(NEW.queue <> 'q' OR NEW.status = 'discarded' OR "
                    "OLD.status = 'failed' AND NEW.status = 'pending')");
    reject_rows(at, "DELETE", "inbox_jobs", odd + "1 = 1");
    check_left(at.run({"move", "q", "--to", "other"}), "2, 31");
    CAF_CHECK_EQUAL(count_jobs(at, "queue = 'other'"), 38U);
    at.sql("UPDATE @inbox_jobs SET queue = 'q'");
    check_left(at.run({"cancel", "q", "2", "3"}), "2");
    check_left(at.run({"cancel", "q", "--state", "ready"}), "2, 31");
    CAF_CHECK_EQUAL(count_jobs(at, "status = 'discarded'"), 38U);
    CAF_CHECK_EQUAL(count_jobs(at, "status = 'pending' AND attempts = 0"), 2U);
    at.sql("UPDATE @inbox_jobs SET status = 'failed', finished_at = run_at");
    check_left(at.run({"redrive", "q"}), "2, 31");
    CAF_CHECK_EQUAL(count_jobs(at, "status = 'pending'"), 38U);
    at.sql("UPDATE @inbox_jobs SET status = 'done', finished_at = "
           "'2020-01-01 00:00:00'");
    const auto pruned = at.run({"prune", "q", "--older-than", "1s", "--json"});
    check_left(pruned, "2, 31");
    CAF_CHECK_EQUAL(pruned.json()["queues"][0]["rejected"].size(), 2U);
    CAF_CHECK_EQUAL(count_jobs(at, "1 = 1"), 2U);
  });
}

CAF_TEST(outbox commands change all other records) {
  for_each_place(routed(), [](const place& at) {
    leave(at, "emails", {"one", "two", "three"});
    reject_rows(at, "UPDATE", "box", "OLD.id = 2");
    check_left(at.run({"outbox", "drop", "emails", "--id", "1", "2", "3"}),
               "2");
    CAF_CHECK_EQUAL(stats_of(at)["waiting"], 1);
    check_left(at.run({"outbox", "resend", "emails", "--id", "1", "2", "3"}),
               "2");
    CAF_CHECK_EQUAL(stats_of(at)["waiting"], 3);
  });
}

CAF_TEST(a service prunes behind a whole page of rejected jobs) {
  const auto at = sqlite_place();
  at->configure("[standard_table]\n[queue.q]\nexec = [\"true\"]\n");
  at->run({"migrate"});
  at->run({"enqueue", "q", "--payload", "x", "--count", "1010"});
  at->sql("UPDATE inbox_jobs SET status = 'done', finished_at = "
          "'2020-01-01 00:00:00'");
  // Unlike RAISE, an overflow is no constraint's error.
  at->sql("CREATE TRIGGER no BEFORE DELETE ON inbox_jobs WHEN OLD.id <= 1000 "
          "BEGIN SELECT abs(-9223372036854775807 - 1); END");
  const auto service = at->start({"serve"});
  CAF_CHECK(service->says("could not be deleted"));
  CAF_CHECK_EQUAL(count_jobs(*at, "id > 1000"), 0U);
  CAF_CHECK_EQUAL(count_of(service->err(), " id=1\n"), 1U);
}

CAF_TEST(a rejected outcome is logged once for each job) {
  with_standard_jobs(2, "workers = 2\n", [](const place& at) {
    reject_rows(at, "UPDATE", "inbox_jobs", "NEW.status = 'done'");
    const auto service = at.start({"serve", "q"});
    CAF_CHECK(service->says("id=1 event=ack"));
    CAF_CHECK(service->says("id=2 event=ack"));
    service->send(SIGTERM); // which tries both outcomes once more
    const auto log = service->wait().err;
    CAF_MESSAGE(log);
    CAF_CHECK_EQUAL(count_of(log, "the database rejects"), 2U);
  });
}
