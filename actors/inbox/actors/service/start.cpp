#include "inbox/actors/service/body.hpp"

#include "inbox/checks/idle_workers.hpp"

namespace inbox {

namespace {

/// Longer than a claim mostly takes.
constexpr duration second_look = 20ms;

bool is_served_by(const subscription& queue, const added_rows& rows) {
  return queue.description.name() == rows.to
         && (!queue.description.has(column_role::group)
             || rows.groups.contains("")
             || rows.groups.contains(queue.group()));
}

} // namespace

expected<void> service::body::start() {
  if (pool_ || has_stopped_)
    return refuse(errc::invalid_setting, "the service was started before; let "
                                         "another one serve these queues");
  return enter(stage::starting)
    .and_then([this] { return open(); })
    .and_then([this] { return enter(stage::started); })
    .map_error([this](failure why) {
      if (pool_)
        (void)stop();
      return why;
    });
}

expected<void> service::body::open() {
  if (!over_.to)
    return tl::make_unexpected(over_.to.error());
  if (refused_)
    return tl::make_unexpected(*refused_);
  if (auto good = check_limit().and_then([this] { return check_handlers(); });
      !good)
    return good;
  auto statements = build();
  if (!statements)
    return tl::make_unexpected(statements.error());
  auto queues = announced(*statements);
  if (!queues)
    return tl::make_unexpected(queues.error());
  open_pool();
  if (auto good = check(*statements).and_then([this] { return open_limits(); });
      !good) {
    close_pool();
    return good;
  }
  tell_notes();
  if (queues->size() > 0) // before any handler may add rows
    announcer_ = std::make_shared<actors::announcer>(
      *over_.to, settings_.announce_interval, settings_.log);
  spawn(*statements);
  watch_controls();
  return begin(subscribe(*statements)).map([&] {
    if (announcer_)
      listen(std::move(*queues));
    else
      look_out();
  });
}

/// What is called around a handler, or looks at what it throws, takes functions
/// of this process.
expected<void> service::body::check_handlers() const {
  for (const auto& d : declared_) {
    const auto refused = [&d](std::string why) {
      return tl::make_unexpected(
        failure{errc::declaration, std::move(why)}.in_subscription(
          d.queue.name));
    };
    const bool is_elsewhere = std::holds_alternative<caf::actor>(d.target)
                              || std::holds_alternative<actors::own_workers>(
                                d.target);
    if (is_elsewhere && !d.queue.settings.on_error.empty())
      return refused("on_error looks at what a function throws, and this "
                     "queue's handler is an actor or runs in worker nodes; "
                     "let it answer what becomes of the row, and remove "
                     "on_error");
    const bool is_limited = actors::key_limits::are_set(d.queue.settings);
    if (is_elsewhere && is_limited)
      return refused("most_at_once and most_a_minute act around functions, and "
                     "this queue's handler is an actor or runs in worker "
                     "nodes; remove them");
    if (handled_through_.empty() && !is_limited)
      continue;
    if (is_elsewhere)
      return refused("a layer is called around functions, and this queue's "
                     "handler is an actor or runs in worker nodes; let a "
                     "service of its own serve it");
    if (d.queue.settings.batch > most_layered_rows)
      return refused("a batch has " + std::to_string(most_layered_rows)
                     + " rows at most where the service has layers, or the "
                       "queue most_at_once or most_a_minute");
  }
  return {};
}

expected<void> service::body::open_limits() {
  for (auto& d : declared_) {
    if (!actors::key_limits::are_set(d.queue.settings))
      continue;
    d.limits = std::make_shared<actors::key_limits>(d.queue, *over_.to,
                                                    settings_.log);
    if (auto open = d.limits->open(); !open)
      return tl::make_unexpected(failure{
        open.error().code(), "most_at_once and most_a_minute cannot be kept: "
                               + open.error().message()}
                                   .in_subscription(d.queue.name));
  }
  return {};
}

/// To the names of a broker.
expected<void>
service::body::subscribe(const std::vector<shared_statements>& queues) {
  if (!broker())
    return {};
  return broker()
    ->subscribe(queues,
                [wake = added_,
                 of = broker()->messages()->name()](const std::string& name) {
                  (*wake)({of, {name}});
                })
    .map(
      [this](std::shared_ptr<void> until) { subscribed_ = std::move(until); });
}

expected<void> service::body::check_limit() const {
  std::uint64_t all = sessions();
  std::string parts = std::to_string(all) + " of the pool";
  const auto add = [&](std::uint32_t more, const std::string& of) {
    all += more;
    parts += ", " + std::to_string(more) + " " + of;
  };
  for (const auto& d : declared_)
    if (const auto& size = d.queue.settings.handler_pool)
      add(*size, "of the handler_pool of \"" + d.queue.name + "\"");
  for (const auto& d : declared_)
    if (actors::key_limits::are_set(d.queue.settings))
      add(1, "that keeps the limits of \"" + d.queue.name + "\"");
  if (over_.listen_notify)
    add(1, "that listens");
  if (all <= over_.connection_limit.value_or(all))
    return {};
  return refuse(errc::invalid_setting,
                "the service would open " + std::to_string(all)
                  + " connections (" + parts + "), and connection_limit is "
                  + std::to_string(*over_.connection_limit)
                  + "; lower the others or raise it");
}

expected<void> service::body::begin(expected<void> ready) {
  for (const auto& q : running_)
    if (auto why = q->trouble(); why && ready)
      ready = tl::make_unexpected(
        std::move(*why).in_subscription(q->of().name));
  if (!ready)
    end_->drain(true); // those that begin now end at once
  for (const auto& q : running_)
    q->begin();
  return ready;
}

expected<std::vector<shared_statements>> service::body::build() const {
  std::vector<shared_statements> all;
  for (const auto& d : declared_) {
    if (auto unique = actors::check_unique(all, d.queue); !unique)
      return tl::make_unexpected(unique.error());
    auto built = actors::build_statements((*over_.to)->speaks(), d.queue);
    if (!built)
      return tl::make_unexpected(built.error());
    all.push_back(*built);
  }
  return all;
}

expected<void>
service::body::check_on(connection& on,
                        std::vector<shared_statements>& statements,
                        const dialect& spoken) {
  // A server may turn out to be another one of its family than its URL says.
  const auto& speaks = (*over_.to)->speaks();
  if (&speaks != &spoken) {
    auto again = build();
    if (!again)
      return tl::make_unexpected(again.error());
    statements = std::move(*again);
  }
  auto report = actors::check_on(on, speaks, statements, settings_.clock);
  if (!report)
    return tl::make_unexpected(report.error());
  skew_ = report->clock_skew;
  notes_ = std::move(report->notes);
  return {};
}

expected<void>
service::body::check(std::vector<shared_statements>& statements) {
  const auto& spoken = (*over_.to)->speaks();
  while (true) {
    auto checked = with_session(
      [&](connection& on) { return check_on(on, statements, spoken); }, 60s);
    const bool wait = !checked && checked.error().code() == errc::connect
                      && settings_.wait_for_database;
    if (!wait)
      return checked;
    if (end_->wait(500ms, true))
      return checked;
  }
}

void service::body::spawn(const std::vector<shared_statements>& statements) {
  const std::lock_guard lock{mutex_};
  sends_ = through_layers();
  {
    const std::lock_guard opened{gate_->mutex};
    gate_->to = this;
  }
  for (std::size_t i = 0; i < statements.size(); ++i) {
    actors::queue_settings q;
    q.database = *over_.to;
    q.statements = statements[i];
    q.target = declared_[i].target;
    q.clock = settings_.clock;
    q.log = settings_.log;
    q.grace = settings_.drain_grace;
    q.one_writer = (*over_.to)->has_one_writer();
    q.shared = shared_;
    q.second_look = (*over_.to)->speaks().claims_pass_over_free_rows(
                      statements[i]->description())
                      ? second_look
                      : duration::zero();
    q.on_end = [end = end_](std::optional<failure> why) {
      end->on_queue_end(std::move(why));
    };
    q.on_stop = [end = end_] { end->drain(false); };
    q.publishes = sends_;
    q.layers = handled_through_;
    q.limits = std::move(declared_[i].limits);
    q.trace = settings_.trace;
    q.announces = over_.listen_notify;
    q.on_added = [to = added_](const added_rows& rows) { (*to)(rows); };
    running_.push_back(
      std::make_unique<actors::queue_runtime>(system_, std::move(q), pool_));
    end_->add(running_.back()->supervised_by(),
              running_.back()->steered().handlers);
  }
  // Nothing runs before every queue is here.
  std::vector<std::pair<shared_statements, actors::waker>> queues;
  for (std::size_t i = 0; i < statements.size(); ++i)
    queues.emplace_back(statements[i], running_[i]->notified());
  *added_ = [queues = std::move(queues),
             outboxes = outboxes_](const added_rows& rows) {
    for (const auto& o : outboxes)
      o->on_added(rows);
    for (const auto& [queue, wake] : queues)
      if (is_served_by(queue->of(), rows))
        wake(duration::zero());
  };
}

/// Once, and only for a start that succeeds: a refusal stands alone.
void service::body::tell_notes() const {
  auto notes = pool_counters_->notes();
  notes.insert(notes.end(), notes_.begin(), notes_.end());
  for (const auto& note : notes)
    settings_.log(
      {log_level::warning, note, {{"database", (*over_.to)->description()}}});
  for (const auto& d : declared_)
    if (auto note = find_idle_workers(d.queue, over_))
      settings_.log(
        {log_level::warning, std::move(*note), {{"queue", d.queue.name}}});
}

} // namespace inbox
