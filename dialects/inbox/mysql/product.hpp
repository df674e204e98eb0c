#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>

namespace inbox::mysql {

/// The two products that speak MySQL's protocol. Each has an SQL of its own.
enum class product : std::uint8_t { mysql, mariadb };

constexpr std::string_view name_of(product p) noexcept {
  return p == product::mysql ? "MySQL" : "MariaDB";
}

/// Which product the sessions of a pool have met. Until the first one is open,
/// it is the one that the URL names. Shared by the sessions; any thread.
class known_product {
public:
  explicit known_product(product expected) noexcept : is_{{expected, false}} {}

  product get() const noexcept { return is_.load().which; }

  /// @returns false when an earlier session had met the other product.
  bool learn(product seen) noexcept {
    for (auto before = is_.load(); !before.was_met;)
      if (is_.compare_exchange_weak(before, {seen, true}))
        return true;
    return get() == seen;
  }

private:
  /// Aligned, so that clang needs no libatomic.
  struct alignas(2) state {
    product which;
    bool was_met;
  };
  std::atomic<state> is_; ///< one value, since sessions open side by side
};

using shared_product = std::shared_ptr<known_product>;

} // namespace inbox::mysql
