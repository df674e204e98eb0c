// Settlements and extensions that the service writes itself.
#define CAF_SUITE conformance_custom_events
#include "recorded.hpp"

#include "inbox/test/eventually.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A stand with a table that custom statements write to.
struct notebook : stand {
  explicit notebook(cell where) : stand{where} {
    db().run("CREATE TABLE notes (job bigint, text text NOT NULL)");
  }

  std::string note(const std::string& text) const {
    return "INSERT INTO " + name("notes") + " (job, text) VALUES (:id, " + text
           + ")";
  }

  std::int64_t noted(const std::string& text) {
    return db().count("SELECT count(*) FROM notes WHERE text = '" + text + "'");
  }

  void write(event what, std::vector<std::string> texts) {
    custom.push_back({what, {}, std::move(texts)});
  }
};

} // namespace

CONFORMANCE("C-240", "a custom ack marks instead of deleting") {
  notebook s{where};
  s.write(event::ack,
          {"UPDATE " + s.name() + " SET name = 'sent' WHERE id = :id"});
  std::vector<std::int64_t> ids;
  for (int i = 0; i < 30; ++i)
    ids.push_back(s.add());
  auto& served = s.serve(s.queue({.workers = 4, .poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.figures(served).acked == 30);
  CAF_CHECK_EQUAL(s.seen.size(), 30u);
  CAF_CHECK_EQUAL(s.count(), 30);
  for (const auto id : ids) {
    const auto row = s.find(id).value();
    CAF_CHECK_EQUAL(row.group.value(), "sent");
    CAF_CHECK(!row.locked_until);
  }
}

CONFORMANCE("C-244", "custom settlements run in the transaction that settles") {
  notebook s{where};
  s.write(event::retry, {s.note("'retried'")});
  s.write(event::retry_after, {s.note("'later'")});
  s.write(event::snooze, {s.note("'snoozed'")});
  s.write(event::discard,
          {s.note("'dropped'"), "DELETE FROM " + s.name() + " WHERE id = :id"});
  s.add();
  s.serve(s.queue({.poll_interval = 50ms}),
          [&](const call&, context&) -> outcome {
            switch (s.seen.size()) {
              case 1: return retry();
              case 2: return retry_after(1h);
              case 3: return snooze(1h);
              default: return drop();
            }
          });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.seen.size(), 4u);
  CAF_CHECK_EQUAL(s.noted("retried"), 1);
  CAF_CHECK_EQUAL(s.noted("later"), 1);
  CAF_CHECK_EQUAL(s.noted("snoozed"), 1);
  CAF_CHECK_EQUAL(s.noted("dropped"), 1);
}

CONFORMANCE("C-244", "a custom dead letter gets its destination and reason") {
  notebook s{where};
  s.write(event::dead_letter,
          {s.note(":destination"), s.note(":error"),
           "UPDATE " + s.name() + " SET name = :destination WHERE id = :id"});
  const auto id = s.add();
  s.serve(s.queue({.max_attempts = 1, .dead_letter = "graveyard"}),
          retry("worn out"));
  INBOX_UNTIL(s, s.find(id)->group == "graveyard");
  CAF_CHECK_EQUAL(s.noted("graveyard"), 1);
  CAF_CHECK_EQUAL(s.noted("worn out"), 1);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("C-244", "a custom ack that fails leaves nothing and the row comes back") {
  notebook s{where};
  s.write(event::ack, {s.note("'first'"), s.note("NULL")});
  const auto id = s.add();
  const auto other = s.add();
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}),
          [other](const call& c, context&) {
            return c.id == other ? drop() : ack();
          });
  INBOX_UNTIL(s, s.logged("event=ack") >= 2);
  INBOX_UNTIL(s, !s.find(other));
  CAF_CHECK_EQUAL(s.seen.of(id).size(), 1u);
  CAF_CHECK_EQUAL(s.noted("first"), 0);
  CAF_CHECK(s.find(id).has_value());
  CAF_CHECK(s.logged("NOT NULL", log_level::warning)
              + s.logged("not-null", log_level::warning)
              + s.logged("cannot be null", log_level::warning)
            >= 1);
}

CONFORMANCE("C-158", "a custom ack runs only while its row is held") {
  door gate;
  notebook s{where};
  s.write(event::ack, {s.note("'acked'")});
  const auto lost = s.add();
  auto& served = s.serve(
    s.queue({.workers = 2, .poll_interval = 50ms, .lease = 60s}),
    after(gate, ack()));
  const auto kept = s.add();
  INBOX_UNTIL(s, s.seen.size() == 2);
  s.take_over(lost);
  gate.open();
  INBOX_UNTIL(s, s.figures(served).lost == 1);
  INBOX_UNTIL(s, s.figures(served).acked >= 1);
  const auto acks_of = [&](std::int64_t id) {
    return s.db().count("SELECT count(*) FROM notes WHERE job = "
                        + std::to_string(id));
  };
  CAF_CHECK_EQUAL(acks_of(lost), 0);
  CAF_CHECK(acks_of(kept) >= 1);
}

CONFORMANCE("C-244", "a custom extend says whether the lease goes on") {
  door gate;
  notebook s{where};
  s.write(event::extend,
          {s.note("'extended'"),
           "UPDATE " + s.name()
             + " SET locked_until = :locked_until WHERE id = :id"
               " AND locked_until = :held_until AND attempt = :held_attempt"});
  const auto id = s.add();
  auto& served = s.serve(s.queue({.lease = 3s}), after(gate, ack()));
  INBOX_UNTIL(s, s.noted("extended") >= 2);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  s.take_over(id);
  INBOX_UNTIL(s, s.figures(served).lost >= 1);
  gate.open();
}

CONFORMANCE("C-244", "a custom extend that refuses is not asked again") {
  std::atomic<bool> is_lost{false};
  notebook s{where};
  s.write(
    event::extend,
    {s.note("'asked'"), "UPDATE " + s.name()
                          + " SET locked_until = :locked_until WHERE id = :id"
                            " AND locked_until = :held_until AND attempt < 0"});
  s.add();
  s.serve(s.queue({.poll_interval = 1h, .lease = 6s}),
          [&is_lost](const call&, context& about) -> handled {
            eventually([&about] { return about.why() != stop_reason::none; });
            is_lost = about.why() == stop_reason::lease_lost;
            return ack();
          });
  INBOX_UNTIL(s, is_lost.load());
  CAF_CHECK_EQUAL(s.noted("asked"), 1);
}

CONFORMANCE("C-019", "an event written for another database is refused") {
  notebook s{where};
  s.custom.push_back({event::ack, "oracle", {"SELECT :id"}});
  check_refused(s.refusal_of(s.queue()), errc::invalid_description,
                {"custom ack is not written for "});
}

CONFORMANCE("C-103", "a custom event the database refuses is named at start") {
  notebook s{where};
  s.write(event::ack, {"DELETE FROM nowhere WHERE id = :id"});
  const auto why = s.refusal_of(s.queue());
  check_refused(why, errc::schema);
  CAF_CHECK_EQUAL(why.statement(), "ack");
}

CONFORMANCE("C-244", "a function ends rows in the transaction that settles") {
  notebook s{where};
  std::atomic<int> calls{0};
  s.custom.push_back(
    {event::ack, {}, {}, [&](lent_client& by, const settlement& row) {
       const auto id = std::to_string(*row.id.view().as_integer());
       run_lent(
         where, by,
         "INSERT INTO " + s.name("notes") + " VALUES (" + id + ", 'sent')");
       if (calls++ == 0) // what it has written goes back with it
         return expected<void>{refuse(errc::conflict, "not yet")};
       run_lent(where, by,
                "UPDATE " + s.name() + " SET name = 'sent' WHERE id = " + id);
       return expected<void>{};
     }});
  std::vector<std::int64_t> ids;
  for (int i = 0; i < 5; ++i)
    ids.push_back(s.add());
  auto& served = s.serve(s.queue({.workers = 2, .poll_interval = 50ms}), ack());
  INBOX_UNTIL(s, s.figures(served).acked == 5);
  CAF_CHECK_EQUAL(s.noted("sent"), 5);
  for (const auto id : ids) {
    const auto row = s.find(id).value();
    CAF_CHECK_EQUAL(row.group.value(), "sent");
    CAF_CHECK(!row.locked_until);
  }
}

CONFORMANCE("C-244", "other ends stay the library's beside a function") {
  notebook s{where};
  s.custom.push_back(
    {event::discard, {}, {}, [&](lent_client& by, const settlement& row) {
       run_lent(where, by,
                "DELETE FROM " + s.name() + " WHERE id = "
                  + std::to_string(*row.id.view().as_integer()));
       run_lent(
         where, by,
         "INSERT INTO " + s.name("notes") + " VALUES (0, '" + row.error + "')");
       return expected<void>{};
     }});
  for (int i = 0; i < 4; ++i)
    s.add();
  s.serve(s.queue({.poll_interval = 50ms}), [](const call& c, context&) {
    return c.id % 2 == 0 ? ack() : c.attempt == 1 ? retry() : drop("no use");
  });
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.noted("no use"), 2);
}

CONFORMANCE("C-307", "a custom insert writes an outbox's records") {
  recorded s{where};
  s.db().run("ALTER TABLE outbox ADD COLUMN origin varchar(100)");
  const auto jobs = s.queue({.poll_interval = 50ms});
  s.custom = {{event::insert,
               {},
               {"INSERT INTO " + s.name("outbox")
                + " (name, payload, meta, origin) VALUES (:group, :payload, "
                  ":headers, :group)"}}};
  const auto box = s.make_outbox();
  payloads ids;
  const auto out = box.wrap(publisher{[&](const outgoing& m) -> expected<void> {
    ids.add(m.headers.at("x-outbox-id"));
    return {};
  }});
  unbox(out({"orders", "direct", {{"tenant", "blue"}}}));
  s.add();
  s.serve(jobs, writes_with_row(where, [&](const lent_sql& sql, context&) {
            const auto id = sql.record(
              box, {"orders", "\\ \xff", {{"tenant", "blue"}}});
            ids.add(id ? id->view().to_display() : id.error().to_string());
            return ack();
          }));
  INBOX_UNTIL(s, s.count() == 0);
  const auto rows = s.db().ask(
    "SELECT id, meta FROM outbox WHERE origin = 'orders' ORDER BY id");
  CAF_REQUIRE_EQUAL(rows.size(), 2u);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    CAF_CHECK_EQUAL(*rows[i][0], ids.all().at(i));
    CAF_CHECK_NOT_EQUAL(rows[i][1]->find("blue"), std::string::npos);
  }
  CAF_CHECK_EQUAL(s.db().count("SELECT count(*) FROM outbox WHERE payload = "
                               + s.db().octets("\\ \xff")),
                  1);
}

CONFORMANCE("C-244", "a custom insert keeps one row of a unique key") {
  stand s{where, {.unique_key = true}};
  const auto key = s.queue().description.find(column_role::unique_key)->name;
  s.custom = {{event::insert,
               {},
               {"INSERT INTO " + s.name() + " (name, payload, " + key
                + ") VALUES (UPPER(:group), :payload, :unique_key)"
                + (s.is_postgres() ? " ON CONFLICT DO NOTHING" : "")}}};
  auto& served = s.make_service();
  served.route("mails", s.queue().description);
  served.serve(s.queue(), s.seen.answering(ack()));
  unbox(served.start());
  outgoing message{"mails", "x"};
  for (const auto* unique : {"a", "b", "a"}) {
    message.unique_key = unique;
    unbox(served.publish(message));
  }
  CAF_CHECK_EQUAL(
    s.db().count("SELECT count(*) FROM jobs WHERE name = 'MAILS'"), 2);
}

CONFORMANCE("C-103", "a wrong custom insert is refused before it runs") {
  notebook s{where};
  check_refused(refusal(s.queue().description.with_custom(
                  {{event::insert, {}, {"SELECT add(:headers)"}}})),
                errc::invalid_description, {"uses :headers", ":payload"});
  s.write(event::insert, {"INSERT INTO nowhere VALUES (:payload)"});
  const auto why = s.refusal_of(s.queue());
  check_refused(why, errc::schema);
  CAF_CHECK_EQUAL(why.statement(), "insert");
}
