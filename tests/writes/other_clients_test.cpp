// Statements that SOCI and Qt SQL run, in another time zone and character set.
#define CAF_SUITE client_statements
#include "connections.hpp"
#include "inbox/durable.hpp"
#include "inbox/values/hex.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

const std::string awkward
  = R"(Zoë 日本 🙂 'a' "b" \\x41 ? :v1 $1 :: {1,2})";
const std::string binary{"\0\xff\\x00'", 7};

struct client_case {
  write_shop& shop;
  const other_client& client;
  sql_format format = format_of(shop, client);

  void run(const expected<sql_statement>& insert) const {
    client.run(unbox(insert));
  }

  bool fails(const expected<sql_statement>& insert) const {
    const auto statement = unbox(insert);
    try {
      client.run(statement);
      return false;
    } catch (const std::runtime_error&) {
      return true;
    }
  }

  std::string pick(const char* postgres, const char* mysql,
                   const char* sqlite) const {
    const auto* server = is_postgres(shop.where) ? postgres : mysql;
    return is_sqlite(shop.where) ? sqlite : server;
  }

  /// A column of the newest row, as the library reads it.
  value newest(const std::string& column,
               const std::string& from = "inbox_jobs") const {
    const auto reader = unbox(format.database.to)->connect();
    unbox(reader->open());
    const auto found = unbox(reader->execute("SELECT " + column + " FROM "
                                               + shop.name_of(from)
                                               + " ORDER BY id DESC LIMIT 1",
                                             {}));
    return value::copy_of(found.rows->at(0, 0));
  }

  std::string text(const std::string& column,
                   const std::string& from = "inbox_jobs") const {
    return std::string{
      newest(column, from).view().as_octets().value_or("NULL")};
  }

  time_point time(const std::string& column,
                  const std::string& from = "inbox_jobs") const {
    return parse_time(id_text(newest(column, from))).value();
  }

  /// A new table "custom", whose description knows no types.
  subscription create(const std::string& payload_type,
                      const std::string& insert = "") const {
    shop.db->run("DROP TABLE IF EXISTS custom");
    shop.db->run("CREATE TABLE custom (id "
                 + pick("serial", "int AUTO_INCREMENT", "INTEGER")
                 + " PRIMARY KEY, payload " + payload_type
                 + ", due timestamp(6) NULL, job_key varchar(9) UNIQUE, "
                   "tenant varchar(9) UNIQUE)");
    table_spec spec;
    spec.name = "custom";
    spec.columns = {{.name = "id", .role = column_role::id, .generated = true},
                    {.name = "payload", .role = column_role::payload},
                    {.name = "due", .role = column_role::retry_after},
                    {.name = "job_key", .role = column_role::unique_key},
                    {.name = "tenant", .role = column_role::partition_key}};
    if (!insert.empty())
      spec.custom.push_back(
        {.what = event::insert, .database = "", .texts = {insert}});
    return {.name = "custom",
            .description = unbox(table::make(spec)),
            .settings = {}};
  }
};

void with_clients(void (*body)(const client_case&),
                  std::initializer_list<cell> cells = {cell::sqlite_lease,
                                                       cell::postgres_lease,
                                                       cell::mariadb_lease}) {
  for (const auto where : cells) {
    if (!has_server(where))
      continue;
    write_shop shop{where};
    for (const auto& client : other_clients(shop)) {
      CAF_MESSAGE(to_string(where) << ", " << client.name);
      body({.shop = shop, .client = client});
    }
  }
}

void check_texts(const client_case& test) {
  for (const auto& text :
       {awkward, std::string{}, std::string{"{1,'?'} :v2"}}) {
    const auto key = test.client.name + text;
    const header_map headers{{"note", text}};
    test.run(test.shop.jobs.insert_statement(test.format, text,
                                             {.priority = -3,
                                              .unique_key = key,
                                              .partition_key = text,
                                              .headers = headers,
                                              .notify = true}));
    CAF_CHECK_EQUAL(test.text("payload"), text);
    CAF_CHECK(test.text("unique_key") == key);
    CAF_CHECK_EQUAL(test.text("partition_key"), text);
    CAF_CHECK(test.newest("priority") == value{-3});
    CAF_CHECK(parse_headers(test.text("headers")) == headers);
    test.run(test.shop.records.insert_statement(
      test.format, {.name = "events", .payload = text}));
    CAF_CHECK_EQUAL(test.text("payload", "inbox_outbox"), text);
  }
}

void check_times(const client_case& test) {
  const auto queue = test.create("text");
  const auto before = host_now();
  test.run(test.shop.jobs.insert_statement(test.format, "x", {.delay = 90min}));
  test.run(insert_statement(test.format, queue, {.delay = 90min}));
  for (const auto due : {test.time("run_at"), test.time("due", "custom")})
    CAF_CHECK(std::chrono::abs(due - 90min - before) < 1h);
  CAF_CHECK(test.time("run_at") - test.time("created_at") == 90min);
}

void check_column_types(const client_case& test) {
  const auto stored = [&](const subscription& queue,
                          const std::string& payload) {
    test.run(insert_statement(test.format, queue, {.payload = payload}));
    return test.text("payload", "custom");
  };
  const auto blobs = test.create(test.pick("bytea", "blob", "BLOB"));
  for (const auto& payload :
       {binary, awkward, std::string{"\\x41"}, std::string{}})
    CAF_CHECK_EQUAL(to_hex(stored(blobs, payload)), to_hex(payload));
  CAF_CHECK(test.newest("job_key", "custom").is_null());
  const auto documents = test.create(test.pick("jsonb", "json", "TEXT"));
  for (const auto& array : {nlohmann::json{awkward, 1}, nlohmann::json{1, 2}})
    CAF_CHECK(nlohmann::json::parse(stored(documents, array.dump())) == array);
  const auto texts = test.create(
    test.pick("text", "text CHARACTER SET utf8mb4", "TEXT"));
  CAF_CHECK_EQUAL(stored(texts, awkward), awkward);
  if (is_sqlite(test.shop.where))
    return;
  CAF_CHECK(
    test.fails(insert_statement(test.format, texts, {.payload = binary})));
  CAF_CHECK(!test.shop.jobs.insert_statement(test.format, binary));
}

void check_keys(const client_case& test) {
  const auto queue = test.create("text");
  const auto insert = [&](const char* key, const char* tenant) {
    return insert_statement(test.format, queue,
                            {.partition_key = tenant, .unique_key = key});
  };
  test.run(insert("é", "first"));
  test.run(insert("é", "second"));
  CAF_CHECK(test.fails(insert("other", "first")));
  CAF_CHECK(is_sqlite(test.shop.where)
            || test.fails(insert("longer than its column", "third")));
  CAF_CHECK_EQUAL(test.text("tenant", "custom"), "first");
  CAF_CHECK_EQUAL(test.text("job_key", "custom"), "é");
}

void check_custom_insert(const client_case& test) {
  const auto queue = test.create(
    "text", "/* why? */ INSERT INTO custom (payload, tenant) -- it's "
            ":this?\nVALUES (:payload"
              + test.pick("::text", "", "") + ", '?:a$1');");
  test.run(
    insert_statement(test.format, queue, {.payload = "é"}, {.notify = true}));
  CAF_CHECK_EQUAL(test.text("payload", "custom"), "é");
  CAF_CHECK_EQUAL(test.text("tenant", "custom"), "?:a$1");
}

void check_operator(const client_case& test) {
  const auto queue = test.create(
    "text", "INSERT INTO custom (payload) VALUES (:payload::jsonb ? 'a')");
  const auto insert = insert_statement(test.format, queue,
                                       {.payload = R"(["a"])"});
  if (test.format.placeholders == placeholder_style::question_mark) {
    CAF_CHECK(!insert && insert.error().code() == errc::invalid_setting);
    return;
  }
  test.run(insert);
  CAF_CHECK_EQUAL(test.text("payload", "custom"), "true");
}

struct append {
  static constexpr std::string_view message_name = "append";
  std::string text;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(append, text)
};

struct diary {
  std::string text;
  void on(const append& entry) { text += entry.text; }
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(diary, text)
};

workflow<std::string> join_texts(std::string start, steps& flow) {
  start += co_await flow.receive<std::string>("read", "thème");
  co_return start + co_await flow.signal<std::string>("go");
}

void check_messages(const client_case& test) {
  auto& shop = test.shop;
  const auto key = test.client.name + "é";
  const durable<diary, append> diaries{"diaries", {.table = shop.table}};
  test.run(message_statement(test.format, shop.jobs, by_key{key}, "thème",
                             awkward, {.start = "[1]"}));
  test.run(signal_statement(test.format, shop.jobs, by_key{key}, "go", "!"));
  for (const auto* text : {"ä", "b", "b", "c"})
    test.run(diaries.message_statement(test.format, key, append{text},
                                       {.request_key = text}));
  shop.server->serve(diaries);
  shop.start(join_texts);
  CAF_CHECK(eventually([&] {
    return diaries.state(shop.operators, key).value_or(diary{}).text == "äbc";
  }));
  CAF_REQUIRE(eventually([&] {
    return shop.db->count("SELECT count(*) FROM inbox_jobs WHERE queue <> "
                          "'diaries' AND finished_at IS NULL")
           == 0;
  }));
  CAF_CHECK_EQUAL(test.text("result", "inbox_jobs WHERE queue = 'jobs'"),
                  "[1]" + awkward + "!");
  shop.restart();
}

} // namespace

CAF_TEST(text arrives unchanged in any character set) {
  with_clients(check_texts);
}

CAF_TEST(a delay is the same in any time zone) {
  with_clients(check_times);
}

CAF_TEST(bytes and JSON and nulls are encoded once for any column type) {
  with_clients(check_column_types);
}

CAF_TEST(a taken key adds nothing and every other refusal is an error) {
  with_clients(check_keys);
}

CAF_TEST(casts and comments and operators are not taken for placeholders) {
  with_clients(check_custom_insert);
  with_clients(check_operator, {cell::postgres_lease});
}

CAF_TEST(messages reach workflows and durable actors once and in order) {
  with_clients(check_messages);
}

CAF_TEST(a statement needs no connection and returns no result) {
  const auto database = sqlite::pool("sqlite:no-such-folder/jobs.db");
  const job_queue<std::string> mails{"mails"};
  // [statement]
  const inbox::sql_format format{
    .database = database, .placeholders = inbox::placeholder_style::named};
  const auto insert = mails.insert_statement(format, "Welcome!",
                                             {.delay = 5min});
  // [statement]
  CAF_CHECK(unbox(insert).text.ends_with(
    ":v" + std::to_string(insert->values.size()) + ")"));
  CAF_CHECK_EQUAL(
    unbox(insert_statement(
            {.database = database, .placeholders = placeholder_style::dollar},
            seen_message{"a"}))
      .text,
    "INSERT INTO `seen_messages` (`message_id`) VALUES ($1)");
  CAF_CHECK(!mails.insert_statement({}, "no database"));
  CAF_CHECK(!signal_statement(format, mails, by_key{binary}, "go"));
  CAF_CHECK(!signal_statement(format, mails, value{}, "go"));
  CAF_CHECK(!signal_statement(format, mails, 1, ""));
}
