#include "inbox/redis/stream_connection.hpp"

#include <sys/eventfd.h>
#include <unistd.h>

namespace inbox::redis {

stream_connection::stream_connection()
  : wake_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)} {}

stream_connection::~stream_connection() {
  ::close(wake_);
}

void stream_connection::interrupt() {
  interrupted_ = true;
  ::eventfd_write(wake_, 1);
}

bool stream_connection::is_open() const {
  return !interrupted_ && link_ && !link_->has_ended();
}

expected<void> stream_connection::connect(const address& server,
                                          instant until) {
  if (link_)
    return {};
  if (wake_ < 0)
    return refuse(errc::connect, "too many files are open");
  auto opened = link::open(server, until, wake_);
  if (!opened)
    return tl::make_unexpected(opened.error());
  link_ = std::move(*opened);
  if (server.database == 0)
    return {};
  const auto number = std::to_string(server.database);
  const auto selected = ask({"SELECT", number}, until);
  if (selected)
    return {};
  link_.reset();
  return refuse(selected.error().native() == "ERR" ? errc::login_refused
                                                   : errc::connect,
                server.description + " cannot select database " + number + ": "
                  + selected.error().message());
}

expected<void> stream_connection::check_stream(const std::string& key,
                                               bool may_be_missing,
                                               instant until) {
  const auto answer = ask({"TYPE", key}, until);
  // A user may be allowed to append to a stream and not to inspect it.
  if (!answer && answer.error().native() == "NOPERM")
    return {};
  if (!answer)
    return refuse(errc::connect, answer.error().message());
  const std::string type{bytes_of(**answer)};
  if (type == "stream" || (type == "none" && may_be_missing))
    return {};
  return refuse(
    errc::no_route,
    type == "none"
      ? "Redis has no stream " + key + "; create it first"
      : "the Redis key " + key + " is a " + type + ", not a stream");
}

} // namespace inbox::redis
