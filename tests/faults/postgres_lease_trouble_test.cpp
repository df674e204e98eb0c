#define CAF_SUITE postgres_lease_trouble
#include "jobs_fixture.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

CAF_TEST_FIXTURE_SCOPE(postgres_lease_trouble_tests, test::lease_fixture)

CAF_TEST(a failing row of a gathered settlement fails alone) {
  enqueue(4);
  before_deletes("IF OLD.id = 3 THEN RAISE EXCEPTION 'not this one' USING "
                 "ERRCODE = '23514'; END IF;");
  const auto rows = claim(db(), 5);
  auto t = ask(1);
  t.settlements = ends(rows, event::ack);
  const auto result = db().run(t, now());
  CAF_CHECK(hows(result)
            == std::vector({how::done, how::done, how::failed, how::done}));
  const auto& why = *result.settlements[2].why;
  CAF_CHECK_EQUAL(why.code(), errc::constraint);
  CAF_CHECK_EQUAL(why.message(), "not this one");
  CAF_CHECK_EQUAL(why.statement(), "ack");
  CAF_CHECK_EQUAL(why.table(), table);
  CAF_CHECK_EQUAL(why.subscription(), "emails");
  CAF_CHECK_EQUAL(unbox(*result.claim).rows->size(), 0u);
  CAF_CHECK_EQUAL(one("SELECT string_agg(id::text, ',') FROM jobs"), "3");
}

CAF_TEST(a constraint checked at the commit fails its row alone) {
  enqueue(3);
  at_commits_of_deletes("IF OLD.id = 2 THEN RAISE EXCEPTION 'late'; END IF;");
  const auto rows = claim(db(), 5);
  auto t = ask(1);
  t.settlements = ends(rows, event::ack);
  const auto result = db().run(t, now());
  CAF_CHECK(!result.session_lost);
  CAF_CHECK(hows(result) == std::vector({how::done, how::failed, how::done}));
  CAF_CHECK_EQUAL(one("SELECT string_agg(id::text, ',') FROM jobs"), "2");
}

CAF_TEST(settlements and the claim behind them share a commit) {
  enqueue(2);
  run("CREATE TABLE deleted (by bigint)");
  before_deletes("INSERT INTO deleted VALUES (txid_current());");
  const auto rows = claim(db(), 1);
  auto t = ask(1);
  t.settlements = ends(rows, event::ack);
  const auto result = db().run(t, now());
  CAF_CHECK(hows(result) == std::vector{how::done});
  CAF_CHECK_EQUAL(unbox(*result.claim).rows->size(), 1u);
  CAF_CHECK_EQUAL(
    this->rows("xmin::text IN (SELECT d.by::text FROM deleted d)"), 1);
}

CAF_TEST(a refused claim takes no settlement with it) {
  enqueue(3);
  const auto rows = claim(db(), 2);
  before_leases("IF OLD.id = 3 THEN RAISE EXCEPTION 'not this one'; END IF;");
  auto t = ask(1);
  t.settlements = ends(rows, event::ack);
  const auto result = db().run(t, now());
  CAF_CHECK(hows(result) == std::vector(2, how::done));
  const auto why = refusal(*result.claim);
  CAF_CHECK_EQUAL(why.message(), "not this one");
  CAF_CHECK_EQUAL(why.statement(), "claim");
  CAF_CHECK_EQUAL(one("SELECT string_agg(id::text, ',') FROM jobs"), "3");
}

CAF_TEST(conflicts are tried again and no more than a few times - B11 B33) {
  enqueue(1);
  run("CREATE SEQUENCE tries");
  before_deletes("IF nextval('tries') < 100 THEN RAISE EXCEPTION 'busy' USING "
                 "ERRCODE = '40P01'; END IF;");
  const auto all = ends(claim(db(), 1), event::ack);
  auto result = settle(db(), all);
  CAF_CHECK(result.settlements[0].went == how::failed);
  CAF_CHECK_EQUAL(result.settlements[0].why->code(), errc::conflict);
  const auto tries = count("SELECT last_value FROM tries");
  CAF_CHECK(tries > 3 && tries < 20);
  run("SELECT setval('tries', 97)");
  CAF_CHECK(hows(settle(db(), all)) == std::vector{how::done});
}

CAF_TEST(an ALTER TABLE in between changes nothing - B64) {
  enqueue(3);
  const auto rows = claim(db(), 2);
  auto other = connect();
  unbox(other->execute(
    "ALTER TABLE jobs ADD extra text; ALTER TABLE jobs ALTER id TYPE int; "
    "ALTER TABLE jobs ALTER payload TYPE text USING encode(payload, 'escape')",
    {}));
  auto t = ask(1);
  t.settlements = {end(rows, 0, event::ack), end(rows, 1, event::retry)};
  const auto result = db().run(t, now());
  CAF_CHECK(hows(result) == std::vector(2, how::done));
  const auto next = unbox(*result.claim).rows;
  CAF_REQUIRE_EQUAL(next->size(), 1u);
  CAF_CHECK(next->at(0, 5) == value_view::text("p1"));
}

CAF_TEST(a connection that only settles follows a widened id) {
  run("ALTER TABLE jobs ALTER id TYPE int");
  const auto settler = connect();
  unbox(settler->prepare(statements));
  run("ALTER TABLE jobs ALTER id TYPE bigint");
  run("INSERT INTO jobs (id, name, payload) VALUES (5000000000, 'emails', '')");
  const auto done = settle(*settler, ends(claim(db()), event::ack));
  CAF_CHECK(hows(done) == std::vector{how::done});
}

CAF_TEST(a locked table delays the first retry of a connection) {
  enqueue(1);
  trip retry;
  retry.statements = statements;
  retry.settlements = ends(claim(db()), event::retry_after);
  retry.locks = lock_rule::skip;
  const auto settler = connect();
  run("BEGIN; LOCK TABLE jobs IN SHARE MODE");
  const auto blocked = settler->run(retry, now());
  run("COMMIT");
  CAF_REQUIRE(blocked.settlements.at(0).why.has_value());
  CAF_CHECK_EQUAL(blocked.settlements[0].why->code(), errc::busy);
  CAF_CHECK(hows(settler->run(retry, now())) == std::vector{how::done});
}

CAF_TEST(an insert follows the types of its columns) {
  run("CREATE TABLE t (n int, body text)");
  const auto* insert = "INSERT INTO t VALUES ($1, $2)";
  run(insert, {1, "{}"});
  run("ALTER TABLE t ALTER body TYPE jsonb USING body::jsonb");
  run(insert, {2, "{}"});
  run("ALTER TABLE t ALTER n TYPE bigint");
  run(insert, {std::int64_t{5'000'000'000}, "{}"});
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM t"), 3);
}

CAF_TEST(prepare names table and statement when something is missing - C-103) {
  const struct {
    std::string change;
    const char* word;
    const char* native;
  } cases[] = {
    {"RENAME attempt TO attempts", "\"attempt\"", "42703"},
    {"RENAME TO gone", "jobs", "42P01"},
    {"ALTER locked_until TYPE text", "locked_until", ""},
    {"ALTER attempt DROP DEFAULT, ALTER attempt TYPE boolean USING true", "",
     ""},
    {"ALTER payload TYPE int USING 1", "payload", ""},
  };
  for (const auto& c : cases) {
    CAF_MESSAGE(c.change);
    auto fresh = connect();
    unbox(fresh->begin());
    unbox(fresh->execute("ALTER TABLE jobs " + c.change, {}));
    const auto why = refusal(fresh->prepare(statements));
    CAF_MESSAGE(why.to_string());
    CAF_CHECK_EQUAL(why.code(), errc::schema);
    CAF_CHECK_EQUAL(why.table(), table);
    CAF_CHECK_EQUAL(why.statement(), "claim");
    CAF_CHECK(why.message().find(c.word) != std::string::npos);
    if (*c.native)
      CAF_CHECK_EQUAL(why.native(), c.native);
  }
}

/// The first row of every partition has the same ctid.
CAF_TEST(G16 a claim takes only its own rows once the table is partitioned) {
  CAF_CHECK_EQUAL(claim(db(), 2).rows->size(), 0u); // prepared for a plain one
  run(
    "ALTER TABLE jobs RENAME TO jobs_old;"
    "CREATE TABLE jobs (LIKE jobs_old INCLUDING DEFAULTS, "
    "PRIMARY KEY (id, name)) PARTITION BY LIST (name);"
    "CREATE TABLE emails PARTITION OF jobs FOR VALUES IN ('emails');"
    "CREATE TABLE others PARTITION OF jobs DEFAULT;"
    "INSERT INTO jobs (id, name, payload) VALUES (1, 'emails', 'a'), "
    "(2, 'emails', 'b'), (3, 'emails', 'c'), (4, 'sms', 'd'), (5, 'sms', 'e')");
  const auto taken = claim(db(), 2);
  CAF_REQUIRE_EQUAL(taken.rows->size(), 2u);
  CAF_CHECK_EQUAL(rows("attempt = 2 AND id IN (1, 2)"), 2);
  // A connection that meets the partitions while it also settles.
  const auto second = connect();
  unbox(second->prepare(statements));
  auto both = ask(5);
  both.settlements = {end(taken, 0, event::ack),
                      end(taken, 1, event::dead_letter)};
  const auto result = second->run(both, now());
  CAF_CHECK(hows(result) == std::vector({how::done, how::done}));
  CAF_CHECK_EQUAL(unbox(*result.claim).rows->size(), 1u);
  CAF_CHECK_EQUAL(rows("name = 'emails.dead' AND id = 2"), 1);
  CAF_CHECK_EQUAL(rows("name = 'sms' AND attempt = 1"), 2);
}

CAF_TEST(G16 a claim keeps its limit and its order over child tables) {
  enqueue(1);
  run("CREATE TABLE child () INHERITS (jobs);"
      "INSERT INTO child (id, name, payload) VALUES (2, 'emails', 'b')");
  for (const std::int64_t id : {1, 2}) {
    const auto taken = claim(db(), 1);
    CAF_REQUIRE_EQUAL(taken.rows->size(), 1u);
    CAF_CHECK(taken.rows->at(0, 0).as_integer() == id);
    CAF_CHECK_EQUAL(rows("attempt = 2"), id);
  }
}

CAF_TEST(an unknown outcome is read back - the row decides) {
  enqueue(2);
  const auto rows = claim(db(), 2);
  const auto gone = end(rows, 0, event::ack);
  const auto kept = end(rows, 1, event::ack);
  CAF_CHECK(settle(db(), {gone}).settlements[0].went == how::done);
  trip t;
  t.statements = statements;
  t.read_backs = {gone, kept};
  const auto result = db().run(t, now());
  CAF_CHECK(result.read_backs[0].went == how::done);
  CAF_CHECK(result.read_backs[1].went == how::held);
}

CAF_TEST(a session killed beforehand leaves settlements unknown) {
  enqueue(2);
  auto other = connect();
  unbox(other->prepare(statements));
  const auto rows = claim(*other, 1);
  kill(*other);
  auto t = ask(1);
  t.settlements = ends(rows, event::ack);
  auto result = other->run(t, now());
  CAF_REQUIRE(result.session_lost.has_value());
  CAF_CHECK(result.settlements[0].went == how::unknown);
  CAF_CHECK(result.settlements[0].why->is_outcome_unknown());
  CAF_CHECK_EQUAL(refusal(*result.claim).code(), errc::connection_lost);
  // A session known to be lost sends nothing, and so nothing is in doubt.
  result = other->run(t, now());
  CAF_REQUIRE(result.session_lost.has_value());
  CAF_CHECK(result.settlements[0].went == how::failed);
  CAF_CHECK(!result.claim->has_value());
}

CAF_TEST_FIXTURE_SCOPE_END()
