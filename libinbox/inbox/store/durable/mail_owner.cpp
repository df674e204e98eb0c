#include "inbox/store/durable/mail_owner.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/replies.hpp"
#include "inbox/store/jobs/job_marks.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::store {

expected<mail_owner> lock_mail_owner(const executor& tables, const value& id) {
  const auto found
    = tables
        .execute("UPDATE {jobs} SET {run_id} = {run_id} WHERE {id} = ?", {id})
        .and_then([&] {
          return tables.rows(
            "SELECT {run_id}, {unique_key}, {locked_until}, CASE WHEN "
            "{unfinished} THEN 1 WHEN {dead} THEN 2 ELSE 0 END, {attempt} FROM "
            "{jobs} "
            "WHERE {id} = ? AND {filter:in_queue}",
            {id});
        });
  if (!found)
    return std::unexpected(found.error());
  if (found->empty())
    return refuse(errc::no_such_job,
                  "there is no job with the id " + id.view().to_display()
                    + "; if it is a dead letter in another group or table, "
                      "pause the queue and redrive it first");
  const auto actors = find_actors(tables, {&id, 1});
  if (!actors)
    return std::unexpected(actors.error());
  const auto& job = found->front();
  const auto lease_end = time_in(job.at(2));
  return mail_owner{.id = id,
                    .run_id = text_at(job, 0),
                    .unique_key = job.at(1).is_null()
                                    ? std::nullopt
                                    : std::optional{id_text(job.at(1))},
                    .is_unfinished = job.at(3).as_integer() == 1,
                    .is_dead = job.at(3).as_integer() == 2,
                    .is_typed_actor = !actors->empty(),
                    .lease_end = lease_end.value_or(time_point{}),
                    .attempts = job.at(4).as_integer().value_or(0)};
}

expected<std::optional<subscription>> find_new_queue(const executor& tables,
                                                     const value& id) {
  return tables
    .rows("SELECT queue FROM {jobs} WHERE id = ? AND queue <> ?",
          {id, tables.of.queue->group()})
    .transform(
      [&tables](const std::vector<row>& job) -> std::optional<subscription> {
        if (job.empty())
          return std::nullopt;
        auto queue = standard_queue(text_at(job.front(), 0), {},
                                    tables.of.name->qualified());
        return queue ? std::optional{std::move(*queue)} : std::nullopt;
      });
}

expected<bool> exclude_workers(const executor& tables, const mail_owner& job,
                               time_point now) {
  if (!job.is_unfinished || job.lease_end < time_point{24h})
    return true;
  if (job.is_typed_actor) // It keeps its attempt, so the next token differs.
    return tables.any("UPDATE {jobs} SET status = 'pending', run_at = ?, "
                      "locked_until = ?, last_error = ? WHERE id = ?",
                      {now,
                       sql::literal(std::string{tables.traits().reset_value}),
                       eviction_error(job.attempts), job.id});
  if (job.lease_end > now)
    return false;
  return tables.any("UPDATE {jobs} SET {locked_until} = ? WHERE {id} = ?",
                    {now - 48h, job.id}); // too old for `lock_if_held`
}

/// `take_from_mailbox` has left the key behind.
expected<void> reopen_request(const executor& tables,
                              const request_address& request) {
  const auto job = read_job_of_key(tables, request.actor_key);
  if (!job && job.error().code() == errc::no_such_job) // It has been pruned.
    return delete_failed_reply(tables, request);
  return job
    .and_then([&tables](const job_of_key& found) {
      return lock_mail_owner(tables, found.id);
    })
    .and_then([&](const mail_owner& owner) {
      return tables.execute("DELETE FROM {inbox_messages} WHERE run_id = ? AND "
                            "message_key = ? AND topic = '' AND body IS NULL",
                            {owner.run_id, request.request_key});
    })
    .and_then([&] { return delete_failed_reply(tables, request); });
}

} // namespace inbox::store
