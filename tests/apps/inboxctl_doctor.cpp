#define CAF_SUITE inboxctl_doctor
#include "findings.hpp"
#include "inbox/test/unit.hpp"
#include "samples.hpp"
#include "user.hpp"

using namespace inbox::test;

namespace {

const auto queues = lease_queue("max_attempts = 3\ndead_letter = \"dead\"\n");

void drop_index(const place& at) {
  at.sql(at.url().starts_with("mysql") ? "DROP INDEX jobs_claim ON @jobs"
                                       : "DROP INDEX @jobs_claim");
}

} // namespace

CAF_TEST(a table as ddl makes it is healthy) {
  for_each_place(queues, [](const place& at) {
    const auto all = healthy(at);
    // "PostgreSQL", "MariaDB" or "MySQL", "SQLite"
    CAF_CHECK(says(of_check(all, "server"), at.product().substr(0, 5)));
    CAF_CHECK(says(of_check(all, "plan"), "jobs_claim"));
    for (const auto* check : {"columns", "statements", "clock", "index"})
      CAF_CHECK_EQUAL(of_check(all, check)["level"], "fine");
  });
}

CAF_TEST(B01 the index that is missing is printed and mends it) {
  for_each_place(queues, [](const place& at) {
    drop_index(at);
    const auto missing = fault(at);
    CAF_CHECK_EQUAL(missing["check"], "index");
    CAF_CHECK(says(missing, "queue") && says(missing, "due"));
    at.sql(missing["fix"].get<std::string>());
    healthy(at);
  });
}

CAF_TEST(an index without the due time behind the name is no index) {
  for_each_place(queues, [](const place& at) {
    drop_index(at);
    at.sql("CREATE INDEX other ON @jobs (queue, id)");
    CAF_CHECK_EQUAL(fault(at)["check"], "index");
  });
}

CAF_TEST(a missing table or column is named) {
  for_each_place(queues, [](const place& at) {
    at.sql("DROP TABLE @jobs");
    const auto no_table = fault(at);
    CAF_CHECK_EQUAL(no_table["check"], "columns");
    at.create_tables();
    at.sql("ALTER TABLE @jobs RENAME COLUMN meta TO other");
    const auto no_column = fault(at);
    CAF_CHECK_EQUAL(no_column["check"], "columns");
    CAF_CHECK(says(no_column, "\"meta\"") && says(no_column, "headers"));
  });
}

CAF_TEST(a column whose type cannot play its role is named) {
  for_each_place(queues, [](const place& at) {
    at.sql("ALTER TABLE @jobs DROP COLUMN attempt");
    at.sql("ALTER TABLE @jobs ADD COLUMN attempt text");
    const auto wrong = fault(at);
    CAF_CHECK_EQUAL(wrong["check"], "columns");
    CAF_CHECK(says(wrong, "\"attempt\"") && says(wrong, "an integer"));
  });
}

CAF_TEST(B22 a due time that the server moves by itself is named) {
  for_each_server(queues, [](const place& at) {
    if (at.product() == "Postgres")
      return;
    at.sql("ALTER TABLE @jobs MODIFY due timestamp NOT NULL DEFAULT "
           "CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP");
    const auto moved = fault(at);
    CAF_CHECK(says(moved, "column due") && says(moved, "ON UPDATE"));
  });
}

CAF_TEST(a dead letters table that is missing or narrower is named) {
  for_each_place(dead_letters_queue(), [](const place& at) {
    healthy(at, "bare");
    at.sql("ALTER TABLE @dead DROP COLUMN body");
    const auto seen = of_check(findings_of(at, false, "bare"), "dead letters");
    CAF_CHECK_EQUAL(seen["level"], "fault");
    CAF_CHECK(says(seen, "\"body\""));
    at.sql("DROP TABLE @dead");
    CAF_CHECK_EQUAL(
      of_check(findings_of(at, false, "bare"), "dead letters")["level"],
      "fault");
  });
}

CAF_TEST(a due time that is none is named on SQLite) {
  const auto at = sqlite_place(queues);
  at->run({"enqueue", "emails", "--payload", "x"});
  healthy(*at);
  at->sql("UPDATE jobs SET due = 'tomorrow'");
  const auto wrong = fault(*at);
  CAF_CHECK_EQUAL(wrong["check"], "times");
  CAF_CHECK(says(wrong, "row 1"));
}

CAF_TEST(advice does not fail) {
  for_each_server(queues, [](const place& at) {
    if (at.product() != "Postgres")
      return;
    at.sql("ALTER TABLE @jobs SET (fillfactor = 100)");
    const auto advice = of_check(healthy(at), "fillfactor");
    CAF_CHECK_EQUAL(advice["level"], "advice");
    at.sql(advice["fix"].get<std::string>());
    CAF_CHECK_EQUAL(of_check(healthy(at), "fillfactor")["level"], "fine");
  });
}

CAF_TEST(advice for a partitioned table runs and keeps its primary key) {
  for_each_server(queues, [](const place& at) {
    if (at.product() != "Postgres")
      return;
    at.sql("ALTER TABLE @jobs RENAME TO old");
    at.sql("CREATE TABLE @jobs (LIKE @old INCLUDING DEFAULTS, PRIMARY KEY "
           "(queue, id)) PARTITION BY LIST (queue)");
    at.sql("CREATE TABLE @rest PARTITION OF @jobs DEFAULT");
    at.sql("CREATE INDEX ON @jobs (queue, urgency, due, id) WHERE done_at "
           "IS NULL");
    at.sql("ALTER TABLE @rest SET (fillfactor = 100)");
    const auto all = healthy(at);
    CAF_CHECK(!says(of_check(all, "settlements"), "pkey"));
    at.sql(of_check(all, "fillfactor")["fix"].get<std::string>());
    CAF_CHECK_EQUAL(of_check(healthy(at), "fillfactor")["level"], "fine");
  });
}

CAF_TEST(a queue that stands still is told why) {
  for_each_place(queues, [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x", "--count", "2"});
    CAF_CHECK(of_check(healthy(at), "waiting").is_null());
    CAF_CHECK(of_check(healthy(at), "groups").is_null());
    at.sql("UPDATE @jobs SET due = '2020-01-01 00:00:00'");
    CAF_CHECK(says(of_check(healthy(at), "waiting"), "no job is running"));
    at.sql("UPDATE @jobs SET locked_until = '2099-01-01 00:00:00' "
           "WHERE id = 1");
    CAF_CHECK(
      says(of_check(healthy(at), "waiting"),
           "(job 1): there are too few workers, or handlers are stuck"));
    at.sql("UPDATE @jobs SET queue = 'dead' WHERE id = 1");
    CAF_CHECK(of_check(healthy(at), "groups").is_null());
    at.sql("UPDATE @jobs SET queue = 'emials' WHERE id = 2");
    const auto groups = of_check(healthy(at), "groups");
    CAF_CHECK_EQUAL(groups["level"], "advice");
    CAF_CHECK(says(groups, "\"emials\""));
    CAF_CHECK(!says(groups, "dead"));
  });
}

CAF_TEST(a row that is in work for long is told of) {
  for_each_place(queues, [](const place& at) {
    at.run({"enqueue", "emails", "--payload", "x"});
    at.sql("UPDATE @jobs SET due = '2026-01-01 00:00:00', locked_until = "
           "'2099-01-01 00:00:00'");
    const auto seen = of_check(healthy(at), "in work");
    CAF_CHECK(says(seen, "(job 1): its handler is slow or stuck"));
  });
}

CAF_TEST(a program that is not there is a fault) {
  const auto at = sqlite_place(lease_queue("exec = [\"./gone\"]\n"));
  CAF_CHECK_EQUAL(fault(*at)["check"], "program");
}

CAF_TEST(an inboxctl that was copied without its helpers is a fault) {
  const auto at = sqlite_place(lease_queue("exec = [\"true\"]\n"));
  const auto ended
    = at->start_by_shell("cp \"$0\" alone && ./alone doctor")->wait();
  CAF_CHECK_EQUAL(ended.code, 1);
  CAF_CHECK_EQUAL(count_of(ended.out, "inboxctl-launch"), 1u);
}

CAF_TEST(B69 workers that never get a session are named) {
  for_each_server(row_lock_queue("workers = 8\n"), [](const place& at) {
    const auto advice = of_check(healthy(at, "mail"), "sessions");
    CAF_CHECK_EQUAL(advice["level"], "advice");
    CAF_CHECK(says(advice, "give the pool 9 connections"));
    at.configure(row_lock_queue("workers = 7\n"));
    CAF_CHECK(of_check(healthy(at, "mail"), "sessions").is_null());
  });
}

CAF_TEST(B43 the queue of announcements is looked at) {
  for_each_server(queues, [](const place& at) {
    if (at.product() == "Postgres")
      CAF_CHECK(says(of_check(healthy(at), "announcing"), "0% full"));
  });
}

CAF_TEST(people read a verdict and a line for each check) {
  const auto at = sqlite_place(queues);
  drop_index(*at);
  const auto ended = at->run({"doctor"});
  CAF_CHECK_EQUAL(ended.code, 1);
  CAF_CHECK(ended.out.starts_with("emails (jobs): 1 problem\n"));
  CAF_CHECK(ended.out.find("  error    index") != std::string::npos);
  CAF_CHECK(ended.out.find("CREATE INDEX") != std::string::npos);
}

CAF_TEST(what no table mends is refused before it is looked at) {
  const auto at = sqlite_place();
  at->configure(row_lock_queue());
  CAF_CHECK_EQUAL(at->run({"doctor"}).code, 2);
  CAF_CHECK_EQUAL(at->run({"doctor", "nobody"}).code, 2);
  at->configure(queues);
  const auto unreachable = at->run(
    {"doctor", "--db", "postgres://ada:s3cret@127.0.0.1:1/none"});
  CAF_CHECK_EQUAL(unreachable.code, 1);
  CAF_CHECK(unreachable.says("127.0.0.1"));
  CAF_CHECK(!unreachable.says("s3cret"));
}
