#pragma once

#include <array>
#include <utility>

#include "inbox/actors/outbox/send_policy.hpp"
#include "model_destination.hpp"

namespace inbox::test {

struct model_relay_settings {
  std::size_t keys = 1000; ///< Each has an endless backlog.
  std::size_t poison_keys = 0;
  std::size_t hanging_keys = 0;
  /// A webhook sink has 32 requests of a call in flight, and starts no more
  /// after a refusal or half the time-out. It reports each result as it comes.
  /// The other sink sends all at once, and answers for the whole call.
  bool is_webhook = false;
};

/// A relay with the default settings, which carries out a real `send_policy`.
class model_relay {
public:
  static constexpr double round_trip = 0.002;

  model_relay(model_clock& clock, model_destination& destination,
              model_relay_settings settings)
    : clock_{clock}, destination_{destination}, settings_{settings} {
    for (std::size_t key = 0; key < settings.keys; ++key) {
      if ((key + 1) * settings.poison_keys % settings.keys
          < settings.poison_keys)
        add_record("poison");
      if (key % 50 == 10 && key / 50 < settings.hanging_keys)
        add_record("hanging");
      add_record("healthy");
    }
    wake_after(0);
  }

  double confirmed() const { return confirmed_; }
  int outages() const { return outages_; }

private:
  static constexpr double timeout = 15;
  using seconds = std::chrono::duration<double>;

  struct worker {
    std::vector<outgoing> batch;
    actors::send_policy::batch_id id;
    std::optional<instant> wait_until;
    std::vector<send_result> ended; ///< of earlier calls
    // The current call of the sink:
    std::span<const outgoing> part;
    std::vector<send_result> results;
    std::vector<bool> reported;
    std::uint64_t call = 0;
    std::size_t started = 0;
    std::size_t open = 0;
    double last_start = 0;
  };

  instant now() const {
    return instant{std::chrono::round<duration>(seconds{clock_.now()})};
  }

  void add_record(const char* topic) {
    due_.push_back({.name = topic, .message_id = std::to_string(++records_)});
  }

  void wake_after(double delay) {
    clock_.after(delay, [this] {
      while (
        std::ranges::any_of(workers_, [this](auto& w) { return run(w); })) {
      }
    });
  }

  /// @returns whether the other workers must be woken.
  bool run(worker& self) {
    if (!self.part.empty() || (self.batch.empty() && !claim(self)))
      return false;
    const auto step = policy_.next(self.id, now());
    if (step.wait_until) {
      if (self.wait_until <= now() || step.wait_until < self.wait_until) {
        self.wait_until = step.wait_until;
        wake_after(seconds{*step.wait_until - now()}.count());
      }
      return false;
    }
    if (step.skip)
      self.ended.push_back(*step.skip);
    else if (step.send.empty())
      settle(self);
    else
      begin_call(self, step.send);
    return true;
  }

  bool claim(worker& self) {
    for (; !due_.empty() && self.batch.size() < 100; due_.pop_front()) {
      if (!self.batch.empty()
          && (policy_.hangs(due_.front()) || policy_.hangs(self.batch.front())))
        break;
      self.batch.push_back(std::move(due_.front()));
    }
    if (!self.batch.empty())
      self.id = policy_.add(self.batch, now());
    return !self.batch.empty();
  }

  void settle(worker& self) {
    policy_.finish(self.id, now());
    const auto results = std::exchange(self.ended, {});
    for (; self.batch.size() > results.size(); self.batch.pop_back())
      due_.push_front(std::move(self.batch.back()));
    for (std::size_t at = 0; at < results.size(); ++at) {
      if (results[at].status == send_status::confirmed) {
        add_record("healthy");
        continue;
      }
      const auto& message = self.batch[at];
      clock_.after(seconds{results[at].retry_after}.count(), [this, message] {
        due_.push_back(message);
        wake_after(0);
      });
    }
    self.batch.clear();
  }

  void begin_call(worker& self, std::span<const outgoing> part) {
    self.part = part;
    self.results.assign(part.size(), {.status = send_status::unavailable});
    self.reported.assign(part.size(), false);
    self.started = self.open = 0;
    self.last_start = clock_.now() + (timeout / 2);
    clock_.after(timeout, [this, &self, call = self.call] {
      if (call == self.call)
        end_call(self);
    });
    start_requests(self);
  }

  void start_requests(worker& self) {
    while (self.started < self.part.size() && clock_.now() < self.last_start
           && (self.open < 32 || !settings_.is_webhook)) {
      const auto at = self.started++;
      ++self.open;
      self.results[at] = {};
      destination_.receive(self.part[at], [this, &self, at, call = self.call](
                                            const send_result& result) {
        clock_.after(round_trip, [this, &self, at, call, result] {
          if (call == self.call)
            on_reply(self, at, result);
        });
      });
    }
  }

  void on_reply(worker& self, std::size_t at, const send_result& result) {
    if (self.results[at].status != send_status::unknown)
      return;
    self.results[at] = result;
    --self.open;
    if (settings_.is_webhook)
      report(self, at);
    if (result.status == send_status::confirmed)
      ++confirmed_;
    else
      self.last_start = 0;
    start_requests(self);
    if (self.open == 0)
      end_call(self);
  }

  void report(worker& self, std::size_t at) {
    self.reported[at] = true;
    policy_.on_result(self.id, at, self.results[at], now());
  }

  void end_call(worker& self) {
    for (const bool failures : {false, true})
      for (std::size_t at = 0; at < self.results.size(); ++at)
        if (!self.reported[at]
            && actors::lacks_verdict(self.results[at]) == failures)
          report(self, at);
    const bool was_outage = policy_.is_outage();
    policy_.on_call_end(self.id, now());
    std::ranges::copy(self.results, std::back_inserter(self.ended));
    outages_ += policy_.is_outage() && !was_outage ? 1 : 0;
    self.part = {};
    ++self.call;
    wake_after(0);
  }

  model_clock& clock_;
  model_destination& destination_;
  model_relay_settings settings_;
  actors::send_policy policy_{{.timeout = 15s}};
  std::array<worker, 4> workers_;
  std::deque<outgoing> due_;
  std::uint64_t records_ = 0;
  double confirmed_ = 0;
  int outages_ = 0;
};

/// A destination's phases, and the relays that send to it.
struct send_scenario {
  std::vector<destination_phase> phases;
  model_relay_settings relay{};
  int relays = 1;
};

struct send_metrics {
  double deliveries = 0;  ///< for each confirmed message
  double utilization = 0; ///< confirmed messages, as a share of the capacity
  int outages = 0;
};

inline send_metrics simulate(const send_scenario& scenario, unsigned seed) {
  model_clock clock;
  model_destination destination{clock, seed};
  std::list<model_relay> relays;
  for (int n = 0; n < scenario.relays; ++n)
    relays.emplace_back(clock, destination, scenario.relay);
  double capacity = 0;
  for (const auto& phase : scenario.phases) {
    destination.enter(phase);
    clock.run_for(phase.length);
    if (phase.down == destination_phase::outage::none)
      capacity += phase.length
                  * std::min(phase.rate, phase.workers / phase.work);
  }
  double confirmed = 0;
  int outages = 0;
  for (const auto& relay : relays) {
    confirmed += relay.confirmed();
    outages += relay.outages();
  }
  return {.deliveries = destination.deliveries() / confirmed,
          .utilization = confirmed / capacity,
          .outages = outages};
}

/// The rate from 14 to 16 seconds after the trouble ends, as a share of the
/// rate before it.
inline double recovered_share(const destination_phase& healthy,
                              const destination_phase& trouble, unsigned seed) {
  model_clock clock;
  model_destination destination{clock, seed};
  model_relay relay{clock, destination, {.is_webhook = seed % 2 == 1}};
  const auto confirmed_when_healthy = [&] {
    destination.enter(healthy);
    clock.run_for(14);
    const auto before = relay.confirmed();
    clock.run_for(2);
    return relay.confirmed() - before;
  };
  const auto full = confirmed_when_healthy();
  destination.enter(trouble);
  clock.run_for(trouble.length);
  return confirmed_when_healthy() / full;
}

} // namespace inbox::test
