#pragma once

#include <cstdint>
#include <exception>
#include <optional>
#include <string>

#include "inbox/json.hpp"
#include "inbox/table/policy.hpp"

namespace inbox {

/// How `steps::attempt` tries a step.
struct step_policy {
  std::uint32_t max_attempts = 3; ///< tries, the first one included
  backoff wait{};                 ///< between them
  /// For one try. Its `steps::stopping` is then set, and the try has failed.
  std::optional<duration> timeout{};
};

/// What `steps::any` yields.
struct first_signal {
  std::string name;     ///< of the signal that came first
  nlohmann::json value; ///< its value
};

/// Where a workflow receives a cancel; see `steps::handle_cancel`.
enum class cancel_at : std::uint8_t {
  waits,           ///< The steps before the next wait still run.
  waits_and_steps, ///< No step begins, and a running one is asked to stop.
};

/// Is thrown in a workflow that was cancelled; see `steps::handle_cancel`.
class workflow_cancelled : public std::exception {
public:
  /// "cancelled".
  [[nodiscard]] const char* what() const noexcept override {
    return "cancelled";
  }
};

} // namespace inbox
