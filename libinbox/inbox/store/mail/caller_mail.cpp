#include "inbox/store/mail/caller_mail.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/keyed_jobs.hpp"
#include "inbox/store/mail/mail_batch.hpp"
#include "inbox/store/mail/mail_way.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::store {

namespace {

class caller_mail {
public:
  caller_mail(const signal_statements& tables, const job_signal& message,
              std::string key, time_point now)
    : tables_{tables}, message_{message}, key_{std::move(key)}, now_{now} {}

  /// @returns nothing if `write_to_job` has to do it.
  expected<std::optional<signal_result>> send() {
    const bool may_lock = !message_.queued
                          && !tables_.transaction.sees_present.empty();
    if (may_lock || !message_.start)
      if (auto found = find_facts(may_lock); !found)
        return std::unexpected(std::move(found).error());
    if (!message_.start && job_.id.is_null() && !facts_.has_earlier_mail)
      return std::nullopt;
    if (choose_way(facts_) == mail_way::queue)
      return queue();
    if (job_.id.is_null() && traits_of(tables_.sql()).has_privilege_functions)
      if (auto started = start(); !started)
        return std::unexpected(std::move(started).error());
    if (job_.id.is_null())
      return std::nullopt;
    return add_message(tables_, job_, message_, now_);
  }

private:
  [[nodiscard]] sql::fragment select_of_actor(std::string column) const {
    return [this, column = std::move(column)](sql::writer& out) {
      const auto& jobs = tables_.queue.description;
      out.text("(SELECT " + column + " FROM ").name(jobs.name());
      out.text(" WHERE finished_at IS NULL AND COALESCE(queue, queue) = ");
      out.bind_value(tables_.queue.group()).text(" AND ");
      out.put(sql::by_unique_key(
        jobs, argument{key_}.write,
        sql::literal(sql::active_key_column(tables_.sql()))));
      out.text(" LIMIT 1)");
    };
  }

  /// Only the lock tells whether a request key is a duplicate, so that waits. A
  /// sender needs neither the table of replies nor a grant for it.
  expected<void> find_facts(bool may_lock) {
    const auto& sql = tables_.sql();
    const auto present = sql::literal(
      may_lock ? std::string{tables_.transaction.sees_present} : "1 = 0");
    const auto replies = sql.quote_table(
      own_table(tables_.queue.description.name(), "inbox_replies"));
    const sql::fragment reads_replies = [&](sql::writer& out) {
      if (!traits_of(sql).has_privilege_functions || !message_.message_key)
        out.text("1 = 0");
      else
        out.text("has_table_privilege(to_regclass(")
          .bind_value(replies)
          .text("), 'SELECT')");
    };
    mail_check check;
    check.add(key_);
    return tables_.snapshot()
      .cells(
        "SELECT is_present, has_mail, actor, run, (SELECT ? FROM {jobs} WHERE "
        "id = actor AND run_id = run AND {filter:unfinished} AND is_present = "
        "1 AND has_mail = 0?), CASE WHEN ? THEN 1 END FROM (SELECT CASE WHEN ? "
        "THEN 1 ELSE 0 END AS is_present, CASE WHEN ? THEN 1 ELSE 0 END AS "
        "has_mail LIMIT 1) AS facts LEFT JOIN ? AS found ON 1 = 1",
        {wake_state(now_),
         may_lock ? for_update(sql, !message_.message_key) : sql::fragment{},
         reads_replies, present, check.any(tables_, now_),
         select_of_actor("id AS actor, run_id AS run")})
      .transform([this](const std::vector<value>& cells) {
        const auto text = [&cells](std::size_t at) {
          return cells.at(at).is_null() ? "" : id_text(cells.at(at));
        };
        job_ = {.id = text(2).empty() ? value{} : cells.at(2),
                .unique_key = key_,
                .run_id = text(3)};
        job_.read_wake_state(cells.at(4));
        facts_ = {.holds_receiver = job_.id.is_null() || !text(4).empty(),
                  .has_earlier_mail = text(1) == "1",
                  .sees_present = text(0) == "1"};
        reads_replies_ = text(5) == "1";
      });
  }

  expected<signal_result> queue() const {
    if (!message_.queued && message_.message_key)
      if (auto known = look_for_key(tables_, select_of_actor("run_id"),
                                    message_);
          known != signal_result::stored)
        return known;
    return queue_mail(tables_, message_, key_, now_).transform([] {
      return signal_result::stored;
    });
  }

  /// It starts nothing beside a dead actor, for a request that has its reply,
  /// or if another sender was first.
  expected<void> start() {
    const auto& name = tables_.queue.description.name();
    const sql::fragment is_unanswered = [&](sql::writer& out) {
      if (!reads_replies_)
        return;
      out.text(" AND NOT EXISTS (SELECT 1 FROM ");
      out.name(own_table(name, "inbox_replies")).text(" WHERE request_key = ");
      out.bind_value(message_.message_key.value_or(""));
      out.text(" AND actor_key = ").bind_value(key_).text(")");
    };
    job_.run_id = new_run_id();
    job_.is_new = true;
    return tables_
      .first_value(
        "INSERT INTO {jobs} (queue, unique_key, payload, run_id, run_at, "
        "created_at) SELECT ?, ?, ?, ?, ?, ? WHERE NOT EXISTS (SELECT 1 FROM "
        "{jobs} WHERE unique_key = ? AND finished_at IS NOT NULL AND {dead}?)? "
        "ON CONFLICT DO NOTHING RETURNING id",
        {tables_.queue.group(), key_, initial_state, job_.run_id, now_, now_,
         key_, skip_long_history(tables_.queue, argument{key_}.write),
         is_unanswered})
      .transform([this](const auto& id) { job_.id = id.value_or(value{}); });
  }

  const signal_statements& tables_;
  const job_signal& message_;
  std::string key_;
  time_point now_;
  mail_facts facts_;
  signal_receiver job_;
  bool reads_replies_ = false;
};

/// Nothing unless the message is for a typed actor.
expected<std::optional<std::string>>
find_actor_key(const signal_statements& tables, const job_signal& message) {
  if (!message.is_message || message.name != actor_topic
      || !is_standard_table(tables.queue.description))
    return std::nullopt;
  auto key = message.key ? message.key
                         : tables.snapshot().first(
                           "SELECT unique_key FROM {jobs} WHERE id = ? AND "
                           "{filter:unfinished}",
                           {message.job});
  if (key && !is_for_actor(tables.queue, message, key->value_or("")))
    key->reset();
  return key;
}

} // namespace

expected<signal_result> send_as_caller(const signal_statements& tables,
                                       const job_signal& signal, time_point now,
                                       const signal_keeper& keep) {
  const auto key = find_actor_key(tables, signal);
  if (!key)
    return std::unexpected(key.error());
  const auto sent = *key ? caller_mail{tables, signal, **key, now}.send()
                         : std::nullopt;
  if (!sent)
    return std::unexpected(sent.error());
  return *sent ? **sent : write_to_job(tables, signal, now, keep);
}

} // namespace inbox::store
