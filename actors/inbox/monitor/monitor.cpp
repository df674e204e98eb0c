#include "inbox/monitor/monitor.hpp"

#include "inbox/monitor/looks/table_figures.hpp"
#include "inbox/monitor/metrics.hpp"
#include "inbox/monitor/web_server.hpp"

namespace inbox {

class monitor::body {
public:
  body(const service& of, const monitor_settings& how)
    : counts_rows_{how.counts_rows}, counts_after_{how.counts_after} {
    auto& answers = server_.answers();
    answers.Get("/metrics", [this, &of](const auto&, auto& answer) {
      const auto now = of.snapshot();
      answer.set_content(
        to_metrics(now)
          + tables_of(of, (!now.queues.empty() || !now.relays.empty())
                            && now.sessions_open > 0),
        "text/plain; version=0.0.4; charset=utf-8");
    });
    const auto health = [](httplib::Response& answer, bool is_good) {
      answer.status = is_good ? 200 : 503;
      answer.set_content(is_good ? "yes\n" : "no\n", "text/plain");
    };
    answers.Get("/health/live", [=, &of](const auto&, auto& answer) {
      const auto now = of.snapshot();
      const bool is_refused = now.logins_refused_for > how.refused_login_limit;
      health(answer, !now.has_failed && !is_refused);
      if (is_refused)
        answer.body += "logins keep being refused; check the password\n";
    });
    answers.Get("/health/ready", [=, &of](const auto&, auto& answer) {
      const auto now = of.snapshot();
      health(answer, now.is_ready);
      for (const auto& queue : now.queues)
        if (!now.is_ready && !queue.handler_problem.empty())
          answer.body += queue.name + ": " + queue.handler_problem + "\n";
    });
  }

  expected<void> listen(const monitor_settings& how) {
    return server_.listen("the monitor", how.address, how.port);
  }

  std::uint16_t port() const noexcept { return server_.port(); }

private:
  /// Its queues are known for sure once it has started; an outbox may get its
  /// database later.
  std::string tables_of(const service& of, bool has_started) {
    const std::lock_guard lock{mutex_};
    if (has_started && counts_rows_)
      if (const auto all = of.tables(); !tables_ || all.size() != counted_) {
        tables_.emplace(all, counts_after_);
        counted_ = all.size();
      }
    return tables_ ? tables_->to_metrics() : "";
  }

  const bool counts_rows_;
  const duration counts_after_;
  std::mutex mutex_;
  std::optional<actors::table_figures> tables_;
  std::size_t counted_ = 0; ///< of them
  /// Enough threads that a few slow clients do not delay a health check. No
  /// request has a body.
  actors::web_server server_{8, 0};
};

expected<monitor> monitor::open(const service& of, monitor_settings how) {
  auto made = std::make_unique<body>(of, how);
  return made->listen(how).transform(
    [&made] { return monitor{std::move(made)}; });
}

monitor::monitor(std::unique_ptr<body> made) noexcept
  : body_{std::move(made)} {}
monitor::monitor(monitor&&) noexcept = default;
monitor& monitor::operator=(monitor&&) noexcept = default;
monitor::~monitor() = default;

std::uint16_t monitor::port() const noexcept {
  return body_->port();
}

} // namespace inbox
