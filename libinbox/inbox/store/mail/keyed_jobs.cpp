#include "inbox/store/mail/keyed_jobs.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/statements/status.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

/// Another job that has the key by now is no error.
expected<void> start_keyed_job(const signal_statements& tables,
                               const job_signal& signal, time_point now) {
  const new_row job{.payload = signal.start.value_or(""),
                    .unique_key = signal.key};
  const auto added = insertions_of(tables.sql(), tables.queue.description,
                                   rows_of(tables.queue, {&job, 1}, now))
                       .and_then([&](const std::vector<insertion>& inserts) {
                         return tables.transaction.run(
                           inserts.front().insert->text,
                           inserts.front().values);
                       });
  if (added || added.error().code() == errc::constraint)
    return {};
  return std::unexpected(added.error());
}

/// Whether the message repeats a request that was handled. A sender needs
/// neither the table of replies nor a grant for it.
expected<bool> has_reply(const signal_statements& tables,
                         const job_signal& message) {
  if (!message.message_key || is_generated_key(*message.message_key))
    return false;
  const auto& jobs = tables.queue.description.name();
  const bool ends_at_errors = traits_of(tables.sql()).error_ends_transaction;
  if (ends_at_errors) {
    const auto readable = tables.first(
      "SELECT 1 WHERE has_table_privilege(to_regclass(?), 'SELECT')",
      {tables.sql().quote_table(own_table(jobs, "inbox_replies"))});
    if (!readable || !*readable)
      return readable.transform([](const auto&) { return false; });
  }
  const auto reply = tables.snapshot().first(
    "SELECT 1 FROM {inbox_replies} WHERE request_key = ? AND actor_key = ? "
    "AND job_table = ? AND COALESCE(error_code, '') <> ?",
    {*message.message_key, *message.key, jobs.name(),
     to_string(errc::job_failed)});
  if (!reply && !ends_at_errors && !reply.error().is_retryable()
      && !reply.error().is_session_lost())
    return false;
  return reply.transform([](const auto& found) { return found.has_value(); });
}

using found_job = expected<std::optional<value>>;

/// Reads `column` of a key's last finished jobs. A locking read goes forward,
/// because InnoDB would otherwise lock the job before them, of another key.
expected<std::vector<value>> read_last_jobs(const signal_statements& tables,
                                            const std::string& column,
                                            const std::string& key) {
  const std::string of_key
    = " FROM {jobs} WHERE unique_key = ? AND finished_at ";
  const auto last = of_key + "IS NOT NULL ORDER BY "
                    + key_history_order(tables.sql()) + " LIMIT ";
  const auto count = std::to_string(last_jobs_of_key);
  if (!tables.locks || tables.transaction.locking_clause.empty())
    return tables.cells("SELECT " + column + last + count, {key});
  return tables.snapshot()
    .first("SELECT CAST(finished_at AS CHAR)" + last + count + ", 1", {key})
    .and_then([&](const std::optional<std::string>& earlier) {
      return tables.cells("SELECT " + column + of_key + "> ?",
                          {key, earlier.value_or("1000-01-01")});
    });
}

/// Searches the finished jobs of the standard table.
found_job find_dead_in_history(const signal_statements& tables,
                               const std::string& key) {
  const std::string is_dead
    = "{filter:in_queue} AND {dead} AND run_id IS NOT NULL";
  if (traits_of(tables.sql()).has_arrays)
    return tables.first_value(
      "SELECT id FROM {jobs} WHERE finished_at IS NOT NULL AND " + is_dead
        + "? AND ?, id DESC LIMIT 1",
      {skip_long_history(tables.queue, argument{key}.write),
       sql::by_unique_key(tables.queue.description, argument{key}.write)});
  return read_last_jobs(tables, "CASE WHEN " + is_dead + " THEN id ELSE 0 END",
                        key)
    .transform([](const std::vector<value>& ids) -> std::optional<value> {
      for (const auto& id : ids)
        if (id_text(id) != "0")
          return id;
      return std::nullopt;
    });
}

/// @param has_finish_time chooses an index of the standard table. A dead job
/// lacks that time only if the application's SQL has set its status.
found_job find_dead_actor(const signal_statements& tables,
                          const std::string& key, bool has_finish_time = true) {
  const bool is_standard = is_standard_table(tables.queue.description);
  if (is_standard && has_finish_time)
    return find_dead_in_history(tables, key);
  return tables.first_value(
    "SELECT {id} FROM {jobs} WHERE {unique_key} = ?? AND {filter:in_queue} AND "
    "{dead} AND {run_id} IS NOT NULL ORDER BY 1 DESC LIMIT 1",
    {key, sql::literal(is_standard ? " AND finished_at IS NULL" : "")});
}

/// A new job would have none of a dead one's state, and keep it from a redrive.
/// @returns a null id if `find` finds no job, even after a start.
expected<keyed_job> find_or_start(const signal_statements& tables,
                                  const std::function<found_job()>& find,
                                  const job_signal& signal, time_point now) {
  auto found = find();
  if (found && !*found && signal.start)
    found = find_dead_actor(tables, signal.key.value_or(""));
  const bool starts = found && !*found && signal.start;
  if (const auto answered = starts ? has_reply(tables, signal) : false;
      answered != false)
    return answered.transform(
      [](bool) { return keyed_job{.id = {}, .was_answered = true}; });
  if (starts)
    found = start_keyed_job(tables, signal, now).and_then(find);
  return found.transform([starts](const std::optional<value>& id) {
    return keyed_job{.id = id.value_or(value{}), .is_new = starts};
  });
}

expected<keyed_job> search_by_key(const signal_statements& tables,
                                  const job_signal& signal, time_point now) {
  const auto key = signal.key.value_or("");
  const auto find_unfinished = [&] {
    return tables.first_value(
      "SELECT {id} FROM {jobs} WHERE {filter:in_queue} AND {unfinished} AND ?",
      {sql::by_unique_key(
        tables.queue.description, argument{key}.write,
        sql::unique_key_column(tables.sql(), tables.queue.description))});
  };
  auto job = find_or_start(tables, find_unfinished, signal, now);
  if (!job || job->was_answered || !job->id.is_null())
    return job;
  const bool starts = job->is_new;
  const auto found = starts
                       ? find_dead_actor(tables, key, false)
                       : tables.first_value(
                         "SELECT {id} FROM {jobs} WHERE {unique_key} = ? AND "
                         "{filter:in_queue}? "
                         "ORDER BY 1 DESC LIMIT 1",
                         {key, sql::expression(tables.queue.description.find(
                                                 column_role::processed_at),
                                               " AND $ IS NOT NULL")});
  if (!found)
    return std::unexpected(found.error());
  if (*found)
    return keyed_job{.id = **found};
  return refuse(
    errc::no_such_job,
    starts ? "no job can start with the unique key \"" + to_printable(key, 100)
               + "\", because a job of another queue has it, or one that "
                 "the table keeps; check the queue's name, or use another key"
           : "there is no job with the unique key \"" + to_printable(key, 100)
               + "\"");
}

/// A locking search also locks gaps, and so blocks the jobs of other keys. This
/// one reads the snapshot, and checks the job by its id, which locks no gap.
expected<keyed_job> search_snapshot_first(const signal_statements& tables,
                                          const job_signal& signal,
                                          time_point now) {
  const auto key = signal.key.value_or("");
  const auto snapshot = tables.snapshot();
  const auto find_holder = [&] {
    return snapshot.first_value(
      "SELECT {id} FROM {jobs} WHERE ? = ?",
      {sql::unique_key_column(tables.sql(), tables.queue.description), key});
  };
  auto seen = find_or_start(snapshot, find_holder, signal, now);
  if (!seen || seen->was_answered)
    return seen;
  if (seen->id.is_null())
    return search_by_key(tables, signal, now);
  // The snapshot lacks an actor that has begun and died since. After the
  // insert, this read locks only the gap behind the new job. An error undoes
  // the insert.
  const auto dead = seen->is_new ? find_dead_actor(tables, key) : std::nullopt;
  if (!dead)
    return std::unexpected(dead.error());
  if (*dead)
    return refuse(errc::conflict,
                  "the workflow with this unique key has died since the "
                  "transaction began; run the transaction again");
  const auto current = tables.first_value(
    "SELECT {id} FROM {jobs} "
    "WHERE {id} = ? AND {unique_key} = ? AND {in_queue} AND {unfinished}",
    {seen->id, key});
  if (!current)
    return std::unexpected(current.error());
  return *current ? seen : search_by_key(tables, signal, now);
}

} // namespace

const char* key_history_order(const dialect& sql) {
  return traits_of(sql).has_partial_indexes ? "id DESC" : "finished_at DESC";
}

/// No index has a key's last jobs, so they are sought among the last of the
/// queue. Their times come from several clocks, so one job would not do.
/// Postgres tests this once, before it reads the history.
sql::fragment skip_long_history(const subscription& queue, sql::fragment key) {
  return [&queue, key = std::move(key)](sql::writer& out) {
    if (!out.traits().has_arrays)
      return;
    const auto& jobs = queue.description;
    out.text(" AND ((SELECT 1 FROM ").name(jobs.name());
    out.text(" WHERE finished_at IS NOT NULL AND ");
    out.put(sql::by_unique_key(jobs, key));
    out.text(" LIMIT 1 OFFSET " + std::to_string(last_jobs_of_key));
    out.text(") IS NULL OR (SELECT bool_or(").put(sql::has_dead_status(jobs));
    out.text(") FROM (SELECT status FROM (SELECT unique_key, status FROM ");
    out.name(jobs.name());
    out.text(" WHERE finished_at IS NOT NULL AND queue = ");
    out.bind_value(queue.group()).put(sql::prefer_ordered_index(jobs));
    out.text(" ORDER BY finished_at DESC LIMIT 1000) AS last WHERE ");
    out.text("unique_key = ").put(key);
    out.text(" LIMIT " + std::to_string(last_jobs_of_key));
    out.text(") AS last_of_key) IS NOT FALSE)");
  };
}

expected<keyed_job> find_keyed_job(const signal_statements& tables,
                                   const job_signal& signal, time_point now) {
  return tables.transaction.locking_clause.empty()
           ? search_by_key(tables, signal, now)
           : search_snapshot_first(tables, signal, now);
}

} // namespace inbox::store
