#include "inbox/actors/outbox/outbox_part.hpp"

namespace inbox::actors {

namespace {

constexpr std::uint32_t relay_pool_size = 2;

/// Wakes the relay for a message that the next layer has recorded.
publish_layer waking_layer(std::shared_ptr<const tracked_names> names,
                           const service_context& context) {
  return [names = std::move(names), added = context.added](
           const outgoing& message, const publisher& next) {
    auto recorded = next(message);
    if (const auto* name = names->find(message.name); name && recorded)
      added->notify(
        {.to = name->queue.description.name(), .groups = {message.name}});
    return recorded;
  };
}

void warn_of_setup(const outbox_core& core, const log_sink& log) {
  const auto warn = [&log](const std::string& text) {
    log({.level = log_level::warning, .text = text, .fields = {}});
  };
  if (!core.source())
    warn("the outbox has no database, and resends nothing until it has one");
  if (core.has_replaced_sink())
    warn("relay_to replaced an earlier sink, so messages of all names go to "
         + core.settings().sink->description()
         + "; use one outbox for each destination");
}

} // namespace

outbox_part::outbox_part(std::shared_ptr<outbox_core> core,
                         service_context context, const log_queue& log,
                         declared_queues& queues, router& routes)
  : core_{std::move(core)},
    settings_{core_->settings()},
    context_{std::move(context)},
    queues_{queues},
    router_{routes} {
  settings_.log = log.wrap(settings_.log);
  context_.settings.log = settings_.log;
  context_.settings.clock = settings_.clock;
  context_.settings.trace = nullptr; // the relay is no handler of the user's
  tracker_ = std::make_shared<tracker>(core_->names(), settings_.log);
}

std::vector<service_table> outbox_part::tables() const {
  std::vector<service_table> all;
  pool_source borrowed;
  if (queues_.source().connection_limit)
    borrowed = [core = core_] { return core->service_pool(); };
  if (const auto source = core_->source())
    for (const auto& records : core_->names()->tables())
      all.push_back({.in = *source->to,
                     .of = records->of(),
                     .has_records = true,
                     .pool = borrowed});
  return all;
}

bool outbox_part::marks_when_handled() const noexcept {
  return settings_.enabled && settings_.when == processed::when_handled;
}

/// A consumer finds the record of a message by a header.
expected<void> outbox_part::check() {
  if (auto valid = core_->check(); !valid || !marks_when_handled())
    return valid;
  for (const auto& tracked : core_->names()->all()) {
    const auto& name = tracked.queue.name;
    if (const auto* target = router_.table_for(name);
        target && !target->has(column_role::headers))
      return std::unexpected(
        failure{errc::missing_role,
                "the outbox tracks \"" + name
                  + "\", but handlers cannot identify the record they "
                    "processed; give the table a headers column, or mark "
                    "records as processed when_sent"}
          .on_table(target->name().qualified()));
  }
  for (const auto& declared : queues_.all())
    if (std::holds_alternative<workflow_handler>(declared.target)
        && core_->names()->find(declared.queue.group()))
      return std::unexpected(
        failure{errc::declaration,
                "the outbox would send a workflow's message again while that "
                "workflow waits, and so start it twice; mark records as "
                "processed when_sent"}
          .in_subscription(declared.queue.name));
  return {};
}

std::vector<connection_use> outbox_part::connections() const {
  if (!settings_.enabled)
    return {};
  std::vector<connection_use> uses{
    {.count = std::max(settings_.connections, 1U), .purpose = "for an outbox"}};
  if (!settings_.relay)
    return uses;
  auto& relay = uses.emplace_back(
    connection_use{.count = 0, .purpose = "for its relay"});
  if (const auto source = core_->source())
    for (const auto& use : relay_queues(*source, make_relays()).connections())
      relay.count += use.count;
  else
    relay.count = relay_pool_size;
  return uses;
}

expected<void> outbox_part::start() {
  if (!settings_.enabled)
    return {};
  std::vector<publish_layer> layers;
  if (settings_.sink)
    layers.push_back(waking_layer(core_->names(), context_));
  layers.emplace_back(std::bind_front(&tracker::publish, tracker_));
  router_.add_outbox([layers, tracking = tracker_](message_path inner) {
    const auto next = std::make_shared<const message_path>(std::move(inner));
    return message_path{.send = wrap(layers, next->send),
                        .stage = [tracking, next](const outgoing& message) {
                          return tracking->stage(message, next);
                        }};
  });
  for (auto& declared : queues_.all())
    if (const auto* name = core_->names()->find(declared.queue.group());
        name && marks_when_handled())
      declared.wrappers.emplace_back(
        [tracking = tracker_, name](handler_call inner) {
          return tracking->wrap(*name, std::move(inner));
        });
  warn_of_setup(*core_, settings_.log);
  return core_->when_open(this, [this] { return start_client(); });
}

expected<void> outbox_part::start_client() {
  client_ = std::make_shared<outbox_client>(
    context_.system,
    outbox_client::settings{
      .outbox = settings_,
      .database = *core_->source()->to,
      .names = core_->names(),
      .on_rejection =
        [end = context_.end](const failure& why) { end->stop_by(why); },
      .on_death = context_.on_death,
      .added = settings_.sink ? context_.added
                              : std::make_shared<added_signal>()});
  tracker_->connect(client_);
  core_->share_client(client_);
  return {};
}

void outbox_part::stop() {
  if (client_)
    client_->close();
}

outbox_part::relay_list outbox_part::make_relays() const {
  relay_factory factory;
  relay_list relays;
  for (const auto& tracked : core_->names()->all())
    relays.push_back(factory.make(tracked.queue, settings_,
                                  without_recording(router_.as_publisher())));
  return relays;
}

declared_queues outbox_part::relay_queues(pool source,
                                          const relay_list& relays) {
  source.size = relay_pool_size;
  for (const auto& [queue, handler, snapshot] : relays)
    if (queue.keeps_session() && queue.settings.workers > 1)
      source.size += queue.settings.workers;
  declared_queues queues{std::move(source)};
  for (const auto& one : relays)
    queues.add(one.queue, one.handler);
  return queues;
}

std::optional<service_snapshot> outbox_part::resending_part::snapshot() const {
  const std::lock_guard lock{mutex_};
  if (relays_.empty())
    return std::nullopt;
  auto now = relay_->snapshot();
  for (const auto& running : relays_)
    now.relays.push_back(running.snapshot());
  return now;
}

expected<void> outbox_part::resending_part::start() {
  if (!outbox_.settings_.enabled)
    return {};
  return outbox_.core_->when_open(this, [this] {
    if (outbox_.settings_.relay)
      return start_relay();
    return outbox_.context_.when_reachable([this] { return republish(); });
  });
}

expected<void> outbox_part::resending_part::republish() const {
  return outbox_.client_->republish(outbox_.router_.as_publisher(), true)
    .transform([this](std::uint64_t sent) {
      if (sent > 0)
        outbox_.settings_.log(
          {.level = log_level::info,
           .text = "resent unprocessed records: " + std::to_string(sent),
           .fields = {}});
    });
}

expected<void> outbox_part::resending_part::start_relay() {
  if (!outbox_.core_->acquire_relay())
    return refuse(errc::invalid_setting,
                  "the outbox's relay runs in another service; use a separate "
                  "outbox here, without a relay");
  auto relays = outbox_.make_relays();
  auto queues = relay_queues(*outbox_.core_->source(), relays);
  relay_ = std::make_unique<queue_set>(outbox_.context_, queues.source());
  relay_->declared() = std::move(queues);
  return relay_->check()
    .and_then([this] { return relay_->connect(); })
    .and_then([this] { return relay_->start(); })
    .transform([&] {
      const std::lock_guard lock{mutex_};
      relays_ = std::move(relays);
    });
}

void outbox_part::resending_part::stop() {
  if (!relay_)
    return;
  relay_->stop();
  outbox_.core_->release_relay();
}

} // namespace inbox::actors
