#pragma once

// Mail that waits in `inbox.signals`, as its receiver's other senders find it.
//
// A receiver's address is its unique key, or else its id. A message by INSERT
// has the address as its partition key. The library's own have
// "SENDER>ADDRESS", which 0.3.0 relies on for their order. No index finds those
// by their receiver, so their unique key is a hash of the address, ":" and the
// time. A delayed message has no partition key, and ";" and its due time.
//
// Released keys have an address in its printable form, which other receivers
// may share. So they only narrow a search, and the payload names the receiver.

#include <set>

#include "inbox/store/key_runs.hpp"
#include "inbox/store/mail/signal_statements.hpp"
#include "inbox/table/new_row.hpp"

namespace inbox::store {

/// The sender of mail that no job has sent.
inline constexpr std::string_view no_sender = "0";

/// @param sender a job's id; empty gives the key that an INSERT would use.
std::string mail_partition(std::string_view sender, std::string_view address);
/// The address in a partition key with a sender; empty for any other.
std::string_view receiver_in(std::string_view partition_key);
/// The partition keys that an INSERT for the address may have.
std::set<std::string> insert_partitions(const std::string& address);

/// How the unique keys of an address's mail begin, before ":" or ";".
std::string mail_key_prefix(std::string_view address);
/// Nothing unless this is the unique key of a delayed message.
std::optional<time_point> due_time_in(std::string_view unique_key);

/// Whether `insert_mail` takes this job. One with a `run_at` is delayed.
bool is_mail_of_pair(const new_row& job);
expected<void> insert_mail(const executor& tables,
                           std::span<const new_row* const> jobs,
                           time_point now);

/// Adds a message for an actor to `inbox.signals`. It locks no other row.
expected<void> queue_mail(const signal_statements& tables,
                          const job_signal& message, std::string_view address,
                          time_point now);

/// Undelivered mail in ranges of unique keys, each from one value to a second.
run_query mail_by_key(const dialect& sql, std::string columns,
                      std::size_t limit);
/// Ends the range of the delayed messages that are due.
std::string last_due_key(const std::string& prefix, time_point now);

/// Undelivered mail of partition keys.
run_query mail_by_partition(const dialect& sql, const table& jobs,
                            std::string columns, std::size_t limit,
                            const std::set<std::string>& partitions);

/// Whether receivers have undelivered mail that is due. It may err towards yes.
class mail_check {
public:
  void add(const std::string& address);
  /// Only its partition key finds what a job of 0.3.0 has sent.
  void add_pair(std::string partition_key);

  /// Asks by `executor::read`. This must not move until the result has come.
  expected<void> begin(const executor& tables, time_point now);
  [[nodiscard]] bool has_mail(const std::string& address) const;

  /// A condition for another statement, in place of those two.
  [[nodiscard]] sql::fragment any(const signal_statements& tables,
                                  time_point now) const;

private:
  [[nodiscard]] std::array<run_query, 2>
  queries(const dialect& sql, const table& jobs, time_point now) const;

  std::set<std::string> partitions_;
  std::set<std::string> prefixes_;
  std::set<std::string> found_; ///< of either kind
};

/// Whether a message of `queue_mail` waits for the actor.
expected<bool> has_mail_of_no_sender(const executor& tables,
                                     std::string_view unique_key);

/// Stores the result in jobs of `inbox.signals`, so that each is sent once.
/// Those that no router holds are finished.
/// @returns `errc::interrupted` if one of them has a result already.
expected<void> mark_routed(const executor& tables, std::span<const value> ids,
                           signal_result result, time_point now);

/// Locks a job of `inbox.signals`, so that no mover delivers it.
/// @returns its payload; empty if it has been delivered.
expected<std::string> lock_undelivered(const executor& tables, const value& id);

/// Removes the request and the address from a job of `inbox.signals`.
expected<void> blank_mail(const executor& tables, const value& id);

} // namespace inbox::store
