// The database's side of copying from a broker. tests/transports runs it
// against real brokers.
#define CAF_SUITE conformance_ingest

#include <atomic>
#include <thread>

#include "inbox/test/conformance.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace std::chrono_literals;

namespace {

/// A source as a user would write one, over a list that the test fills.
class list_source final : public source {
public:
  void add(const std::string& id, std::string payload = "x",
           header_map headers = {}) {
    const std::lock_guard lock{mutex_};
    messages_.push_back({.name = "orders",
                         .payload = std::move(payload),
                         .headers = std::move(headers),
                         .partition_key = "customer",
                         .message_id = id});
  }

  expected<std::vector<outgoing>> receive(std::size_t limit, duration,
                                          const std::stop_token&) override {
    std::this_thread::sleep_for(2ms);
    if (is_away)
      return refuse(errc::connect, "the broker is away");
    const std::lock_guard lock{mutex_};
    const auto waiting = std::span{messages_}.subspan(acknowledged);
    const auto batch = waiting.first(std::min(limit, waiting.size()));
    last_batch_ = batch.size();
    return std::vector<outgoing>{batch.begin(), batch.end()};
  }

  expected<void> acknowledge() override {
    if (loses_acknowledgement.exchange(false))
      return refuse(errc::connection_lost, "the acknowledgement was lost");
    acknowledged += last_batch_;
    return {};
  }

  bool holds_batch() override { return !is_away; }

  std::vector<log_entry> take_notices() override {
    if (!has_dropped.exchange(false))
      return {};
    return {
      {.level = log_level::warning, .text = "dropped some", .fields = {}}};
  }

  std::string description() const override { return "list"; }

  std::atomic<std::size_t> acknowledged{0};
  std::atomic<bool> is_away{false};
  std::atomic<bool> has_dropped{false};
  std::atomic<bool> loses_acknowledgement{false};

private:
  std::mutex mutex_;
  std::vector<outgoing> messages_;
  std::size_t last_batch_ = 0;
};

service& start_ingest(stand& s, const std::shared_ptr<list_source>& from,
                      ingest_settings settings = {}) {
  auto& copying = s.make_service();
  copying.ingest(shared_source{from}, s.queue(), std::move(settings));
  CAF_REQUIRE(copying.start());
  return copying;
}

ingest_snapshot metrics_of(const service& copying) {
  return copying.snapshot().ingests.at(0);
}

} // namespace

CONFORMANCE("I-1", "a message becomes one job, however often it arrives") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  const std::string long_id(900, 'x');
  // Six ids, one of them twice, and two messages without an id.
  for (const auto& id :
       {std::string{"a"}, std::string{"A"}, std::string{"a"}, std::string{"a "},
        std::string{"\xff\0", 2}, long_id + "1", long_id + "2"})
    from->add(id);
  from->loses_acknowledgement = true;
  auto& copying = start_ingest(s, from);
  INBOX_UNTIL(s, from->acknowledged == 7);
  CAF_CHECK_EQUAL(s.count(), 6);
  CAF_CHECK_EQUAL(metrics_of(copying).duplicates, 8U);
  from->add("");
  from->add("");
  INBOX_UNTIL(s, from->acknowledged == 9);
  CAF_CHECK_EQUAL(s.count(), 8);
  CAF_CHECK_EQUAL(metrics_of(copying).stored, 8U);
}

CONFORMANCE("I-1", "two processes that get the same messages add them once") {
  stand s{where};
  const auto first = std::make_shared<list_source>();
  const auto second = std::make_shared<list_source>();
  start_ingest(s, first, {.batch = 10});
  start_ingest(s, second, {.batch = 10});
  for (int n = 0; n < 100; ++n) {
    first->add(std::to_string(n));
    second->add(std::to_string(n));
  }
  INBOX_UNTIL(s, first->acknowledged == 100 && second->acknowledged == 100);
  CAF_CHECK_EQUAL(s.count(), 100);
}

CONFORMANCE("I-2", "a handler gets the message's payload, key and headers") {
  stand s{where, {.headers = true, .partition_key = true}};
  const auto from = std::make_shared<list_source>();
  from->add("m1", "hello", {{"kind", "paid"}, {"raw", "\xff"}});
  std::mutex mutex;
  header_map seen;
  s.serve(s.queue(), [&](const delivery& job, context& about) -> handled {
    const std::lock_guard lock{mutex};
    seen = *about.headers();
    seen["payload"] = job.payload();
    seen["key"] = about.partition_key().as_octets().value_or("");
    return ack();
  });
  start_ingest(s, from);
  INBOX_UNTIL(s, s.settlements() == 1);
  const std::lock_guard lock{mutex};
  const header_map wanted{{"kind", "paid"},       {"raw-hex", "ff"},
                          {"x-message-id", "m1"}, {"x-message-topic", "orders"},
                          {"payload", "hello"},   {"key", "customer"}};
  CAF_CHECK(seen == wanted);
}

CONFORMANCE("I-3", "nothing is acknowledged that the table does not have") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  auto& copying = start_ingest(s, from);
  s.db().run("ALTER TABLE " + s.name() + " RENAME TO "
             + (s.is_mariadb() ? s.name("away") : "away"));
  from->add("a");
  INBOX_UNTIL(s, metrics_of(copying).errors >= 2);
  CAF_CHECK_EQUAL(from->acknowledged.load(), 0U);
  CAF_CHECK(!copying.snapshot().is_ready);
  s.db().run("ALTER TABLE " + s.name("away") + " RENAME TO "
             + (s.is_mariadb() ? s.name() : "jobs"));
  INBOX_UNTIL(s, from->acknowledged == 1 && copying.snapshot().is_ready);
  CAF_CHECK_EQUAL(s.count(), 1);
}

CONFORMANCE("I-3", "a batch that the broker has taken back is not stored") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  auto& copying = start_ingest(s, from);
  s.db().run("ALTER TABLE " + s.name() + " RENAME TO "
             + (s.is_mariadb() ? s.name("away") : "away"));
  from->add("");
  INBOX_UNTIL(s, metrics_of(copying).errors >= 1);
  from->is_away = true;
  const auto errors = metrics_of(copying).errors + 2;
  INBOX_UNTIL(s, metrics_of(copying).errors >= errors);
  s.db().run("ALTER TABLE " + s.name("away") + " RENAME TO "
             + (s.is_mariadb() ? s.name() : "jobs"));
  INBOX_UNTIL(s, metrics_of(copying).errors > errors);
  CAF_CHECK_EQUAL(s.count(), 0);
}

CONFORMANCE("I-3", "a source's warning is logged and counted") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  from->has_dropped = true;
  auto& copying = start_ingest(s, from);
  INBOX_UNTIL(s, metrics_of(copying).warnings == 1);
  INBOX_UNTIL(s, s.logged("dropped some") == 1);
}

CONFORMANCE("I-1", "id_header names the header that has a message's id") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  from->add("offset-1", "x", {{"id", "event"}});
  from->add("offset-2", "x", {{"id", "event"}});
  from->add("offset-3");
  start_ingest(s, from, {.id_header = "id"});
  INBOX_UNTIL(s, from->acknowledged == 3);
  CAF_CHECK_EQUAL(s.count(), 2);
}

CONFORMANCE("I-3", "a broker that is away is logged once") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  from->is_away = true;
  auto& copying = start_ingest(s, from);
  INBOX_UNTIL(s, metrics_of(copying).errors >= 2);
  from->is_away = false;
  INBOX_UNTIL(s, s.logged("copying messages again") == 1);
  CAF_CHECK_EQUAL(s.logged("cannot copy messages"), 1U);
}

CONFORMANCE("I-4", "a refused message waits in the broker, or is skipped") {
  stand s{where};
  // SQLite adds a check only with a column, and MySQL only without one.
  s.db().run("ALTER TABLE " + s.name()
             + (s.is_mariadb() ? " ADD" : " ADD COLUMN checked integer")
             + " CHECK (length(payload) < 3)");
  const auto from = std::make_shared<list_source>();
  from->add("a");
  from->add("b", "too long");
  from->add("c");
  auto& waiting = start_ingest(s, from);
  INBOX_UNTIL(s, s.logged("the table refuses message \"b\"") == 1);
  s.stop(waiting);
  CAF_CHECK_EQUAL(from->acknowledged.load(), 0U);
  CAF_CHECK_EQUAL(s.count(), 1);
  auto& skipping = start_ingest(s, from, {.skip_rejected = true});
  INBOX_UNTIL(s, from->acknowledged == 3);
  CAF_CHECK_EQUAL(s.count(), 2);
  CAF_CHECK_EQUAL(metrics_of(skipping).rejected, 1U);
}

CONFORMANCE("I-5", "old message ids are forgotten") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  from->add("old");
  from->add("new");
  auto& first = start_ingest(s, from);
  INBOX_UNTIL(s, from->acknowledged == 2);
  s.stop(first);
  s.db().run("UPDATE " + s.name("inbox_ingested")
             + " SET seen_at = seen_at - 700000 WHERE message LIKE '%old'");
  start_ingest(s, from);
  INBOX_UNTIL(s, s.count("inbox_ingested") == 1);
  from->add("old");
  from->add("new");
  INBOX_UNTIL(s, from->acknowledged == 4);
  CAF_CHECK_EQUAL(s.count(), 3);
}

CONFORMANCE("I-5", "two ingests into one queue keep ids for the longer time") {
  stand s{where};
  const auto from = std::make_shared<list_source>();
  from->add("ancient");
  from->add("old");
  auto& first = start_ingest(s, from);
  INBOX_UNTIL(s, from->acknowledged == 2);
  s.stop(first);
  const auto age = "UPDATE " + s.name("inbox_ingested") + " SET seen_at = ";
  s.db().run(age + "seen_at - 7200");
  s.db().run(age + "0 WHERE message LIKE '%ancient'");
  auto& both = s.make_service();
  both.ingest(shared_source{std::make_shared<list_source>()}, s.queue(),
              {.name = "brief", .keep_ids = 1h});
  both.ingest(shared_source{from}, s.queue(), {.keep_ids = 24h});
  CAF_REQUIRE(both.start());
  INBOX_UNTIL(s, s.count("inbox_ingested") < 2);
  s.stop(both);
  CAF_CHECK_EQUAL(s.count("inbox_ingested"), 1);
}
