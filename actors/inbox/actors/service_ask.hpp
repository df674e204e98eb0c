#pragma once

#include <condition_variable>

#include "inbox/actors/ended_jobs.hpp"
#include "inbox/actors/service.hpp"
#include "inbox/steps/blocking_ask.hpp"

namespace inbox::actors {

class queue_set;

/// A blocking request on a service's connections. It holds none between polls.
class service_ask : public inbox::detail::blocking_ask {
public:
  service_ask(service& server, const subscription& queue, job_signal request,
              duration timeout);

protected:
  /// The reply, if this process commits it in time.
  store::request_status local_reply(duration timeout);

private:
  expected<signal_result> send() override;
  expected<void> read(const table_reader& reader) override;
  store::request_status
  pause(const inbox::detail::result_polls& polls) override;
  void on_replies(const committed_replies& batch);

  const queue_set& queues_;
  shared_database database_;
  std::mutex mutex_; ///< guards `status_`
  store::request_status status_;
  std::condition_variable replied_;
  local_replies listener_;
};

} // namespace inbox::actors
