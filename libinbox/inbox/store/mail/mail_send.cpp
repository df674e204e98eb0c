#include "inbox/store/mail/mail_send.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/mailbox.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::store {

namespace {

/// The counter goes on in due_at, where position cannot hold it. Citus
/// fails on the short form of CASE in an INSERT.
std::string count_message(const std::string& box) {
  const auto when_full = "CASE WHEN " + box + "position = 2147483647 THEN ";
  return "due_at = " + when_full + "COALESCE(" + box
         + "due_at, 0) + 1 END, position = " + box + "position + " + when_full
         + "0 ELSE 1 END";
}

expected<void> insert_message(const signal_statements& tables,
                              const std::string& run_id,
                              const job_signal& message, time_point now) {
  const auto& sql = tables.sql();
  const auto body = stamped_body(tables.queue, message, now,
                                 trace_scope::copy());
  return tables
    .run("INSERT INTO {inbox_steps}? (run_id, kind, name, state, position, "
         "started_at) VALUES (?, 'mailbox', 'mailbox', 'done', 1, ?)?",
         {sql::literal(traits_of(sql).has_on_duplicate_key ? "" : " AS box"),
          run_id, step_time(now),
          on_conflict(
            sql, count_message(""),
            "(run_id, kind, name) DO UPDATE SET " + count_message("box."))})
    .and_then([&] {
      return tables.run(
        "INSERT INTO {inbox_messages} (run_id, ordinal, topic, message_key, "
        "body, start_payload) SELECT run_id, position + COALESCE(due_at, 0), "
        "?, ?, ?, ? "
        "FROM {inbox_steps} WHERE run_id = ? AND kind = 'mailbox' AND name = "
        "'mailbox'?",
        {message.name, text_or_null(message.message_key), body,
         text_or_null(message.start), run_id,
         on_conflict(sql, "topic = topic",
                     "(run_id, message_key) DO NOTHING")});
    })
    .map_error(with_mailbox_advice);
}

/// Whether the message that was just counted was also stored.
expected<bool> is_new_message(const signal_statements& tables,
                              const std::string& run_id,
                              const job_signal& message) {
  if (!message.message_key)
    return true;
  return tables.snapshot()
    .first(
      "SELECT 1 FROM {inbox_messages} WHERE run_id = ? AND topic = ? "
      "AND ordinal = (SELECT position + COALESCE(due_at, 0) FROM {inbox_steps} "
      "WHERE run_id = ? AND kind = 'mailbox' AND name = 'mailbox')",
      {run_id, message.name, run_id})
    .map([](const auto& found) { return found.has_value(); });
}

} // namespace

/// At SERIALIZABLE, MySQL would lock a gap for each new key.
expected<bool> is_duplicate(const signal_statements& tables,
                            const argument& run_id, const job_signal& message) {
  if (!message.message_key)
    return false;
  const auto isolation = tables.transaction.isolation;
  return tables.snapshot()
    .first("SELECT CASE WHEN topic = ? THEN body END FROM {inbox_messages} "
           "WHERE run_id = ? AND message_key = ? AND ? <> 'SERIALIZABLE'",
           {message.name, run_id, *message.message_key,
            sql::literal(isolation.empty() ? "''" : std::string{isolation})})
    .map_error(with_mailbox_advice)
    .and_then([&](const auto& first) -> expected<bool> {
      if (first && !first->empty() && is_for_actor(tables.queue, message)
          && actor_message{*first}.name() != actor_message{message.json}.name())
        return tl::make_unexpected(key_clash());
      return first.has_value();
    });
}

/// On MySQL, inserting a duplicate would lock a gap that the messages of other
/// jobs need.
expected<signal_result> add_message(const signal_statements& tables,
                                    const std::string& run_id,
                                    const job_signal& message, time_point now) {
  const auto duplicate = [](bool) { return signal_result::duplicate; };
  if (!tables.transaction.isolation.empty())
    if (const auto known = is_duplicate(tables, run_id, message);
        !known || *known)
      return known.map(duplicate);
  const auto is_new
    = insert_message(tables, run_id, message, now).and_then([&] {
        return is_new_message(tables, run_id, message);
      });
  if (!is_new)
    return tl::make_unexpected(is_new.error());
  if (!*is_new)
    return is_duplicate(tables, run_id, message).map(duplicate);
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

} // namespace inbox::store
