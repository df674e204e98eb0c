#define CAF_SUITE conformance_table_faults
#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;

// Tables that one database lets people make, and that cannot keep a promise.

namespace {

/// A role of the test's own, which the services' sessions take on.
class other_role {
public:
  explicit other_role(stand& s) : s_{s}, name_{s.place_name() + "_worker"} {
    s_.db().run("CREATE ROLE " + name_ + "; GRANT USAGE ON SCHEMA "
                + s_.schema() + " TO " + name_);
    s_.session_options = {"role=" + name_};
  }
  ~other_role() {
    try {
      s_.db().run("DROP OWNED BY " + name_ + "; DROP ROLE " + name_);
    } catch (const std::exception& e) {
      CAF_ERROR(e.what());
    }
  }
  other_role(const other_role&) = delete;
  other_role& operator=(const other_role&) = delete;

  void grant(const std::string& rights) const {
    s_.db().run("GRANT " + rights + " ON ALL TABLES IN SCHEMA " + s_.schema()
                + " TO " + name_);
  }
  const std::string& name() const { return name_; }

private:
  stand& s_;
  std::string name_;
};

} // namespace

CONFORMANCE("F01", "a handler may write what refers to its own row") {
  stand s{where};
  s.db().run(
    "CREATE TABLE sent (job bigint REFERENCES jobs ON DELETE SET NULL)");
  s.add();
  s.serve(s.queue(), [&](const call& c, context&) {
    const auto beside = s.client();
    beside->run("SET lock_timeout = '5s'; INSERT INTO sent VALUES ("
                + std::to_string(c.id) + ")");
    return ack();
  });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.count("sent"), 1);
}

CONFORMANCE("F03", "a published table without an identity is refused") {
  stand s{where};
  s.db().run(
    "ALTER TABLE jobs DROP CONSTRAINT jobs_pkey, ADD CONSTRAINT one_id "
    "UNIQUE (id); CREATE PUBLICATION "
    + s.place_name() + " FOR TABLE jobs");
  const std::string remedy = "REPLICA IDENTITY USING INDEX one_id";
  const auto why = s.refusal_of(s.queue());
  CAF_MESSAGE(why.to_string());
  CAF_CHECK(says(why, remedy));
  s.db().run("ALTER TABLE jobs " + remedy);
  s.add();
  s.serve(s.queue(), ack());
  INBOX_UNTIL(s, s.count() == 0);
  s.db().run("DROP PUBLICATION " + s.place_name());
}

CONFORMANCE("F04", "rows that a role may not see or end are told of by name") {
  stand s{where};
  const other_role worker{s};
  const auto refused_for = [&](std::string_view part) {
    const auto why = s.refusal_of(s.queue());
    CAF_MESSAGE(why.to_string());
    CAF_CHECK(says(why, part) && says(why, worker.name()));
  };
  worker.grant("SELECT, UPDATE, INSERT");
  refused_for("lacks the right to DELETE on");
  worker.grant("DELETE");
  s.db().run("ALTER TABLE jobs ENABLE ROW LEVEL SECURITY");
  refused_for("no policy lets it SELECT");
  s.db().run("CREATE POLICY see ON jobs FOR SELECT USING (true)");
  refused_for("no policy lets it UPDATE, DELETE any row");
  s.db().run("CREATE POLICY work ON jobs USING (true)");
  s.add();
  s.stop(s.serve(s.queue(), ack()));
  CAF_CHECK_EQUAL(s.logged("row level security", log_level::warning), 1u);
}

CONFORMANCE("F06", "an engine without transactions is refused by its name") {
  stand s{where, {.group = false}};
  const auto queue = s.queue(
    {.max_attempts = 1, .dead_letter = s.name("dead")});
  s.create(queue);
  for (const std::string table : {"dead", "jobs"}) {
    s.db().run("ALTER TABLE " + table + " ENGINE = MyISAM");
    const auto why = s.refusal_of(queue);
    CAF_MESSAGE(why.to_string());
    CAF_CHECK(says(why, "MyISAM"));
    CAF_CHECK(says(why, "ALTER TABLE " + s.name(table) + " ENGINE = InnoDB"));
  }
}

CONFORMANCE("F09", "a zero date is no due time and nobody's lease") {
  stand s{where};
  s.add_many(3);
  s.db().run("SET sql_mode = ''");
  s.db().run("UPDATE jobs SET retry_after = '0000-00-00 00:00:00'");
  if (s.is_lease())
    s.db().run("UPDATE jobs SET locked_until = '0000-00-00 00:00:00'");
  s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 3u);
}
