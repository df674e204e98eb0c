#include "inbox/actors/sessions/connection_pool.hpp"

#include "inbox/delivery/client.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

std::unexpected<failure> no_connection_within(duration waited) {
  return refuse(errc::no_session, "no pooled connection became free within "
                                    + in_words(waited)
                                    + "; increase the pool size");
}

expected<void> check_not_blocked(const database& target,
                                 std::string_view advice) {
  const auto* handler = handler_scope::here();
  if (!handler || handler->in() != &target || !handler->writes_by()
      || !handler->writes_by()->minds_other_writes())
    return {};
  return refuse(errc::would_block_itself,
                "the handler's transaction has begun, and this write would "
                "wait for it to end; "
                  + std::string{advice});
}

void connection_pool::open(caf::actor_system& system,
                           session_pool_settings settings) {
  log_ = settings.log;
  parks_ = settings.parks;
  settings.counters = counters_;
  auto spawned = spawn_session_pool(system, settings);
  monitor_actor(spawned, "connection pool", settings.on_death);
  actor_.reset(std::move(spawned));
}

void connection_pool::close() {
  if (!actor_.send(close_pool{}))
    return;
  actor_.reset();
  if (!counters_->live->wait_for_none(5s) && log_)
    log_({.level = log_level::warning,
          .text = "connections did not close in time and are abandoned",
          .fields = {}});
}

void connection_pool::submit(const do_job& job) const {
  if (actor_.send(job))
    return;
  const failure why{errc::closed, "the service is not running"};
  job.job(nullptr, &why);
}

expected<connection_loan>
connection_pool::take(duration at_most, loan_purpose purpose,
                      const std::stop_token& stop) const {
  if (auto parked = take_parked())
    return std::move(*parked);
  pending_reply<connection_loan> pending;
  const auto result = pending.make_reply();
  const auto interrupt = [&result] {
    result.deliver(refuse(errc::interrupted, "the wait was interrupted"));
  };
  const std::stop_callback on_stop{stop, interrupt};
  const auto on_refusal = [result](connection*, const failure* why) {
    result.deliver(std::unexpected(*why));
  };
  const auto on_loan = [result](connection_loan loan) {
    const bool is_awaited = result.begin();
    if (is_awaited)
      result.finish(std::move(loan));
    return is_awaited;
  };
  submit({.job = on_refusal, .purpose = purpose, .lend_to = on_loan});
  if (auto lent = pending.wait(at_most))
    return std::move(*lent);
  return no_connection_within(at_most);
}

std::optional<connection_loan> connection_pool::take_parked() const {
  while (const auto parked = counters_->parking->take()) {
    auto database = parked->database.lock();
    if (database && !database->has_ended())
      return connection_loan{.number = parked->number,
                             .database = std::move(database)};
    // The pool replaces one that ended while it was idle, without a backoff.
    actor_.send(end_loan{.loan = parked->number, .usable = true});
  }
  return std::nullopt;
}

void connection_pool::give_back(connection_loan loan, bool is_usable) const {
  const parked_connections::loan idle{.number = loan.number,
                                      .database = loan.database};
  loan.database.reset();
  if (!is_usable || !parks_ || !counters_->parking->park(idle))
    actor_.send(end_loan{.loan = idle.number, .usable = is_usable});
}

} // namespace inbox::actors
