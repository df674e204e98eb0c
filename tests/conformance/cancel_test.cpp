#define CAF_SUITE conformance_cancel
#include "operators.hpp"

#include "inbox/delivery/batch.hpp"
#include "inbox/json.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

struct attentive : stand {
  explicit attentive(cell where, shape has = {}) : stand{where, has} {
    how_served.control_interval = 20ms;
  }

  /// The line of a command that waits for the job 17 throughout the test.
  void request_cancel(const operator_beside& by) const {
    const control_table told{by.speaks(), queue().description.name()};
    unbox(told.create(by.on()));
    unbox(told.add(by.on(), {"cancel", control_table::name_of(queue()) + " 17",
                             signed_by("ada@host", host_now() + 1h)}));
  }

  /// Nobody tells services anything any more.
  void check_no_line_is_left(const operator_beside& by) const {
    const control_table told{by.speaks(), queue().description.name()};
    if (unbox(told.exists(by.on())))
      CAF_CHECK(unbox(told.read(by.on())).empty());
  }
};

} // namespace

CONFORMANCE("O-3", "a row that nobody holds is finished at once although it is not due") {
  attentive s{where, {.processed_at = true, .last_error = true}};
  const auto later = s.add({.due_in = 1h});
  const auto other = s.add({.group = "others"});
  const operator_beside ada{s};
  CAF_CHECK(ada.cancel(s.queue(), later) == cancel_state::cancelled);
  CAF_CHECK(s.find(later)->processed_at.has_value());
  CAF_CHECK_EQUAL(s.find(later)->last_error.value(), "cancelled");
  CAF_CHECK(!s.find(later)->locked_until);
  for (const auto id : {later, other, std::int64_t{4711}})
    CAF_CHECK(ada.cancel(s.queue(), id) == cancel_state::not_found);
  CAF_CHECK(!s.find(other)->processed_at);
  CAF_CHECK_EQUAL(s.settlements(), 1);
  s.check_no_line_is_left(ada);
}

CONFORMANCE("O-3", "a handler is told that its row is cancelled and it does not come back") {
  door never;
  std::atomic<stop_reason> why{stop_reason::none};
  attentive s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue({.poll_interval = 50ms}),
                         [&](const call&, context& about) {
                           never.wait(about);
                           why = about.why();
                           return retry("not yet");
                         });
  INBOX_UNTIL(s, s.seen.size() == 1);
  const operator_beside ada{s};
  CAF_CHECK(ada.cancel(s.queue(), id) == cancel_state::cancelled);
  CAF_CHECK(why == stop_reason::cancelled);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
  INBOX_UNTIL(s, s.figures(served).dropped == 1);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  s.check_no_line_is_left(ada);
}

CONFORMANCE("O-3", "a row that waits for a worker is finished while others run") {
  door never;
  attentive s{where};
  const auto slow = s.add();
  const auto next = s.add();
  s.serve(s.queue({.workers = 1, .poll_interval = 50ms}), after(never, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(operator_beside{s}.cancel(s.queue(), next)
            == cancel_state::cancelled);
  CAF_CHECK_EQUAL(s.settlements(next), 1);
  CAF_CHECK(s.find(slow).has_value());
  never.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("O-3", "a row whose id begins like that of a cancelled one goes on") {
  door never;
  std::atomic<int> calls{0};
  attentive s{where};
  const std::string path(250, '/');
  s.db().run("CREATE TABLE files (id text PRIMARY KEY, payload blob, "
             "locked_until timestamp)");
  s.db().run("INSERT INTO files VALUES ('" + path + "a', 'x', NULL), ('" + path
             + "b', 'x', NULL)");
  table_spec files;
  files.name = "files";
  files.columns = {{"id", column_role::id},
                   {"payload", column_role::payload},
                   {"locked_until", column_role::locked_until}};
  const subscription queue{"files", unbox(table::make(files)), {.workers = 2}};
  s.serve(queue, adapt([&](const std::string&, context& about) {
            ++calls;
            never.wait(about);
            return about.why() == stop_reason::cancelled ? retry() : ack();
          }));
  INBOX_UNTIL(s, calls == 2);
  const operator_beside ada{s};
  CAF_CHECK(ada.cancel(queue, path + "b") == cancel_state::cancelled);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM files WHERE id LIKE '%a'"),
                  1);
  never.open();
}

CONFORMANCE("O-3", "a handler that is done all the same acknowledges its row") {
  door never;
  attentive s{where};
  const auto id = s.add();
  auto& served = s.serve(s.queue(), after(never, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  CAF_CHECK(operator_beside{s}.cancel(s.queue(), id)
            == cancel_state::cancelled);
  INBOX_UNTIL(s, s.figures(served).acked == 1);
}

CONFORMANCE("O-3", "a row of a batch is cancelled and the others come back") {
  door gate;
  std::atomic<int> calls{0};
  attentive s{where};
  std::vector<std::int64_t> ids;
  for (int i = 0; i < 3; ++i)
    ids.push_back(s.add());
  s.serve(s.queue({.batch = 3, .poll_interval = 50ms}),
          adapt([&](batch<std::string>& rows) {
            if (calls++ > 0)
              return; // all of them are done
            gate.wait();
            for (auto& r : rows)
              r.retry();
          }));
  INBOX_UNTIL(s, calls == 1);
  const operator_beside ada{s};
  row_cancel one{ada.on(), ada.speaks(), s.queue(), ids[1], "ada@host"};
  INBOX_UNTIL(s, unbox(one.look()) == cancel_state::in_work
                   && s.logged("the job was cancelled") == 1);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(unbox(one.look()) == cancel_state::cancelled);
  for (const auto id : ids)
    CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("O-3", "what a killed command left behind cancels no new row") {
  door gate;
  attentive s{where};
  const operator_beside ada{s};
  const control_table told{ada.speaks(), s.queue().description.name()};
  unbox(told.create(ada.on()));
  unbox(told.add(ada.on(), {"cancel", control_table::name_of(s.queue()) + " 17",
                            signed_by("ada@host", host_now() - 10s)}));
  s.add({.id = 17});
  auto& served = s.serve(s.queue(), after(gate, ack()));
  INBOX_UNTIL(s, s.seen.size() == 1);
  ada.pause(s.queue()); // shows that the service has read the lines
  INBOX_UNTIL(s, s.figures(served).paused == 1);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.logged("the job was cancelled"), 0u);
}

CONFORMANCE("O-3", "a command that waits renews its line") {
  attentive s{where};
  const operator_beside ada{s};
  const control_table told{ada.speaks(), s.queue().description.name()};
  row_cancel one{ada.on(), ada.speaks(), s.queue(), s.add({.leased_for = 1h}),
                 "ada@host"};
  const auto line = [&] {
    unbox(one.look());
    return unbox(told.read(ada.on())).at(0).value;
  };
  const auto first = line();
  INBOX_UNTIL(s, line() > first);
}

CONFORMANCE("O-3", "a row whose holder died is finished when its lease ends") {
  attentive s{where};
  const auto id = s.add({.leased_for = 1s});
  CAF_CHECK(operator_beside{s}.cancel(s.queue(), id)
            == cancel_state::cancelled);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("O-3", "a cancelled job that comes free does not start again") {
  attentive s{where};
  s.request_cancel(operator_beside{s});
  s.serve(s.queue({.poll_interval = 50ms}), ack());
  s.add({.id = 17, .attempt = 2}); // as its dead process has left it
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 0u);
  CAF_CHECK_EQUAL(s.settlements(17), 1);
}

CONFORMANCE("O-3", "a new job with the id of a cancelled one is not lost") {
  attentive s{where};
  s.how_served.control_interval = 1h;
  s.request_cancel(operator_beside{s});
  auto& served = s.serve(s.queue({.poll_interval = 50ms}), ack());
  s.db().run("DELETE FROM inbox_control");
  s.add({.id = 17});
  INBOX_UNTIL(s, s.figures(served).released > 0 || s.count() == 0);
  unbox(served.resume("emails")); // reads the control table
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}
