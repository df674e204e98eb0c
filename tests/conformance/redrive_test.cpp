#define CAF_SUITE conformance_redrive
#include "inbox/test/conformance.hpp"

#include "inbox/checks/redrive.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A queue that finds nothing by its poll, so that a redrive has to wake it.
subscription quiet(const stand& s, const std::string& dead) {
  return s.queue({.poll_interval = 1h, .max_attempts = 3, .dead_letter = dead});
}

/// Serves it, and has looked once.
service& serve(stand& s, subscription queue) {
  auto& served = s.serve(std::move(queue), ack());
  INBOX_UNTIL(s, s.figures(served).empty_claims >= 1);
  return served;
}

} // namespace

CONFORMANCE("C-040", "dead letters of a group come back as fresh rows") {
  stand s{where};
  const job dead{.group = "dead", .attempt = 7, .due_in = 1h};
  const auto first = s.add(dead);
  for (int i = 0; i < 450; ++i) // more than go at once
    s.add(dead);
  s.add({.group = "others"});
  auto& served = serve(s, quiet(s, "dead"));
  CAF_CHECK_EQUAL(unbox(served.redrive("emails", {.ids = {first, -1}})), 1u);
  INBOX_UNTIL(s, s.settlements() == 1);
  CAF_CHECK_EQUAL(unbox(served.redrive("emails", {.to = "others"})), 450u);
  CAF_CHECK_EQUAL(unbox(served.redrive("emails")), 0u);
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
  CAF_CHECK(s.seen.all().at(0).id == first && s.seen.all().at(0).attempt == 1);
  CAF_CHECK_EQUAL(
    s.db().count(
      "SELECT count(*) FROM jobs WHERE name = 'others' AND attempt = 1"),
    451);
}

CONFORMANCE("C-040", "a dead letter that somebody holds stays where it is") {
  stand s{where};
  s.add({.group = "dead", .leased_for = 1h});
  auto& served = serve(s, quiet(s, "dead"));
  CAF_CHECK_EQUAL(unbox(served.redrive("emails")), 0u);
  CAF_CHECK_EQUAL(s.rows().at(0).group.value(), "dead");
}

CONFORMANCE("C-041", "dead letters of a table come back but for those refused") {
  stand s{where, {.group = false}};
  const auto queue = quiet(s, s.name("jobs_dead"));
  s.create(queue);
  for (const char* id : {"1", "2", "3", "4", "5"})
    s.db().run("INSERT INTO jobs_dead (id, payload, attempt) VALUES ("
               + std::string{id} + ", " + s.db().octets("dead") + ", 7)");
  s.add({.payload = "alive", .id = 3, .due_in = 1h});
  auto& served = serve(s, queue);
  CAF_CHECK_EQUAL(unbox(served.redrive("emails")), 4u);
  CAF_CHECK_EQUAL(s.logged("dead letters stay", log_level::warning), 1u);
  INBOX_UNTIL(s, s.settlements() == 4);
  for (const auto& c : s.seen.all())
    CAF_CHECK(c.payload == "dead" && c.attempt == 1 && c.id != 3);
  CAF_CHECK_EQUAL(s.db().count("SELECT id FROM jobs_dead"), 3);
  CAF_CHECK(s.find(3).has_value());
}

CONFORMANCE("C-041", "a queue without dead letters has none to bring back") {
  stand s{where};
  auto& served = serve(s, s.queue({.poll_interval = 1h}));
  check_refused(refusal(served.redrive("emails")), errc::declaration,
                {"dead_letter"});
}

CONFORMANCE("C-040", "dead letters that two queues share come back when they are meant") {
  stand s{where};
  const auto first = s.add({.group = "dead"});
  s.add({.group = "dead"});
  auto& both = s.make_service();
  both.serve(quiet(s, "dead"), s.seen.answering(ack()));
  both.serve(s.queue({.max_attempts = 3, .dead_letter = "dead"}, "others"),
             s.seen.answering(ack()));
  unbox(both.start());
  check_refused(refusal(both.redrive("emails")), errc::declaration,
                {"the dead letters of others", "with_others"});
  CAF_CHECK_EQUAL(unbox(both.redrive("emails", {.ids = {first}})), 1u);
  CAF_CHECK_EQUAL(unbox(both.redrive("emails", {.with_others = true})), 1u);
}
