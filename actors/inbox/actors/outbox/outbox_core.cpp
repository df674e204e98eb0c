#include "inbox/actors/outbox/outbox_core.hpp"

#include "inbox/actors/workers/log_queue.hpp"

namespace inbox::actors {

struct outbox_core::standalone {
  standalone(const outbox_core& core, shared_database database)
    : client{system.get(), settings_of(core, std::move(database))} {}

  /// There is no service to stop, so failures can only be logged.
  outbox_client::settings settings_of(const outbox_core& core,
                                      shared_database database) const {
    auto outbox = core.settings();
    outbox.log = log.wrap(outbox.log);
    const auto report = [sink = outbox.log](const failure& why) {
      sink({.level = log_level::error, .text = why.to_string(), .fields = {}});
    };
    return {.outbox = outbox,
            .database = std::move(database),
            .names = core.names(),
            .on_rejection = report,
            .on_death = report};
  }

  log_queue log;
  private_system system;
  outbox_client client;
};

outbox_core::outbox_core(outbox_settings settings)
  : settings_{std::move(settings)} {
  if (!settings_.clock)
    settings_.clock = host_now;
  for (auto* time : {&settings_.resend_after, &settings_.republish_at_most})
    *time = std::min(*time, max_delay);
  if (settings_.sink)
    use_sink(settings_.sink);
}

void outbox_core::use_sink(shared_sink target) {
  settings_.sink = std::move(target);
  settings_.relay = true;
  settings_.when = processed::when_sent;
}

void outbox_core::relay_to(expected<shared_sink> target) {
  const std::lock_guard lock{mutex_};
  if (target && !*target)
    target = refuse(errc::invalid_setting, "relay_to was given a null sink");
  if (!invalid_ && !target)
    invalid_ = target.error();
  if (invalid_)
    return;
  if (settings_.sink && settings_.sink != *target)
    has_replaced_sink_ = true;
  use_sink(std::move(*target));
  if (source_) // it has succeeded for these tables before
    for (auto& name : names_->all())
      (void)prepare(name, *source_);
}

outbox_core::~outbox_core() = default;

expected<void> outbox_core::open(pool source) {
  const std::lock_guard opening{open_mutex_};
  std::unique_lock lock{mutex_};
  if (source_)
    return refuse(errc::invalid_setting, "the outbox already has a database");
  if (!source.to)
    invalid_ = source.to.error();
  for (auto& name : names_->all())
    if (auto ready = invalid_ ? expected<void>{} : prepare(name, source);
        !ready)
      invalid_ = ready.error();
  if (invalid_)
    return std::unexpected(*invalid_);
  source_ = std::move(source);
  if (settings_.keep) { // also without a service
    standalone_ = std::make_shared<standalone>(*this, *source_->to);
    standalone_only_prunes_ = true;
  }
  lock.unlock();
  expected<void> started;
  for (const auto& [owner, start] : std::exchange(waiting_, {}))
    started = started.and_then(start);
  return started;
}

void outbox_core::track(std::string name, expected<table> records) {
  const std::lock_guard lock{mutex_};
  if (!invalid_ && names_->find(name))
    invalid_ = failure{errc::invalid_setting,
                       "the outbox tracks \"" + name + "\" already"};
  if (!invalid_ && !records)
    invalid_ = records.error();
  if (invalid_)
    return;
  auto& added = names_->add({.name = std::move(name),
                             .description = std::move(*records),
                             .settings = {}});
  if (auto ready = source_ ? prepare(added, *source_) : expected<void>{};
      !ready)
    invalid_ = ready.error();
}

expected<void> outbox_core::prepare(tracked_name& name,
                                    const pool& source) const {
  // With a sink only the relay sends, so a new record is due at once.
  const auto delay = settings_.sink ? duration::zero() : settings_.resend_after;
  return records::make(name.queue, *source.to, delay, settings_.relaying.source,
                       settings_.when == processed::when_handled)
    .transform([&name](records made) {
      name.table.store(std::make_shared<const records>(std::move(made)));
    });
}

expected<void> outbox_core::check() const {
  if (const std::lock_guard lock{mutex_}; invalid_)
    return std::unexpected(*invalid_);
  for (const auto& name : settings_.republished)
    if (auto known = find(name); !known)
      return std::unexpected(known.error());
  for (const auto& name : names_->all())
    if (const auto& table = name.queue.description;
        settings_.relay && !settings_.sink
        && !table.has(column_role::retry_after))
      return std::unexpected(
        failure{errc::declaration,
                "a relay must know which messages are being sent or were sent "
                "recently; give the records a retry_after column"}
          .in_subscription(name.queue.name)
          .on_table(table.name().qualified()));
  return {};
}

expected<const subscription*> outbox_core::find(std::string_view name) const {
  if (const auto* tracked = names_->find(name))
    return &tracked->queue;
  return refuse(errc::no_route, "the outbox does not track \""
                                  + std::string{name}
                                  + "\"; add it with outbox::track");
}

std::optional<pool> outbox_core::source() const {
  const std::lock_guard lock{mutex_};
  return source_;
}

expected<void> outbox_core::when_open(const void* owner,
                                      std::function<expected<void>()> start) {
  std::unique_lock opening{open_mutex_};
  if (!source()) {
    waiting_.emplace_back(owner, std::move(start));
    return {};
  }
  opening.unlock();
  return start();
}

void outbox_core::cancel(const void* owner) {
  const std::lock_guard opening{open_mutex_};
  std::erase_if(waiting_,
                [owner](const auto& call) { return call.first == owner; });
}

void outbox_core::share_client(
  const std::shared_ptr<const outbox_client>& client) {
  std::shared_ptr<standalone> replaced; // closed after the lock is released
  const std::lock_guard lock{mutex_};
  shared_client_ = client;
  if (std::exchange(standalone_only_prunes_, false))
    replaced = std::move(standalone_);
}

std::shared_ptr<const outbox_client>
outbox_core::client(bool outlives_services) {
  const std::lock_guard lock{mutex_};
  if (auto shared = shared_client_.lock();
      shared && !outlives_services && shared->is_open())
    return shared;
  if (!source_)
    return nullptr;
  if (!standalone_)
    standalone_ = std::make_shared<standalone>(*this, *source_->to);
  standalone_only_prunes_ = false;
  return {standalone_, &standalone_->client};
}

std::shared_ptr<const connection_pool> outbox_core::service_pool() const {
  const std::lock_guard lock{mutex_};
  const auto shared = shared_client_.lock();
  return {shared, shared ? &shared->connections() : nullptr};
}

} // namespace inbox::actors
