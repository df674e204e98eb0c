#include "inbox/store/durable/actors.hpp"

#include <algorithm>
#include <map>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::store {

namespace {

/// For each run: whether it has a mailbox and no record that an actor lacks,
/// whether it has ever run, and whether it waits for a request.
constexpr std::string_view judge_runs = R"(SELECT run_id,
  MAX(CASE WHEN kind = 'mailbox' THEN 1 ELSE 0 END) * MIN(CASE
    WHEN kind = 'mailbox' AND COALESCE(result, 'call') = 'call' THEN 1
    WHEN kind = 'restart' OR (kind = 'signal' AND position = 0) THEN 1
    WHEN kind = 'step' AND name LIKE 'try %' THEN 1
    WHEN kind = 'message' AND name LIKE 'next%'
      AND (state <> 'waiting' OR result LIKE '["call",%,true%') THEN 1
    ELSE 0 END),
  MAX(CASE WHEN kind IN ('restart', 'message') THEN 1 ELSE 0 END),
  MAX(CASE WHEN state = 'waiting' THEN 1 ELSE 0 END)
FROM {inbox_steps} WHERE run_id IN (?) GROUP BY run_id)";

/// Whether the run has unread messages, and none with the topic of actors.
expected<bool> has_only_other_mail(const executor& tables,
                                   const std::string& run_id) {
  if (!can_read_mail(tables))
    return false;
  return count_unread(tables, run_id)
    .transform([](const std::vector<row>& topics) {
      return !topics.empty()
             && std::ranges::none_of(topics, [](const row& one) {
                  return text_at(one, 0) == actor_topic;
                });
    });
}

/// Only the record of a wait is certain. Without it, the key and the mail have
/// to agree.
expected<bool> is_actor(const executor& tables, const row& job,
                        const row& run) {
  const auto holds = [](const value_view& cell) {
    return cell.as_integer() == 1;
  };
  if (!holds(run.at(1)) || holds(run.at(3)))
    return holds(run.at(1));
  if (!is_actor_key(*tables.of.queue, text_at(job, 2))
      || !(holds(run.at(2)) || holds(job.at(3))))
    return false;
  return has_only_other_mail(tables, text_at(run, 0))
    .transform(std::logical_not{});
}

expected<void> add_actors(const executor& tables, std::span<const value> ids,
                          actor_keys& actors) {
  const auto jobs = tables.rows(
    "SELECT id, run_id, unique_key, CASE WHEN payload = ? THEN 1 ELSE 0 END "
    "FROM {jobs} WHERE id IN (?) AND run_id IS NOT NULL AND {filter:in_queue}",
    {initial_state, ids});
  if (!jobs)
    return std::unexpected(jobs.error());
  std::map<std::string, row> by_run;
  std::vector<value> run_ids;
  for (const auto& job : *jobs)
    if (text_at(job, 2).find('/') != std::string::npos) {
      by_run.emplace(text_at(job, 1), job);
      run_ids.emplace_back(text_at(job, 1));
    }
  if (run_ids.empty())
    return {};
  return tables.rows(judge_runs, {std::span<const value>{run_ids}})
    .and_then([&](const std::vector<row>& runs) -> expected<void> {
      for (const auto& run : runs) {
        const auto& job = by_run.at(text_at(run, 0));
        const auto verdict = is_actor(tables, job, run);
        if (!verdict)
          return std::unexpected(verdict.error());
        if (*verdict)
          actors.emplace(id_text(job.at(0)), text_at(job, 2));
      }
      return {};
    });
}

/// The cancel has failed these requests, and they run after all. One that 0.3.0
/// was retrying has its key in a record.
expected<void> reopen_requests(const executor& tables, const row& actor,
                               const promised_keys& promises_of) {
  const auto run_id = text_at(actor, 0);
  const auto unread = tables.rows(
    "SELECT message_key, NULL FROM {inbox_messages} WHERE run_id = ? AND "
    "topic <> '' AND message_key IS NOT NULL UNION ALL SELECT NULL, "
    "result FROM {inbox_steps} WHERE run_id = ? AND kind = 'message' AND "
    "name = ?",
    {run_id, run_id, "next\tkey"});
  auto keys = unread.and_then([&](const auto&) { return promises_of(run_id); });
  if (!keys)
    return std::unexpected(keys.error());
  for (const auto& request : *unread) {
    const auto recorded = nlohmann::json::parse(text_at(request, 1), nullptr,
                                                false);
    keys->push_back(recorded.is_string() ? recorded.get<std::string>()
                                         : text_at(request, 0));
  }
  expected<void> done;
  for (auto key = keys->begin(); done && key != keys->end(); ++key)
    done = delete_failed_reply(
      tables, {.actor_key = text_at(actor, 1), .request_key = *key},
      errc::job_failed);
  return done;
}

expected<void> check_key_is_unused(const executor& tables, const value& id,
                                   const std::string& key) {
  return read_job_of_key(tables, key)
    .and_then([&id](const job_of_key& holder) -> expected<void> {
      if (holder.has_ended)
        return {};
      return refuse(errc::constraint,
                    "actor " + id_text(id) + " stays cancelled, because job "
                      + id_text(holder.id)
                      + " has its key by now; compare their states with "
                        "inboxctl show, and cancel that one to restore this");
    });
}

} // namespace

expected<actor_keys> find_actors(const executor& tables,
                                 std::span<const value> ids) {
  actor_keys actors;
  if (!is_standard_table(*tables.of.jobs))
    return actors;
  const auto add = [&](std::span<const value> some, std::size_t) {
    return add_actors(tables, some, actors);
  };
  return in_chunks(ids, add).transform([&actors] { return std::move(actors); });
}

/// Every actor has had its priority raised.
bool holds_actors(const executor& tables) {
  if (!is_standard_table(*tables.of.jobs))
    return false;
  const auto last = tables.rows(
    "SELECT id, unique_key FROM {jobs} WHERE ? AND {unfinished} AND priority = "
    "-1 ORDER BY {group} DESC, priority DESC, run_at DESC LIMIT 1",
    {sql::of_group_for_range(*tables.of.jobs)});
  if (!last || last->empty()
      || !is_actor_key(*tables.of.queue, text_at(last->front(), 1)))
    return false;
  const auto id = value::copy_of(last->front().at(0));
  const auto found = find_actors(tables, {&id, 1});
  return found && !found->empty();
}

void count_idle_actors(const executor& tables, queue_stats& stats) {
  auto& delayed = stats.counts[static_cast<std::size_t>(job_state::delayed)];
  if (delayed == 0 || !holds_actors(tables))
    return;
  const auto idle = tables.count(
    "SELECT count(*) FROM {jobs} WHERE ? AND {unfinished} AND priority = -1 "
    "AND run_at > ?",
    {sql::of_group_for_range(*tables.of.jobs), host_now() + (max_delay / 2)});
  if (!idle)
    return;
  stats.idle_actors = *idle;
  delayed -= std::min(delayed, stats.idle_actors);
}

expected<std::uint64_t> count_cancelled_actors(const executor& tables,
                                               time_point before) {
  if (!is_standard_table(*tables.of.jobs))
    return 0;
  return tables
    .column(
      "SELECT id FROM {jobs} WHERE {in_queue} AND finished_at <= ? AND "
      "status = 'discarded' AND run_id IS NOT NULL AND unique_key LIKE '%/%'",
      {before})
    .and_then(std::bind_front(find_actors, tables))
    .transform([](const auto& actors) { return std::uint64_t{actors.size()}; });
}

expected<bool> restore_actor(const executor& tables, const value& id,
                             bool dry_run, const promised_keys& promises_of) {
  const auto found = tables.rows(
    "SELECT run_id, unique_key FROM {jobs} WHERE id = ? AND status = "
    "'discarded'?",
    {id, dry_run ? sql::fragment{} : for_update(tables.sql, false)});
  if (!found || found->empty())
    return found.transform([](const auto&) { return false; });
  auto done = check_key_is_unused(tables, id, text_at(found->front(), 1));
  if (!done || dry_run)
    return done.transform([] { return true; });
  return tables
    .execute("UPDATE {jobs} SET status = 'pending', finished_at = NULL, "
             "attempts = 0, last_error = NULL, run_at = ? WHERE id = ?",
             {host_now(), id})
    .and_then(
      [&] { return reopen_requests(tables, found->front(), promises_of); })
    .transform([] { return true; });
}

expected<std::vector<row>> read_code_waits(const executor& tables,
                                           time_point from,
                                           const code_wait_filter& filter) {
  if (!is_standard_table(*tables.of.jobs))
    return std::vector<row>{};
  const sql::fragment is_unsigned = [&filter](sql::writer& out) {
    for (const auto& signature : filter.signatures)
      out.text(" AND last_error NOT LIKE ").bind_value("%" + signature + "%");
  };
  return tables.rows(
    "SELECT id, run_id, unique_key, last_error FROM {jobs} WHERE ? AND "
    "{unfinished} AND priority = -1 AND run_at > ? AND run_at < ? AND "
    "last_error LIKE ?? ORDER BY {group}, priority, "
    "run_at, id",
    {sql::of_group_for_range(*tables.of.jobs), from, from + filter.range,
     std::string{code_wait_prefix} + "%", is_unsigned});
}

expected<void> end_code_waits(const executor& tables,
                              std::span<const value> ids, time_point now) {
  const auto wake = [&](std::span<const value> waiting) {
    return waiting.empty()
             ? expected<void>{}
             : tables.execute("UPDATE {jobs}? SET run_at = ? WHERE id IN (?)",
                              {by_primary_key(tables.sql), now, waiting});
  };
  return transact(tables.database, [&] {
    return tables
      .column(
        "SELECT id FROM {jobs}? WHERE id IN (?) AND {filter:unfinished} AND "
        "run_at > ? AND last_error LIKE ??",
        {by_primary_key(tables.sql), ids, now,
         std::string{code_wait_prefix} + "%", for_update(tables.sql, true)})
      .and_then(wake);
  });
}

/// It reads a range of the unique index. "0" follows "/". COALESCE keeps SQLite
/// from the claim index, in which it would read every actor.
expected<std::vector<row>> select_actor_range(const executor& tables,
                                              const char* columns,
                                              const actor_filter& filter) {
  const auto& queue = tables.of.queue->group();
  const auto key = sql::literal(sql::active_key_column(tables.sql));
  auto found = tables.rows(
    "SELECT ?, unique_key FROM {jobs} WHERE ? ? ? AND ? < ? AND finished_at IS "
    "NULL AND COALESCE(queue, queue) = ?? ORDER BY ? LIMIT ?",
    {sql::literal(columns), key,
     sql::literal(filter.prefix > filter.after ? ">=" : ">"),
     queue + "/" + std::max(filter.prefix, filter.after), key, queue + "0",
     queue, sql::prefer_ordered_index(*tables.of.jobs), key,
     sql::literal(std::to_string(std::min(filter.limit, 1000U)))});
  if (found)
    std::erase_if(*found,
                  [start = queue + "/" + filter.prefix](const row& job) {
                    return !text_at(job, job.size() - 1).starts_with(start);
                  });
  return found;
}

expected<void> write_agenda(const executor& tables, std::string_view run_id,
                            const std::string& saved) {
  return tables.execute("UPDATE {inbox_steps} SET result = ? WHERE run_id = ? "
                        "AND kind = 'signal' AND name = ?",
                        {saved, run_id, agenda_record});
}

/// The successor takes the whole run, so no message is written again.
expected<bool> pass_on_unread_mail(const executor& tables, const value& id,
                                   std::string_view run_id,
                                   std::int64_t last_read, time_point now) {
  const auto found = tables.rows(
    "SELECT unique_key, partition_key FROM {jobs} WHERE id = ? AND EXISTS "
    "(SELECT 1 "
    "FROM {inbox_messages} WHERE run_id = ? AND topic = ? AND ordinal > ?)",
    {id, run_id, actor_topic, last_read});
  if (!found || found->empty())
    return found.transform([](const auto&) { return false; });
  return tables
    .execute("UPDATE {jobs} SET unique_key = NULL, run_id = NULL WHERE id = ?",
             {id})
    .and_then([&] {
      return tables.execute(
        "INSERT INTO {jobs} (queue, unique_key, partition_key, payload, "
        "run_id, "
        "priority, run_at, created_at) VALUES (?, ?, ?, ?, ?, -1, ?, ?)",
        {tables.of.queue->group(), value::copy_of(found->front().at(0)),
         value::copy_of(found->front().at(1)), initial_state, run_id, now,
         now});
    })
    .transform([] { return true; });
}

expected<void> promote_new_actors(const executor& tables, time_point now) {
  constexpr auto has_no_worker = " AND {filter:unfinished} AND priority = 0 "
                                 "AND (status = 'pending' OR locked_until < ?)";
  const auto promote = [&](std::span<const value> ids, std::size_t) {
    return transact(tables.database, [&] {
      return tables
        .column(
          std::string{"SELECT id FROM {jobs}? WHERE id IN (?)"} + has_no_worker
            + "?",
          {by_primary_key(tables.sql), ids, now, for_update(tables.sql, true)})
        .and_then(std::bind_front(raise_priority, tables));
    });
  };
  return tables
    .column(
      "SELECT id FROM {jobs} WHERE ? AND {unfinished} AND priority = 0 AND "
      "run_at < ? ORDER BY {group}, priority, run_at, id LIMIT 1024",
      {sql::of_group_for_range(*tables.of.jobs), now - 500ms})
    .and_then([&](const auto& ids) { return in_chunks(ids, promote); });
}

/// A job that waits for a retry has used an attempt.
expected<std::optional<time_point>> read_next_timer(const executor& tables,
                                                    time_point now) {
  return tables
    .rows("SELECT run_at FROM {jobs} WHERE {in_queue} AND {unfinished} AND "
          "attempts = 0 AND run_at > ? ORDER BY run_at LIMIT 1",
          {now})
    .transform([](const std::vector<row>& found) -> std::optional<time_point> {
      if (found.empty())
        return std::nullopt;
      return time_in(found.front().at(0));
    });
}

} // namespace inbox::store
