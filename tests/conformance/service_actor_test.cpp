// The actor of a service, and the writer behind it.
#define CAF_SUITE service_actor
#include "inbox/test/unit.hpp"

#include <future>

#include <caf/event_based_actor.hpp>
#include <caf/io/middleman.hpp>

#include "inbox/actors/message.hpp"
#include "inbox/actors/outbox.hpp"
#include "inbox/actors/spawn_service.hpp"
#include "inbox/actors/writer/batch_writer.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/test/standard_stand.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/workflow.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

constexpr std::array server_cells{cell::postgres_lease, cell::mariadb_lease};

/// "ok", or the name of the error's code.
using verdict = std::shared_future<std::string>;

std::string name_of(const auto& result) {
  return result ? "ok" : std::string{to_string(result.error().code())};
}

bool all_are(const std::vector<verdict>& replies, const std::string& wanted) {
  return std::ranges::all_of(
    replies, [&](const verdict& reply) { return reply.get() == wanted; });
}

bool is_pending(const verdict& reply) {
  return reply.wait_for(0s) == std::future_status::timeout;
}

struct node {
  static caf::actor_system_config& networked(caf::actor_system_config& config) {
    configure(config);
    actors::load<caf::io::middleman>(config);
    actors::share_one_thread(config); // requests leave in the order of `ask`
    return config;
  }

  template <class Reply, class Request>
  verdict ask(Request request) {
    const auto result = std::make_shared<std::promise<std::string>>();
    verdict future = result->get_future();
    system.spawn(
      [target = actor, request, result](caf::event_based_actor* self) {
        actors::ask(self, target, caf::infinite, request)
          .then(
            [result](const Reply& reply) {
              [[maybe_unused]] const auto& [content] = reply;
              if constexpr (std::is_same_v<Reply, service_figures>)
                result->set_value("ok");
              else
                result->set_value(name_of(content));
            },
            [result](const caf::error&) { result->set_value("caf::error"); });
      });
    return future;
  }

  /// The job does not run during the test.
  verdict add(new_row row, const std::string& queue = "q") {
    row.delay = 1h;
    return ask<added_row>(add_row{.queue = queue, .row = std::move(row)});
  }

  verdict publish(const std::string& payload, const std::string& name = "q") {
    return ask<publish_result>(publish_message{
      .message = {.name = name, .payload = payload, .delay = 1h}});
  }

  /// Returns once the actor has read all earlier requests.
  void sync() {
    CAF_CHECK_EQUAL(ask<service_figures>(take_snapshot{}).get(), "ok");
  }

  caf::actor_system_config config;
  caf::actor_system system{networked(config)};
  service_actor actor;
};

/// Serves "q" in the standard table, and "emails" in another table.
struct hosted_stand : standard_stand, node {
  using node::add;
  using standard_stand::standard_stand;

  ~hosted_stand() {
    if (!actor)
      return;
    caf::anon_send_exit(actor, caf::exit_reason::user_shutdown);
    exit_reason.wait();
  }

  service make() {
    how_connected.busy_timeout = how_connected.statement_timeout = 1h;
    service served{make_pool(), {.log = log(), .drain_grace = 1s}};
    served.serve(standard(), seen.answering(ack()));
    served.serve(queue(), seen.answering(ack()));
    served.route("q", standard().description);
    return served;
  }

  void start(service served, service_actor_settings settings = {}) {
    actor = unbox(spawn_service(system, std::move(served), settings));
    const auto ended = std::make_shared<std::promise<caf::error>>();
    exit_reason = ended->get_future();
    caf::actor_cast<caf::abstract_actor*>(actor)->attach_functor(
      [ended](const caf::error& why) { ended->set_value(why); });
  }

  /// The lock ends with the returned client.
  std::unique_ptr<raw_database> lock(const std::string& table = "inbox_jobs") {
    auto holder = client();
    holder->run(is_sqlite() ? "BEGIN IMMEDIATE"
                : is_mariadb()
                  ? "LOCK TABLES " + table + " WRITE"
                  : "BEGIN; LOCK TABLE " + table + " IN SHARE MODE");
    return holder;
  }

  /// Makes these requests arrive during one round trip.
  std::vector<verdict> burst(int size, const std::function<verdict(int)>& send,
                             const std::string& table = "inbox_jobs") {
    const auto holder = lock(table);
    std::vector<verdict> replies;
    for (int i = 0; i < size; ++i)
      replies.push_back(send(i));
    sync();
    return replies;
  }

  /// The rows of one transaction have the same due time.
  std::int64_t transactions(const std::string& table = "inbox_jobs") {
    return db().count(std::string{"SELECT count(DISTINCT "}
                      + (is_postgres() ? "xmin::text" : "run_at") + ") FROM "
                      + table);
  }

  bool is_in_order() {
    return std::ranges::is_sorted(
      db().ask("SELECT payload FROM inbox_jobs ORDER BY id"), {},
      [](const raw_row& row) { return std::stoi(*row[0]); });
  }

  std::shared_future<caf::error> exit_reason;
};

struct counting_sink : sink {
  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token&) override {
    sent += batch.size();
    return std::vector(batch.size(),
                       send_result{.status = send_status::confirmed});
  }
  [[nodiscard]] std::string description() const override { return "test"; }

  std::atomic<std::size_t> sent{0};
};

} // namespace

CAF_TEST(jobs and messages share commits and keep their order) {
  for (const auto where : lease_cells) {
    hosted_stand s{where};
    s.start(s.make());
    CAF_CHECK(all_are(s.burst(1200,
                              [&](int i) {
                                const auto text = std::to_string(i);
                                return i % 2 == 0 ? s.add({.payload = text})
                                                  : s.publish(text);
                              }),
                      "ok"));
    CAF_CHECK_EQUAL(s.count("inbox_jobs"), 1200);
    CAF_CHECK_LESS(s.transactions(), 20);
    CAF_CHECK(s.is_in_order());
  }
}

CAF_TEST(a bad row fails alone) {
  for (const auto where : lease_cells) {
    hosted_stand s{where};
    s.db().run("CREATE UNIQUE INDEX one_each ON inbox_jobs (priority)");
    s.start(s.make());
    const auto replies = s.burst(40, [&](int i) {
      return s.add(
        {.payload = std::to_string(i),
         .priority = i == 17 ? 16 : i,
         .on_duplicate = i == 30 ? duplicate::replace : duplicate::keep});
    });
    for (std::size_t i = 0; i < replies.size(); ++i)
      CAF_CHECK_EQUAL(replies[i].get(),
                      std::string{i == 17   ? "constraint"
                                  : i == 30 ? "invalid_setting"
                                            : "ok"});
    CAF_CHECK_EQUAL(s.count("inbox_jobs"), 38);
    CAF_CHECK(s.is_in_order());
  }
}

CAF_TEST(more locked keys than connections hold back only their own keys) {
  for (const auto where : server_cells) {
    hosted_stand s{where};
    s.sessions = 2;
    s.start(s.make());
    auto holder = s.client();
    holder->run("BEGIN");
    std::vector<verdict> locked;
    for (const std::string key : {"1", "2", "3"}) {
      holder->run(
        "INSERT INTO inbox_jobs (queue, payload, unique_key) VALUES ('q', '', '"
        + key + "')");
      locked.push_back(
        s.add({.payload = "1", .partition_key = key, .unique_key = key}));
    }
    locked.push_back(s.add({.payload = "1", .partition_key = "2"}));
    CAF_CHECK_EQUAL(s.add({.payload = "0"}).get(), "ok");
    CAF_CHECK(std::ranges::all_of(locked, is_pending));
    holder.reset();
    CAF_CHECK(all_are(locked, "ok"));
    CAF_CHECK_EQUAL(s.count("inbox_jobs"), 5);
  }
}

CAF_TEST(a locked table keeps its order and delays no other table) {
  for (const auto where : server_cells) {
    hosted_stand s{where};
    s.start(s.make());
    auto holder = s.lock();
    std::vector<verdict> locked;
    for (int i = 0; i < 30; ++i)
      locked.push_back(
        s.add({.payload = std::to_string(i), .unique_key = std::to_string(i)}));
    CAF_CHECK_EQUAL(s.add({.payload = "x"}, "emails").get(), "ok");
    holder.reset();
    CAF_CHECK(all_are(locked, "ok"));
    CAF_CHECK(s.is_in_order());
  }
}

CAF_TEST(a locked durable actor gets its messages in order and delays no other) {
  for (const auto where : server_cells) {
    hosted_stand s{where};
    auto served = s.make();
    served.serve(job_queue<std::string>{"flows", s.name("inbox_jobs")},
                 [](std::string, steps& flow) -> workflow<int> {
                   int digits = 0;
                   for (int i = 0; i < 3; ++i) {
                     const auto step = std::to_string(i);
                     const int digit = co_await flow.receive<int>(step,
                                                                  "digit");
                     digits = digits * 10 + digit;
                   }
                   co_return digits;
                 });
    s.start(std::move(served));
    const auto send = [&](const std::string& key, const std::string& digit) {
      return s.ask<signal_reply>(signal_workflow{.queue = "flows",
                                                 .signal = {.job = {},
                                                            .name = "digit",
                                                            .json = digit,
                                                            .key = key,
                                                            .is_message = true,
                                                            .start = "x"}});
    };
    CAF_CHECK_EQUAL(send("ada", "1").get(), "ok");
    const auto id = s.db().count("SELECT id FROM inbox_jobs");
    auto holder = s.client();
    holder->run("BEGIN");
    holder->run("SELECT 1 FROM inbox_jobs WHERE id = " + std::to_string(id)
                + " FOR UPDATE");
    const std::vector locked{send("ada", "2"), send("ada", "3")};
    CAF_CHECK(all_are({send("bob", "1"), s.add({.payload = "x"})}, "ok"));
    CAF_CHECK(std::ranges::all_of(locked, is_pending));
    holder.reset();
    INBOX_UNTIL(s, s.jobs_where("result = '123'") == 1);
  }
}

CAF_TEST(a commit with an unknown outcome is reported and not repeated) {
  hosted_stand s{cell::postgres_lease};
  s.db().run("CREATE SEQUENCE commits");
  s.db().run("CREATE FUNCTION die() RETURNS trigger LANGUAGE plpgsql AS "
             "$$BEGIN PERFORM nextval('"
             + s.name("commits")
             + "'); PERFORM pg_terminate_backend(pg_backend_pid()); PERFORM "
               "pg_sleep(30); RETURN NEW; END$$");
  s.db().run(
    "CREATE CONSTRAINT TRIGGER die AFTER INSERT ON inbox_jobs INITIALLY "
    "DEFERRED FOR EACH ROW WHEN (NEW.payload = '5') EXECUTE FUNCTION die()");
  s.start(s.make());
  const auto replies = s.burst(
    10, [&](int i) { return s.add({.payload = std::to_string(i)}); });
  CAF_CHECK_EQUAL(replies[5].get(), "outcome_unknown");
  CAF_CHECK_EQUAL(s.db().count("SELECT nextval('commits')"), 2);
}

CAF_TEST(a write that lost its connection before the commit is repeated) {
  hosted_stand s{cell::postgres_lease};
  s.db().run("CREATE SEQUENCE tries");
  s.db().run("CREATE FUNCTION die() RETURNS trigger LANGUAGE plpgsql AS "
             "$$BEGIN IF nextval('"
             + s.name("tries")
             + "') = 1 THEN PERFORM pg_terminate_backend(pg_backend_pid()); "
               "PERFORM pg_sleep(30); END IF; RETURN NEW; END$$");
  s.db().run("CREATE TRIGGER die BEFORE INSERT ON inbox_jobs FOR EACH ROW "
             "EXECUTE FUNCTION die()");
  s.start(s.make());
  CAF_CHECK_EQUAL(s.add({.payload = "x", .unique_key = "a"}).get(), "ok");
  CAF_CHECK_EQUAL(s.count("inbox_jobs"), 1);
}

CAF_TEST(a write that gets no connection fails and is not written later) {
  hosted_stand s{cell::sqlite_lease};
  s.how_connected.statement_timeout = 1s;
  const auto target = unbox(s.make_pool().to);
  const auto connections = std::make_shared<actors::connection_pool>();
  connections->open(s.system, {.database = target,
                               .book = {.size = 1},
                               .clock = host_now,
                               .log = {},
                               .on_death = {}});
  auto loan = unbox(connections->take(1h));
  const actors::batch_writer writer{
    s.system,
    std::make_shared<actors::job_writer>(target, connections, host_now,
                                         std::make_shared<added_signal>()),
    {}};
  const auto result = std::make_shared<std::promise<std::string>>();
  auto reply = result->get_future();
  writer.add(std::make_shared<subscription>(s.standard()), {{.payload = "x"}},
             [result](const auto& ids) { result->set_value(name_of(ids)); });
  CAF_CHECK_EQUAL(reply.get(), "no_session");
  connections->give_back(std::move(loan));
  connections->give_back(unbox(connections->take(1h)));
  CAF_CHECK_EQUAL(s.count("inbox_jobs"), 0);
  writer.close();
  connections->close();
}

CAF_TEST(requests past a bound are refused at once) {
  hosted_stand s{cell::sqlite_lease};
  s.start(s.make(), {.max_requests = 2, .max_bytes = 10'000});
  const std::string large(20'000, 'x');
  auto holder = s.lock();
  const auto first = s.add({.payload = "x"});
  CAF_CHECK_EQUAL(s.add({.payload = large}).get(), "overloaded");
  const auto second = s.publish("x");
  CAF_CHECK_EQUAL(s.publish("x").get(), "overloaded");
  holder.reset();
  CAF_CHECK(all_are({first, second}, "ok"));
  CAF_CHECK_EQUAL(s.add({.payload = large}).get(), "ok");
}

CAF_TEST(outbox records share commits and their messages keep their order) {
  for (const auto where : lease_cells) {
    hosted_stand s{where};
    auto served = s.make();
    unbox(create_outbox(s.make_pool(), s.name("inbox_outbox")));
    outbox records{s.make_pool(), {.log = s.log()}};
    served.use(records.track("q", standard_outbox(s.name("inbox_outbox"))));
    s.start(std::move(served));
    CAF_CHECK(all_are(s.burst(
                        201,
                        [&](int i) {
                          return i == 100 ? s.add({.payload = "100"})
                                          : s.publish(std::to_string(i));
                        },
                        "inbox_outbox"),
                      "ok"));
    CAF_CHECK_EQUAL(s.count("inbox_outbox"), 200);
    CAF_CHECK_EQUAL(s.count("inbox_jobs"), 201);
    // Only the first hundred are certain to have waited together.
    CAF_CHECK_LESS(s.transactions("inbox_outbox"), 120);
    CAF_CHECK(s.is_in_order());
  }
}

CAF_TEST(a record for a sink is relayed) {
  hosted_stand s{cell::sqlite_lease};
  const auto broker = std::make_shared<counting_sink>();
  unbox(create_outbox(s.make_pool()));
  outbox records{s.make_pool(), {.log = s.log(), .sink = broker}};
  auto served = s.make();
  served.use(records.track("sold", standard_outbox()));
  s.start(std::move(served));
  CAF_CHECK_EQUAL(
    s.ask<publish_result>(publish_message{.message = {.name = "sold"}}).get(),
    "ok");
  INBOX_UNTIL(s, broker->sent == 1);
}

CAF_TEST(a layer sees the error of its write unless batches pass through it) {
  for (const bool batches : {false, true}) {
    std::atomic<int> errors{0};
    hosted_stand s{cell::sqlite_lease};
    s.db().run("CREATE UNIQUE INDEX one_each ON inbox_jobs (payload)");
    auto served = s.make();
    served.layer([&errors](outgoing message, const publisher& next) {
      message.payload += "!";
      return next(message).transform_error([&errors](failure why) {
        ++errors;
        return why;
      });
    });
    s.start(std::move(served), {.batches_through_layers = batches});
    const auto replies = s.burst(2, [&](int) { return s.publish("x"); });
    CAF_CHECK_EQUAL(replies[0].get(), "ok");
    CAF_CHECK_EQUAL(replies[1].get(), "constraint");
    CAF_CHECK_EQUAL(errors.load(), batches ? 0 : 1);
    CAF_CHECK_EQUAL(s.jobs_where("payload = 'x!'"), 1);
  }
}

CAF_TEST(a stuck route function delays no job and its request is answered at the exit) {
  for (const auto reason :
       {caf::exit_reason::user_shutdown, caf::exit_reason::kill}) {
    hosted_stand s{cell::sqlite_lease};
    const auto gate = std::make_shared<door>();
    auto served = s.make();
    served.route("stuck", [gate](const outgoing&) {
      gate->wait();
      return expected<void>{};
    });
    s.start(std::move(served));
    const auto stuck = s.publish("x", "stuck");
    CAF_CHECK(all_are({s.add({.payload = "x"}), s.publish("x")}, "ok"));
    caf::anon_send_exit(s.actor, reason);
    CAF_CHECK(stuck.get() == "outcome_unknown");
    CAF_CHECK(s.exit_reason.get() == reason);
    gate->open();
  }
}

CAF_TEST(a draining actor serves requests and obeys a drain at once) {
  door gate;
  hosted_stand s{cell::sqlite_lease};
  s.stand::add({.group = "slow"});
  auto served = s.make();
  served.serve(s.queue({.drain_timeout = 1h}, "slow"),
               s.seen.answering(after(gate, cut_short())));
  std::promise<void> stopping;
  served.at(stage::stopping, [&] {
    stopping.set_value();
    return expected<void>{};
  });
  s.start(std::move(served));
  INBOX_UNTIL(s, s.seen.size() == 1);
  actors::tell_anonymously(s.actor, drain_service{});
  stopping.get_future().wait();
  CAF_CHECK(all_are({s.add({.payload = "x"}), s.publish("x")}, "ok"));
  actors::tell_anonymously(s.actor, drain_service{.at_once = true});
  INBOX_UNTIL(s, s.exit_reason.wait_for(0s) == std::future_status::ready);
  CAF_CHECK(s.exit_reason.get() == caf::none);
}

CAF_TEST(jobs that were sent before a drain are written) {
  hosted_stand s{cell::sqlite_lease};
  s.start(s.make());
  for (int i = 0; i < 5000; ++i)
    actors::tell_anonymously(s.actor,
                             add_row{.queue = "q", .row = {.delay = 1h}});
  actors::tell_anonymously(s.actor, drain_service{});
  s.exit_reason.wait();
  CAF_CHECK_EQUAL(s.count("inbox_jobs"), 5000);
}

CAF_TEST(the actor exits with the error of its service) {
  hosted_stand s{cell::sqlite_lease};
  s.stand::add({.group = "fatal"});
  auto served = s.make();
  served.serve(
    s.queue({.on_failure = fail_fast}, "fatal"),
    s.seen.answering([](const call&, context&) { return cut_short(); }));
  s.start(std::move(served));
  CAF_CHECK_EQUAL(to_failure(s.exit_reason.get()).code(), errc::handler_failed);
}

CAF_TEST(a request from another node gets an error) {
  hosted_stand s{cell::sqlite_lease};
  s.start(s.make());
  const auto port = *s.system.middleman().publish(s.actor, 0, "127.0.0.1");
  node other;
  other.actor = *other.system.middleman().remote_actor<service_actor>(
    "127.0.0.1", port);
  CAF_CHECK_EQUAL(other.add({.payload = "x"}).get(), "caf::error");
  CAF_CHECK_EQUAL(s.add({.payload = "x"}).get(), "ok");
  CAF_CHECK_EQUAL(s.count("inbox_jobs"), 1);
}
