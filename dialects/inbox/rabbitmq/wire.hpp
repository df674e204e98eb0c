#pragma once

#include <algorithm>
#include <stop_token>
#include <string_view>

#include <sys/time.h>

#include "inbox/rabbitmq/client_library.hpp"
#include "inbox/values/time.hpp"

namespace inbox::rabbitmq {

/// Each connection uses one channel.
inline constexpr amqp_channel_t the_channel = 1;

/// rabbitmq-c takes non-const pointers, and does not write through them.
inline amqp_bytes_t bytes_of(std::string_view text) {
  return {.len = text.size(), .bytes = const_cast<char*>(text.data())};
}

inline std::string_view text_of(amqp_bytes_t bytes) {
  return {static_cast<const char*>(bytes.bytes), bytes.len};
}

inline timeval to_timeval(duration span) {
  const auto micros = std::max<duration::rep>(span.count(), 0);
  return {.tv_sec = micros / 1'000'000, .tv_usec = micros % 1'000'000};
}

/// The fields of the method in a frame, or null if it holds something else.
template <class Method>
const Method* method_in(const amqp_frame_t& frame, amqp_method_number_t id) {
  return frame.frame_type == AMQP_FRAME_METHOD && frame.payload.method.id == id
           ? static_cast<const Method*>(frame.payload.method.decoded)
           : nullptr;
}

/// The properties in a frame, or null if it is no content header.
inline const amqp_basic_properties_t* properties_in(const amqp_frame_t& frame) {
  return frame.frame_type == AMQP_FRAME_HEADER
           ? static_cast<const amqp_basic_properties_t*>(
             frame.payload.properties.decoded)
           : nullptr;
}

/// When a call must give up.
struct time_limit {
  instant deadline;
  std::stop_token stop{};

  static time_limit after(duration span, const std::stop_token& stop = {}) {
    return {.deadline = instant::clock::now() + std::min(span, max_delay),
            .stop = stop};
  }

  duration left() const {
    return std::max(
      std::chrono::ceil<duration>(deadline - instant::clock::now()), 0us);
  }

  /// How long to block before checking for a stop again.
  duration slice() const { return std::min<duration>(left(), 100ms); }

  bool is_over() const { return stop.stop_requested() || left() == 0s; }
};

} // namespace inbox::rabbitmq
