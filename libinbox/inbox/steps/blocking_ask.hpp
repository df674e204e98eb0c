#pragma once

#include "inbox/admin/result_polls.hpp"
#include "inbox/store/request_status.hpp"

namespace inbox::detail {

/// Sends one request, once, and blocks until it has ended.
class blocking_ask {
public:
  /// @param queue outlives this.
  blocking_ask(const subscription& queue, job_signal request, duration timeout);
  virtual ~blocking_ask() = default;

  /// @returns as `inbox::ask`.
  expected<std::string> run();

protected:
  using table_reader = std::function<expected<void>(const store::executor&)>;

  virtual expected<signal_result> send() = 0;
  virtual expected<void> read(const table_reader& reader) = 0;
  /// Waits for the next poll. @returns the reply, if it has arrived meanwhile.
  virtual store::request_status pause(const result_polls& polls) = 0;
  virtual instant now() const { return instant::clock::now(); }

  const subscription& queue_;
  job_signal request_;
  store::request_address address_;
  duration timeout_;

private:
  expected<store::request_status> stored_reply();
  expected<store::request_status> poll();
  expected<std::string> send_and_wait();
};

} // namespace inbox::detail
