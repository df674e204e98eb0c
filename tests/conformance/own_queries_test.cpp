// Connections that handlers have for queries of their own.
#define CAF_SUITE conformance_own_queries
#include "noted.hpp"

#include <atomic>

using namespace inbox;
using namespace inbox::test;

namespace {

/// Sessions that the services have with the server.
std::int64_t open_sessions(stand& s) {
  if (s.is_sqlite())
    return 0; // a file knows of none
  return s.db().count(
    s.is_postgres()
      ? "SELECT count(*) FROM pg_stat_activity WHERE application_name = '"
          + s.place_name() + "'"
      : "SELECT count(*) FROM information_schema.processlist WHERE db = '"
          + s.place_name() + "' AND id <> CONNECTION_ID()");
}

} // namespace

CONFORMANCE("C-207", "what a client writes stays, whatever becomes of the row") {
  noted s{where};
  s.add();
  s.serve(s.queue(), does_both(where, [&](const lent_sql& db, context& about) {
            const auto n = std::to_string(about.attempt());
            db.own(s.note("client " + n));
            db.row(s.note("row " + n));
            return about.attempt() == 1 ? retry() : ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"client 1", "client 2", "row 2"}));
}

CONFORMANCE("C-207", "a handler without a transaction has a client, too") {
  noted s{where};
  s.add();
  s.serve(s.queue({.on_failure = retry_it}),
          asks_itself(where, [&](const lent_sql& db, context& about) {
            db.own(s.note(std::to_string(about.attempt())));
            if (about.attempt() == 1)
              throw std::runtime_error{"out of ink"};
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"1", "2"}));
}

CONFORMANCE("C-207", "a batch is written down by one client") {
  noted s{where};
  for (const auto* payload : {"a", "b", "c"})
    s.add({.payload = payload});
  s.serve(s.queue({.batch = 3}),
          asks_for_batch(where, [&](auto& rows, const run_sql& own) {
            for (const auto& item : rows)
              own(s.note(item.value()));
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(s.notes() == (texts{"a", "b", "c"}));
}

CONFORMANCE("C-236", "handlers share as many clients as handler_pool says") {
  std::atomic<int> in_work{0};
  std::atomic<int> most{0};
  stand s{where};
  s.sessions = 6;
  s.add_many(40);
  auto& served = s.serve(s.queue({.workers = 4, .handler_pool = 2}),
                         asks_itself(where, [&](const lent_sql& db, context&) {
                           const auto now = ++in_work;
                           for (auto m = most.load();
                                m < now && !most.compare_exchange_weak(m, now);)
                             ;
                           CAF_CHECK_EQUAL(db.own("SELECT 7"), 7);
                           --in_work;
                           return ack();
                         }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK(most <= 2);
  CAF_CHECK_EQUAL(s.settlements(), 40);
  CAF_CHECK(open_sessions(s) <= 6 + 2);
  CAF_CHECK(served.stop().has_value());
  INBOX_UNTIL(s, open_sessions(s) == 0);
}

CONFORMANCE("C-236", "a handler that waits in vain for a client has not begun") {
  door gate;
  std::atomic<int> begun{0};
  std::atomic<std::uint64_t> attempts{0};
  stand s{where};
  s.how_connected.statement_timeout = 1s;
  s.add_many(2);
  const auto& served = s.serve(
    s.queue({.workers = 2, .poll_interval = 50ms, .handler_pool = 1}),
    asks_itself(where, [&](const lent_sql&, context& about) {
      attempts += about.attempt();
      if (++begun == 1)
        gate.wait(about);
      return ack();
    }));
  INBOX_UNTIL(s, s.figures(served).released >= 1);
  CAF_CHECK_EQUAL(begun.load(), 1);
  gate.open();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(attempts.load(), 2u);
  CAF_CHECK_EQUAL(s.figures(served).failed, 0u);
}

CONFORMANCE("B65", "a handler's client that the server ends is replaced") {
  stand s{where};
  const auto& served = s.serve(
    s.queue({.poll_interval = 50ms, .lease = 2s}),
    asks_itself(where, [](const lent_sql& db, context&) {
      db.own("SELECT 1");
      return ack();
    }));
  for (int i = 0; i < 3; ++i) {
    s.add();
    INBOX_UNTIL(s, s.count() == 0);
    s.cut_sessions();
  }
  CAF_CHECK_EQUAL(s.figures(served).failed, 0u);
}

CONFORMANCE("C-236", "a transaction that a handler leaves open is undone") {
  noted s{where};
  const auto id = s.add();
  std::atomic<int> calls{0};
  s.serve(s.queue({.poll_interval = 50ms, .on_failure = retry_it}),
          asks_itself(where, [&](const lent_sql& db, context&) {
            if (++calls > 1)
              return ack();
            db.own("BEGIN");
            db.own(s.note("lost"));
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(calls.load(), 2);
  CAF_CHECK_EQUAL(s.settlements(id), 1);
  CAF_CHECK(s.notes().empty());
  CAF_CHECK_EQUAL(s.logged("left a transaction open"), 1u);
}

CONFORMANCE("B69", "a write that would wait for its own handler is refused") {
  noted s{where};
  s.how_connected = waits_for_ever;
  std::atomic<int> calls{0};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms, .on_failure = retry_it}),
               does_both(where, [&](const lent_sql& db, context&) {
                 if (++calls > 1)
                   return ack();
                 db.row(s.note("row"));
                 const auto added = served.enqueue("emails",
                                                   {.payload = "more"});
                 CAF_CHECK_EQUAL(added.has_value(), !s.is_sqlite());
                 if (!added)
                   check_refused(added.error(), errc::would_block_itself,
                                 {"use the handler's transaction"});
                 db.own(s.note("client"));
                 return ack();
               }));
  s.add();
  unbox(served.start());
  INBOX_UNTIL(s, s.count() == 0);
  if (s.is_sqlite())
    CAF_CHECK_EQUAL(s.logged("use the handler's transaction"), 1u);
  CAF_CHECK(s.notes() == (s.is_sqlite() ? texts{} : texts{"client", "row"}));
}

CONFORMANCE("B69", "a write that would spoil its own handler's ack is refused") {
  stand s{where};
  std::atomic<int> calls{0};
  auto& served = s.make_service();
  served.serve(s.queue({.poll_interval = 50ms}),
               writes_with_row(where, [&](const lent_sql& db, context&) {
                 ++calls;
                 db.row("SELECT count(*) FROM " + s.name());
                 const auto added = served.enqueue("emails", {.delay = 1h});
                 CAF_CHECK_EQUAL(added.has_value(), !s.is_sqlite());
                 return ack();
               }));
  s.add();
  unbox(served.start());
  INBOX_UNTIL(s, s.settlements() == 1);
  CAF_CHECK_EQUAL(calls.load(), 1);
  CAF_CHECK_EQUAL(s.count(), s.is_sqlite() ? 0 : 1);
}

CONFORMANCE("C-111", "connections beyond the limit are refused with numbers") {
  stand s{where};
  s.sessions = 8;
  for (const std::uint32_t limit : {16, 15}) {
    auto over = s.make_pool();
    over.connection_limit = limit;
    auto& served = s.make_service(std::move(over));
    served.serve(
      s.queue({.workers = 4, .handler_pool = 8}),
      asks_itself(where, [](const auto&, context&) { return ack(); }));
    const auto started = served.start();
    CAF_CHECK_EQUAL(started.has_value(), limit == 16);
    if (!started)
      check_refused(started.error(), errc::invalid_setting,
                    {"16", "15", "emails", "connection_limit"});
    CAF_CHECK(served.stop().has_value());
  }
}

CONFORMANCE("C-111", "a pool that no handler would use is refused") {
  stand s{where};
  check_refused(s.refusal_of(s.queue({.handler_pool = 2})), errc::declaration,
                {"handler_pool", "inbox::client"});
}
