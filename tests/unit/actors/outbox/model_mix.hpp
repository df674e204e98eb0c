#pragma once

#include "model_relay.hpp"

namespace inbox::test {

/// A destination with a random mix of slow replies, refusals and time-outs. A
/// lone message always finishes in time.
inline send_scenario random_mix(unsigned seed) {
  std::mt19937 engine{seed};
  const auto draw = [&] { return static_cast<double>(engine()) / 0x1p32; };
  const auto between = [&](double low, double high) {
    return low * std::pow(high / low, draw());
  };
  destination_phase phase{.workers = static_cast<int>(between(1, 30)),
                          .work = between(0.05, 7),
                          .jitter = 0.8 * draw()};
  auto capacity = phase.workers / phase.work;
  if (draw() < 0.5)
    phase.queue = static_cast<std::size_t>(between(1, 50)) - 1;
  if (draw() < 0.3) {
    phase.rate = capacity *= between(0.2, 1);
    phase.burst = 2 + (phase.rate * between(0.2, 4));
  }
  if (draw() < 0.5)
    phase.noise = between(0.02, 0.5);
  if (draw() < 0.2)
    phase.gateway_timeout = phase.work * between(3, 10);
  phase.length = std::clamp(std::max(300 * phase.work, 1500 / capacity), 60.0,
                            3600.0);
  return {.phases = {phase}, .relay = {.is_webhook = draw() < 0.5}};
}

} // namespace inbox::test
