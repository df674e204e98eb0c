// How the statements of handlers are prepared and planned on lent sessions.
#define CAF_SUITE postgres_prepared
#include "inbox/test/postgres.hpp"

#include <pqxx/pqxx>

#include "inbox/postgres/connection.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/statements/handler_client.hpp"

using namespace inbox;
using test::unbox;

namespace {

constexpr auto add = "INSERT INTO t VALUES ($1) RETURNING id";

struct fixture : test::postgres_fixture {
  fixture() { run("CREATE TABLE t (id int)"); }

  /// One call of a handler. @returns -1 when the statement was refused.
  int call(const std::string& text, const auto& with) {
    unbox(db().begin());
    const auto lent = db().lend();
    int answer = -1;
    const bool failed = test::throws<pqxx::sql_error>([&] {
      const transaction<postgres_db> in{*lent};
      answer = postgres::exec_prepared(in, text, with)[0][0].template as<int>();
    });
    CAF_CHECK(!lent->let_go());
    failed ? db().roll_back() : unbox(db().commit());
    return answer;
  }

  std::int64_t prepared() {
    return count("SELECT count(*) FROM pg_prepared_statements");
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(postgres_prepared_tests, fixture)

CAF_TEST(a text is prepared once for all calls on a session) {
  for (int id = 1; id <= 3; ++id)
    CAF_CHECK_EQUAL(call(add, id), id);
  CAF_CHECK_EQUAL(count("SELECT count(*) FROM t"), 3);
  CAF_CHECK_EQUAL(prepared(), 1);
}

#if PQXX_VERSION_MAJOR >= 7
CAF_TEST(a value can be an array of texts) {
  CAF_CHECK_EQUAL(
    call("SELECT cardinality($1::text[])", std::vector<std::string>{"a", "b"}),
    2);
}
#endif

CAF_TEST(a statement that has gone stale fails one call and no more) {
  CAF_CHECK_EQUAL(call(add, 1), 1);
  for (const auto* change :
       {"ALTER TABLE t ALTER id TYPE bigint", "DEALLOCATE ALL"}) {
    run(change);
    CAF_CHECK_EQUAL(call(add, 2), -1);
    CAF_CHECK_EQUAL(call(add, 2), 2);
    CAF_CHECK_EQUAL(prepared(), 1);
  }
}

CAF_TEST(a text that was refused runs once its table is there) {
  const auto text = "INSERT INTO later VALUES ($1) RETURNING id";
  CAF_CHECK_EQUAL(call(text, 1), -1);
  run("CREATE TABLE later (id int)");
  CAF_CHECK_EQUAL(call(text, 1), 1);
}

CAF_TEST(many different texts do not fill the server) {
  for (int i = 0; i < 250; ++i)
    CAF_CHECK_EQUAL(call("SELECT $1::int + " + std::to_string(i), 1), i + 1);
  CAF_CHECK_EQUAL(prepared(), 200);
}

CAF_TEST(a session that gives up its statements fails no call) {
  CAF_CHECK_EQUAL(call(add, 1), 1);
  for (int i = 0; i < 600; ++i)
    run("SELECT $1::int + " + std::to_string(i), {1});
  CAF_CHECK_EQUAL(call(add, 2), 2);
}

CAF_TEST(a session that is given over to handlers plans as any other does) {
  const auto tuned = "SELECT count(*) FROM pg_settings WHERE category LIKE "
                     "'Query Tuning%' AND setting <> reset_val";
  CAF_CHECK_GREATER(count(tuned), 0);
  const auto on = connect();
  const auto given = on->serve_handlers();
  CAF_REQUIRE(given->begin(nullptr));
  auto& own = *static_cast<client_of<postgres_db>::connection*>(
    given->native());
  CAF_CHECK_EQUAL(pqxx::nontransaction{own}.exec(tuned)[0][0].as<int>(), 0);
}

CAF_TEST(lending a session that has just been cut off throws nothing) {
  auto cut = connect();
  unbox(cut->begin());
  cut->interrupt();
  CAF_CHECK(!test::throws<std::exception>([&] { cut->lend(); }));
  CAF_CHECK(!cut->commit());
}

CAF_TEST_FIXTURE_SCOPE_END()
