// Tables with other collations, indexes and values than those of `ddl`.
#define CAF_SUITE mysql_tables
#include "../../faults/mysql_lease_fixture.hpp"

#include "inbox/admin/cancel.hpp"
#include "inbox/mysql/enqueue.hpp"
#include "inbox/sql/examine.hpp"
#include "inbox/statements/insertion.hpp"

using namespace inbox;
using test::unbox;

namespace {

using level = finding::level;

struct custom_table : test::mysql_lease_fixture {
  mysql::dialect speaks{products().front()};

  custom_table() { begin(products().front(), "Emails"); }

  /// The doctor's finding of that name; a fine one if there is none.
  finding diagnose(std::string_view check) {
    for (auto& found : speaks.diagnose(db(), statements->of()))
      if (found.check == check)
        return found;
    return {.check = "", .how = level::fine, .text = ""};
  }

  void add_unique_key(const std::string& definition) {
    auto spec = test::jobs_table(schema());
    spec.columns.push_back({.name = "task", .role = column_role::unique_key});
    statements = unbox(speaks.build(test::serving(spec)));
    run("ALTER TABLE jobs ADD task " + definition);
  }

  void hide_index(const std::string& name) {
    run("ALTER TABLE jobs ALTER INDEX " + name
        + (is_mariadb() ? " IGNORED" : " INVISIBLE"));
  }

  /// The doctor reports that level, and its SQL fixes the problem.
  void check_fix(std::string_view check, level expected) {
    const auto found = diagnose(check);
    CAF_MESSAGE(found.text);
    CAF_REQUIRE(found.how == expected);
    run(found.fix);
    CAF_CHECK(diagnose(check).how == level::fine);
  }

  shared_rows ask_about_queue(const statement& query) {
    return run(query.text, inbox::sql::sample_values(query, statements->of()));
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(mysql_tables_tests, custom_table)

CAF_TEST(the doctor names a setting under which claims lock running jobs) {
  CAF_CHECK(diagnose("claim locks").how == level::fine);
  std::vector<std::pair<std::string, std::string>> settings{
    {"optimizer_switch", "'derived_merge=off'"}, {"max_join_size", "100000"}};
  if (is_mariadb())
    settings.emplace_back("innodb_snapshot_isolation", "ON");
  for (const auto& [name, setting] : settings) {
    run(std::string{"SET "}.append(name).append(" = ").append(setting));
    auto found = diagnose("claim locks");
    CAF_REQUIRE(found.how == (is_mariadb() ? level::advice : level::fine));
    if (!is_mariadb())
      continue;
    const std::string global = "SET GLOBAL ";
    CAF_REQUIRE(found.fix.starts_with(global + name));
    run(found.fix.replace(0, global.size(), "SET "));
    CAF_CHECK(diagnose("claim locks").how == level::fine);
  }
}

CAF_TEST(groups compare exactly under every collation) {
  for (const std::string collation :
       {"utf8mb4_general_ci", "latin1_swedish_ci", "utf8mb4_bin"}) {
    CAF_MESSAGE(collation);
    begin(products().front(), "Emails");
    run("ALTER TABLE jobs MODIFY name varchar(20) COLLATE " + collation);
    run("INSERT INTO jobs (name) VALUES ('EMAILS'), ('emails '), ('émails'), "
        "('emails'), ('Emails')");
    const auto look = unbox(speaks.look(statements->of()));
    CAF_CHECK_EQUAL(ask_about_queue(look.list_first)->size(), 1U);
    CAF_CHECK(diagnose("group names").how == level::advice);
    CAF_CHECK_EQUAL(
      diagnose("plan").text.find("jobs_claim") != std::string::npos, true);
    row_cancel of_other_group{db(), speaks, statements->of(), value{2}, "test"};
    CAF_CHECK(unbox(of_other_group.look()) == cancel_state::not_found);
    const auto claimed = claim(db(), 10);
    CAF_REQUIRE_EQUAL(claimed.rows->size(), 1U);
    CAF_CHECK(claimed.rows->at(0, 0).as_integer() == 4);
    settle(db(), ends(claimed, event::dead_letter));
    CAF_CHECK_EQUAL(claim(db(), 10).rows->size(), 0U);
    CAF_CHECK(ask_about_queue(*look.count_dead)->at(0, 0).as_integer() == 2);
    run("DELETE FROM jobs WHERE id < 4");
    CAF_CHECK(diagnose("group names").how == level::fine);
  }
}

CAF_TEST(a unique key that ignores case is an error) {
  add_unique_key("varchar(99) COLLATE utf8mb4_general_ci UNIQUE");
  check_fix("unique key", level::fault);
  run("INSERT INTO jobs (name, task) VALUES ('', 'a'), ('', 'A'), ('', 'a ')");
}

CAF_TEST(a unique key that ignores trailing spaces is a warning) {
  add_unique_key("varchar(99) COLLATE utf8mb4_bin UNIQUE");
  check_fix("unique key", level::advice);
}

CAF_TEST(ddl makes a unique key in which every character counts) {
  add_unique_key("int");
  run("DROP TABLE jobs");
  run(unbox(speaks.ddl(statements->of())));
  run("INSERT INTO jobs (name, task) VALUES ('', 'a'), ('', 'A'), ('', 'a ')");
  CAF_CHECK(diagnose("unique key").how == level::fine);
}

CAF_TEST(a unique index on a prefix or a hidden one is an error) {
  add_unique_key("varbinary(99), ADD UNIQUE task (task(4))");
  check_fix("unique key", level::fault);
  hide_index("task");
  check_fix("unique key", level::fault);
}

CAF_TEST(claims do without a hidden index and the doctor reports it) {
  enqueue(1);
  hide_index("jobs_claim");
  const auto find = speaks.claim_index(statements->description())->find;
  CAF_CHECK_EQUAL(count(find), 0);
  CAF_CHECK_EQUAL(claim(*connect()).rows->size(), 1U);
  check_fix("hidden index", level::advice);
  CAF_CHECK_EQUAL(count(find), 1);
}

CAF_TEST(a date that is not in the calendar reads as the nearest one) {
  run("SET sql_mode = 'ALLOW_INVALID_DATES'");
  run("INSERT INTO jobs (name, retry_after) VALUES ('emails', '2020-00-00'), "
      "('emails', '2020-02-31 01:00'), ('emails', '2021-02-30')");
  const auto claimed = claim(db(), 10);
  CAF_REQUIRE_EQUAL(claimed.rows->size(), 3U);
  std::size_t row = 0;
  for (const auto* nearest :
       {"2020-01-01 00:00:00", "2020-02-29 01:00:00", "2021-02-28 00:00:00"})
    CAF_CHECK(claimed.rows->at(row++, 2).as_time() == parse_time(nearest));
}

CAF_TEST(a long payload is stored like a short one) {
  std::string text = "\"";
  for (int i = 0; i < 200'000; ++i)
    text += "é";
  auto jobs = test::numbered(1);
  jobs[0].payload = text + "\"";
  const auto producer = mysql::open_client(where(), {});
  for (const std::string type : {"longtext CHARACTER SET latin1", "json"}) {
    run("DELETE FROM jobs");
    run("ALTER TABLE jobs MODIFY payload " + type);
    unbox(mysql::enqueue(*producer, statements->of(), jobs[0]));
    run("INSERT INTO jobs (name, payload) VALUES (?, ?)",
        {"emails", value{text + "\""}});
    CAF_CHECK_EQUAL(rows("char_length(payload) = 200002"), 2);
  }
}

CAF_TEST(neighboring ids beyond the signed range are settled one by one) {
  run("ALTER TABLE jobs MODIFY id bigint unsigned AUTO_INCREMENT, "
      "AUTO_INCREMENT = 18446744073709551000");
  const auto jobs = test::numbered(4);
  const auto inserts = unbox(insertions_of(
    mysql::dialect{mysql::product::mysql}, statements->description(),
    rows_of(statements->of(), std::span{jobs}.first(2), now())));
  const auto ids = unbox(inbox::run(db(), inserts.front()));
  CAF_CHECK_EQUAL(ids.back().view().to_display(), "18446744073709551001");
  enqueue(2);
  auto acks = ends(claim(db(), 10), event::ack);
  CAF_REQUIRE_EQUAL(acks.size(), 4U);
  acks.resize(2);
  CAF_CHECK(hows(settle(db(), acks)) == std::vector(2, how::done));
  CAF_CHECK_EQUAL(rows(), 2);
}

CAF_TEST_FIXTURE_SCOPE_END()
