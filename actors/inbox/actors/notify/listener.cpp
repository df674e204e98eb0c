#include "inbox/actors/notify/listener.hpp"

#include "inbox/actors/caf.hpp"
#include "inbox/actors/notify/reopening.hpp"
#include "inbox/actors/random.hpp"
#include "inbox/store/notify/server_room.hpp"

namespace inbox::actors {

namespace {

/// How long the end of a listener is waited for.
constexpr duration end_margin = 5s;
/// How soon the listener notices that the work lacks a connection, or has it.
constexpr duration shortage_interval = 250ms;

using listener_actor = interface<caf::result<void>(tick)>;

class listener_state {
public:
  using interface_type = listener_actor;
  static inline const char* name = "inbox.listener";

  explicit listener_state(listener_actor::pointer self) : self_{self} {}

  ~listener_state() {
    on_cut_.reset();
    on_ = nullptr;
    if (line_)
      line_->live.remove();
  }

  listener_actor::behavior_type start(listener_settings settings,
                                      std::shared_ptr<listener::line> line) {
    settings_ = std::move(settings);
    line_ = std::move(line);
    tell(self_, listener_actor{self_}, tick{});
    return {[this](tick) { go_on(); }};
  }

private:
  /// Stays here for as long as the connection lasts, which `line::cut` ends.
  void go_on() {
    auto went = check_shortage().and_then([this] { return open(); });
    while (went)
      went = hear().and_then([this] { return check_shortage(); });
    lose(went.error());
  }

  expected<void> check_shortage() const {
    return store::server_room::of(settings_.database->description())
      .check_connections(steady_now(self_));
  }

  expected<void> open() {
    on_ = settings_.database->listen();
    on_cut_.emplace(line_->cut.get_token(),
                    [open = on_] { open->interrupt(); });
    if (line_->cut.stop_requested())
      return refuse(errc::closed, "the service has stopped");
    return on_->open(settings_.channels.channels()).transform([this] {
      settings_.own->clear();
      line_->connected = true;
      heard_ = steady_now(self_);
      reopening_.on_open(heard_);
      const bool again = std::exchange(is_told_, false);
      if (settings_.log)
        settings_.log(
          {log_level::info,
           again ? "listening for new jobs again" : "listening for new jobs",
           {}});
      wake(settings_.channels.all());
    });
  }

  expected<void> hear() {
    auto come = on_->wait(std::min(settings_.quiet, shortage_interval));
    if (!come)
      return std::unexpected(come.error());
    if (!come->empty())
      heard_ = steady_now(self_);
    std::erase_if(
      *come, [this](const notification& n) { return settings_.own->take(n); });
    wake(settings_.channels.woken_by(*come));
    return check_life();
  }

  expected<void> check_life() {
    if (steady_now(self_) < heard_ + settings_.quiet)
      return {};
    return on_->probe({}, {}).transform(
      [this](const auto&) { heard_ = steady_now(self_); });
  }

  void wake(const std::vector<std::size_t>& queues) {
    duration after{};
    for (const auto i : queues)
      settings_.queues[i](std::exchange(after, after + stagger));
  }

  /// One line for each outage.
  void lose(const failure& why) {
    line_->connected = false;
    on_cut_.reset();
    on_ = nullptr;
    if (line_->cut.stop_requested()) {
      self_->quit();
      return;
    }
    if (!std::exchange(is_told_, true) && settings_.log)
      settings_.log({log_level::warning,
                     "not listening for new jobs; queues are polled until the "
                     "connection is back",
                     {{"error", why.to_string()}}});
    const auto wait = check_shortage()
                        ? reopening_.on_lost(steady_now(self_), random_part())
                        : shortage_interval;
    tell_after(self_, listener_actor{self_}, wait, tick{});
  }

  listener_actor::pointer self_;
  listener_settings settings_;
  std::shared_ptr<listener::line> line_;
  std::shared_ptr<inbox::listener> on_;
  std::optional<std::stop_callback<std::function<void()>>> on_cut_;
  instant heard_{}; ///< when the server last said something
  reopening reopening_;
  bool is_told_ = false; ///< the log knows of the outage
};

} // namespace

listener::listener(caf::actor_system& sys, listener_settings settings)
  : log_{settings.log} {
  line_->live.add();
  auto on_death = settings.on_death;
  actor_ = caf::actor_cast<caf::actor>(
    spawn_state<listener_state, caf::detached>(sys, std::move(settings),
                                               line_));
  monitor_actor(actor_, "listener", std::move(on_death));
}

listener::~listener() {
  line_->cut.request_stop();
  // It may be waiting to open a connection again.
  caf::anon_send_exit(actor_, caf::exit_reason::user_shutdown);
  actor_ = nullptr;
  if (!line_->live.wait_for_none(end_margin) && log_)
    log_({log_level::warning,
          "the listening connection did not close in time and is abandoned",
          {}});
}

} // namespace inbox::actors
