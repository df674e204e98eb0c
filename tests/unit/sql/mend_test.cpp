// What is run when somebody changes rows by hand.
#define CAF_SUITE mend_statements
#include "inbox/test/statements.hpp"

#include "inbox/mysql/dialect.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/statements/mending.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

using role = column_role;
using rows = mending::rows;

const postgres::dialect in_postgres;
const mysql::dialect in_mysql{mysql::product::mysql};
const sqlite::dialect in_sqlite;

const auto leased = jobs({role::id, role::group, role::retry_after,
                          role::attempt, role::locked_until,
                          role::processed_at});

/// Checks what changes one row.
void check(const dialect& speaks, const mending& what, const char* text,
           const char* binds) {
  const auto all = unbox(speaks.mend(what));
  CAF_REQUIRE_EQUAL(all.change.back().ids, 1u);
  CAF_REQUIRE_EQUAL(all.change.back().texts.size(), 1u);
  CAF_CHECK_EQUAL(all.change.back().texts[0].text, text);
  CAF_CHECK_EQUAL(meanings(all.change.back().texts[0]), binds);
}

void check_refused(const mending& what, errc code, const char* reason) {
  const auto why = refusal(in_postgres.mend(what));
  CAF_MESSAGE(why.message());
  CAF_CHECK_EQUAL(why.code(), code);
  CAF_CHECK(why.message().find(reason) != std::string::npos);
}

} // namespace

CAF_TEST(a lease is taken off while there is one) {
  check(
    in_postgres, {leased, rows::in_work},
    R"(UPDATE "jobs" SET "locked_until" = DEFAULT WHERE "id" IN ($1) AND )"
    R"(("group" = $2) IS TRUE AND ("processed_at" IS NULL) IS TRUE AND )"
    R"((("locked_until" IS NULL OR "locked_until" <= $3) IS NOT TRUE) IS TRUE)",
    "ids, group, now");
  const auto all = unbox(in_postgres.mend({leased, rows::in_work}));
  CAF_CHECK_EQUAL(
    all.next.text,
    R"(SELECT "id" FROM "jobs" WHERE "group" = $1 AND "processed_at" IS NULL )"
    R"(AND ("locked_until" IS NULL OR "locked_until" <= $2) IS NOT TRUE AND )"
    R"("id" > $3 ORDER BY "id" LIMIT 200 FOR NO KEY UPDATE SKIP LOCKED)");
}

CAF_TEST(only what is finished and old is deleted) {
  check(in_mysql, {leased, rows::finished},
        "DELETE FROM `jobs` WHERE `id` IN (?) AND (`group` = ? AND "
        "CAST(CONVERT(`group` USING utf8mb4) AS BINARY) = ?) IS TRUE AND "
        "(`processed_at` IS NOT NULL) IS TRUE AND "
        "(`processed_at` <= ?) IS TRUE",
        "ids, group, group, now");
}

CAF_TEST(a row that nobody holds goes to another group as it was due) {
  auto others = leased;
  others.name = "others";
  check(in_sqlite, {leased, rows::waiting, &others},
        "UPDATE `jobs` SET `group` = ?, `attempt` = 1, `locked_until` = NULL "
        "WHERE `id` IN (?) AND (`group` = ? AND `group` COLLATE BINARY = ?) "
        "IS TRUE AND (`processed_at` IS NULL) IS TRUE AND "
        "((`locked_until` IS NULL OR (coalesce(julianday(`locked_until`), "
        "julianday(substr(`locked_until`, 1, 10) + 1, 'unixepoch'), 0), "
        "`locked_until`) <= (julianday(?), ?))) IS TRUE",
        "destination, ids, group, group, now, now");
}

CAF_TEST(rows that only locks tell apart are counted by them) {
  const auto locked = jobs({role::id, role::group});
  auto others = locked;
  others.name = "others";
  const auto all = unbox(in_postgres.mend({locked, rows::waiting, &others}));
  CAF_CHECK_EQUAL(all.count.text,
                  R"(WITH free AS MATERIALIZED (SELECT "id" FROM "jobs" WHERE )"
                  R"("group" = $1 FOR SHARE SKIP LOCKED) )"
                  "SELECT count(*) FROM free");
}

CAF_TEST(what cannot be changed says why) {
  const auto locked = jobs({role::id, role::payload});
  check_refused({locked, rows::in_work}, errc::form_mismatch,
                "relation = '\"jobs\"'::regclass");
  check_refused({locked, rows::finished}, errc::missing_role, "processed_at");
  check_refused({locked, rows::dead}, errc::declaration, "dead_letter");
  check_refused({with_dead_letter(locked, "dead"), rows::dead},
                errc::missing_role, "created_at");
}
