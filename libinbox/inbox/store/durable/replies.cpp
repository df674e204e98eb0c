#include "inbox/store/durable/replies.hpp"

#include <algorithm>

#include "inbox/statements/requests/job_keys.hpp"
#include "inbox/statements/value_size.hpp"
#include "inbox/store/column_arrays.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/schema/privileges.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

constexpr std::string_view generated_key_prefix = "inbox-once-";
constexpr std::string_view late_key_prefix = "inbox-late-";
constexpr std::string_view undelivered_prefix
  = "the request could not be delivered: ";

std::int64_t tagged_nonce(std::uint32_t tag, std::int64_t nonce) {
  return tag == 0 ? nonce
                  : -((std::int64_t{tag} << 32U) | (nonce & 0xffffffff));
}

std::uint32_t tag_in_nonce(std::int64_t nonce) {
  return nonce < 0 ? static_cast<std::uint32_t>(-nonce >> 32U) : 0;
}

std::string stored_code_of(const failure& why) {
  return std::string{to_string(why.code())}
    .append(why.refusal_code().empty() ? "" : ":")
    .append(why.refusal_code());
}

/// A code of a later release reads as `job_failed`.
failure to_stored_failure(std::string_view stored_code, std::string text) {
  const auto name = stored_code.substr(0, stored_code.find(':'));
  stored_code.remove_prefix(std::min(name.size() + 1, stored_code.size()));
  auto code = errc::job_failed;
  for (int number = 0; number <= static_cast<int>(errc::refused); ++number)
    if (to_string(static_cast<errc>(number)) == name)
      code = static_cast<errc>(number);
  return failure{code, std::move(text)}.with_native(stored_code);
}

stored_reply to_stored_reply(const row& found) {
  stored_reply reply{
    .to = {.actor_key = text_at(found, 0),
           .request_key = text_at(found, 1),
           .message_tag = tag_in_nonce(found.at(5).as_integer().value_or(0))},
    .json = text_at(found, 2)};
  if (found.at(2).is_null() && !found.at(4).is_null())
    reply.json = std::unexpected(
      to_stored_failure(text_at(found, 4), text_at(found, 3)));
  return reply;
}

/// A front node's repeat may wait in a mailbox for longer than the first reply
/// lasts. Such a reply gets the window of other keys.
expected<void> keep_replies_of_unread_mail(const executor& tables,
                                           time_point now) {
  const auto unread = tables.column(
    "SELECT message_key FROM {inbox_messages} WHERE message_key LIKE ? AND "
    "message_key < ? AND topic <> ''",
    {std::string{node_key_prefix} + "%",
     node_key(now - node_key_lifetime, "")});
  if (!unread)
    return std::unexpected(unread.error());
  return in_chunks(*unread, [&](auto keys, std::size_t) {
    return tables.execute(
      "UPDATE {inbox_replies} SET expires_at = ? WHERE "
      "request_key IN (?) AND expires_at <= ?",
      {step_time(now + reply_window), keys, step_time(now)});
  });
}

} // namespace

/// The time comes first, so that new keys share the pages of the index.
std::string new_request_key() {
  return std::string{generated_key_prefix}
         + std::to_string(host_now().time_since_epoch().count())
         + new_run_id().substr(0, 16);
}

bool is_generated_key(std::string_view request_key) noexcept {
  return request_key.starts_with(generated_key_prefix);
}

std::string late_key(std::string_view request_key) {
  if (!is_generated_key(request_key))
    return std::string{request_key};
  return std::string{late_key_prefix}.append(
    request_key.substr(generated_key_prefix.size()));
}

bool is_own_key(std::string_view request_key) noexcept {
  return !is_generated_key(request_key) && !is_node_key(request_key)
         && !request_key.starts_with(late_key_prefix);
}

/// The prefix gives it the short window.
request_address erased_address(const request_address& request) {
  return {.request_key = std::string{generated_key_prefix}
                         + stable_hash{}
                             .add_field(request.actor_key)
                             .add_field(request.request_key)
                             .hex()};
}

bool may_have_expired(std::string_view request_key) {
  if (!is_generated_key(request_key))
    return false;
  const auto digits = request_key.substr(generated_key_prefix.size(), 16);
  const auto created = leading_number<std::int64_t>(digits).value_or(0);
  return host_now() > time_point{duration{created}} + short_reply_window;
}

expected<void> insert_replies(const executor& tables,
                              std::span<const stored_reply> replies,
                              time_point now) {
  if (replies.empty())
    return {};
  std::int64_t nonce = std::stoll(new_run_id().substr(0, 15), nullptr, 16);
  std::vector<value> values;
  for (const auto& [to, given] : replies) {
    const auto json = given.transform_error(as_answer);
    const auto window = is_generated_key(to.request_key)
                          ? short_reply_window
                          : window_of_key(to.request_key);
    values.insert(
      values.end(),
      {to.request_key, to.actor_key, tables.of.name->name(),
       json ? value{*json} : value{},
       json ? value{} : value{to_printable(json.error().message(), 1000)},
       json ? value{} : value{stored_code_of(json.error())},
       step_time(now + window), tagged_nonce(to.message_tag, nonce++)});
  }
  return insert_rows(
    tables,
    "INSERT INTO {inbox_replies} (request_key, actor_key, job_table, "
    "reply, error, error_code, expires_at, nonce)",
    "ttttttii", values,
    on_conflict(tables.sql, "nonce = nonce",
                "(request_key, actor_key, job_table) DO NOTHING"));
}

expected<std::vector<stored_reply>>
read_replies(const executor& tables, std::span<const request_address> requests,
             std::size_t max_bytes) {
  std::vector<value> keys;
  for (const auto& request : requests)
    keys.insert(keys.end(), {request.request_key, request.actor_key,
                             tables.of.name->name()});
  return select_matching(
           tables,
           "actor_key, request_key, "
             + sql::if_at_most(tables.sql, "reply", max_bytes)
             + ", error, error_code, nonce",
           {.table = "{inbox_replies}",
            .condition = "request_key = ? AND actor_key = ? AND job_table = ?",
            .values = keys})
    .transform([](const std::vector<row>& found) {
      std::vector<stored_reply> replies;
      std::ranges::transform(found, std::back_inserter(replies),
                             to_stored_reply);
      return replies;
    });
}

failure as_answer(failure why) {
  if (why.code() == errc::timed_out || why.code() == errc::outcome_unknown)
    return {errc::gave_up, "the receiver has given up: " + why.message()};
  return std::move(why).with_fate(request_fate::ended);
}

failure as_unsent(failure why) {
  if (why.code() == errc::timed_out)
    return {errc::connection_lost, "nothing was sent: " + why.message()};
  if (why.fate() == request_fate::may_have_run)
    return why;
  return std::move(why).with_fate(request_fate::not_sent);
}

failure unconfirmed_turn(std::string_view cause) {
  return {errc::outcome_unknown,
          "the request may have run, or may still run: " + std::string{cause}};
}

bool is_left_out(const stored_reply& reply) noexcept {
  return reply.json && reply.json->empty();
}

expected<std::string> reply_for(const request_address& request,
                                const stored_reply& reply) {
  if (request.message_tag == 0 || reply.to.message_tag == 0
      || request.message_tag == reply.to.message_tag)
    return reply.json.transform_error(as_answer);
  return std::unexpected(key_clash());
}

expected<void> delete_failed_reply(const executor& tables,
                                   const request_address& request,
                                   std::optional<errc> code) {
  return tables.execute(
    "DELETE FROM {inbox_replies} WHERE request_key = ? AND actor_key "
    "= ? AND job_table = ? AND error_code LIKE ?",
    {request.request_key, request.actor_key, tables.of.name->name(),
     code ? to_string(*code) : "%"});
}

stored_reply undelivered_reply(request_address request, const failure& why) {
  return {.to = std::move(request),
          .json = refuse(errc::job_failed,
                         std::string{undelivered_prefix} + why.message())};
}

bool is_undelivered(const stored_reply& reply) {
  return !reply.json && reply.to.message_tag == 0
         && reply.json.error().message().starts_with(undelivered_prefix);
}

expected<void> delete_undelivered_reply(const executor& tables,
                                        const request_address& request) {
  return read_replies(tables, {&request, 1}, 0)
    .and_then([&](const std::vector<stored_reply>& found) {
      return !found.empty() && is_undelivered(found.front())
               ? delete_failed_reply(tables, request)
               : expected<void>{};
    });
}

/// A service without replies and request keys needs neither the table nor a
/// grant.
expected<bool> prune_replies(const executor& tables, time_point& from,
                             time_point now) {
  if (!has_privilege(tables, needs::replies.name, "DELETE"))
    return false;
  const auto batch = tables.rows(
    "SELECT max(expires_at), count(*), count(CASE WHEN request_key LIKE ? AND "
    "actor_key NOT LIKE ? THEN 1 END) FROM (SELECT expires_at, request_key, "
    "actor_key FROM {inbox_replies} WHERE expires_at BETWEEN ? AND ? ORDER BY "
    "expires_at LIMIT 2000) AS expired",
    {std::string{node_key_prefix} + "%", std::string{job_key_scope} + "%",
     step_time(from), step_time(now)});
  const auto last = batch ? batch->front().at(0).as_integer() : std::nullopt;
  if (!last)
    return false;
  if (batch->front().at(2).as_integer() > 0)
    if (auto kept = keep_replies_of_unread_mail(tables, now); !kept)
      return std::unexpected(kept.error());
  return tables
    .execute("DELETE FROM {inbox_replies} WHERE expires_at BETWEEN ? AND ?",
             {step_time(from), *last})
    .transform([&] {
      from = time_point{duration{*last}};
      return batch->front().at(1).as_integer() == 2000;
    });
}

} // namespace inbox::store
