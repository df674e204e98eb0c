#include "inbox/actors/caf_reports.hpp"

#include <array>

#include <caf/event_based_actor.hpp>
#include <caf/logger.hpp>
#if CAF_MAJOR_VERSION > 0
#include <caf/telemetry/metric_registry.hpp>
#endif

#include "inbox/actors/runtime/exported_metrics.hpp"

namespace inbox {

namespace {

/// @returns false if the logger is off.
bool write_caf_log(caf::logger& logger, unsigned level,
                   const std::string& text) {
#if CAF_MAJOR_VERSION > 0
  const std::string_view component = "inbox";
  auto* previous = caf::logger::current_logger();
  caf::logger::current_logger(&logger);
  caf::logger::log(level, component, "{}", text);
  caf::logger::current_logger(previous);
#else
  const auto component = caf::atom("inbox");
  if (logger.accepts(level, component))
    logger.log(CAF_LOG_MAKE_EVENT(0, "inbox", level, text));
#endif
  return logger.accepts(CAF_LOG_LEVEL_ERROR, component);
}

#if CAF_MAJOR_VERSION > 0

/// CAF's exporter joins the parts to the names that `to_metrics` has.
void copy_metric(caf::telemetry::metric_registry& registry,
                 const queue_figure& figure, const queue_snapshot& queue) {
  const auto unit = exported_unit(figure);
  const auto value = exported_value(figure, queue);
  const auto suffix = unit.empty() ? "1" : unit;
  if (figure.is == queue_figure::kind::level)
    return registry
      .gauge_instance<double>("inbox", figure.name, {{"queue", queue.name}},
                              figure.help, suffix)
      ->value(value);
  auto* counter = registry.counter_instance<double>(
    "inbox", figure.name, {{"queue", queue.name}}, figure.help, suffix, true);
  if (value > counter->value())
    counter->inc(value - counter->value());
}

void copy_metrics(caf::event_based_actor* self, const service_actor& running) {
  auto* ready = self->system().metrics().gauge_singleton(
    "inbox", "ready", "Whether the service is claiming jobs");
  actors::ask(self, running, caf::infinite, take_snapshot{})
    .then(
      [=](const service_figures& reply) {
        for (const auto& queue : reply.now.queues)
          for (const auto& figure : queue_figures)
            copy_metric(self->system().metrics(), figure, queue);
        ready->value(reply.now.is_ready ? 1 : 0);
        self->run_delayed(1s, [=] { copy_metrics(self, running); });
      },
      [=](const caf::error&) { ready->value(0); });
}

#endif

} // namespace

log_sink log_to(caf::actor_system& host) {
  return [&host](const log_entry& entry) {
    constexpr std::array<unsigned, 4> levels{
      CAF_LOG_LEVEL_DEBUG, CAF_LOG_LEVEL_INFO, CAF_LOG_LEVEL_WARNING,
      CAF_LOG_LEVEL_ERROR};
    const auto line = to_line(entry);
    const auto level = levels.at(static_cast<std::size_t>(entry.level));
    if (!write_caf_log(host.logger(), level, line.substr(line.find(' ') + 1)))
      log_to_stderr(entry);
  };
}

void report_metrics([[maybe_unused]] const service_actor& running) {
#if CAF_MAJOR_VERSION > 0
  running.home_system().spawn(copy_metrics, running);
#endif
}

} // namespace inbox
