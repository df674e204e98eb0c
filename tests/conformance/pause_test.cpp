#define CAF_SUITE conformance_pause
#include "operators.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A queue that looks for rows when it is told to, and soon hears of a pause.
struct attentive : stand {
  explicit attentive(cell where) : stand{where} {
    how_served.control_interval = 20ms;
  }

  subscription slow(subscription_settings how = {}) const {
    how.poll_interval = 1h;
    return queue(std::move(how));
  }

  /// Long enough for a row that is added to be claimed, and for many looks.
  void let_time_pass() {
    const auto begun = host_now();
    INBOX_UNTIL(*this, host_now() > begun + 300ms);
  }
};

} // namespace

CONFORMANCE("O-2", "a paused queue gives out no row and goes on at once when it is resumed") {
  attentive s{where};
  auto& served = s.serve(s.slow({.workers = 2}), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 1);
  const operator_beside ada{s};
  CAF_CHECK(ada.pause(s.slow()));
  CAF_CHECK(!ada.pause(s.slow()));
  INBOX_UNTIL(s, s.figures(served).paused == 1);
  for (int i = 0; i < 5; ++i) // each wakes the queue
    unbox(served.enqueue("emails", new_row{}));
  s.let_time_pass();
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  CAF_CHECK_EQUAL(s.count(), 5);
  CAF_CHECK(ada.resume(s.slow()));
  CAF_CHECK(!ada.resume(s.slow()));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.figures(served).paused, 0u);
  CAF_CHECK_EQUAL(s.logged("the queue is paused", log_level::warning), 1u);
  CAF_CHECK_EQUAL(s.logged("by ada@host"), 1u);
  CAF_CHECK_EQUAL(s.logged("the queue is resumed"), 1u);
}

CONFORMANCE("O-2", "a row in work settles in a paused queue and no other follows") {
  door gate;
  attentive s{where};
  s.add_many(3);
  auto& served = s.serve(s.slow({.prefetch = 1}), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(unbox(served.pause("emails", "the test")));
  CAF_CHECK_EQUAL(s.figures(served).paused, 1u); // here at once
  gate.open();
  INBOX_UNTIL(s, s.settlements() == 1);
  s.let_time_pass();
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK(unbox(served.resume("emails")));
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("O-2", "a pause outlives a restart and concerns one queue") {
  attentive s{where};
  const operator_beside ada{s};
  ada.pause(s.slow());
  s.add();
  s.add({.group = "others"});
  auto& both = s.make_service();
  both.serve(s.slow({.drain_timeout = 1h}), s.seen.answering(ack()));
  both.serve(s.queue({}, "others"), s.seen.answering(ack()));
  unbox(both.start());
  CAF_CHECK_EQUAL(s.figures(both, 0).paused, 1u);
  INBOX_UNTIL(s, s.settlements() == 1);
  s.let_time_pass();
  CAF_CHECK_EQUAL(s.figures(both, 0).claims, 0u);
  CAF_CHECK_EQUAL(s.seen.all().at(0).group, "others");
  CAF_CHECK(both.stop().has_value()); // without its time-out of an hour
  CAF_CHECK_EQUAL(s.count(), 1);
}

CONFORMANCE("O-2", "a service that does not look is not paused by others") {
  attentive s{where};
  s.how_served.control_interval = {};
  const operator_beside ada{s};
  ada.pause(s.slow());
  s.add();
  s.serve(s.slow(), ack());
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("O-2", "a service that listens hears of pauses whatever becomes of table and sessions") {
  attentive s{where};
  s.listen_notify = true;
  auto& served = s.serve(s.slow(), ack());
  INBOX_UNTIL(s, served.snapshot().listener_connected);
  const auto pause_and_resume = [&] {
    s.let_time_pass();
    const operator_beside ada{s};
    ada.pause(s.slow());
    INBOX_UNTIL(s, s.figures(served).paused == 1);
    ada.resume(s.slow());
    INBOX_UNTIL(s, s.figures(served).paused == 0);
  };
  pause_and_resume(); // which makes the control table
  pause_and_resume();
  s.db().run("DROP TABLE inbox_control");
  pause_and_resume();
  s.cut_sessions();
  pause_and_resume();
}

CONFORMANCE("O-2", "a locked table hides neither a pause nor the rows of another") {
  attentive s{where};
  s.how_connected = waits_for_ever;
  s.create("letters", {});
  auto& both = s.make_service();
  both.serve(s.queue({.poll_interval = 50ms}, "letters", "letters"),
             s.seen.answering(ack()));
  both.serve(s.queue({.poll_interval = 50ms}), s.seen.answering(ack()));
  unbox(both.start());
  s.let_time_pass();
  const auto migration = s.client();
  migration->run("BEGIN");
  migration->run("LOCK TABLE letters");
  s.let_time_pass();
  s.trickle({.due_in = 100ms});
  operator_beside{s}.pause(s.slow());
  INBOX_UNTIL(s, s.figures(both, 1).paused == 1);
  CAF_CHECK_EQUAL(s.figures(both, 0).failed_claims, 0u); // it waits still
}

CONFORMANCE("O-2", "a probe is the poll of a quiet queue") {
  attentive s{where};
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  const auto has_stopped_claiming = [&] {
    const auto before = s.figures(served).claims;
    s.let_time_pass();
    return s.figures(served).claims == before;
  };
  int tries = 0; // a busy machine has it poll for up to a minute
  while (!has_stopped_claiming() && ++tries < 250) {
  }
  CAF_CHECK(tries < 250);
  s.trickle({.due_in = 100ms});
  if (is_lease(where))
    s.trickle({.leased_for = 100ms});
}
