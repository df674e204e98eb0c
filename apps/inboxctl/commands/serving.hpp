#pragma once

#include <atomic>
#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "inbox/actors/service.hpp"
#include "inbox/actors/service/signal_watch.hpp"

#include "workspace.hpp"

namespace inboxctl {

/// Whether `--wait` repeats a step of the start after this error.
bool is_outage(const inbox::failure& why);

/// One run of a command that serves queues, from the start to the last
/// settlement. It stops at a signal; and by itself, where that is asked for,
/// once no row is left.
class serving {
public:
  struct settings {
    bool until_empty = false;
    /// At the start, wait for a database that cannot be reached.
    bool wait = false;
    /// Called once all is served, and then every minute.
    std::function<inbox::expected<void>(inbox::connection&)> chore{};
  };

  /// @param work and `tell` outlive this.
  serving(const workspace& work, settings how, const reporter& tell);

  /// For what is no queue; `run` starts it.
  inbox::service& service() noexcept { return service_; }

  /// Requested when this process is told to stop.
  std::stop_token stopping() const { return told_to_stop_.get_token(); }

  /// Tells whether a queue has rows that are worth waiting for.
  using look = std::function<inbox::expected<bool>(inbox::connection&)>;

  /// Adds a queue.
  /// @param line told once it is served.
  /// @param has_work instead of a look for rows that are due or held.
  template <class Handler>
  void add(const inbox::subscription& queue, Handler by, std::string line,
           look has_work = {}) {
    service_.serve(queue, std::move(by));
    queues_.push_back({queue, std::move(line), std::move(has_work)});
  }

  /// Says a line once the service has started.
  void announce(std::string line) { announcements_.push_back(std::move(line)); }

  /// Does what needs the database before the start. Where `wait` is set, it is
  /// done again until the database can be reached, or this process is told to
  /// stop.
  inbox::expected<void>
  when_reachable(const std::function<inbox::expected<void>()>& what);

  inbox::expected<exit_code> run();

  /// How a start that failed ends. One that was told to stop while it still
  /// waited for its database is no failure.
  inbox::expected<exit_code> not_started(const inbox::failure& why) const;

private:
  struct served {
    inbox::subscription queue;
    std::string line;
    look has_work;
  };

  bool pause(inbox::duration length);
  void on_signal(int count);
  void wait_for_end();
  bool is_empty();
  inbox::expected<bool> has_work(const served& q,
                                 inbox::connection& through) const;
  void tell_progress();
  void do_chore();

  const workspace& work_;
  settings how_;
  const reporter& tell_;
  std::vector<served> queues_;
  std::vector<std::string> announcements_;
  std::atomic<int> signals_seen_{0};
  std::stop_source told_to_stop_;
  std::uint64_t told_ = 0; ///< rows ended when progress was told last
  inbox::instant next_chore_{};
  inbox::service service_;
  inbox::actors::signal_watch signals_; ///< Last: it calls the service.
};

} // namespace inboxctl
