#define CAF_SUITE due_poller
#include "inbox/test/unit.hpp"

#include "inbox/actors/notify/due_poller.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

using queues = std::vector<std::size_t>;

struct fixture {
  fixture() {
    kept.add(1s, fast);
    kept.add(1min, slow);
    fast->is_quiet = slow->is_quiet = true;
    kept.keep(start);
  }

  const instant start{1h};
  std::shared_ptr<queue_watch> fast = std::make_shared<queue_watch>();
  std::shared_ptr<queue_watch> slow = std::make_shared<queue_watch>();
  due_poller kept;
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(due_poller_tests, fixture)

CAF_TEST(C-230 each queue has its turn once in its poll interval) {
  CAF_CHECK(kept.next(start + 1h) == start + 1s);
  CAF_CHECK_EQUAL(kept.take_turns(start + 999ms), queues{});
  CAF_CHECK_EQUAL(kept.take_turns(start + 1s), queues{0});
  CAF_CHECK_EQUAL(kept.take_turns(start + 1s), queues{});
  CAF_CHECK(kept.next(start + 1h) == start + 2s);
  CAF_CHECK_EQUAL(kept.take_turns(start + 1min), (queues{0, 1}));
}

CAF_TEST(a busy queue looks for itself) {
  fast->is_quiet = false;
  CAF_CHECK_EQUAL(kept.take_turns(start + 1min), queues{1});
  fast->is_quiet = true;
  CAF_CHECK_EQUAL(kept.take_turns(start + 1min), queues{});
  CAF_CHECK_EQUAL(kept.take_turns(start + 1min + 1s), queues{0});
}

CAF_TEST(a turn that is near is taken with one that has come) {
  CAF_CHECK_EQUAL(kept.take_turns(start + 58'874ms), queues{0});
  CAF_CHECK_EQUAL(kept.take_turns(start + 59'874ms), queues{0});
  kept.keep(start);
  CAF_CHECK_EQUAL(kept.take_turns(start + 59'875ms), (queues{0, 1}));
}

CAF_TEST(the watches are kept until they are left) {
  CAF_CHECK(fast->is_kept && slow->is_kept);
  kept.leave();
  CAF_CHECK(!fast->is_kept && !slow->is_kept);
  {
    due_poller other;
    other.add(1s, fast);
    other.keep(start);
    CAF_CHECK(fast->is_kept);
  }
  CAF_CHECK(!fast->is_kept);
}

CAF_TEST_FIXTURE_SCOPE_END()
