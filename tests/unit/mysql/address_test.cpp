#define CAF_SUITE mysql_address
#include "inbox/mysql/address.hpp"

#include "inbox/mysql/cluster.hpp"
#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/insert_text.hpp"
#include "inbox/mysql/server.hpp"
#include "inbox/mysql/tls.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/test/unit.hpp"

using namespace inbox;
using namespace inbox::mysql;
using test::refusal;
using test::unbox;

CAF_TEST(a URL is read) {
  const auto a = unbox(
    read_address("mysql://me:p%40ss@db:3307/app?tls=true&ca=/etc/ca.pem"));
  CAF_CHECK_EQUAL(a.user, "me");
  CAF_CHECK_EQUAL(a.password, "p@ss");
  CAF_CHECK_EQUAL(a.host, "db");
  CAF_CHECK_EQUAL(a.port, 3307);
  CAF_CHECK_EQUAL(a.database, "app");
  CAF_CHECK_EQUAL(a.ca, "/etc/ca.pem");
  CAF_CHECK(a.tls);
  CAF_CHECK(a.expected_product == product::mysql);
  const auto v6 = unbox(read_address("mariadb://me@[::1]/app"));
  CAF_CHECK_EQUAL(v6.host, "::1");
  CAF_CHECK_EQUAL(v6.port, 3306);
  CAF_CHECK(v6.expected_product == product::mariadb);
  const auto local = unbox(read_address("mysql://me@/app"));
  CAF_CHECK_EQUAL(local.socket, "/run/mysqld/mysqld.sock");
  CAF_CHECK_EQUAL(
    unbox(read_address("mysql://me@/app?socket=%2Ftmp%2Fs")).socket, "/tmp/s");
  CAF_CHECK_EQUAL(
    unbox(read_address("mysql://db:1/app?socket=/run/db@2")).socket,
    "/run/db@2");
}

CAF_TEST(a description holds no credential and no path - C-117) {
  CAF_CHECK_EQUAL(
    unbox(read_address("mariadb://me:s3cret@db:1/app")).description,
    "mysql at db:1");
  CAF_CHECK_EQUAL(
    unbox(read_address("mysql://me:s3cret@/app?socket=/run/s")).description,
    "mysql at a local socket");
}

CAF_TEST(a URL that cannot be read is refused without a password in the words) {
  const struct {
    const char* url;
    errc code;
  } cases[] = {
    {"postgres://me:s3cret@db/app", errc::unknown_database},
    {"mysql:me:s3cret@db/app", errc::unknown_database},
    {"mysql://me:s3cret@db", errc::unknown_database},
    {"mysql://me:s3cret@db/", errc::unknown_database},
    {"mysql://me:s3cret@db:x/app", errc::invalid_setting},
    {"mysql://me:s3cret@db:0/app", errc::invalid_setting},
    {"mysql://me:s3cret@db:99999/app", errc::invalid_setting},
    {"mysql://me:s3/cret@db/app", errc::invalid_setting},
    {"mysql://me:s3?cret@db/app", errc::invalid_setting},
    {"mysql://me:s3cret@a,b/app", errc::invalid_setting},
    {"mysql://me:s3cret%@db/app", errc::invalid_setting},
    {"mysql://me:s3cret@db/app?tls=maybe", errc::invalid_setting},
    {"mysql://me:s3cret@db/app?key=k.pem", errc::invalid_setting},
    {"mysql://me:s3cret@db/app?single_writer=1", errc::invalid_setting},
    {"mysql://me:s3cret@db/app?password=s3cret", errc::invalid_setting},
    {"mysql://me:s3cret@[::1x]y/app", errc::invalid_setting},
  };
  for (const auto& c : cases) {
    CAF_MESSAGE(c.url);
    const auto why = refusal(read_address(c.url));
    CAF_CHECK_EQUAL(why.code(), c.code);
    CAF_CHECK(why.to_string().find("s3") == std::string::npos);
    CAF_CHECK(why.to_string().find("cret") == std::string::npos);
  }
}

CAF_TEST(TLS that is unverified or offered and unused gets a warning) {
  const auto warns = [](const std::string& rest, bool is_offered = true) {
    return tls_warning(unbox(read_address("mysql://" + rest)), is_offered,
                       product::mariadb)
      .has_value();
  };
  for (const auto* url : {"db/a", "db/a?tls=true", "db/a?cert=c.pem"})
    CAF_CHECK(warns(url));
  for (const auto* url : {"db/a?tls=false", "db/a?tls=verify", "db/a?ca=c.pem",
                          "localhost/a", "/a?socket=/s"})
    CAF_CHECK(!warns(url));
  CAF_CHECK(!warns("db/a", false));
}

CAF_TEST(an insert is split between its rows) {
  const std::string head = "INSERT INTO `a?` (`b`, `c`) VALUES ";
  const std::string tail = " RETURNING `id`";
  const std::vector<value> values(6, value{std::string(1000, 'x')});
  const auto text = head + "(?, ?), (?, ?), (?, ?)" + tail;
  const auto parts = split_insert(text, values, 5000);
  CAF_REQUIRE_EQUAL(parts.size(), 2u);
  CAF_CHECK_EQUAL(parts[0].text, head + "(?, ?), (?, ?)" + tail);
  CAF_CHECK_EQUAL(parts[1].text, head + "(?, ?)" + tail);
  CAF_CHECK(parts[1].values.data() == &values[4]);
  CAF_CHECK_EQUAL(split_insert(text, values, 10).size(), 3u);
  CAF_CHECK(split_insert(text, values, 7000).empty());
  CAF_CHECK(split_insert(head + "(?, ?), (?, f(?, ?, ?))", values, 10).empty());
}

CAF_TEST(the version decides - C-109) {
  const struct {
    const char* version;
    const char* product;
    const char* plain; ///< empty when it is too old
  } cases[] = {
    {"10.11.19-MariaDB-0+deb12u1", "MariaDB", "10.11.19"},
    {"5.5.5-10.6.0-MariaDB", "MariaDB", "10.6.0"},
    {"11.4.2-MariaDB-ubu2404", "MariaDB", "11.4.2"},
    {"10.5.29-MariaDB", "MariaDB", ""},
    {"8.0.1", "MySQL", "8.0.1"},
    {"8.4.3-0ubuntu0.1", "MySQL", "8.4.3"},
    {"9.7.4-2", "MySQL", "9.7.4"},
    {"8.0.0-dmr", "MySQL", ""},
    {"5.7.44-log", "MySQL", ""},
  };
  for (const auto& c : cases) {
    CAF_MESSAGE(c.version);
    const auto found = check_server(c.version);
    CAF_CHECK_EQUAL(found.has_value(), *c.plain != '\0');
    if (found) {
      CAF_CHECK_EQUAL(found->facts.product, c.product);
      CAF_CHECK_EQUAL(found->facts.version, c.plain);
      continue;
    }
    const auto why = found.error();
    CAF_CHECK_EQUAL(why.code(), errc::server_too_old);
    CAF_CHECK(why.message().find(c.product) != std::string::npos);
    CAF_CHECK(why.message().find("SKIP LOCKED") != std::string::npos);
  }
}

CAF_TEST(the version shows whether MariaDB has innodb_snapshot_isolation) {
  const auto has_it = [](const std::string& version) {
    return unbox(check_server(version)).has_snapshot_isolation;
  };
  for (const std::string version : {"10.6.18", "10.11.8", "11.4.2", "12.0.1"})
    CAF_CHECK(has_it(version + "-MariaDB"));
  for (const std::string version : {"10.6.17", "10.9.8", "11.2.3", "11.3.2"})
    CAF_CHECK(!has_it(version + "-MariaDB"));
  CAF_CHECK(!has_it("26.7.0"));
}

CAF_TEST(a cluster refuses the mail of actors by that name) {
  const auto mail = unbox(
    standard_queue("inbox.signals", {.ordered_by_key = true}));
  server node;
  node.cluster = galera;
  const auto found = check_cluster(node, mail).value();
  CAF_CHECK(found.text.find("durable actors") != std::string::npos);
  CAF_CHECK(found.fix.find("ordered_by_key") == std::string::npos);
  CAF_CHECK(found.fix.find("single_writer=true") != std::string::npos);
}

CAF_TEST(a fork that ignores SKIP LOCKED is named - B54) {
  const auto why = refusal(check_server("8.0.11-TiDB-v8.5.6"));
  CAF_CHECK_EQUAL(why.code(), errc::server_too_old);
  CAF_CHECK(why.message().find("TiDB") != std::string::npos);
  CAF_CHECK(why.message().find("MySQL 8.0.1") != std::string::npos);
}

CAF_TEST(numbers have their cause) {
  CAF_CHECK_EQUAL(classify(1205, ""), errc::busy);
  CAF_CHECK_EQUAL(classify(1213, ""), errc::conflict);
  CAF_CHECK_EQUAL(classify(3101, ""), errc::conflict);
  CAF_CHECK_EQUAL(classify(1047, ""), errc::connection_lost);
  CAF_CHECK_EQUAL(classify(2006, ""), errc::connection_lost);
  // Whoever ends a statement within a trigger refuses nothing for good (B65).
  const std::string wrapped = "Unknown trigger has an error in its body: ";
  CAF_CHECK_EQUAL(classify(1710, wrapped + "'Query execution was interrupted'"),
                  errc::timed_out);
  CAF_CHECK(classify(1710, wrapped + "'Unknown column'") != errc::timed_out);
  CAF_CHECK_EQUAL(classify(1792, ""), errc::read_only);
  CAF_CHECK_EQUAL(classify(1969, ""), errc::timed_out);
  CAF_CHECK_EQUAL(classify(4025, ""), errc::constraint);
  CAF_CHECK_EQUAL(classify(1, ""), errc::statement);
  const std::string no_space = "'No space left on device'";
  CAF_CHECK_EQUAL(classify(3, "Error writing file: " + no_space), errc::full);
  CAF_CHECK_EQUAL(classify(1062, "Duplicate " + no_space), errc::constraint);
}
