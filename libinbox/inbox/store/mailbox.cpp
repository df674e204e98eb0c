#include "inbox/store/mailbox.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/steps.hpp"

namespace inbox::store {

namespace {

/// Ends an INSERT whose row may exist. MySQL would lock a gap to look first.
sql::fragment on_conflict(const dialect& sql, std::string mysql,
                          std::string others) {
  return sql::literal(sql.name() == "mysql"
                        ? " ON DUPLICATE KEY UPDATE " + std::move(mysql)
                        : " ON CONFLICT " + std::move(others));
}

value text_or_null(const std::optional<std::string>& text) {
  return text ? value{*text} : value{};
}

failure with_mailbox_advice(failure why) {
  if (why.code() != errc::schema)
    return why;
  return {why.code(), why.message()
                        + "; messages need the table inbox_messages, which "
                          "inboxctl migrate or inbox::migrate creates"};
}

expected<void> insert_message(const signal_statements& tables,
                              const std::string& run_id,
                              const job_signal& message, time_point now) {
  const auto& sql = tables.sql();
  return tables
    .run("INSERT INTO {inbox_steps}? (run_id, kind, name, state, position, "
         "started_at) VALUES (?, 'mailbox', 'mailbox', 'done', 1, ?)?",
         {sql::literal(sql.name() == "mysql" ? "" : " AS box"), run_id,
          step_time(now),
          on_conflict(
            sql, "position = position + 1",
            "(run_id, kind, name) DO UPDATE SET position = box.position + 1")})
    .and_then([&] {
      return tables.run(
        "INSERT INTO {inbox_messages} (run_id, ordinal, topic, message_key, "
        "body, start_payload) SELECT run_id, position, ?, ?, ?, ? "
        "FROM {inbox_steps} WHERE run_id = ? AND kind = 'mailbox' AND name = "
        "'mailbox'?",
        {message.name, text_or_null(message.message_key), message.json,
         text_or_null(message.start), run_id,
         on_conflict(sql, "topic = topic",
                     "(run_id, message_key) DO NOTHING")});
    })
    .map_error(with_mailbox_advice);
}

/// On MySQL, inserting a duplicate would lock a gap that the messages of other
/// jobs need. At SERIALIZABLE this query would do so for each new key.
expected<bool> is_known_duplicate(const signal_statements& tables,
                                  const std::string& run_id,
                                  const job_signal& message) {
  const auto isolation = tables.transaction.isolation;
  if (!message.message_key || isolation.empty())
    return false;
  return tables.snapshot()
    .first("SELECT 1 FROM {inbox_messages} "
           "WHERE run_id = ? AND message_key = ? AND ? <> 'SERIALIZABLE'",
           {run_id, *message.message_key, sql::literal(std::string{isolation})})
    .map([](const auto& found) { return found.has_value(); })
    .map_error(with_mailbox_advice);
}

/// Whether the message that was just counted was also stored.
expected<bool> is_new_message(const signal_statements& tables,
                              const std::string& run_id,
                              const job_signal& message) {
  if (!message.message_key)
    return true;
  return tables.snapshot()
    .first("SELECT 1 FROM {inbox_messages} WHERE run_id = ? AND topic = ? "
           "AND ordinal = (SELECT position FROM {inbox_steps} "
           "WHERE run_id = ? AND kind = 'mailbox' AND name = 'mailbox')",
           {run_id, message.name, run_id})
    .map([](const auto& found) { return found.has_value(); });
}

expected<std::vector<value>> runs_with_mailbox(const executor& tables,
                                               std::span<const value> run_ids) {
  return tables
    .run("SELECT run_id FROM {inbox_steps} WHERE kind = 'mailbox' AND run_id "
         "IN (?)",
         {run_ids})
    .map([](const execution& found) { return first_values(*found.rows); });
}

/// @param job its id, run id, unique key and partition key.
expected<void> add_successor(write_batch& batch, const row& job,
                             std::string payload) {
  const auto tables = batch.tables();
  const auto old_run = text_at(job, 1);
  const auto new_run = new_run_id();
  const new_row next{.payload = std::move(payload),
                     .partition_key = job.at(3).is_null()
                                        ? std::nullopt
                                        : std::optional{id_text(job.at(3))},
                     .unique_key = id_text(job.at(2))};
  batch.due.push_back({.to = *tables.of.name, .groups = {batch.queue.group()}});
  return tables
    .execute("UPDATE {jobs} SET {unique_key} = NULL WHERE {id} = ?",
             {value::copy_of(job.at(0))})
    .and_then([&] {
      return insertions_of(batch.sql, batch.queue.description,
                           rows_of(batch.queue, {&next, 1}, batch.now));
    })
    .and_then(
      [&](const auto& inserts) { return run(batch.database, inserts.front()); })
    .and_then([&](const std::vector<row_id>& added) {
      return tables.execute(
        "UPDATE {jobs} SET {run_id} = ? WHERE {id} = ?",
        {new_run, static_cast<const value&>(added.front())});
    })
    .and_then([&] {
      return tables.execute(
        "UPDATE {inbox_steps} SET run_id = ?, result = NULL "
        "WHERE run_id = ? AND kind = 'mailbox'",
        {new_run, old_run});
    })
    .and_then([&] {
      return tables.execute(
        "UPDATE {inbox_messages} SET run_id = ? WHERE run_id = ?",
        {new_run, old_run});
    });
}

/// A message starts one successor at most. Otherwise one that no workflow reads
/// would start them forever.
expected<void> hand_over_mailbox(write_batch& batch, const row& job) {
  const auto tables = batch.tables();
  const auto run_id = text_at(job, 1);
  const auto unread = tables.rows(
    "SELECT topic, ordinal, start_payload FROM {inbox_messages} "
    "WHERE run_id = ? AND start_payload IS NOT NULL ORDER BY ordinal LIMIT 1",
    {run_id});
  if (!unread || unread->empty())
    return unread.map([](const auto&) {});
  const auto& first = unread->front();
  return tables
    .execute("UPDATE {inbox_messages} SET start_payload = NULL "
             "WHERE run_id = ? AND topic = ? AND ordinal = ?",
             {run_id, text_at(first, 0), value::copy_of(first.at(1))})
    .and_then([&] { return add_successor(batch, job, text_at(first, 2)); });
}

} // namespace

expected<signal_result> add_message(const signal_statements& tables,
                                    const std::string& run_id,
                                    const job_signal& message, time_point now) {
  const auto is_known = is_known_duplicate(tables, run_id, message);
  if (!is_known)
    return tl::make_unexpected(is_known.error());
  if (*is_known)
    return signal_result::duplicate;
  const auto is_new
    = insert_message(tables, run_id, message, now).and_then([&] {
        return is_new_message(tables, run_id, message);
      });
  if (is_new != true)
    return is_new.map([](bool) { return signal_result::duplicate; });
  const auto awaited = tables.first(
    "SELECT result FROM {inbox_steps} "
    "WHERE run_id = ? AND kind = 'mailbox' AND name = 'mailbox'",
    {run_id});
  if (!awaited || *awaited != message.name)
    return awaited.map([](const auto&) { return signal_result::stored; });
  return tables
    .run("UPDATE {inbox_steps} SET result = NULL "
         "WHERE run_id = ? AND kind = 'mailbox' AND name = 'mailbox'",
         {run_id})
    .map([] { return signal_result::delivered; });
}

expected<std::vector<stored_message>>
read_messages(const executor& tables, std::string_view run_id,
              std::string_view topic, std::int64_t after, std::size_t most) {
  return tables
    .rows(
      "SELECT ordinal, body, message_key FROM {inbox_messages} "
      "WHERE run_id = ? AND topic = ? AND ordinal > ? ORDER BY ordinal LIMIT ?",
      {run_id, topic, after, sql::literal(std::to_string(most))})
    .map([](const std::vector<row>& found) {
      std::vector<stored_message> messages;
      messages.reserve(found.size());
      for (const auto& one : found)
        messages.push_back({.ordinal = one.at(0).as_integer().value_or(0),
                            .json = text_at(one, 1),
                            .has_key = !one.at(2).is_null()});
      return messages;
    })
    .map_error(with_mailbox_advice);
}

/// A message with a key stays for a while, without its topic and its value.
expected<void> remove_messages(const executor& tables, std::string_view run_id,
                               const read_range& read) {
  auto removed = tables.execute(
    "DELETE FROM {inbox_messages} WHERE run_id = ? AND topic = ? "
    "AND ordinal BETWEEN ? AND ? AND message_key IS NULL",
    {run_id, read.topic, read.first, read.last});
  if (!removed || !read.has_keys)
    return removed;
  return tables
    .execute("UPDATE {inbox_messages} SET topic = '', body = NULL, "
             "start_payload = NULL "
             "WHERE run_id = ? AND topic = ? AND ordinal BETWEEN ? AND ?",
             {run_id, read.topic, read.first, read.last})
    .and_then([&] {
      return tables.execute("DELETE FROM {inbox_messages} WHERE run_id = ? AND "
                            "topic = '' AND ordinal <= ?",
                            {run_id, read.last - message_key_window});
    });
}

expected<bool> wait_for_message(const executor& tables, std::string_view run_id,
                                std::string_view topic, time_point now) {
  const auto has_message = tables.any(
    "SELECT 1 FROM {inbox_messages} WHERE run_id = ? AND topic = ? ORDER BY "
    "ordinal LIMIT 1",
    {run_id, topic});
  if (has_message != false)
    return has_message.map([](bool) { return false; });
  return tables
    .execute(
      "INSERT INTO {inbox_steps} (run_id, kind, name, state, position, "
      "result, started_at) VALUES (?, 'mailbox', 'mailbox', 'done', 0, ?, ?)?",
      {run_id, topic, step_time(now),
       on_conflict(
         tables.sql, "result = VALUES(result)",
         "(run_id, kind, name) DO UPDATE SET result = excluded.result")})
    .map([] { return true; });
}

expected<std::vector<row>> count_unread(const executor& tables,
                                        std::string_view run_id) {
  return tables.rows("SELECT topic, count(*) FROM {inbox_messages} "
                     "WHERE run_id = ? AND topic <> '' GROUP BY topic",
                     {run_id});
}

expected<void> hand_over_mailboxes(write_batch& batch,
                                   std::span<const value> ids) {
  const auto tables = batch.tables();
  const auto jobs = tables.rows(
    "SELECT {id}, {run_id}, {unique_key}, {partition_key} FROM {jobs} "
    "WHERE {id} IN (?) AND {run_id} IS NOT NULL AND {unique_key} IS NOT NULL",
    {ids});
  if (!jobs || jobs->empty())
    return jobs.map([](const auto&) {});
  std::vector<value> run_ids;
  for (const auto& job : *jobs)
    run_ids.emplace_back(text_at(job, 1));
  return runs_with_mailbox(tables, run_ids)
    .and_then([&](const std::vector<value>& found) {
      expected<void> done;
      for (std::size_t at = 0; done && at < run_ids.size(); ++at)
        if (std::ranges::count(found, run_ids[at]) > 0)
          done = hand_over_mailbox(batch, (*jobs)[at]);
      return done;
    });
}

expected<void> delete_mailboxes(const executor& tables,
                                std::span<const value> run_ids) {
  return runs_with_mailbox(tables, run_ids)
    .and_then([&](std::span<const value> found) {
      return found.empty()
               ? expected<void>{}
               : tables.execute(
                 "DELETE FROM {inbox_messages} WHERE run_id IN (?)", {found});
    });
}

} // namespace inbox::store
