#include "inbox/store/durable/request_status.hpp"

#include <set>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_receivers.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

std::string actor_text(const std::string& key) {
  return "the actor \"" + to_printable(key, 100) + "\"";
}

/// Removes keys that an unfinished job of the standard table has.
expected<void> remove_active_keys(const executor& tables,
                                  std::set<std::string>& keys) {
  if (keys.empty() || !is_standard_table(*tables.of.jobs))
    return {};
  signal_receivers jobs{tables, {}, false};
  const std::vector<value> wanted(keys.begin(), keys.end());
  return jobs.find_keys(wanted).transform([&] {
    std::erase_if(keys, [&jobs](const std::string& key) {
      return jobs.find({.job = {}, .name = {}, .key = key}) != nullptr;
    });
  });
}

/// Why the actor cannot reply; nothing if it can. One statement, so that a
/// redrive cannot hide the job from both of its searches.
expected<std::optional<failure>> find_actor_end(const executor& tables,
                                                const std::string& key) {
  const auto& jobs = *tables.of.jobs;
  const auto unfinished = is_standard_table(jobs)
                            ? sql::indexed_as_unfinished(jobs)
                            : sql::not_processed(jobs);
  const bool has_partial_indexes = is_standard_table(jobs)
                                   && tables.traits().has_partial_indexes;
  const auto found = tables.rows(
    "SELECT (SELECT CASE WHEN {unfinished} THEN 'unfinished' WHEN {dead} THEN "
    "'dead' END FROM {jobs} WHERE ({in_queue}) IS TRUE AND ? AND ? LIMIT 1), "
    "(SELECT count(*) FROM {jobs} WHERE {unique_key} = ?? AND "
    "({in_queue}) IS TRUE AND {dead})",
    {unfinished ? unfinished : sql::literal("1 = 1"),
     sql::by_unique_key(jobs, argument{key}.write,
                        sql::unique_key_column(tables.sql, jobs)),
     key,
     sql::literal(has_partial_indexes ? " AND finished_at IS NOT NULL" : "")});
  if (!found)
    return std::unexpected(found.error());
  const auto state = text_at(found->front(), 0);
  if (state == "unfinished")
    return std::nullopt;
  const bool is_dead = state == "dead" || found->front().at(1).as_integer() > 0;
  const bool moves_dead = tables.of.queue->has_dead_letters()
                          && (tables.of.queue->dead_letter_table()
                              || !jobs.has(column_role::status));
  if (!is_dead && !moves_dead)
    return failure{errc::job_failed,
                   actor_text(key) + " has ended without a reply"};
  return failure{errc::outcome_unknown,
                 actor_text(key)
                   + (is_dead ? " is dead" : " has ended or is dead")
                   + ", and keeps its mail for inboxctl redrive"};
}

expected<void> add_stored_replies(const executor& tables,
                                  std::span<const request_address> requests,
                                  request_statuses& statuses) {
  return read_replies(tables, requests).transform([&statuses](auto replies) {
    for (auto& reply : replies)
      statuses[reply.to] = {.reply = reply};
  });
}

/// After an erase or a failed delivery, a repeat of the request key runs.
expected<bool> is_sent_again(const executor& tables,
                             const request_address& request) {
  auto is_queued = has_mail_of_no_sender(tables, request.actor_key);
  if (is_queued != false)
    return is_queued;
  return tables.any(
    "SELECT 1 FROM {inbox_messages} WHERE message_key = ? AND run_id = (SELECT "
    "run_id FROM {jobs} WHERE {filter:in_queue} AND {unfinished} AND ?)",
    {request.request_key,
     sql::by_unique_key(*tables.of.jobs, argument{request.actor_key}.write,
                        sql::unique_key_column(tables.sql, *tables.of.jobs))});
}

/// Adds the stored replies, and in the same read the answers of an erase.
/// @returns the requests whose error a repeat may just have replaced.
expected<std::vector<request_address>> add_answers(const executor& tables,
                                                   request_statuses& statuses) {
  std::vector<request_address> wanted;
  std::map<request_address, request_address> by_erased;
  for (const auto& [request, status] : statuses) {
    wanted.insert(wanted.end(), {request, erased_address(request)});
    by_erased.emplace(wanted.back(), request);
  }
  const auto replies = read_replies(tables, wanted);
  if (!replies)
    return std::unexpected(replies.error());
  std::vector<request_address> failed;
  for (const auto& reply : *replies) {
    const auto erased = by_erased.find(reply.to);
    if (erased == by_erased.end() && !is_undelivered(reply)) {
      statuses[reply.to].reply = reply;
      continue;
    }
    const auto& request = erased != by_erased.end() ? erased->second : reply.to;
    const auto is_new = is_own_key(request.request_key)
                            || is_node_key(request.request_key)
                          ? is_sent_again(tables, request)
                          : false;
    if (!is_new)
      return std::unexpected(is_new.error());
    if (auto& status = statuses[request]; !*is_new && !status.reply) {
      status.reply = {.json = reply.json};
      failed.push_back(request);
    }
  }
  return failed;
}

/// @param failed gets the requests that it has failed.
expected<void> fail_orphaned_requests(const executor& tables,
                                      request_statuses& statuses,
                                      std::vector<request_address>& failed) {
  std::set<std::string> keys;
  for (const auto& [request, status] : statuses)
    if (!status.has_ended())
      keys.insert(request.actor_key);
  if (const auto removed = remove_active_keys(tables, keys); !removed)
    return std::unexpected(removed.error());
  for (const auto& key : keys) {
    // Such a request starts its actor when it is delivered.
    const auto is_queued = is_standard_table(*tables.of.jobs)
                             ? has_mail_of_no_sender(tables, key)
                             : false;
    if (!is_queued)
      return std::unexpected(is_queued.error());
    if (*is_queued)
      continue;
    const auto end = find_actor_end(tables, key);
    if (!end)
      return std::unexpected(end.error());
    for (auto at = statuses.lower_bound({.actor_key = key});
         *end && at != statuses.end() && at->first.actor_key == key; ++at)
      if (!at->second.has_ended()) {
        at->second.reply = {.json = std::unexpected(**end)};
        at->second.is_doubtful = (*end)->is_outcome_unknown()
                                 || may_have_expired(at->first.request_key);
        failed.push_back(at->first);
      }
  }
  return {};
}

} // namespace

request_address make_request(job_signal& message) {
  message.is_message = true;
  const bool may_repeat = message.message_key && message.name == actor_topic;
  if (!message.message_key)
    message.message_key = new_request_key();
  return {.actor_key = message.key.value_or(""),
          .request_key = *message.message_key,
          .message_tag = may_repeat
                           ? message_tag(actor_message{message.json}.name())
                           : 0};
}

/// An actor may reply and end after the first read, so there is a second.
expected<request_statuses>
read_statuses(const executor& tables,
              std::span<const request_address> requests) {
  request_statuses statuses;
  for (const auto& request : requests)
    statuses.try_emplace(request);
  return add_answers(tables, statuses)
    .and_then([&](std::vector<request_address> failed) {
      return fail_orphaned_requests(tables, statuses, failed).and_then([&] {
        return add_stored_replies(tables, failed, statuses);
      });
    })
    .transform([&statuses] { return std::move(statuses); });
}

expected<std::string> final_reply(const expected<request_status>& last_poll,
                                  const request_address& request,
                                  duration timeout) {
  if (last_poll && last_poll->reply && last_poll->is_doubtful)
    return std::unexpected(
      unconfirmed_turn(last_poll->reply->json.error().message()));
  if (last_poll && last_poll->reply)
    return reply_for(request, *last_poll->reply);
  const auto actor = actor_text(request.actor_key);
  const auto cause = last_poll
                       ? actor + " has not replied within " + to_string(timeout)
                       : "the reply of " + actor + " could not be read ("
                           + last_poll.error().message() + ")";
  return refuse(
    last_poll || last_poll.error().is_retryable() ? errc::timed_out
                                                  : errc::outcome_unknown,
    cause + "; the request may still run"
      + (is_own_key(request.request_key) ? ", so ask again with the same key"
                                         : ""));
}

} // namespace inbox::store
