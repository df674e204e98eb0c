#include "inbox/store/mail/queued_mail.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/mail/step_sends.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

constexpr std::size_t longest_pair_receiver = 200;

constexpr auto insert_mail_text
  = "INSERT INTO {jobs} (queue, partition_key, unique_key, payload, headers, "
    "run_at, created_at) VALUES ";

/// @param receiver as `receiver_in` returns it.
std::string mail_key_prefix(std::string_view receiver) {
  return "inbox.to:" + stable_hash{}.add_bytes(receiver).hex();
}

std::string new_mail_key(std::string_view partition_key, time_point now) {
  return mail_key_prefix(receiver_in(partition_key)) + ":"
         + std::to_string(now.time_since_epoch().count())
         + new_run_id().substr(0, 12);
}

expected<bool> has_queued_mail(const signal_statements& tables,
                               const std::string& unique_key) {
  const auto ordered = sql::prefer_ordered_index(tables.queue.description);
  const auto key = sql::literal(sql::active_key_column(tables.sql()));
  const auto partition = mail_partition({}, unique_key);
  const auto prefix = mail_key_prefix(
    to_printable(unique_key, longest_pair_receiver));
  return tables.snapshot()
    .first("SELECT id FROM (SELECT COALESCE((SELECT id FROM {jobs} WHERE queue "
           "= ? AND "
           "partition_key BETWEEN ? AND ? AND partition_key IS NOT NULL AND "
           "finished_at IS NULL AND result IS NULL? ORDER BY partition_key, id "
           "LIMIT 1), (SELECT id FROM {jobs} WHERE ? BETWEEN ? AND ? AND ? IS "
           "NOT NULL AND finished_at IS NULL AND result IS NULL? ORDER BY ? "
           "LIMIT 1)) AS id) AS inbox_first WHERE id IS NOT NULL",
           {signals_queue, partition, partition, ordered, key, prefix + ":",
            prefix + ";", key, ordered, key})
    .map([](const auto& found) { return found.has_value(); });
}

expected<std::optional<value>> find_actor_cell(const signal_statements& tables,
                                               const std::string& column,
                                               const std::string& unique_key) {
  return tables.snapshot().first_value(
    "SELECT " + column
      + " FROM {jobs} WHERE {filter:in_queue} AND "
        "{unfinished} AND ?",
    {sql::by_unique_key(tables.queue.description, argument{unique_key}.write,
                        sql::literal(sql::active_key_column(tables.sql())))});
}

expected<bool> is_known_request(const signal_statements& tables,
                                const job_signal& message) {
  if (!message.message_key)
    return false;
  return find_actor_cell(tables, "run_id", message.key.value_or(""))
    .and_then([&](const std::optional<value>& run) {
      return tables.snapshot().first(
        "SELECT 1 FROM {inbox_messages} WHERE run_id = ? AND message_key = ?",
        {run.value_or(""), *message.message_key});
    })
    .map([](const auto& found) { return found.has_value(); });
}

expected<bool> is_locked_elsewhere(const signal_statements& tables,
                                   const std::string& unique_key) {
  return find_actor_cell(tables, "id", unique_key)
    .and_then([&tables](const std::optional<value>& id) -> expected<bool> {
      if (!id)
        return false;
      return tables.snapshot()
        .first("SELECT 1 FROM {jobs} WHERE id = ??",
               {*id, for_update(tables.sql(), true)})
        .map([](const auto& locked) { return !locked; });
    });
}

} // namespace

std::string mail_partition(std::string_view sender, std::string_view receiver) {
  return sender.empty() ? to_printable(receiver, 250)
                        : std::string{sender} + ">"
                            + to_printable(receiver, longest_pair_receiver);
}

std::string_view receiver_in(std::string_view partition_key) {
  const auto end = partition_key.find_first_not_of("0123456789");
  return end > 0 && end < partition_key.size() && partition_key[end] == '>'
           ? partition_key.substr(end + 1)
           : std::string_view{};
}

bool is_mail_of_pair(const new_row& job) {
  return job.group == signals_queue && job.partition_key
         && !receiver_in(*job.partition_key).empty() && !job.unique_key
         && job.delay == duration::zero() && !job.run_at && !job.priority
         && !job.expires;
}

expected<void> insert_mail(const executor& tables,
                           std::span<const new_row* const> jobs,
                           time_point now) {
  std::vector<value> values;
  for (const auto* job : jobs) {
    auto headers = to_json(job->headers);
    if (!headers)
      return tl::make_unexpected(std::move(headers).error());
    const auto partition = job->partition_key.value_or("");
    values.insert(values.end(),
                  {signals_queue, partition, new_mail_key(partition, now),
                   job->payload, value::json(std::move(*headers)), now, now});
  }
  return tables.insert(std::string{insert_mail_text} + "?", 7, values);
}

expected<void> queue_mail(const signal_statements& tables,
                          const job_signal& message, time_point now) {
  const auto headers = to_json(trace_scope::copy());
  const auto partition = mail_partition(no_sender, message.key.value_or(""));
  return write_signal_request(tables.queue.group(), message)
    .and_then([&](const std::string& payload) {
      return tables.run(std::string{insert_mail_text} + "(?, ?, ?, ?, ?, ?, ?)",
                        {signals_queue, partition, new_mail_key(partition, now),
                         payload, value::json(headers.value_or("{}")), now,
                         now});
    });
}

run_query mail_by_receiver_runs(const executor& tables, std::string columns,
                                std::size_t limit) {
  const std::string key = sql::active_key_column(tables.sql);
  return {.columns = std::move(columns),
          .condition = key + " BETWEEN $0 AND $1 AND " + key
                       + " IS NOT NULL AND finished_at IS NULL AND result IS "
                         "NULL",
          .order = key,
          .limit = limit,
          .width = 2};
}

void add_receiver(run_query& query, std::string_view unique_key) {
  const auto prefix = mail_key_prefix(
    to_printable(unique_key, longest_pair_receiver));
  query.values.insert(query.values.end(), {prefix + ":", prefix + ";"});
}

run_query mail_by_partition_runs(const executor& tables, std::string columns,
                                 std::size_t limit) {
  return partition_runs(tables, std::move(columns), limit, "result IS NULL");
}

void add_partition(run_query& query, std::string partition_key) {
  query.values.insert(query.values.end(),
                      {signals_queue, std::move(partition_key), INT64_MIN});
}

expected<void> mail_check::begin(const executor& tables,
                                 std::span<const value> keys,
                                 const std::set<std::string>& pairs) {
  auto inserted = mail_by_partition_runs(tables, "partition_key", 1);
  auto sent = mail_by_receiver_runs(tables, "partition_key", 1);
  for (const auto& key : keys) {
    const auto text = key.view().as_octets().value_or("");
    add_partition(inserted, mail_partition({}, text));
    add_receiver(sent, text);
  }
  for (const auto& pair : pairs)
    add_partition(inserted, pair);
  const auto note = [this](const row& job) {
    const auto partition = text_at(job, 0);
    partitions_.insert(partition);
    if (const auto receiver = receiver_in(partition); !receiver.empty())
      receivers_.emplace(receiver);
  };
  return read_runs_later(tables, inserted, note).and_then([&] {
    return read_runs_later(tables, sent, note);
  });
}

bool mail_check::has_mail(std::string_view unique_key) const {
  return (!partitions_.empty()
          && partitions_.contains(mail_partition({}, unique_key)))
         || (!receivers_.empty()
             && receivers_.contains(
               to_printable(unique_key, longest_pair_receiver)));
}

/// Only the lock tells whether a request key is a duplicate. A step locks its
/// receivers in one order, and so may wait.
expected<bool> must_queue_mail(const signal_statements& tables,
                               const job_signal& message) {
  if (tables.transaction.has_mail_order || !message.start
      || !is_for_actor(tables.queue, message)
      || !is_standard_table(tables.queue.description))
    return false;
  if (message.queued)
    return true;
  const auto key = message.key.value_or("");
  return has_queued_mail(tables, key).and_then([&](bool has_mail) {
    if (has_mail)
      return is_known_request(tables, message).map(std::logical_not{});
    return message.message_key || !traits_of(tables.sql()).has_row_locks()
               || step_sends::of(tables.transaction) != nullptr
             ? expected<bool>{false}
             : is_locked_elsewhere(tables, key);
  });
}

expected<bool> has_mail_of_no_sender(const executor& tables,
                                     std::string_view unique_key) {
  auto query = mail_by_partition_runs(tables, "id", 1);
  add_partition(query, mail_partition(no_sender, unique_key));
  return select_runs(tables, query).map([](const std::vector<row>& found) {
    return !found.empty();
  });
}

/// MySQL assigns from left to right, so the status comes last.
expected<void> mark_routed(const executor& tables, std::span<const value> ids,
                           signal_result result, time_point now) {
  return in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    return tables
      .run("UPDATE {jobs}? SET result = ?, finished_at = CASE WHEN status = "
           "'pending' THEN ? ELSE finished_at END, last_error = NULL, status = "
           "CASE WHEN status = 'pending' THEN 'done' ELSE status END "
           "WHERE id IN (?) AND result IS NULL",
           {by_primary_key(tables.sql), to_string(result), now, some})
      .and_then([&some](const execution& done) -> expected<void> {
        if (done.affected == some.size())
          return {};
        return refuse(errc::interrupted, "another attempt has sent the signal");
      });
  });
}

} // namespace inbox::store
