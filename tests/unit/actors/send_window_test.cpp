#define CAF_SUITE send_window
#include "inbox/test/unit.hpp"

#include "inbox/actors/outbox/send_window.hpp"

using namespace inbox;
using inbox::actors::send_window;

namespace {

constexpr duration sink_timeout = 15s;

/// A destination that works off all it was sent, one message after another.
struct serial_destination {
  /// Sends what fits, and returns how many messages that was.
  std::size_t round(duration each, duration latency = {}) {
    const auto part = window.fit(backlog);
    window.on_sent(part);
    const auto needed = latency + each * static_cast<int>(part.count);
    late += needed > sink_timeout ? part.count : 0;
    const std::array results{send_result{.status = needed > sink_timeout
                                                     ? send_status::unknown
                                                     : send_status::confirmed}};
    window.on_answered(part, results, std::min(needed, sink_timeout));
    return part.count;
  }

  std::size_t settle(duration each, duration latency = {}) {
    for (int n = 0; n < 20; ++n)
      round(each, latency);
    return round(each, latency);
  }

  send_window window{sink_timeout};
  std::vector<outgoing> backlog = std::vector<outgoing>(400);
  std::size_t late = 0;
};

} // namespace

CAF_TEST(a slow destination answers every message in time) {
  for (const duration each : {100ms, 300ms, 1000ms, 3000ms, 5000ms}) {
    serial_destination slow;
    CAF_CHECK(each * static_cast<int>(slow.settle(each)) >= 3s);
    CAF_CHECK_EQUAL(slow.late, 0U);
  }
}

CAF_TEST(a destination with time for one message is rarely sent two) {
  serial_destination slowest;
  std::size_t sent = 0;
  while (sent < 200)
    sent += slowest.round(9s);
  CAF_CHECK_LESS(slowest.late, 30U);
}

CAF_TEST(the window follows a destination that slows down and recovers) {
  serial_destination changing;
  CAF_CHECK_EQUAL(changing.settle(1ms), 400U);
  CAF_CHECK_LESS(changing.settle(1s), 15U);
  CAF_CHECK_LESS(changing.late, 500U);
  CAF_CHECK_EQUAL(changing.settle(1ms), 400U);
}

CAF_TEST(latency alone does not keep the window at one message) {
  serial_destination distant;
  CAF_CHECK_GREATER(distant.settle(1ms, 8s), 100U);
}

CAF_TEST(bytes count and one message always fits) {
  const std::vector<outgoing> large(
    3, {.name = "a", .payload = std::string(2 << 20, 'x')});
  send_window window{sink_timeout};
  const auto first = window.fit(large);
  CAF_CHECK_EQUAL(first.count, 1U);
  window.on_sent(first);
  CAF_CHECK_EQUAL(window.fit(large).count, 0U);
  CAF_CHECK_EQUAL(send_window{0s}.fit(large).count, 3U);
}
