#include "inbox/actors/service/declared_queues.hpp"

#include <algorithm>

#include "inbox/actors/service/startup.hpp"
#include "inbox/commit/job_channel.hpp"

namespace inbox::actors {

namespace {

/// Why a handler cannot have what it takes of a database.
std::string wrong_database(std::string_view what, std::string_view taken,
                           std::string_view database) {
  return "the handler takes the " + std::string{what} + " of "
         + std::string{taken} + ", but the queue is in " + std::string{database}
         + "; make it take the " + std::string{what} + " of that database";
}

/// Why a queue cannot be served by this handler; nothing when it can.
std::optional<std::string> find_mismatch(const subscription& queue,
                                         const handler_target& target,
                                         std::string_view database) {
  const auto& settings = queue.settings;
  const auto* function = std::get_if<handler>(&target);
  if (settings.batch > 1 && !std::holds_alternative<batch_handler>(target))
    return "batch is " + std::to_string(settings.batch)
           + ", but the handler takes one job at a time: make it take "
             "inbox::batch<T>&, or set batch to 1";
  if (settings.commit_every > 1 && !function)
    return "commit_every needs a function handler that takes one job at a "
           "time; remove it";
  const auto writes_in = function ? function->needs().writes_in
                                  : std::string_view{};
  if (!writes_in.empty() && writes_in != database)
    return wrong_database("transaction", writes_in, database);
  const auto asked = asked_by(target);
  if (!asked.empty() && asked != database)
    return wrong_database("client", asked, database);
  if (asked.empty() && settings.handler_pool)
    return "handler_pool is for a function that takes an inbox::client<Db>&, "
           "and this handler takes none; remove handler_pool";
  return std::nullopt;
}

std::string name_with_table(const subscription& queue) {
  return queue.name + "." + queue.description.name().qualified();
}

} // namespace

void declared_queues::add(expected<subscription> queue, handler_target target) {
  // Without a database, `check` reports that instead.
  if (queue && pool_.to)
    if (auto why = find_mismatch(*queue, target, (*pool_.to)->speaks().name()))
      queue = in_queue({errc::declaration, std::move(*why)}, *queue);
  if (!queue) {
    if (!invalid_)
      invalid_ = std::move(queue).error();
    return;
  }
  if (const auto* function = std::get_if<handler>(&target))
    queue->transactional = !function->needs().writes_in.empty();
  const auto* workflow = std::get_if<workflow_handler>(&target);
  queue->runs_workflows = workflow != nullptr;
  queue->holds_actors = workflow != nullptr
                        && workflow->actor_type() != nullptr;
  auto& settings = queue->settings;
  if (!asked_by(target).empty())
    settings.handler_pool = settings.handler_pool.value_or(settings.workers);
  job_channel::install(*queue);
  auto& served = as_served_.emplace_back(*queue);
  if (const auto first = find(queue->name);
      first && (*first)->description.name() != queue->description.name()) {
    if (queue->description.has(column_role::group))
      served.settings.group = queue->group();
    served.name = name_with_table(*queue);
  }
  queues_.push_back({.queue = std::move(*queue), .target = std::move(target)});
}

std::vector<subscription> declared_queues::subscriptions() const {
  std::vector<subscription> all;
  for (const auto& declared : queues_)
    all.push_back(declared.queue);
  return all;
}

std::string declared_queues::served_name(const subscription& queue) const {
  const auto first = find(queue.name);
  const auto& table = queue.description.name();
  if (!first || (*first)->description.name() == table)
    return queue.name;
  // A table without a schema may be another spelling of the served one. Among
  // shards, that guess could give a job to another tenant.
  const auto& served = (*first)->description.name();
  const bool is_elsewhere = served.schema().empty() || table.schema().empty()
                              ? pool_.to
                                  && (*pool_.to)->shard_of(served)
                                       != (*pool_.to)->shard_of(table)
                              : served.schema() != table.schema();
  const auto name = name_with_table(queue);
  return is_elsewhere || find(name) ? name : queue.name;
}

expected<const subscription*>
declared_queues::find(std::string_view name) const {
  for (std::size_t i = 0; i < queues_.size(); ++i)
    if (as_served_[i].name == name)
      return &queues_[i].queue;
  return refuse(errc::unknown_queue,
                "the service serves no queue \"" + std::string{name} + "\"");
}

expected<void> declared_queues::check() const {
  if (!pool_.to)
    return std::unexpected(pool_.to.error());
  if (invalid_)
    return std::unexpected(*invalid_);
  for (const auto& declared : queues_) {
    const auto& settings = declared.queue.settings;
    if (settings.batch > most_layered_rows
        && (!layers_.empty() || key_limits::are_set(settings)))
      return std::unexpected(failure{
        errc::declaration, "a batch has " + std::to_string(most_layered_rows)
                             + " jobs at most if the service has layers, or "
                               "the queue has most_at_once or most_a_minute"}
                               .in_subscription(declared.queue.name));
  }
  return {};
}

std::uint32_t declared_queues::holders() const {
  std::uint32_t count = 0;
  for (const auto& declared : queues_)
    if (declared.queue.keeps_session())
      count += declared.queue.settings.workers;
  return count;
}

std::uint32_t declared_queues::pool_size() const {
  const bool holds = holders() > 0;
  // The writer, one that holds a job, and one that stays free for settling.
  return std::max(pool_.size, (*pool_.to)->has_one_writer() && holds ? 3U : 2U);
}

bool declared_queues::spares_listener() const {
  // A custom database that wraps Postgres may have no listener.
  if (pool_.listen_notify.has_value() || !(*pool_.to)->listen())
    return false;
  const bool is_wanted = std::ranges::any_of(queues_, [](const auto& declared) {
    return declared.queue.polls_adaptively();
  });
  // Three for claims, settlements and all the rest.
  return is_wanted && holders() + 3 < pool_size();
}

bool declared_queues::crowd_the_pool() const {
  const auto leased = std::ranges::count_if(queues_, [](const auto& declared) {
    return !declared.queue.keeps_session();
  });
  return std::cmp_greater(leased, pool_size());
}

std::vector<connection_use>
declared_queues::connections(std::size_t pools) const {
  std::vector<connection_use> uses{
    {.count = pool_size(), .purpose = "for the pool"}};
  for (const auto& declared : queues_) {
    const auto& [name, settings] = std::tie(declared.queue.name,
                                            declared.queue.settings);
    if (const auto& size = settings.handler_pool)
      uses.push_back({.count = *size,
                      .purpose = "for the handler_pool of \"" + name + "\""});
    if (settings.most_at_once)
      uses.push_back(
        {.count = 1, .purpose = "for the limits of \"" + name + "\""});
  }
  if (pool_.notifies_always())
    uses.push_back({.count = 1, .purpose = "for notifications"});
  if (const auto shards = static_cast<std::uint32_t>(pools - 1); shards > 0)
    uses.push_back(
      {.count = shards * (pool_size() + (pool_.notifies_always() ? 1 : 0)),
       .purpose = "for " + std::to_string(shards) + " distributed schemas"});
  return uses;
}

expected<std::vector<shared_statements>> declared_queues::build() const {
  std::vector<shared_statements> all;
  for (const auto& declared : queues_) {
    auto built = check_unique(all, declared.queue).and_then([&] {
      return build_statements((*pool_.to)->speaks(), declared.queue);
    });
    if (!built)
      return std::unexpected(built.error());
    all.push_back(*built);
  }
  return all;
}

} // namespace inbox::actors
