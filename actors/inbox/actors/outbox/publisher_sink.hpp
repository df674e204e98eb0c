#pragma once

#include "inbox/actors/outbox/resend_policy.hpp"
#include "inbox/actors/service/send_by.hpp"
#include "inbox/transport/sink.hpp"

namespace inbox::actors {

/// Sends a batch through a publisher, one message at a time. It stops at an
/// outage, so that the rest keep their order.
class publisher_sink final : public sink {
public:
  explicit publisher_sink(publisher target) : target_{std::move(target)} {}

  std::vector<send_result> send(std::span<const outgoing> batch,
                                const std::stop_token& stop) override {
    std::vector<send_result> results;
    for (const auto& message : batch) {
      if (stop.stop_requested())
        break;
      results.push_back(to_result(send_by(target_, message)));
      if (results.back().status == send_status::unavailable)
        break;
    }
    results.resize(batch.size(), {.status = send_status::unavailable});
    return results;
  }

  std::string description() const override { return "the service's routes"; }

private:
  static send_result to_result(const expected<void>& sent) {
    auto status = send_status::unavailable;
    switch (resend_policy::judge(sent)) {
      case send_verdict::sent: return {.status = send_status::confirmed};
      case send_verdict::failed: status = send_status::retry_later; break;
      case send_verdict::rejected: status = send_status::rejected; break;
      case send_verdict::outage: break;
    }
    return {.status = status, .reason = sent.error().to_string()};
  }

  publisher target_;
};

} // namespace inbox::actors
