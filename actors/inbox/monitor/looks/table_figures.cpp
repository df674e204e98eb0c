#include "inbox/monitor/looks/table_figures.hpp"

#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr std::size_t longest_note = 500;

} // namespace

table_figures::table_figures(const std::vector<service_table>& tables,
                             duration after) {
  std::map<shared_database, std::vector<look_loop::look>> looks;
  for (const auto& t : tables)
    t.has_records ? add_records(t, looks[t.in]) : add_queue(t, looks[t.in]);
  for (auto& [in, all] : looks)
    if (!all.empty())
      loops_.emplace_back(
        in, std::move(all),
        [this, gone = in.get()](const failure& why) { forget(gone, why); },
        after);
}

void table_figures::add_queue(const service_table& table,
                              std::vector<look_loop::look>& to) {
  auto shown = shown_queue::make(table.of, *table.in);
  if (!shown)
    return;
  auto& at = queues_.emplace_back(
    seen_queue{table.in.get(), std::move(*shown)});
  for (const auto& by : queue_look::questions(at.of.by))
    to.push_back([this, &at, by](connection& on) { return look(on, at, by); });
}

void table_figures::add_records(const service_table& table,
                                std::vector<look_loop::look>& to) {
  auto by = table.in->speaks().records(table.of.description);
  if (!by)
    return;
  auto& at = outboxes_.emplace_back(
    seen_records{table.in.get(), table.of, std::move(by->count)});
  to.push_back([this, &at](connection& on) { return count(on, at); });
}

void table_figures::forget(const database* in, const failure& why) {
  const std::lock_guard lock{mutex_};
  for (auto& q : queues_)
    if (q.in == in) {
      q.now = {};
      q.trouble = {{nullptr, why.message()}};
    }
  for (auto& o : outboxes_)
    if (o.in == in) {
      o.now.reset();
      o.trouble = why.message();
    }
}

expected<void> table_figures::look(connection& on, seen_queue& at,
                                   const queue_look::question& by) {
  const auto answer = execute(on, *by.asks, at.of.of);
  const std::lock_guard lock{mutex_};
  at.trouble.erase(nullptr);
  at.trouble.erase(by.asks);
  (at.now.*by.take)(answer ? answer->rows.get() : nullptr, host_now());
  if (answer)
    return {};
  at.trouble.emplace(by.asks, answer.error().message());
  return tl::make_unexpected(answer.error());
}

expected<void> table_figures::count(connection& on, seen_records& at) {
  const auto answer = execute(on, at.count, at.of);
  const std::lock_guard lock{mutex_};
  at.now.reset();
  at.trouble = answer ? "" : answer.error().message();
  if (!answer)
    return tl::make_unexpected(answer.error());
  at.now = record_counts::read(*answer->rows, host_now());
  return {};
}

std::string table_figures::to_metrics() const {
  const std::lock_guard lock{mutex_};
  std::string notes;
  const auto note = [&notes](const std::string& name, const std::string& why) {
    notes += "# " + name + " is not counted: " + to_printable(why, longest_note)
             + "\n";
  };
  std::vector<queue_rows> queues;
  for (const auto& q : queues_) {
    if (q.now.has_begun())
      queues.push_back(q.now.to_rows(q.of.of.name));
    for (const auto& [asked, why] : q.trouble)
      note(q.of.of.name, why);
  }
  std::vector<outbox_records> outboxes;
  for (const auto& o : outboxes_)
    if (o.now)
      outboxes.push_back({o.of.name, o.now->waiting, o.now->oldest_seconds});
    else if (!o.trouble.empty())
      note(o.of.name, o.trouble);
  return inbox::to_metrics(queues, outboxes) + notes;
}

} // namespace inbox::actors
