#pragma once

// Statements by which an operator finds actors and their mail.

#include "inbox/admin/mail.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

struct job_of_key {
  value id{};
  std::string payload{};
  std::uint32_t version = 0; ///< of a typed actor's state
  bool has_ended = false;    ///< It is neither unfinished nor dead.
};

/// The queue's unfinished job with that unique key, or else its newest dead
/// one, or else its newest. @returns `errc::no_such_job`.
expected<job_of_key> read_job_of_key(const executor& tables,
                                     const std::string& key);

/// @returns `errc::no_such_job` unless an unfinished or dead job has the key.
expected<job_of_key> read_actor_state(const executor& tables,
                                      const std::string& key);

/// A run's unread messages of all topics, in order, without their `job`.
expected<std::vector<mail_item>> read_unread(const executor& tables,
                                             std::string_view run_id,
                                             const mail_options& which);

/// A typed actor's unread message with that number or, for zero, that key.
expected<std::optional<mail_item>> find_unread(const executor& tables,
                                               std::string_view run_id,
                                               std::int64_t number,
                                               const std::string& request_key);

/// Whether the table can hold workflows, and the user can read their messages.
bool can_read_mail(const executor& tables);

/// False if no queue of the schema has a message, or the key of a read one.
bool has_any_message(const executor& tables);

/// The number of unread messages of any number of runs.
expected<std::uint64_t> count_unread_of(const executor& tables,
                                        std::span<const value> run_ids);

/// Nothing if the messages cannot be read.
/// @param has_dead false saves the search for dead letters, for which only
///        Postgres has an index.
std::optional<mail_counts> count_mail(const executor& tables,
                                      bool has_dead = true);

/// The ids of the queue's delayed jobs that have a run.
/// @param among one part of `in_chunks`; empty for all.
expected<std::vector<value>> read_delayed_runs(const executor& tables,
                                               std::span<const value> among,
                                               time_point now);

/// Makes those of the jobs due that are still delayed. @returns their number.
expected<std::uint64_t> end_delays(const executor& tables,
                                   std::span<const value> ids, time_point now);

} // namespace inbox::store
