#include "inbox/monitor/metrics.hpp"

#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/counting.hpp"

namespace inboxctl {

namespace {

constexpr auto metrics_example
  = "A table that cannot be counted is left out and reported, with exit code "
    "1.\n"
    "Example, for the node exporter, which must never read half a file:\n"
    "  cd /var/lib/node_exporter\n"
    "  inboxctl metrics > inbox.new; [ -s inbox.new ] && mv inbox.new "
    "inbox.prom";

inbox::queue_rows rows_of(const counted& c) {
  inbox::queue_rows all{c.queue, {}, c.counts.oldest_ready_seconds};
  for (const auto state : inbox::job_states)
    all.by_state.emplace_back(to_string(state), c.counts.count(state));
  all.mail = c.counts.mail;
  all.actors = c.actors;
  if (c.counts.idle_actors > 0)
    all.by_state.emplace_back("idle", c.counts.idle_actors);
  return all;
}

/// Adds why the jobs of each queue wait. An error only leaves that out.
void add_waits(const workspace& work, all_counted& all,
               std::vector<inbox::queue_rows>& queues) {
  auto admin = admin_of(work);
  for (std::size_t at = 0; at < queues.size(); ++at) {
    const auto& counts = all.queues[at].counts;
    const auto configured = std::ranges::find(
      work.queues, queues[at].queue,
      [](auto& each) { return each.queue.name; });
    auto wait = admin.explain_wait(
      configured->queue, {.ready = counts.count(inbox::job_state::ready),
                          .running = counts.count(inbox::job_state::in_work),
                          .oldest_ready_seconds = counts.oldest_ready_seconds});
    if (wait)
      queues[at].wait = std::move(*wait);
    else
      all.failures.push_back(std::move(wait.error()));
  }
}

/// As a service tells it of itself.
void print_pauses(const std::vector<counted>& all) {
  using text = inbox::metrics_text;
  text to;
  for (const auto& figure : inbox::queue_figures)
    if (!all.empty() && figure.value == &inbox::queue_snapshot::paused)
      to.begin(figure);
  for (const auto& c : all)
    to.add(text::label("queue", c.queue), c.is_paused ? 1 : 0);
  std::cout << std::move(to).take();
}

/// Left out if the server does not report it, which is no error of a table.
void print_vacuum_lag(const workspace& work) {
  if (work.queues.empty() && work.outboxes.empty())
    return;
  if (const auto holder = admin_of(work).oldest_snapshot(
        work.queues.empty() ? work.outboxes.front().records.queue
                            : work.queues.front().queue))
    std::cout << inbox::vacuum_metrics(*holder);
}

inbox::expected<exit_code> metrics(const std::vector<std::string>& names,
                                   const surroundings& with) {
  const auto work = open_workspace(with, names, sections::both,
                                   unnamed_queues::stored);
  auto all = work.and_then(count_all);
  if (!all)
    return std::unexpected{all.error()};
  std::vector<inbox::queue_rows> queues;
  for (const auto& c : all->queues)
    queues.push_back(rows_of(c));
  add_waits(*work, *all, queues);
  std::vector<inbox::outbox_records> outboxes;
  for (const auto& [name, counts] : all->outboxes)
    outboxes.push_back({name, counts.waiting, counts.oldest_seconds});
  std::cout << inbox::to_metrics(queues, outboxes);
  print_pauses(all->queues);
  print_vacuum_lag(*work);
  return all->complain(with.tell);
}

} // namespace

void add_metrics(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand(
    "metrics", "Print the tables' counts in Prometheus format");
  command->add_option("NAME", *names, "Queues and outboxes (default: all)");
  command->footer(metrics_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) {
      return metrics(*names, with);
    };
  });
}

} // namespace inboxctl
