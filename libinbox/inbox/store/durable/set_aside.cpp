#include "inbox/store/durable/set_aside.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/mail/mail_stamp.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

constexpr std::size_t max_aside_reason_size = 2000;

std::string aside_run_id(const executor& tables) {
  const bool has_groups = tables.of.jobs->has(column_role::group);
  return "aside:"
         + stable_hash{}
             .add_field(tables.of.name->name())
             .add_field(has_groups ? tables.of.queue->group() : "")
             .hex();
}

std::string aside_details(const aside_message& message,
                          const value_view& unique_key) {
  nlohmann::json details{
    {"topic", message.topic},
    {"reason", to_printable(message.reason, max_aside_reason_size)}};
  if (!unique_key.is_null())
    details["key"] = id_text(unique_key);
  if (!message.request_key.empty() && is_own_key(message.request_key))
    details["request_key"] = message.request_key;
  return details.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

stored_aside to_stored_aside(const subscription& queue, const row& stored) {
  const auto details = nlohmann::json::parse(text_at(stored, 3), nullptr,
                                             false);
  const auto text = [&details](const char* name) -> std::optional<std::string> {
    const auto found = details.find(name);
    if (found == details.end() || !found->is_string())
      return std::nullopt;
    return found->get<std::string>();
  };
  const auto number = stored.at(1).as_integer().value_or(0);
  const auto key = text("key").value_or("");
  auto json = text_at(stored, 2);
  take_stamp(json); // 0.3.0 copies it
  return {.message = {.state = mail_state::set_aside,
                      .job = text_at(stored, 0),
                      .number = number,
                      .topic = text("topic").value_or(""),
                      .json = std::move(json),
                      .message_key = text("request_key"),
                      .reason = text("reason").value_or(""),
                      .at = time_point{duration{number}},
                      .actor_key = std::string{text("topic") == actor_topic
                                                   && is_actor_key(queue, key)
                                                 ? bare_key(queue, key)
                                                 : ""}},
          .actor_key = text("key")};
}

/// A message's key stays, so that a sender's repeat is still a duplicate.
expected<void> take_from_mailbox(const executor& tables,
                                 std::string_view run_id,
                                 const mail_item& message) {
  if (message.message_key)
    return tables.execute(
      "UPDATE {inbox_messages} SET topic = '', body = NULL, "
      "start_payload = NULL WHERE run_id = ? AND message_key = ?",
      {run_id, *message.message_key});
  if (message.state == mail_state::received)
    return {};
  return tables.execute("DELETE FROM {inbox_messages} "
                        "WHERE run_id = ? AND topic = ? AND ordinal = ?",
                        {run_id, message.topic, message.number});
}

/// An unread message with a key may be a request, if replies can be stored.
expected<void> fail_aside_request(const executor& tables, const mail_owner& job,
                                  const mail_item& message,
                                  const std::string& reason) {
  if (!message.message_key || !job.unique_key)
    return {};
  if (message.state == mail_state::unread
      && tables.exists("inbox_replies") == false)
    return {};
  const stored_reply reply{
    .to = {.actor_key = *job.unique_key, .request_key = *message.message_key},
    .json = refuse(errc::handler_failed,
                   "the request was set aside: "
                     + to_printable(reason, max_aside_reason_size))};
  return insert_replies(tables, {&reply, 1}, host_now());
}

/// The reason is part of a JSON text, so SQL cannot compare it.
expected<std::vector<stored_aside>>
read_aside_with_reason(const executor& tables, const value& job_id,
                       const mail_options& which) {
  std::set<std::pair<std::int64_t, std::string>> first;
  auto done = scan_aside(tables, [&](const stored_aside& stored) {
    const auto& message = stored.message;
    if (message.number > which.after && has_reason(message, which.error)
        && (job_id.is_null() || message.job == id_text(job_id)))
      first.emplace(message.number, message.job);
    if (first.size() > which.limit)
      first.erase(std::prev(first.end()));
    return true;
  });
  std::vector<stored_aside> all;
  for (auto next = first.begin(); done && next != first.end(); ++next)
    done = read_aside(tables, next->second,
                      {.limit = 1, .after = next->first - 1})
             .map([&](std::vector<stored_aside> found) {
               if (!found.empty()
                   && found.front().message.number == next->first)
                 all.push_back(std::move(found.front()));
             });
  return done.map([&all] { return std::move(all); });
}

} // namespace

expected<void> set_aside(const executor& tables, const value& job_id,
                         std::string_view run_id, const aside_message& message,
                         time_point now) {
  const auto queue = aside_run_id(tables);
  const auto job = id_text(job_id);
  const auto found = tables.rows(
    "SELECT {unique_key}, (SELECT max(ordinal) FROM {inbox_messages} AS m "
    "WHERE m.run_id = ? AND m.topic = ?) FROM {jobs} "
    "WHERE {id} = ? AND {run_id} = ?",
    {queue, job, job_id, run_id});
  if (!found)
    return tl::make_unexpected(found.error());
  if (found->empty())
    return refuse(errc::no_such_job, "there is no workflow with the id " + job);
  const auto number = std::max<std::int64_t>(
    now.time_since_epoch().count(),
    found->front().at(1).as_integer().value_or(0) + 1);
  return tables.execute("INSERT INTO {inbox_messages} (run_id, topic, ordinal, "
                        "body, start_payload) VALUES (?, ?, ?, ?, ?)",
                        {queue, job, number, message.json,
                         aside_details(message, found->front().at(0))});
}

expected<mail_owner> lock_mail_owner(const executor& tables, const value& id) {
  const auto found
    = tables
        .execute("UPDATE {jobs} SET {run_id} = {run_id} WHERE {id} = ?", {id})
        .and_then([&] {
          return tables.rows(
            "SELECT {run_id}, {unique_key}, {locked_until}, CASE WHEN "
            "{unfinished} THEN 1 WHEN {dead} THEN 2 ELSE 0 END FROM {jobs} "
            "WHERE {id} = ? AND {filter:in_queue}",
            {id});
        });
  if (!found)
    return tl::make_unexpected(found.error());
  if (found->empty())
    return refuse(errc::no_such_job,
                  "there is no job with the id " + id.view().to_display()
                    + "; if it is a dead letter in another group or table, "
                      "pause the queue and redrive it first");
  const auto actors = find_actors(tables, {&id, 1});
  if (!actors)
    return tl::make_unexpected(actors.error());
  const auto& job = found->front();
  const auto text = job.at(2).as_text(); // on SQLite
  const auto lease_end = text ? parse_time(*text) : job.at(2).as_time();
  return mail_owner{.id = id,
                    .run_id = text_at(job, 0),
                    .unique_key = job.at(1).is_null()
                                    ? std::nullopt
                                    : std::optional{id_text(job.at(1))},
                    .is_unfinished = job.at(3).as_integer() == 1,
                    .is_dead = job.at(3).as_integer() == 2,
                    .is_typed_actor = !actors->empty(),
                    .lease_end = lease_end.value_or(time_point{})};
}

expected<bool> exclude_workers(const executor& tables, const mail_owner& job,
                               time_point now) {
  if (!job.is_unfinished || job.lease_end < time_point{24h})
    return true;
  if (job.is_typed_actor) // It keeps its attempt, so the next token differs.
    return tables.any(
      "UPDATE {jobs} SET status = 'pending', run_at = ?, "
      "locked_until = ? WHERE id = ?",
      {now, sql::literal(std::string{tables.traits().reset_value}), job.id});
  if (job.lease_end > now)
    return false;
  return tables.any("UPDATE {jobs} SET {locked_until} = ? WHERE {id} = ?",
                    {job.lease_end - 1s, job.id});
}

expected<void> take_aside(const executor& tables, const mail_owner& job,
                          const mail_item& message, const std::string& reason) {
  return set_aside(tables, job.id, job.run_id,
                   {.topic = message.topic,
                    .json = message.json,
                    .reason = reason,
                    .request_key = job.is_typed_actor
                                     ? message.message_key.value_or("")
                                     : ""},
                   host_now())
    .and_then([&] { return take_from_mailbox(tables, job.run_id, message); })
    .and_then([&] { return fail_aside_request(tables, job, message, reason); });
}

/// `take_from_mailbox` has left the key behind.
expected<void> reopen_request(const executor& tables,
                              const request_address& request) {
  return read_job_of_key(tables, request.actor_key)
    .and_then([&tables](const job_of_key& job) {
      return lock_mail_owner(tables, job.id);
    })
    .and_then([&](const mail_owner& job) {
      return tables.execute("DELETE FROM {inbox_messages} WHERE run_id = ? AND "
                            "message_key = ? AND topic = '' AND body IS NULL",
                            {job.run_id, request.request_key});
    })
    .and_then([&] { return delete_failed_reply(tables, request); });
}

expected<std::vector<stored_aside>> read_aside(const executor& tables,
                                               const value& job_id,
                                               const mail_options& which) {
  const sql::fragment of_job = [&job_id](sql::writer& out) {
    if (!job_id.is_null())
      out.text(" AND topic = ").bind_value(id_text(job_id));
  };
  if (!which.error.empty())
    return read_aside_with_reason(tables, job_id, which);
  return tables
    .rows("SELECT topic, ordinal, body, start_payload FROM {inbox_messages} "
          "WHERE run_id = ?? AND ordinal > ? ORDER BY ordinal, topic LIMIT ?",
          {aside_run_id(tables), of_job, which.after,
           sql::literal(std::to_string(which.limit))})
    .map([&tables](const std::vector<row>& found) {
      std::vector<stored_aside> all;
      all.reserve(found.size());
      for (const auto& stored : found)
        all.push_back(to_stored_aside(*tables.of.queue, stored));
      return all;
    });
}

expected<void>
scan_aside(const executor& tables,
           const std::function<bool(const stored_aside&)>& visit) {
  constexpr std::size_t page_size = 1000;
  for (stored_aside last;;) {
    const auto page = tables.rows(
      "SELECT topic, ordinal, NULL, start_payload FROM {inbox_messages} WHERE "
      "run_id = ? AND topic >= ? AND (topic > ? OR ordinal > ?) ORDER BY "
      "topic, ordinal LIMIT ?",
      {aside_run_id(tables), last.message.job, last.message.job,
       last.message.number, sql::literal(std::to_string(page_size))});
    if (!page)
      return tl::make_unexpected(page.error());
    for (const auto& stored : *page) {
      last = to_stored_aside(*tables.of.queue, stored);
      if (!visit(last))
        return {};
    }
    if (page->size() < page_size)
      return {};
  }
}

bool has_reason(const mail_item& message, std::string_view text) {
  // While a message is retried, its error begins with this.
  if (constexpr std::string_view thrown = "the handler threw: ";
      text.starts_with(thrown))
    text.remove_prefix(thrown.size());
  const auto lower = [](char c) {
    return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
  };
  return !std::ranges::search(message.reason, text, {}, lower, lower).empty();
}

expected<bool> delete_aside(const executor& tables, const value& job_id,
                            std::int64_t number) {
  return tables.any("DELETE FROM {inbox_messages} "
                    "WHERE run_id = ? AND topic = ? AND ordinal = ?",
                    {aside_run_id(tables), id_text(job_id), number});
}

expected<std::uint64_t> count_aside(const executor& tables) {
  return tables
    .rows("SELECT count(*) FROM {inbox_messages} WHERE run_id = ?",
          {aside_run_id(tables)})
    .map([](const std::vector<row>& found) {
      return static_cast<std::uint64_t>(
        found.front().at(0).as_integer().value_or(0));
    });
}

} // namespace inbox::store
