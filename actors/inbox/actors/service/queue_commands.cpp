#include "inbox/actors/service/queue_commands.hpp"

#include "inbox/store/dead_letters.hpp"
#include "inbox/store/mend.hpp"
#include "inbox/store/pause.hpp"

namespace inbox::actors {

namespace {

expected<const subscription*> find_writable(const queue_set& queues,
                                            std::string_view name) {
  return queues.declared().find(name).and_then([&](const subscription* queue) {
    return queues.writer()->may_write().map([queue] { return queue; });
  });
}

expected<mended> redrive_on(connection& database, const job_writer& writer,
                            const subscription& queue,
                            const redrive_options& options) {
  auto done = redrive(database, writer.sql(), queue, options,
                      {.now = writer.now()});
  if (done && done->rows > 0)
    writer.announce(database, queue,
                    {queue.description.has(column_role::group)
                       ? options.to.value_or(queue.group())
                       : ""});
  return done;
}

} // namespace

expected<std::vector<row_id>> enqueue_rows(const queue_set& queues,
                                           std::string_view queue,
                                           const table& described,
                                           const new_rows& rows) {
  const auto served = queues.declared().find(queue);
  if (!served)
    return tl::make_unexpected(served.error());
  const auto& name = (*served)->description.name();
  if (described.name() == name)
    return queues.requests()->add_and_wait(**served, described, rows);
  return tl::make_unexpected(
    failure{errc::unknown_queue, "the rows belong to the table "
                                   + described.name().qualified()
                                   + ", which is not this queue's table; "
                                     "enqueue them in a queue of that table"}
      .in_subscription(queue)
      .on_table(name.qualified()));
}

expected<bool> set_queue_paused(const queue_set& queues, std::string_view queue,
                                std::optional<std::string_view> paused_by) {
  const auto served = find_writable(queues, queue);
  if (!served)
    return tl::make_unexpected(served.error());
  const auto writer = queues.writer();
  auto changed = queues.pool_of(**served)->run([&](connection& database) {
    return paused_by ? pause(database, writer->sql(), **served, *paused_by,
                             writer->now())
                     : resume(database, writer->sql(), **served);
  });
  if (!changed)
    return tl::make_unexpected(
      std::move(changed.error()).in_subscription(queue));
  queues.refresh_controls(**served);
  return changed;
}

expected<std::uint64_t> redrive_queue(const queue_set& queues,
                                      std::string_view queue,
                                      const redrive_options& options,
                                      const log_sink& log) {
  const auto served = find_writable(queues, queue);
  if (!served)
    return tl::make_unexpected(served.error());
  if (options.ids.empty() && !options.with_others)
    if (auto own = check_dead_are_own(
          **served, queues.declared().subscriptions(), "set with_others");
        !own)
      return tl::make_unexpected(std::move(own.error()));
  const auto done = queues.pool_of(**served)->run([&](connection& database) {
    return redrive_on(database, *queues.writer(), **served, options);
  });
  if (!done)
    return tl::make_unexpected(done.error());
  if (done->why)
    log({.level = log_level::warning,
         .text = "dead letters stay where they are: the database rejects them",
         .fields = {{"queue", std::string{queue}},
                    {"rows", std::to_string(done->kept)},
                    {"error", done->why->to_string()}}});
  queues.wake(queue);
  return done->rows;
}

} // namespace inbox::actors
