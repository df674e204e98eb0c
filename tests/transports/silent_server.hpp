#pragma once

#include <string>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "inbox/test/unit.hpp"

namespace inbox::test {

/// Listens on loopback, and never replies.
class silent_server {
public:
  silent_server() : listener_{::socket(AF_INET, SOCK_STREAM, 0)} {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    socklen_t size = sizeof address;
    if (::bind(listener_, generic, size) != 0 || ::listen(listener_, 16) != 0
        || ::getsockname(listener_, generic, &size) != 0)
      CAF_FAIL("cannot listen on loopback");
    hosts_ = "127.0.0.1:" + std::to_string(ntohs(address.sin_port));
  }
  ~silent_server() {
    ::close(client_);
    ::close(listener_);
  }
  silent_server(const silent_server&) = delete;
  silent_server& operator=(const silent_server&) = delete;

  const std::string& hosts() const { return hosts_; }

  void wait_for_client() { client_ = ::accept(listener_, nullptr, nullptr); }

private:
  int listener_;
  int client_ = -1;
  std::string hosts_;
};

} // namespace inbox::test
