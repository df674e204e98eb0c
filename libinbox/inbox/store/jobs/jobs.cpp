#include "inbox/store/jobs/jobs.hpp"

#include <map>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/table/detail/cells.hpp"

namespace inbox::store {

expected<void> probe_table(const executor& tables) {
  return tables.execute("SELECT 1 FROM {jobs} WHERE 1 = 0");
}

expected<bool> is_unfinished(const executor& tables, const value& id) {
  return tables.any("SELECT 1 FROM {jobs} WHERE {id} = ? AND {in_queue} AND "
                    "{filter:unfinished}",
                    {id});
}

expected<std::vector<row>> read_key_holder(const executor& tables,
                                           const value& unique_key) {
  return tables.rows(
    "SELECT {id} FROM {jobs} WHERE {filter:in_queue} AND {unfinished} AND ?",
    {sql::by_unique_key(*tables.of.jobs, argument{unique_key}.write)});
}

expected<std::vector<row>> read_unfinished_ids(const executor& tables,
                                               std::span<const value> ids) {
  return tables.rows(
    "SELECT {id} FROM {jobs} WHERE {id} IN (?) AND {filter:unfinished}", {ids});
}

expected<std::vector<row>> read_job(const executor& tables, const value& id) {
  return tables.rows("SELECT {run_id}, {last_error}, {partition_key} "
                     "FROM {jobs} WHERE {id} = ? AND {in_queue}",
                     {id});
}

expected<std::optional<std::string>> read_held_back_key(const executor& tables,
                                                        const value& id) {
  if (!tables.of.queue->settings.ordered_by_key)
    return std::nullopt;
  return read_job(tables, id)
    .transform([](const std::vector<row>& found) -> std::optional<std::string> {
      if (found.empty() || found.front().at(2).is_null())
        return std::nullopt;
      return id_text(found.front().at(2));
    });
}

expected<std::vector<row>> read_ids_of_key(const executor& tables,
                                           const std::string& key) {
  return tables.rows(
    "SELECT {id} FROM {jobs} WHERE {in_queue} AND {unfinished} "
    "AND {partition_key} = ? ORDER BY ? LIMIT 1000",
    {key, sql::unindexed_id(*tables.of.jobs)});
}

expected<std::vector<row>> read_parked(const executor& tables,
                                       const value& only) {
  const sql::fragment and_only = [&](sql::writer& out) {
    if (!only.is_null())
      out.text(" AND ").name(tables.of.jobs->id()).text(" = ").bind_value(only);
  };
  return tables.rows(
    "SELECT {id}, {run_id} FROM {jobs} WHERE {in_queue} AND {unfinished} "
    "AND {run_id} IS NOT NULL AND {retry_after} > ?? ORDER BY ? LIMIT 200",
    {host_now() + (max_delay / 2), and_only,
     sql::unindexed_id(*tables.of.jobs)});
}

expected<std::vector<row>> read_states(const executor& tables,
                                       std::span<const value> ids) {
  return tables.rows(
    "SELECT {id}, {run_id}, {retry_after}, {parent}, {status}, {last_error}, "
    "CASE WHEN {unfinished} THEN 1 ELSE 0 END, "
    "CASE WHEN {result} IS NULL THEN 0 ELSE 1 END "
    "FROM {jobs} WHERE {id} IN (?)",
    {ids});
}

/// The column after ELSE gives Postgres the type of the values.
expected<void> set_column(const executor& tables, column_role role,
                          std::span<const value> ids,
                          std::span<const value> values) {
  const auto column = sql::named(tables.of.jobs->find(role));
  return in_chunks(values, [&](std::span<const value> part, std::size_t at) {
    const auto some = ids.subspan(at, part.size());
    return tables.execute(
      "UPDATE {jobs} SET ? = CASE {id}? ELSE ? END WHERE {id} IN (?)",
      {column, cases(some, part), column, some});
  });
}

expected<std::vector<std::string>> start_runs(const executor& tables,
                                              std::span<const value> ids,
                                              std::span<const value> proposed) {
  std::vector<std::string> actual;
  for (const auto& one : proposed)
    actual.emplace_back(*one.view().as_text());
  const auto start = [&](std::span<const value> some, std::size_t at) {
    const auto done = tables.run(
      "UPDATE {jobs} SET {run_id} = CASE {id}? ELSE {run_id} END "
      "WHERE {run_id} IS NULL AND {id} IN (?)",
      {cases(some, proposed.subspan(at)), some});
    if (!done || done->affected == some.size())
      return done.transform([](const execution&) {});
    // A signal that came first has given its job a run id.
    return tables
      .rows("SELECT {id}, {run_id} FROM {jobs} WHERE {id} IN (?)", {some})
      .transform([&](const std::vector<row>& found) {
        std::map<std::string, std::string> stored;
        for (const auto& job : found)
          stored.emplace(id_text(job.at(0)), text_at(job, 1));
        for (const auto& id : some)
          actual[at++] = stored[id_text(id)];
      });
  };
  return in_chunks(ids, start).transform([&actual] {
    return std::move(actual);
  });
}

/// An expired lease counts for a day, because a lock may block its extension.
expected<bool> lock_if_held(const executor& tables, const value& id,
                            std::string_view run_id, std::int64_t attempt,
                            time_point now) {
  return tables.any("UPDATE {jobs} SET {run_id} = {run_id} WHERE {id} = ? "
                    "AND {run_id} = ? AND {locked_until} > ? AND {attempt} = ?",
                    {id, run_id, now - 24h, attempt});
}

expected<std::optional<time_point>> read_last_death(const executor& tables) {
  const auto& jobs = *tables.of.jobs;
  if (!jobs.has(column_role::status) || !jobs.has(column_role::processed_at))
    return std::nullopt;
  return tables
    .rows("SELECT max({processed_at}) FROM {jobs} WHERE {in_queue} AND {dead} "
          "AND {processed_at} IS NOT NULL")
    .transform([](const std::vector<row>& found) {
      return time_in(found.front().at(0));
    });
}

expected<bool> has_unfinished(const executor& tables) {
  return tables.any(
    "SELECT 1 FROM {jobs} WHERE {in_queue} AND {unfinished} LIMIT 1");
}

expected<void> raise_priority(const executor& tables,
                              std::span<const value> ids) {
  return in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    return tables.execute("UPDATE {jobs} SET {priority} = {priority} - 1 "
                          "WHERE {id} IN (?) AND {priority} > -2147483648",
                          {some});
  });
}

expected<void> restart_job(const executor& tables, const value& id,
                           const std::string& payload,
                           std::optional<std::int64_t> attempt) {
  const auto* column = tables.of.jobs->find(column_role::payload);
  const bool is_text = column && column->type != column_type::bytes;
  return tables.execute("UPDATE {jobs} SET {payload} = ?, {attempt} = "
                        "COALESCE(?, {attempt}) WHERE {id} = ?",
                        {is_text ? value{payload} : value::bytes(payload),
                         attempt ? value{*attempt} : value{}, id});
}

expected<void> set_headers(const executor& tables, const value& id,
                           const std::string& json) {
  return tables.execute("UPDATE {jobs} SET {headers} = ? WHERE {id} = ?",
                        {value::json(json), id});
}

expected<std::string> read_payload(const executor& tables, const value& id) {
  return tables.first_text("SELECT {payload} FROM {jobs} WHERE {id} = ?", {id});
}

expected<bool> lock_unfinished(const executor& tables, const value& id) {
  const auto& jobs = *tables.of.jobs;
  const auto column = sql::named(jobs.find(
    jobs.has(column_role::run_id) ? column_role::run_id : column_role::parent));
  return tables.any(
    "UPDATE {jobs} SET ? = ? WHERE {id} = ? AND {filter:unfinished}",
    {column, column, id});
}

expected<void> set_due_time(const executor& tables, const value& id,
                            time_point due) {
  return tables.execute("UPDATE {jobs} SET {retry_after} = ? WHERE {id} = ?",
                        {due, id});
}

expected<std::vector<value>> lock_plain_jobs(const executor& tables,
                                             std::span<const value> ids) {
  const auto has_no_sender = sql::literal(
    tables.of.queue->group() == signals_queue
      ? " AND payload NOT LIKE '%inbox.from%' AND payload NOT LIKE "
        "'%message_key%'"
      : "");
  return tables
    .rows(
      "SELECT id, headers FROM {jobs}? WHERE id IN (?) AND "
      "{filter:in_queue} AND "
      "(status = 'pending' AND run_id IS NULL AND parent IS NULL?) IS TRUE?",
      {by_primary_key(tables.sql), ids, has_no_sender,
       for_update(tables.sql, true)})
    .transform([](const std::vector<row>& found) {
      std::vector<value> plain;
      for (const auto& job : found)
        if (text_at(job, 1).find(reply_header) == std::string::npos)
          plain.push_back(value::copy_of(job.at(0)));
      return plain;
    });
}

/// A claim sets the status, so a job that is still pending has no holder.
expected<void> cancel_unclaimed(write_batch& batch,
                                std::span<const value> ids) {
  return batch.tables()
    .execute("UPDATE {jobs} SET status = 'discarded', finished_at = ?, "
             "last_error = ? "
             "WHERE id IN (?) AND status = 'pending' AND run_id IS NULL",
             {batch.now, cancelled_reason, ids})
    .and_then([&] {
      return batch.tables().rows("SELECT parent FROM {jobs} WHERE id IN (?) "
                                 "AND status = 'discarded' AND last_error = ?",
                                 {ids, cancelled_reason});
    })
    .and_then([&](const std::vector<row>& links) {
      std::vector<child_end> ends;
      for (const auto& link : links)
        ends.push_back({.link = text_at(link, 0),
                        .state = child_state::cancelled,
                        .text = std::string{cancelled_reason}});
      return count_children(batch, ends);
    });
}

expected<std::uint64_t> count_newest(const executor& tables,
                                     const std::string& column,
                                     const std::string& key, std::size_t rows,
                                     const std::string& condition) {
  const auto order = key.empty() ? "" : "ORDER BY " + key + " DESC";
  return tables.count(
    "SELECT count(*) FROM (SELECT ? FROM {jobs} ? LIMIT ?) AS newest WHERE ?",
    {sql::literal(column), sql::literal(order),
     sql::literal(std::to_string(rows)), sql::literal(condition)});
}

expected<bool> delay_first_due(const executor& tables, time_point now,
                               time_point until) {
  const auto found = tables.rows(
    "SELECT {id} FROM {jobs} WHERE {in_queue} AND {unfinished} "
    "AND ({retry_after} IS NULL OR {retry_after} <= ?) "
    "AND ((COALESCE({locked_until}, {retry_after}) > ?) IS NOT TRUE) ORDER BY "
    "?{retry_after}, {id} LIMIT 1",
    {now, now,
     sql::expression(tables.of.jobs->find(column_role::priority), "$, ")});
  if (!found || found->empty())
    return found.transform([](const auto&) { return false; });
  return tables.any("UPDATE {jobs} SET {retry_after} = ? WHERE {id} = ? AND "
                    "{filter:unfinished} "
                    "AND ({retry_after} IS NULL OR {retry_after} <= ?)",
                    {until, value::copy_of(found->front().at(0)), now});
}

expected<std::size_t> delete_older(const executor& tables, time_point before) {
  return tables
    .column("SELECT {id} FROM {jobs} WHERE {created_at} < ? LIMIT 1000",
            {before})
    .and_then([&](const std::vector<value>& ids) {
      const auto remove = [&](std::span<const value> some, std::size_t) {
        return tables.execute(
          "DELETE FROM {jobs} WHERE {id} IN (?) AND {created_at} < ?",
          {some, before});
      };
      return in_chunks(ids, remove).transform([&ids] { return ids.size(); });
    });
}

expected<std::vector<row>> sample_jobs(const executor& tables,
                                       std::size_t size) {
  const std::string columns = "SELECT {id}, {partition_key}, {retry_after}, "
                              "{created_at}, {locked_until}";
  const auto limit = " LIMIT " + std::to_string(size);
  const sql::fragment claim_order = [&tables](sql::writer& out) {
    const auto& jobs = *tables.of.jobs;
    out.order_by({sql::named(jobs.find(column_role::priority)),
                  sql::named(jobs.find(column_role::retry_after)),
                  sql::named(&jobs.id())});
  };
  auto next = tables.rows(
    columns + " FROM {jobs} WHERE {in_queue} AND {unfinished}?" + limit,
    {claim_order});
  if (!next || next->size() < size)
    return next;
  return tables
    .rows("WITH inbox_newest (id, job_key, due, created, lease, waits) AS ("
          + columns
          + ", {in_queue} AND {unfinished} FROM {jobs} ORDER BY 1 DESC" + limit
          + ") SELECT * FROM inbox_newest WHERE waits")
    .transform([&next](const std::vector<row>& newest) {
      next->insert(next->end(), newest.begin(), newest.end());
      return std::move(*next);
    });
}

} // namespace inbox::store
