#define CAF_SUITE control_watch
#include "inbox/test/control_lines.hpp"
#include "inbox/test/samples.hpp"
#include "inbox/test/unit.hpp"

#include "inbox/actors/service/control_watch.hpp"
#include "inbox/admin/pause.hpp"

using namespace inbox;
using namespace inbox::actors;

namespace {

/// One call, which may end as soon as it was found.
struct one_call final : workers {
  std::uint32_t running() const override { return 1; }
  bool runs(delivery_number) const override { return !has_ended; }
  delivery_number find(std::string_view id) const override {
    return id == "17" ? 5 : 0;
  }
  bool is_busy() const override { return true; }
  void stop(delivery_number, stop_reason why) override { asked = why; }
  std::vector<shared_delivery> abandon() override { return {}; }

  bool has_ended = false;
  stop_reason asked = stop_reason::none;
};

struct fixture {
  test::control_lines there;
  std::shared_ptr<test::lines_database> where
    = std::make_shared<test::lines_database>(there);
  std::unique_ptr<connection> on = where->connect();
  std::shared_ptr<one_call> call = std::make_shared<one_call>();
  std::vector<std::string> told;
  std::vector<std::string> ended; ///< that waited
  std::function<void()> on_log = [] {};
  steered_queue queue{
    std::make_shared<const statement_set>(test::jobs({column_role::id})),
    std::make_shared<queue_counters>(),
    std::make_shared<cancelled_calls>(),
    call,
    [] {},
    [this](std::string id) { ended.push_back(std::move(id)); }};
  std::shared_ptr<control_watch> watch = std::make_shared<control_watch>(
    where, std::vector{queue}, [this](const log_entry& e) {
      told.push_back(e.text);
      on_log();
    });

  stop_reason why_ended() {
    return queue.cancelled->take_reason({5, ack(), stop_reason::none});
  }
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(control_watch_tests, fixture)

CAF_TEST(whoever is told of a pause may look again) {
  there.lines = {{"pause", "jobs", "now by ada"}};
  on_log = [this] { watch->look(*on); };
  watch->look(*on);
  CAF_CHECK(queue.counters->is_paused());
  CAF_CHECK_EQUAL(told.size(), 1u);
  CAF_CHECK_EQUAL(there.reads, 2);
}

CAF_TEST(the handler of a cancelled row is told once) {
  there.lines = {{"cancel", "jobs 17", signed_by("ada", host_now())}};
  watch->look(*on);
  watch->look(*on);
  CAF_CHECK(call->asked == stop_reason::cancelled);
  CAF_CHECK_EQUAL(told.size(), 1u);
  CAF_CHECK(why_ended() == stop_reason::cancelled);
  CAF_CHECK(why_ended() == stop_reason::none);
}

CAF_TEST(a row that no handler has is ended where it waits) {
  there.lines = {{"cancel", "jobs 18", signed_by("ada", host_now())}};
  watch->look(*on);
  CAF_CHECK(ended == std::vector<std::string>{"18"});
  CAF_CHECK(call->asked == stop_reason::none);
}

CAF_TEST(a call that ends before it is told of leaves nothing behind) {
  there.lines = {{"cancel", "jobs 17", signed_by("ada", host_now())}};
  call->has_ended = true;
  watch->look(*on);
  CAF_CHECK(call->asked == stop_reason::none);
  CAF_CHECK(why_ended() == stop_reason::none);
}

CAF_TEST(a table that may not be read is told of once) {
  there.refuses = failure{errc::statement, "permission denied"};
  watch->look(*on);
  watch->look(*on);
  CAF_CHECK_EQUAL(told.size(), 1u);
  CAF_CHECK_EQUAL(there.reads, 1);
}

CAF_TEST_FIXTURE_SCOPE_END()
