// When notifications and optional connections give way to the work.
#define CAF_SUITE giving_way
#include "inbox/test/unit.hpp"

#include "inbox/store/notify/notify_backlog.hpp"
#include "inbox/store/notify/server_room.hpp"

using namespace inbox;
using inbox::store::notify_backlog;
using inbox::store::server_room;

namespace {

using groups = notify_backlog::groups;
constexpr instant start{1h};

} // namespace

CAF_TEST(B42 jobs within the interval share one notification) {
  notify_backlog backlog{100ms};
  CAF_CHECK(backlog.try_direct(start));
  CAF_CHECK(!backlog.try_direct(start + 30ms));
  CAF_CHECK(backlog.add({"a"}, start + 30ms) == duration{70ms});
  CAF_CHECK(!backlog.add({"b", "a"}, start + 40ms));
  CAF_CHECK(backlog.take(start + 100ms) == (groups{"a", "b"}));
  CAF_CHECK(!backlog.finish(start + 101ms));
  CAF_CHECK(!backlog.try_direct(start + 120ms));
  CAF_CHECK(backlog.try_direct(start + 200ms));
}

CAF_TEST(one notification waits for the lock and the next one rests as long) {
  notify_backlog backlog{0ms};
  CAF_CHECK(backlog.try_direct(start) && backlog.try_direct(start));
  CAF_CHECK(backlog.add({"a"}, start) == duration{});
  CAF_CHECK(backlog.take(start) == groups{"a"});
  CAF_CHECK(!backlog.try_direct(start + 10ms));
  CAF_CHECK(!backlog.add({"b"}, start + 10ms));
  CAF_CHECK(backlog.finish(start + 80ms) == duration{80ms});
  CAF_CHECK(backlog.take(start + 160ms) == groups{"b"});
}

CAF_TEST(notifications have a rate and pause after an error) {
  server_room room;
  auto now = start;
  int sent = 0;
  for (const auto end = now + 1s; now < end; now += 100us)
    sent += room.take_notification("jobs", now) ? 1 : 0;
  CAF_CHECK_EQUAL(sent, 99 + 8); // and a burst
  room.on_notify_failure("jobs", errc::busy, now);
  CAF_CHECK(!room.take_notification("jobs", now + 900ms));
  CAF_CHECK(room.take_notification("jobs", now + 1s));
  room.on_notify_failure("jobs", errc::statement, now);
  CAF_CHECK(!room.take_notification("jobs", now + 9min));
  CAF_CHECK(room.take_notification("jobs", now + 10min));
}

CAF_TEST(a shortage lasts until a connection opens or no pool is refused) {
  auto& full = server_room::of("full");
  full.on_refused({errc::connect, "too many"}, start);
  CAF_CHECK(!full.check_connections(start + 10s));
  CAF_CHECK(server_room::of("other").check_connections(start).has_value());
  CAF_CHECK(
    full.check_connections(start + server_room::shortage_lifetime).has_value());
  full.on_opened();
  CAF_CHECK(full.check_connections(start).has_value());
}
