#pragma once

#include <memory>

#include "inbox/statements/added_signal.hpp"

namespace inbox::actors {

/// Reports the jobs that queue actors add to every service of this process. A
/// queue of the same name in another database wakes too, and finds nothing.
inline const std::shared_ptr<added_signal>& added_by_handles() {
  // Never destroyed, because a service may be a global object.
  static const auto* const signal = new auto(std::make_shared<added_signal>());
  return *signal;
}

} // namespace inbox::actors
