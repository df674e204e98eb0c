#define CAF_SUITE unique_rows
#include "inbox/test/unit.hpp"

#include <deque>

#include "inbox/mysql/dialect.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/sqlite/dialect.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/test/samples.hpp"

using namespace inbox;
using test::refusal;
using test::unbox;
using role = column_role;

namespace {

constexpr time_point now{1s};

table_spec tasks(std::initializer_list<role> roles, bool replaces = false) {
  auto spec = test::jobs_spec(roles);
  for (auto& c : spec.columns)
    c.replaces = replaces && c.role == role::unique_key;
  return spec;
}

new_row task(const std::string& key, const std::string& payload = "x") {
  return {.payload = payload, .unique_key = key};
}

std::vector<insertion> insertions_on(const dialect& speaks,
                                     const subscription& to,
                                     const std::vector<new_row>& rows) {
  return unbox(insertions_of(speaks, to.description, rows_of(to, rows, now)));
}

/// The statements of one row that has a key.
unique_row_statements statements(const dialect& speaks, table_spec spec) {
  const auto to = test::serving(std::move(spec));
  return *insertions_on(speaks, to, {task("a")}).at(0).unique;
}

/// Answers what a test tells it, and notes the texts that it was asked.
class script {
public:
  explicit script(std::deque<expected<std::vector<value>>> answers)
    : answers_{std::move(answers)} {}

  expected<row_id> add(const insertion& row) {
    return run(row,
               [this](const auto& what, std::span<const value> values) {
                 CAF_REQUIRE_EQUAL(what->params.size(), values.size());
                 CAF_REQUIRE(!answers_.empty());
                 asked.push_back(what->text.substr(0, 6));
                 auto answer = std::move(answers_.front());
                 answers_.pop_front();
                 return answer;
               })
      .transform([](const std::vector<row_id>& ids) { return ids.front(); });
  }

  std::vector<std::string> asked;

private:
  std::deque<expected<std::vector<value>>> answers_;
};

using one = std::vector<value>;
const one none;

/// The same answers for each of `count` rounds.
std::deque<expected<one>> rounds(int count,
                                 const std::vector<expected<one>>& answers) {
  std::deque<expected<one>> all;
  for (int round = 0; round < count; ++round)
    all.insert(all.end(), answers.begin(), answers.end());
  return all;
}

insertion one_task(bool replaces = false) {
  const auto to = test::serving(
    tasks({role::id, role::unique_key, role::payload}, replaces));
  return insertions_on(postgres::dialect{}, to, {task("a")}).at(0);
}

} // namespace

CAF_TEST(a row that has a key goes alone and the others together) {
  const auto to = test::serving(
    tasks({role::id, role::unique_key, role::payload}));
  std::vector<new_row> rows(5);
  rows[2] = task("a");
  const auto all = insertions_on(postgres::dialect{}, to, rows);
  CAF_REQUIRE_EQUAL(all.size(), 3u);
  CAF_CHECK(all[0].rows == 2 && all[1].rows == 1 && all[2].rows == 2);
  CAF_CHECK(!all[0].unique && all[1].unique && !all[2].unique);
  CAF_CHECK_EQUAL(all[1].values.size(), 2u);
  CAF_CHECK_EQUAL(all[0].insert->text,
                  "INSERT INTO \"jobs\" (\"unique_key\", \"payload\") VALUES "
                  "($1, $2), ($3, $4) RETURNING \"id\"");
}

CAF_TEST(Postgres names the index whether or not it has all rows) {
  const auto all = statements(
    postgres::dialect{},
    tasks({role::id, role::unique_key, role::processed_at, role::payload}));
  CAF_CHECK_EQUAL(all.insert.text,
                  "INSERT INTO \"jobs\" (\"unique_key\", \"processed_at\", "
                  "\"payload\") VALUES ($1, $2, $3) ON CONFLICT "
                  "(\"unique_key\") WHERE \"unique_key\" IS NOT NULL AND "
                  "\"processed_at\" IS NULL DO NOTHING RETURNING \"id\"");
  CAF_CHECK_EQUAL(all.find.text,
                  "SELECT \"id\" FROM \"jobs\" WHERE "
                  "\"processed_at\" IS NULL AND \"unique_key\" BETWEEN $1 AND "
                  "$2 AND (\"id\" = \"id\" OR 0 IN (SELECT count(*) FROM "
                  "generate_series(1, 36000))) ORDER BY \"unique_key\"");
  CAF_CHECK_EQUAL(all.find_any.text,
                  "SELECT \"id\" FROM \"jobs\" WHERE \"unique_key\" = $1");
  CAF_CHECK(!all.hold);
}

CAF_TEST(a replaced row begins anew and loses the lease that it had) {
  const auto all = statements(
    postgres::dialect{},
    tasks({role::id, role::unique_key, role::retry_after, role::attempt,
           role::locked_until, role::payload},
          true));
  CAF_REQUIRE(all.hold.has_value());
  CAF_CHECK_EQUAL(all.hold->text,
                  "SELECT \"id\" FROM \"jobs\" WHERE \"id\" = $1 AND "
                  "(\"locked_until\" IS NULL OR \"locked_until\" <= $2) FOR NO "
                  "KEY UPDATE SKIP LOCKED");
  CAF_CHECK_EQUAL(all.rewrite.text,
                  "UPDATE \"jobs\" SET \"unique_key\" = $1, \"retry_after\" = "
                  "$2, \"attempt\" = $3, \"locked_until\" = DEFAULT, "
                  "\"payload\" = $4 WHERE \"id\" = $5");
  // A driver that binds texts asks for the type of the lease's column.
  CAF_CHECK_EQUAL(all.hold->params.at(1).column, 4u);
}

CAF_TEST(what the database fills in begins anew as well) {
  auto spec = tasks({role::id, role::unique_key, role::retry_after,
                     role::attempt, role::payload},
                    true);
  spec.columns[2].generated = spec.columns[3].generated = true;
  CAF_CHECK_EQUAL(
    statements(mysql::dialect{mysql::product::mariadb}, spec).rewrite.text,
    "UPDATE `jobs` SET `unique_key` = ?, `retry_after` = ?, `attempt` = 1, "
    "`payload` = ? WHERE `id` = ?");
}

CAF_TEST(MySQL reads the key as it is now and waits for no row in work) {
  const auto all = statements(
    mysql::dialect{mysql::product::mariadb},
    tasks({role::id, role::unique_key, role::processed_at, role::payload}));
  CAF_CHECK_EQUAL(all.insert.text,
                  "INSERT INTO `jobs` (`unique_key`, `processed_at`, "
                  "`payload`) VALUES (?, ?, ?) RETURNING `id`");
  CAF_CHECK_EQUAL(all.find.text, "SELECT `id` FROM `jobs` WHERE `unique_key` = "
                                 "? LOCK IN SHARE MODE");
  CAF_CHECK(all.find == all.find_any);
}

CAF_TEST(SQLite needs no locks) {
  const auto all = statements(
    sqlite::dialect{},
    tasks({role::id, role::unique_key, role::locked_until, role::payload},
          true));
  CAF_CHECK_EQUAL(all.find.text,
                  "SELECT `id` FROM `jobs` WHERE `unique_key` = ?");
  CAF_CHECK_EQUAL(all.rewrite.text,
                  "UPDATE `jobs` SET `unique_key` = ?, `locked_until` = NULL, "
                  "`payload` = ? WHERE `id` = ?");
}

CAF_TEST(a new table has the index and frees the keys of finished rows) {
  const auto s = test::serving(
    tasks({role::id, role::unique_key, role::processed_at}));
  const auto has = [&s](const dialect& speaks, std::string_view part) {
    return unbox(speaks.ddl(s)).find(part) != std::string::npos;
  };
  CAF_CHECK(has(postgres::dialect{},
                "CREATE UNIQUE INDEX IF NOT EXISTS \"jobs_unique\" ON "
                "\"jobs\" (\"unique_key\") WHERE \"processed_at\" IS NULL;"));
  CAF_CHECK(has(sqlite::dialect{},
                "CREATE UNIQUE INDEX IF NOT EXISTS `jobs_unique` ON `jobs` "
                "(`unique_key`) WHERE `processed_at` IS NULL;"));
  CAF_CHECK(
    has(mysql::dialect{mysql::product::mariadb},
        "datetime(6),\n  UNIQUE KEY `jobs_unique` (`unique_key` DESC)\n)"));
}

CAF_TEST(a row that ends before it is found is added after all) {
  script said{{none, none, one{value{8}}}};
  const auto id = unbox(said.add(one_task()));
  CAF_CHECK(id == value{8} && id.is_new());
  CAF_CHECK(
    (said.asked == std::vector<std::string>{"INSERT", "SELECT", "INSERT"}));
}

CAF_TEST(a finished row that keeps the key is found in the end) {
  script said{{none, none, none, none, none, none, one{value{3}}}};
  const auto id = unbox(said.add(one_task()));
  CAF_CHECK(id == value{3} && id.became == row_id::fate::kept);
}

CAF_TEST(what refuses the row beside its key is told) {
  const expected<one> refused = refuse(errc::constraint,
                                       "the payload is there");
  const expected<one> ended = refuse(errc::statement, "the transaction failed");
  script postgres{{refused, ended}};
  CAF_CHECK_EQUAL(refusal(postgres.add(one_task())).message(),
                  "the payload is there");
  script others{rounds(7, {refused, none, refused, none, refused, none, none})};
  CAF_CHECK(refusal(others.add(one_task())).code() == errc::constraint);
}

CAF_TEST(a row is added after several rows with its key ended) {
  const expected<one> refused = refuse(errc::constraint, "the key is there");
  auto answers = rounds(2, {refused, none, refused, none, refused, none, none});
  answers.emplace_back(one{value{8}});
  CAF_CHECK(unbox(script{answers}.add(one_task())).is_new());
}

CAF_TEST(a row is replaced only if nobody has it) {
  const expected<one> seven = one{value{7}};
  script free{{none, seven, seven, none}};
  CAF_CHECK(unbox(free.add(one_task(true))).became == row_id::fate::replaced);
  CAF_CHECK_EQUAL(free.asked.back(), "UPDATE");
  script in_work{{none, seven, none}};
  CAF_CHECK(unbox(in_work.add(one_task(true))).became == row_id::fate::kept);
}
