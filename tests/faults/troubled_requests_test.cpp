// Statements that serve several callers, actors, keys or records, with trouble
// in twice as many of them as there are connections.
#define CAF_SUITE troubled_requests
#include "trouble.hpp"

#include <future>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/queue_actor.hpp"
#include "inbox/test/queue_host.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A negative order also enqueues a job with a unique key. The order 0 counts
/// itself in the application's table.
struct ledger {
  std::string table{};
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(ledger, table)

  receipt on(const order& sale, effects& then) {
    if (sale.number < 0)
      then.enqueue(job_queue<std::string>{"reports", reports_table()}, "x",
                   {.unique_key = "report " + std::to_string(-sale.number)});
    if (sale.number == 0)
      then.execute("UPDATE " + reports_table()
                   + "_totals SET sales = sales + 1");
    return receipt{sale.number};
  }

  static std::string& reports_table() {
    static std::string name;
    return name;
  }
};

using ledgers = durable<ledger, order>;

struct request_stand : standard_stand {
  explicit request_stand(cell where) : standard_stand{where} {
    sessions = trouble_connections;
    ledger::reports_table() = name("inbox_jobs");
    server = &make_service();
    server->serve(actors, {.poll_interval = 50ms, .lease = trouble_lease});
    server->serve(standard(), seen.answering(ack_with("1")));
    unbox(server->start());
  }

  /// Inserts the keys "NAME 1" and so on, and does not commit.
  void take_keys(const std::string& prefix, const std::string& queue) {
    application->run("BEGIN");
    for (int key = 1; key <= troubled_rows; ++key)
      take_key(prefix + " " + std::to_string(key), queue);
  }

  void take_key(const std::string& key, const std::string& queue) {
    application->run("INSERT INTO inbox_jobs (queue, payload, unique_key) "
                     "VALUES ('"
                     + queue + "', 'x', '" + key + "')");
  }

  ledgers actors{"ledgers", {.table = name("inbox_jobs")}};
  service* server = nullptr;
  std::unique_ptr<raw_database> application = client();
};

void on_each_server(void (*check)(request_stand&)) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease})
    if (has_server(where)) {
      request_stand place{where};
      check(place);
    }
}

template <class Call>
auto on_threads(Call call) {
  std::vector<std::future<std::invoke_result_t<Call, int>>> results;
  results.reserve(troubled_rows);
  for (int number = 1; number <= troubled_rows; ++number)
    results.push_back(std::async(std::launch::async, call, number));
  return results;
}

template <class Futures>
bool all_wait(const Futures& results) {
  return std::ranges::all_of(results, [](const auto& result) {
    return result.wait_for(20ms) == std::future_status::timeout;
  });
}

} // namespace

CAF_TEST(enqueues that meet a locked key hold no connection) {
  on_each_server([](request_stand& place) {
    queue_host<> host;
    const auto desk = spawn_queue(host.system, place.make_pool(), place.jobs);
    place.take_keys("key", "other");
    const auto options = [](int key) {
      return job_options{.unique_key = "key " + std::to_string(key)};
    };
    auto blocking = on_threads([&](int key) {
      return place.jobs.enqueue(*place.server, "odd", options(key));
    });
    auto sent = host.send<enqueued_job>(desk, caf::put_atom_v,
                                        std::string{"odd"}, options(1));
    CAF_CHECK(all_wait(blocking));
    const auto id = unbox(
      place.jobs.enqueue(*place.server, "fine", options(0)));
    unbox(place.api.wait_for_result(place.standard(), id, 30s));
    unbox(host.put(desk, std::string{"fine"}));
    CAF_CHECK(all_wait(blocking));
    place.application->run("ROLLBACK");
    for (auto& result : blocking)
      unbox(result.get());
    unbox(sent());
  });
}

CAF_TEST(requests to locked actors delay no other actor and end by their deadline) {
  on_each_server([](request_stand& place) {
    queue_host<> host;
    const auto handle = spawn_handle(host.system, place.make_pool(),
                                     place.actors, {.timeout = 2s});
    unbox(place.actors.ask(*place.server, "ada", order{.number = 1}, 30s));
    INBOX_UNTIL(place, place.jobs_where("status = 'running'") == 0);
    place.application->run("BEGIN");
    place.application->run("SELECT id FROM inbox_jobs WHERE id = 1 FOR UPDATE");
    const auto begun = instant::clock::now();
    auto blocking = on_threads([&](int number) {
      return place.actors.ask(*place.server, "ada", order{.number = number},
                              2s);
    });
    const auto send = [&] {
      return host.send<receipt>(handle, std::string{"ada"}, order{.number = 1});
    };
    std::array sent{send(), send(), send()};
    unbox(place.actors.ask(*place.server, "bob", order{.number = 1}, 30s));
    for (auto& result : blocking)
      check_refused(refusal(result.get()), errc::busy);
    for (auto& result : sent)
      CAF_CHECK_EQUAL(refusal(result()).code(), errc::busy);
    // One wait for a lock takes 22 seconds on Postgres, and 5 on MariaDB.
    CAF_CHECK(instant::clock::now() - begun < 14s);
    place.application->run("ROLLBACK");
    CAF_CHECK_EQUAL(place.db().count("SELECT count(*) FROM inbox_replies"), 2);
  });
}

CAF_TEST(an effect that meets a locked key delays only its own actor) {
  on_each_server([](request_stand& place) {
    place.take_keys("report", "reports");
    const auto begun = instant::clock::now();
    auto blocked = on_threads([&](int number) {
      return place.actors.ask(*place.server, std::to_string(number),
                              order{.number = -number}, 1min);
    });
    INBOX_UNTIL(place, place.logged("holds a lock") >= troubled_rows);
    for (const auto* key : {"ada", "bob", "cleo"})
      unbox(place.actors.ask(*place.server, key, order{.number = 1}, 30s));
    std::this_thread::sleep_until(begun + (3 * trouble_lease));
    CAF_CHECK(all_wait(blocked));
    place.application->run("ROLLBACK");
    for (auto& result : blocked)
      unbox(result.get());
    CAF_CHECK_EQUAL(place.jobs_where("queue = 'reports'"), troubled_rows);
    CAF_CHECK_EQUAL(place.logged("settled too late"), 0U);
  });
}

CAF_TEST(a statement that meets a locked row delays only its own actor) {
  on_each_server([](request_stand& place) {
    place.db().run("CREATE TABLE inbox_jobs_totals (sales BIGINT)");
    place.db().run("INSERT INTO inbox_jobs_totals VALUES (0)");
    place.application->run("BEGIN");
    place.application->run("UPDATE inbox_jobs_totals SET sales = 100");
    const auto begun = instant::clock::now();
    auto blocked = on_threads([&](int number) {
      return place.actors.ask(*place.server, std::to_string(number),
                              order{.number = 0}, 1min);
    });
    INBOX_UNTIL(place, place.logged("holds a lock") >= troubled_rows);
    for (const auto* key : {"ada", "bob", "cleo"})
      unbox(place.actors.ask(*place.server, key, order{.number = 1}, 30s));
    std::this_thread::sleep_until(begun + (2 * trouble_lease));
    CAF_CHECK(all_wait(blocked));
    place.application->run("ROLLBACK");
    for (auto& result : blocked)
      unbox(result.get());
    CAF_CHECK_EQUAL(place.db().count("SELECT sales FROM inbox_jobs_totals"),
                    troubled_rows);
  });
}

CAF_TEST(schedules that meet a locked key delay no other schedule) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    std::atomic<duration> ahead{};
    standard_stand place{where};
    place.how_served.clock = [&ahead] { return host_now() + ahead.load(); };
    auto& server = place.make_service();
    server.route("q", place.standard().description);
    const auto application = place.client();
    application->run("BEGIN");
    for (int number = 0; number <= troubled_rows; ++number) {
      const auto key = "key " + std::to_string(number);
      server.schedule("0 0 1 1 *",
                      {.name = "q", .payload = "x", .unique_key = key},
                      {.name = key});
      if (number < troubled_rows)
        application->run("INSERT INTO inbox_jobs (queue, payload, unique_key) "
                         "VALUES ('q', 'x', '"
                         + key + "')");
    }
    unbox(server.start());
    ahead = 366 * 24h;
    server.wake();
    INBOX_UNTIL(place, place.jobs_where("1 = 1") == 1);
    INBOX_UNTIL(place, place.logged("\"key 0\"", log_level::warning) == 1);
    application->run("ROLLBACK");
    INBOX_UNTIL(place, place.jobs_where("1 = 1") == troubled_rows + 1);
    place.stop(server);
  }
}

CAF_TEST(a service starts although the job of a missed slot meets a lock) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    standard_stand place{where};
    const auto start = [&place](duration ahead) -> service& {
      place.how_served.clock = [ahead] { return host_now() + ahead; };
      auto& server = place.make_service();
      server.route("q", place.standard().description);
      server.schedule("@yearly",
                      {.name = "q", .payload = "x", .unique_key = "key"});
      unbox(server.start());
      return server;
    };
    place.stop(start(0s));
    const auto application = place.client();
    application->run("BEGIN");
    application->run("INSERT INTO inbox_jobs (queue, payload, unique_key) "
                     "VALUES ('q', 'x', 'key')");
    auto& server = start(366 * 24h);
    application->run("ROLLBACK");
    INBOX_UNTIL(place, place.jobs_where("1 = 1") == 1);
    place.stop(server);
  }
}

CAF_TEST(locked rows that refer to old jobs stop the pruning of no other) {
  for (const auto where : {cell::postgres_lease, cell::mariadb_lease}) {
    if (!has_server(where))
      continue;
    standard_stand place{where};
    place.add_backlog("", 30);
    place.db().run("UPDATE inbox_jobs SET status = 'done', finished_at = "
                   "'2020-01-01'");
    place.db().run("CREATE TABLE notes (of_job BIGINT, FOREIGN KEY (of_job) "
                   "REFERENCES inbox_jobs (id) ON DELETE CASCADE)");
    place.db().run("INSERT INTO notes SELECT id FROM inbox_jobs WHERE id <= "
                   + std::to_string(troubled_rows));
    const auto application = place.client();
    application->run("BEGIN");
    application->run("SELECT of_job FROM notes FOR UPDATE");
    place.serve(place.standard({.keep_finished = 1s}), ack());
    INBOX_UNTIL(place, place.jobs_where("1 = 1") == troubled_rows);
    application->run("ROLLBACK");
  }
}

CAF_TEST(a troubled rate stops no other key) {
  for (const auto where : lease_cells)
    for_each_trouble(where, [](standard_stand& place, trouble kind) {
      const auto queue = place.standard(
        {.workers = 2 * troubled_rows, .most_a_minute = 100});
      troublemaker application{place, kind, "inbox_rates"};
      place.serve(queue, ack());
      const auto add = [&place](const std::string& prefix) {
        for (int key = 0; key < troubled_rows; ++key)
          place.add_backlog(prefix + std::to_string(key), 1);
      };
      add("odd");
      place.await_end();
      application.begin("1 = 1");
      add("odd");
      add("fine");
      INBOX_UNTIL(place,
                  place.jobs_where("payload LIKE 'fine%' AND status = 'done'")
                    == troubled_rows);
      application.end_after(0s);
      place.await_end();
      CAF_CHECK_EQUAL(place.seen.size(), 3U * troubled_rows);
    });
}

CAF_TEST(a troubled outbox record delays the mark of no other) {
  for (const auto where : lease_cells)
    for_each_trouble(where, [](standard_stand& place, trouble kind) {
      place.create("outbox", {.retry_after = false,
                              .attempt = false,
                              .processed_at = true,
                              .headers = true});
      troublemaker application{place, kind, "outbox"};
      outbox records{place.make_pool(), {.log = place.log()}};
      records.track("q", place.queue({}, "q", "outbox").description);
      door gate;
      auto& server = place.make_service();
      const auto queue = place.standard({.workers = 2 * troubled_rows});
      server.use(records).route("q", queue.description);
      server.serve(queue,
                   place.seen.answering([&gate](const call&, context& about) {
                     gate.wait(about);
                     return ack();
                   }));
      unbox(server.start());
      for (int number = 0; number < 2 * troubled_rows; ++number)
        unbox(server.publish({.name = "q", .payload = "x"}));
      INBOX_UNTIL(place, place.seen.size() == std::size_t{2} * troubled_rows);
      application.begin("id % 2 = 0");
      gate.open();
      const auto unmarked = [&place](const std::string& which) {
        return place.db().count(
          "SELECT count(*) FROM outbox WHERE processed_at IS NULL AND "
          + which);
      };
      INBOX_UNTIL(place, unmarked("id % 2 = 1") == 0);
      if (kind != trouble::foreign_key || !place.is_postgres())
        INBOX_UNTIL(place, place.logged("name=q id=2 ") > 0);
      application.end_after(0s);
      INBOX_UNTIL(place, unmarked("1 = 1") == 0);
      place.stop(server);
    });
}
