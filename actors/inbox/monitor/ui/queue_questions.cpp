#include "inbox/monitor/ui/queue_questions.hpp"

#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

constexpr auto to_look = 3s;
constexpr auto to_change = 30s;

} // namespace

/// Makes a connection the one that `stop` and `check_deadline` interrupt.
expected<void> queue_questions::use(std::shared_ptr<connection> database) {
  const std::lock_guard lock{mutex_};
  if (is_stopped_ || !deadline_)
    return refuse(errc::closed, "the request was interrupted");
  link_ = std::move(database);
  return {};
}

expected<void> queue_questions::connect() {
  while (true) {
    auto borrowed = connections_.borrow(to_look).and_then(
      [this](auto database) { return use(std::move(database)); });
    // Reading the clock detects a connection that the server closed while idle.
    if (!borrowed || link_->clock() || !link_->is_lost())
      return borrowed;
    const std::lock_guard lock{mutex_};
    link_.reset();
  }
}

expected<void> queue_questions::connect_temporarily() {
  return use((*over_.to)->connect()).and_then([this] {
    return link_->open().transform([](const server_facts&) {});
  });
}

expected<page_json> queue_questions::answer(const question& by,
                                            duration at_most,
                                            connection_kind kind) {
  const std::unique_lock turn{turn_, to_look};
  if (!turn)
    return refuse(errc::busy,
                  "the page is busy with another request; try again");
  std::unique_lock lock{mutex_};
  deadline_ = std::chrono::steady_clock::now() + at_most;
  lock.unlock();
  const auto connected = kind == connection_kind::pooled
                           ? connect()
                           : connect_temporarily();
  auto told = connected.and_then([&] {
    admin api{over_, *link_, {.log = {}}};
    return by(api);
  });
  lock.lock();
  link_.reset();
  const bool is_late = !std::exchange(deadline_, std::nullopt);
  if (!told && is_late)
    return refuse(errc::timed_out, "the database took longer than "
                                     + in_words(at_most)
                                     + ", and the query was cancelled");
  return told;
}

void queue_questions::check_deadline() {
  const std::lock_guard lock{mutex_};
  if (!deadline_ || std::chrono::steady_clock::now() < *deadline_)
    return;
  deadline_.reset();
  if (link_)
    link_->interrupt();
}

void queue_questions::stop() {
  const std::lock_guard lock{mutex_};
  is_stopped_ = true;
  if (link_)
    link_->interrupt();
}

expected<page_json> queue_questions::read(const question& calls) {
  return answer(calls, to_look);
}

expected<page_json> queue_questions::change(const question& calls) {
  return answer(calls, to_change);
}

expected<page_json> queue_questions::cancel(const subscription& queue,
                                            const question& calls) {
  // On SQLite, the connection keeps the file's advisory locks until it closes,
  // and no service can start in that time.
  const bool locks_file = queue.description.kind() == form::advisory
                          && (*over_.to)->has_one_writer();
  return answer(calls, to_change,
                locks_file ? connection_kind::temporary
                           : connection_kind::pooled);
}

} // namespace inbox::actors
