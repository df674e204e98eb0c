#pragma once

#include <deque>
#include <mutex>
#include <thread>
#include <utility>

#include "inbox/rabbitmq/connection.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox::rabbitmq {

/// A subscription to a queue. One thread uses it, and discards it after any
/// error.
///
/// A quorum queue counts a lost connection against every unacknowledged
/// message. So a subscription takes one message at a time until it has
/// acknowledged one that is new: a message that ingest cannot store costs those
/// behind it none of their deliveries.
class consumer {
public:
  expected<void> open(const address& broker, const std::string& queue,
                      std::size_t batch_size, const time_limit& limit);

  expected<std::vector<outgoing>> receive(std::size_t most,
                                          const time_limit& limit);
  expected<void> acknowledge(const time_limit& limit);

  /// Fails if the broker has closed the channel.
  expected<void> ping(const time_limit& limit);

private:
  struct arrival {
    outgoing message;
    std::uint64_t tag;
  };

  expected<bool> read_frame(const time_limit& limit);
  expected<void> round_trip(const time_limit& limit);
  expected<void> send(amqp_method_number_t method, void* fields);
  expected<void> subscribe(const time_limit& limit);
  expected<void> widen(const time_limit& limit);
  expected<void> set_prefetch(const time_limit& limit);
  bool completes_message(const amqp_frame_t& frame);
  void send_heartbeats(const std::stop_token& stop, duration interval);

  std::mutex mutex_; ///< guards `connection_` against `heartbeats_`
  connection connection_;
  std::string queue_;
  std::string tag_; ///< of the subscription
  std::uint16_t prefetch_ = 1;
  std::uint16_t batch_size_ = 1;
  int awaited_replies_ = 0;
  std::deque<arrival> arrived_; ///< and not returned yet
  std::size_t arrived_bytes_ = 0;
  outgoing arriving_;
  std::uint64_t arriving_size_ = 0;
  std::uint64_t arriving_tag_ = 0;
  bool is_redelivery_ = false;  ///< the last message that arrived
  std::uint64_t batch_tag_ = 0; ///< of the last message returned; 0 if none
  /// rabbitmq-c sends heartbeats only during a call, and a batch may wait for
  /// the database for hours.
  std::jthread heartbeats_;
};

} // namespace inbox::rabbitmq
