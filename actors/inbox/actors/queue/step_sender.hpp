#pragma once

#include "inbox/actors/lease/protocol.hpp"
#include "inbox/actors/queue/claim_surveyor.hpp"
#include "inbox/actors/workers/key_limits.hpp"

namespace inbox::actors {

/// Sends the steps of a `claim_policy` to where they are carried out. The
/// claimer receives the answers as `surveyed` and `limits_changed`.
struct step_sender {
  std::shared_ptr<claim_surveyor> surveyor;
  session_pool pool;
  std::shared_ptr<key_limits> limits; ///< may be null

  void operator()(const claims::step& step, const claimer& receiver) const {
    std::visit([&](const auto& request) { send(request, receiver); }, step);
  }

private:
  static void send(const claims::wait& /*pause*/, const claimer& /*receiver*/) {
  }

  void send(const claims::permit_request& request,
            const claimer& /*receiver*/) const {
    if (limits)
      limits->on_request(request);
  }

  /// Whenever a claim can get a connection, so can its survey.
  template <class Request>
  void send(const Request& request, const claimer& receiver) const {
    const auto job = [reader = surveyor, request,
                      receiver](connection* database, const failure* why) {
      using answer = decltype(reader->read(*database, request));
      tell_anonymously(
        receiver, surveyed{database ? reader->read(*database, request)
                                    : answer{.found = std::unexpected(*why)}});
    };
    tell_anonymously(pool, do_job{.job = job,
                                  .purpose = loan_purpose::quick_claim,
                                  .is_paced = true});
  }
};

} // namespace inbox::actors
