#include "inbox/store/durable/mail_view.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/mail/mail_stamp.hpp"
#include "inbox/store/schema/privileges.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

expected<std::vector<value>> read_dead_runs(const executor& tables) {
  const auto& queue = *tables.of.queue;
  if (const auto other = queue.dead_letter_table())
    return tables.column("SELECT {run_id} FROM ? WHERE {run_id} IS NOT NULL",
                         {*other});
  const auto group = queue.dead_letter_group();
  if (group && !queue.description.has(column_role::status))
    return tables.column("SELECT {run_id} FROM {jobs} WHERE {group} = ? AND "
                         "{unfinished} AND {run_id} IS NOT NULL",
                         {*group});
  const auto* indexed
    = is_standard_table(queue.description)
        ? " AND finished_at IS NOT NULL AND last_error IS NOT NULL"
        : "";
  return tables.column(
    "SELECT {run_id} FROM {jobs} WHERE {in_queue} AND {dead} "
    "AND {run_id} IS NOT NULL?",
    {sql::literal(indexed)});
}

expected<std::uint64_t> count_dead_mail(const executor& tables) {
  const auto runs = read_dead_runs(tables);
  // A table of dead letters may be missing, or lack the column.
  if (!runs && runs.error().code() == errc::schema)
    return 0;
  return runs.and_then(std::bind_front(count_unread_of, tables));
}

/// An actor that has just been woken is likely to wait again.
expected<std::uint64_t> count_mail_for_other_code(const executor& tables) {
  return read_code_waits(tables, host_now() - 1min)
    .and_then([&tables](const std::vector<row>& actors) {
      std::vector<value> run_ids;
      for (const auto& actor : actors)
        run_ids.emplace_back(text_at(actor, 1));
      return count_unread_of(tables, run_ids);
    });
}

mail_item to_unread_item(const row& stored) {
  mail_item message{.number = stored.at(0).as_integer().value_or(0),
                    .topic = text_at(stored, 1),
                    .json = text_at(stored, 2)};
  if (!stored.at(3).is_null())
    message.message_key = text_at(stored, 3);
  message.at = take_stamp(message.json).sent_at;
  return message;
}

} // namespace

expected<job_of_key> read_job_of_key(const executor& tables,
                                     const std::string& key) {
  const auto& jobs = *tables.of.jobs;
  if (!jobs.has(column_role::unique_key))
    return refuse(errc::missing_role, "the table has no column with the role "
                                      "unique_key; address the job by its id");
  const bool is_standard = is_standard_table(jobs);
  auto found = tables.rows(
    "SELECT {id}, {payload}, 0, {headers} FROM {jobs} "
    "WHERE {filter:in_queue} AND {unfinished} AND ?",
    {sql::by_unique_key(jobs, argument{key}.write,
                        sql::unique_key_column(tables.sql, jobs))});
  if (found && found->empty())
    found = tables.rows(
      "SELECT {id}, {payload}, CASE WHEN {dead} THEN 0 ELSE 1 END, {headers} "
      "FROM {jobs} "
      "WHERE {unique_key} = ? AND {filter:in_queue}? ORDER BY 3, 1 DESC LIMIT "
      "1",
      {key, sql::literal(is_standard ? " AND finished_at IS NOT NULL" : "")});
  if (!found)
    return std::unexpected(found.error());
  if (found->empty())
    return refuse(errc::no_such_job, "there is no job with the unique key \""
                                       + to_printable(key, 100) + "\"");
  const auto& job = found->front();
  return job_of_key{.id = value::copy_of(job.at(0)),
                    .payload = text_at(job, 1),
                    .version = state_version(
                      parse_headers(text_at(job, 3)).value_or(header_map{})),
                    .has_ended = job.at(2).as_integer() == 1};
}

expected<job_of_key> read_actor_state(const executor& tables,
                                      const std::string& key) {
  auto job = read_job_of_key(tables, key);
  if (job && job->has_ended)
    return refuse(errc::no_such_job, "the job with the unique key \""
                                       + to_printable(key, 100)
                                       + "\" has ended");
  return job;
}

expected<std::vector<mail_item>> read_unread(const executor& tables,
                                             std::string_view run_id,
                                             const mail_options& which) {
  return tables
    .rows("SELECT ordinal, topic, body, message_key FROM {inbox_messages} "
          "WHERE run_id = ? AND topic <> '' AND ordinal > ? "
          "ORDER BY ordinal LIMIT ?",
          {run_id, which.after, sql::literal(std::to_string(which.limit))})
    .transform([](const std::vector<row>& found) {
      std::vector<mail_item> all(found.size());
      std::ranges::transform(found, all.begin(), to_unread_item);
      return all;
    });
}

expected<std::optional<mail_item>> find_unread(const executor& tables,
                                               std::string_view run_id,
                                               std::int64_t number,
                                               const std::string& request_key) {
  return tables
    .rows("SELECT ordinal, topic, body, message_key FROM {inbox_messages} "
          "WHERE run_id = ? AND topic = 'call' AND ? = ?",
          {run_id, sql::literal(number == 0 ? "message_key" : "ordinal"),
           number == 0 ? value{request_key} : value{number}})
    .transform([](const std::vector<row>& found) {
      return found.empty() ? std::nullopt
                           : std::optional{to_unread_item(found.front())};
    });
}

bool can_read_mail(const executor& tables) {
  return tables.of.jobs->has(column_role::run_id)
         && can_read(tables, "inbox_messages");
}

bool has_any_message(const executor& tables) {
  return tables.any("SELECT 1 FROM {inbox_messages} LIMIT 1") != false;
}

expected<std::uint64_t> count_unread_of(const executor& tables,
                                        std::span<const value> run_ids) {
  return select_matching(tables, "count(*)",
                         {.table = "{inbox_messages}",
                          .condition = "run_id = ? AND topic <> ''",
                          .values = run_ids})
    .transform([](const std::vector<row>& counts) {
      std::uint64_t sum = 0;
      for (const auto& count : counts)
        sum += static_cast<std::uint64_t>(count.at(0).as_integer().value_or(0));
      return sum;
    });
}

std::optional<mail_counts> count_mail(const executor& tables, bool has_dead) {
  if (!can_read_mail(tables))
    return std::nullopt;
  if (!has_any_message(tables))
    return mail_counts{};
  const auto aside = count_aside(tables);
  const auto for_dead = has_dead ? count_dead_mail(tables) : 0;
  const auto for_code = count_mail_for_other_code(tables);
  if (!aside || !for_dead || !for_code)
    return std::nullopt;
  return mail_counts{.for_dead_jobs = *for_dead,
                     .set_aside = *aside,
                     .for_other_code = *for_code};
}

expected<std::vector<value>> read_delayed_runs(const executor& tables,
                                               std::span<const value> among,
                                               time_point now) {
  const std::string delayed = "SELECT {id} FROM {jobs} WHERE {run_id} IS NOT "
                              "NULL AND {retry_after} > ? AND ";
  if (among.empty())
    return tables.column(delayed + "{in_queue} AND {unfinished}", {now});
  return tables.column(
    delayed + "{filter:in_queue} AND {filter:unfinished} AND {id} IN (?)",
    {now, among});
}

/// A column of whole seconds could round `now` into the future.
expected<std::uint64_t> end_delays(const executor& tables,
                                   std::span<const value> ids, time_point now) {
  const time_point due = std::chrono::floor<std::chrono::seconds>(now);
  return tables
    .run("UPDATE {jobs} SET {retry_after} = ? WHERE {id} IN (?) AND "
         "{filter:unfinished} AND {retry_after} > ?",
         {due, ids, now})
    .transform(
      [](const execution& done) -> std::uint64_t { return done.affected; });
}

} // namespace inbox::store
