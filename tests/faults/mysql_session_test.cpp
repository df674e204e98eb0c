#define CAF_SUITE mysql_session
#include "inbox/test/mysql.hpp"

#include "inbox/mysql/enqueue.hpp"
#include "inbox/test/samples.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;

CAF_TEST_FIXTURE_SCOPE(mysql_session_tests, test::mysql_fixture)

CAF_TEST(a session says what it talks to) {
  auto c = make(where());
  const auto facts = unbox(c->open());
  CAF_CHECK_EQUAL(facts.product, is_mariadb() ? "MariaDB" : "MySQL");
  CAF_CHECK(facts.version.find_first_not_of("0123456789.")
            == std::string::npos);
  CAF_CHECK(one("SELECT VERSION()").find(facts.version) != std::string::npos);
}

CAF_TEST(the product is what the server says whatever the scheme says) {
  for (const auto expected : {mysql::product::mysql, mysql::product::mariadb}) {
    const auto found = std::make_shared<mysql::known_product>(expected);
    mysql::connection c{where(), {}, found};
    unbox(c.open());
    CAF_CHECK((found->get() == mysql::product::mariadb) == is_mariadb());
  }
  const auto other = std::make_shared<mysql::known_product>(
    mysql::product::mysql);
  other->learn(is_mariadb() ? mysql::product::mysql : mysql::product::mariadb);
  mysql::connection late{where(), {}, other};
  CAF_CHECK_EQUAL(refusal(late.open()).code(), errc::connect);
  CAF_CHECK(late.is_lost());
}

CAF_TEST(a session pins time zone and isolation whatever the server says) {
  run("SET GLOBAL time_zone = '+05:45'");
  run("SET GLOBAL TRANSACTION ISOLATION LEVEL SERIALIZABLE");
  run("SET GLOBAL sql_mode = 'ANSI_QUOTES,PAD_CHAR_TO_FULL_LENGTH'");
  auto fresh = connect();
  const auto seen = unbox(fresh->execute(
    std::string{"SELECT @@time_zone, @@autocommit, @@sql_mode, "}
      + (is_mariadb() ? "@@tx_isolation" : "@@transaction_isolation"),
    {}));
  run("SET GLOBAL time_zone = 'SYSTEM'");
  run("SET GLOBAL TRANSACTION ISOLATION LEVEL REPEATABLE READ");
  run("SET GLOBAL sql_mode = DEFAULT");
  CAF_CHECK_EQUAL(seen.rows->at(0, 0).to_display(), "+00:00");
  CAF_CHECK_EQUAL(seen.rows->at(0, 1).to_display(), "1");
  CAF_CHECK_EQUAL(seen.rows->at(0, 2).to_display(),
                  "STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION");
  CAF_CHECK_EQUAL(seen.rows->at(0, 3).to_display(), "READ-COMMITTED");
}

CAF_TEST(a refused statement says why with its number and leaves the session) {
  run("CREATE TABLE u (id int PRIMARY KEY, n int NOT NULL)");
  run("INSERT INTO u VALUES (1, 1)");
  const struct {
    std::string text;
    errc code;
    const char* native;
  } cases[] = {
    {"INSERT INTO u VALUES (?, 1)", errc::constraint, "MySQL 1062"},
    {"INSERT INTO u VALUES (9999999999 + ?, 1)", errc::constraint,
     "MySQL 1264"},
    {"INSERT INTO u VALUES (? + 7, NULL)", errc::constraint, "MySQL 1048"},
    {"SELECT ? FROM nowhere", errc::schema, "MySQL 1146"},
    {"SELECT nothing + ? FROM u", errc::schema, "MySQL 1054"},
    {"SELEC ?", errc::statement, "MySQL 1064"},
  };
  for (const auto& c : cases) {
    CAF_MESSAGE(c.text);
    const value values[] = {value{1}};
    const auto why = refusal(db().execute(c.text, values));
    CAF_CHECK_EQUAL(why.code(), c.code);
    CAF_CHECK_EQUAL(why.native(), c.native);
    CAF_CHECK_EQUAL(why.statement(), c.text);
  }
  CAF_CHECK_EQUAL(count("SELECT 41 + 1"), 42);
}

CAF_TEST(a transaction commits or rolls back) {
  run("CREATE TABLE t (id int)");
  unbox(db().begin());
  CAF_CHECK_EQUAL(refusal(db().begin()).code(), errc::would_block_itself);
  run("INSERT INTO t VALUES (?)", {1});
  db().roll_back();
  unbox(db().begin());
  run("INSERT INTO t VALUES (?)", {2});
  unbox(db().commit());
  CAF_CHECK_EQUAL(one("SELECT SUM(id) FROM t"), "2");
  CAF_CHECK_EQUAL(refusal(db().commit()).code(), errc::statement);
}

CAF_TEST(an update to the same value counts its row) {
  run("CREATE TABLE t (id int)");
  run("INSERT INTO t VALUES (1)");
  const value values[] = {value{1}};
  const auto done = unbox(db().execute("UPDATE t SET id = ?", values));
  CAF_CHECK_EQUAL(done.affected, 1u);
  CAF_CHECK_EQUAL(done.rows->size(), 0u);
}

CAF_TEST(values come back as they went) {
  run(
    "CREATE TABLE v (n bigint, u bigint unsigned, d decimal(30,10), r double, "
    "b longblob, x longtext CHARACTER SET utf8mb4, t datetime(6), j json)");
  std::string octets;
  for (int i = 0; i < 256; ++i)
    octets += static_cast<char>(i);
  const auto t = time_point{1'700'000'000'123'456us};
  // MySQL writes JSON in its own way, as here.
  run("INSERT INTO v VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
      {std::int64_t{-9223372036854775807}, "18446744073709551615",
       "12345678901234567890.0123456789", 0.1, value::bytes(octets),
       "na\xc3\xafve \xf0\x9f\x8d\x95", t, value::json("{\"a\": 1}")});
  run("INSERT INTO v (b, x) VALUES (?, ?)", {value::bytes(""), ""});
  const auto rows = run("SELECT * FROM v WHERE n <> ?", {1});
  CAF_REQUIRE_EQUAL(rows->size(), 1u);
  CAF_CHECK(rows->at(0, 0).as_integer() == -9223372036854775807);
  CAF_CHECK(rows->at(0, 1).kind() == value_kind::decimal);
  CAF_CHECK_EQUAL(rows->at(0, 1).to_display(), "18446744073709551615");
  CAF_CHECK_EQUAL(rows->at(0, 2).to_display(),
                  "12345678901234567890.0123456789");
  CAF_CHECK(rows->at(0, 3).as_real() == 0.1);
  CAF_CHECK(rows->at(0, 4).kind() == value_kind::bytes);
  CAF_CHECK(rows->at(0, 4).as_octets() == octets);
  CAF_CHECK(rows->at(0, 5).as_text() == "na\xc3\xafve \xf0\x9f\x8d\x95");
  CAF_CHECK(rows->at(0, 6).as_time() == t);
  CAF_CHECK(rows->at(0, 7).as_text() == "{\"a\": 1}");
  const auto bare = run("SELECT n, b, x FROM v WHERE n IS NULL AND 1 = ?", {1});
  CAF_CHECK(bare->at(0, 0).is_null());
  CAF_CHECK(bare->at(0, 1).as_octets() == "");
  CAF_CHECK(bare->at(0, 2).as_text() == "");
}

CAF_TEST(a value of 16 MiB is exact and one beyond a packet is refused) {
  run("CREATE TABLE b (b longblob)");
  const std::string large(16u << 20, '\xff');
  run("INSERT INTO b VALUES (?)", {value::bytes(large)});
  CAF_CHECK(run("SELECT b FROM b WHERE 1 = ?", {1})->at(0, 0).as_octets()
            == large);
  const auto most = count("SELECT @@max_allowed_packet");
  const value values[] = {
    value::bytes(std::string(static_cast<std::size_t>(most), 'x'))};
  const auto why = refusal(db().execute("INSERT INTO b VALUES (?)", values));
  CAF_CHECK_EQUAL(why.code(), errc::too_large);
  CAF_CHECK(!db().is_lost());
}

CAF_TEST(an insert larger than a packet adds all of its rows or none) {
  const auto usual = one("SELECT @@global.max_allowed_packet");
  run("SET GLOBAL max_allowed_packet = 65536");
  const auto pooled = connect();
  const auto own = mysql::open_client(where(), {});
  run("SET GLOBAL max_allowed_packet = " + usual);
  run("CREATE TABLE jobs (id int AUTO_INCREMENT PRIMARY KEY, payload blob, "
      "CHECK (length(payload) > 0))");
  std::vector<value> values(3, value{std::string(40'000, 'x')});
  const auto insert = "INSERT INTO jobs (payload) VALUES (?), (?), (?)";
  CAF_CHECK_EQUAL(unbox(pooled->execute(insert, values)).affected, 3u);
  auto jobs = test::numbered(5);
  for (auto& job : jobs)
    job.payload = std::string(40'000, 'y');
  const mysql::statement_ptr transaction{own->createStatement()};
  transaction->execute("START TRANSACTION");
  const auto ids = unbox(mysql::enqueue_many(
    *own, test::jobs({column_role::id, column_role::payload}), jobs));
  transaction->execute("COMMIT");
  CAF_CHECK_EQUAL(ids.at(4).view().to_display(), "8");
  values.back() = value{""};
  CAF_CHECK_EQUAL(refusal(pooled->execute(insert, values)).code(),
                  errc::constraint);
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM jobs"), 8);
}

CAF_TEST(the clock is that of the server) {
  const auto apart = unbox(db().clock()) - host_now();
  CAF_CHECK(apart < 10s && apart > -10s);
}

CAF_TEST(many different texts do not fill the server) {
  for (int i = 0; i < 500; ++i)
    run("SELECT " + std::to_string(i) + " + ?", {1});
  const auto kept = run("SHOW GLOBAL STATUS LIKE 'Prepared_stmt_count'");
  CAF_CHECK(std::stoi(kept->at(0, 1).to_display()) < 500);
}

CAF_TEST_FIXTURE_SCOPE_END()
