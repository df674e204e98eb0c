#include "inbox/monitor/metrics.hpp"

#include <algorithm>
#include <functional>

#include "inbox/actors/runtime/exported_metrics.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

using kind = metrics_text::kind;

std::string_view to_string(kind is) noexcept {
  switch (is) {
    case kind::counter: return "counter";
    case kind::gauge: return "gauge";
    case kind::histogram: break;
  }
  return "histogram";
}

double in_seconds(duration span) noexcept {
  return std::chrono::duration<double>(span).count();
}

/// "inbox_acked_rows_total", "inbox_empty_claims_total", "inbox_held_rows"
std::string name_of(const queue_figure& figure) {
  auto name = "inbox_" + std::string{figure.name};
  if (const auto unit = exported_unit(figure); !unit.empty())
    name += "_" + std::string{unit};
  return name + (figure.is == queue_figure::kind::total ? "_total" : "");
}

/// Returns a function that writes a metric, with a sample for each of `all`.
template <class Named>
auto writer_for_each(metrics_text& to, const char* label,
                     const std::vector<Named>& all) {
  return
    [&to, label, &all](const char* name, const char* help, kind is, auto read) {
      to.begin(name, help, is);
      for (const auto& one : all)
        to.add(metrics_text::label(label, one.name), std::invoke(read, one));
    };
}

void add_queues(metrics_text& to, const std::vector<queue_snapshot>& all) {
  for (const auto& figure : queue_figures) {
    to.begin(figure);
    for (const auto& queue : all)
      to.add(metrics_text::label("queue", queue.name),
             exported_value(figure, queue));
  }
  const auto each = writer_for_each(to, "queue", all);
  each("inbox_wait_seconds",
       "Time from a job's due time to the start of its handler",
       kind::histogram, &queue_snapshot::waits);
  each("inbox_run_seconds", "Duration of handler calls", kind::histogram,
       &queue_snapshot::runs);
}

void add_messages(metrics_text& to, std::vector<queue_snapshot> all) {
  std::erase_if(all, [](auto& queue) { return queue.messages.counts.empty(); });
  if (all.empty())
    return;
  const auto label = metrics_text::label;
  to.begin("inbox_actor_messages_total",
           "Messages of durable actors by name and outcome", kind::counter);
  for (const auto& queue : all)
    for (const auto& [name, outcome, count] : queue.messages.counts)
      to.add(label("queue", queue.name) + "," + label("message", name) + ","
               + label("outcome", outcome),
             static_cast<double>(count));
  const auto each = writer_for_each(to, "queue", all);
  each("inbox_actor_reply_seconds",
       "Time from a message's arrival to the commit of its reply",
       kind::histogram,
       [](const auto& queue) { return queue.messages.delays; });
  each("inbox_actor_hanging_messages",
       "Messages whose handlers have run for 30 seconds, or their timeout",
       kind::gauge, [](const auto& queue) {
         return queue.messages.activity.hanging.size();
       });
}

void add_ingests(metrics_text& to, const std::vector<ingest_snapshot>& all) {
  const auto each = writer_for_each(to, "ingest", all);
  each("inbox_ingest_stored_total", "Messages that became jobs", kind::counter,
       &ingest_snapshot::stored);
  each("inbox_ingest_duplicates_total", "Messages that were seen before",
       kind::counter, &ingest_snapshot::duplicates);
  each("inbox_ingest_rejected_total",
       "Messages dropped because the table refused them", kind::counter,
       &ingest_snapshot::rejected);
  each("inbox_ingest_errors_total",
       "Failed calls of the broker or the database", kind::counter,
       &ingest_snapshot::errors);
  each("inbox_ingest_warnings_total",
       "Signs that the broker has dropped messages, or may", kind::counter,
       &ingest_snapshot::warnings);
  each("inbox_ingest_failing", "Whether no messages can be copied", kind::gauge,
       &ingest_snapshot::is_failing);
}

void add_relays(metrics_text& to, const std::vector<relay_snapshot>& all) {
  const auto each = writer_for_each(to, "outbox", all);
  each("inbox_relay_available",
       "Whether the relay's destination takes messages", kind::gauge,
       &relay_snapshot::is_available);
  each("inbox_relay_confirmed_total", "Messages that the destination confirmed",
       kind::counter, &relay_snapshot::confirmed);
  each("inbox_relay_retried_total", "Attempts that failed for one message",
       kind::counter, &relay_snapshot::retried);
  each("inbox_relay_rejected_total", "Attempts that were refused permanently",
       kind::counter, &relay_snapshot::rejected);
}

/// Zero where nothing waits; where something does, maybe no column tells since
/// when.
void add_age(metrics_text& to, const std::string& labels, std::uint64_t waiting,
             std::optional<double> oldest) {
  if (oldest || waiting == 0)
    to.add(labels, oldest.value_or(0));
}

void add_mail(metrics_text& to, const std::vector<queue_rows>& all) {
  bool has_begun = false;
  for (const auto& each : all) {
    if (!each.mail)
      continue;
    if (!std::exchange(has_begun, true))
      to.begin("inbox_table_stuck_messages",
               "Messages that wait for a dead actor or for other code, or were "
               "set aside",
               kind::gauge);
    const auto queue = metrics_text::label("queue", each.queue) + ",";
    to.add(queue + metrics_text::label("reason", "dead_actor"),
           static_cast<double>(each.mail->for_dead_jobs));
    to.add(queue + metrics_text::label("reason", "set_aside"),
           static_cast<double>(each.mail->set_aside));
    to.add(queue + metrics_text::label("reason", "other_code"),
           static_cast<double>(each.mail->for_other_code));
  }
}

void add_unread(metrics_text& to, const std::vector<queue_rows>& all) {
  if (std::ranges::none_of(all,
                           [](auto& each) { return each.actors.has_value(); }))
    return;
  const auto gauge = [&](const char* name, const char* help, auto member) {
    to.begin(name, help, kind::gauge);
    for (const auto& each : all)
      if (each.actors)
        to.add(metrics_text::label("queue", each.queue),
               static_cast<double>(std::invoke(member, *each.actors)));
  };
  gauge("inbox_table_unread_messages", "Messages in the mailboxes of actors",
        &actor_report::unread);
  gauge("inbox_table_oldest_unread_seconds", "Age of the oldest unread message",
        &actor_report::oldest_unread_seconds);
  gauge("inbox_table_crashing_actors",
        "Actors that try a message again after their process died",
        [](const actor_report& actors) { return actors.crashing.size(); });
}

void add_waits(metrics_text& to, const std::vector<queue_rows>& all) {
  if (std::ranges::none_of(all,
                           [](auto& each) { return each.wait.has_value(); }))
    return;
  to.begin("inbox_table_runnable_rows",
           "Running jobs, and ready jobs that further workers could start",
           kind::gauge);
  for (const auto& each : all)
    if (each.wait)
      to.add(metrics_text::label("queue", each.queue),
             static_cast<double>(each.wait->runnable));
  to.begin("inbox_table_wait_reason", "1 for the reason why ready jobs wait",
           kind::gauge);
  for (const auto& each : all)
    for (const auto reason : wait_reason_names)
      if (each.wait)
        to.add(metrics_text::label("queue", each.queue) + ","
                 + metrics_text::label("reason", reason),
               reason == to_string(each.wait->reason) ? 1 : 0);
}

void add_rows(metrics_text& to, const std::vector<queue_rows>& all) {
  to.begin("inbox_table_rows", "Jobs in a queue by state", kind::gauge);
  for (const auto& each : all)
    for (const auto& [state, rows] : each.by_state)
      to.add(metrics_text::label("queue", each.queue) + ","
               + metrics_text::label("state", state),
             static_cast<double>(rows));
  to.begin("inbox_table_oldest_ready_seconds",
           "How long the oldest ready job has waited", kind::gauge);
  for (const auto& each : all)
    add_age(to, metrics_text::label("queue", each.queue),
            each.by_state.empty() ? 0 : each.by_state.front().second,
            each.oldest_ready_seconds);
  add_mail(to, all);
  add_unread(to, all);
  add_waits(to, all);
}

void add_records(metrics_text& to, const std::vector<outbox_records>& all) {
  to.begin("inbox_outbox_waiting_records", "Unprocessed outbox records",
           kind::gauge);
  for (const auto& each : all)
    to.add(metrics_text::label("outbox", each.outbox),
           static_cast<double>(each.waiting));
  to.begin("inbox_outbox_oldest_seconds",
           "Age of the oldest unprocessed outbox record", kind::gauge);
  for (const auto& each : all)
    add_age(to, metrics_text::label("outbox", each.outbox), each.waiting,
            each.oldest_seconds);
}

} // namespace

void metrics_text::begin(std::string name, std::string_view help, kind is) {
  name_ = std::move(name);
  text_ += "# HELP " + name_ + " " + std::string{help} + "\n# TYPE " + name_
           + " " + std::string{to_string(is)} + "\n";
}

void metrics_text::begin(const queue_figure& figure) {
  begin(name_of(figure), figure.help,
        figure.is == queue_figure::kind::total ? kind::counter : kind::gauge);
}

void metrics_text::add(const std::string& labels, double value) {
  line({}, labels, value);
}

void metrics_text::add(const std::string& labels, const time_histogram& seen) {
  const auto upto = [&labels](std::string_view bound) {
    return labels + (labels.empty() ? "" : ",") + label("le", bound);
  };
  double all = 0;
  for (std::size_t i = 0; i < seen.bounds.size(); ++i) {
    all += static_cast<double>(seen.counts[i]);
    line("_bucket", upto(real_text(in_seconds(seen.bounds[i]))), all);
  }
  all += static_cast<double>(seen.counts.back());
  line("_bucket", upto("+Inf"), all);
  line("_sum", labels, in_seconds(seen.sum));
  line("_count", labels, all);
}

std::string metrics_text::label(std::string_view name, std::string_view value) {
  std::string text{name};
  text += "=\"";
  for (const char c : value)
    if (c == '\n')
      text += "\\n";
    else
      text += c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  return text + '"';
}

void metrics_text::line(std::string_view suffix, const std::string& labels,
                        double value) {
  text_ += name_ + std::string{suffix}
           + (labels.empty() ? "" : "{" + labels + "}") + " " + real_text(value)
           + "\n";
}

std::string to_metrics(const service_snapshot& of) {
  metrics_text to;
  add_queues(to, of.queues);
  add_messages(to, of.queues);
  if (!of.ingests.empty())
    add_ingests(to, of.ingests);
  if (!of.relays.empty())
    add_relays(to, of.relays);
  const auto one = [&to](std::string name, std::string_view help, kind is,
                         double value) {
    to.begin(std::move(name), help, is);
    to.add({}, value);
  };
  one("inbox_sessions_open", "Open database connections", kind::gauge,
      of.sessions_open);
  one("inbox_sessions_busy", "Connections in use or being opened", kind::gauge,
      of.sessions_busy);
  one("inbox_sessions_lost_total", "Connections lost", kind::counter,
      static_cast<double>(of.sessions_lost));
  one("inbox_clock_skew_seconds", "This host's clock minus the database's",
      kind::gauge, in_seconds(of.clock_skew));
  one("inbox_listener_connected",
      "Whether the service receives notifications of new jobs", kind::gauge,
      of.listener_connected ? 1 : 0);
  one("inbox_ready", "Whether the service is claiming jobs", kind::gauge,
      of.is_ready ? 1 : 0);
  return std::move(to).take();
}

std::string to_metrics(const std::vector<queue_rows>& queues,
                       const std::vector<outbox_records>& outboxes) {
  metrics_text to;
  if (!queues.empty())
    add_rows(to, queues);
  if (!outboxes.empty())
    add_records(to, outboxes);
  return std::move(to).take();
}

std::string vacuum_metrics(const std::optional<snapshot_holder>& holder) {
  const auto label = [](std::string_view name, const std::string& text) {
    constexpr std::size_t longest = 200;
    return metrics_text::label(name, to_printable(text, longest));
  };
  const auto labels = holder ? label("kind", holder->kind) + ","
                                 + label("holder", holder->id) + ","
                                 + label("client", holder->client)
                             : "";
  metrics_text to;
  to.begin("inbox_vacuum_lag_transactions",
           "Transactions since the oldest snapshot, which holds vacuum back",
           kind::gauge);
  to.add(labels, holder ? static_cast<double>(holder->transactions) : 0);
  if (!holder || holder->seconds) {
    to.begin("inbox_vacuum_lag_seconds", "Age of the oldest snapshot",
             kind::gauge);
    to.add(labels, holder ? *holder->seconds : 0);
  }
  return std::move(to).take();
}

} // namespace inbox
