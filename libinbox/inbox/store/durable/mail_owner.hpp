#pragma once

#include "inbox/store/executor.hpp"

namespace inbox::store {

/// A workflow whose row is locked.
struct mail_owner {
  value id{};
  std::string run_id{};
  std::optional<std::string> unique_key{};
  bool is_unfinished = false;
  bool is_dead = false;
  bool is_typed_actor = false;
  time_point lease_end{}; ///< 1970 without a lease
  std::int64_t attempts = 0;
};

/// Locks a job of the queue in any state. @returns `errc::no_such_job`.
expected<mail_owner> lock_mail_owner(const executor& tables, const value& id);

/// The queue to which an operator has moved a job of a standard table; nothing
/// if the job is still in this one, or does not exist.
expected<std::optional<subscription>> find_new_queue(const executor& tables,
                                                     const value& id);

/// Keeps a worker whose lease has ended from writing, by changing its token.
/// A typed actor's turn is all or nothing, so its lease is ended at any time.
/// @returns false, and changes nothing, while another workflow's lease lasts.
expected<bool> exclude_workers(const executor& tables, const mail_owner& job,
                               time_point now);

/// Forgets that a request was set aside, so that it can be sent with its key.
expected<void> reopen_request(const executor& tables,
                              const request_address& request);

} // namespace inbox::store
