// What operators change by hand while a service runs.
#define CAF_SUITE conformance_mend
#include "inbox/test/conformance.hpp"

#include "inbox/store/mend.hpp"

using namespace inbox;
using namespace inbox::test;
using rows = mending::rows;

namespace {

/// An operator's own session.
class operating {
public:
  explicit operating(const stand& s)
    : over_{s.make_pool()}, on_{unbox(over_.to)->connect()} {
    unbox(on_->open());
  }

  expected<mended> mend(const mending& what, const mending_options& how = {}) {
    return inbox::mend(*on_, unbox(over_.to)->speaks(), what, {}, how);
  }

private:
  pool over_;
  std::unique_ptr<connection> on_;
};

} // namespace

CONFORMANCE("M-1", "a row that is taken back stays, whatever its holder says") {
  stand s{where};
  door gate;
  const auto id = s.add();
  // Its one worker is busy, and then it drains: it does not claim the row anew.
  const auto queue = s.queue({.workers = 1, .prefetch = 1});
  auto& served = s.serve(queue, after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  operating by{s};
  const auto done = by.mend({queue, rows::in_work});
  const auto again = by.mend({queue, rows::in_work});
  served.drain();
  gate.open();
  s.stop(served);
  CAF_CHECK_EQUAL(unbox(done).rows, 1u);
  CAF_CHECK_EQUAL(unbox(again).rows, 0u);
  CAF_CHECK_EQUAL(s.settlements(), 0);
  CAF_REQUIRE(s.find(id).has_value());
  CAF_CHECK(s.find(id)->attempt == 2); // as the claim had counted it
}

CONFORMANCE("M-1", "a locked row cannot be taken back") {
  door gate;
  stand s{where};
  s.add();
  const auto queue = s.queue();
  s.serve(queue, after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto done = operating{s}.mend({queue, rows::in_work});
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  check_refused(refusal(done), errc::form_mismatch, {"connection"});
}

CONFORMANCE("M-2", "rows that wait go to another queue, those in work do not") {
  stand s{where};
  door gate;
  const auto held = s.add();
  s.serve(s.queue({.poll_interval = 1h}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  const auto free = s.add({.attempt = 5, .due_in = 1h});
  const auto from = s.queue();
  const auto to = s.queue({}, "others");
  operating by{s};
  CAF_CHECK_EQUAL(unbox(by.mend({from, rows::ready, &to})).rows, 0u);
  CAF_CHECK_EQUAL(unbox(by.mend({from, rows::waiting, &to})).rows, 1u);
  gate.open();
  INBOX_UNTIL(s, s.settlements(held) == 1);
  const auto moved = s.find(free);
  CAF_REQUIRE(moved.has_value());
  CAF_CHECK(moved->group == "others" && moved->attempt == 1);
  CAF_CHECK(moved->due > host_now() + 30min);
}

CONFORMANCE("M-2", "another table gets what both have") {
  stand s{where, {.priority = true}};
  s.create("letters", {});
  for (int i = 0; i < 3; ++i)
    s.add({.priority = 7, .attempt = 5});
  const auto to = s.queue({}, "letters", "letters");
  const auto done = unbox(operating{s}.mend({s.queue(), rows::waiting, &to}));
  CAF_CHECK_EQUAL(done.rows, 3u);
  CAF_CHECK(done.lost == std::vector<std::string>{"priority"});
  CAF_CHECK_EQUAL(s.count(), 0);
  const auto there = s.rows("letters");
  CAF_REQUIRE_EQUAL(there.size(), 3u);
  CAF_CHECK(there[0].group == "letters" && there[0].attempt == 1);
}

CONFORMANCE("M-3", "old finished rows are deleted, and no others") {
  stand s{where, {.processed_at = true}};
  const auto finished = [&s](duration ago) {
    return ", " + s.db().instant(host_now() - ago);
  };
  s.add_many(450, ", processed_at", finished(48h));
  s.add_many(2, ", processed_at", finished(1h));
  s.add();
  const auto queue = s.queue();
  const mending_options old{.now = host_now() - 24h};
  operating by{s};
  CAF_CHECK_EQUAL(unbox(by.mend({queue, rows::finished}, old)).rows, 450u);
  CAF_CHECK_EQUAL(s.count(), 3);
}
