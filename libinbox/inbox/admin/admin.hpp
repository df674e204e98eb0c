#pragma once

#include "inbox/admin/actors.hpp"
#include "inbox/admin/job_result.hpp"
#include "inbox/admin/job_steps.hpp"
#include "inbox/admin/key_report.hpp"
#include "inbox/admin/migration_result.hpp"
#include "inbox/admin/options.hpp"
#include "inbox/admin/process_status.hpp"
#include "inbox/admin/results.hpp"
#include "inbox/admin/search.hpp"
#include "inbox/admin/snapshot_holder.hpp"
#include "inbox/admin/wait_report.hpp"
#include "inbox/statements/driver.hpp"
#include "inbox/table/new_rows.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/workflow/child.hpp"

namespace inbox {

namespace detail {
struct admin_call;
} // namespace detail

/// Sends requests through a `Target`; see "inbox/steps/ask.hpp".
template <class Target>
struct ask_target;

/// Inspects and changes queues and outboxes, whichever processes serve them.
///
/// Calls block and return errors as values. They share one connection, which
/// opens on first use and reopens after it was lost; a failed call is never
/// repeated. Use an object from one thread at a time.
///
/// A call that changes several rows goes on past one that the database rejects,
/// and lists it in `change_result::rejected`.
///
/// An outbox is passed as a `subscription` with the name of its messages and
/// the table of its records. An id may be given as text, as `id_text` prints
/// it.
class admin {
public:
  /// Does not connect yet, and takes no connection from a service.
  explicit admin(pool database, admin_settings settings = {});
  /// Uses `borrowed`, which is open, outside a transaction and outlives this.
  admin(pool database, connection& borrowed, admin_settings settings = {});

  /// Connects now, to detect an unreachable database early.
  expected<void> connect();

  /// Creates the standard table, or brings it to this library's version. Also
  /// creates the library's other tables, except the outbox, and a missing
  /// SQLite file. Safe to repeat, and to call from many processes at once.
  /// Waits without a time limit, and logs what for.
  /// @param table "name" or "schema.name".
  /// @returns `errc::schema`, and changes nothing, if a table of that name is
  ///          not a standard table or has a newer version.
  expected<migration_result>
  migrate(std::string_view table = standard_table_name);
  /// Creates those tables and indexes of a queue that are missing, and a
  /// missing SQLite file. Adds no column to an existing table.
  expected<void> create_tables(const subscription& queue);
  /// The queues that have jobs, in any state, in a standard table; sorted.
  expected<std::vector<std::string>>
  standard_queue_names(std::string_view table = standard_table_name);

  /// The services that are running on any table in the schema of the queue's.
  expected<process_list> processes(const subscription& queue);

  /// Counts jobs by state. Reads every job of the queue.
  expected<queue_stats> stats(const subscription& queue);
  /// The keys with the most ready jobs and the longest waits. Reads a bounded
  /// sample. Empty for a table without a partition key.
  expected<key_report> top_keys(const subscription& queue);
  /// Why the queue's ready jobs do not start, and how many jobs could run.
  /// Reads the unfinished jobs if their keys have a limit or an order.
  expected<wait_report> explain_wait(const subscription& queue,
                                     const queue_backlog& backlog);
  /// Lists one page of jobs.
  /// @returns `errc::declaration` for dead letters of a queue that keeps none.
  expected<job_page> list(const subscription& queue,
                          const list_options& options = {});
  /// Finds one page of jobs by state, id, key, error text and time.
  /// @returns `errc::missing_role` if the table has no column for a condition,
  ///          and `errc::invalid_setting` for a malformed condition or cursor.
  expected<search_page> search(const subscription& queue,
                               const search_options& options = {});
  /// Reads the start of the payloads of listed jobs, as `job_preview` has it.
  /// @returns one value per job, in order; NULL if the job no longer exists.
  expected<std::vector<value>>
  payload_previews(const subscription& queue,
                   std::span<const job_summary> jobs);
  /// Reads every column of a job; nothing if there is no such job.
  expected<std::optional<row>>
  show(const subscription& queue, const value& id,
       job_location where = job_location::anywhere);
  /// Whether any job is due or claimed. In a FIFO group, jobs behind a delayed
  /// first job do not count.
  expected<bool> has_work(const subscription& queue);
  /// The columns that the queue's table has in the database.
  expected<std::vector<table_column>> columns(const subscription& queue);
  /// Converts ids to the type of the table's id column.
  /// @returns `errc::invalid_setting` for text that is not such an id.
  expected<std::vector<value>> parse_ids(const subscription& queue,
                                         std::span<const value> ids);
  /// The last and the next slot of a schedule that adds jobs to `queue`.
  expected<schedule_status> schedule(const subscription& queue,
                                     const std::string& name,
                                     std::string_view cron);
  /// The SQL that creates the queue's tables and indexes. Does not connect.
  /// @param with_control adds the table that holds pauses and schedules.
  expected<std::string> ddl(const subscription& queue,
                            bool with_control = false) const;

  /// Stops all processes from claiming the queue's jobs until `resume`.
  /// @returns false if it was already paused.
  expected<bool> pause(const subscription& queue,
                       std::string_view by = "admin");
  /// Ends a pause. @returns false if the queue was not paused.
  expected<bool> resume(const subscription& queue);
  /// "2026-01-02T03:04:05Z by ada@host" while the queue is paused.
  expected<std::optional<std::string>> paused_since(const subscription& queue);
  /// Finishes jobs for good. Asks the handlers of running jobs to stop, and
  /// waits for them. It removes the state of a typed actor; see `find_actors`.
  /// @returns one state per id, in order.
  expected<std::vector<cancel_state>>
  cancel(const subscription& queue, const std::vector<value>& ids,
         const cancel_options& options = {});

  /// Adds jobs in one transaction; `rows_of` builds `jobs`.
  expected<std::vector<row_id>> enqueue(const subscription& queue,
                                        const new_rows& jobs);
  /// Adds any number of jobs in one transaction and in bounded memory.
  /// @param on_ids receives the ids of each insert, in order and before the
  ///        commit. An error from it rolls the transaction back.
  expected<void> enqueue_streamed(
    const subscription& queue, const new_rows& jobs,
    const std::function<expected<void>(std::span<const row_id>)>& on_ids);
  /// Returns dead letters to the queue, due now and at their first attempt.
  /// Also restores the cancelled typed actors among the ids, unless their keys
  /// are in use again.
  expected<change_result> redrive(const subscription& queue,
                                  const redrive_options& which = {},
                                  const change_options& options = {});
  /// Makes delayed jobs due now, and keeps their attempts.
  /// An id that is not that of a delayed job is reported as `missing`.
  /// @returns `errc::missing_role` if the table has no due times.
  expected<change_result> retry_now(const subscription& queue,
                                    const std::vector<value>& ids);
  /// Ends the leases of these jobs; with no ids, of all jobs. A job that is
  /// still running may then run twice. Lease form only.
  expected<change_result> release(const subscription& queue,
                                  const std::vector<value>& ids,
                                  const change_options& options = {});
  /// Moves waiting jobs to another queue, at their first attempt.
  expected<change_result> move(const subscription& from, const subscription& to,
                               const move_options& which = {},
                               const change_options& options = {});
  /// Deletes old finished jobs, dead letters or processed outbox records.
  expected<change_result> prune(const subscription& queue,
                                const prune_options& which,
                                const change_options& options = {});
  /// Fails if another known queue keeps jobs among this queue's dead letters.
  /// `redrive` and `prune` check this unless given ids or `with_others`.
  /// @param remedy what the error tells the user to do.
  expected<void>
  check_dead_letters(const subscription& queue,
                     std::string_view remedy = "set with_others") const;

  /// The steps, waits and children of a job, in the order in which they began.
  /// Empty for a job that is no workflow and has no children.
  /// @returns `errc::no_such_job`.
  expected<std::vector<step_summary>> steps(const subscription& queue,
                                            const value& id);
  /// Sends a signal or a message to a workflow; see `send_signal`.
  expected<signal_result> signal(const subscription& queue, job_signal signal);
  /// Makes waiting workflows due, so that they replay with the current code and
  /// wait again. No wait ends early. With no ids, wakes all of the queue.
  /// A job that does not wait, or waits for children, is reported as `missing`.
  expected<change_result> wake(const subscription& queue,
                               const std::vector<value>& ids,
                               const change_options& options = {});

  /// The id of the unfinished job with that key, or else of the newest dead
  /// one, or else of the newest. @returns `errc::no_such_job`.
  expected<value> find_by_key(const subscription& queue,
                              const std::string& unique_key);
  /// Those of the jobs that are typed actors, in any state, in the given order.
  [[nodiscard]] expected<std::vector<value>>
  find_actors(const subscription& queue, std::span<const value> ids);
  /// The payload of the unfinished or dead job with that key, which is a
  /// durable actor's last committed state. @returns `errc::no_such_job`.
  expected<std::string> actor_state(const subscription& queue,
                                    const std::string& unique_key);
  /// Lists a workflow's messages. With a NULL id, lists those that were set
  /// aside in the whole queue. @returns `errc::no_such_job`.
  expected<mail_page> mail(const subscription& queue, const value& id,
                           const mail_options& options = {});
  /// Takes a message from a waiting or dead workflow, and fails it if it is a
  /// request. The steps after a received message run again, for the next one.
  /// A typed actor that is running loses its turn, and repeats the rest of it.
  /// @returns `errc::conflict` while any other workflow runs, and
  ///          `errc::invalid_setting` if it has no such message.
  expected<void> set_aside(const subscription& queue, const value& id,
                           const set_aside_options& which);
  /// Moves a message that was set aside to the end of the mailbox. It goes to
  /// the job that has the actor's unique key by now. Only a typed actor's
  /// request keeps its key, which then gives the new reply. A timer or a
  /// continuation is refused once it has been replaced, or its actor has ended.
  /// @param topic replaces the message's; required if that is unknown.
  expected<signal_result> resend_message(const subscription& queue,
                                         const value& id, std::int64_t number,
                                         const std::string& topic = {});
  /// Deletes a message that was set aside.
  expected<void> discard_message(const subscription& queue, const value& id,
                                 std::int64_t number);

  /// The 20 most frequent reasons among the first 10,000 messages that are set
  /// aside. Reasons that differ only in ids and numbers count as one.
  [[nodiscard]] expected<std::vector<message_failure>>
  message_failures(const subscription& queue);
  /// Resends each message that was set aside with that text in its reason, in
  /// any case. These count as `kept`: one whose sender was told and has no
  /// request key, one whose handler has committed, and an outdated timer.
  [[nodiscard]] expected<change_result>
  resend_messages(const subscription& queue, const std::string& error,
                  const change_options& options = {});
  /// Like `resend_messages`, for the messages that `message_failures` has
  /// counted in that group. Reads only its `pattern` and `last_number`.
  [[nodiscard]] expected<change_result>
  resend_group(const subscription& queue, const message_failure& group,
               const change_options& options = {});

  /// The mail, load and trouble of a queue's durable actors; nothing if it has
  /// none. Reads only actors that have work or a timer.
  [[nodiscard]] expected<std::optional<actor_report>>
  actor_stats(const subscription& queue);
  /// Whether a running service serves the queue as one of durable actors, or
  /// one of them has run. False also if the user may read neither.
  [[nodiscard]] expected<bool> holds_actors(const subscription& queue);
  /// One page of the actors that have not ended, in the order of their keys.
  [[nodiscard]] expected<std::vector<actor_summary>>
  list_actors(const subscription& queue, const actor_filter& filter = {});
  /// Those of the jobs that are durable actors, in the given order.
  [[nodiscard]] expected<std::vector<actor_summary>>
  describe_actors(const subscription& queue, std::span<const value> ids);
  /// An actor's state, timers and mail. @returns `errc::no_such_job`.
  [[nodiscard]] expected<actor_details>
  show_actor(const subscription& queue, const std::string& key,
             const mail_options& options = {});
  /// Sets the actor's hanging message aside, and ends its lease. The state
  /// stays, and the handler can no longer commit. A repeating timer rests for
  /// an hour.
  /// @returns `errc::conflict` if no process reports such a message.
  [[nodiscard]] expected<hanging_message>
  set_hanging_aside(const subscription& queue, const std::string& key,
                    const std::string& reason = "its handler did not return");
  /// Deletes an actor or a job for good, with its steps, timers, mail and
  /// replies, in one transaction. An unfinished job is cancelled first.
  /// @returns `errc::no_such_job` if nothing is stored, and `errc::busy` if a
  ///          handler has not stopped in time.
  [[nodiscard]] expected<erase_result> erase(const subscription& queue,
                                             const erase_options& which);

  /// Reads a job's state, result or error, and progress.
  /// @returns `errc::no_such_job`, and `errc::missing_role` for a table without
  ///          a result column.
  expected<job_result> result(const subscription& queue, const value& id);
  /// Polls until the job has ended, in whichever way, and returns its `result`.
  /// @returns `errc::timed_out`, and `errc::interrupted` after a stop request;
  ///          the job stays in its queue then.
  expected<job_result> wait_for_result(const subscription& queue,
                                       const value& id, duration timeout,
                                       const std::stop_token& stop = {});
  /// Adds the children, and a job that becomes due when all of them have ended,
  /// in one transaction. @returns the id of that job.
  expected<row_id> enqueue_after(const subscription& queue, new_row job,
                                 std::span<const child_jobs> children);
  /// The children of a job, with their results, in the order they were added.
  expected<std::vector<child_status>> children(const subscription& queue,
                                               const value& id);

  /// Counts waiting and processed records.
  expected<record_counts> record_stats(const subscription& outbox);
  /// Counts waiting records that have an error. Needs a last_error column.
  expected<std::uint64_t> count_failed_records(const subscription& outbox);
  /// Lists one page of records, without their messages.
  expected<record_page> list_records(const subscription& outbox,
                                     const record_list_options& options = {});
  /// Reads a record with its message; nothing if there is no such record.
  expected<std::optional<record_summary>>
  show_record(const subscription& outbox, const value& id);
  /// Ends waiting records as if they were processed. A record that a relay
  /// holds is rejected with `errc::conflict`, because it may still be sent.
  expected<change_result> drop_records(const subscription& outbox,
                                       const std::vector<value>& ids);
  /// Makes records due again at their first attempt. A record that a relay
  /// holds is rejected with `errc::conflict`.
  expected<change_result> resend_records(const subscription& outbox,
                                         const std::vector<value>& ids);

  /// What holds vacuum back in the queue's database. Nothing if no snapshot is
  /// older than a few seconds, and on other databases than Postgres.
  expected<std::optional<snapshot_holder>>
  oldest_snapshot(const subscription& queue);

  /// Checks the server, table, statements, index and clocks, and why the queue
  /// may be stalled. Changes nothing. Opens a second connection meanwhile.
  expected<findings> doctor(const subscription& queue,
                            const doctor_options& options = {});
  /// Runs the doctor's checks that apply to an outbox.
  expected<findings> doctor_outbox(const subscription& outbox,
                                   const doctor_options& options = {});

private:
  friend struct ask_target<admin>;

  template <class Work>
  std::invoke_result_t<Work, const detail::admin_call&>
  run(const subscription& queue, Work work);
  [[nodiscard]] expected<change_result>
  resend_if(const subscription& queue,
            const std::function<bool(const mail_item&)>& selects,
            const change_options& options);

  pool pool_;
  admin_settings settings_;
  connection* borrowed_ = nullptr;
  std::unique_ptr<connection> owned_;
};

} // namespace inbox
