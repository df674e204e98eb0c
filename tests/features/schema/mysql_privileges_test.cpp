// Producers and workers with no more privileges than their work needs.
#define CAF_SUITE mysql_privileges
#include "../../faults/mysql_lease_fixture.hpp"

#include "inbox/checks/examine.hpp"
#include "inbox/mysql/enqueue.hpp"
#include "inbox/statements/insertion.hpp"

using namespace inbox;
using test::unbox;

namespace {

struct restricted_user : test::mysql_lease_fixture {
  mysql::dialect speaks{products().front()};
  std::string account = schema() + "@'%'";

  restricted_user() { run("CREATE USER " + account); }
  ~restricted_user() { (void)db().execute("DROP USER " + account, {}); }

  void grant(const std::string& privileges) {
    run("GRANT " + privileges + " TO " + account);
  }

  mysql::address as_user() {
    auto address = where();
    address.user = schema();
    address.password.clear();
    return address;
  }

  std::unique_ptr<mysql::connection> log_in() {
    auto opened = make(as_user());
    unbox(opened->open());
    return opened;
  }

  /// The jobs of `test::numbered` are stored under these ids.
  void check_ids(const std::vector<row_id>& ids, std::int64_t expected) {
    CAF_REQUIRE_EQUAL(std::ssize(ids), expected);
    for (std::size_t at = 0; at < ids.size(); ++at)
      CAF_CHECK_EQUAL(one("SELECT CAST(LEFT(payload, 1) AS CHAR) FROM jobs "
                          "WHERE id = "
                          + ids[at].view().to_display()),
                      std::to_string(at));
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(mysql_privileges_tests, restricted_user)

CAF_TEST(a worker needs no INSERT but on the dead-letter table) {
  begin(products().front(), "dead", false);
  grant("SELECT, UPDATE, DELETE ON jobs");
  grant("INSERT ON dead");
  enqueue(2);
  const auto worker = log_in();
  const auto checked = unbox(examine(*worker, statements->of()));
  CAF_CHECK(is_healthy(checked.found));
  statements = unbox(speaks.build(checked.of));
  unbox(worker->prepare(statements));
  const auto claimed = claim(*worker, 2);
  settle(*worker,
         {end(claimed, 0, event::ack), end(claimed, 1, event::dead_letter)});
  CAF_CHECK_EQUAL(rows(), 0);
  CAF_CHECK_EQUAL(one("SELECT id FROM dead"), "2");
}

CAF_TEST(a worker without DELETE is still refused at the start) {
  begin(products().front());
  grant("SELECT, UPDATE ON jobs");
  CAF_CHECK_EQUAL(test::refusal(log_in()->prepare(statements)).native(),
                  "MySQL 1142");
}

CAF_TEST(a producer needs INSERT alone and gets its ids) {
  begin(products().front());
  grant("INSERT ON jobs");
  enqueue(1);
  const auto producer = log_in();
  unbox(producer->execute("SET auto_increment_increment = 3", {}));
  const auto jobs = test::numbered(5);
  const auto inserts = unbox(insertions_of(
    speaks, statements->description(), rows_of(statements->of(), jobs, now())));
  check_ids(unbox(inbox::run(*producer, inserts.front())), 5);
}

CAF_TEST(a producer with its own connection needs INSERT alone) {
  begin(products().front());
  grant("INSERT ON jobs");
  const auto producer = mysql::open_client(as_user(), {});
  const mysql::statement_ptr transaction{producer->createStatement()};
  transaction->execute("START TRANSACTION");
  const auto ids = unbox(
    mysql::enqueue_many(*producer, statements->of(), test::numbered(7)));
  transaction->execute("COMMIT");
  check_ids(ids, 7);
}

CAF_TEST(no id is made up where AUTO_INCREMENT made none) {
  begin(products().front());
  grant("INSERT ON jobs");
  const auto producer = log_in();
  const auto jobs = test::numbered(1);
  const auto inserts = unbox(insertions_of(
    speaks, statements->description(), rows_of(statements->of(), jobs, now())));
  check_ids(unbox(inbox::run(*producer, inserts.front())), 1);
  run("ALTER TABLE jobs MODIFY id bigint NOT NULL DEFAULT 77");
  CAF_CHECK(
    unbox(inbox::run(*producer, inserts.front())).at(0).view().is_null());
}

CAF_TEST_FIXTURE_SCOPE_END()
