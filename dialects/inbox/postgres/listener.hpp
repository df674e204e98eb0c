#pragma once

#include "inbox/postgres/address.hpp"
#include "inbox/postgres/session.hpp"
#include "inbox/statements/driver.hpp"

namespace inbox::postgres {

/// Listens on a connection of its own. It is never in a transaction for long,
/// so that the server can shorten its queue of announcements (B43).
class listener final : public inbox::listener {
public:
  listener(address where, session_settings settings);

  expected<void> open(std::span<const std::string> channels) override;
  expected<std::vector<notification>> wait(duration at_most) override;
  expected<std::vector<std::size_t>> probe(std::span<const probe_order> all,
                                           time_point now) override;
  void interrupt() noexcept override { session_.on.interrupt(); }

private:
  std::vector<notification> heard();

  address where_;
  session session_;
};

} // namespace inbox::postgres
