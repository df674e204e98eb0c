#include "inbox/actors/nodes/reachable.hpp"

#include <cerrno>
#include <cstring>
#include <memory>

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace inbox::actors {

namespace {

/// Tries one address. @returns 0, or the error's number.
int try_one(const addrinfo& to, duration at_most) {
  const int socket = ::socket(to.ai_family,
                              to.ai_socktype | SOCK_NONBLOCK | SOCK_CLOEXEC,
                              to.ai_protocol);
  if (socket < 0)
    return errno;
  int why = ::connect(socket, to.ai_addr, to.ai_addrlen) == 0 ? 0 : errno;
  if (why == EINPROGRESS) {
    using std::chrono::milliseconds;
    const auto wait = std::chrono::duration_cast<milliseconds>(at_most);
    pollfd until{socket, POLLOUT, 0};
    socklen_t size = sizeof(why);
    if (::poll(&until, 1, static_cast<int>(wait.count())) != 1)
      why = ETIMEDOUT;
    else
      ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &why, &size);
  }
  ::close(socket);
  return why;
}

} // namespace

expected<void> reach(const std::string& host, std::uint16_t port,
                     duration at_most) {
  const auto refused = [&](const char* why) {
    return refuse(
      errc::connect,
      std::string{"cannot connect ("} + why
        + "); check that the service runs and lets nodes join at this address");
  };
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (const int fault = ::getaddrinfo(
        host.c_str(), std::to_string(port).c_str(), &wanted, &found))
    return refused(::gai_strerror(fault));
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> all{
    found, &::freeaddrinfo};
  int why = 0;
  for (const auto* to = found; to; to = to->ai_next)
    if (why = try_one(*to, at_most); why == 0)
      return {};
  return refused(std::strerror(why));
}

bool is_loopback(const std::string& address) {
  return address.starts_with("127.") || address == "::1"
         || address == "localhost";
}

} // namespace inbox::actors
