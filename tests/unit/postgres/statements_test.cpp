// Texts of tables whose shape dialects/STATEMENTS.md does not show. A test
// compares the texts there.
#define CAF_SUITE postgres_statements
#include "inbox/test/statements.hpp"

#include "inbox/postgres/dialect.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using role = column_role;

const postgres::dialect speaks;

const auto leased = {role::id, role::locked_until, role::payload};
const auto locked = {role::id, role::payload};

subscription on_database_clock(std::initializer_list<role> roles) {
  auto spec = jobs_spec(roles);
  spec.clock = clock_kind::database;
  return serving(spec);
}

subscription keyed(std::initializer_list<role> roles, const char* key) {
  auto spec = jobs_spec(roles);
  spec.lock_key = key;
  return serving(spec);
}

#define FREE_KEYS                                                              \
  R"( WHERE pg_try_advisory_xact_lock_shared(hashtextextended()"               \
  R"("inbox_lock_key", 0)) LIMIT 9)"

} // namespace

CAF_TEST(a claim has only the clauses the table has columns for) {
  const written cases[] = {
    {"a lease", jobs(leased), event::claim,
     R"(WITH claimed AS (UPDATE "jobs" SET "locked_until" = $1 )"
     R"(WHERE tableoid = '"jobs"'::regclass AND ctid = ANY(ARRAY(SELECT CASE )"
     R"(WHEN tableoid = '"jobs"'::regclass THEN ctid ELSE ('libinbox met a )"
     R"(partition: ' || tableoid)::tid END AS ctid FROM "jobs" )"
     R"(WHERE ("locked_until" IS NULL OR "locked_until" <= $2) )"
     R"(ORDER BY "id" LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)) )"
     R"(RETURNING "id", NULL AS "locked_until", "payload") )"
     R"(SELECT "id", "locked_until", "payload" FROM claimed ORDER BY "id")",
     "token, now"},
    {"a row lock (C-050)", jobs(locked), event::claim,
     R"(SELECT "id", "payload" FROM "jobs" ORDER BY "id" LIMIT 1 )"
     R"(FOR NO KEY UPDATE SKIP LOCKED)",
     ""},
    {"a key with a quote in it (C-070 C-074)", keyed({role::id}, "o'{id}"),
     event::claim,
     R"(SELECT "id", "inbox_lock_key" FROM (SELECT "id", 'o''' || )"
     R"(COALESCE("id"::text, '') AS "inbox_lock_key" FROM "jobs" )"
     R"(ORDER BY "id" OFFSET 0) AS found)" FREE_KEYS,
     ""},
    {"one key for all rows", keyed({role::id}, ""), event::claim,
     R"(SELECT "id", "inbox_lock_key" FROM (SELECT "id", '' AS )"
     R"("inbox_lock_key" FROM "jobs" ORDER BY "id" OFFSET 0) AS found)" FREE_KEYS,
     ""},
  };
  for (const auto& c : cases)
    check(speaks, c);
}

CAF_TEST(a claim of one row alone names it and asks for no due time) {
  auto queue = jobs({role::id, role::group, role::priority, role::retry_after,
                     role::locked_until, role::payload});
  queue.description = queue.description.with_row_alone(7);
  check(
    speaks,
    {"a lease", queue, event::claim,
     R"(WITH claimed AS (UPDATE "jobs" SET "locked_until" = $1 )"
     R"(WHERE tableoid = '"jobs"'::regclass AND ctid = ANY(ARRAY(SELECT CASE )"
     R"(WHEN tableoid = '"jobs"'::regclass THEN ctid ELSE ('libinbox met a )"
     R"(partition: ' || tableoid)::tid END AS ctid FROM "jobs" )"
     R"(WHERE "group" = $2 AND "id" = $3 )"
     R"(AND ("locked_until" IS NULL OR "locked_until" <= $4) )"
     R"(ORDER BY "id" LIMIT 1 FOR NO KEY UPDATE SKIP LOCKED)) )"
     R"(RETURNING "id", "group", NULL AS "locked_until") )"
     R"(SELECT "id", "group", "locked_until" FROM claimed ORDER BY "id")",
     "token, group, the only row, now"});
}

CAF_TEST(a settlement names its rows and what holds them and no more) {
  const written cases[] = {
    {"discard is ack (C-039)", jobs(leased), event::discard,
     R"(DELETE FROM "jobs" WHERE "id" = ANY($1) AND "locked_until" = $2 )"
     R"(RETURNING "id")",
     "ids, held token"},
    {"extend (C-064)", jobs(leased), event::extend,
     R"(UPDATE "jobs" SET "locked_until" = $1 WHERE "id" = ANY(ARRAY()"
     R"(SELECT "id" FROM "jobs" WHERE "id" = ANY($2) AND "locked_until" = $3 )"
     R"(FOR NO KEY UPDATE SKIP LOCKED)) AND "locked_until" = $4 RETURNING "id")",
     "token, ids, held token, held token"},
    {"no attempt, nothing to take back", jobs(leased), event::release,
     R"(UPDATE "jobs" SET "locked_until" = DEFAULT WHERE "id" = ANY($1) )"
     R"(AND "locked_until" = $2 RETURNING "id")",
     "ids, held token"},
    {"no due time, no delayed retry (C-044)", jobs(leased), event::retry_after,
     "", ""},
    {"no group, no dead letter", jobs(leased), event::dead_letter, "", ""},
    {"a row lock is held by the row's id (C-053)",
     jobs({role::id, role::processed_at}), event::ack,
     R"(UPDATE "jobs" SET "processed_at" = $1 WHERE "id" = $2)", "now, id"},
    {"without a count the transaction's end is the retry", jobs(locked),
     event::retry, "", ""},
    {"retry_after (C-052)", jobs({role::id, role::retry_after}),
     event::retry_after,
     R"(UPDATE "jobs" SET "retry_after" = $1 WHERE "id" = $2)", "retry at, id"},
    {"a snoozed row lock's claim counted nothing (B07)",
     jobs({role::id, role::retry_after, role::attempt}), event::snooze,
     R"(UPDATE "jobs" SET "retry_after" = $1 WHERE "id" = $2)", "retry at, id"},
    {"a snoozed lease gives back its attempt (B07)",
     jobs({role::id, role::retry_after, role::attempt, role::locked_until}),
     event::snooze,
     R"(UPDATE "jobs" SET "retry_after" = $1, "locked_until" = DEFAULT, )"
     R"("attempt" = "attempt" - 1 WHERE "id" = ANY($2) AND )"
     R"("locked_until" = $3 AND "attempt" = $4 RETURNING "id")",
     "retry at, ids, held token, held attempt"},
    {"retry_after on the database's clock (C-090 C-128)",
     on_database_clock({role::id, role::retry_after}), event::retry_after,
     R"(UPDATE "jobs" SET "retry_after" = statement_timestamp() + )"
     R"($1::bigint * interval '1 microsecond' WHERE "id" = $2)",
     "retry delay (microseconds), id"},
    {"a keyed row's retry writes nothing (C-077)",
     keyed({role::id, role::attempt}, "{id}"), event::retry, "", ""},
  };
  for (const auto& c : cases)
    check(speaks, c);
}

CAF_TEST(a keyed row is locked and then taken while it is claimable) {
  check(speaks, {"by the hash of its key (C-071)", keyed({role::id}, "{id}"),
                 event::lock,
                 R"(SELECT pg_try_advisory_lock(hashtextextended($1::text, 0)))"
                 R"(::integer::bigint)",
                 "key"});
  check(speaks, {"without a count (C-075)",
                 keyed({role::id, role::group, role::processed_at}, "{id}"),
                 event::acquire,
                 R"(SELECT "id", "group", "processed_at" FROM "jobs" )"
                 R"(WHERE "id" = $1 AND "group" = $2 AND )"
                 R"(("processed_at" IS NULL) IS TRUE)",
                 "id, group"});
}

CAF_TEST(looks of the advisory form alone keep each other out) {
  CAF_CHECK(
    speaks.claims_pass_over_free_rows(keyed({role::id}, "{id}").description));
  CAF_CHECK(!speaks.claims_pass_over_free_rows(jobs({role::id}).description));
}

CAF_TEST(F11 a dead letter takes along what is there and a free id (X-9)) {
  auto s = with_dead_letter(jobs({role::id, role::attempt}), "dead");
  s.moved = {{"id", "customer"}, true};
  check(speaks,
        {"found", std::move(s), event::dead_letter,
         R"(WITH moved AS (DELETE FROM "jobs" WHERE "id" = $1 )"
         R"(RETURNING "id", "customer"), kept AS )"
         R"((INSERT INTO "dead" ("id", "customer") SELECT CASE WHEN EXISTS )"
         R"((SELECT 1 FROM "dead" AS inbox_dead WHERE inbox_dead."id" = )"
         R"(moved."id") THEN (SELECT MAX("id") + 1 FROM "dead") ELSE "id" )"
         R"(END, "customer" FROM moved) SELECT "id" FROM moved)",
         "id"});
}

CAF_TEST(a batch has a claim of its own size) {
  auto s = jobs(locked);
  s.settings.batch = 7;
  const auto built = unbox(speaks.build(s));
  CAF_CHECK_EQUAL(built->claim(100).limit, 7u);
  CAF_CHECK_EQUAL(built->claim(7).text.text,
                  R"(SELECT "id", "payload" FROM "jobs" ORDER BY "id" )"
                  R"(LIMIT 7 FOR NO KEY UPDATE SKIP LOCKED)");
  CAF_CHECK_EQUAL(built->claim(6).limit, 5u);
}

CAF_TEST(claims begin at a mark unless the settings say no) {
  auto queue = jobs({role::id, role::retry_after, role::locked_until});
  CAF_CHECK(unbox(speaks.build(queue))->has_marked_claims());
  queue.settings.low_water_mark = false;
  CAF_CHECK(!unbox(speaks.build(queue))->has_marked_claims());
}
