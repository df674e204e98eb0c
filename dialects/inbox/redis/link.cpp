#include "inbox/redis/link.hpp"

#include <algorithm>
#include <cerrno>
#include <system_error>

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>

namespace inbox::redis {

namespace {

std::string text_of(int error) {
  return std::generic_category().message(error);
}

/// For poll(), rounded up so that no wait ends early.
int milliseconds_until(instant until) noexcept {
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(
    until - std::chrono::steady_clock::now());
  return static_cast<int>(std::clamp<std::int64_t>(left.count(), 0, 60'000));
}

/// Polls one socket. A stop shuts the socket down, which ends the poll.
/// @returns the number of ready sockets, or a negative `errno`.
int poll_socket(int socket, short events, instant until,
                const std::stop_token& stop) {
  const std::stop_callback interrupt{
    stop, [socket] { ::shutdown(socket, SHUT_RDWR); }};
  pollfd watched{.fd = socket, .events = events, .revents = 0};
  const int ready = ::poll(&watched, 1, milliseconds_until(until));
  return ready < 0 ? -errno : ready;
}

/// What a server says instead of an answer begins with a word for programs. It
/// repeats a command that it does not know, and that may hold a payload.
std::unexpected<failure> refusal_of(std::string_view said) {
  const auto word = said.substr(0, said.find(' '));
  const bool is_login = word == "NOAUTH" || word == "DENIED";
  const bool is_away = word == "LOADING"
                       || said.starts_with("ERR max number of clients");
  return std::unexpected(
    failure{is_login  ? errc::login_refused
            : is_away ? errc::connect
                      : errc::statement,
            "the server refuses: "
              + std::string{said.substr(0, said.find(", with args"))}}
      .with_native(word));
}

} // namespace

/// Each word with its length, so that it may hold any octets.
void append_command(std::string& all,
                    const std::vector<std::string_view>& words) {
  all.append("*").append(std::to_string(words.size())).append("\r\n");
  for (const auto word : words) {
    all.append("$").append(std::to_string(word.size())).append("\r\n");
    all.append(word).append("\r\n");
  }
}

expected<void> link::open(const address& to, instant until,
                          const std::stop_token& stop) {
  stop_on(stop);
  const auto in = connect(to, until).and_then(
    [&] { return log_in(to, until); });
  to.refusals->record(in, instant::clock::now());
  if (in)
    return select_database(to, until);
  const auto& why = in.error();
  if (why.code() == errc::closed || why.code() == errc::login_refused)
    return std::unexpected(why);
  auto text = to.description + " cannot be reached: " + why.message();
  // A server that expects another protocol is silent, or only disconnects.
  if (to.uses_tls && why.code() != errc::connect)
    text += "; check that the port serves TLS, and whether it needs cert_file";
  else if (why.code() == errc::connection_lost && to.socket.empty())
    text += "; if the server requires TLS, write rediss://";
  return refuse(errc::connect, std::move(text));
}

expected<void> link::connect(const address& to, instant until) {
  context_.reset(to.socket.empty()
                   ? redisConnectNonBlock(to.host.c_str(), to.port)
                   : redisConnectUnixNonBlock(to.socket.c_str()));
  if (!context_ || context_->err != 0)
    return lose(errc::connect, context_ ? context_->errstr : "out of memory");
  ::fcntl(context_->fd, F_SETFD, FD_CLOEXEC);
  // Whoever only listens would never hear that the server's host is gone.
  if (to.socket.empty() && redisEnableKeepAlive(context_.get()) != REDIS_OK)
    return lose(errc::connect, context_->errstr);
  if (auto ready = wait(POLLOUT, until); !ready)
    return ready;
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(context_->fd, SOL_SOCKET, SO_ERROR, &error, &size);
  if (error != 0)
    return lose(errc::connect, text_of(error));
  if (!to.uses_tls)
    return {};
  return tls_channel::start(*context_, to)
    .transform([this](std::unique_ptr<tls_channel> channel) {
      tls_ = std::move(channel);
    });
}

/// Asks for something in any case, since a server may take a connection and
/// refuse all that comes by it.
expected<void> link::log_in(const address& to, instant until) {
  // As in redis-cli, redis://secret@host has a password. If the server refuses
  // that, it is the name of a user who needs none.
  if (!to.user.empty() && to.password.empty()) {
    const auto accepted = ask({"AUTH", to.user}, until);
    if (accepted)
      return {};
    if (!context_)
      return std::unexpected(accepted.error());
  }
  const bool has_login = !to.user.empty() || !to.password.empty();
  const auto answer = !has_login ? ask({"PING"}, until)
                      : to.user.empty()
                        ? ask({"AUTH", to.password}, until)
                        : ask({"AUTH", to.user, to.password}, until);
  if (answer)
    return {};
  const auto& why = answer.error();
  if (why.code() == errc::statement && !has_login)
    return {}; // a user may be allowed to publish and not to ping
  if (why.code() != errc::statement && why.code() != errc::login_refused)
    return std::unexpected(why);
  // Not in the server's words, in which the password may be.
  return std::unexpected(failure{
    errc::login_refused,
    to.description + " refused the login; check user and password in the URL"}
                           .with_native(why.native()));
}

expected<void> link::select_database(const address& to, instant until) {
  if (to.database == 0)
    return {};
  const auto number = std::to_string(to.database);
  const auto selected = ask({"SELECT", number}, until);
  if (selected)
    return {};
  return refuse(selected.error().native() == "ERR" ? errc::login_refused
                                                   : errc::connect,
                to.description + " cannot select database " + number + ": "
                  + selected.error().message());
}

expected<void> link::send(const std::vector<std::string_view>& words,
                          instant until) {
  std::string command;
  append_command(command, words);
  return send_encoded(command, until);
}

expected<void> link::send_encoded(std::string_view rest, instant until) {
  for (;;) {
    const auto events = tls_ ? tls_->write(rest) : write(rest);
    if (!events)
      return lose(events.error().code(), events.error().message());
    if (rest.empty())
      return {};
    if (auto ready = wait(*events, until); !ready)
      return ready;
  }
}

/// @returns the events to wait for, if a part of `rest` is left.
expected<short> link::write(std::string_view& rest) {
  const auto sent = ::send(context_->fd, rest.data(), rest.size(),
                           MSG_NOSIGNAL | MSG_DONTWAIT);
  if (sent >= 0)
    rest.remove_prefix(static_cast<std::size_t>(sent));
  else if (errno != EAGAIN && errno != EINTR)
    return refuse(errc::connection_lost, text_of(errno));
  return short{POLLOUT};
}

expected<void> link::read() {
  if (redisBufferRead(context_.get()) != REDIS_OK)
    return refuse(errc::connection_lost, context_->errstr);
  return {};
}

expected<reply> link::receive(instant until, std::size_t max_bytes) {
  for (std::size_t bytes = 0;;) {
    void* next = nullptr;
    if (redisGetReplyFromReader(context_.get(), &next) != REDIS_OK)
      return lose(errc::connection_lost, context_->errstr);
    if (reply said{static_cast<redisReply*>(next)}) {
      if (said->type == REDIS_REPLY_ERROR)
        return refusal_of({said->str, static_cast<std::size_t>(said->len)});
      return said;
    }
    if (bytes > max_bytes)
      return lose(errc::too_large, "the reply is too long");
    const auto buffered = context_->reader->len;
    if (auto ready = wait(POLLIN, until); !ready)
      return std::unexpected(ready.error());
    if (auto done = tls_ ? tls_->read() : read(); !done)
      return lose(errc::connection_lost, done.error().message());
    bytes += context_->reader->len - buffered;
  }
}

expected<void> link::wait(short events, instant until) {
  for (;;) {
    const int ready = poll_socket(context_->fd, events, until, stop_);
    if (stop_.stop_requested())
      return lose(errc::closed, "the service has stopped");
    if (ready > 0)
      return {};
    if (ready < 0 && ready != -EINTR)
      return lose(errc::connection_lost, text_of(-ready));
    if (std::chrono::steady_clock::now() >= until)
      return lose(errc::timed_out, "the server did not respond in time");
  }
}

std::unexpected<failure> link::lose(errc code, std::string why) {
  tls_.reset();
  context_.reset();
  return refuse(code, std::move(why));
}

bool link::is_open() const noexcept {
  if (!context_)
    return false;
  pollfd asked{context_->fd, POLLIN, 0};
  return ::poll(&asked, 1, 0) == 0;
}

} // namespace inbox::redis
