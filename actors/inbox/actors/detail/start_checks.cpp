#include "inbox/actors/detail/start_checks.hpp"

#include "inbox/actors/schedule/schedule_cursor.hpp"
#include "inbox/actors/service/declared_queues.hpp"
#include "inbox/actors/service/startup.hpp"

namespace inbox::detail {

expected<void> check_queue_start(const pool& database,
                                 const subscription& queue, handler_kind kind,
                                 std::vector<shared_statements>& served) {
  actors::declared_queues declared{database};
  if (kind == handler_kind::long_running)
    declared.add(queue, actors::own_workers{});
  else if (kind == handler_kind::batch)
    declared.add(queue, batch_handler{});
  else
    declared.add(queue, handler{});
  const auto built = declared.check().and_then(
    [&] { return declared.build(); });
  if (!built)
    return std::unexpected(built.error());
  return actors::check_unique(served, queue).transform([&] {
    served.push_back(built->front());
  });
}

expected<void> check_schedule_start(connection& link, const dialect& sql,
                                    const scheduled_rows& schedule,
                                    const subscription& queue) {
  return cron_expression::parse(schedule.at)
    .and_then([&](const cron_expression& times) {
      return actors::check_schedule(
        link, sql,
        {.settings = schedule.how, .times = times, .message = schedule.message},
        queue);
    })
    .transform_error([&](const failure& why) {
      return actors::in_schedule(schedule.how.name, why);
    });
}

} // namespace inbox::detail
