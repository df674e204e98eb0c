#include "inbox/monitor/web_server.hpp"

namespace inbox::actors {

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

web_server::web_server(std::size_t threads) {
  server_.new_task_queue = [this, threads] {
    return new task_queue{threads, timers_};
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
