#include "inbox/store/mail/mail_batch.hpp"

#include <limits>

#include "inbox/statements/conditions.hpp"
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

// Both queries return a run id, a key, a counter and a text.
constexpr auto select_mailboxes
  = "SELECT run_id, '', position + COALESCE(due_at, 0), result FROM "
    "{inbox_steps}? WHERE run_id IN (?) AND kind = 'mailbox' AND name = "
    "'mailbox'";
constexpr auto select_keys
  = "SELECT run_id, message_key, 0, CASE WHEN topic = 'call' THEN body END "
    "FROM {inbox_messages} WHERE ";

constexpr auto insert_messages
  = "INSERT INTO {inbox_messages} (run_id, topic, ordinal, message_key, body, "
    "start_payload)";
constexpr auto message_types = "ttittt";
constexpr auto insert_mailboxes
  = "INSERT INTO {inbox_steps} (run_id, kind, name, state, position, due_at, "
    "result, started_at)";
constexpr auto mailbox_types = "ttttiiti";
constexpr auto wake_jobs
  = "UPDATE {jobs}? SET {retry_after} = ? WHERE {id} IN (?)";

/// Holds unless the key's lookup would lock a gap, as at SERIALIZABLE on MySQL.
sql::fragment can_look_for_keys(const signal_transaction& transaction) {
  return sql::literal(transaction.isolation.empty()
                        ? "1 = 1"
                        : std::string{transaction.isolation}
                            + " <> 'SERIALIZABLE'");
}

/// @param earlier the unread message of an actor that has the key, if any.
expected<signal_result> repeat_result(const subscription& queue,
                                      const job_signal& message,
                                      std::string_view earlier) {
  if (!earlier.empty() && is_for_actor(queue, message)
      && actor_message{earlier}.name() != actor_message{message.json}.name())
    return std::unexpected(key_clash());
  return signal_result::duplicate;
}

/// Reads the mailboxes, decides each message's result, and then writes.
class mail_writer {
public:
  mail_writer(const signal_statements& tables, const mail_by_receiver& mail,
              time_point now)
    : tables_(tables), mail_(mail), now_{now} {}

  expected<void> write() {
    if (auto found = read(); !found)
      return found;
    for (const auto& [job, messages] : mail_)
      for (auto* message : messages)
        number(*job, *message);
    if (rows_.empty())
      return {};
    return traits_of(tables_.sql()).has_writable_ctes ? write_together()
                                                      : write_each_table();
  }

private:
  struct mailbox {
    std::int64_t counter = 0;
    std::string awaited{};
    std::map<std::string, std::string> keys{}; ///< with their unread messages
  };

  expected<void> read() {
    std::vector<value> runs;
    std::vector<value> keys;
    for (const auto& [job, messages] : mail_) {
      if (job->is_new)
        continue;
      runs.emplace_back(job->run_id);
      for (const auto* message : messages)
        if (const auto& key = message->signal->message_key)
          keys.insert(keys.end(), {job->run_id, *key});
    }
    const auto index = by_primary_key(tables_.sql());
    // The order and the subquery, as in `prefer_ordered_index`, keep Postgres
    // from reading a whole mailbox through the primary key.
    if (traits_of(tables_.sql()).has_arrays && !keys.empty())
      return note(tables_.cells(
        std::string{select_mailboxes}
          + " UNION ALL SELECT found.* FROM unnest(?) AS wanted (run, key), "
            "LATERAL ("
          + select_keys
          + "run_id = run AND message_key BETWEEN key AND key AND (ordinal = "
            "ordinal OR 0 IN (SELECT count(*) FROM generate_series(1, 36000))) "
            "ORDER BY "
            "message_key LIMIT 1) AS found",
        {index, std::span<const value>{runs}, column_arrays("tt", keys)}));
    const key_match by_key{.table = {},
                           .condition = "run_id = ? AND message_key = ?",
                           .values = keys};
    const auto read_mailboxes = [&](std::span<const value> some, std::size_t) {
      return note(tables_.cells(select_mailboxes, {index, some}));
    };
    const auto read_keys = [&](std::span<const value> some) {
      return note(tables_.snapshot().cells(
        std::string{select_keys} + "(?) AND ?",
        {any_key_of(by_key, some), can_look_for_keys(tables_.transaction)}));
    };
    return in_chunks(runs, read_mailboxes).and_then([&] {
      return in_row_chunks(keys, 2, read_keys);
    });
  }

  /// A caller's connection may return a number as text.
  expected<void> note(const expected<std::vector<value>>& found) {
    return found.transform([this](const std::vector<value>& cells) {
      const auto text = [&cells](std::size_t at) {
        return std::string{cells.at(at).view().as_octets().value_or("")};
      };
      for (std::size_t at = 0; at < cells.size(); at += 4) {
        auto& box = boxes_[text(at)];
        if (const auto key = text(at + 1); !key.empty()) {
          box.keys[key] = text(at + 3);
          continue;
        }
        box.counter
          = leading_number<std::int64_t>(id_text(cells.at(at + 2))).value_or(0);
        box.awaited = text(at + 3);
      }
    });
  }

  void number(const signal_receiver& job, batched_signal& sent) {
    const auto& message = *sent.signal;
    auto& box = boxes_[job.run_id];
    sent.result = signal_result::stored;
    if (message.message_key)
      if (const auto [earlier, is_new] = box.keys.try_emplace(
            *message.message_key,
            message.name == actor_topic ? message.json : "");
          !is_new) {
        sent.result = repeat_result(tables_.queue, message, earlier->second);
        return;
      }
    rows_.insert(rows_.end(), {job.run_id, message.name, ++box.counter,
                               text_or_null(message.message_key),
                               stamped_body(*sent.queue, message,
                                            sent.sent_at(now_), sent.trace),
                               text_or_null(message.start)});
  }

  /// A message that a job waits for ends the wait, so that later ones cannot
  /// end a sleep or a pause before a retry. A resting actor has neither. Only
  /// the message that wakes a job is `delivered`.
  void deliver(signal_receiver& job, batched_signal& sent) {
    auto& awaited = boxes_[job.run_id].awaited;
    const bool is_awaited = sent.signal->name == awaited;
    const bool keeps_waiting = job.is_resting
                               && is_for_actor(*sent.queue, *sent.signal,
                                               job.unique_key);
    if (std::exchange(job.is_new, false)
        || (is_awaited && !(keeps_waiting && job.is_overdue))) {
      sent.result = signal_result::delivered;
      sent.wakes = true;
    }
    if (is_awaited && !keeps_waiting)
      awaited.clear();
    if (is_awaited && !std::exchange(job.is_overdue, true))
      woken_.push_back(job.id);
  }

  /// @returns the records of the mailboxes that have new messages.
  std::vector<value> deliver_all() {
    constexpr std::int64_t most = std::numeric_limits<std::int32_t>::max();
    std::vector<value> records;
    for (const auto& [job, messages] : mail_) {
      bool has_changed = false;
      for (auto* message : messages)
        if (message->result == signal_result::stored) {
          deliver(*job, *message);
          has_changed = true;
        }
      if (const auto& [counter, awaited, keys] = boxes_[job->run_id];
          has_changed)
        records.insert(
          records.end(),
          {job->run_id, "mailbox", "mailbox", "done", std::min(counter, most),
           counter > most ? value{counter - most} : value{},
           awaited.empty() ? value{} : value{awaited}, step_time(now_)});
    }
    return records;
  }

  [[nodiscard]] sql::fragment replacing_record() const {
    return on_conflict(tables_.sql(),
                       "position = VALUES(position), due_at = VALUES(due_at), "
                       "result = VALUES(result)",
                       "(run_id, kind, name) DO UPDATE SET position = "
                       "excluded.position, due_at = excluded.due_at, result = "
                       "excluded.result");
  }

  expected<void> write_together() {
    const auto records = deliver_all();
    const auto count = std::string{insert_mailboxes} + " ??";
    return tables_.run_pipelined(
      "WITH stored AS (" + std::string{insert_messages} + " ?) "
        + (woken_.empty() ? count
                          : ", counted AS (" + count + ") " + wake_jobs),
      {rows_to_insert(message_types, rows_),
       rows_to_insert(mailbox_types, records), replacing_record(),
       sql::fragment{}, now_, std::span<const value>{woken_}});
  }

  /// Only the library's own connection adds several messages at a time.
  [[nodiscard]] expected<void> insert(const std::string& head,
                                      const std::string& types,
                                      std::span<const value> rows,
                                      const sql::fragment& ending) const {
    if (auto* database = tables_.transaction.database)
      return insert_rows({*database, tables_.sql(), tables_.queue}, head, types,
                         rows, ending);
    return rows.empty()
             ? expected<void>{}
             : tables_.run(head + " ??", {rows_to_insert(types, rows), ending});
  }

  expected<void> write_each_table() {
    return insert(insert_messages, message_types, rows_,
                  on_conflict(tables_.sql(), "topic = topic",
                              "(run_id, message_key) DO NOTHING"))
      .and_then([this] { return find_unseen_duplicate(); })
      .and_then([this] {
        return insert(insert_mailboxes, mailbox_types, deliver_all(),
                      replacing_record());
      })
      .and_then([this] { return wake(); });
  }

  /// An old snapshot may have lacked the key, but it has the transaction's own
  /// row.
  [[nodiscard]] expected<void> find_unseen_duplicate() const {
    auto& sent = *mail_.begin()->second.front();
    if (!tables_.transaction.may_read_old_snapshot()
        || !sent.signal->message_key)
      return {};
    return tables_.snapshot()
      .first(
        "SELECT 1 FROM {inbox_messages} WHERE run_id = ? AND topic = ? AND "
        "ordinal = ?",
        {rows_.at(0), rows_.at(1), rows_.at(2)})
      .transform([&sent](const auto& own_row) {
        if (!own_row)
          sent.result = signal_result::duplicate;
      });
  }

  /// A claim that has skipped a job locks its index entry for a moment. A
  /// caller's connection keeps its own time-out.
  [[nodiscard]] expected<void> wake() const {
    const std::string waits
      = tables_.transaction.may_read_old_snapshot()
          ? ""
          : "/*M! SET STATEMENT innodb_lock_wait_timeout = 10 FOR */ ";
    const auto index = is_standard_table(tables_.queue.description)
                         ? by_primary_key(tables_.sql())
                         : sql::fragment{};
    return in_chunks(woken_, [&](std::span<const value> ids, std::size_t) {
      return tables_.run(waits + wake_jobs, {index, now_, ids});
    });
  }

  const signal_statements& tables_;
  const mail_by_receiver& mail_;
  time_point now_;
  std::map<std::string, mailbox> boxes_; ///< by run id
  std::vector<value> rows_;              ///< of the new messages
  std::vector<value> woken_;
};

} // namespace

/// An actor has no trace of its own; each message has one in its stamp.
expected<void> add_messages(const signal_statements& tables,
                            const mail_by_receiver& mail, time_point now) {
  auto done = mail_writer{tables, mail, now}.write();
  for (const auto& [job, messages] : mail)
    for (const auto* sent : messages)
      if (done && sent->result && sent->result != signal_result::duplicate
          && !sent->trace.empty()
          && !is_for_actor(tables.queue, *sent->signal, job->unique_key)
          && !std::exchange(job->has_trace, true))
        done = pass_trace(tables, job->id, sent->trace);
  return done;
}

expected<signal_result> add_message(const signal_statements& tables,
                                    signal_receiver job,
                                    const job_signal& message, time_point now) {
  batched_signal sent{
    .queue = &tables.queue, .signal = &message, .trace = trace_scope::copy()};
  return add_messages(tables, {{&job, {&sent}}}, now).and_then([&sent] {
    return sent.result;
  });
}

expected<signal_result> look_for_key(const signal_statements& tables,
                                     const argument& run_id,
                                     const job_signal& message) {
  return tables.snapshot()
    .cells(std::string{select_keys} + "run_id = ? AND message_key = ? AND ?",
           {run_id, text_or_null(message.message_key),
            can_look_for_keys(tables.transaction)})
    .and_then([&](const std::vector<value>& found) -> expected<signal_result> {
      if (found.empty())
        return signal_result::stored;
      return repeat_result(tables.queue, message,
                           found.back().view().as_octets().value_or(""));
    });
}

expected<void> pass_trace(const signal_statements& tables, const value& job,
                          const header_map& trace) {
  if (trace.empty() || !tables.queue.description.has(column_role::headers))
    return {};
  return tables.first("SELECT {headers} FROM {jobs} WHERE {id} = ?", {job})
    .and_then([&](const std::optional<std::string>& stored) -> expected<void> {
      auto headers = parse_headers(stored.value_or(""));
      if (!headers || has_traceparent(*headers))
        return {};
      headers->insert(trace.begin(), trace.end());
      const auto json = to_json(*headers);
      return json ? tables.run("UPDATE {jobs} SET {headers} = ? WHERE {id} = ?",
                               {value::json(*json), job})
                  : expected<void>{};
    });
}

} // namespace inbox::store
