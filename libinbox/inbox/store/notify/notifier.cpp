#include "inbox/store/notify/notifier.hpp"

#include <algorithm>

#include "inbox/statements/announcement.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/notify/server_room.hpp"

namespace inbox::store {

namespace {

server_room& room_of(const pool& source) {
  return server_room::of((*source.to)->description());
}

/// Like a probe, it gives up on a lock even in its commit.
expected<void> send_within(duration lock_wait, connection& database,
                           const dialect& sql, const table& jobs,
                           const notifier::groups& added) {
  const lock_wait_limit limit{database, lock_wait};
  return announcement_of(sql, jobs, added).and_then([&](const auto& what) {
    return database.execute_probe(what.text, what.values)
      .transform([](const auto&) {});
  });
}

/// The notification that wakes this queue and no other, if one is sent.
std::optional<notification> echo_of(const dialect& sql,
                                    const subscription& queue,
                                    const notifier::groups& added) {
  const bool has_groups = queue.description.has(column_role::group);
  const auto payload = has_groups ? queue.group() : std::string{};
  const auto channel = sql.channel(queue.description);
  if (!channel || (has_groups && payload.empty())
      || !payloads_for(sql, added).contains(payload))
    return std::nullopt;
  return notification{.channel = *channel, .payload = payload};
}

} // namespace

void notifier::notify(connection& database, const subscription& queue,
                      groups added) {
  const auto& jobs = queue.description;
  if (!select(jobs.name(), added))
    return;
  if (!settings_.source.notifies_always() || !settings_.run_later)
    return send(database, jobs, added);
  if (!try_direct(jobs.name()))
    return defer(jobs.name(), added);
  const auto echo = echo_of(sql(), queue, added);
  if (echo)
    own_->expect(*echo);
  const auto sent = send_within(0ms, database, sql(), jobs, added);
  if (sent)
    return;
  if (echo)
    own_->take(*echo);
  if (sent.error().code() == errc::busy)
    return defer(jobs.name(), added);
  warn(jobs, sent.error());
}

/// By default only services listen, so an outbox's table needs no notification.
void notifier::notify_later(added_rows added) {
  const auto is_beside = [&added](const shared_statements& queue) {
    return queue->description().name() == added.to;
  };
  if ((settings_.source.notifies_always()
       || std::ranges::any_of(settings_.served, is_beside))
      && select(added.to, added.groups))
    defer(added.to, added.groups);
}

/// If `listen_notify` is unset, removes the groups that are served here, and
/// charges the budget. @returns whether to notify the others.
bool notifier::select(const table_name& jobs, groups& added) const {
  const auto& source = settings_.source;
  if (source.listen_notify.has_value())
    return source.notifies_always() && !added.empty();
  for (const auto& queue : settings_.served) {
    if (queue->description().name() != jobs)
      continue;
    if (!queue->description().has(column_role::group))
      return false;
    added.erase(queue->of().group());
  }
  return !added.empty()
         && room_of(source).take_notification(jobs.qualified(),
                                              instant::clock::now());
}

void notifier::send(connection& database, const table& jobs,
                    const groups& added) const {
  const auto& source = settings_.source;
  const auto sent = send_within(source.notifies_always() ? 1s : 0s, database,
                                sql(), jobs, added);
  if (sent)
    return;
  warn(jobs, sent.error());
  if (!source.notifies_always() && !database.is_lost())
    room_of(source).on_notify_failure(
      jobs.name().qualified(), sent.error().code(), instant::clock::now());
}

/// A channel depends only on the table's name. @pre the mutex is locked.
notifier::table_state& notifier::state_of(const table_name& jobs) {
  const auto name = jobs.qualified();
  if (const auto found = tables_.find(name); found != tables_.end())
    return found->second;
  auto named = table::make(
    {.schema = jobs.schema(),
     .name = jobs.name(),
     .columns = {{.name = "id", .role = column_role::id},
                 {.name = "payload", .role = column_role::payload}},
     .lock_key = {}});
  table_state state{.jobs = std::move(named).value(),
                    .backlog = notify_backlog{settings_.interval}};
  return tables_.emplace(name, std::move(state)).first->second;
}

bool notifier::try_direct(const table_name& jobs) {
  const std::scoped_lock lock{mutex_};
  return state_of(jobs).backlog.try_direct(instant::clock::now());
}

void notifier::defer(const table_name& jobs, const groups& added) {
  std::unique_lock lock{mutex_};
  auto& state = state_of(jobs);
  if (!sql().channel(state.jobs))
    return;
  const auto delay = state.backlog.add(added, instant::clock::now());
  lock.unlock();
  schedule(state, delay);
}

void notifier::schedule(table_state& state, std::optional<duration> delay) {
  if (!delay)
    return;
  settings_.run_later(state.jobs.name(), *delay,
                      [weak = weak_from_this(), &state](connection* database,
                                                        const failure* why) {
                        if (const auto self = weak.lock())
                          self->flush(state, database, why);
                      });
}

void notifier::flush(table_state& state, connection* database,
                     const failure* why) {
  std::unique_lock lock{mutex_};
  const auto added = state.backlog.take(instant::clock::now());
  lock.unlock();
  if (database != nullptr)
    send(*database, state.jobs, added);
  else if (why->code() != errc::closed)
    warn(state.jobs, *why);
  lock.lock();
  const auto delay = state.backlog.finish(instant::clock::now());
  lock.unlock();
  schedule(state, delay);
}

std::vector<table> notifier::unsent() const {
  std::vector<table> tables;
  if (!settings_.source.notifies_always() || settings_.interval > 0s)
    return tables;
  const std::scoped_lock lock{mutex_};
  for (const auto& [name, state] : tables_)
    if (state.backlog.is_scheduled())
      tables.push_back(state.jobs);
  return tables;
}

void notifier::warn(const table& jobs, const failure& why) const {
  if (settings_.source.notifies_always() && settings_.log)
    settings_.log(
      {.level = log_level::warning,
       .text
       = "could not send a notification for new jobs; polling will find them",
       .fields = {{"table", jobs.name().qualified()},
                  {"error", why.to_string()}}});
}

} // namespace inbox::store
