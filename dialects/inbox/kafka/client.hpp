#pragma once

#include <optional>
#include <span>
#include <stop_token>
#include <string>

#include "inbox/kafka/configuration.hpp"
#include "inbox/values/time.hpp"

namespace inbox::kafka {

/// Milliseconds until the deadline, rounded up, and at most `most`.
int milliseconds_until(instant deadline, duration most);

/// Milliseconds until the deadline, and at most 100, so that a caller notices a
/// stop soon.
int poll_slice(instant deadline);

/// An error of librdkafka as `login_refused`, `no_route` or `connect`.
failure failure_of(rd_kafka_resp_err_t code, std::string_view text);

/// Success, or the code as a failure with librdkafka's text.
expected<void> outcome_of(rd_kafka_resp_err_t code);

/// A producer or consumer of librdkafka, and the errors that it has reported.
/// One thread uses it at a time. Callbacks point to it, so it does not move.
class client {
public:
  client() = default;
  client(const client&) = delete;
  client& operator=(const client&) = delete;
  virtual ~client() = default;

  expected<void> open(rd_kafka_type_t type, conf_ptr conf);

  /// Waits until a broker has replied; with a topic, until it has reported
  /// that.
  /// @pre a consumer's events are not redirected yet.
  expected<void> await_metadata(const std::string* topic, instant deadline,
                                const std::stop_token& stop = {});

  /// Call it after each poll.
  /// @returns an error if no broker can be reached, or the client has failed
  ///          for good.
  expected<void> check_health(instant deadline);

  /// The text of the last connection error; may be empty.
  const std::string& last_error() const noexcept { return last_error_; }

  rd_kafka_t* handle() const noexcept { return handle_.get(); }

  /// Connects, logs in, and checks that the topics exist. It creates none.
  static expected<void> check(const configuration& cluster,
                              std::span<const std::string> topics,
                              duration timeout);

private:
  static void on_error(rd_kafka_t*, int code, const char* text, void* self);
  static void destroy(rd_kafka_t* handle);

  failure unreachable() const;

  std::string last_error_;
  bool all_brokers_down_ = false;
  bool login_refused_ = false;
  owned<rd_kafka_t, &client::destroy> handle_;
};

} // namespace inbox::kafka
