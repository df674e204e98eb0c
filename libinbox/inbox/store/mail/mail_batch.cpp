#include "inbox/store/mail/mail_batch.hpp"

#include <limits>

#include "inbox/statements/array_literal.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox::store {

namespace {

/// Only the first message that a job waits for is `delivered`.
void set_mail_result(signal_receiver& job, batched_signal& message,
                     bool is_stored, bool is_awaited, bool& was_woken) {
  const bool wakes = is_stored && is_awaited && !std::exchange(was_woken, true);
  message.result = is_stored ? signal_result::stored : signal_result::duplicate;
  if (std::exchange(job.is_new, false) || wakes) {
    message.result = signal_result::delivered;
    message.wakes = true;
  }
}

/// A receiver's messages are the elements from `low` to `high` of the arrays.
/// No two sets are joined, so the plan is linear whatever the estimates are.
/// The subqueries keep those low, and with them the hash tables that it sets
/// up.
constexpr std::string_view add_postgres_mail = R"(WITH mail AS MATERIALIZED (
  SELECT job, run, n, awaited, COALESCE(counter, 0) + n - low + 1 AS ordinal,
    (?::text[])[n] AS topic
  FROM (SELECT job, run, low, box.*,
      unnest(ARRAY(SELECT generate_series(low, high))) AS n
    FROM unnest((SELECT ?::bigint[]), (SELECT ?::text[]), (SELECT ?::int[]),
      (SELECT ?::int[])) AS receiver (job, run, low, high)
    LEFT JOIN LATERAL (
      SELECT position + COALESCE(due_at, 0) AS counter, result AS awaited
      FROM {inbox_steps}
      WHERE run_id = run AND kind = 'mailbox' AND name = 'mailbox' OFFSET 0
    ) AS box ON TRUE) AS numbered
), stored AS (
  INSERT INTO {inbox_messages}
    (run_id, topic, ordinal, message_key, body, start_payload)
  SELECT run, topic, ordinal, (?::text[])[n], (?::text[])[n], (?::text[])[n]
  FROM mail ON CONFLICT (run_id, message_key) DO NOTHING
  RETURNING run_id, ordinal
), sent AS MATERIALIZED (
  SELECT *, (run, ordinal) IN (SELECT * FROM stored) AS is_stored FROM mail
), counted AS (
  INSERT INTO {inbox_steps}
    (run_id, kind, name, state, position, due_at, result, started_at)
  SELECT run, 'mailbox', 'mailbox', 'done', LEAST(max(ordinal), 2147483647),
    NULLIF(GREATEST(max(ordinal) - 2147483647, 0), 0),
    CASE WHEN NOT bool_or(topic = awaited) THEN awaited END, ?::bigint
  FROM sent WHERE is_stored GROUP BY run, awaited
  ON CONFLICT (run_id, kind, name) DO UPDATE SET position = excluded.position,
    due_at = excluded.due_at, result = excluded.result
), woken AS (
  UPDATE {jobs} SET run_at = ? WHERE id = ANY (ARRAY(
    SELECT job FROM sent WHERE is_stored AND topic = awaited))
) SELECT is_stored::int, (topic = awaited)::int FROM sent ORDER BY n)";

} // namespace

expected<void> add_in_one_statement(const signal_statements& tables,
                                    const mail_by_receiver& mail,
                                    time_point now) {
  std::vector<const batched_signal*> all;
  std::vector<std::array<std::string, 4>> receivers;
  for (const auto& [job, messages] : mail) {
    receivers.push_back({id_text(job->id), quoted_element(job->run_id),
                         std::to_string(all.size() + 1),
                         std::to_string(all.size() + messages.size())});
    for (const auto* message : messages)
      all.push_back(message);
  }
  const auto column = [&receivers](std::size_t at) {
    return array_literal(receivers, [at](const auto& job) { return job[at]; });
  };
  const auto field = [&all](auto member) {
    return array_literal(all, [member](const batched_signal* message) {
      const std::optional<std::string_view> text{message->signal->*member};
      return text ? quoted_element(*text) : "NULL";
    });
  };
  const auto bodies = array_literal(all, [now](const batched_signal* message) {
    return quoted_element(stamped_body(*message->queue, *message->signal,
                                       message->sent_at(now), message->trace));
  });
  return tables
    .cells(add_postgres_mail,
           {field(&job_signal::name), column(0), column(1), column(2),
            column(3), field(&job_signal::message_key), bodies,
            field(&job_signal::start), step_time(now), now})
    .map_error(with_mailbox_advice)
    .map([&mail](const std::vector<value>& sent) {
      std::size_t at = 0;
      for (const auto& [job, messages] : mail)
        for (bool was_woken = false; auto* message : messages) {
          set_mail_result(*job, *message, id_text(sent.at(at)) == "1",
                          id_text(sent.at(at + 1)) == "1", was_woken);
          at += 2;
        }
    });
}

namespace {

/// For MySQL and SQLite, where a statement writes one table.
class mail_writer {
public:
  mail_writer(const executor& tables, const mail_by_receiver& mail,
              time_point now)
    : tables_(tables), mail_(mail), now_{now} {}

  expected<void> write() {
    return read_mailboxes()
      .and_then([this] { return insert(); })
      .and_then([this] { return find_stored(); })
      .and_then([this] { return count(); })
      .and_then([this] { return wake(); });
  }

private:
  struct mailbox {
    std::int64_t counter = 0;
    std::string awaited{};
    std::set<std::int64_t> stored{}; ///< ordinals of new messages with keys
  };

  expected<void> read_mailboxes() {
    std::vector<value> runs;
    for (const auto& [job, messages] : mail_)
      runs.emplace_back(job->run_id);
    return select_matching(
             tables_, "run_id, position + COALESCE(due_at, 0), result",
             {.table = "{inbox_steps}",
              .condition
              = "run_id = ? AND kind = 'mailbox' AND name = 'mailbox'",
              .values = runs})
      .map([this](const std::vector<row>& found) {
        for (const auto& box : found)
          boxes_[text_at(box, 0)] = {
            .counter = box.at(1).as_integer().value_or(0),
            .awaited = text_at(box, 2)};
      });
  }

  expected<void> insert() {
    std::vector<value> rows;
    for (const auto& [job, messages] : mail_)
      for (auto ordinal = boxes_[job->run_id].counter;
           const auto* next : messages) {
        const auto& message = *next->signal;
        rows.insert(rows.end(), {job->run_id, message.name, ++ordinal,
                                 text_or_null(message.message_key),
                                 stamped_body(*next->queue, message,
                                              next->sent_at(now_), next->trace),
                                 text_or_null(message.start)});
        if (message.message_key)
          keyed_.insert(keyed_.end(), {job->run_id, message.name, ordinal});
      }
    return tables_.insert(
      "INSERT INTO {inbox_messages} (run_id, topic, "
      "ordinal, message_key, body, start_payload) VALUES ??",
      6, rows,
      on_conflict(tables_.sql, "topic = topic",
                  "(run_id, message_key) DO NOTHING"));
  }

  expected<void> find_stored() {
    return select_matching(
             tables_, "run_id, ordinal",
             {.table = "{inbox_messages}",
              .condition = "run_id = ? AND topic = ? AND ordinal = ?",
              .values = keyed_})
      .map([this](const std::vector<row>& found) {
        for (const auto& message : found)
          boxes_[text_at(message, 0)].stored.insert(
            message.at(1).as_integer().value_or(0));
      });
  }

  expected<void> count() {
    constexpr std::int64_t most = std::numeric_limits<std::int32_t>::max();
    std::vector<value> rows;
    for (const auto& [job, messages] : mail_) {
      auto& [counter, awaited, stored] = boxes_[job->run_id];
      bool was_woken = false;
      for (auto* next : messages)
        set_mail_result(
          *job, *next, stored.contains(++counter) || !next->signal->message_key,
          next->signal->name == awaited, was_woken);
      if (was_woken)
        woken_.push_back(job->id);
      rows.insert(rows.end(),
                  {job->run_id, "mailbox", "mailbox", "done",
                   std::min(counter, most),
                   counter > most ? value{counter - most} : value{},
                   was_woken || awaited.empty() ? value{} : value{awaited},
                   step_time(now_)});
    }
    return tables_.insert(
      "INSERT INTO {inbox_steps} (run_id, kind, name, state, position, due_at, "
      "result, started_at) VALUES ??",
      8, rows,
      on_conflict(tables_.sql,
                  "position = VALUES(position), due_at = VALUES(due_at), "
                  "result = VALUES(result)",
                  "(run_id, kind, name) DO UPDATE SET position = "
                  "excluded.position, due_at = excluded.due_at, result = "
                  "excluded.result"));
  }

  /// A claim that has skipped a job locks its index entry for a moment.
  expected<void> wake() const {
    return in_chunks(woken_, [this](std::span<const value> ids, std::size_t) {
      return tables_.execute(
        "/*M! SET STATEMENT innodb_lock_wait_timeout = 10 FOR */ "
        "UPDATE {jobs}? SET run_at = ? WHERE id IN (?)",
        {by_primary_key(tables_.sql), now_, ids});
    });
  }

  const executor& tables_;
  const mail_by_receiver& mail_;
  time_point now_;
  std::map<std::string, mailbox> boxes_; ///< by run id
  std::vector<value> keyed_; ///< primary keys of those that may be duplicates
  std::vector<value> woken_;
};

} // namespace

expected<void> add_messages(const executor& tables,
                            const mail_by_receiver& mail, time_point now) {
  if (mail.empty())
    return {};
  if (!tables.traits().has_writable_ctes)
    return mail_writer{tables, mail, now}.write().map_error(
      with_mailbox_advice);
  return add_in_one_statement(
    {.transaction = signals_on(tables.database, tables.sql),
     .queue = *tables.of.queue},
    mail, now);
}

} // namespace inbox::store
