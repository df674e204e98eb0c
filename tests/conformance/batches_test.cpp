#define CAF_SUITE conformance_batches
#include "inbox/test/conformance.hpp"

#include "inbox/delivery/batch.hpp"
#include "inbox/json.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// What a batch handler was called with. Any thread.
struct batches {
  batch_handler answering(std::function<void(batch<std::string>&)> how) {
    return adapt([this, how = std::move(how)](batch<std::string>& rows) {
      std::vector<std::string> payloads;
      for (const auto& item : rows)
        payloads.push_back(item.value());
      note(std::move(payloads));
      how(rows);
    });
  }

  void note(std::vector<std::string> payloads) {
    const std::lock_guard lock{mutex};
    seen.push_back(std::move(payloads));
  }
  std::vector<std::vector<std::string>> all() const {
    const std::lock_guard lock{mutex};
    return seen;
  }

  mutable std::mutex mutex;
  std::vector<std::vector<std::string>> seen;
};

using payloads = std::vector<std::vector<std::string>>;

} // namespace

CONFORMANCE("C-220", "a batch of four takes six rows in two calls") {
  batches seen;
  stand s{where};
  for (const char* payload : {"1", "2", "3", "4", "5", "6"})
    s.add({.payload = payload});
  s.serve(s.queue({.batch = 4}), seen.answering([](auto&) {}));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(seen.all() == (payloads{{"1", "2", "3", "4"}, {"5", "6"}}));
  CAF_CHECK_EQUAL(s.settlements(), 6);
}

CONFORMANCE("C-220", "each row of a batch has an outcome of its own") {
  batches seen;
  stand s{where};
  const auto acked = s.add({.payload = "ack"});
  const auto dropped = s.add({.payload = "drop"});
  const auto later = s.add({.payload = "later"});
  const auto again = s.add({.payload = "again"});
  s.serve(s.queue({.batch = 4, .poll_interval = 1h}),
          seen.answering([](batch<std::string>& rows) {
            for (auto& item : rows)
              if (item.value() == "drop")
                item.drop();
              else if (item.value() == "later")
                item.retry_after(1h);
              else if (item.about().attempt() == 1 && item.value() == "again")
                item.retry();
          }));
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.settlements(acked), 1);
  CAF_CHECK_EQUAL(s.settlements(dropped), 1);
  CAF_CHECK_EQUAL(s.settlements(again), 1);
  CAF_CHECK_EQUAL(s.find(later)->attempt.value(), 2);
  CAF_CHECK(seen.all().back() == (std::vector<std::string>{"again"}));
}

CONFORMANCE("C-145", "a row that does not decode is left out of its batch") {
  std::atomic<std::size_t> largest{0};
  std::vector<int> numbers; // the one worker's
  stand s{where};
  s.add({.payload = "[0]"});
  const auto bad = s.add({.payload = "no array"});
  s.add({.payload = "[2]"});
  const auto& served = s.serve(
    s.queue({.batch = 3, .on_decode_failure = drop_it}),
    adapt([&](batch<std::vector<int>>& rows) {
      largest = std::max(largest.load(), rows.size());
      for (const auto& item : rows)
        numbers.push_back(item.value().front());
    }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(largest.load(), 2u);
  CAF_CHECK(numbers == (std::vector<int>{0, 2}));
  CAF_CHECK_EQUAL(s.settlements(bad), 1);
  INBOX_UNTIL(s, s.figures(served).undecodable == 1);
}

CONFORMANCE("C-225", "a handler that throws fails every row of its batch") {
  std::atomic<int> calls{0};
  stand s{where};
  s.add();
  s.add();
  const auto& served = s.serve(
    s.queue({.batch = 2, .poll_interval = 50ms, .on_failure = retry_it}),
    adapt([&](batch<std::string>&) {
      if (++calls == 1)
        throw std::runtime_error{"out of ink"};
    }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.figures(served).failed, 2u);
  CAF_CHECK_EQUAL(s.settlements(), 2);
  CAF_CHECK(s.logged("the handler failed", log_level::warning) == 2);
}

CONFORMANCE("C-221", "the rows of one claim settle together or not at all") {
  batches seen;
  stand s{where};
  s.keep_from_ending(s.add({.payload = "kept"}));
  s.add({.payload = "free"});
  s.serve(s.queue({.batch = 2, .poll_interval = 50ms}),
          seen.answering([](auto&) {}));
  INBOX_UNTIL(s, s.logged("rejects the job's outcome") >= 2);
  CAF_CHECK_EQUAL(s.count(), 2);
  CAF_CHECK_EQUAL(s.settlements(), 0);
  // They come back apart, so that one does not keep the other for ever.
  INBOX_UNTIL(s, s.count() == 1);
  s.let_end();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.settlements(), 2);
}

CONFORMANCE("C-223", "only the failing row of a batch stays") {
  batches seen;
  stand s{where};
  const auto kept = s.add({.payload = "kept"});
  const auto other = s.add({.payload = "free"});
  s.keep_from_ending(kept);
  s.serve(s.queue({.batch = 2, .lease = 2s}), seen.answering([](auto&) {}));
  INBOX_UNTIL(s, s.count() == 1);
  CAF_CHECK_EQUAL(s.settlements(other), 1);
  CAF_CHECK_EQUAL(s.settlements(kept), 0);
  CAF_CHECK(s.find(kept).has_value());
}

CONFORMANCE("C-220", "a batch needs a handler that takes one") {
  stand s{where};
  CAF_CHECK(s.refusal_of(s.queue({.batch = 2})).code() == errc::declaration);
}

CONFORMANCE("C-226", "the rows of a batch come in claim order") {
  batches seen;
  stand s{where, {.priority = true}};
  for (int i = 6; i >= 1; --i)
    s.add({.payload = std::to_string(i),
           .priority = i / 3,
           .due_in = -1s * (10 - i)});
  s.serve(s.queue({.batch = 6}), seen.answering([](auto&) {}));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(seen.all() == (payloads{{"1", "2", "3", "4", "5", "6"}}));
}

CONFORMANCE("C-226", "rows without a priority come by their due time") {
  batches seen;
  stand s{where};
  for (int i = 4; i >= 1; --i)
    s.add({.payload = std::to_string(i), .due_in = -1s * (10 - i)});
  s.serve(s.queue({.batch = 4}), seen.answering([](auto&) {}));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(seen.all() == (payloads{{"1", "2", "3", "4"}}));
}

CONFORMANCE("C-220", "a batch of rows has their columns") {
  std::vector<std::int64_t> ids; // the one worker's
  stand s{where};
  const std::vector<std::int64_t> added{s.add(), s.add(), s.add()};
  s.serve(
    s.queue({.batch = 3}), adapt([&](batch<row>& rows) {
      for (const auto& item : rows)
        ids.push_back(*item.value().at(*item.value().find("id")).as_integer());
    }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(ids == added);
}

CONFORMANCE("C-220", "each row of a batch may say why it is not done") {
  batches seen;
  stand s{where, {.last_error = true}};
  const auto busy = s.add({.payload = "busy"});
  const auto full = s.add({.payload = "full"});
  s.serve(s.queue({.batch = 2}), seen.answering([](batch<std::string>& rows) {
    for (auto& item : rows)
      item.retry_after(1h, "the post is " + item.value());
  }));
  INBOX_UNTIL(s, s.find(busy)->last_error && s.find(full)->last_error);
  CAF_CHECK_EQUAL(*s.find(busy)->last_error, "the post is busy");
  CAF_CHECK_EQUAL(*s.find(full)->last_error, "the post is full");
}

CONFORMANCE("C-225", "a batch of rows that do not decode calls nobody") {
  std::atomic<int> calls{0};
  stand s{where};
  s.add({.payload = "?"});
  s.add({.payload = "!"});
  const auto& served = s.serve(
    s.queue({.batch = 2, .on_decode_failure = drop_it}),
    adapt([&](batch<std::vector<int>>&) { ++calls; }));
  INBOX_UNTIL(s, s.count() == 0);
  INBOX_UNTIL(s, s.figures(served).undecodable == 2);
  CAF_CHECK_EQUAL(calls.load(), 0);
}
