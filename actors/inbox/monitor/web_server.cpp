#include "inbox/monitor/web_server.hpp"

namespace inbox::actors {

web_server::web_server(std::size_t threads) {
  server_.new_task_queue = [threads] {
    return new httplib::ThreadPool{threads};
  };
  // By default it would share its port with whoever else wants it.
  server_.set_socket_options([](auto socket) {
    const int yes = 1;
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  });
}

web_server::~web_server() {
  if (!thread_.joinable())
    return;
  server_.stop();
  thread_.join();
}

expected<void> web_server::listen(std::string_view who,
                                  const std::string& address,
                                  std::uint16_t port) {
  port_ = port;
  const bool is_bound = port != 0
                          ? server_.bind_to_port(address, port)
                          : (port_ = server_.bind_to_any_port(address)) > 0;
  if (!is_bound)
    return refuse(errc::invalid_setting,
                  std::string{who} + " cannot listen on " + address + ":"
                    + std::to_string(port)
                    + "; choose a free port of this host");
  thread_ = std::thread{[this] {
    server_.listen_after_bind();
    has_ended_ = true;
  }};
  while (!server_.is_running() && !has_ended_) // or `stop` would pass it by
    std::this_thread::yield();
  return {};
}

} // namespace inbox::actors
