#define CAF_SUITE inboxctl_doctor_tables
#include "findings.hpp"
#include "samples.hpp"

using namespace inbox::test;

// What a table cannot keep, as `serve` refuses it or warns of it.

namespace {

const auto queues = row_lock_queue("exec = [\"true\"]\n"
                                   "max_attempts = 3\n"
                                   "dead_letter = \"@dead_mail\"\n");

/// What `serve` says where it is refused, and where it starts.
std::string start_of(const place& at, int code) {
  const auto ended = at.run({"serve", "mail", "--until-empty"});
  CAF_CHECK_EQUAL(ended.code, code);
  return ended.err;
}

} // namespace

CAF_TEST(X-9 what a dead letter would lose is told by doctor and by serve) {
  for_each_server(queues, [](const place& at) {
    healthy(at, "mail");
    at.sql("ALTER TABLE @mail_jobs ADD COLUMN customer varchar(40)");
    const auto advice = of_check(healthy(at, "mail"), "dead letters");
    CAF_CHECK_EQUAL(advice["level"], "advice");
    CAF_CHECK(says(advice, "\"customer\""));
    CAF_CHECK_EQUAL(count_of(start_of(at, 0), "\"customer\""), 1u);
    at.sql(advice["fix"].get<std::string>());
    healthy(at, "mail");
    at.sql("ALTER TABLE @dead_mail ADD COLUMN reason varchar(40) NOT NULL");
    const auto wrong = fault(at, "mail");
    CAF_CHECK(says(wrong, "\"reason\""));
    CAF_CHECK(start_of(at, 1).find(wrong["text"].get<std::string>())
              != std::string::npos);
  });
}

CAF_TEST(F12 a table that keeps finished rows is named with its fix) {
  for_each_server(queues, [](const place& at) {
    at.sql("CREATE TABLE @sent (job bigint, FOREIGN KEY (job) REFERENCES "
           "@mail_jobs (id))");
    const auto advice = of_check(healthy(at, "mail"), "references");
    CAF_CHECK(says(advice, "sent"));
    CAF_CHECK(advice["fix"].get<std::string>().find("ON DELETE CASCADE")
              != std::string::npos);
  });
}

CAF_TEST(attempts that begin at 0 are told of) {
  for_each_server(queues, [](const place& at) {
    CAF_CHECK(of_check(healthy(at, "mail"), "attempts").is_null());
    at.sql("ALTER TABLE @mail_jobs ALTER COLUMN attempt SET DEFAULT 0");
    CAF_CHECK_EQUAL(of_check(healthy(at, "mail"), "attempts")["level"],
                    "advice");
  });
}

CAF_TEST(F06 an engine without transactions is named with its fix) {
  for_each_server(queues, [](const place& at) {
    if (!at.url().starts_with("mysql"))
      return;
    at.sql("ALTER TABLE @mail_jobs ENGINE = MyISAM");
    const auto wrong = fault(at, "mail");
    CAF_CHECK(says(wrong, "MyISAM"));
    at.sql(wrong["fix"].get<std::string>());
    healthy(at, "mail");
  });
}

CAF_TEST(row security is checked on the tables beside the job table) {
  for (const auto& at : places()) {
    if (at->product() != "Postgres")
      continue;
    at->configure("[standard_table]\nname = \"@jobs\"\n[queue.mail]\n");
    CAF_REQUIRE_EQUAL(at->run({"migrate"}).code, 0);
    auto schema = at->table("");
    schema.pop_back();
    const auto role = schema + "_worker";
    at->sql("CREATE ROLE " + role + " LOGIN");
    at->sql("GRANT USAGE ON SCHEMA " + schema + " TO " + role);
    at->sql("GRANT ALL ON ALL TABLES IN SCHEMA " + schema + " TO " + role);
    const auto url = at->url() + (count_of(at->url(), "?") > 0 ? "&" : "?")
                     + "user=" + role;
    const auto check_doctor = [&](int code, std::size_t policies) {
      const auto ended = at->run({"doctor", "mail", "--db", url});
      CAF_MESSAGE(ended.out << ended.err);
      CAF_CHECK_EQUAL(ended.code, code);
      CAF_CHECK_EQUAL(count_of(ended.out, "CREATE POLICY"), policies);
    };
    const auto tables = at->sql("SELECT CAST(tablename AS text) FROM pg_tables "
                                "WHERE tablename NOT IN ('inbox_outbox') AND "
                                "schemaname = '"
                                + schema + "'");
    const auto for_each_table = [&](const std::string& before,
                                    const std::string& after) {
      for (std::size_t row = 0; row < tables->size(); ++row)
        at->sql(before + tables->at(row, 0).to_display() + after);
    };
    at->sql("ALTER TABLE @inbox_control ENABLE ROW LEVEL SECURITY");
    check_doctor(1, 1);
    for_each_table("ALTER TABLE @", " ENABLE ROW LEVEL SECURITY");
    check_doctor(1, tables->size());
    for_each_table("CREATE POLICY inbox ON @", " USING (true)");
    check_doctor(0, 0);
    at->sql("DROP OWNED BY " + role);
    at->sql("DROP ROLE " + role);
  }
}
