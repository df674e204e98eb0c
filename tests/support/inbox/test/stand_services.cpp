// What serves a stand's table, and what it said.
#include <algorithm>
#include <thread>

#include "inbox/actors/workers/log_queue.hpp"
#include "inbox/test/eventually.hpp"
#include "inbox/test/stand.hpp"
#include "inbox/test/unit.hpp"

namespace inbox::test {

namespace {

/// Only ends a test that hangs. Thousands of jobs can take over 30 seconds on a
/// slow machine, or with a sanitizer.
constexpr auto longest_wait = 120s;

} // namespace

subscription stand::queue(subscription_settings how, const std::string& name,
                          const std::string& table) const {
  if (!is_lease())
    how.lease = subscription_settings{}.lease;
  return {name, described(table), std::move(how)};
}

pool stand::make_pool() const {
  return place_->make_pool(*this);
}

log_sink stand::log() {
  return [this](const log_entry& e) {
    const std::lock_guard lock{log_mutex_};
    log_.push_back(e);
  };
}

service& stand::make_service() {
  return make_service(make_pool());
}

service& stand::make_service(pool over) {
  auto settings = how_served;
  settings.log = log();
  services_.push_back(
    std::make_unique<service>(std::move(over), std::move(settings)));
  return *services_.back();
}

service& stand::serve(subscription q, handler with) {
  auto& s = make_service();
  s.serve(std::move(q), std::move(with));
  unbox(s.start());
  return s;
}

service& stand::serve(subscription q, batch_handler with) {
  auto& s = make_service();
  s.serve(std::move(q), std::move(with));
  unbox(s.start());
  return s;
}

service& stand::serve(subscription q, calls::answer how) {
  return serve(std::move(q), seen.answering(std::move(how)));
}

service& stand::serve(subscription q, outcome always) {
  return serve(std::move(q), seen.answering(std::move(always)));
}

service& stand::listen(std::uint32_t workers) {
  listen_notify = true;
  how_served.control_interval = 1h; // so that LISTEN stays its last statement
  auto& s = serve(queue({.workers = workers, .poll_interval = 1h}), ack());
  INBOX_UNTIL(*this, s.snapshot().listener_connected);
  INBOX_UNTIL(*this, figures(s).empty_claims >= 1);
  return s;
}

void stand::trickle(const job& each) {
  int added = 0;
  const auto is_through = [&] {
    if (count() > 0)
      return false;
    if (added++ == 3)
      return true;
    add(each);
    return false;
  };
  INBOX_UNTIL(*this, is_through());
}

failure stand::refusal_of(subscription q) {
  auto& s = make_service();
  s.serve(std::move(q), [](const delivery&, context&) { return ack(); });
  return refusal(s.start());
}

void stand::stop(service& which) {
  std::erase_if(services_,
                [&](const auto& owned) { return owned.get() == &which; });
}

std::size_t stand::logged(std::string_view part, log_level least) const {
  actors::log_queue::flush_all();
  const std::lock_guard lock{log_mutex_};
  return std::count_if(log_.begin(), log_.end(), [&](const log_entry& e) {
    return e.level >= least && to_line(e).find(part) != std::string::npos;
  });
}

std::string stand::whole_log() const {
  actors::log_queue::flush_all();
  const std::lock_guard lock{log_mutex_};
  std::string text;
  for (const auto& e : log_)
    text += to_line(e) + "\n";
  return text;
}

void stand::count_as_check() {
  if (auto* running = caf::test::engine::current_test())
    running->pass();
}

std::chrono::nanoseconds
stand::pause_or_give_up(std::chrono::nanoseconds waited, const char* what) {
  if (waited >= longest_wait)
    throw std::runtime_error{"this never held: " + std::string{what} + "\n"
                             + whole_log()};
  // Looks again a little later; nothing announces a change of the database.
  const auto pause = std::max<std::chrono::nanoseconds>(5ms,
                                                        pause_after(waited));
  std::this_thread::sleep_for(pause);
  return pause;
}

} // namespace inbox::test
