#define CAF_SUITE conformance_isolation
#include "inbox/test/conformance.hpp"

#include <atomic>

#include "inbox/test/handler_sql.hpp"

using namespace inbox;
using namespace inbox::test;
using enum transaction_mode;

namespace {

/// Whether somebody else can write to the SQLite file at this moment.
bool can_write(const stand& s) {
  try {
    s.client(20ms)->run("BEGIN IMMEDIATE; COMMIT");
    return true;
  } catch (const std::exception&) {
    return false;
  }
}

} // namespace

CONFORMANCE("C-212", "a handler's transaction reads as its table says") {
  std::vector<transaction_mode> modes{standard, read_committed,
                                      repeatable_read};
  // Of MySQL's kind, it would keep the other client out.
  if (is_postgres(where))
    modes.push_back(serializable);
  for (const auto mode : modes) {
    std::atomic<std::int64_t> seen{-1};
    stand s{where};
    s.opens = mode;
    s.db().run("CREATE TABLE notes (what text)");
    s.add();
    s.serve(s.queue(),
            writes_with_row(where, [&](const lent_sql& db, context&) {
              const auto count = "SELECT count(*) FROM " + s.name("notes");
              const auto before = db.row(count);
              s.client()->run("INSERT INTO notes VALUES ('x')");
              seen = db.row(count) - before;
              return ack();
            }));
    INBOX_UNTIL(s, s.count() == 0);
    CAF_MESSAGE(to_string(mode));
    CAF_CHECK_EQUAL(seen.load(), mode < repeatable_read ? 1 : 0);
  }
}

CONFORMANCE("C-211", "a mode says from when on a handler keeps writers out") {
  for (const auto mode : {standard, deferred, immediate, exclusive}) {
    std::atomic<bool> before{false};
    std::atomic<bool> after{true};
    stand s{where};
    s.opens = mode;
    s.db().run("CREATE TABLE notes (what text)");
    s.add();
    s.serve(s.queue(),
            writes_with_row(where, [&](const lent_sql& db, context&) {
              before = can_write(s);
              db.row("INSERT INTO notes VALUES ('x')");
              after = can_write(s);
              return ack();
            }));
    INBOX_UNTIL(s, can_write(s) && s.count() == 0);
    CAF_MESSAGE(to_string(mode));
    CAF_CHECK_EQUAL(before.load(), mode == standard || mode == deferred);
    CAF_CHECK(!after);
  }
}

CONFORMANCE("C-212", "a strict level costs no row, and no second run") {
  for (const auto mode : {repeatable_read, serializable}) {
    stand s{where};
    s.opens = mode;
    s.add_many(200);
    for (int i = 0; i < 2; ++i)
      s.serve(s.queue({.workers = 3, .poll_interval = 50ms}), ack());
    INBOX_UNTIL(s, s.count() == 0);
    CAF_CHECK_EQUAL(s.settlements(), 200);
    CAF_MESSAGE(to_string(mode) << ": " << s.seen.size() << " runs");
  }
}

CONFORMANCE("C-200", "what handlers write at a strict level is there once") {
  stand s{where};
  s.opens = s.is_sqlite() ? immediate : serializable;
  s.db().run("CREATE TABLE notes (what bigint)");
  s.add_many(60);
  const auto& served = s.serve(
    s.queue({.workers = 3, .poll_interval = 50ms, .on_failure = retry_it}),
    writes_with_row(where, [&](const lent_sql& db, context& about) {
      db.row("INSERT INTO " + s.name("notes") + " VALUES ("
             + about.id().to_display() + ")");
      return ack();
    }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM notes"), 60);
  CAF_CHECK_EQUAL(s.db().count("SELECT count(DISTINCT what) FROM notes"), 60);
  CAF_MESSAGE(s.figures(served).failed << " failed");
}

CONFORMANCE("C-214", "a level or mode that the database lacks is refused") {
  std::vector<transaction_mode> lacking{deferred, immediate, exclusive};
  if (is_sqlite(where))
    lacking = {read_uncommitted, read_committed, repeatable_read, serializable};
  if (is_postgres(where))
    lacking.push_back(read_uncommitted);
  stand s{where};
  for (const auto mode : lacking) {
    s.opens = mode;
    auto& served = s.make_service();
    served.serve(s.queue(), writes_with_row(where, [](const auto&, context&) {
                   return ack();
                 }));
    check_refused(refusal(served.start()), errc::unsupported_opening,
                  {to_string(mode), "choose"});
  }
}

CONFORMANCE("C-214", "a level or mode is refused where nothing opens by it") {
  stand s{where};
  s.opens = s.is_sqlite() ? immediate : serializable;
  if (counts_at_claim(where))
    check_refused(s.refusal_of(s.queue()), errc::invalid_setting,
                  {to_string(s.opens), "no transaction is open"});
  else
    CAF_CHECK(s.serve(s.queue(), ack()).stop().has_value());
}
