#define CAF_SUITE mysql_enqueue
#include "mysql_enqueue_fixture.hpp"

#include <cppconn/prepared_statement.h>

#include "inbox/describe.hpp"

using namespace inbox;
using test::now;
using test::numbered;
using test::refusal;
using test::unbox;

namespace {

struct grouped_job {
  std::string group;
};

[[maybe_unused]] consteval auto inbox_table(std::type_identity<grouped_job>) {
  return describe<grouped_job, "jobs">(role::id<"id">(role::generated),
                                       role::group<&grouped_job::group>());
}

} // namespace

CAF_TEST_FIXTURE_SCOPE(mysql_enqueue_tests, test::mysql_enqueue_fixture)

CAF_TEST(a row is written as a session of the library writes it) {
  produce("START TRANSACTION");
  unbox(mysql::enqueue(*producer, queue(), test::full_row(), now));
  CAF_CHECK_EQUAL(rows(), 0);
  produce("COMMIT");
  check_full_row();
  CAF_CHECK_EQUAL(one("SELECT `group` FROM jobs"), "o'hara");
  CAF_CHECK_EQUAL(
    one("SELECT JSON_UNQUOTE(JSON_EXTRACT(headers, '$.lang')) FROM jobs"),
    "\"en\\'");
}

CAF_TEST(the constant insert runs on the server) {
  const std::unique_ptr<::sql::PreparedStatement> insert{
    producer->prepareStatement(std::string{insert_sql<grouped_job, mysql_db>})};
  insert->setString(1, "mails");
  insert->execute();
  CAF_CHECK_EQUAL(told("SELECT `group` FROM jobs WHERE id = LAST_INSERT_ID()"),
                  "mails");
}

CAF_TEST(ids come in the order of the rows whatever their number and step) {
  const auto many = numbered(12'345); // 86,415 values
  produce("SET auto_increment_increment = 3, auto_increment_offset = 2");
  produce("START TRANSACTION");
  const auto ids = unbox(mysql::enqueue_many(*producer, queue(), many, now));
  produce("COMMIT");
  check_stored(ids, many);
}

CAF_TEST(times and texts are right whatever the connection speaks) {
  const std::string settings = "SELECT CONCAT_WS(' ', @@time_zone, "
                               "@@character_set_client, "
                               "@@character_set_results, "
                               "@@collation_connection)";
  produce("SET NAMES latin1 COLLATE latin1_bin, time_zone = '+05:00'");
  const auto before = told(settings);
  CAF_CHECK_EQUAL(before, "+05:00 latin1 latin1 latin1_bin");
  produce("START TRANSACTION");
  std::vector<new_row> some(2, {.delay = 1h, .group = "caf\u00e9"});
  unbox(mysql::enqueue(*producer, queue(), some[0], now));
  CAF_CHECK_EQUAL(told(settings), before);
  unbox(mysql::enqueue_many(*producer, queue(), some, now));
  CAF_CHECK_EQUAL(told(settings), before);
  some[1].partition_key = "ada";
  refusal(mysql::enqueue_many(*producer, queue(), some, now));
  CAF_CHECK_EQUAL(told(settings), before);
  produce("COMMIT");
  const auto seen = run("SELECT retry_after, `group` FROM jobs");
  CAF_REQUIRE_EQUAL(seen->size(), 3u);
  for (std::size_t i = 0; i < seen->size(); ++i) {
    CAF_CHECK(seen->at(i, 0).as_time() == now + 1h);
    CAF_CHECK_EQUAL(seen->at(i, 1).to_display(), "caf\u00e9");
  }
}

CAF_TEST(described structs are rows of their own table) {
  std::vector<shop::mail> some(1200, {0, "emails", "\\a"});
  some[1100].group = "fax";
  produce("START TRANSACTION");
  const auto first = unbox(mysql::enqueue(*producer, some[1100]));
  const auto ids = unbox(mysql::enqueue_many(*producer, some));
  produce("COMMIT");
  CAF_CHECK(first == value{1});
  CAF_REQUIRE_EQUAL(ids.size(), 1200u);
  CAF_CHECK_EQUAL(one("SELECT GROUP_CONCAT(id, ' ', CONVERT(payload USING "
                      "utf8mb4) ORDER BY id) FROM jobs WHERE `group` = 'fax'"),
                  "1 \\a," + ids[1100].view().to_display() + " \\a");
}

CAF_TEST(ids of the producers own come back in its order) {
  const std::vector<shop::receipt> some{
    {{70, "emails", "a"}}, {{-4, "emails", "b"}}, {{12, "emails", "c"}}};
  produce("START TRANSACTION");
  const auto ids = unbox(mysql::enqueue_many(*producer, some));
  CAF_CHECK((ids == std::vector<row_id>{value{70}, value{-4}, value{12}}));
  CAF_CHECK(refusal(mysql::enqueue_many(*producer, some)).code()
            == errc::constraint);
  produce("COMMIT");
  CAF_CHECK_EQUAL(rows(), 3);
}

CAF_TEST(an id that is not counted is never that of another table) {
  run(
    "ALTER TABLE jobs MODIFY id char(36) CHARACTER SET ascii DEFAULT (UUID())");
  run("CREATE TABLE orders (id bigint AUTO_INCREMENT PRIMARY KEY)");
  produce("START TRANSACTION");
  produce("INSERT INTO orders VALUES (NULL)");
  const auto id = unbox(mysql::enqueue(*producer, queue(), {}, now));
  produce("COMMIT");
  // MySQL cannot tell it.
  CAF_CHECK_EQUAL(id.view().to_display(), is_mariadb()
                                            ? one("SELECT id FROM jobs")
                                            : value_view{}.to_display());
}

CAF_TEST_FIXTURE_SCOPE_END()
