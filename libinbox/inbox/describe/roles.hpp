#pragma once

#include "inbox/describe/fact.hpp"
#include "inbox/table/database_tag.hpp"

/// What `describe` takes. A column is given by a member, named after it or as
/// told, or by its name alone: `id<&job::job_id>()`, `payload<&job::text,
/// "body">()`, `group<"name">()`. Each takes `generated`, the group `fifo`, the
/// unique key `replaces`.
namespace inbox::role {

/// Names the row; the one role every table needs.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto id(Flags...) {
  return detail::play<column_role::id, Column, Name, Flags...>();
}

/// The queue a row belongs to; with `fifo` its rows keep their order.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto group(Flags...) {
  return detail::play<column_role::group, Column, Name, Flags...>();
}

/// What a message is called, in a table that keeps an outbox's records. It is
/// the group when the table is served as a queue.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto name(Flags...) {
  return detail::play<column_role::group, Column, Name, Flags...>();
}

/// Rows of one key keep their order on one worker.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto partition_key(Flags...) {
  return detail::play<column_role::partition_key, Column, Name, Flags...>();
}

/// Names a task. Adding a row whose key is in the table already changes nothing
/// and answers the id of the row that has it; with `replaces` it writes that
/// row anew, unless it is in work or finished. The column has a unique index.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto unique_key(Flags...) {
  return detail::play<column_role::unique_key, Column, Name, Flags...>();
}

/// A smaller value is claimed first.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto priority(Flags...) {
  return detail::play<column_role::priority, Column, Name, Flags...>();
}

/// The row is due from this instant on.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto retry_after(Flags...) {
  return detail::play<column_role::retry_after, Column, Name, Flags...>();
}

/// Counts deliveries; 1 in a fresh row, unless `attempts_from` says 0.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto attempt(Flags...) {
  return detail::play<column_role::attempt, Column, Name, Flags...>();
}

/// The attempt column's value in a new row: `attempts_from<0>()`.
template <std::int64_t First>
consteval auto attempts_from() {
  static_assert(First == 0 || First == 1,
                "inbox::describe: attempts_from is 0 or 1");
  return detail::attempts_part<First>{};
}

/// Says whether a job is ready, running, done or dead. Finished and dead jobs
/// stay in the table. An enqueue writes the ready status, whatever the member
/// holds.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto status(Flags...) {
  return detail::play<column_role::status, Column, Name, Flags...>();
}

/// The status column's values, where they are not "pending", "running", "done"
/// and "failed": `status_values<"queued", "active", "ok", "error">()`. The
/// optional fifth is `job_statuses::discarded`.
template <detail::text Ready, detail::text Running, detail::text Done,
          detail::text Dead, detail::text... Discarded>
requires(sizeof...(Discarded) < 2) consteval auto status_values() {
  return detail::statuses_part<Ready, Running, Done, Dead, Discarded...>{};
}

/// The status column's values as integers or enumerators:
/// `status_values<0, 1, 2, 3>()`. An enumerator is stored as its
/// `inbox::column` writes it; see `enum_column`.
template <auto Ready, decltype(Ready) Running, decltype(Ready) Done,
          decltype(Ready) Dead, decltype(Ready)... Discarded>
requires(
  sizeof...(Discarded) < 2
  && (detail::whole_number<
        decltype(Ready)> || std::is_enum_v<decltype(Ready)>)) consteval auto status_values() {
  return detail::statuses_part<Ready, Running, Done, Dead, Discarded...>{};
}

/// The lease; it makes the table one of the lease form.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto locked_until(Flags...) {
  return detail::play<column_role::locked_until, Column, Name, Flags...>();
}

/// Set when the row is finished; without it, it is deleted.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto processed_at(Flags...) {
  return detail::play<column_role::processed_at, Column, Name, Flags...>();
}

/// When the row was added; best filled in by the database.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto created_at(Flags...) {
  return detail::play<column_role::created_at, Column, Name, Flags...>();
}

/// Why the last delivery failed; the library writes it when it settles a row.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto last_error(Flags...) {
  return detail::play<column_role::last_error, Column, Name, Flags...>();
}

/// A line of text for each delivery that failed, the last one below: when, at
/// which attempt, and why. The library writes it when it settles a row, and
/// keeps the last 8,000 characters.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto history(Flags...) {
  return detail::play<column_role::history, Column, Name, Flags...>();
}

/// What the handler returned. The library writes it when the job is done.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto result(Flags...) {
  return detail::play<column_role::result, Column, Name, Flags...>();
}

/// What the running handler last reported. The library writes it.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto progress(Flags...) {
  return detail::play<column_role::progress, Column, Name, Flags...>();
}

/// The job's own attempt limit. Where it is NULL, the queue's applies.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto max_attempts(Flags...) {
  return detail::play<column_role::max_attempts, Column, Name, Flags...>();
}

/// The job's own limit of attempts after its first one.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto max_retries(Flags...) {
  return detail::play<column_role::max_retries, Column, Name, Flags...>();
}

/// Names a workflow run. The library writes it; NULL in any other job.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto run_id(Flags...) {
  return detail::play<column_role::run_id, Column, Name, Flags...>();
}

/// Links a child job to what waits for it. The library writes it.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto parent(Flags...) {
  return detail::play<column_role::parent, Column, Name, Flags...>();
}

/// A JSON object of strings.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto headers(Flags...) {
  return detail::play<column_role::headers, Column, Name, Flags...>();
}

/// The message; without it the queue is in row mode.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto payload(Flags...) {
  return detail::play<column_role::payload, Column, Name, Flags...>();
}

/// A column of the service's own.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto data(Flags...) {
  return detail::play<column_role::data, Column, Name, Flags...>();
}

/// A column of the service's own whose value is among the headers of a
/// delivery, under the column's name; NULL leaves it out.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto header(Flags...) {
  return detail::play<column_role::data, Column, Name, detail::header_t,
                      Flags...>();
}

/// A column of the service's own that only a fetch reads; no insert writes it.
template <detail::field_or_name Column, detail::text Name = "", class... Flags>
consteval auto fetched(Flags...) {
  return detail::play<column_role::fetched, Column, Name, Flags...>();
}

/// A member that has no column: it is neither written nor read.
template <auto Member>
requires detail::field<Member>
consteval auto unstored() {
  return detail::unstored_part<Member>{};
}

/// What rows exclude each other by; makes the table one of the advisory form.
/// {name} stands for a member's value, or a column's given by name alone.
template <detail::text Pattern>
consteval auto lock_key() {
  return detail::lock_key_part<Pattern>{};
}

/// The statements read the database's clock instead of the host's.
inline constexpr detail::database_clock_part database_clock{};

/// How the transactions opened for a delivery's work begin.
template <transaction_mode Way>
consteval auto opens() {
  return detail::opening_part<Way>{};
}

/// The database speaks a dialect of the service's own, which has to serve the
/// table's form.
template <own_dialect Dialect>
consteval auto spoken_by() {
  return detail::spoken_part<Dialect>{};
}

/// SQL of the service's own in place of the library's for one event, on one
/// database or, with `any_db`, on whichever:
///
///   custom<event::ack, postgres_db,
///          "UPDATE email_jobs SET name = 'sent' WHERE job_id = :id">()
///
/// What each event takes and gives back: `custom_event`.
template <event What, class Db, detail::text... Texts>
consteval auto custom() {
  return detail::custom_part<What, Db, Texts...>{};
}

/// The same by a function of the service's own, which writes by the client
/// library's object in the transaction that ends the row:
///
///   inbox::expected<void> keep_sent(
///     const inbox::transaction<inbox::postgres_db>& in,
///     const inbox::settlement& row);
///
///   custom<event::ack, inbox::postgres_db, keep_sent>()
///
/// It needs the database's header, as "inbox/postgres/transaction.hpp". An
/// exception or a failure leaves the row as it was. That signature is for ack,
/// discard, retry, retry_after, snooze, release and dead_letter. The other
/// events take `const inbox::event_request&` and return a result; see
/// `event_query`.
template <event What, class Db, auto Function>
requires std::is_pointer_v<decltype(Function)>
consteval auto custom() {
  return detail::called_part<What, Db, Function>{};
}

} // namespace inbox::role
