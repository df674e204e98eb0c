#pragma once

#include <stop_token>

#include "inbox/actors/outbox/records.hpp"
#include "inbox/actors/outbox/resend_policy.hpp"

namespace inbox::actors {

/// What one step of a `resend_task` did.
struct resend_report {
  std::uint64_t sent = 0;
  std::vector<value> processed{}; ///< records to mark
  std::vector<value> failed{};    ///< records to try later, one by one
  /// The last transient error, of the destination or of the database.
  std::optional<failure> trouble{};
  /// A rejected record that stops everything, under `unsent::fail`.
  std::optional<failure> fatal{};
  bool is_finished = false; ///< otherwise the task needs another step
};

/// Sends one record again, or all unprocessed records of a name in the order of
/// their ids. Each step is a `read` on a connection and then a `send`, which
/// runs user code and needs no connection. Used by one thread at a time.
class resend_task {
public:
  static resend_task for_record(shared_records table, value id,
                                publisher destination);
  /// @param budget how long sending may take, waits for an outage not counted.
  static resend_task for_name(shared_records table, publisher destination,
                              duration budget);

  const shared_records& table() const noexcept { return table_; }
  const publisher& destination() const noexcept { return destination_; }

  expected<record_page> read(connection& database, time_point now) const;

  resend_report send(const record_page& page, const resend_policy& policy,
                     const log_sink& log, const std::stop_token& stop);

private:
  resend_task(shared_records table, publisher destination)
    : table_{std::move(table)}, destination_{std::move(destination)} {}

  /// @returns whether the next record can be sent.
  bool send_one(const stored_message& record, const resend_policy& policy,
                const log_sink& log, resend_report& report) const;
  void reject(const value& id, const failure& why, const resend_policy& policy,
              const log_sink& log, resend_report& report) const;

  shared_records table_;
  publisher destination_;
  std::optional<value> only_;  ///< the one record to send
  std::optional<value> after_; ///< the last record that a scan has dealt with
  duration budget_ = duration::max();
  bool had_outage_ = false; ///< in the last step
};

/// Wraps a publisher for messages that have a record already.
publisher without_recording(publisher destination);

/// Whether this thread is sending that message through `without_recording`.
bool has_record(const outgoing& message);

} // namespace inbox::actors
