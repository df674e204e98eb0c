#include "inbox/monitor/looks/table_figures.hpp"

#include "inbox/admin/admin.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

constexpr std::size_t longest_note = 500;

} // namespace

table_figures::table_figures(const std::vector<service_table>& tables,
                             duration after) {
  using place = std::pair<const database*, std::string>;
  std::map<place, std::vector<const service_table*>> places;
  for (const auto& t : tables)
    places[{t.in.get(), t.in->shard_of(t.of.description.name())}].push_back(&t);
  const std::lock_guard lock{mutex_}; // the first loops run during this one
  for (const auto& [where, together] : places) {
    std::vector<look_loop::look> all;
    for (const auto* t : together)
      t->has_records ? add_records(*t, all) : add_queue(*t, all);
    if (all.empty())
      continue;
    // The first table decides whose pool is used.
    const auto& first = *together.front();
    add_vacuum(first, all);
    loops_.emplace_back(
      connection_source{first.in, first.pool}, std::move(all),
      std::bind_front(&table_figures::forget, this, where.first, where.second),
      after);
  }
}

void table_figures::add_queue(const service_table& table,
                              std::vector<look_loop::look>& to) {
  auto counter = job_counter::make(*table.in, table.of);
  if (!counter)
    return;
  auto& at = queues_.emplace_back(
    seen_queue{table.in.get(), std::move(*counter)});
  for (const auto scope : at.counter.scopes())
    to.push_back(
      [this, &at, scope](connection& on) { return look(on, at, scope); });
  to.emplace_back([this, &at, source = table.in](connection& database) {
    std::unique_lock lock{mutex_};
    auto backlog = at.now.backlog();
    lock.unlock();
    backlog.is_served = true; // by this process
    const auto wait = admin{{.to = source}, database}.explain_wait(
      at.counter.queue(), backlog);
    lock.lock();
    at.now.take_wait(wait);
    return wait.transform([](const wait_report&) {});
  });
  if (table.of.description.has(column_role::run_id))
    to.emplace_back([this, &at, source = table.in](connection& database) {
      std::unique_lock lock{mutex_};
      const bool has_dead = at.now.dead() > 0 || !at.now.has_counted_dead();
      lock.unlock();
      const auto counts = store::count_mail(
        {database, at.in->speaks(), at.counter.queue()}, has_dead);
      const auto actors = admin{{.to = source}, database}.actor_stats(
        at.counter.queue());
      lock.lock();
      at.now.take_actors(actors.value_or(std::nullopt));
      at.now.take_mail(counts);
      return expected<void>{};
    });
}

void table_figures::add_records(const service_table& table,
                                std::vector<look_loop::look>& to) {
  auto& at = outboxes_.emplace_back(seen_records{table.in, table.of});
  to.push_back([this, &at](connection& on) { return count(on, at); });
}

void table_figures::add_vacuum(const service_table& table,
                               std::vector<look_loop::look>& to) {
  to.emplace_back([this, table](connection& on) {
    const auto holder = admin{{.to = table.in}, on}.oldest_snapshot(table.of);
    const std::lock_guard lock{mutex_};
    holders_.erase(table.in.get());
    return holder.transform(
      [&](const auto& found) { holders_[table.in.get()] = found; });
  });
}

void table_figures::forget(const database* in, const std::string& shard,
                           const failure& why) {
  const auto is_in_shard = [&](const subscription& queue) {
    return in->shard_of(queue.description.name()) == shard;
  };
  const std::lock_guard lock{mutex_};
  holders_.erase(in);
  for (auto& q : queues_)
    if (q.in == in && is_in_shard(q.counter.queue())) {
      q.now = {};
      q.trouble = {{std::nullopt, why.message()}};
    }
  for (auto& o : outboxes_)
    if (o.in.get() == in && is_in_shard(o.of)) {
      o.now.reset();
      o.trouble = why.message();
    }
}

expected<void> table_figures::look(connection& on, seen_queue& at,
                                   count_scope scope) {
  const auto answer = at.counter.count(on, scope);
  const std::lock_guard lock{mutex_};
  at.trouble.erase(std::nullopt);
  at.trouble.erase(scope);
  at.now.take(scope, answer ? &*answer : nullptr, host_now());
  if (answer)
    return {};
  at.trouble.emplace(scope, answer.error().message());
  return std::unexpected(answer.error());
}

expected<void> table_figures::count(connection& on, seen_records& at) {
  const auto answer = admin{{.to = at.in}, on}.record_stats(at.of);
  const std::lock_guard lock{mutex_};
  at.now.reset();
  at.trouble = answer ? "" : answer.error().message();
  if (!answer)
    return std::unexpected(answer.error());
  at.now = *answer;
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
      queues.push_back(q.now.to_rows(q.counter.queue().name));
    for (const auto& [asked, why] : q.trouble)
      note(q.counter.queue().name, why);
  }
  std::vector<outbox_records> outboxes;
  for (const auto& o : outboxes_)
    if (o.now)
      outboxes.push_back({o.of.name, o.now->waiting, o.now->oldest_seconds});
    else if (!o.trouble.empty())
      note(o.of.name, o.trouble);
  const auto oldest = std::ranges::max_element(holders_, {}, [](auto& known) {
    return known.second ? known.second->transactions : -1;
  });
  return inbox::to_metrics(queues, outboxes)
         + (oldest == holders_.end() ? "" : vacuum_metrics(oldest->second))
         + notes;
}

} // namespace inbox::actors
