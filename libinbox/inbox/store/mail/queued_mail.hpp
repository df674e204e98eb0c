#pragma once

// Mail that waits in `inbox.signals`, as its receiver's other senders find it.
//
// A message by INSERT has its receiver's unique key as its partition key. The
// library's own have "SENDER>RECEIVER", which 0.3.0 relies on for their order.
// No index finds those by their receiver, so their unique key begins with a
// hash of it, and goes on with the time.

#include <set>

#include "inbox/store/key_runs.hpp"
#include "inbox/store/mail/signals.hpp"
#include "inbox/table/new_row.hpp"

namespace inbox::store {

/// The sender of mail that no job has sent.
inline constexpr std::string_view no_sender = "0";

/// The last error of a request that was put off through no fault of its own.
inline constexpr auto waits_for_receiver = "it waits for its receiver";

/// @param sender a job's id; empty gives the key that an INSERT would use.
std::string mail_partition(std::string_view sender, std::string_view receiver);

/// Whether `insert_mail` takes this job.
bool is_mail_of_pair(const new_row& job);
expected<void> insert_mail(const executor& tables,
                           std::span<const new_row* const> jobs,
                           time_point now);

/// Adds a message for an actor to `inbox.signals`. It locks no other row.
expected<void> queue_mail(const signal_statements& tables,
                          const job_signal& message, time_point now);

/// The undelivered mail of pairs, oldest first, for `add_receiver`.
run_query mail_by_receiver_runs(const executor& tables, std::string columns,
                                std::size_t limit);
void add_receiver(run_query& query, std::string_view unique_key);

/// The undelivered mail of partition keys, for `add_partition`.
run_query mail_by_partition_runs(const executor& tables, std::string columns,
                                 std::size_t limit);
void add_partition(run_query& query, std::string partition_key);

/// The receiver in a partition key, as `mail_partition` writes it there.
std::string_view receiver_in(std::string_view partition_key);

/// Which of many actors have undelivered mail.
class mail_check {
public:
  /// Asks by `executor::read`. This must not move until the result has come.
  /// @param pairs the partition keys of certain senders. Only those find what
  ///        0.3.0 has sent.
  expected<void> begin(const executor& tables, std::span<const value> keys,
                       const std::set<std::string>& pairs = {});
  [[nodiscard]] bool has_mail(std::string_view unique_key) const;

private:
  std::set<std::string, std::less<>> partitions_;
  std::set<std::string, std::less<>> receivers_;
};

/// Whether a message from an application's transaction takes `queue_mail`. If
/// it does not, this may have locked its receiver.
expected<bool> must_queue_mail(const signal_statements& tables,
                               const job_signal& message);

/// Whether a message of `queue_mail` waits for the actor.
expected<bool> has_mail_of_no_sender(const executor& tables,
                                     std::string_view unique_key);

/// Stores the result in jobs of `inbox.signals`, so that each is sent once.
/// Those that no router holds are finished.
/// @returns `errc::interrupted` if one of them has a result already.
expected<void> mark_routed(const executor& tables, std::span<const value> ids,
                           signal_result result, time_point now);

} // namespace inbox::store
