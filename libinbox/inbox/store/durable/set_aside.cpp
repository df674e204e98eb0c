#include "inbox/store/durable/set_aside.hpp"

#include <algorithm>
#include <set>

#include <nlohmann/json.hpp>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/mail/mail_stamp.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/text/letter_case.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

constexpr std::size_t max_aside_reason_size = 2000;
constexpr std::array<std::string_view, 6> origin_names{
  "", "mail", "internal", "timer", "continuation", "promise"};

aside_origin to_origin(std::string_view name) {
  const auto* found = std::ranges::find(origin_names, name);
  return static_cast<aside_origin>(
    found == origin_names.end() ? 0 : found - origin_names.begin());
}

std::string aside_run_id(const executor& tables) {
  const bool has_groups = tables.of.jobs->has(column_role::group);
  return "aside:"
         + stable_hash{}
             .add_field(tables.of.name->name())
             .add_field(has_groups ? tables.of.queue->group() : "")
             .hex();
}

std::string aside_details(const aside_message& message,
                          const std::optional<std::string>& unique_key) {
  nlohmann::json details{
    {"topic", message.topic},
    {"reason", to_printable(message.reason, max_aside_reason_size)}};
  if (unique_key)
    details["key"] = *unique_key;
  if (message.origin != aside_origin::unknown)
    details.update(
      {{"origin", origin_names.at(static_cast<std::size_t>(message.origin))},
       {"timer", message.timer},
       {"promise", message.promise}});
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
  const auto timer = details.find("timer");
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
          .actor_key = text("key"),
          .origin = to_origin(text("origin").value_or("")),
          .timer = timer != details.end() && timer->is_number_integer()
                     ? timer->get<std::int64_t>()
                     : 0,
          .promise = text("promise").value_or("")};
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
    done = find_aside(tables, next->second, next->first)
             .transform([&all](auto found) {
               if (found)
                 all.push_back(std::move(*found));
             });
  return done.transform([&all] { return std::move(all); });
}

} // namespace

expected<void> set_aside(const executor& tables, const value& job_id,
                         const std::optional<std::string>& unique_key,
                         const aside_message& message, time_point now) {
  const auto queue = aside_run_id(tables);
  const auto job = id_text(job_id);
  const auto last = tables.rows(
    "SELECT max(ordinal) FROM {inbox_messages} WHERE run_id = ? AND topic = ?",
    {queue, job});
  if (!last)
    return std::unexpected(last.error());
  const auto number = std::max<std::int64_t>(
    now.time_since_epoch().count(),
    last->front().at(0).as_integer().value_or(0) + 1);
  return tables.execute(
    "INSERT INTO {inbox_messages} (run_id, topic, ordinal, "
    "body, start_payload) VALUES (?, ?, ?, ?, ?)",
    {queue, job, number, message.json, aside_details(message, unique_key)});
}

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
    .transform([&tables](const std::vector<row>& found) {
      std::vector<stored_aside> all;
      all.reserve(found.size());
      for (const auto& stored : found)
        all.push_back(to_stored_aside(*tables.of.queue, stored));
      return all;
    });
}

expected<std::optional<stored_aside>>
find_aside(const executor& tables, const value& job_id, std::int64_t number) {
  return tables
    .rows("SELECT topic, ordinal, body, start_payload FROM {inbox_messages} "
          "WHERE run_id = ? AND topic = ? AND ordinal = ?",
          {aside_run_id(tables), id_text(job_id), number})
    .transform([&tables](const std::vector<row>& found) {
      return found.empty() ? std::nullopt
                           : std::optional{
                             to_stored_aside(*tables.of.queue, found.front())};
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
      return std::unexpected(page.error());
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
  return !std::ranges::search(message.reason, text, {}, ascii_lower,
                              ascii_lower)
            .empty();
}

expected<bool> delete_aside(const executor& tables, const value& job_id,
                            std::int64_t number) {
  return tables.any("DELETE FROM {inbox_messages} "
                    "WHERE run_id = ? AND topic = ? AND ordinal = ?",
                    {aside_run_id(tables), id_text(job_id), number});
}

expected<std::uint64_t> count_aside(const executor& tables) {
  return tables.count("SELECT count(*) FROM {inbox_messages} WHERE run_id = ?",
                      {aside_run_id(tables)});
}

} // namespace inbox::store
