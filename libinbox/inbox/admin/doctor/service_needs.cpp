#include "inbox/admin/doctor/service_needs.hpp"

#include "inbox/admin/detail/schedule_needs.hpp"
#include "inbox/admin/doctor/grant_checks.hpp"
#include "inbox/statements/dialect.hpp"
#include "inbox/store/control/control_scope.hpp"
#include "inbox/store/control/limit_scope.hpp"
#include "inbox/store/control/rates.hpp"
#include "inbox/store/schema/privileges.hpp"

namespace inbox {

namespace {

/// Any number will do, because a lock that is taken is no error.
constexpr std::int64_t probed_lock = 0x1b0c'd0c7'0b5e'55ed;

/// Takes and releases a lock as the queue's limits do.
expected<void> probe_locks(connection& link, const database& source,
                           const subscription& queue) {
  const shared_database borrowed{shared_database{}, &source};
  return find_limit_scope(link, borrowed, queue.description.name())
    .and_then([](const limit_scope& scope) { return scope.database->locks(); })
    .and_then([](const std::unique_ptr<number_locks>& locks) {
      return locks->open()
        .and_then([&] {
          return locks->lock_one({&probed_lock, 1});
        })
        .and_then([&](std::optional<std::int64_t> taken) {
          return taken ? locks->unlock(*taken) : expected<void>{};
        });
    });
}

/// A service refuses to start without the table, so each finding is an error.
void check_limiter_needs(const store::executor& tables, findings& into) {
  const auto jobs = store::resolve_for_rates(tables).value_or(*tables.of.name);
  findings found;
  check_task({tables.database, tables.sql, jobs}, store::needs::limiter,
             {.text = "a service with most_a_minute does not start"}, found);
  for (auto& one : found)
    into.emplace_back(std::move(one)).how = finding::level::fault;
}

void check_session_locks(connection& link, const database& source,
                         const subscription& queue, findings& into) {
  const bool has_limits = queue.settings.most_at_once.has_value();
  // Only on Postgres can the functions of the advisory form be revoked.
  const bool locks_keys = queue.description.kind() == form::advisory
                          && !queue.description.has_custom(event::lock)
                          && source.speaks().name() == "postgres";
  if (!has_limits && !locks_keys)
    return;
  if (const auto probed = probe_locks(link, source, queue); !probed)
    into.push_back(
      {.check = "locks",
       .how = finding::level::fault,
       .text = (has_limits ? "most_at_once cannot be enforced: "
                           : "the advisory form cannot lock its keys: ")
               + probed.error().message()});
}

} // namespace

std::optional<finding> find_read_only(const store::executor& tables) {
  if (!store::refuses_writes(tables))
    return std::nullopt;
  return finding{
    .check = "writes",
    .how = finding::level::fault,
    .text = "the database is read-only for this user, so no job can be claimed",
    .fix = "connect to the primary, or turn the read-only setting off"};
}

findings check_service_needs(connection& link, const database& source,
                             const subscription& queue) {
  const store::executor tables{link, source.speaks(), queue};
  findings all;
  if (queue.settings.most_a_minute)
    check_limiter_needs(tables, all);
  check_session_locks(link, source, queue, all);
  check_heartbeat_needs(tables, all);
  report_privileges(store::missing_to_settle(tables),
                    {.text = "its workers cannot settle jobs"}, all);
  if (queue.settings.ordered_by_key)
    report_privileges(store::missing_to_read_locks(tables),
                      {.level = finding::level::advice,
                       .text = "claims with ordered_by_key may be slow"},
                      all);
  return all;
}

findings detail::check_schedule_needs(connection& link, const dialect& sql,
                                      const subscription& queue) {
  const need_effect effect{.text = "it cannot run the queue's schedules"};
  findings all;
  check_task({link, sql, queue}, store::needs::producer, effect, all);
  const auto scope = control_scope::find(link, sql, queue.description.name());
  if (!scope)
    return all;
  const store::executor home{link, sql, scope->queue_table().name};
  report_privileges(store::missing_for(home, store::needs::scheduler), effect,
                    all);
  if (!scope->has_home() && !scope->blind_spot()
      && store::cannot_create_control_table(home))
    all.push_back({.check = "control",
                   .how = finding::level::fault,
                   .text = "schedules need inbox_control, which is missing, "
                           "and this user may not create it",
                   .fix = "run inboxctl migrate as the table's owner"});
  return all;
}

/// These are warnings, because another user than the worker's may ingest.
findings detail::check_ingest_needs(connection& link, const dialect& sql,
                                    const subscription& queue) {
  const store::executor tables{link, sql, queue};
  const need_effect effect{.level = finding::level::advice,
                           .text = "ingest can fail"};
  findings all;
  check_task(tables, store::needs::producer, effect, all);
  check_task(tables, store::needs::ingester, effect, all);
  return all;
}

} // namespace inbox
