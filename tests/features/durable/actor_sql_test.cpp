// The statements of effects.execute: the settings that they run with, and the
// values that they bind.
#define CAF_SUITE actor_sql
#include "inbox/durable.hpp"
#include "inbox/test/server.hpp"
#include "inbox/test/workflow_fixture.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

const time_point noon = *parse_time("2030-01-02 12:00:00");

/// Runs each text with the numbers. A text that begins with a space binds
/// `noon` instead.
struct run_sql {
  static constexpr std::string_view message_name = "run_sql";
  std::vector<std::string> texts;
  std::vector<double> numbers{};
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(run_sql, texts, numbers)
};

struct clerk {
  int turns = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(clerk, turns)

  int on(const run_sql& message, effects& out) {
    for (const auto& text : message.texts)
      out.execute(text, text.starts_with(' ')
                          ? std::vector{value{noon}}
                          : std::vector<value>(message.numbers.begin(),
                                               message.numbers.end()));
    return ++turns;
  }
};

/// A service with one actor, and a table for what its statements see.
struct office {
  explicit office(workflow_shop& place, const reach& settings = {})
    : shop{place}, server{shop.make_pool(settings), {.log = [](auto&) {}}} {
    shop.db->run("CREATE TABLE notes (note varchar(300))");
    unbox(server.serve(clerks).start());
  }

  expected<int> ask(const run_sql& message) {
    return clerks.ask(server, "ann", message, 2min);
  }

  /// An INSERT of the expression into that table.
  [[nodiscard]] std::string note(const std::string& expression) const {
    return "INSERT INTO " + shop.name_of("notes") + " VALUES (" + expression
           + ")";
  }

  [[nodiscard]] std::string first(const std::string& query) const {
    return shop.db->ask(query).at(0).at(0).value_or("NULL");
  }

  /// Removes the notes, and returns the distinct ones in order.
  std::string take_notes() {
    std::string all;
    for (const auto& row :
         shop.db->ask("SELECT DISTINCT note FROM notes ORDER BY note"))
      all += row.at(0).value_or("NULL") + ";";
    shop.db->run("DELETE FROM notes");
    return all;
  }

  workflow_shop& shop;
  durable<clerk, run_sql> clerks{"jobs", {.table = shop.table}};
  service server;
};

/// A trigger notes the settings of the library's own updates.
void check_postgres_settings(office& at, const std::string& wanted) {
  const std::string settings
    = "concat_ws(' ', current_setting('TimeZone'), "
      "current_setting('enable_seqscan'), current_setting('plan_cache_mode'))";
  at.shop.db->run("CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS "
                  "$$ BEGIN "
                  + at.note("'own ' || current_setting('TimeZone')")
                  + "; RETURN NULL; END $$; CREATE TRIGGER note AFTER UPDATE "
                    "ON inbox_jobs FOR EACH ROW EXECUTE FUNCTION note()");
  // Only a statement that has run before is pipelined.
  for (int turn = 0; turn < 3; ++turn) {
    unbox(at.ask(
      {.texts = {at.note(settings + " || left(?, 0)")}, .numbers = {1}}));
    CAF_CHECK_EQUAL(at.take_notes(), wanted + ";own UTC;");
  }
  CAF_CHECK(!at.ask({.texts = {at.note("1 / 0")}}));
  unbox(at.ask({.texts = {at.note(settings)}}));
  CAF_CHECK_EQUAL(at.take_notes(), wanted + ";own UTC;");
}

} // namespace

CAF_TEST(a statement has the time zone and the planner of a Postgres server) {
  run_in(cell::postgres_lease, [](workflow_shop& shop) {
    office at{shop, {.session_options = {"TimeZone=Asia/Tokyo"}}};
    check_postgres_settings(at, "Asia/Tokyo on auto");
    unbox(at.ask({.texts = {" " + at.note("CAST(? AS timestamptz)")}}));
    CAF_CHECK_EQUAL(at.take_notes(), "2030-01-02 21:00:00+09;own UTC;");
  });
}

CAF_TEST(a statement has the time zone of a server behind a pooler) {
  auto url = server_url("INBOX_TEST_PGBOUNCER_URL");
  if (!url)
    return;
  url->replace(url->find("DATABASE"), 8, "tokyo");
  workflow_shop shop{cell::postgres_lease};
  office at{shop, {.prepared_statements = false, .other_url = url}};
  check_postgres_settings(at, "Asia/Tokyo on auto");
}

CAF_TEST(a statement has the time zone and the modes of a MySQL server) {
  run_in(cell::mariadb_lease, [](workflow_shop& shop) {
    office at{shop};
    const std::string has_server_zone = "@@time_zone <> '+00:00'";
    const std::string has_server_modes
      = "@@sql_mode <> 'STRICT_TRANS_TABLES,NO_ENGINE_SUBSTITUTION'";
    const auto settings = "CONCAT(" + has_server_zone + ", " + has_server_modes
                          + ")";
    shop.db->run("CREATE TRIGGER note AFTER UPDATE ON inbox_jobs FOR EACH ROW "
                 + at.note("CONCAT('own ', @@time_zone)"));
    CAF_CHECK(!at.ask({.texts = {at.note("missing")}}));
    unbox(at.ask({.texts = {at.note(settings)}}));
    CAF_CHECK_EQUAL(at.take_notes(), "11;own +00:00;");
    CAF_MESSAGE("a bound time is in UTC, and so is its statement");
    unbox(at.ask({.texts = {" " + at.note("CONCAT(" + settings + ", ' ', ?)"),
                            at.note(settings)}}));
    CAF_CHECK_EQUAL(at.take_notes(),
                    "01 2030-01-02 12:00:00.000000;11;own +00:00;");
  });
}

CAF_TEST(a double is bound as the number that was written) {
  on_each_database([](workflow_shop& shop) {
    shop.db->run("CREATE TABLE prices (price numeric(10, 2), sold bigint)");
    office at{shop};
    const auto prices = shop.name_of("prices");
    unbox(at.ask({.texts = {"INSERT INTO " + prices + " VALUES (?, ?)",
                            "UPDATE " + prices
                              + " SET sold = sold + 1 WHERE price = ? "
                                "AND sold = ?"},
                  .numbers = {19.99, 1e6}}));
    CAF_CHECK_EQUAL(at.first("SELECT sold FROM prices"), "1000001");
  });
}

CAF_TEST(a double is read exactly from text and from binary results) {
  on_each_database([](workflow_shop& shop) {
    shop.db->run("CREATE TABLE sizes (size double precision)");
    shop.db->run("INSERT INTO sizes VALUES (1234.5678901)");
    const auto database = shop.database();
    const auto link = database->connect();
    unbox(link->open());
    const auto query = "SELECT size FROM " + shop.name_of("sizes");
    const auto bound = query + " WHERE size > "
                       + database->speaks().placeholder(1);
    for (const auto& found : {link->execute(query, {}),
                              link->execute(bound, std::vector{value{0.5}})}) {
      const auto size = unbox(found).rows->at(0, 0);
      CAF_CHECK(size.as_real() == 1234.5678901);
      CAF_CHECK_EQUAL(size.to_display(), "1234.5678901");
    }
  });
}
