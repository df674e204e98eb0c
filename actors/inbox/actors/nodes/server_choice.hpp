#pragma once

#include <optional>
#include <string>
#include <vector>

#include "inbox/values/time.hpp"

namespace inbox::actors {

/// What a front node knows of its services, and which one gets a key. All front
/// nodes with the same addresses choose alike, and the loss of a service moves
/// only its own keys. No I/O and no clock.
class server_choice {
public:
  explicit server_choice(const std::vector<std::string>& addresses);

  void on_heartbeat(std::size_t server, std::vector<std::string> offered);
  void on_lost(std::size_t server);

  /// Nothing if no connected service offers the queue.
  /// @param failures each one passes the key on to the next choice.
  [[nodiscard]] std::optional<std::size_t> choose(const std::string& queue,
                                                  std::uint64_t key_hash,
                                                  std::uint32_t failures) const;

  [[nodiscard]] std::size_t size() const noexcept { return servers_.size(); }
  [[nodiscard]] std::size_t connected() const noexcept;

private:
  struct server {
    std::uint64_t hash = 0;
    std::optional<std::vector<std::string>> offered{}; ///< while connected
  };

  std::vector<server> servers_;
};

} // namespace inbox::actors
