#define CAF_SUITE citus
#include "citus_fixture.hpp"

#include <future>

#include "inbox/actors/durable_handle.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/settings.hpp"
#include "inbox/test/conformance.hpp"
#include "inbox/test/queue_host.hpp"
#include "inbox/test/samples.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct ledger {
  std::int64_t total = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(ledger, total)

  receipt on(const order& sale) { return receipt{total += sale.number}; }
};

/// The queues of a schema. All tenants use the same names.
struct tenant {
  explicit tenant(const std::string& schema) : jobs{schema + ".inbox_jobs"} {}

  void serve(service& server) const {
    server.serve(ledgers, {.lease = 6s})
      .serve(mails,
             [](const int& number) {
               if (number < 0)
                 throw std::runtime_error{"no luck"};
             },
             {.poll_interval = 50ms, .max_attempts = 1});
  }

  /// Repeats the request while the schema's node is down.
  std::int64_t sell(service& server, int request) const {
    expected<receipt> reply;
    eventually(
      [&] {
        reply = ledgers.ask(server, "ada", order{.number = 1}, 1min,
                            std::to_string(request));
        return reply.has_value();
      },
      3min);
    return unbox(reply).number;
  }

  std::string jobs;
  std::string done = jobs + " WHERE queue = 'mails' AND status = 'done'";
  job_queue<int> mails{"mails", jobs};
  durable<ledger, order> ledgers{"ledgers", {.table = jobs}};
};

struct two_tenants : citus_fixture {
  [[nodiscard]] service serve_both() const {
    auto server = make_service();
    first.serve(server);
    second.serve(server);
    return server;
  }

  /// Each job writes a row in its own transaction.
  void serve_writes(service& server, const std::string& schema,
                    const std::string& name, subscription_settings settings,
                    int jobs) {
    settings.poll_interval = 50ms;
    settings.lease = 6s;
    const job_queue<int> queue{name, schema + ".inbox_jobs"};
    unbox(
      admin{make_pool()}.create_tables(unbox(queue.to_subscription(settings))));
    run("INSERT INTO " + schema
        + ".inbox_jobs (queue, payload, partition_key, run_at) SELECT '" + name
        + "', n, n % 5, now() + n * interval '50 ms' FROM generate_series(1, "
        + std::to_string(jobs) + ") AS n");
    const auto insert = "INSERT INTO " + schema
                        + ".writes (queue, job) VALUES ('" + name + "', $1)";
    server.serve(
      queue,
      [insert](const int& number, transaction<postgres_db>& writes) {
        postgres::exec_prepared(writes, insert, number);
      },
      settings);
  }

  tenant first{schemas[0]};
  tenant second{schemas[1]};
};

void ignore_job(std::string_view) {}

} // namespace

CAF_TEST_FIXTURE_SCOPE(citus_tests, two_tenants)

CAF_TEST(the statements lack what a shard cannot run) {
  const auto source = unbox(make_pool().to);
  const auto statements = [&] {
    const auto built = unbox(
      source->speaks().build(unbox(first.mails.to_subscription())));
    auto text = built->claim(1).text.text;
    for (std::uint8_t what = 0; what < event_count; ++what)
      for (const auto& one : built->at(static_cast<event>(what)))
        text += one.text;
    return text;
  };
  const auto plain = statements();
  const auto database = source->connect();
  unbox(database->open());
  for (const auto* construct : {"pg_column_size", "tableoid", "concat("}) {
    CAF_CHECK(plain.find(construct) != std::string::npos);
    CAF_CHECK(statements().find(construct) == std::string::npos);
  }
  CAF_CHECK(unbox(database->execute("SHOW plan_cache_mode", {}))
              .rows->at(0, 0)
              .as_text()
            == "auto");
}

CAF_TEST(queues of the same name keep to their schemas) {
  auto server = serve_both();
  unbox(server.start());
  unbox(second.mails.enqueue_many(server, {1, 2, -1}));
  unbox(second.ledgers.send(server, "ada", order{.number = 10}));
  CAF_CHECK_EQUAL(first.sell(server, 1), 1);
  CAF_REQUIRE_EQUAL(second.sell(server, 1), 11);
  CAF_CHECK(reaches(second.done, 2));
  CAF_CHECK(reaches(
    second.jobs + " WHERE errors ~ '^20.*Z attempt 1: .*no luck\n$'", 1));
  CAF_CHECK_EQUAL(server.snapshot().queues.at(3).name, "mails." + second.jobs);
  check_refused(refusal(tenant{home}.mails.enqueue(server, 1)),
                errc::unknown_queue);
  const auto config = unbox(parse_configuration(
    "[standard_table]\n[queue.mails]\nschema = '" + schemas[1] + "'", "test"));
  CAF_CHECK_EQUAL(server.served_name(config.queues.at(0).queue),
                  "mails." + second.jobs);
  CAF_CHECK(is_healthy(
    unbox(admin{make_pool()}.doctor(unbox(first.mails.to_subscription())))));
}

CAF_TEST(a schema that hangs holds up no other) {
  auto server = serve_both();
  unbox(server.start());
  queue_host<> host;
  const auto sell = [&](const tenant& owner) {
    return host.send<receipt>(spawn_handle(host.system, server, owner.ledgers),
                              std::string{"ada"}, order{.number = 1});
  };
  std::array<std::future<expected<row_id>>, 4> waiting; // more than a pool has
  const auto holder = connect();
  unbox(holder->execute(
    "BEGIN; LOCK " + second.jobs + ", " + schemas[1] + ".inbox_control", {}));
  for (auto& write : waiting)
    write = std::async(std::launch::async,
                       [&] { return second.mails.enqueue(server, 1); });
  auto late_reply = sell(second);
  CAF_REQUIRE(eventually([&] { return server.snapshot().sessions_busy >= 3; }));
  unbox(first.mails.enqueue(server, 1));
  CAF_CHECK(reaches(first.done, 1));
  CAF_CHECK_EQUAL(unbox(sell(first)()).number, 1);
  CAF_CHECK(unbox(server.pause("mails")));
  CAF_CHECK_EQUAL(server.snapshot().queues.at(1).paused, 1U);
  CAF_CHECK(server.snapshot().is_ready);
  holder->roll_back();
  CAF_CHECK_EQUAL(unbox(late_reply()).number, 1);
}

CAF_TEST(a service starts while a node is down and keeps its pauses) {
  // The planner calls this function for each statement on the indexed tables.
  const auto set_node = [this](const std::string& action) {
    run("CREATE OR REPLACE FUNCTION is_up() RETURNS boolean IMMUTABLE LANGUAGE "
        "plpgsql AS $$ BEGIN "
        + action + "; END $$");
  };
  admin operators{make_pool()};
  unbox(second.mails.enqueue(operators, 1));
  unbox(operators.pause(unbox(second.mails.to_subscription())));
  set_node("RETURN false");
  for (const auto* table : {".inbox_jobs", ".inbox_steps", ".inbox_control"})
    run("CREATE INDEX ON " + schemas[1] + table + " ((1)) WHERE " + home
        + ".is_up()");
  set_node("RAISE connection_failure");
  auto server = serve_both();
  unbox(server.start());
  CAF_CHECK_EQUAL(first.sell(server, 1), 1);
  CAF_CHECK(server.snapshot().is_ready);
  // The node may have committed before it was lost.
  const auto insert = "INSERT INTO " + second.jobs + " (queue) VALUES ('x')";
  check_refused(refusal(connect()->execute(insert, {})), errc::outcome_unknown);
  set_node("RETURN false");
  CAF_CHECK_EQUAL(second.sell(server, 1), 1);
  CAF_CHECK_EQUAL(count(second.done), 0);
  unbox(server.resume("mails." + second.jobs));
  CAF_CHECK(reaches(second.done, 1));
}

CAF_TEST(each job and request counts once while the schemas move) {
  const char* setting = std::getenv("INBOX_TEST_CITUS_JOBS");
  const int jobs = setting ? std::stoi(setting) : 10;
  auto server = serve_both();
  for (const auto& schema : schemas) {
    run("CREATE TABLE " + schema
        + ".writes (id bigserial PRIMARY KEY, queue text, job int)");
    serve_writes(server, schema, "ordered", {.ordered_by_key = true}, jobs);
    serve_writes(
      server, schema, "limited",
      {.most_at_once = 1, .most_a_minute = 6000, .fair_by_key = true}, jobs);
  }
  unbox(server.start());
  auto moves = std::async(std::launch::async, [this, mover = connect()] {
    return mover->execute(move_of(schemas[0]), {}).and_then([&](const auto&) {
      return mover->execute(move_of(schemas[1]), {});
    });
  });
  for (int request = 1; request <= jobs; ++request)
    for (const auto* owner : {&first, &second})
      CAF_REQUIRE_EQUAL(owner->sell(server, request), request);
  unbox(moves.get());
  for (const auto& schema : schemas) {
    CAF_CHECK(reaches(schema + ".inbox_jobs WHERE status = 'done'", 2L * jobs));
    CAF_CHECK_EQUAL(count(schema + ".writes"), 2 * jobs);
    CAF_CHECK_EQUAL(
      count("(SELECT job - lag(job) OVER (PARTITION BY job % 5 ORDER BY id) AS "
            "step FROM "
            + schema
            + ".writes WHERE queue = 'ordered') AS steps WHERE step <> 5"),
      0);
  }
}

CAF_TEST(the row lock and advisory forms pass over held jobs) {
  for (const bool is_advisory : {false, true}) {
    auto spec = jobs_spec({column_role::id, column_role::priority,
                           column_role::attempt, column_role::payload});
    spec.schema = schemas.at(is_advisory ? 1 : 0);
    if (is_advisory)
      spec.lock_key = home + "{priority}";
    const auto source = make_pool();
    unbox(admin{source}.create_tables(serving(spec)));
    add_to_catalog(spec.schema + ".jobs", "n");
    run("INSERT INTO " + spec.schema
        + ".jobs (payload, priority) SELECT '', n / 200 FROM "
          "generate_series(1, 200) AS n");
    trip claim;
    claim.statements = unbox(unbox(source.to)->speaks().build(serving(spec)));
    claim.claim.emplace();
    const std::array holders{connect(), connect()};
    std::vector<std::int64_t> ids;
    for (const auto& holder : holders) {
      const auto result = holder->run(claim, host_now());
      const auto rows
        = unbox(result.claim.value_or(refuse(errc::internal, "no claim"))).rows;
      CAF_REQUIRE_EQUAL(rows->size(), 1U);
      ids.push_back(rows->at(0, 0).as_integer().value_or(0));
    }
    CAF_CHECK_EQUAL(ids.back(), is_advisory ? 200 : 2);
  }
}

CAF_TEST(a table that is distributed by a column is refused) {
  const auto queue = jobs({column_role::id, column_role::payload});
  unbox(admin{make_pool()}.create_tables(queue));
  add_to_catalog("jobs", "h");
  if (real_url())
    run("SELECT create_distributed_table('jobs', 'id', shard_count => 2)");
  check_refused(refusal(make_service().serve(queue, adapt(ignore_job)).start()),
                errc::schema,
                {"distributed by a column", "citus_schema_distribute"});
}

CAF_TEST(order and locks on a worker node need a single writer) {
  enter_by_worker();
  const auto start = [this](const subscription_settings& settings,
                            const std::string& options) {
    return service{make_pool(options), {.log = [](const log_entry&) {}}}
      .serve(first.mails.to_subscription(settings), adapt(ignore_job))
      .start();
  };
  unbox(start({}, ""));
  for (const auto& settings : {subscription_settings{.ordered_by_key = true},
                               subscription_settings{.most_at_once = 1}}) {
    check_refused(refusal(start(settings, "")), errc::schema,
                  {"Citus worker node", "single_writer"});
    unbox(start(settings, "%20-cinbox.single_writer%3Dtrue"));
  }
}

CAF_TEST_FIXTURE_SCOPE_END()
