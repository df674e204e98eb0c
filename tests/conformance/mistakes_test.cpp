// What a mistake in a table, a handler or a right may not cost: a row.
#define CAF_SUITE conformance_mistakes
#include "inbox/test/conformance.hpp"

#include <sstream>

#include "inbox/json.hpp"

using namespace inbox;
using namespace inbox::test;

namespace {

/// A handler that takes a JSON array of numbers.
handler numbers() {
  return adapt([](const std::vector<int>&) {});
}

/// The lines of the only row's history, without their times where these are
/// of the last minute.
std::vector<std::string> history_of(stand& s, const std::string& table) {
  std::istringstream history{
    s.db().ask("SELECT history FROM " + table).at(0).at(0).value()};
  std::vector<std::string> lines;
  for (std::string line; std::getline(history, line);) {
    const auto end = line.find(' ');
    const auto at = parse_time(line.substr(0, end));
    const bool is_new = at && *at > host_now() - 1min;
    lines.push_back(is_new ? line.substr(end + 1) : line);
  }
  return lines;
}

} // namespace

CONFORMANCE("X-7", "a row that does not decode goes to the dead letters") {
  stand s{where, {.last_error = true}};
  const auto bad = s.add({.payload = "no array"});
  const auto good = s.add({.payload = "[1]"});
  s.serve(s.queue({.max_attempts = 5, .dead_letter = "dead"}), numbers());
  INBOX_UNTIL(s, s.find(bad)->group == "dead");
  INBOX_UNTIL(s, !s.find(good));
  CAF_CHECK(s.find(bad)->last_error->find("not JSON") != std::string::npos);
  CAF_CHECK_EQUAL(s.settlements(), 1);
}

CONFORMANCE("X-7", "without dead letters it waits in the table for its mending") {
  stand s{where};
  const auto bad = s.add({.payload = "no array"});
  const auto& served = s.serve(s.queue({.poll_interval = 50ms}), numbers());
  INBOX_UNTIL(s, s.figures(served).undecodable == 2);
  INBOX_UNTIL(s, s.find(bad)->due > host_now() + 500ms);
  CAF_CHECK_EQUAL(s.settlements(), 0);
  s.db().run("UPDATE jobs SET payload = " + s.db().octets("[1]"));
  INBOX_UNTIL(s, s.count() == 0);
}

CONFORMANCE("X-7", "where the table has no due time it waits in the process") {
  stand s{where, {.retry_after = false, .attempt = false}};
  s.add({.payload = "no array"});
  const auto& served = s.serve(s.queue({.poll_interval = 50ms}), numbers());
  INBOX_UNTIL(s, s.figures(served).undecodable == 1);
  const auto first = host_now();
  s.add({.payload = "[1]"});
  INBOX_UNTIL(s, s.count() == 1);
  INBOX_UNTIL(s, s.figures(served).undecodable == 2);
  CAF_CHECK(host_now() > first + 800ms);
  CAF_CHECK_EQUAL(s.settlements(), 1);
}

CONFORMANCE("X-8", "an interrupted handler costs no attempt") {
  stand s{where};
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms}),
          [](const call&, context&) -> handled {
            return refuse(errc::interrupted, "somebody ended it");
          });
  INBOX_UNTIL(s, s.seen.size() > 3);
  for (const auto& c : s.seen.of(id))
    CAF_CHECK_EQUAL(c.attempt, 1u);
  CAF_CHECK_EQUAL(s.logged("the handler failed"), 0u);
}

CONFORMANCE("E-1", "why a delivery failed is written with its end") {
  door gate;
  stand s{where, {.processed_at = true, .last_error = true}};
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms}),
          [&](const call& c, context& ctx) -> handled {
            if (c.attempt == 1)
              return retry("the mail server is busy");
            if (c.attempt == 2)
              return retry_after(10ms, "still busy\xff");
            gate.wait(ctx);
            return drop("it says no");
          });
  INBOX_UNTIL(s, s.seen.size() == 3);
  CAF_CHECK_EQUAL(s.find(id)->last_error.value(), "still busy?");
  gate.open();
  INBOX_UNTIL(s, s.find(id)->processed_at.has_value());
  CAF_CHECK_EQUAL(s.find(id)->last_error.value(), "it says no");
}

CONFORMANCE("E-1", "so is an exception's text, on the way to the dead letters") {
  stand s{where, {.group = false, .last_error = true}};
  const auto queue = s.queue(
    {.max_attempts = 1, .dead_letter = s.name("jobs_dead")});
  s.create(queue);
  s.add();
  s.serve(queue, adapt([](std::string_view) {
            throw std::runtime_error{"out of stamps"};
          }));
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(
    s.db().count("SELECT count(*) FROM jobs_dead WHERE last_error "
                 "LIKE '%out of stamps%'"),
    1);
}

CONFORMANCE("E-1", "each failure is a line of the row's history") {
  stand s{where, {.processed_at = true, .history = true}};
  const auto id = s.add();
  s.db().run("UPDATE jobs SET history = '" + std::string(7990, '-') + "\n'");
  s.serve(s.queue({.poll_interval = 50ms}), [](const call& c, context&) {
    return c.attempt == 1   ? retry("the mail server is busy")
           : c.attempt == 2 ? retry_after(10ms)
                            : drop("it says no");
  });
  INBOX_UNTIL(s, s.find(id)->processed_at.has_value());
  const auto lines = history_of(s, "jobs");
  CAF_REQUIRE_EQUAL(lines.size(), 4u);
  CAF_CHECK_EQUAL(lines[1], "attempt 1: the mail server is busy");
  CAF_CHECK_EQUAL(lines[2], "attempt 2: no reason given");
  CAF_CHECK_EQUAL(lines[3], "attempt 3: it says no");
  CAF_CHECK_EQUAL(s.db().count("SELECT length(history) FROM jobs"), 8000);
}

CONFORMANCE("E-1", "a reason that its column cannot spell keeps no row") {
  stand s{where, {.processed_at = true, .last_error = true, .history = true}};
  for (const char* column : {"last_error", "history"})
    if (s.is_mariadb())
      s.db().run("ALTER TABLE jobs MODIFY " + std::string{column}
                 + " text CHARACTER SET latin1");
  const auto id = s.add();
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}),
          [](const call&, context&) { return drop("\xe4\xb8\xad!"); });
  INBOX_UNTIL(s, s.find(id)->processed_at.has_value());
  CAF_CHECK_EQUAL(s.find(id)->last_error.value(),
                  s.is_mariadb() ? "?!" : "\xe4\xb8\xad!");
  CAF_CHECK_EQUAL(s.seen.size(), 1u);
}

CONFORMANCE("E-1", "the history goes along to the dead letters") {
  stand s{where, {.group = false, .history = true}};
  const auto queue = s.queue(
    {.max_attempts = 1, .dead_letter = s.name("jobs_dead")});
  s.create(queue);
  s.add();
  s.serve(queue, [](const call&, context&) { return retry("out of stamps"); });
  INBOX_UNTIL(s, s.count() == 0);
  const auto lines = history_of(s, "jobs_dead");
  CAF_REQUIRE_EQUAL(lines.size(), 1u);
  CAF_CHECK_EQUAL(lines[0], "attempt 1: out of stamps");
}

CONFORMANCE("E-2", "a handler past its time-out is told of once") {
  door gate;
  stand s{where};
  const auto slow = s.add();
  const auto& served = s.serve(s.queue({.timeout = 200ms}),
                               [&](const call&, context&) {
                                 gate.wait(); // deaf to everything
                                 return ack();
                               });
  INBOX_UNTIL(s, s.figures(served).overdue == 1);
  INBOX_UNTIL(s, s.logged("the queue is stalled", log_level::error) == 1);
  CAF_CHECK_EQUAL(s.logged("it was asked to stop, and occupies its worker "
                           "until it does queue=emails id="
                             + std::to_string(slow),
                           log_level::warning),
                  1u);
  gate.open();
  // The row's end is written before anybody hears of it.
  INBOX_UNTIL(s, s.count() == 0 && s.figures(served).overdue == 0
                   && s.logged("the queue is running again") == 1);
}

CONFORMANCE("X-9", "a dead-letter table that refuses a row runs no handler") {
  stand s{where, {.group = false}};
  const auto queue = s.queue({.poll_interval = 50ms,
                              .lease = 1s,
                              .max_attempts = 2,
                              .dead_letter = s.name("jobs_dead")});
  s.create(queue);
  const auto id = s.add();
  s.add();
  s.keep_from_ending(id); // nor from moving
  s.serve(queue, retry());
  INBOX_UNTIL(s, s.logged("event=dead_letter") >= 3);
  CAF_CHECK_EQUAL(s.seen.of(id).size(), 2u);
  CAF_CHECK(s.logged("the dead-letter table " + s.name("jobs_dead")
                       + " rejects the job",
                     log_level::error)
            == 1);
  CAF_CHECK_EQUAL(s.count(), 1);
  s.let_end();
  INBOX_UNTIL(s, s.count() == 0);
  CAF_CHECK_EQUAL(s.count("jobs_dead"), 2);
  CAF_CHECK_EQUAL(s.seen.size(), 4u);
}

CONFORMANCE("X-7", "a row that is mended after a refused end runs again") {
  stand s{where};
  const auto id = s.add({.payload = "wrong"});
  s.keep_from_ending(id);
  s.serve(s.queue({.poll_interval = 50ms, .lease = 1s}), ack());
  INBOX_UNTIL(s, s.logged("event=ack") >= 1);
  s.db().run("UPDATE jobs SET payload = " + s.db().octets("mended"));
  INBOX_UNTIL(s, s.seen.size() == 2);
  CAF_CHECK_EQUAL(s.seen.all()[1].payload, "mended");
  s.let_end();
  INBOX_UNTIL(s, s.count() == 0);
}
