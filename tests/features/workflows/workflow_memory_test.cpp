// A backlog of large values is not read at once.
#define CAF_SUITE workflow_memory
#include <malloc.h>

#include "inbox/actors/outbox.hpp"
#include "inbox/durable.hpp"
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {
namespace large {

constexpr int backlog = 48;
constexpr std::size_t value_bytes = 500'000;

/// Samples the heap. A sanitizer's allocator always reports zero.
class heap_meter {
public:
  void start() { peak_ = base_ = in_use(); }
  void sample() { peak_ = std::max(peak_.load(), in_use()); }
  void check_below(std::size_t bytes) const {
    CAF_MESSAGE("the heap grew by " << peak_ - base_);
    CAF_CHECK_LESS(peak_ - base_, bytes);
  }

private:
  static std::size_t in_use() {
    const auto heap = ::mallinfo2();
    return heap.uordblks + heap.hblkhd;
  }

  std::size_t base_ = 0;
  std::atomic<std::size_t> peak_{0};
};

heap_meter meter;

/// JSON that is large in the table, and small once it is decoded.
text padded(const text& json) {
  return json + text(value_bytes, ' ');
}

struct number {
  int value = 0;
  friend void from_json(const nlohmann::json& json, number& read) {
    meter.sample();
    read.value = json.get<int>();
  }
};

struct print {
  static constexpr std::string_view message_name = "print";
};

struct printer {
  int printed = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(printer, printed)
  text on(print) { return padded(std::to_string(++printed)); }
};

workflow<int> count_in_order(text state, steps& s) {
  const int count = std::stoi(state);
  const auto next = co_await s.receive<int>("next", "numbers");
  meter.sample();
  if (next == count)
    co_await s.restart(std::to_string(count + 1));
  co_return count;
}

} // namespace large
} // namespace

CAF_TEST(a relay does not hold the large records that it has claimed) {
  on_each_database([](shop& at) {
    using namespace large;
    unbox(create_outbox(at.make_pool(), at.name_of("inbox_outbox")));
    for (int n = 0; n < backlog; ++n)
      at.db->run("INSERT INTO inbox_outbox (name, payload) VALUES ('o', '"
                 + padded(padded("x")) + "')");
    std::atomic<int> sent{0};
    const stops_first guard{at};
    outbox box{at.make_pool(), {.when = processed::when_sent, .relay = true}};
    box.track("o", standard_outbox(at.name_of("inbox_outbox")));
    at.server->use(box).route("o", [&sent](const outgoing& message) {
      meter.sample();
      sent += message.payload.size() == (2 * value_bytes) + 1 ? 1 : 0;
      return expected<void>{};
    });
    meter.start();
    unbox(at.server->start());
    CAF_REQUIRE(eventually([&] { return sent >= backlog; }));
    meter.check_below(2 * value_bytes * backlog);
  });
}

CAF_TEST(long messages are read one at a time and in order) {
  on_each_database([](shop& at) {
    using namespace large;
    for (int n = 0; n <= backlog; ++n)
      unbox(send_message(
        at.operators, at.jobs, by_key{"k"}, "numbers", n < 3 ? n : -1,
        {.start = n == 0 ? std::optional<text>{"0"} : std::nullopt}));
    const auto padding = "'" + padded("") + "'";
    at.db->run("UPDATE inbox_messages SET body = "
               + (at.database()->speaks().name() == "mysql"
                    ? "concat(body, " + padding + ")"
                    : "body || " + padding));
    meter.start();
    at.start(count_in_order);
    CAF_CHECK_EQUAL(at.await_end(value{1}), "3");
    meter.check_below(backlog * value_bytes * 3 / 4);
  });
}

CAF_TEST(the results of children are decoded a page at a time) {
  on_each_database([](shop& at) {
    using namespace large;
    const auto parent = at.add();
    const auto sum = [&at](text, steps& s) -> workflow<int> {
      std::vector<text> jobs;
      while (jobs.size() <= backlog)
        jobs.push_back(std::to_string(jobs.size()));
      const auto results = co_await s.all<number>("all", at.helpers, jobs);
      co_return results.at(7).value().value + results.at(40).value().value;
    };
    at.start(sum);
    at.await_steps(parent, "all:waiting");
    at.restart();
    at.server->serve(
      at.helpers,
      [](const text& job) {
        // Text that is not JSON keeps the test quick.
        return ack_with(job == "7" ? job : padded(job == "40" ? job : "x"));
      },
      shop::settings());
    unbox(at.server->start());
    CAF_REQUIRE(eventually([&] {
      return count_rows(at, "inbox_fan_outs WHERE remaining = 0") == 1;
    }));
    CAF_CHECK(
      unbox(at.operators.steps(at.queue, parent)).at(0).children.at(40).result
      == padded("40"));
    at.restart();
    meter.start();
    at.start(sum);
    CAF_CHECK_EQUAL(at.await_end(parent), "47");
    meter.check_below(backlog * value_bytes);
  });
}

CAF_TEST(a repeated request gets its long reply) {
  on_each_database([](shop& at) {
    using namespace large;
    const durable<printer, print> printers{"jobs", {.table = at.table}};
    for (const auto* key : {"1", "2"})
      unbox(printers.send(at.operators, "p", print{}, {.request_key = key}));
    at.server->serve(printers);
    unbox(at.server->start());
    for (const auto* key : {"2", "1", "3"})
      CAF_CHECK(printers.ask(*at.server, "p", print{}, 2min, key)
                == padded(key));
    CAF_CHECK_EQUAL(count_rows(at, "inbox_messages"), 0);
  });
}

CAF_TEST(a long request in the signals queue reaches an actor with a long step) {
  on_each_database([](shop& at) {
    const auto id = unbox(
      at.jobs.enqueue(at.operators, "", {.unique_key = "k"}));
    at.start([](text, steps& s) -> workflow<std::size_t> {
      const auto first = co_await s.step("long",
                                         [] { return text(20'000, 'x'); });
      const auto second = co_await s.receive<text>("next", "words");
      co_return first.size() + second.size();
    });
    CAF_REQUIRE(eventually([&] {
      return count_rows(at,
                        "inbox_steps WHERE state = 'waiting' AND name = 'next'")
             == 1;
    }));
    at.db->run(
      "INSERT INTO inbox_jobs (queue, payload) VALUES ('inbox.signals', "
      R"('{"queue": "jobs", "key": "k", "topic": "words", "value": ")"
      + text(50'000, 'x') + "\"}')");
    CAF_CHECK_EQUAL(at.await_end(id), "70000");
  });
}
