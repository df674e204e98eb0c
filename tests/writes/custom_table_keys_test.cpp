// Unique keys in a user-defined table on MySQL, in the caller's transaction.
#define CAF_SUITE custom_table_keys
#include "inbox/mysql/client.hpp"
#include "inbox/test/mysql.hpp"
#include "inbox/test/samples.hpp"
#include "writer.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct keyed_table : mysql_fixture {
  keyed_table() {
    run("CREATE TABLE jobs (id bigint AUTO_INCREMENT PRIMARY KEY, "
        "unique_key varchar(50) UNIQUE, payload text)");
    run("INSERT INTO jobs (unique_key) VALUES ('taken')");
  }

  /// Leaves the transaction open.
  std::string enqueue(const std::string& key) {
    producer = mysql::open_client(address, {});
    producer->setTransactionIsolation(::sql::TRANSACTION_READ_COMMITTED);
    producer->setAutoCommit(false);
    const auto queue = jobs(
      {column_role::id, column_role::unique_key, column_role::payload});
    return result_text(
      mysql::enqueue(*producer, queue, {.payload = "x", .unique_key = key}));
  }

  mysql::address address = where();
  mysql::connection_ptr producer;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(custom_table_keys_tests, keyed_table)

CAF_TEST(a duplicate blocks no other job) {
  CAF_CHECK_EQUAL(enqueue("taken"), "kept");
  run("INSERT INTO jobs (unique_key) VALUES (NULL), ('a'), ('z')");
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM jobs"), 4);
}

CAF_TEST(a key is taken only if an index refuses it) {
  run("ALTER TABLE jobs DROP KEY unique_key");
  CAF_CHECK_EQUAL(enqueue("taken"), "added");
}

CAF_TEST(a producer that may only insert adds a free key) {
  address.user = schema();
  address.password.clear();
  run("CREATE USER " + address.user);
  run("GRANT INSERT ON jobs TO " + address.user);
  CAF_CHECK_EQUAL(enqueue("free"), "added");
  run("DROP USER " + address.user);
}

CAF_TEST_FIXTURE_SCOPE_END()
