// `PGconn*` and `sqlite3*` as targets, beside their columns in every_write.
#define CAF_SUITE c_api
#include <cstdio>

#include "connections.hpp"
#include "inbox/durable.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct tick {
  static constexpr std::string_view message_name = "tick";
};

struct ticker {
  int ticks = 0;
  void on(tick) { ++ticks; }
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(ticker, ticks)
};

template <class T>
bool is_misuse(const expected<T>& result) {
  return !result && result.error().code() == errc::invalid_setting;
}

std::int64_t count_of(const write_shop& shop, const std::string& rows) {
  return shop.db->count("SELECT count(*) FROM " + rows);
}

/// @param target returns the target, as a temporary if it is a pointer.
void write_non_ascii(write_shop& shop, const auto& target) {
  const durable<ticker, tick> tickers{"tickers", {.table = shop.table}};
  const value id = unbox(
    shop.jobs.enqueue(target(), "日é", {.unique_key = "é"}));
  const auto ids = unbox(
    shop.jobs.enqueue_many(target(), std::vector<std::string>(2001, "日é")));
  CAF_CHECK(ids.back() == value{2002});
  unbox(shop.records.record(target(), {.name = "events", .payload = "日é"}));
  unbox(send_signal(target(), shop.jobs, by_key{"é"}, "日"));
  CAF_CHECK(inbox::send_signal(target(), shop.queue, {.job = id, .name = "日"})
            == signal_result::duplicate);
  unbox(send_message(target(), shop.jobs, id, "topic", "日é"));
  unbox(tickers.send(target(), "é", tick{}));
}

void check_non_ascii(const write_shop& shop) {
  CAF_CHECK_EQUAL(count_of(shop, "inbox_jobs WHERE payload = '日é'"), 2002);
  CAF_CHECK_EQUAL(count_of(shop, "inbox_jobs WHERE unique_key LIKE '%é'"), 2);
  CAF_CHECK_EQUAL(count_of(shop, "inbox_outbox WHERE payload = '日é'"), 1);
  CAF_CHECK_EQUAL(count_of(shop, "inbox_messages WHERE body LIKE '%日é%'"), 1);
}

template <class Handle>
void check_handle(write_shop& shop, Handle* handle) {
  using postgres::enqueue, postgres::enqueue_many, sqlite::enqueue,
    sqlite::enqueue_many;
  run_command(handle, "BEGIN");
  write_non_ascii(shop, [handle] { return handle; });
  unbox(enqueue(handle, shop.queue, {.payload = "row"}));
  unbox(enqueue(handle, seen_message{"é"}));
  CAF_CHECK(!enqueue_many(handle, std::vector<seen_message>{{"new"}, {"é"}}));
  CAF_CHECK(unbox(seen_before(handle, "é")));
  CAF_CHECK(!unbox(seen_before(handle, "new")));
  run_command(handle, "COMMIT");
  check_non_ascii(shop);
  Handle* const none = nullptr;
  CAF_CHECK(is_misuse(shop.jobs.enqueue(none, "x")));
  CAF_CHECK(is_misuse(send_signal(none, shop.jobs, 1, "go")));
}

void with_libpq(void (*body)(write_shop&, PGconn*)) {
  if (!has_server(cell::postgres_lease))
    return;
  write_shop shop{cell::postgres_lease};
  body(shop, open_libpq(shop).get());
}

std::string next_notification(PGconn* handle) {
  run_command(handle, "SELECT 1");
  const std::shared_ptr<PGnotify> next{PQnotifies(handle), PQfreemem};
  return next ? next->extra : "none";
}

/// The statements that `call` sends with values, one on each line.
std::string statements_of(PGconn* handle, const auto& call) {
  const std::shared_ptr<std::FILE> log{std::tmpfile(), std::fclose};
  PQtrace(handle, log.get());
  unbox(call());
  PQuntrace(handle);
  CAF_REQUIRE(std::fseek(log.get(), 0, SEEK_SET) == 0);
  std::string statements;
  for (std::array<char, 4096> line{};
       std::fgets(line.data(), line.size(), log.get());)
    if (std::string_view{line.data()}.find("\tParse\t") != std::string::npos)
      statements += line.data();
  return statements;
}

} // namespace

CAF_TEST(every call takes a sqlite3 handle) {
  write_shop shop{cell::sqlite_lease};
  check_handle(shop, open_sqlite3(shop).get());
}

CAF_TEST(every call takes a PGconn and restores its encoding) {
  with_libpq([](write_shop& shop, PGconn* handle) {
    check_handle(shop, handle);
    CAF_CHECK(!postgres::enqueue(handle, seen_message{"é"}));
    CAF_CHECK_EQUAL(run_command(handle, "SHOW client_encoding"), "LATIN1");
  });
}

CAF_TEST(libpqxx stores the same text in another encoding) {
  with_libpq([](write_shop& shop, PGconn*) {
    pqxx::connection connection{shop.url()};
    connection.set_client_encoding("LATIN1");
    pqxx::work work{connection};
    write_non_ascii(
      shop, [&work]() -> auto& { return work; });
    const value latin1 = unbox(
      postgres::enqueue(work, shop.queue, {.payload = "\xe9"}));
    CAF_CHECK_EQUAL(connection.get_client_encoding(), "LATIN1");
    work.commit();
    check_non_ascii(shop);
    CAF_CHECK_EQUAL(shop.column(latin1, "payload"), "é");
  });
}

CAF_TEST(outside a transaction a PGconn takes only single jobs) {
  with_libpq([](write_shop& shop, PGconn* handle) {
    const value id = unbox(shop.jobs.enqueue(handle, "日"));
    CAF_CHECK_EQUAL(shop.column(id, "payload"), "日");
    CAF_CHECK(!shop.jobs.enqueue_many(handle, {"a", "b", "c"}));
    CAF_CHECK(is_misuse(send_signal(handle, shop.jobs, id, "go")));
    CAF_CHECK(is_misuse(shop.jobs.enqueue(handle, "x", {.notify = true})));
    CAF_CHECK_EQUAL(count_of(shop, "inbox_jobs"), 1);
    PQclear(PQexec(handle, "SELECT pg_terminate_backend(pg_backend_pid())"));
    const auto lost = shop.jobs.enqueue(handle, "x");
    CAF_CHECK(!lost && lost.error().is_session_lost());
  });
}

CAF_TEST(a write to a standard table reads no catalog) {
  with_libpq([](write_shop& shop, PGconn* handle) {
    const auto count = [handle](const auto& call) {
      return std::ranges::count(statements_of(handle, call), '\n');
    };
    const auto enqueue = [&](const job_options& options) {
      return shop.jobs.enqueue(handle, R"(a\\b)", options);
    };
    run_command(handle, "BEGIN");
    CAF_CHECK_EQUAL(count([&] { return enqueue({}); }), 1);
    CAF_CHECK_EQUAL(
      count([&] { return enqueue({.delay = 1h, .unique_key = "k"}); }), 1);
    CAF_CHECK_EQUAL(count([&] {
                      return shop.records.record(
                        handle, {.name = "events", .payload = "x"});
                    }),
                    1);
    // The other two are those of the savepoint.
    CAF_CHECK_EQUAL(count([&] {
                      return shop.jobs.enqueue_many(handle, {"a", "b"});
                    }),
                    3);
    run_command(
      handle,
      "UPDATE inbox_jobs SET status = 'running', locked_until = 'infinity'");
    const auto replacing = statements_of(handle, [&] {
      return enqueue({.unique_key = "k", .on_duplicate = duplicate::replace});
    });
    CAF_CHECK(replacing.find(R"("errors" =)") != std::string::npos);
    CAF_CHECK(replacing.find("concat(")
              == std::string::npos); // Citus refuses it.
    run_command(handle, "COMMIT");
    CAF_CHECK_EQUAL(shop.column(1, "payload"), R"(a\\b)");
  });
}

CAF_TEST(a PGconn notifies at the commit) {
  with_libpq([](write_shop& shop, PGconn* handle) {
    run_command(handle, "LISTEN \"" + shop.table + '"');
    run_command(handle, "BEGIN");
    unbox(shop.jobs.enqueue(handle, "x", {.notify = true}));
    run_command(handle, "COMMIT");
    CAF_CHECK_EQUAL(next_notification(handle), "jobs");
  });
}

CAF_TEST(an asynchronous client runs a statement where a call would block) {
  with_libpq([](write_shop& shop, PGconn* handle) {
    run_command(handle, "LISTEN \"" + shop.table + '"');
    const auto insert = unbox(signal_statement(
      {.database = shop.make_pool()}, shop.jobs, 1, "go", 1, {.notify = true}));
    std::vector<const char*> values;
    for (const auto& text : insert.values)
      values.push_back(text.c_str());
    PQsendQueryParams(handle, insert.text.c_str(),
                      static_cast<int>(values.size()), nullptr, values.data(),
                      nullptr, nullptr, 0);
    CAF_CHECK(is_misuse(shop.jobs.enqueue(handle, "x")));
    const std::shared_ptr<PGresult> result{PQgetResult(handle), PQclear};
    CAF_CHECK(PQresultStatus(result.get()) == PGRES_TUPLES_OK);
    CAF_CHECK_EQUAL(next_notification(handle), "inbox.signals");
    CAF_CHECK_EQUAL(count_of(shop, "inbox_jobs"), 1);
  });
}
