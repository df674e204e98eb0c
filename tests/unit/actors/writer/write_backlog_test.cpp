#define CAF_SUITE write_backlog
#include "inbox/test/unit.hpp"

#include <map>
#include <random>

#include "inbox/actors/writer/write_backlog.hpp"
#include "inbox/table/standard_table.hpp"

using namespace inbox;
using inbox::actors::write_backlog;
using inbox::actors::write_failure;
using inbox::actors::write_request;

namespace {

/// A database in which the key "locked" is locked and "bad" payloads fail.
// NOLINTNEXTLINE(bugprone-random-generator-seed): tests must be repeatable.
struct model {
  void add(new_row row) {
    backlog.add({.queue = queue, .rows = {std::move(row)}}, now);
  }

  [[nodiscard]] std::optional<write_failure>
  result_of(const write_backlog::batch& batch) const {
    for (const auto& request : batch.requests) {
      const auto& row = request.rows.front();
      if (is_locked && row.unique_key.value_or("").starts_with("locked"))
        return write_failure{.cause = {errc::busy, ""},
                             .first_suspect = request.number,
                             .suspects = 1};
      if (row.payload == "bad")
        return write_failure{.cause = {errc::constraint, ""},
                             .first_suspect = batch.requests.front().number,
                             .suspects = batch.requests.size()};
    }
    return std::nullopt;
  }

  /// Starts what can start, and ends one transaction.
  void step() {
    now += 1ms;
    while (auto batch = backlog.next(now))
      running.push_back(std::move(*batch));
    most_running = std::max(most_running, running.size());
    if (running.empty())
      return;
    std::swap(running[random() % running.size()], running.back());
    const auto error = result_of(running.back());
    auto ended = backlog.finish(std::move(running.back()), error, now);
    running.pop_back();
    auto& results = error ? failed : written;
    results.splice(results.end(), ended);
  }

  void run(int steps) {
    while (steps-- > 0)
      step();
  }

  std::shared_ptr<const subscription> queue = std::make_shared<subscription>(
    *standard_queue("q", {}));
  write_backlog backlog{30s, 30s};
  std::vector<write_backlog::batch> running;
  std::size_t most_running = 0;
  actors::write_requests written;
  actors::write_requests failed;
  std::mt19937 random;
  instant now;
  bool is_locked = true;
};

} // namespace

CAF_TEST(each key keeps its order among bad and locked rows) {
  for (unsigned seed = 0; seed < 100; ++seed) {
    model m;
    m.random.seed(seed);
    std::size_t bad = 0;
    for (int i = 0; i < 100; ++i) {
      new_row row{.payload = m.random() % 10 == 0 ? "bad" : "",
                  .partition_key = std::to_string(m.random() % 8)};
      if (m.random() % 4 == 0)
        row.unique_key = (m.random() % 3 == 0 ? "locked" : "free")
                         + std::to_string(m.random() % 4);
      bad += row.payload.empty() ? 0 : 1;
      m.add(row);
      m.run(m.random() % 5 == 0 ? 2 : 0);
    }
    m.is_locked = false;
    m.run(1000);
    CAF_REQUIRE_EQUAL(m.failed.size(), bad);
    CAF_REQUIRE_EQUAL(m.written.size(), 100 - bad);
    CAF_REQUIRE(m.most_running <= 3);
    std::map<std::string, std::uint64_t> last;
    for (const write_request& request : m.written)
      for (const auto& key :
           {request.rows[0].partition_key, request.rows[0].unique_key})
        if (key && std::exchange(last[*key], request.number) > request.number)
          CAF_FAIL("out of order with seed " << seed);
  }
}

CAF_TEST(all names that lead into a table without groups are one queue) {
  model m;
  auto spec = standard_spec(m.queue->description.name());
  std::erase_if(spec.columns, [](const auto& column) {
    return column.role == column_role::group;
  });
  for (const std::string name : {"created", "paid"}) {
    m.queue = std::make_shared<subscription>(
      subscription{.name = name,
                   .description = test::unbox(table::make(spec)),
                   .settings = {}});
    m.add({});
    CAF_CHECK_EQUAL(m.backlog.next(m.now).has_value(), name == "created");
  }
}

CAF_TEST(a row that stays locked fails and releases its key) {
  model m;
  m.add({.partition_key = "a", .unique_key = "locked"});
  m.add({.partition_key = "a"});
  m.run(29'000);
  CAF_CHECK(m.failed.empty() && m.written.empty());
  m.run(2'000);
  CAF_CHECK_EQUAL(m.failed.size(), 1U);
  CAF_CHECK_EQUAL(m.written.size(), 1U);
}

CAF_TEST(skipped messages keep their order and delay no other actor) {
  model m;
  for (int i = 0; i < 200; ++i)
    m.backlog.add(
      {.queue = m.queue,
       .signal = std::make_shared<actors::signal_write>(
         actors::signal_write{.signal = {.job = {},
                                         .name = "t",
                                         .key = i == 100 ? "free" : "locked",
                                         .is_message = true}})},
      m.now);
  for (int i = 0; i < 500; ++i) {
    m.now += 1ms;
    auto batch = m.backlog.next(m.now);
    if (!batch)
      continue;
    for (auto& request : batch->requests) {
      request.is_skipped = i < 100 && request.signal->signal.key == "locked";
      request.locks_met += request.is_skipped ? 1 : 0;
    }
    m.written.splice(m.written.end(),
                     m.backlog.finish(std::move(*batch), {}, m.now));
    if (i == 0)
      CAF_REQUIRE_EQUAL(std::exchange(m.written, {}).size(), 1U);
  }
  CAF_CHECK_EQUAL(m.written.size(), 199U);
  CAF_CHECK(std::ranges::is_sorted(m.written, {}, &write_request::number));
}

CAF_TEST(requests behind a locked key are removed at their own deadlines) {
  model m;
  for (const auto timeout : {5s, 1s, 2s})
    m.backlog.add({.queue = m.queue,
                   .rows = {{.payload = "x", .unique_key = "locked"}},
                   .deadline = m.now + timeout},
                  m.now);
  std::vector<std::pair<std::uint64_t, std::int64_t>> removed;
  while (m.now < instant{} + 3s) {
    m.step();
    for (const auto& request : m.backlog.take_overdue(m.now))
      removed.emplace_back(request.number, m.now.time_since_epoch() / 1s);
  }
  CAF_CHECK(removed == (decltype(removed){{2, 1}, {3, 2}}));
  m.is_locked = false;
  m.run(500);
  CAF_CHECK_EQUAL(m.written.size(), 1U);
}
