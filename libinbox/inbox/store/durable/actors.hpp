#pragma once

// Typed actors among the jobs of a standard table. Their rows and records alone
// identify them, in the form that every release has stored.

#include <map>

#include "inbox/admin/actors.hpp"
#include "inbox/admin/results.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// Begins the last error of an actor that waits for other code.
inline constexpr std::string_view code_wait_prefix
  = "waits for other code since ";
/// Such an actor is tried again after this time at the latest.
inline constexpr duration longest_code_wait = 1h;

/// Begins the last error of an actor while it tries a message after a crash.
/// That message's number follows.
inline constexpr std::string_view crash_prefix
  = "its process died or lost the lease; the suspect is message ";

/// Unique keys by the `id_text` of their jobs.
using actor_keys = std::map<std::string, std::string>;

/// Those jobs that are typed actors, in any state, also if they were moved here
/// from another queue.
expected<actor_keys> find_actors(const executor& tables,
                                 std::span<const value> ids);

/// Whether the queue's last waiting job is a typed actor. One handler serves a
/// queue, so that job stands for all. False also after an error.
bool holds_actors(const executor& tables);

/// Moves the idle actors out of the count of delayed jobs. The counts stay as
/// they are if the user cannot read inbox_steps.
void count_idle_actors(const executor& tables, queue_stats& stats);

/// The number of cancelled actors that ended before that time.
expected<std::uint64_t> count_cancelled_actors(const executor& tables,
                                               time_point before);

/// Reads the request keys of a run's open promises.
using promised_keys = std::function<expected<std::vector<std::string>>(
  const std::string& run_id)>;

/// Makes a cancelled actor due again, with its state and its unread mail.
/// @returns false if the job is not one, and `errc::constraint` if another job
///          has its key. @pre a transaction is open.
expected<bool> restore_actor(const executor& tables, const value& id,
                             bool dry_run, const promised_keys& promises_of);

struct code_wait_filter {
  /// Leaves out the actors whose error has one of these texts.
  std::vector<std::string> signatures;
  /// The search also reads each actor whose timer is due within this time.
  duration range = 2 * longest_code_wait;
};

/// The id, run id, unique key and last error of the actors that wait for other
/// code, and are due after `from`.
expected<std::vector<row>> read_code_waits(const executor& tables,
                                           time_point from,
                                           const code_wait_filter& filter = {});

/// Makes those of the actors due that still wait for other code. Skips locked
/// rows. @param ids one part of `in_chunks`.
expected<void> end_code_waits(const executor& tables,
                              std::span<const value> ids, time_point now);

/// Columns of the unfinished jobs whose keys are those of the queue's actors,
/// in the order of bytes.
expected<std::vector<row>> select_actor_range(const executor& tables,
                                              const char* columns,
                                              const actor_filter& filter);

/// Replaces what an `actor_agenda` has saved. @pre the actor's job is locked.
expected<void> write_agenda(const executor& tables, std::string_view run_id,
                            const std::string& saved);

/// If a locked actor that ends has unread mail, a new one takes its key.
/// @param last_read see `mail_progress::last`. @returns whether it had.
expected<bool> pass_on_unread_mail(const executor& tables, const value& id,
                                   std::string_view run_id,
                                   std::int64_t last_read, time_point now);

/// A claim takes new actors last, and those that have run may never let up.
/// This gives some that have waited the others' priority. It skips locked rows.
expected<void> promote_new_actors(const executor& tables, time_point now);

/// When the next timer or delayed message is due; nothing if there is none.
/// @param tables those of a queue of actors, or of `inbox.signals`.
expected<std::optional<time_point>> read_next_timer(const executor& tables,
                                                    time_point now);

} // namespace inbox::store
