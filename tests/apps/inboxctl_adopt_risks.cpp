#define CAF_SUITE inboxctl_adopt_risks
#include "inbox/test/unit.hpp"

#include "user.hpp"

using namespace inbox::test;

namespace {

finished adopt(const place& at, std::vector<std::string> flags = {}) {
  flags.insert(flags.begin(),
               {"init", at.url(), "--table", at.table("jobs"), "--apply"});
  return at.run(flags);
}

bool doctor_says(const place& at, const std::string& text) {
  return count_of(at.run({"doctor", "--json"}).out, text) > 0;
}

std::string count_jobs(const place& at, const std::string& condition) {
  return at.sql("SELECT count(*) FROM @jobs WHERE " + condition)
    ->at(0, 0)
    .to_display();
}

} // namespace

CAF_TEST(a unique key that finished jobs would keep is asked about) {
  for (const auto& at : places()) {
    at->sql("CREATE TABLE @jobs (id integer PRIMARY KEY, job_key varchar(9))");
    const auto table = at->table("jobs");
    const auto index = table.substr(table.find('.') + 1) + "_one";
    at->sql("CREATE UNIQUE INDEX " + index + " ON @jobs (job_key)");
    const auto asked = adopt(*at, {"--add", "status"});
    CAF_CHECK(asked.code == 2 && asked.says("--ignore " + index));
    CAF_CHECK_EQUAL(adopt(*at, {"--add", "status", "--ignore", index}).code, 0);
    CAF_CHECK(doctor_says(*at, "also covers finished jobs"));
  }
}

CAF_TEST(a unique index on running jobs does not stop the queue) {
  for (const auto& at : places()) {
    at->sql("CREATE TABLE @jobs (id integer PRIMARY KEY, account varchar(9),"
            " status varchar(9) NOT NULL DEFAULT 'pending')");
    at->sql("INSERT INTO @jobs (id, account) VALUES (1, 'a'), (2, 'a'), (3, "
            "'a'), (4, NULL)");
    CAF_REQUIRE_EQUAL(adopt(*at).code, 0);
    if (at->url().starts_with("mysql"))
      at->sql("ALTER TABLE @jobs ADD busy varchar(9) AS"
              " (IF(status = 'running', account, NULL)) STORED UNIQUE");
    else
      at->sql("CREATE UNIQUE INDEX one_at_a_time ON @jobs (account) WHERE "
              "status = 'running'");
    CAF_CHECK(doctor_says(*at, "involves a column that libinbox writes"));
    const auto serving = at->start(
      {"serve", "--workers", "3", "--exec", "true"});
    CAF_CHECK(
      eventually([&] { return count_jobs(*at, "status = 'done'") == "4"; }));
  }
}

CAF_TEST(a column with times in the future is asked about) {
  for (const auto& at : places()) {
    at->sql("CREATE TABLE @jobs (id integer PRIMARY KEY, faellig "
            + std::string{at->url().starts_with("postgres") ? "timestamptz"
                                                            : "datetime"}
            + ")");
    at->sql("INSERT INTO @jobs VALUES (1, '2999-01-01 00:00:00')");
    const auto asked = adopt(*at, {"--delete-finished"});
    CAF_CHECK(asked.code == 2 && asked.says("--role retry_after=faellig"));
    CAF_CHECK_EQUAL(
      adopt(*at, {"--delete-finished", "--ignore", "faellig"}).code, 0);
    CAF_CHECK(doctor_says(*at, "faellig lies in the future"));
  }
}

CAF_TEST(a job has the attempt limit of its own column) {
  for (const std::string column : {"max_attempts", "retry_limit"})
    for (const auto& at : places()) {
      at->sql("CREATE TABLE @jobs (id integer PRIMARY KEY, status varchar(9) "
              "DEFAULT 'pending', "
              + column + " integer DEFAULT 9)");
      at->sql(std::string{"INSERT INTO @jobs VALUES "}
              + (column == "retry_limit"
                   ? "(1, 'pending', 0), (2, 'pending', 1)"
                   : "(1, 'pending', 1), (2, 'pending', 2)"));
      CAF_REQUIRE_EQUAL(adopt(*at).code, 0);
      at->run({"serve", "--until-empty", "--exec", "false"});
      CAF_CHECK_EQUAL(count_jobs(*at, "status = 'failed' AND id = 1"), "1");
      CAF_CHECK_EQUAL(count_jobs(*at, "status = 'failed' AND attempts < id"),
                      "0");
    }
}
