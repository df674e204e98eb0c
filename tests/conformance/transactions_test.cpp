#define CAF_SUITE conformance_transactions
#include "noted.hpp"

#include <atomic>
#include <thread>

using namespace inbox;
using namespace inbox::test;

CONFORMANCE("C-590", "what a handler writes is committed with its ack") {
  noted s{where};
  const auto id = s.add();
  s.serve(s.queue(), writes_with_row(where, [&](const lent_sql& db, context&) {
            db.row(s.note("sent"));
            CAF_CHECK_EQUAL(s.client()->count("SELECT count(*) FROM notes"), 0);
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"sent"}));
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("C-591", "what a handler writes is undone by every other outcome") {
  noted s{where};
  const auto later = s.add({.payload = "later"});
  const auto dropped = s.add({.payload = "drop"});
  s.serve(s.queue({.poll_interval = 50ms}),
          writes_with_row(where, [&](const lent_sql& db, context& about) {
            db.row(s.note(std::to_string(about.attempt())));
            if (about.id().as_integer() == dropped)
              return drop();
            return about.attempt() == 1 ? retry_after(700ms) : ack();
          }));
  INBOX_UNTIL(s, s.settlements(dropped) == 1 && s.find(later)->attempt == 2);
  CAF_CHECK(s.notes().empty());
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"2"}));
}

CONFORMANCE("C-200", "a handler that throws leaves nothing, and is tried again") {
  noted s{where};
  s.add();
  s.serve(s.queue({.poll_interval = 50ms, .on_failure = retry_it}),
          writes_with_row(where, [&](const lent_sql& db, context& about) {
            db.row(s.note(std::to_string(about.attempt())));
            if (about.attempt() == 1)
              db.row("SELECT nothing FROM nowhere");
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"2"}));
}

CONFORMANCE("C-595", "an ack that is refused undoes the handler's writes") {
  noted s{where};
  const auto id = s.add();
  s.db().run("CREATE TABLE receipts (job bigint NOT NULL, "
             " FOREIGN KEY (job) REFERENCES jobs (id))");
  std::atomic<int> calls{0};
  s.serve(s.queue({.poll_interval = 50ms, .on_failure = retry_it}),
          writes_with_row(where, [&](const lent_sql& db, context&) {
            db.row(s.note("call"));
            if (++calls == 1)
              db.row("INSERT INTO " + s.name("receipts") + " VALUES ("
                     + std::to_string(id) + ")");
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(calls.load(), 2);
  CAF_CHECK_EQUAL(s.count("receipts"), 0);
  CAF_CHECK(s.notes() == (texts{"call"}));
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("C-200", "an ack is refused once the server has undone the writes") {
  noted s{where};
  s.add();
  std::atomic<int> calls{0};
  s.serve(s.queue({.poll_interval = 50ms}),
          writes_with_row(where, [&](const lent_sql& db, context&) {
            db.row(s.note("call"));
            if (++calls == 1) {
              db.row("ROLLBACK"); // as after a deadlock
              db.row(s.note("too late"));
            }
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(calls.load(), 2);
  CAF_CHECK(s.notes() == (texts{"call"}));
}

CONFORMANCE("C-200", "a failed statement costs a retry and no refusal") {
  noted s{where};
  s.add_many(30);
  s.serve(
    s.queue({.workers = 4, .poll_interval = 50ms, .on_failure = retry_it}),
    writes_with_row(where, [&](const lent_sql& db, context& about) {
      if (about.attempt() == 1)
        db.row("SELECT nothing FROM nowhere");
      return ack();
    }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.logged("rejects the job's outcome"), 0u);
}

CONFORMANCE("C-592", "a task added by the transaction comes with the ack") {
  stand s{where};
  const auto next = s.queue({.poll_interval = 1h}, "next");
  s.add();
  const auto handler = [&](const lent_sql& db, const context& about) {
    if (about.group().as_text() == "next")
      return ack();
    const auto added = db.add(
      next, {.payload = "of attempt " + std::to_string(about.attempt())});
    CAF_CHECK(added);
    return about.attempt() == 1 ? retry() : ack();
  };
  auto& both = s.make_service();
  both.serve(s.queue({.poll_interval = 1h}), writes_with_row(where, handler));
  both.serve(next, s.seen.answering(ack()));
  test::unbox(both.start());
  INBOX_UNTIL(s, s.count() == 0); // woken, since no poll comes
  CAF_REQUIRE_EQUAL(s.seen.size(), 1u);
  CAF_CHECK_EQUAL(s.seen.all()[0].payload, "of attempt 2");
}

CONFORMANCE("C-600", "a keyed row has one lock and one transaction") {
  stand s{where};
  const auto beside = s.client();
  const auto sessions = [&](const std::string& that) {
    return beside->count(
      "SELECT count(*) FROM pg_stat_activity AS a WHERE application_name = '"
      + s.place_name() + "' AND " + that);
  };
  const std::string has_lock = "EXISTS (SELECT 1 FROM pg_locks AS l WHERE "
                               "l.pid = a.pid AND locktype = 'advisory')";
  const std::string in_transaction = "state LIKE 'idle in transaction%'";
  s.add();
  s.serve(s.queue(), writes_with_row(where, [&](const lent_sql& db, context&) {
            db.row("SELECT 1");
            CAF_CHECK_EQUAL(sessions(has_lock), 1);
            CAF_CHECK_EQUAL(sessions(in_transaction), 1);
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0 && sessions(has_lock) == 0
                   && sessions(in_transaction) == 0);
}

CONFORMANCE("C-598", "a row in a handler's transaction is nobody else's") {
  noted s{where};
  const auto id = s.add();
  std::atomic<int> calls{0};
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}),
          writes_with_row(where, [&](const lent_sql& db, context&) {
            ++calls;
            db.row(s.note("sent"));
            std::this_thread::sleep_for(2500ms); // longer than the lease
            return ack();
          }));
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}),
          writes_with_row(where, [&](const lent_sql&, context&) {
            ++calls;
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(calls.load(), 1);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
}

CONFORMANCE("C-598", "what a handler writes is undone when its lease was lost") {
  door gate;
  std::atomic<bool> has_begun{false};
  noted s{where};
  const auto id = s.add();
  auto& served = s.serve(
    s.queue(), writes_with_row(where, [&](const lent_sql& db, context&) {
      has_begun = true;
      gate.wait();
      db.row(s.note("too late"));
      return ack();
    }));
  INBOX_UNTIL(s, has_begun.load());
  s.take_over(id);
  gate.open();
  INBOX_UNTIL(s, s.figures(served).lost == 1);
  CAF_CHECK(s.notes().empty());
  CAF_CHECK(s.find(id).has_value());
}
