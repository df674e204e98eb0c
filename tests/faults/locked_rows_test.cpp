// Another transaction locks the row of one running job, as send_signal does.
#define CAF_SUITE locked_rows
#include "inbox/test/workflow_checks.hpp"

using namespace inbox;
using namespace inbox::test;
using namespace inbox::test::workflow_checks;

namespace {

void on_each_server(void (*body)(shop&)) {
  run_in(cell::postgres_lease, body);
  run_in(cell::mariadb_lease, body);
}

/// Holds the lock of a job's row while it lives.
class row_lock {
public:
  row_lock(const shop& at, const value& id) : client_{at.client()} {
    client_->run("BEGIN");
    client_->run("SELECT id FROM inbox_jobs WHERE id = " + id_text(id)
                 + " FOR UPDATE");
  }
  ~row_lock() { client_->run("COMMIT"); }

private:
  std::unique_ptr<raw_database> client_;
};

} // namespace

CAF_TEST(a locked row costs no other job its lease) {
  on_each_server([](shop& at) {
    std::atomic<int> running{0};
    std::atomic<int> lost{0};
    std::atomic<bool> may_end{false};
    const stops_first guard{at};
    const auto locked = at.add();
    const auto other = at.add();
    auto settings = shop::settings();
    settings.lease = 6s;
    const auto wait = [&](const text&, context& about) {
      ++running;
      eventually([&] { return may_end || about.why() != stop_reason::none; });
      lost += about.why() == stop_reason::lease_lost ? 1 : 0;
    };
    unbox(at.server->serve(at.jobs, wait, settings).start());
    CAF_REQUIRE(eventually([&] { return running == 2; }));
    CAF_MESSAGE("a lock for one extension costs not even that job its lease");
    if (const row_lock lock{at, locked}; true)
      CAF_CHECK(is_extended(at, other));
    CAF_CHECK(is_extended(at, locked));
    CAF_CHECK_EQUAL(lost.load(), 0);
    may_end = true;
    at.await_end(other);
    CAF_CHECK_EQUAL(at.column(other, "status"), "done");
    CAF_CHECK_EQUAL(at.column(other, "attempts"), "1");
  });
}

CAF_TEST(a locked row delays only the checkpoints of its own job) {
  on_each_server([](shop& at) {
    std::atomic<int> calls{0};
    std::atomic<bool> may_end{false};
    const stops_first guard{at};
    const auto locked = at.add("locked");
    const auto other = at.add("other");
    at.start([&](text payload, steps& s) -> workflow<text> {
      co_await s.step("first", [&] {
        ++calls;
        eventually([&] { return may_end.load(); });
      });
      co_await s.step("second", [] {});
      co_return payload;
    });
    CAF_REQUIRE(eventually([&] { return calls == 2; }));
    if (const row_lock lock{at, locked}; true) {
      may_end = true;
      CAF_CHECK_EQUAL(at.await_end(other), "other");
      CAF_CHECK_EQUAL(at.steps_of(locked), "");
    }
    CAF_CHECK_EQUAL(at.await_end(locked), "locked");
    CAF_CHECK_EQUAL(calls.load(), 2);
  });
}
