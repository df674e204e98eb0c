// What an application can do to a queue of its running service. Each function
// waits for the database, and may be called from any thread.

#include "inbox/actors/body.hpp"
#include "inbox/checks/redrive.hpp"
#include "inbox/store/dead_letters.hpp"
#include "inbox/store/mend.hpp"
#include "inbox/store/pause.hpp"

namespace inbox {

namespace {

expected<const subscription*> find_writable(const actors::queue_set& queues,
                                            std::string_view name) {
  return queues.declared().find(name).and_then([&](const subscription* queue) {
    return queues.writer()->may_write().transform([queue] { return queue; });
  });
}

/// Brings dead letters back: due now, at their first attempt, held by nobody. A
/// group of dead letters may be that of several queues; all of its rows come
/// into this one unless `options` names some.
expected<mended> redrive_on(connection& database,
                            const actors::job_writer& writer,
                            const subscription& queue,
                            const redrive_options& options) {
  if (options.children || options.from_step || options.skip_message)
    return refuse(errc::invalid_setting,
                  "children, from_step and skip_message need admin::redrive");
  auto to = queue;
  if (options.to)
    to.settings.group = options.to;
  auto done = mend(database, writer.sql(),
                   {.of = queue, .which = mending::rows::dead, .to = &to},
                   options.ids, {.now = writer.now()});
  if (done && done->rows > 0)
    writer.announce(
      database, queue,
      {queue.description.has(column_role::group) ? to.group() : ""});
  return done;
}

/// Changes the control table, and has this service obey at once.
/// @param paused_by resumes the queue when it is not set.
/// @returns whether that changed anything.
expected<bool> set_queue_paused(const actors::queue_set& queues,
                                std::string_view queue,
                                std::optional<std::string_view> paused_by) {
  const auto served = find_writable(queues, queue);
  if (!served)
    return std::unexpected(served.error());
  const auto writer = queues.writer();
  auto changed = queues.pool_of(**served)->run([&](connection& database) {
    return paused_by ? pause(database, writer->sql(), **served, *paused_by,
                             writer->now())
                     : resume(database, writer->sql(), **served);
  });
  if (!changed)
    return std::unexpected(std::move(changed.error()).in_subscription(queue));
  queues.refresh_controls(**served);
  return changed;
}

expected<std::uint64_t> redrive_queue(const actors::queue_set& queues,
                                      std::string_view queue,
                                      const redrive_options& options,
                                      const log_sink& log) {
  const auto served = find_writable(queues, queue);
  if (!served)
    return std::unexpected(served.error());
  if (options.ids.empty() && !options.with_others)
    if (auto own = check_dead_are_own(
          **served, queues.declared().subscriptions(), "set with_others");
        !own)
      return std::unexpected(std::move(own.error()));
  const auto done = queues.pool_of(**served)->run([&](connection& database) {
    return redrive_on(database, *queues.writer(), **served, options);
  });
  if (!done)
    return std::unexpected(done.error());
  if (done->why)
    log({.level = log_level::warning,
         .text = "dead letters stay where they are: the database rejects them",
         .fields = {{"queue", std::string{queue}},
                    {"rows", std::to_string(done->kept)},
                    {"error", done->why->to_string()}}});
  queues.wake(queue);
  return done->rows;
}

} // namespace

expected<std::vector<row_id>> service::enqueue_into(std::string_view queue,
                                                    const table& to,
                                                    const new_rows& rows) {
  const auto& queues = body_->queues;
  const auto served = queues.declared().find(queue);
  if (!served)
    return std::unexpected(served.error());
  const auto& name = (*served)->description.name();
  if (to.name() == name)
    return queues.requests()->add_and_wait(**served, to, rows);
  return std::unexpected(failure{
    errc::unknown_queue, "the rows belong to the table " + to.name().qualified()
                           + ", which is not this queue's table; "
                             "enqueue them in a queue of that table"}
                           .in_subscription(queue)
                           .on_table(name.qualified()));
}

expected<bool> service::pause(std::string_view queue, std::string_view by) {
  return set_queue_paused(body_->queues, queue, by);
}

expected<bool> service::resume(std::string_view queue) {
  return set_queue_paused(body_->queues, queue, std::nullopt);
}

expected<std::uint64_t> service::redrive(std::string_view queue,
                                         const redrive_options& which) {
  auto moved = redrive_queue(body_->queues, queue, which,
                             body_->context.settings.log);
  body_->log.flush();
  return moved;
}

} // namespace inbox
