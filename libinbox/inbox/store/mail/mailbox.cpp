#include "inbox/store/mail/mailbox.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/value_size.hpp"
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::store {

namespace {

stored_message to_stored_message(const row& found) {
  stored_message message{.ordinal = found.at(0).as_integer().value_or(0),
                         .json = text_at(found, 1),
                         .key = text_at(found, 2)};
  message.stamp = take_stamp(message.json);
  return message;
}

key_match message_ranges(std::span<const value> values) {
  return {.table = "{inbox_messages}",
          .condition = "run_id = ? AND topic = ? AND ordinal BETWEEN ? AND ?",
          .values = values,
          .order = "ordinal"};
}

} // namespace

expected<std::vector<stored_message>>
read_messages(const executor& tables, std::string_view run_id,
              std::string_view topic, std::int64_t after, std::size_t most,
              std::size_t max_bytes) {
  return tables
    .rows("SELECT ordinal, " + sql::if_at_most(tables.sql, "body", max_bytes)
            + ", message_key FROM {inbox_messages} "
              "WHERE run_id = ? AND topic = ? AND ordinal > ? ORDER BY ordinal "
              "LIMIT ?",
          {run_id, topic, after, sql::literal(std::to_string(most))})
    .transform([](const std::vector<row>& found) {
      std::vector<stored_message> messages;
      std::ranges::transform(found, std::back_inserter(messages),
                             to_stored_message);
      return messages;
    });
}

expected<void> read_body(const executor& tables, std::string_view run_id,
                         std::string_view topic, stored_message& message) {
  auto found = read_messages(tables, run_id, topic, message.ordinal - 1, 1,
                             INT32_MAX);
  if (!found)
    return std::unexpected(found.error());
  if (found->empty() || found->front().ordinal != message.ordinal)
    return refuse(errc::interrupted, "its next message was removed");
  message.json = std::move(found->front().json);
  return {};
}

expected<messages_by_run> read_message_ranges(const executor& tables,
                                              std::span<const value> ranges,
                                              std::size_t max_bytes) {
  return select_matching(tables,
                         "ordinal, "
                           + sql::if_at_most(tables.sql, "body", max_bytes)
                           + ", message_key, run_id",
                         message_ranges(ranges))
    .transform([](const std::vector<row>& found) {
      messages_by_run by_run;
      for (const auto& message : found)
        by_run[text_at(message, 3)].push_back(to_stored_message(message));
      for (auto& [run_id, messages] : by_run)
        std::ranges::sort(messages, {}, &stored_message::ordinal);
      return by_run;
    });
}

/// The position is the second element of the waiting record's array.
expected<void> read_next_messages(const executor& tables,
                                  std::span<const value> run_ids,
                                  std::int64_t most, std::size_t max_bytes,
                                  messages_by_run& found) {
  return tables.read(
    "SELECT mail.* FROM unnest(?) AS wanted, LATERAL (SELECT COALESCE(max("
    "split_part(split_part(result, ',', 2), ']', 1)::bigint), 0) AS last FROM "
    "{inbox_steps} WHERE run_id = wanted AND kind = 'message' AND name = "
    "'next' AND state = 'waiting' AND result LIKE '[\"call\",%') AS reader, "
    "LATERAL (SELECT ordinal, "
      + sql::if_at_most(tables.sql, "body", max_bytes)
      + ", message_key, run_id FROM {inbox_messages} WHERE run_id = wanted AND "
        "topic = 'call' AND ordinal BETWEEN last + 1 AND last + ? ORDER BY "
        "ordinal OFFSET 0) AS mail",
    {column_arrays("t", run_ids), most}, [&found](const row& message) {
      found[text_at(message, 3)].push_back(to_stored_message(message));
    });
}

expected<bool> are_in_mailbox(const executor& tables, std::string_view run_id,
                              std::span<const read_message> read) {
  std::vector<value> ranges;
  for (const auto& one : read)
    ranges.insert(ranges.end(), {run_id, one.topic, one.ordinal, one.ordinal});
  return select_matching(tables, "ordinal", message_ranges(ranges))
    .transform(
      [read](const auto& found) { return found.size() == read.size(); });
}

/// A key stays for a while, in a row without a topic.
expected<void> remove_messages(const executor& tables,
                               std::span<const read_message> read) {
  std::vector<value> removed;
  std::vector<value> kept;
  std::map<std::string_view, std::int64_t> window_starts;
  for (const auto& [run_id, topic, ordinal, key, is_open] : read) {
    removed.insert(removed.end(), {run_id, topic, ordinal, ordinal});
    if (key.empty())
      continue;
    kept.insert(kept.end(),
                {run_id, "", ordinal, key, is_open ? value{"open"} : value{}});
    if (ordinal > message_key_window)
      window_starts[run_id] = ordinal - message_key_window;
  }
  for (const auto& [run_id, start] : window_starts)
    removed.insert(removed.end(), {run_id, "", 0, start});
  return delete_matching(tables, message_ranges(removed)).and_then([&] {
    return tables.insert("INSERT INTO {inbox_messages} (run_id, topic, "
                         "ordinal, message_key, body) VALUES ?",
                         5, kept);
  });
}

expected<void> put_back_message(const executor& tables, std::string_view run_id,
                                std::string_view topic,
                                const stored_message& message) {
  return close_request(tables, run_id, message.key).and_then([&] {
    return tables.execute(
      "INSERT INTO {inbox_messages} (run_id, topic, ordinal, message_key, "
      "body) VALUES (?, ?, ?, ?, ?)",
      {run_id, topic, message.ordinal,
       message.key.empty() ? value{} : value{message.key}, message.json});
  });
}

expected<void> close_request(const executor& tables, std::string_view run_id,
                             std::string_view request_key) {
  return tables.execute("DELETE FROM {inbox_messages} WHERE run_id = ? AND "
                        "message_key = ? AND body = 'open'",
                        {run_id, request_key});
}

expected<run_counts> read_run_counts(const executor& tables,
                                     std::span<const value> run_ids) {
  return select_matching(
           tables, "run_id, kind, result, position + COALESCE(due_at, 0)",
           {.table = "{inbox_steps}",
            .condition = "run_id = ? AND kind IN ('mailbox', 'restart')",
            .values = run_ids})
    .transform([](const std::vector<row>& found) {
      run_counts by_run;
      for (const auto& record : found) {
        auto& count = by_run[text_at(record, 0)];
        auto result = text_at(record, 2);
        if (record.at(1).as_octets() == "mailbox") {
          count.last_ordinal = record.at(3).as_integer().value_or(0);
          count.awaited_topic = std::move(result);
        } else {
          count.round = leading_number<std::int64_t>(result).value_or(0);
        }
      }
      return by_run;
    });
}

expected<void> overwrite_steps(const executor& tables,
                               std::span<const value> values) {
  std::string mysql = "result = VALUES(result)";
  std::string others
    = "(run_id, kind, name) DO UPDATE SET result = excluded.result";
  for (const std::string column :
       {"state", "position", "started_at", "due_at", "ended_at"}) {
    std::string choice = ", ";
    choice.append(column)
      .append(" = CASE WHEN inbox_steps.kind = 'mailbox' THEN inbox_steps.")
      .append(column);
    mysql.append(choice).append(" ELSE VALUES(").append(column).append(") END");
    others.append(choice)
      .append(" ELSE excluded.")
      .append(column)
      .append(" END");
  }
  return insert_rows(
    tables,
    "INSERT INTO {inbox_steps} (run_id, kind, name, state, position, result, "
    "started_at, due_at, ended_at)",
    "ttttitiii", values, on_conflict(tables.sql, mysql, others));
}

expected<std::vector<row>> count_unread(const executor& tables,
                                        std::string_view run_id) {
  return tables.rows("SELECT topic, count(*) FROM {inbox_messages} "
                     "WHERE run_id = ? AND topic <> '' GROUP BY topic",
                     {run_id});
}

} // namespace inbox::store
