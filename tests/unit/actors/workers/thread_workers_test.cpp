#define CAF_SUITE thread_workers
#include "inbox/test/unit.hpp"

#include <atomic>
#include <set>

#include "call_results.hpp"
#include "inbox/actors/workers/thread_workers.hpp"

using namespace inbox;
using namespace inbox::actors;
using test::call_results;
using test::latch;
using test::rows_of;

CAF_TEST(one thread runs its calls in order and reports each end) {
  call_results got;
  const auto workers = hire<thread_workers>(
    handler{[](const delivery& d, context&) -> handled {
      return d.number() % 2 ? ack() : drop();
    }},
    1, 1, got.out);
  CAF_CHECK_EQUAL(workers->room(0), 1u);
  CAF_CHECK_EQUAL(workers->room(199), 200u);
  workers->run(rows_of(1, 200));
  CAF_REQUIRE(got.wait_for(200));
  for (std::size_t i = 0; i < 200; ++i) {
    CAF_CHECK_EQUAL(got.seen[i].delivery, i + 1);
    CAF_CHECK(*got.seen[i].answer == (i % 2 ? drop() : ack()));
  }
}

CAF_TEST(a slow call keeps nobody but itself) {
  call_results got;
  latch release;
  const auto workers = hire<thread_workers>(
    handler{[&](const delivery& d, context&) -> handled {
      if (d.number() == 1)
        release.wait();
      return ack();
    }},
    2, 1, got.out);
  workers->run(rows_of(1, 50));
  CAF_REQUIRE(got.wait_for(49));
  CAF_CHECK_EQUAL(workers->running_jobs().size(), 1u);
  CAF_CHECK_EQUAL(workers->room(0), 1u);
  release.open();
  CAF_REQUIRE(got.wait_for(50));
  CAF_CHECK_EQUAL(workers->room(0), 2u);
}

CAF_TEST(what has not begun can be taken back and never runs) {
  call_results got;
  latch inside;
  latch release;
  std::atomic<int> ran{0};
  const auto workers = hire<thread_workers>(
    handler{[&](const delivery&, context&) -> handled {
      ++ran;
      inside.open();
      release.wait();
      return ack();
    }},
    1, 1, got.out);
  workers->run(rows_of(1, 4));
  CAF_REQUIRE(inside.wait());
  CAF_CHECK_EQUAL(workers->room(5), 2u);
  CAF_CHECK(workers->take_back() == (std::vector<delivery_number>{2, 3, 4}));
  CAF_CHECK(workers->take_back().empty());
  release.open();
  CAF_REQUIRE(got.wait_for(1));
  CAF_CHECK_EQUAL(ran.load(), 1);
}

CAF_TEST(a call that takes its time after quick ones is helped with the rest) {
  call_results got;
  latch inside;
  latch release;
  const auto workers = hire<thread_workers>(
    handler{[&](const delivery& d, context&) -> handled {
      if (d.number() == 1001) {
        inside.open();
        release.wait();
      }
      return ack();
    }},
    2, 1, got.out);
  // One by one, so that a call is known to be quick.
  for (delivery_number n = 1; n <= 1000; ++n) {
    workers->run(rows_of(n, n));
    CAF_REQUIRE(got.wait_for(n));
  }
  CAF_CHECK_EQUAL(workers->pace(0ms), 0u);
  workers->run(rows_of(1001, 1050));
  CAF_REQUIRE(inside.wait());
  workers->help();
  workers->help();
  CAF_REQUIRE(got.wait_for(1049));
  workers->help();
  CAF_CHECK(!workers->gathers());
  release.open();
  CAF_REQUIRE(got.wait_for(1050));
}

CAF_TEST(C-220 a batch handler is given as many rows as it takes) {
  call_results got;
  std::vector<std::size_t> sizes;
  batch_handler by_four{
    [&](std::span<const shared_delivery> rows, const auto&) {
      sizes.push_back(rows.size());
      std::vector<handled> answers;
      for (const auto& r : rows)
        answers.emplace_back(r->number() == 3 ? retry() : ack());
      return answers;
    }};
  const auto workers = hire<thread_workers>(by_four, 1, 4, got.out);
  CAF_CHECK_EQUAL(workers->room(0), 4u);
  workers->run(rows_of(1, 6));
  CAF_REQUIRE(got.wait_for(6));
  CAF_CHECK(sizes == (std::vector<std::size_t>{4, 2}));
  for (const auto& end : got.seen)
    CAF_CHECK(*end.answer == (end.delivery == 3 ? retry() : ack()));
}

CAF_TEST(a batch handler that answers too few fails the rest) {
  call_results got;
  batch_handler one_short{
    [](std::span<const shared_delivery> rows, const auto&) {
      return std::vector<handled>(rows.size() - 1, handled{ack()});
    }};
  const auto workers = hire<thread_workers>(one_short, 1, 2, got.out);
  workers->run(rows_of(1, 2));
  CAF_REQUIRE(got.wait_for(2));
  CAF_CHECK(got.seen[0].answer.has_value());
  CAF_CHECK(test::refusal(got.seen[1].answer).code() == errc::handler_failed);
}

CAF_TEST(closing waits for idle threads and lets the handler go) {
  auto kept = std::make_shared<int>(7);
  call_results got;
  const auto workers = hire<thread_workers>(
    handler{[kept](const delivery&, context&) -> handled { return ack(); }}, 3,
    1, got.out);
  workers->run(rows_of(1, 9));
  CAF_REQUIRE(got.wait_for(9));
  workers->close();
  CAF_CHECK_EQUAL(kept.use_count(), 1);
  workers->close();
}

CAF_TEST(B71 a stuck handler does not keep its owner and is not heard again) {
  call_results got;
  latch inside;
  latch release;
  latch over;
  // The thread outlives its owner, so what it uses has to.
  struct at_end {
    latch* when;
    ~at_end() { when->open(); }
  };
  auto end = std::make_shared<at_end>(&over);
  std::atomic<bool> has_returned{false};
  {
    const auto workers = hire<thread_workers>(
      handler{[&, end = std::exchange(end, {})](const delivery&,
                                                context&) -> handled {
        inside.open();
        release.wait();
        has_returned = true;
        return ack();
      }},
      1, 1, got.out);
    workers->run(rows_of(1, 2));
    CAF_REQUIRE(inside.wait());
    const auto left = workers->abandon();
    CAF_REQUIRE_EQUAL(left.size(), 1u);
    CAF_CHECK_EQUAL(left[0]->number(), 1u);
  }
  CAF_CHECK(!has_returned);
  release.open();
  CAF_REQUIRE(over.wait());
  std::vector<call_end> late;
  got.out->take(late);
  CAF_REQUIRE_EQUAL(late.size(), 1u); // the one that was left alone
  CAF_CHECK(test::refusal(late[0].answer).code() == errc::interrupted);
}

CAF_TEST(nothing passes after the closing and the nudge is let go) {
  auto kept = std::make_shared<int>(0);
  std::atomic<bool> closed{false};
  std::atomic<int> nudges{0};
  std::atomic<int> late{0};
  call_ends ends{[&, kept] {
    ++nudges;
    late += closed ? 1 : 0;
  }};
  std::vector<std::thread> threads;
  for (int n = 0; n < 4; ++n)
    threads.emplace_back([&] {
      for (delivery_number d = 1; d <= 20'000; ++d)
        ends.put({d, ack()});
    });
  std::vector<call_end> taken;
  while (nudges < 3) {
    ends.take(taken);
    std::this_thread::yield();
  }
  ends.close();
  closed = true;
  for (auto& t : threads)
    t.join();
  CAF_CHECK_EQUAL(late.load(), 0);
  CAF_CHECK_EQUAL(kept.use_count(), 1);
  ends.close();
}

CAF_TEST(C-290 after a drain no thread takes what waits in the line) {
  call_results got;
  std::shared_ptr<thread_workers> workers;
  const handler drains{[&](const delivery&, context&) {
    workers->drain();
    return ack();
  }};
  workers = hire<thread_workers>(drains, 1, 1, got.out);
  workers->run(rows_of(1, 3));
  CAF_REQUIRE(got.wait_for(1));
  CAF_CHECK_EQUAL(workers->take_back().size(), 2u);
}
