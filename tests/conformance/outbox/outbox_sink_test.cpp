// A relay that sends an outbox's records to a sink.
#define CAF_SUITE conformance_outbox_sink
#include "../recorded.hpp"

#include <map>
#include <set>

#include <cppconn/connection.h>
#include <cppconn/driver.h>

#include "inbox/actors/outbox/message_id.hpp"
#include "inbox/delivery/seen.hpp"
#include "inbox/mysql/address.hpp"
#include "inbox/mysql/jobs.hpp"
#include "inbox/postgres/jobs.hpp"
#include "inbox/sqlite/jobs.hpp"
#include "inbox/test/server.hpp"
#include "inbox/transport/streaming_sink.hpp"
#include "inbox/values/waits/pass_time.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Answers each message by a function, and keeps all that it was offered.
class scripted_sink final : public sink {
public:
  using script = std::function<send_status(const outgoing&)>;

  explicit scripted_sink(script answer) : answer_{std::move(answer)} {}

  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token& /*stop*/) override {
    const std::scoped_lock lock{mutex_};
    offered_.insert(offered_.end(), batch.begin(), batch.end());
    largest_batch_ = std::max(largest_batch_, batch.size());
    std::vector<send_result> results;
    for (const auto& message : batch)
      results.push_back({.status = answer_(message), .reason = "scripted"});
    return results;
  }

  std::string description() const override { return "a scripted sink"; }

  std::vector<outgoing> offered() const {
    const std::scoped_lock lock{mutex_};
    return offered_;
  }
  std::size_t largest_batch() const {
    const std::scoped_lock lock{mutex_};
    return largest_batch_;
  }
  std::set<std::string> message_ids() const {
    std::set<std::string> ids;
    for (const auto& message : offered())
      ids.insert(message.message_id);
    return ids;
  }

private:
  script answer_;
  mutable std::mutex mutex_;
  std::vector<outgoing> offered_;
  std::size_t largest_batch_ = 0;
};

/// Confirms at once, except that "hang" waits for `reply`.
struct hanging_sink final : streaming_sink {
  std::vector<send_result> stream(std::span<const outgoing> batch,
                                  const std::stop_token& stop,
                                  const result_callback& on_result) override {
    const std::stop_callback give_up{stop, [this] { reply.request_stop(); }};
    offered += batch.size();
    std::vector results(batch.size(),
                        send_result{.status = send_status::confirmed});
    for (std::size_t at = 0; at < batch.size(); ++at)
      if (batch[at].payload != "hang")
        on_result(at, results[at]);
    if (std::ranges::count(batch, "hang", &outgoing::payload) > 0)
      inbox::pass_time(1h, reply.get_token());
    return results;
  }
  duration timeout() const override { return 1h; }
  std::string description() const override { return "a hanging sink"; }

  std::stop_source reply;
  std::atomic<std::size_t> offered{0};
};

std::shared_ptr<scripted_sink> confirming_sink() {
  return std::make_shared<scripted_sink>(
    [](const outgoing&) { return send_status::confirmed; });
}

service& start_relay(stand& s, const outbox& box) {
  auto& relay = s.make_service().use(box);
  unbox(relay.start());
  return relay;
}

/// Records in a transaction of the database's own client library.
void record_in_transaction(stand& s, const outbox& box, const outgoing& message,
                           bool commits) {
  if (s.is_postgres()) {
    pqxx::connection connection{s.address()};
    pqxx::work work{connection};
    unbox(box.record(work, message, {.notify = true}));
    commits ? work.commit() : work.abort();
  } else if (s.is_mariadb()) {
    const auto at = unbox(mysql::read_address(s.address()));
    const std::unique_ptr<::sql::Connection> connection{
      get_driver_instance()->connect(
        at.socket.empty() ? "tcp://" + at.host + ":" + std::to_string(at.port)
                          : "unix://" + at.socket,
        at.user, at.password)};
    connection->setAutoCommit(false);
    unbox(box.record(*connection, message));
    commits ? connection->commit() : connection->rollback();
  } else {
    SQLite::Database connection{s.file(), SQLite::OPEN_READWRITE};
    connection.exec("BEGIN");
    unbox(box.record(connection, message));
    connection.exec(commits ? "COMMIT" : "ROLLBACK");
  }
}

/// Creates the standard outbox table, and tracks "orders" in it.
outbox make_standard_outbox(stand& s) {
  unbox(create_outbox(s.make_pool(), s.name("inbox_outbox")));
  outbox box{s.make_pool(), {.log = s.log()}};
  box.track("orders", standard_outbox(s.name("inbox_outbox")));
  return box;
}

} // namespace

CAF_TEST(a derived message id never changes and depends on each part) {
  const auto table = unbox(table_name::parse("outbox"));
  const auto other_table = unbox(table_name::parse("tenant.outbox"));
  const value id{17};
  const actors::record_identity record{.source = "",
                                       .table = table,
                                       .name = "orders",
                                       .id = id.view(),
                                       .created_at = {},
                                       .payload = "x"};
  CAF_CHECK_EQUAL(derive_message_id(record), "17-6729c9b390d62652");
  std::vector variants(5, record);
  variants[1].source = "shop";
  variants[2].name = "payments";
  variants[3].created_at = time_point{1us};
  variants[4].payload = "y";
  variants.push_back({.source = "",
                      .table = other_table,
                      .name = "orders",
                      .id = id.view(),
                      .created_at = {},
                      .payload = "x"});
  std::set<std::string> ids;
  for (const auto& variant : variants)
    ids.insert(derive_message_id(variant));
  CAF_CHECK_EQUAL(ids.size(), variants.size());
}

CONFORMANCE("B60", "a sink's outage costs no attempt and is logged once") {
  recorded s{where};
  s.create("counted", {.processed_at = true});
  for (int i = 0; i < 30; ++i)
    s.add({.payload = "same", .group = "orders"}, "counted");
  std::atomic<send_status> status{send_status::unavailable};
  const auto broker = std::make_shared<scripted_sink>(
    [&](const outgoing&) { return status.load(); });
  outbox box{s.make_pool(), {.log = s.log(), .relaying = {.batch = 10}}};
  box.track("orders", s.queue({}, "orders", "counted").description);
  auto& relay = start_relay(s, box.relay_to(broker));
  INBOX_UNTIL(s, !relay.snapshot().relays.at(0).is_available);
  CAF_CHECK(!relay.snapshot().is_ready);
  status = send_status::unknown;
  const auto offered = broker->offered().size();
  INBOX_UNTIL(s, broker->offered().size() > offered);
  for (const auto& record : s.rows("counted"))
    CAF_CHECK(!record.processed_at);
  status = send_status::confirmed;
  INBOX_UNTIL(s, s.db().count("SELECT count(processed_at) FROM counted") == 30);
  for (const auto& record : s.rows("counted"))
    CAF_CHECK(record.attempt == (s.counts_at_claim() ? 2 : 1));
  CAF_CHECK_EQUAL(broker->message_ids().size(), 30U);
  CAF_CHECK_EQUAL(broker->largest_batch(), 10U);
  CAF_CHECK_EQUAL(relay.snapshot().relays.at(0).confirmed, 30U);
  CAF_CHECK(relay.snapshot().is_ready);
  unbox(relay.stop());
  CAF_CHECK_EQUAL(s.logged("cannot publish the outbox's messages"), 1U);
  CAF_CHECK_EQUAL(s.logged("is available again"), 1U);
}

CAF_TEST(a second sink needs a second outbox and otherwise gives a warning) {
  for (const bool shares_outbox : {false, true}) {
    stand s{cell::sqlite_lease};
    unbox(create_outbox(s.make_pool()));
    const auto confirm = [](const outgoing&) { return send_status::confirmed; };
    const auto first = std::make_shared<scripted_sink>(confirm);
    const auto second = std::make_shared<scripted_sink>(confirm);
    outbox orders{s.make_pool(), {.log = s.log()}};
    outbox spare{s.make_pool(), {.log = s.log()}};
    auto& refunds = shares_outbox ? orders : spare;
    orders.track("orders").relay_to(first);
    orders.track("returns").relay_to(first);
    refunds.track("refunds").relay_to(second);
    record_in_transaction(s, orders, {.name = "orders", .payload = "1"}, true);
    record_in_transaction(s, refunds, {.name = "refunds", .payload = "2"},
                          true);
    auto& relay = s.make_service().use(orders).use(spare);
    unbox(relay.start());
    INBOX_UNTIL(s, s.db().count("SELECT count(*) FROM inbox_outbox") == 0);
    unbox(relay.stop());
    CAF_CHECK_EQUAL(first->offered().size(), shares_outbox ? 0U : 1U);
    CAF_CHECK_EQUAL(second->offered().size(), shares_outbox ? 2U : 1U);
    CAF_CHECK_EQUAL(s.logged("relay_to replaced"), shares_outbox ? 1U : 0U);
  }
}

CONFORMANCE("B58", "each result of a sink decides about its own record") {
  recorded s{where, true, true};
  s.leave("good");
  s.leave("huge");
  const auto later = s.leave("later");
  const auto broker = std::make_shared<scripted_sink>([](const outgoing& m) {
    if (m.payload == "good")
      return send_status::confirmed;
    return m.payload == "huge" ? send_status::rejected
                               : send_status::retry_later;
  });
  auto& relay = start_relay(
    s, s.make_outbox({.unsent = unsent::skip, .sink = broker}));
  INBOX_UNTIL(s, s.waiting() == 1 && relay.snapshot().relays.at(0).retried > 0);
  CAF_CHECK(relay.snapshot().relays.at(0).is_available);
  CAF_CHECK_EQUAL(relay.snapshot().relays.at(0).rejected, 1U);
  unbox(relay.stop());
  CAF_CHECK_EQUAL(
    s.db().count("SELECT id FROM outbox WHERE processed_at IS NULL"), later);
}

CONFORMANCE("B58", "a message that a sink rejects does not stop the service") {
  stand s{where};
  auto box = make_standard_outbox(s);
  const auto broker = std::make_shared<scripted_sink>([](const outgoing& m) {
    return m.payload == "huge" ? send_status::rejected : send_status::confirmed;
  });
  auto& relay = start_relay(s, box.relay_to(broker));
  unbox(relay.publish({.name = "orders", .payload = "huge"}));
  INBOX_UNTIL(s, relay.snapshot().relays.at(0).rejected > 0);
  unbox(relay.publish({.name = "orders",
                       .payload = "good",
                       .headers = {{"x-message-id", "chosen"}}}));
  INBOX_UNTIL(s, relay.snapshot().relays.at(0).confirmed == 1);
  CAF_CHECK(broker->message_ids().contains("chosen"));
  unbox(relay.stop());
}

CAF_TEST(a relay with few keys claims runs and keeps their order) {
  for (const auto where :
       {cell::sqlite_lease, cell::postgres_lease, cell::mariadb_lease}) {
    if (!is_there(where))
      continue;
    stand s{where};
    auto box = make_standard_outbox(s);
    std::string rows;
    for (int number = 0; number < 300; ++number)
      rows += (number == 0 ? "" : ", ")
              + ("('orders', '" + std::to_string(number % 3) + "', '"
                 + std::to_string(number / 3) + "')");
    s.db().run("INSERT INTO inbox_outbox (name, partition_key, payload) VALUES "
               + rows);
    std::map<std::string, int> next;
    bool has_failed = false;
    std::atomic<int> out_of_order{0};
    std::atomic<std::int64_t> leased{0};
    const auto reader = s.client();
    const auto broker = std::make_shared<scripted_sink>([&](const outgoing& m) {
      if (next.empty())
        leased = reader->count("SELECT sum(attempts) FROM inbox_outbox");
      auto& wanted = next[m.partition_key.value_or("")];
      out_of_order += m.payload == std::to_string(wanted) ? 0 : 1;
      if (m.payload == "10" && !std::exchange(has_failed, true))
        return send_status::retry_later;
      ++wanted;
      return send_status::confirmed;
    });
    auto& relay = start_relay(s, box.relay_to(broker));
    INBOX_UNTIL(s, s.db().count("SELECT count(*) FROM inbox_outbox") == 0);
    unbox(relay.stop());
    CAF_CHECK_EQUAL(out_of_order.load(), 0);
    CAF_CHECK_EQUAL(broker->offered().size(), 301U);
    CAF_CHECK_EQUAL(leased.load(), 3 * 65);
  }
}

CAF_TEST(a rejected message stops the service if the settings ask for it) {
  recorded s{cell::sqlite_lease, true, true};
  s.leave("huge");
  const auto broker = std::make_shared<scripted_sink>(
    [](const outgoing&) { return send_status::rejected; });
  auto box = s.make_outbox({.unsent = unsent::fail});
  auto& relay = start_relay(s, box.relay_to(broker));
  INBOX_UNTIL(s, s.logged("the handler failed") > 0);
  CAF_CHECK(!relay.stop());
  CAF_CHECK_EQUAL(s.waiting(), 1);
}

CONFORMANCE("G10", "a message keeps its id from the first attempt to a resend") {
  recorded s{where};
  s.create("bare",
           {.retry_after = false, .attempt = false, .created_at = true});
  for (const auto* table : {"outbox", "bare"}) {
    std::set<std::string> ids;
    const auto make = [&] {
      outbox box{s.make_pool(), {.resend_after = 0s, .log = s.log()}};
      return box.track("orders", s.queue({}, "orders", table).description);
    };
    const publisher note{[&](const outgoing& m) -> expected<void> {
      CAF_CHECK_EQUAL(m.headers.at("x-message-id"), m.message_id);
      ids.insert(m.message_id);
      return {};
    }};
    const auto publish = make().wrap(note);
    unbox(publish({.name = "orders", .payload = "same"}));
    unbox(publish({.name = "orders", .payload = "same"}));
    CAF_CHECK_EQUAL(unbox(make().republish(note)), 2U);
    CAF_CHECK_EQUAL(ids.size(), 2U);
  }
}

CONFORMANCE("T-80", "a record commits with the caller's own transaction") {
  stand s{where};
  auto box = make_standard_outbox(s);
  unbox(
    create_outbox(s.make_pool(), s.name("inbox_outbox"))); // changes nothing
  record_in_transaction(s, box, {.name = "orders", .payload = "undone"}, false);
  record_in_transaction(
    s, box, {.name = "orders", .payload = "kept", .partition_key = "ada"},
    true);
  const auto broker = confirming_sink();
  auto& relay = start_relay(s, box.relay_to(broker));
  unbox(relay.publish({.name = "orders", .payload = "published"}));
  INBOX_UNTIL(s, s.count("inbox_outbox") == 0);
  auto sent = broker->offered();
  std::ranges::sort(sent, {}, &outgoing::payload);
  CAF_REQUIRE_EQUAL(sent.size(), 2U);
  CAF_CHECK_EQUAL(sent[0].payload, "kept");
  CAF_CHECK(sent[0].partition_key == "ada");
  CAF_CHECK_EQUAL(sent[1].payload, "published");
  CAF_CHECK_EQUAL(broker->message_ids().size(), 2U);
}

CONFORMANCE("T-80", "a failing message holds back its own key and no other") {
  stand s{where};
  auto box = make_standard_outbox(s);
  s.db().run("INSERT INTO inbox_outbox (name, partition_key, payload) VALUES "
             "('orders', 'a', 'a1'), ('orders', 'a', 'a2'), "
             "('orders', 'b', 'b1'), ('orders', 'b', 'b2')");
  payloads confirmed;
  const auto broker = std::make_shared<scripted_sink>([&](const outgoing& m) {
    if (m.payload == "a1" && confirmed.size() < 2)
      return send_status::retry_later;
    confirmed.add(m.payload);
    return send_status::confirmed;
  });
  auto& relay = start_relay(s, box.relay_to(broker));
  INBOX_UNTIL(s, s.count("inbox_outbox") == 0);
  unbox(relay.stop());
  CAF_CHECK(confirmed.all() == (texts{"b1", "b2", "a1", "a2"}));
}

CAF_TEST(a hanging message holds neither its batch nor the only worker) {
  for (const auto where :
       {cell::sqlite_lease, cell::postgres_lease, cell::mariadb_lease}) {
    if (!is_there(where))
      continue;
    stand s{where};
    unbox(create_outbox(s.make_pool(), s.name("inbox_outbox")));
    std::string rows = "('orders', 'bad', 'hang')";
    for (int number = 0; number < 60; ++number) // one is read after its claim
      rows += ", ('orders', '" + std::to_string(number % 20) + "', '"
              + std::string(number == 5 ? 40'000 : 1, 'x') + "')";
    s.db().run("INSERT INTO inbox_outbox (name, partition_key, payload) VALUES "
               + rows + ", ('orders', 'bad', 'behind')");
    const auto broker = std::make_shared<hanging_sink>();
    outbox box{s.make_pool(), {.log = s.log(), .relaying = {.workers = 1}}};
    box.track("orders", standard_outbox(s.name("inbox_outbox")));
    auto& relay = start_relay(s, box.relay_to(broker));
    INBOX_UNTIL(s, s.count("inbox_outbox") == 2);
    CAF_CHECK_EQUAL(broker->offered.load(), 61U);
    broker->reply.request_stop();
    INBOX_UNTIL(s, s.count("inbox_outbox") == 0);
    CAF_CHECK_EQUAL(relay.snapshot().relays.at(0).confirmed, 62U);
    unbox(relay.stop());
    CAF_CHECK_EQUAL(broker->offered.load(), 62U);
  }
}

CAF_TEST(a job that runs alone keeps no other job waiting) {
  stand s{cell::sqlite_lease};
  s.add();
  const auto hanging = s.add();
  s.add();
  const auto hangs = [hanging](const delivery& job) {
    return job.id().as_integer() == hanging;
  };
  std::stop_source reply;
  const auto send = [hangs, reply](auto jobs, const auto&) {
    for (const auto& job : jobs)
      if (hangs(*job))
        inbox::pass_time(5min, reply.get_token());
    return std::vector(jobs.size(), handled{ack()});
  };
  s.serve(s.queue({.workers = 2, .batch = 10}),
          batch_handler{.call = send, .runs_alone = hangs});
  INBOX_UNTIL(s, s.count() == 1);
  reply.request_stop();
  INBOX_UNTIL(s, s.count() == 0);
}
