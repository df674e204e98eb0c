#include "inbox/store/durable/actor_view.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/mail/mail_stamp.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::store {

namespace {

constexpr auto viewed_columns
  = "id, unique_key, run_id, status, run_at, locked_until, last_error";

actor_status status_of_actor(const row& job, time_point now) {
  const auto status = text_at(job, 3);
  if (status == "failed")
    return actor_status::dead;
  if (status != "pending" && status != "running")
    return actor_status::removed;
  if (time_in(job.at(5)) > now)
    return actor_status::running;
  const auto error = text_at(job, 6);
  if (error.starts_with(code_wait_prefix))
    return actor_status::other_code;
  if (!error.empty())
    return actor_status::retrying;
  return time_in(job.at(4)) > now ? actor_status::idle : actor_status::ready;
}

/// Without a stamp, the first unread message is the one that made the job due.
viewed_actor to_viewed_actor(const subscription& queue, const row& job,
                             time_point now) {
  viewed_actor actor;
  actor.id = value::copy_of(job.at(0));
  actor.key = bare_key(queue, text_at(job, 1));
  actor.run_id = text_at(job, 2);
  actor.status = status_of_actor(job, now);
  actor.last_error = text_at(job, 6);
  actor.state = job.size() > 7 ? text_at(job, 7) : "";
  const auto due = time_in(job.at(4)).value_or(now);
  actor.unread_since = std::clamp(due, time_point{}, now);
  if (due > now && due < now + (max_delay / 2)
      && actor.status < actor_status::dead)
    actor.due = due;
  return actor;
}

expected<std::vector<viewed_actor>>
with_unread(const executor& tables, std::vector<viewed_actor> actors) {
  std::map<std::string, viewed_actor*> by_run;
  std::vector<value> runs;
  for (auto& actor : actors)
    if (by_run.emplace(actor.run_id, &actor).second)
      runs.emplace_back(actor.run_id);
  const auto counts = select_matching(
    tables, "run_id, count(*), min(ordinal)",
    {.table = "{inbox_messages}",
     .condition = "run_id = ? AND topic = 'call'",
     .values = runs,
     .group = "run_id"});
  if (!counts)
    return std::unexpected(counts.error());
  std::vector<value> firsts;
  for (const auto& box : *counts) {
    by_run.at(text_at(box, 0))->unread = static_cast<std::uint64_t>(
      box.at(1).as_integer().value_or(0));
    firsts.insert(firsts.end(), {text_at(box, 0), value::copy_of(box.at(2))});
  }
  for (auto& actor : actors)
    if (actor.unread == 0)
      actor.unread_since.reset();
  return select_matching(
           tables, "run_id, substr(body, 1, 40)",
           {.table = "{inbox_messages}",
            .condition = "run_id = ? AND topic = 'call' AND ordinal = ?",
            .values = firsts})
    .transform([&](const std::vector<row>& messages) {
      for (const auto& message : messages)
        if (const auto sent = stamped_time(text_at(message, 1)))
          by_run.at(text_at(message, 0))->unread_since = sent;
      return std::move(actors);
    });
}

} // namespace

bool has_any_actor(const executor& tables) {
  if (!is_standard_table(*tables.of.jobs))
    return false;
  const auto first = select_actor_range(tables, "id", {.limit = 1});
  if (!first || first->empty())
    return false;
  const auto id = value::copy_of(first->front().at(0));
  const auto found = find_actors(tables, {&id, 1});
  return (found && !found->empty()) || holds_actors(tables);
}

expected<std::vector<viewed_actor>> view_actors(const executor& tables,
                                                std::span<const value> ids) {
  const auto found = select_matching(
    tables,
    std::string{viewed_columns} + ", substr(payload, 1, "
      + std::to_string(actor_summary::preview_length) + ")",
    {.table = "{jobs}", .condition = "id = ?", .values = ids});
  if (!found)
    return std::unexpected(found.error());
  std::map<std::string, row> by_id;
  for (const auto& job : *found)
    by_id.emplace(id_text(job.at(0)), job);
  std::vector<viewed_actor> actors;
  for (const auto now = host_now(); const auto& id : ids)
    if (const auto job = by_id.find(id_text(id)); job != by_id.end())
      actors.push_back(to_viewed_actor(*tables.of.queue, job->second, now));
  return with_unread(tables, std::move(actors));
}

/// An actor's first turn raises its priority. Those without a timer are due
/// after the range.
expected<std::vector<viewed_actor>> view_active_actors(const executor& tables,
                                                       std::size_t most) {
  std::vector<viewed_actor> actors;
  const auto now = host_now();
  for (const auto* priority : {"-1", "0"}) {
    const auto found = tables.rows(
      "SELECT ? FROM {jobs} WHERE ? AND {unfinished} AND priority = ? AND "
      "run_at < ? AND (run_at <= ? OR last_error IS NOT NULL) "
      "ORDER BY {group}, priority, run_at, id LIMIT ?",
      {sql::literal(viewed_columns), sql::of_group_for_range(*tables.of.jobs),
       sql::literal(priority), now + (max_delay / 2), now + 1s,
       sql::literal(std::to_string(most))});
    if (!found)
      return std::unexpected(found.error());
    for (const auto& job : *found)
      actors.push_back(to_viewed_actor(*tables.of.queue, job, now));
  }
  return with_unread(tables, std::move(actors));
}

expected<std::string> read_agenda(const executor& tables,
                                  std::string_view run_id) {
  return tables.first_text(
    "SELECT result FROM {inbox_steps} WHERE run_id = ? AND kind = "
    "'signal' AND name = ?",
    {run_id, agenda_record});
}

} // namespace inbox::store
