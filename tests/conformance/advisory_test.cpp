#define CAF_SUITE conformance_advisory
#include "key_locks.hpp"

#include <atomic>
#include <filesystem>

#include "inbox/delivery/batch.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Notes how many rows the first batch had.
batch_handler first_batch(std::atomic<std::size_t>& size) {
  return adapt([&size](batch<std::string>& rows) {
    std::size_t none = 0;
    size.compare_exchange_strong(none, rows.size());
  });
}

} // namespace

CONFORMANCE("C-170", "one key has one row in work, and an ack frees it at once") {
  door gate;
  stand s{where, {.priority = true}};
  s.lock_key = "{priority}";
  s.add({.priority = 1});
  s.add({.priority = 1});
  auto& served = s.serve(s.queue({.workers = 4, .poll_interval = 1h}),
                         after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 1);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1u);
}

CONFORMANCE("C-170", "rows of one key follow each other without a poll") {
  stand s{where, {.priority = true}};
  s.lock_key = "{priority}";
  for (int i = 0; i < 20; ++i)
    s.add({.priority = 1});
  s.serve(s.queue({.poll_interval = 1h}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 20u);
}

CONFORMANCE("C-170", "a row that is put off lets the next of its key in") {
  door gate;
  stand s{where, {.priority = true}};
  s.lock_key = "{priority}";
  const auto first = s.add({.priority = 1});
  const auto second = s.add({.priority = 1});
  auto& served = s.serve(s.queue({.workers = 2, .poll_interval = 1h}),
                         [&](const call& c, context& ctx) {
                           gate.wait(ctx);
                           return c.id == first ? retry_after(1h) : ack();
                         });
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 1); // the other sleeps
  gate.open();
  INBOX_UNTIL(s, s.settlements() == 1);
  CAF_CHECK_EQUAL(s.seen.of(second).size(), 1u);
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 1u);
}

CONFORMANCE("C-170", "rows of different keys are in work side by side") {
  door gate;
  stand s{where};
  s.add_many(4);
  s.serve(s.queue({.workers = 4, .poll_interval = 50ms}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 4);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.most_at_once(), 4u);
}

CONFORMANCE("C-170", "a claim reaches past rows whose key is in work") {
  door gate;
  stand s{where, {.priority = true}};
  s.lock_key = "{priority}";
  for (int i = 0; i < 30; ++i)
    s.add({.priority = 1});
  const auto other = s.add({.priority = 2});
  s.serve(s.queue({.workers = 2, .poll_interval = 50ms}),
          [&](const call& c, context& ctx) {
            if (c.id != other)
              gate.wait(ctx);
            return ack();
          });
  INBOX_UNTIL(s, !s.seen.of(other).empty());
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("B48", "any key is locked, however long and of whatever letters") {
  std::atomic<int> in_work{0};
  std::atomic<int> most{0};
  stand s{where};
  s.lock_key = "{payload}";
  const std::string same(200, 'x');
  const std::vector<std::string> keys{same,
                                      same,
                                      same,
                                      "\xf0\x9f\x98\x80",
                                      "A",
                                      "a",
                                      "a ",
                                      "",
                                      "o'\\n",
                                      std::string(64, 'y'),
                                      std::string(63, 'z') + "\xc3\xa9"};
  for (const auto& key : keys)
    s.add({.payload = key});
  s.serve(s.queue({.workers = 4, .poll_interval = 50ms}),
          [&](const call& c, context&) {
            if (c.payload != same)
              return ack();
            most = std::max(most.load(), ++in_work);
            --in_work;
            return ack();
          });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), keys.size());
  CAF_CHECK_EQUAL(s.settlements(), static_cast<std::int64_t>(keys.size()));
  CAF_CHECK_EQUAL(most.load(), 1);
}

CONFORMANCE("C-172", "a retry writes nothing and is back at once") {
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 1h}), once(retry()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.of(id).size(), 2u);
  CAF_CHECK_EQUAL(s.seen.of(id)[1].attempt, 2u);
}

CONFORMANCE("C-173", "a settlement that fails gives its key back") {
  stand s{where};
  const auto id = s.add();
  s.keep_from_ending(id);
  s.serve(s.queue({.poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.logged("rejects the job's outcome") >= 2);
  s.let_end();
  INBOX_UNTIL(s, s.count() == 0);
  if (!s.is_sqlite()) // a session may lock a key twice, and has to say so
    INBOX_UNTIL(s, holders(s, std::to_string(id)) == 0);
}

CONFORMANCE("C-174", "no transaction is open while a row is in work") {
  door gate;
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK_EQUAL(s.find(id)->attempt.value(), 2); // committed
  s.db().run("UPDATE jobs SET attempt = attempt"); // locks nobody
  if (!s.is_sqlite())
    CAF_CHECK_EQUAL(holders(s, std::to_string(id)), 1);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  if (!s.is_sqlite())
    INBOX_UNTIL(s, holders(s, std::to_string(id)) == 0);
}

CONFORMANCE("C-224", "a batch holds one row of a key") {
  stand s{where, {.priority = true}};
  s.lock_key = "{priority}";
  for (const int key : {1, 1, 2, 2, 3})
    s.add({.priority = key});
  std::atomic<std::size_t> first{0};
  s.serve(s.queue({.batch = 10, .poll_interval = 50ms}), first_batch(first));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(first.load(), 3u);
}

CONFORMANCE("C-176", "a batch of many keys needs one session") {
  stand s{where};
  s.sessions = 2;
  s.add_many(5);
  std::atomic<std::size_t> first{0};
  s.serve(s.queue({.batch = 10, .poll_interval = 50ms}), first_batch(first));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(first.load(), 5u);
}

CONFORMANCE("C-180", "two services share no row") {
  stand s{where};
  s.add_many(40);
  for (int i = 0; i < 2; ++i)
    s.serve(s.queue({.workers = 3, .poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 40u);
  CAF_CHECK_EQUAL(s.settlements(), 40);
}

CONFORMANCE("C-243", "a lock of the service's own stands for the key's") {
  door gate;
  stand s{where};
  s.custom = lock_of(s, "").events;
  if (s.is_sqlite())
    s.db().run("CREATE TABLE custom_locks (name TEXT PRIMARY KEY)");
  const auto taken = s.add();
  const auto left = s.add();
  const auto of = [&s](std::int64_t id) {
    return lock_of(s, s.key_of(std::to_string(id)));
  };
  CAF_CHECK_EQUAL(s.db().count(of(left).take), 1);
  s.serve(s.queue({.workers = 2, .poll_interval = 50ms}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK_EQUAL(s.seen.of(taken).size(), 1u);
  if (!s.is_sqlite())
    CAF_CHECK_EQUAL(holders(s, std::to_string(taken)),
                    0); // none of the library's
  else
    CAF_CHECK(!std::filesystem::exists(s.file() + ".inbox-lock"));
  CAF_CHECK_EQUAL(s.db().count(of(taken).take), 0);
  gate.open();
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.db().count(of(left).release), 1);
  INBOX_UNTIL(s, s.count() == 0);
}
