#define CAF_SUITE supervisor
#include "inbox/test/fakes.hpp"

#include "supervisor_fixture.hpp"

using namespace inbox;
using namespace inbox::actors;

using fixture = test::supervisor_fixture;

CAF_TEST_FIXTURE_SCOPE(supervisor_tests, fixture)

CAF_TEST(credit is given for as many rows as there are workers at first) {
  start(form::lease, [](auto& s) { s.workers = 4; });
  CAF_CHECK_EQUAL(credit_given(), 4u);
  arrive_fresh(1, 4);
  CAF_CHECK_EQUAL(calls().size(), 4u);
  CAF_CHECK_EQUAL(credit_given(), 4u);
  answer(ack());
  CAF_CHECK_EQUAL(credit_given(), 5u);
}

CAF_TEST(rows are held before any of them can end) {
  start();
  arrive_fresh(1, 1);
  CAF_REQUIRE_EQUAL(holds.size(), 1u);
  CAF_CHECK_EQUAL(holds[0].rows.size(), 1u);
  CAF_CHECK(holds[0].rows[0].held.has_value());
}

CAF_TEST(C-120 ack and drop each finish their row once) {
  start(form::lease, [](auto& s) { s.workers = 2; });
  arrive_fresh(1, 2);
  answer(ack());
  answer(drop());
  CAF_CHECK(write().what == event::ack);
  CAF_CHECK(write().what == event::discard);
  CAF_CHECK(ends.empty());
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::acked>(), 1u);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::dropped>(), 1u);
}

CAF_TEST(C-121 a retry is claimed again without waiting for the poll) {
  start();
  arrive_fresh(1, 1);
  answer(retry());
  CAF_CHECK_EQUAL(wakes, 0);
  CAF_CHECK(write().what == event::retry);
  CAF_CHECK_EQUAL(wakes, 1);
}

CAF_TEST(C-122 B07 a delayed row wakes the claimer when it is due) {
  start();
  arrive_fresh(1, 1);
  answer(snooze(300ms));
  const auto end = write();
  CAF_CHECK(end.what == event::snooze);
  CAF_CHECK(end.delay == 300ms);
  advance(299ms);
  CAF_CHECK_EQUAL(wakes, 0);
  advance(30ms);
  CAF_CHECK_EQUAL(wakes, 1);
}

CAF_TEST(delayed retries share their timers) {
  start(form::lease, [](auto& s) {
    s.workers = 1;
    s.poll_interval = 2h;
  });
  for (std::int64_t id = 1; id <= 500; ++id) {
    arrive_fresh(id, id);
    answer(retry_after(1h));
    write();
  }
  CAF_MESSAGE("timers armed: " << timers());
  CAF_CHECK(timers() <= 5);
  advance(1h + 30ms);
  CAF_CHECK(wakes >= 1 && wakes <= 3);
}

CAF_TEST(C-124 the attempt is the one from before the claim) {
  start();
  arrive({{.id = 1, .attempt = 1}});
  CAF_CHECK(calls()[0].row->attempt() == 1u);
  CAF_CHECK(holds[0].rows[0].held->attempt == 2);
}

CAF_TEST(C-126 the cap moves the row at the last failing delivery) {
  start(form::lease, cap_at_three);
  arrive({{.id = 1, .attempt = 2}});
  answer(retry());
  CAF_CHECK(write().what == event::retry);
  arrive({{.id = 1, .attempt = 3}});
  answer(retry_after(1s));
  CAF_CHECK(write().what == event::dead_letter);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::dead_lettered>(), 1u);
  CAF_CHECK_EQUAL(log.count("last attempt"), 1u);
}

CAF_TEST(B74 a row past its cap is moved without its handler) {
  start(form::lease, cap_at_three);
  arrive({{.id = 1, .attempt = 4}});
  CAF_CHECK(calls().empty());
  CAF_CHECK(write().what == event::dead_letter);
}

CAF_TEST(C-133 an id in work is not started a second time) {
  start(form::lease, [](auto& s) { s.workers = 3; });
  arrive_fresh(1, 1);
  arrive_fresh(1, 2);
  CAF_REQUIRE_EQUAL(calls().size(), 2u);
  CAF_CHECK_EQUAL(id_of(1), 2);
  answer(ack());
  CAF_CHECK_EQUAL(calls().size(), 1u);
  write(settled::how::lost);
  CAF_REQUIRE_EQUAL(calls().size(), 2u);
  CAF_CHECK_EQUAL(id_of(1), 1);
}

CAF_TEST(a handler past its time is asked to end) {
  start(form::lease, [](auto& s) { s.timeout = 5s; });
  arrive_fresh(1, 1);
  advance(4900ms);
  CAF_CHECK(why(0) == stop_reason::none);
  advance(1s);
  CAF_CHECK(why(0) == stop_reason::timed_out);
  answer(ack());
  CAF_CHECK(write().what == event::ack);
  advance(2s);
  CAF_CHECK_EQUAL(timers(), 0u);
}

CAF_TEST(B19 the handler of a lost lease is told and nobody else is) {
  start(form::lease, [](auto& s) { s.workers = 2; });
  arrive_fresh(1, 2);
  send(work, leases_lost{{calls()[1].row->number()}});
  CAF_CHECK(why(0) == stop_reason::none);
  CAF_CHECK(why(1) == stop_reason::lease_lost);
}

CAF_TEST(a row whose lease is lost before its call began never runs) {
  start();
  workers->free = 2;
  arrive_fresh(1, 2);
  CAF_REQUIRE_EQUAL(calls().size(), 2u);
  calls()[1].unbegun = true;
  send(work, leases_lost{{calls()[1].row->number()}});
  CAF_CHECK_EQUAL(calls().size(), 1u);
  CAF_REQUIRE_EQUAL(ends.size(), 1u);
  CAF_CHECK(write(settled::how::lost).what == event::release);
  answer(ack());
  CAF_CHECK(write().id == value{1});
}

CAF_TEST(rows beyond the prefetch go back when the handlers became slow) {
  start(form::lease, [](auto& s) { s.prefetch = 3; });
  arrive_fresh(1, 5);
  advance(99ms);
  CAF_CHECK(ends.empty());
  advance(1ms);
  CAF_REQUIRE_EQUAL(ends.size(), 2u);
  for (const std::int64_t id : {5, 4}) { // the newest first
    const auto end = write();
    CAF_CHECK(end.what == event::release);
    CAF_CHECK(end.id == value{id});
  }
}

CAF_TEST(C-132 a row whose settlement failed is set aside for a second) {
  start();
  arrive_fresh(1, 1);
  answer(ack());
  write(settled::how::failed, failure{errc::full, "no room on the disk"});
  arrive({{.id = 1, .attempt = 2}});
  advance(900ms);
  CAF_CHECK(calls().empty());
  advance(110ms);
  CAF_CHECK_EQUAL(calls().size(), 1u);
}

CAF_TEST(a row whose end the database refuses does not run again) {
  start();
  arrive_fresh(1, 1);
  answer(ack());
  const failure no_right{errc::statement, "no right to delete"};
  write(settled::how::failed, no_right);
  for (const auto next : {event::retry_after, event::ack}) {
    arrive({{.id = 1, .attempt = 2}});
    advance(1010ms);
    CAF_CHECK(calls().empty());
    CAF_REQUIRE_EQUAL(ends.size(), 1u);
    CAF_CHECK(ends[0].what == next);
    if (next == event::retry_after)
      write();
  }
  write();
  arrive({{.id = 1, .attempt = 3}});
  CAF_CHECK_EQUAL(calls().size(), 1u);
}

CAF_TEST(what is set aside holds up no drain) {
  start();
  arrive_fresh(1, 1);
  answer(ack());
  write(settled::how::failed, failure{errc::full, "no room on the disk"});
  send(work, drain_work{});
  CAF_CHECK_EQUAL(ended.size(), 1u);
}

CAF_TEST(handlers past their time-out are told of once each) {
  start(form::lease, [](auto& s) {
    s.workers = 2;
    s.timeout = 1s;
  });
  arrive_fresh(1, 1);
  advance(500ms);
  arrive_fresh(2, 2);
  advance(600ms);
  CAF_CHECK(why(0) == stop_reason::timed_out);
  CAF_CHECK(why(1) == stop_reason::none);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::overdue>(), 1u);
  CAF_CHECK_EQUAL(log.count("is stalled"), 0u);
  advance(5s);
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::overdue>(), 2u);
  CAF_CHECK_EQUAL(log.count("exceeded its timeout of 1 second"), 2u);
  CAF_CHECK_EQUAL(log.count("is stalled"), 1u);
  answer(ack());
  CAF_CHECK_EQUAL(counters->get<&queue_snapshot::overdue>(), 1u);
  CAF_CHECK_EQUAL(log.count("the queue is running again"), 1u);
}

CAF_TEST(a row set aside leaves its credit to the rows behind it) {
  credits.clear();
  start();
  arrive_fresh(1, 1);
  answer(ack());
  write(settled::how::failed, failure{errc::constraint, "referred to"});
  CAF_CHECK_EQUAL(credit_given(), 2u);
  // The same row comes first again: its claim keeps it out of the next one.
  arrive({{.id = 1, .attempt = 2}});
  CAF_CHECK_EQUAL(credit_given(), 3u);
  arrive_fresh(2, 2);
  CAF_REQUIRE_EQUAL(calls().size(), 1u);
  CAF_CHECK_EQUAL(id_of(0), 2);
}

CAF_TEST(B27 a crash suspect runs alone and its neighbours go back) {
  start(form::lease, [](auto& s) { s.workers = 4; });
  arrive({{.id = 1, .attempt = 4}, {.id = 2}, {.id = 3}});
  send(work, repaid{});
  CAF_CHECK(calls().empty());
  CAF_REQUIRE_EQUAL(ends.size(), 2u);
  CAF_CHECK(write().what == event::release);
  CAF_CHECK(write().what == event::release);
  CAF_REQUIRE_EQUAL(calls().size(), 1u);
  CAF_CHECK_EQUAL(id_of(0), 1);
  const auto before = credit_given();
  advance(200ms);
  CAF_CHECK_EQUAL(credit_given(), before);
  advance(60ms);
  CAF_CHECK(credit_given() > before);
}

CAF_TEST(B27 a suspect waits until no claim can bring a neighbour) {
  start(form::lease, [](auto& s) { s.workers = 4; });
  arrive({{.id = 1, .attempt = 4}});
  arrive_fresh(2, 2); // of a claim that was under way
  CAF_CHECK(write().what == event::release);
  CAF_CHECK_EQUAL(recalls, 1);
  CAF_CHECK(calls().empty());
  send(work, repaid{});
  CAF_CHECK_EQUAL(credit_given(), 4u);
  answer(ack());
  write();
  CAF_CHECK_EQUAL(credit_given(), 5u); // The next job may be a suspect too.
}

CAF_TEST(a row this process retried or failed to settle is no suspect) {
  start(form::lease, [](auto& s) { s.workers = 4; });
  arrive_fresh(1, 2);
  answer(retry());
  write();
  answer(ack());
  write(settled::how::failed, failure{errc::full, "no room on the disk"});
  advance(1100ms);
  arrive({{.id = 1, .attempt = 2}, {.id = 2, .attempt = 2}});
  CAF_CHECK_EQUAL(calls().size(), 2u);
}

CAF_TEST_FIXTURE_SCOPE_END()
