#pragma once

#include <algorithm>
#include <span>

#include "inbox/transport/sink.hpp"

namespace inbox::actors {

/// Decides how much all workers of a relay have in flight to one destination,
/// in messages and in bytes. A request that times out is usually processed all
/// the same, so the window follows the time that answers take, and shrinks
/// before they are late. No I/O; not thread-safe.
class send_window {
public:
  struct amount {
    double messages = 0;
    double bytes = 0;
  };

  /// Messages that are in flight together.
  struct part {
    std::size_t count = 0; ///< zero if the window is full
    double bytes = 0;
    amount load{}; ///< all that was in flight when they left, with them
  };

  /// @param timeout of the sink; with zero the window has no limit.
  explicit send_window(duration timeout) : timeout_{timeout} {}

  /// The first of these messages that fit. One always fits an empty window.
  part fit(std::span<const outgoing> batch) const {
    part taken{.load = in_flight_};
    for (const auto& message : batch) {
      const auto bytes = static_cast<double>(message.payload.size());
      if (timeout_ > duration::zero() && taken.load.messages > 0
          && (taken.load.messages + 1 > limit_.messages
              || taken.load.bytes + bytes > limit_.bytes))
        break;
      ++taken.count;
      taken.bytes += bytes;
      taken.load = {.messages = taken.load.messages + 1,
                    .bytes = taken.load.bytes + bytes};
    }
    return taken;
  }

  void on_sent(const part& sent) { in_flight_ = sent.load; }

  void on_answered(const part& sent, std::span<const send_result> results,
                   duration elapsed) {
    in_flight_.messages -= static_cast<double>(sent.count);
    in_flight_.bytes -= sent.bytes;
    const auto has = [results](send_status status) {
      return std::ranges::count(results, status, &send_result::status) > 0;
    };
    const bool is_answered = !has(send_status::unknown)
                             && !has(send_status::unavailable);
    if (is_answered && has(send_status::confirmed)
        && (sent.load.messages == 1 || elapsed < quickest_))
      quickest_ = elapsed;
    // The time that even a lone message takes is no sign of overload.
    const auto base = quickest_ < timeout_ ? quickest_ : duration::zero();
    const auto third = (timeout_ - base) / 3;
    const auto factor = std::min(
      4.0, static_cast<double>((base + third).count())
             / static_cast<double>(std::max(elapsed, duration{1}).count()));
    const auto adjust = [&](double& limit, double load) {
      if (elapsed > base + (2 * third))
        limit = std::min(limit, load * factor / (is_answered ? 1 : 2));
      else if (is_answered)
        limit = std::max(limit, load * factor);
    };
    adjust(limit_.messages, sent.load.messages);
    adjust(limit_.bytes, sent.load.bytes);
    // Otherwise a lone message could never show that a second one fits.
    // If it does not, it is sent twice, so such tries must be rare.
    next_try_in_ = has(send_status::unknown) ? 16
                                             : std::max(next_try_in_ - 1, 0);
    if (is_answered && next_try_in_ == 0 && factor > 1
        && sent.load.messages + 1 > limit_.messages) {
      limit_.messages = sent.load.messages + 1;
      limit_.bytes = std::max(limit_.bytes,
                              sent.load.bytes * (1 + (1 / sent.load.messages)));
    }
  }

private:
  duration timeout_;
  duration quickest_ = duration::max();
  amount limit_{.messages = 2, .bytes = 1 << 20};
  amount in_flight_;
  int next_try_in_ = 0; ///< answers
};

} // namespace inbox::actors
