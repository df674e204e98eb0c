// Examples of workflows that are cancelled, race signals, change and reply.

#include <atomic>

#include "examples.hpp"
#include "inbox/durable.hpp"
#include "inbox/workflow.hpp"

namespace workflow_examples {
namespace {

using namespace std::chrono_literals;

const inbox::job_queue<std::string> bookings{"bookings"};
std::atomic<int> reserved_rooms = 0;

void reserve(const std::string&) { ++reserved_rooms; }
void release(const std::string&) { --reserved_rooms; }

// [cancel]
inbox::workflow<> book(std::string room, inbox::steps& s) {
  co_await s.handle_cancel();
  co_await s.step("reserve", [&] { reserve(room); });
  bool is_cancelled = false;
  try {
    co_await s.signal("checked in");
  } catch (const inbox::workflow_cancelled&) {
    is_cancelled = true; // C++ allows no co_await in a catch block
  }
  if (is_cancelled)
    co_await s.step("release", [&] { release(room); });
}
// [cancel]

void a_cancel_releases_the_room() {
  fixture test;
  test.service->serve(bookings, book);
  test.service.start();
  const auto id = inbox::or_exit(bookings.enqueue(*test.service, "room-12"));
  test.service.run_until_idle();
  check(reserved_rooms == 1, "the room is reserved");
  const auto queue = inbox::or_exit(bookings.to_subscription());
  inbox::or_exit(test.admin.cancel(queue, {id}));
  test.service.advance(1s);
  check(reserved_rooms == 0, "the room is released");
  check(inbox::or_exit(test.admin.result(queue, id)).state == inbox::result_state::cancelled,
        "the booking ends as cancelled");
}

// [any]
inbox::workflow<std::string> review(std::string title, inbox::steps& s) {
  const auto verdict = co_await s.any("verdict", 48h, "approved", "rejected");
  co_return title + " was " + (verdict ? verdict->name : "not reviewed");
}
// [any]

void the_first_signal_decides() {
  const inbox::job_queue<std::string> reviews{"reviews"};
  fixture test;
  test.service->serve(reviews, review);
  test.service.start();
  const auto id = inbox::or_exit(reviews.enqueue(*test.service, "Hamlet"));
  test.service.run_until_idle();
  test.service.signal("reviews", id, "rejected");
  check(test.result(reviews, id) == "Hamlet was rejected", "the signal's name is the verdict");
}

std::atomic<int> audits = 0;

void audit(const std::string&) { ++audits; }

inbox::workflow<> ship_without_audit(std::string, inbox::steps& s) {
  co_await s.signal("delivered");
}

// [changed]
inbox::workflow<> ship(std::string order, inbox::steps& s) {
  const bool needs_audit = co_await s.changed("audit");
  if (needs_audit) // false for orders that were already waiting below
    co_await s.step("audit", [&] { audit(order); });
  co_await s.signal("delivered");
}
// [changed]

void only_new_workflows_take_the_new_path() {
  const inbox::job_queue<std::string> shipments{"shipments"};
  fixture test;
  test.service->serve(shipments, ship_without_audit);
  test.service.start();
  const auto old_id = inbox::or_exit(shipments.enqueue(*test.service, "order-17"));
  test.service.run_until_idle();
  test.service.stop();

  inbox::testing::test_service upgraded{test.database.pool()};
  upgraded->serve(shipments, ship);
  upgraded.start();
  upgraded.signal("shipments", old_id, "delivered");
  check(audits == 0 && !upgraded.calls("shipments").empty(), "the old order skips the audit");
  inbox::or_exit(shipments.enqueue(*upgraded, "order-18"));
  upgraded.run_until_idle();
  check(audits == 1, "a new order is audited");
}

// [reply]
const inbox::job_queue<int> counters{"counters"};

inbox::workflow<> count(int total, inbox::steps& s) {
  const auto request = co_await s.receive<inbox::request<int>>("next", "add");
  total += request.value;
  s.reply(request, total);
  co_await s.restart(total); // commits the reply with the new total
}
// [reply]

void a_workflow_replies() {
  fixture test;
  auto& service = test.service;
  service->serve(counters, count);
  service.start();
  // [ask]
  const inbox::expected<int> total = inbox::ask<int>(
    service, counters, inbox::by_key{"visits"}, "add", 5, 1min, {.start = 100});
  // [ask]
  check(total == 105, "the reply is the new total");
}

} // namespace

void run() {
  a_cancel_releases_the_room();
  the_first_signal_decides();
  only_new_workflows_take_the_new_path();
  a_workflow_replies();
}

} // namespace workflow_examples
