#pragma once

#include <functional>

namespace inbox::actors {

/// A delayed message whose receiver runs `call`, which must not block.
struct call_later {
  using local = void;
  std::function<void()> call;
};

} // namespace inbox::actors
