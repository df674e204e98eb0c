#include "inbox/monitor/web_server.hpp"

#include <optional>

#include <netinet/tcp.h>

#include "inbox/values/text/numbers.hpp"

namespace inbox::actors {

namespace {

struct body_refusal {
  int status;
  std::string why;
};

/// httplib limits a body only by its Content-Length. It reads a chunked body or
/// one without a length to the end, and inflates a compressed one.
std::optional<body_refusal> check_body(const httplib::Request& request,
                                       std::size_t limit) {
  const bool has_length = request.has_header("Content-Length");
  const bool only_reads = request.method == "GET" || request.method == "HEAD";
  if (request.has_header("Transfer-Encoding") || (!has_length && !only_reads))
    return body_refusal{
      411, "send the request with a Content-Length header, and not in chunks"};
  if (request.has_header("Content-Encoding"))
    return body_refusal{415, "send the request body uncompressed"};
  const auto text = has_length ? request.get_header_value("Content-Length")
                               : "0";
  const auto length = parse_number<std::uint64_t>(text);
  if (!length || *length > limit)
    return body_refusal{413, "Content-Length must be a number of at most "
                               + std::to_string(limit) + " bytes"};
  return std::nullopt;
}

/// Leaves a connection with the kernel until its first bytes arrive, so that a
/// client that connects and sends nothing holds no thread.
void defer_accept([[maybe_unused]] int socket) {
#ifdef TCP_DEFER_ACCEPT
  const int seconds = 60;
  ::setsockopt(socket, IPPROTO_TCP, TCP_DEFER_ACCEPT, &seconds, sizeof seconds);
#endif
}

} // namespace

/// httplib's thread pool. The listening thread calls it for each connection and
/// while it is idle, and so starts the jobs that are due.
class web_server::task_queue final : public httplib::TaskQueue {
  using task = std::function<void()>;
  /// `void` or `bool`, depending on httplib's version.
  using result = decltype(std::declval<TaskQueue&>().enqueue(task{}));

public:
  task_queue(std::size_t threads, std::list<timer>& timers)
    : timers_{timers}, pool_{threads + timers.size()} {}

  result enqueue(task next) override {
    on_idle();
    return pool_.enqueue(std::move(next));
  }

  void shutdown() override { pool_.shutdown(); }

  void on_idle() override {
    for (auto& t : timers_)
      if (t.due.load() <= std::chrono::steady_clock::now()) {
        t.due = instant::max();
        pool_.enqueue([&t] {
          t.job();
          t.due = std::chrono::steady_clock::now() + t.period;
        });
      }
  }

private:
  std::list<timer>& timers_;
  httplib::ThreadPool pool_;
};

void web_server::repeat(duration period, std::function<void()> job) {
  auto& added = timers_.emplace_back();
  added.period = period;
  added.job = std::move(job);
  server_.set_idle_interval(0, 250'000);
}

web_server::web_server(std::size_t threads, std::size_t body_limit) {
  server_.set_keep_alive_max_count(1);
  server_.set_keep_alive_timeout(1);
  server_.set_pre_routing_handler(
    [body_limit](const httplib::Request& request, httplib::Response& response) {
      const auto refused = check_body(request, body_limit);
      if (!refused)
        return httplib::Server::HandlerResponse::Unhandled;
      response.status = refused->status;
      response.set_content("{\"error\":\"" + refused->why + "\"}",
                           "application/json; charset=utf-8");
      return httplib::Server::HandlerResponse::Handled;
    });
  server_.new_task_queue = [this, threads] {
    return new task_queue{threads, timers_};
  };
  // By default it would share its port with whoever else wants it.
  server_.set_socket_options([this](auto socket) {
    const int yes = 1;
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    defer_accept(socket);
    socket_ = socket;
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
  ::listen(socket_, SOMAXCONN); // httplib's backlog is 5
  thread_ = std::thread{[this] {
    server_.listen_after_bind();
    has_ended_ = true;
  }};
  while (!server_.is_running() && !has_ended_) // or `stop` would pass it by
    std::this_thread::yield();
  return {};
}

} // namespace inbox::actors
