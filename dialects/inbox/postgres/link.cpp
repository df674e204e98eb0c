#include "inbox/postgres/link.hpp"

#include <cerrno>
#include <thread>

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>

#include "inbox/postgres/errors.hpp"

namespace inbox::postgres {

namespace {

/// Milliseconds for poll(), rounded up so that no wait ends early.
int milliseconds_until(deadline until) noexcept {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(
    until - std::chrono::steady_clock::now());
  if (left.count() <= 0)
    return 0;
  return static_cast<int>(std::min<std::int64_t>(left.count(), 3'600'000));
}

} // namespace

deadline within(duration span) noexcept {
  return std::chrono::steady_clock::now() + span;
}

link::link() : wake_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)} {}

link::~link() {
  publish_socket(-1);
  conn_.reset();
  if (wake_ >= 0)
    ::close(wake_);
}

expected<void> link::usable() const {
  if (!conn_)
    return refuse(errc::connection_lost, "the connection was never opened");
  if (is_lost())
    return refuse(errc::connection_lost, "the connection was lost earlier");
  return {};
}

expected<result_ptr> link::run(const char* text, deadline until) {
  if (PQsendQuery(raw(), text) == 0)
    return broken();
  return last(until);
}
expected<result_ptr> link::ask(const char* text, deadline until) {
  auto result = run(text, until);
  if (result && PQresultStatus(result->get()) == PGRES_FATAL_ERROR)
    return std::unexpected(refused(result->get()));
  return result;
}

void link::roll_back(deadline until) {
  if (is_lost() || !raw() || PQtransactionStatus(raw()) == PQTRANS_IDLE)
    return;
  if (const auto ended = ask("ROLLBACK", until); !ended)
    lose(ended.error());
}

expected<result_ptr> link::last(deadline until) {
  result_ptr kept;
  for (;;) {
    auto one = next(until);
    if (!one)
      return one;
    if (!*one)
      return kept;
    // The first refusal ends the text, and no later result may hide it.
    if (!kept || PQresultStatus(kept.get()) != PGRES_FATAL_ERROR)
      kept = std::move(*one);
  }
}

expected<result_ptr> link::next(deadline until) {
  for (;;) {
    const int sent = PQflush(raw());
    if (sent < 0)
      return broken();
    if (PQisBusy(raw()) == 0)
      break;
    if (auto got = receive(sent == 1, until); !got)
      return std::unexpected(got.error());
  }
  result_ptr result{PQgetResult(raw())};
  if (!result || PQresultStatus(result.get()) != PGRES_FATAL_ERROR)
    return result;
  rejected_commit_ = warnings_.take_rejection(result.get());
  if (PQstatus(raw()) == CONNECTION_BAD || is_fatal(result.get())
      || (is_citus() && !rejected_commit_ && is_node_lost(result.get())))
    return std::unexpected(lose(failure_of(result.get(), secrets_)));
  return result;
}

expected<void> link::receive(bool has_more_to_send, deadline until) {
  const short events = static_cast<short>(POLLIN
                                          | (has_more_to_send ? POLLOUT : 0));
  const auto how = wait(PQsocket(raw()), events, until);
  if (how != woken::ready)
    return stopped(how);
  if (PQconsumeInput(raw()) == 0 && PQisBusy(raw()) != 0)
    return broken();
  return {};
}

expected<bool> link::await_input(deadline until) {
  switch (wait(PQsocket(raw()), POLLIN, until)) {
    case woken::late: return false;
    case woken::interrupted: return stopped(woken::interrupted);
    case woken::ready: break;
  }
  if (PQconsumeInput(raw()) == 0)
    return broken();
  return true;
}

expected<void> link::pause(duration span) {
  if (wait(-1, 0, within(span)) == woken::interrupted)
    return stopped(woken::interrupted);
  return {};
}

link::woken link::wait(int fd, short events, deadline until) noexcept {
  for (;;) {
    pollfd watched[] = {{wake_, POLLIN, 0}, {fd, events, 0}};
    const int ready = ::poll(watched, 2, milliseconds_until(until));
    if (interrupted_.load())
      return woken::interrupted;
    if (ready > 0)
      return woken::ready;
    if (ready == 0 && std::chrono::steady_clock::now() >= until)
      return woken::late;
    if (ready < 0 && errno != EINTR)
      return woken::ready; // the next call of libpq's fails and says why
  }
}

std::unexpected<failure> link::stopped(woken how) {
  if (how == woken::interrupted)
    return std::unexpected(
      lose({errc::connection_lost, "the connection was interrupted"}));
  cancel();
  return std::unexpected(lose(
    {errc::timed_out,
     "no response within the statement timeout; the connection was closed"}));
}

std::unexpected<failure> link::broken() {
  auto message = scrub(PQerrorMessage(raw()), secrets_);
  if (message.empty())
    message = "the connection ended";
  return std::unexpected(lose({errc::connection_lost, std::move(message)}));
}

failure link::refused(const PGresult* result) {
  auto why = rejected_commit_.value_or(failure_of(result, secrets_));
  return why.is_session_lost() ? lose(std::move(why)) : why;
}

failure link::lose(failure why) {
  if (!lost_)
    lost_ = std::move(why);
  is_lost_.store(true);
  return *lost_;
}

void link::publish_socket(int fd) noexcept {
  const std::lock_guard lock{guard_};
  socket_ = fd;
  cancel_ = fd < 0
              ? nullptr
              : std::shared_ptr<PGcancel>{PQgetCancel(raw()), PQfreeCancel};
}

void link::cancel() noexcept {
  const std::lock_guard lock{guard_};
  if (!cancel_)
    return;
  // PQcancel waits for the server, and for ever when the network is at fault.
  // So it has a thread that nobody waits for. Without one the server still ends
  // the statement a second later, when it finds the socket closed.
  try {
    std::thread{[cancel = cancel_] {
      char ignored[256];
      PQcancel(cancel.get(), ignored, sizeof ignored);
    }}.detach();
  } catch (...) { // no thread could be started
  }
  cancel_.reset();
}

bool link::has_ended() const noexcept {
  const std::lock_guard lock{guard_};
  if (is_lost() || socket_ < 0)
    return true;
  // The system knows it although unread octets lie before it, and below TLS,
  // too.
  pollfd asked{socket_, POLLRDHUP, 0};
  return ::poll(&asked, 1, 0) > 0;
}

void link::interrupt(bool sends_cancel) noexcept {
  interrupted_.store(true);
  is_lost_.store(true);
  const std::uint64_t one = 1;
  [[maybe_unused]] const auto written = ::write(wake_, &one, sizeof one);
  if (sends_cancel)
    cancel();
  const std::lock_guard lock{guard_};
  if (socket_ >= 0)
    ::shutdown(socket_, SHUT_RDWR); // also ends a wait within libpqxx
}

} // namespace inbox::postgres
