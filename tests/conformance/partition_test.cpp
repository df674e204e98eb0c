#define CAF_SUITE conformance_partition
#include "inbox/test/conformance.hpp"

#include <set>

#include "inbox/delivery/batch.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// Handlers whose payloads are their rows' keys. Any thread.
class key_watch {
public:
  calls::answer answering(outcome always) {
    return [this, always](const call& c, context&) {
      begin(c.payload);
      std::this_thread::yield();
      end(c.payload);
      return always;
    };
  }

  /// Calls that began while another one of their key ran.
  int overlaps() const {
    const std::lock_guard lock{mutex_};
    return overlaps_;
  }

private:
  void begin(const std::string& key) {
    const std::lock_guard lock{mutex_};
    overlaps_ += running_.insert(key).second ? 0 : 1;
  }
  void end(const std::string& key) {
    const std::lock_guard lock{mutex_};
    running_.erase(key);
  }

  mutable std::mutex mutex_;
  std::set<std::string> running_;
  int overlaps_ = 0;
};

/// So many rows of so many keys, in turn.
void add_in_turn(stand& s, int rows, int keys) {
  for (int i = 0; i < rows; ++i) {
    const auto key = std::to_string(i % keys);
    s.add({.payload = key, .partition_key = key});
  }
}

/// The ids of each key ascend.
void check_order(const std::vector<call>& all) {
  std::map<std::string, std::int64_t> last;
  for (const auto& c : all) {
    if (c.id <= last[c.payload])
      CAF_ERROR("key " << c.payload << ": row " << c.id << " after row "
                       << last[c.payload]);
    last[c.payload] = c.id;
  }
}

constexpr shape keyed{.partition_key = true};

} // namespace

CONFORMANCE("C-235", "rows of one key run one after another in claim order") {
  key_watch watch;
  stand s{where, keyed};
  add_in_turn(s, 120, 7);
  s.serve(s.queue({.workers = 4,
                   .workers_by_key = true,
                   .prefetch = 10,
                   .poll_interval = 1h}),
          watch.answering(ack()));
  INBOX_UNTIL(s, s.count() == 0);
  check_order(s.seen.all());
  CAF_CHECK_EQUAL(watch.overlaps(), 0);
  CAF_CHECK_EQUAL(s.seen.size(), 120u);
  CAF_CHECK_EQUAL(s.settlements(), 120);
}

CONFORMANCE("C-197", "three threads keep the order of two keys") {
  key_watch watch;
  stand s{where, keyed};
  add_in_turn(s, 24, 2);
  s.serve(s.queue({.workers = 3, .workers_by_key = true, .poll_interval = 1h}),
          watch.answering(ack()));
  INBOX_UNTIL(s, s.count() == 0);
  check_order(s.seen.all());
  CAF_CHECK_EQUAL(watch.overlaps(), 0);
}

CONFORMANCE("C-235", "a row that waits for its key keeps no other key out") {
  door gate;
  stand s{where, keyed};
  const auto first = s.add({.payload = "a", .partition_key = "a"});
  const auto second = s.add({.payload = "a", .partition_key = "a"});
  const auto other = s.add({.payload = "b", .partition_key = "b"});
  s.serve(
    s.queue({.workers = 3, .workers_by_key = true, .poll_interval = 50ms}),
    [&](const call& c, context& about) {
      if (c.id == first)
        gate.wait(about);
      return ack();
    });
  INBOX_UNTIL(s, !s.seen.of(other).empty());
  CAF_CHECK(s.seen.of(second).empty());
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-235", "rows without a key have no order") {
  door gate;
  stand s{where, keyed};
  for (int i = 0; i < 3; ++i)
    s.add();
  s.serve(
    s.queue({.workers = 3, .workers_by_key = true, .poll_interval = 50ms}),
    after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 3);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("C-235", "a row that is put off lets the next of its key run") {
  stand s{where, keyed};
  const auto late = s.add({.payload = "a", .partition_key = "a"});
  s.add({.payload = "a", .partition_key = "a"});
  s.serve(s.queue({.workers = 2, .workers_by_key = true, .poll_interval = 1h}),
          [late](const call& c, context&) {
            return c.id == late ? retry_after(1h) : ack();
          });
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK(s.find(late).has_value());
}

CONFORMANCE("C-235", "batches keep the order of each key") {
  std::mutex mutex;
  std::vector<call> seen;
  stand s{where, keyed};
  for (int i = 0; i < 60; ++i)
    s.add(
      {.payload = std::to_string(i), .partition_key = std::to_string(i % 3)});
  s.serve(s.queue({.workers = 3,
                   .batch = 5,
                   .workers_by_key = true,
                   .poll_interval = 50ms}),
          adapt([&](batch<std::string>& rows) {
            const std::lock_guard lock{mutex};
            for (const auto& item : rows) {
              const auto n = std::stoi(item.value());
              call c;
              c.id = n + 1;
              c.payload = std::to_string(n % 3);
              seen.push_back(std::move(c));
            }
          }));
  INBOX_UNTIL(s, s.count() == 0);
  check_order(seen);
  CAF_CHECK_EQUAL(seen.size(), 60u);
}
