#define CAF_SUITE conformance_startup
#include "operators.hpp"

#include <cstdlib>
#include <filesystem>
#include <future>
#include <thread>

#include "inbox/test/proxy.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct empty_source final : source {
  expected<std::vector<outgoing>> receive(std::size_t, duration,
                                          const std::stop_token&) override {
    std::this_thread::sleep_for(10ms);
    return std::vector<outgoing>{};
  }
  expected<void> acknowledge() override { return {}; }
  std::string description() const override { return "empty"; }
};

} // namespace

CONFORMANCE("C-100", "an unreachable database ends the start with a reason") {
  stand s{where};
  s.other_url = s.is_sqlite() ? "sqlite:/nowhere/at/all.db"
                              : s.over_tcp(1, "inbox:s3cret");
  const auto why = s.refusal_of(s.queue());
  check_refused(why, errc::connect, {s.is_sqlite() ? "" : "at 127.0.0.1:1: "});
  CAF_CHECK(why.is_retryable());
  CAF_CHECK(!says(why, "s3cret"));
}

CONFORMANCE("C-100", "a service that may wait starts when the database comes") {
  stand s{where};
  s.add();
  s.how_served.wait_for_database = true;
  s.how_connected.connect_timeout = 200ms;
  std::unique_ptr<proxy> between;
  const auto file = s.file();
  if (!s.is_sqlite()) {
    between = std::make_unique<proxy>(s.server_port());
    between->stall_connections(true);
    s.other_url = s.over_tcp(between->port());
  } else {
    std::filesystem::rename(file, file + ".away");
  }
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  auto started = std::async(std::launch::async, [&] { return served.start(); });
  CAF_CHECK(started.wait_for(900ms) == std::future_status::timeout);
  if (between)
    between->stall_connections(false);
  else
    std::filesystem::rename(file + ".away", file);
  CAF_CHECK(started.get().has_value());
  INBOX_UNTIL(s, s.seen.size() == 1 && s.count() == 0);
  CAF_CHECK(served.stop().has_value());
}

CONFORMANCE("C-100", "a start that waits outlives a connection lost in its checks") {
  // The words occur in the checks of the queue, the schedule and the ingest.
  for (const auto* word : {"jobs", "reports", "inbox_ingested"}) {
    stand s{where};
    s.add();
    s.db().run(
      control_table{operator_beside{s}.speaks(), s.queue().description.name()}
        .ddl());
    s.how_served.wait_for_database = true;
    proxy between{s.server_port()};
    s.other_url = s.over_tcp(between.port());
    between.arm(fault::cut_before, word);
    auto& served = s.make_service();
    served.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
    served.schedule("@yearly", {.name = "emails"}, {.name = "reports"});
    served.ingest(shared_source{std::make_shared<empty_source>()}, s.queue());
    auto started = std::async(std::launch::async,
                              [&] { return served.start(); });
    CAF_CHECK(started.wait_for(900ms) == std::future_status::timeout);
    between.heal();
    unbox(started.get());
    INBOX_UNTIL(s, s.count() == 0);
    s.stop(served);
  }
}

CONFORMANCE("B69", "workers that never get a session are told of at start") {
  const bool keeps = !is_lease(where) && !is_sqlite(where);
  for (const std::uint32_t workers : {2U, 3U}) {
    stand s{where};
    s.sessions = 3;
    s.stop(s.serve(s.queue({.workers = workers}), ack()));
    CAF_CHECK_EQUAL(s.logged("need a connection each", log_level::warning),
                    keeps && workers == 3 ? 1U : 0U);
  }
}

CONFORMANCE("C-100", "a refused login is told without the password") {
  stand s{where};
  s.other_url = s.over_tcp(0, "locked:wr0ng-s3cret");
  const auto why = s.refusal_of(s.queue());
  check_refused(why, errc::login_refused);
  CAF_CHECK(!says(why, "s3cret"));
  CAF_CHECK(s.whole_log().find("s3cret") == std::string::npos);
}

CONFORMANCE("C-103", "a missing table is named before the first claim") {
  stand s{where};
  s.db().run("DROP TABLE jobs");
  const auto why = s.refusal_of(s.queue());
  check_refused(why, errc::schema, {"jobs"});
  CAF_CHECK_EQUAL(why.subscription(), "emails");
  CAF_CHECK(!why.statement().empty());
  CAF_CHECK(!why.is_retryable());
}

CONFORMANCE("C-103", "a missing column is named") {
  stand s{where};
  s.db().run("ALTER TABLE jobs RENAME COLUMN attempt TO tries");
  check_refused(s.refusal_of(s.queue()), errc::schema, {"attempt", "jobs"});
}

CONFORMANCE("C-103", "a dead-letter table that is missing is named") {
  stand s{where, {.group = false}};
  check_refused(s.refusal_of(s.queue(
                  {.max_attempts = 2, .dead_letter = s.name("nowhere")})),
                errc::schema, {"nowhere"});
}

CONFORMANCE("C-104", "a column of an impossible type is refused") {
  const auto column_as = [&](const char* column, const char* type) {
    stand s{where};
    s.db().run("ALTER TABLE jobs DROP COLUMN " + std::string{column}
               + ", ADD COLUMN " + column + " " + type);
    const auto why = s.refusal_of(s.queue());
    check_refused(why, errc::schema, {"jobs"});
    // Postgres names the column or, for an operator, the types.
    CAF_CHECK(says(why, column) || says(why, type));
    CAF_CHECK(!why.statement().empty());
  };
  column_as("attempt", "text");
  column_as("attempt", "numeric");
  column_as("retry_after", "bigint");
  column_as("payload", "integer");
  if (is_lease(where))
    column_as("locked_until", "bigint");
}

CONFORMANCE("C-105", "half a retry declaration is refused") {
  const auto check = [where](shape has, subscription_settings how,
                             std::initializer_list<std::string_view> parts) {
    stand s{where, has};
    check_refused(s.refusal_of(s.queue(std::move(how))), errc::declaration,
                  parts);
  };
  check({}, {.max_attempts = 3}, {"dead_letter", "emails"});
  check({}, {.dead_letter = "dead"}, {"max_attempts", "emails"});
  check({.group = false, .attempt = false},
        {.max_attempts = 3, .dead_letter = "dead"}, {"attempt"});
  check({.group = false}, {.max_attempts = 3, .dead_letter = "a.b.c"},
        {"a.b.c"});
}

CONFORMANCE("C-108", "a form that is not served is refused, not replaced") {
  stand s{where};
  table_spec spec;
  spec.schema = s.schema();
  spec.name = "jobs";
  spec.columns = {{"id", column_role::id, true, column_type::integer},
                  {"name", column_role::group, false, column_type::text},
                  {"payload", column_role::payload, false, column_type::bytes}};
  if (s.is_sqlite())
    check_refused(s.refusal_of({"emails", unbox(table::make(spec)), {}}),
                  errc::unsupported_form, {"locked_until"});
  spec.fifo = true;
  spec.columns.push_back(
    {"locked_until", column_role::locked_until, false, column_type::time});
  spec.custom = {{event::claim,
                  {},
                  {"UPDATE jobs SET locked_until = :locked_until WHERE id IN "
                   "(SELECT id FROM jobs LIMIT :limit) RETURNING id"}}};
  check_refused(s.refusal_of({"emails", unbox(table::make(spec)), {}}),
                s.is_mariadb() ? errc::declaration : errc::unsupported_fifo,
                {"custom claim"});
}

CONFORMANCE("C-110", "a queue is served once by a service") {
  stand s{where};
  auto& served = s.make_service();
  served.serve(s.queue({}, "emails"), s.seen.answering(ack()));
  served.serve(s.queue({.group = "emails"}, "again"), s.seen.answering(ack()));
  check_refused(refusal(served.start()), errc::already_subscribed,
                {"jobs", "emails"});
  stand whole{where, {.group = false}};
  auto& other = whole.make_service();
  other.serve(whole.queue({}, "one"), s.seen.answering(ack()));
  other.serve(whole.queue({}, "two"), s.seen.answering(ack()));
  check_refused(refusal(other.start()), errc::already_subscribed);
  // Two groups of one table are two queues.
  auto& both = s.make_service();
  both.serve(s.queue({}, "emails"), s.seen.answering(ack()));
  both.serve(s.queue({}, "other"), s.seen.answering(ack()));
  CAF_CHECK(both.start().has_value());
}

CONFORMANCE("C-113", "after its end a service takes no rows") {
  stand s{where};
  auto& served = s.serve(s.queue(), ack());
  check_refused(refusal(served.enqueue("emails", {.headers = {{"a", "b"}}})),
                errc::missing_role);
  CAF_CHECK(served.stop().has_value());
  check_refused(refusal(served.enqueue("emails", new_row{})), errc::closed);
  CAF_CHECK_EQUAL(s.count(), 0);
}

CONFORMANCE("C-113", "a failed insert names queue and table") {
  stand s{where};
  auto& served = s.serve(s.queue({.poll_interval = 1h}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims == 1);
  s.db().run("ALTER TABLE jobs RENAME TO elsewhere");
  const auto why = refusal(served.enqueue("emails", new_row{}));
  CAF_CHECK_EQUAL(why.subscription(), "emails");
  CAF_CHECK(says(why, "jobs"));
}

CONFORMANCE("C-115", "failed claims are a second apart and end by themselves") {
  stand s{where};
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 2);
  s.db().run("ALTER TABLE jobs RENAME TO away");
  std::vector<time_point> failed;
  INBOX_UNTIL(s, [&] {
    if (s.figures(served).failed_claims > failed.size())
      failed.push_back(host_now());
    return failed.size() == 3;
  }());
  CAF_CHECK(failed[2] - failed[1] > 900ms);
  // C-112: the failing statement or event is named.
  CAF_CHECK(s.logged("jobs", log_level::warning) >= 1);
  s.db().run("ALTER TABLE away RENAME TO jobs");
  s.add();
  INBOX_UNTIL(s, s.seen.size() == 1 && s.count() == 0);
}

CONFORMANCE("D8", "a table without its claims' index is told of once a start") {
  stand s{where};
  s.stop(s.serve(s.queue(), ack()));
  CAF_CHECK_EQUAL(s.logged("has no index"), 0u);
  s.db().run(s.is_mariadb() ? "DROP INDEX jobs_claim ON jobs"
                            : "DROP INDEX jobs_claim");
  s.db().run(s.is_postgres() ? "CREATE INDEX other ON jobs (retry_after, name)"
                             : "CREATE INDEX other ON jobs (name, id)");
  s.stop(s.serve(s.queue(), ack()));
  CAF_CHECK_EQUAL(s.logged("has no index", log_level::warning), 1u);
  const auto log = s.whole_log();
  const auto create = log.find("CREATE INDEX");
  CAF_REQUIRE(create != std::string::npos);
  s.db().run(log.substr(create, log.find(';', create) - create));
  s.stop(s.serve(s.queue(), ack()));
  CAF_CHECK_EQUAL(s.logged("has no index"), 1u);
}

CONFORMANCE("C-117", "a pool's description holds no credential and no path") {
  stand s{where};
  if (!s.is_sqlite())
    s.other_url = s.over_tcp(5432, "someone:s3cret");
  const auto text = unbox(s.make_pool().to)->description();
  CAF_CHECK_EQUAL(text, s.is_sqlite()     ? "sqlite"
                        : s.is_postgres() ? "postgres at 127.0.0.1:5432"
                                          : "mysql at 127.0.0.1:5432");
}

CONFORMANCE("B22", "a due time that the server moves by itself is refused") {
  stand s{where};
  const auto id = s.add({.due_in = 1h});
  // What older servers make of a table's first TIMESTAMP.
  s.db().run("ALTER TABLE jobs MODIFY retry_after timestamp(6) NOT NULL "
             "DEFAULT CURRENT_TIMESTAMP(6) ON UPDATE CURRENT_TIMESTAMP(6)");
  const auto due = s.find(id)->due;
  check_refused(s.refusal_of(s.queue()), errc::schema,
                {"retry_after", "ON UPDATE"});
  CAF_CHECK(s.find(id)->due == due);
}

CONFORMANCE("B20", "clocks too far apart for the lease are refused") {
  for (const auto skew : {12s, -12s}) {
    stand s{where};
    s.how_served.clock = [skew] { return host_now() + skew; };
    const auto why = s.refusal_of(s.queue({.lease = 30s}));
    check_refused(why, errc::clock_skew);
    CAF_CHECK_EQUAL(why.subscription(), "emails");
  }
}

CONFORMANCE("B20", "a small clock skew is accepted and reported") {
  stand s{where};
  s.how_served.clock = [] { return host_now() + 5s; };
  s.add();
  const auto begun = host_now();
  const auto& served = s.serve(s.queue({.lease = 30s}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  // It is off by no more than the question took; SQLite tells milliseconds.
  CAF_CHECK(abs(served.snapshot().clock_skew - 5s) <= host_now() - begun + 1ms);
}
