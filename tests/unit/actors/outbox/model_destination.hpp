#pragma once

#include <algorithm>
#include <cmath>
#include <deque>
#include <functional>
#include <map>
#include <random>

#include "inbox/transport/sink.hpp"

namespace inbox::test {

/// Runs actions in the order of their virtual times, which are in seconds.
class model_clock {
public:
  double now() const { return now_; }

  void after(double delay, std::function<void()> action) {
    actions_.emplace(now_ + delay, std::move(action));
  }

  void run_for(double length) {
    const auto end = now_ + length;
    while (!actions_.empty() && actions_.begin()->first < end) {
      const auto next = actions_.extract(actions_.begin());
      now_ = next.key();
      next.mapped()();
    }
    now_ = end;
  }

private:
  double now_ = 0;
  std::multimap<double, std::function<void()>> actions_;
};

/// How a destination behaves for a while. Times are in seconds.
struct destination_phase {
  enum class outage : std::uint8_t { none, refusing, silent };

  double length = 0;
  int workers = 1;
  double work = 0.01;            ///< for a message, on average
  double jitter = 0.1;           ///< the share by which `work` varies
  std::size_t queue = 1'000'000; ///< More waiting requests are refused.
  double rate = 1e9;             ///< More requests a second are refused.
  double burst = 1e9;
  bool refills_each_second = false; ///< and not continuously
  duration retry_after{};           ///< comes with each refusal
  double noise = 0;                 ///< the share that is refused at any load
  double gateway_timeout = 0;       ///< A proxy then returns `unavailable`.
  outage down = outage::none;
};

/// A server that finishes each request that it has accepted, even if the sender
/// has given up. It refuses the topic "poison", and never replies to "hanging".
class model_destination {
public:
  using reply = std::function<void(const send_result&)>;

  model_destination(model_clock& clock, unsigned seed)
    : clock_{clock}, random_{seed} {}

  void enter(const destination_phase& phase) {
    phase_ = phase;
    start_work();
  }

  void receive(const outgoing& message, const reply& respond) {
    using enum destination_phase::outage;
    if (phase_.down == silent || message.name == "hanging")
      return;
    if (phase_.down == refusing || message.name == "poison"
        || draw() < phase_.noise) {
      respond({.status = send_status::unavailable});
      return;
    }
    if ((busy_ >= phase_.workers && waiting_.size() >= phase_.queue)
        || !take_token()) {
      ++deliveries_;
      respond({.status = send_status::unavailable,
               .retry_after = phase_.retry_after});
      return;
    }
    if (phase_.gateway_timeout > 0)
      clock_.after(phase_.gateway_timeout, [respond] {
        respond({.status = send_status::unavailable});
      });
    waiting_.push_back(respond);
    start_work();
  }

  /// The requests that it has finished, or refused because of its load.
  double deliveries() const { return deliveries_; }

private:
  /// The standard's distributions differ between libraries.
  double draw() { return static_cast<double>(random_()) / 0x1p32; }

  bool take_token() {
    const auto now = phase_.refills_each_second ? std::floor(clock_.now())
                                                : clock_.now();
    tokens_ = std::min(phase_.burst,
                       tokens_ + ((now - refilled_at_) * phase_.rate));
    refilled_at_ = now;
    if (tokens_ < 1)
      return false;
    --tokens_;
    return true;
  }

  void start_work() {
    for (; busy_ < phase_.workers && !waiting_.empty(); waiting_.pop_front()) {
      ++busy_;
      clock_.after(phase_.work * (1 + (phase_.jitter * ((2 * draw()) - 1))),
                   [this, respond = waiting_.front()] {
                     --busy_;
                     ++deliveries_;
                     respond({.status = send_status::confirmed});
                     start_work();
                   });
    }
  }

  model_clock& clock_;
  std::mt19937 random_;
  destination_phase phase_;
  std::deque<reply> waiting_;
  int busy_ = 0;
  double tokens_ = 1e9;
  double refilled_at_ = 0;
  double deliveries_ = 0;
};

} // namespace inbox::test
