#include "program/long_running.hpp"

#include <atomic>
#include <cerrno>
#include <cstring>
#include <mutex>
#include <thread>

#include <sys/eventfd.h>

#include "inbox/actors/workers/async_line.hpp"

namespace inboxctl {

namespace {

/// Passes requests to the one thread that waits for the program's pipes.
class long_running_program final : public inbox::actors::process_handler {
public:
  long_running_program(long_running_settings settings, descriptor wakeup,
                       std::stop_token stopping)
    : wakeup_{std::move(wakeup)},
      stopping_{std::move(stopping)},
      thread_{[this, settings = std::move(settings)](std::stop_token end) {
        run(settings, end);
      }} {}

  void start(std::vector<inbox::shared_delivery> jobs,
             inbox::async_reply reply) override {
    post([jobs = std::move(jobs), reply = std::move(reply)](
           job_dispatch& dispatch, inbox::instant now) {
      for (const auto& job : jobs)
        dispatch.add(job, reply, now);
    });
  }

  void stop(const inbox::shared_delivery& job,
            inbox::stop_reason why) override {
    post([job, why](job_dispatch& dispatch, inbox::instant now) {
      dispatch.stop(job, why, now);
    });
  }

  [[nodiscard]] bool is_ready() const override { return is_ready_; }

  void report_readiness(inbox::async_reply reply) override {
    post([this, reply = std::move(reply)](job_dispatch&, inbox::instant) {
      watcher_ = reply;
      (*watcher_)({});
    });
  }

private:
  using request = std::function<void(job_dispatch&, inbox::instant)>;

  void post(request next) {
    std::unique_lock lock{mutex_};
    const bool is_first = requests_.empty();
    requests_.push_back(std::move(next));
    lock.unlock();
    if (is_first)
      wake();
  }

  void wake() const { eventfd_write(wakeup_.number(), 1); }

  std::vector<request> take_requests() {
    eventfd_t count = 0;
    eventfd_read(wakeup_.number(), &count);
    const std::lock_guard lock{mutex_};
    return std::exchange(requests_, {});
  }

  void run(const long_running_settings& settings, const std::stop_token& end) {
    const std::stop_callback on_end{end, [this] { wake(); }};
    const std::stop_callback on_stopping{stopping_, [this] { wake(); }};
    worker_supervisor supervisor{settings};
    while (!end.stop_requested()) {
      if (supervisor.wait(wakeup_))
        for (const auto& next : take_requests())
          next(supervisor.jobs(), std::chrono::steady_clock::now());
      supervisor.advance(stopping_.stop_requested());
      if (is_ready_.exchange(supervisor.is_ready()) != supervisor.is_ready()
          && watcher_)
        (*watcher_)({});
    }
  }

  descriptor wakeup_;
  std::stop_token stopping_;
  std::mutex mutex_;
  std::vector<request> requests_;
  std::atomic<bool> is_ready_{false};
  inbox::async_reply watcher_; ///< of `is_ready_`; the thread's own
  std::jthread thread_;        ///< Last, so that it ends before what it uses.
};

} // namespace

inbox::expected<std::shared_ptr<inbox::async_handler>>
long_running_handler(long_running_settings settings, std::stop_token stopping) {
  descriptor wakeup{eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
  if (!wakeup.is_open())
    return inbox::refuse(inbox::errc::not_started,
                         "cannot start " + settings.executable.file
                           + ": eventfd: " + std::strerror(errno));
  return std::make_shared<long_running_program>(
    std::move(settings), std::move(wakeup), std::move(stopping));
}

} // namespace inboxctl
