#include "inbox/actors/nodes/service_seat.hpp"

#include <caf/event_based_actor.hpp>

#include "inbox/actors/nodes/network.hpp"
#include "inbox/actors/random.hpp"
#include "inbox/actors/runtime/spawn_function.hpp"
#include "inbox/actors/runtime/supervision.hpp"
#include "inbox/table/policy.hpp"

namespace inbox::actors {

namespace {

/// The waits before a service is sought again.
constexpr backoff seek_wait{200ms, 2.0, 5s, 0.2};

/// How long a handler has that was asked to end.
constexpr duration grace = 3s;

/// Time for the last answers to leave.
constexpr duration farewell = 1s;

/// One connection to a service, with its handler threads. Each connection has
/// its own actor system, because CAF keeps a connection that was cut off for a
/// long time otherwise. `open` and `close` block.
struct service_connection {
  ~service_connection() { close(); }

  expected<void> open(const std::optional<tls_files>& tls,
                      const std::string& host, std::uint16_t port,
                      duration timeout) {
    return peer.emplace(tls)
      .find(host, port, timeout)
      .transform([this](node_gate found) { gate = std::move(found); });
  }

  void close() {
    if (ends)
      ends->close();
    stop_actor(actor);
    line.reset();
    ends.reset();
    actor = nullptr;
    gate = nullptr;
    peer.reset();
  }

  std::optional<network> peer;
  node_gate gate;
  link actor;
  std::shared_ptr<call_ends> ends;
  std::shared_ptr<node_workers> line;
};

using seat
  = interface<caf::result<void>(link_opened), caf::result<void>(link_ended),
              caf::result<void>(leave_service), caf::result<void>(tick),
              caf::result<void>(request_batch)>;

class seat_state {
public:
  using interface_type = seat;
  static inline const char* name = "inbox.seat";

  explicit seat_state(seat::pointer self) : self_{self} {}

  seat::behavior_type start(service_address address, seat_settings settings) {
    settings_ = std::move(settings);
    host_ = std::move(address.host);
    port_ = address.port;
    connect();
    return {
      [this](link_opened) { on_opened(); },
      [this](const link_ended& ended) { disconnect(ended.why); },
      [this](leave_service) { on_leave(); },
      [this](request_batch& batch) {
        if (phase_ == phase::working)
          tell_anonymously(connection_->actor, std::move(batch));
      },
      [this](tick due) { on_tick(static_cast<event>(due.timer)); },
    };
  }

private:
  enum class phase : std::uint8_t { waiting, connecting, working, closing };
  enum class event : std::uint8_t {
    retry,
    closed,
    drain_over,
    grace_over,
    farewell_over
  };

  static tick tick_of(event what) { return {static_cast<std::uint64_t>(what)}; }

  /// CAF connects and disconnects only by blocking calls. Each runs in a
  /// detached actor that ends with the call.
  template <class Call>
  auto run_blocking(Call call) {
    return spawn_function<caf::detached>(self_->home_system(), std::move(call));
  }

  void connect() {
    phase_ = phase::connecting;
    began_ = steady_now(self_);
    connection_ = std::make_shared<service_connection>();
    const seat me{self_};
    const auto report = [me](const failure& why) {
      tell_anonymously(me, link_ended{why});
    };
    // A handshake takes several round trips, and a stopping node waits for it.
    const auto timeout = std::clamp<duration>(settings_.link.lost_after, 2s,
                                              10s);
    const auto open = [me, report, timeout, target = connection_,
                       tls = settings_.tls, host = host_, port = port_] {
      if (const auto opened = target->open(tls, host, port, timeout))
        tell_anonymously(me, link_opened{});
      else
        report(opened.error());
    };
    monitor_actor(run_blocking(open), "connecting", report);
  }

  void on_opened() {
    if (is_leaving_)
      return disconnect(std::nullopt);
    phase_ = phase::working;
    const auto actor = spawn_link(connection_->peer->system(), joining(),
                                  connection_->gate);
    // Normally the link has reported its end, with a reason, before this does.
    caf::actor_cast<caf::abstract_actor*>(actor)->attach_functor([me = seat{
                                                                    self_}] {
      tell_anonymously(me, link_ended{failure{errc::connection_lost,
                                              "the connection's actor ended"}});
    });
    connection_->actor = actor;
    if (!settings_.work)
      return tell_anonymously(actor, begin_work{});
    connection_->ends = std::make_shared<call_ends>(
      [actor] { tell_anonymously(actor, work_ended{}); });
    connection_->line = std::make_shared<node_workers>(settings_.work,
                                                       connection_->ends);
    tell_anonymously(actor, begin_work{connection_->line, connection_->ends});
  }

  link_settings joining() const {
    auto s = settings_.link;
    s.service = address();
    if (settings_.on_news)
      s.on_replies = std::bind_front(settings_.on_news,
                                     request_gate{seat{self_}});
    s.on_end = [me = seat{self_}](std::optional<failure> why) {
      tell_anonymously(me, link_ended{std::move(why)});
    };
    return s;
  }

  void disconnect(const std::optional<failure>& why) {
    if (!connection_)
      return;
    phase_ = phase::closing;
    if (settings_.on_news)
      settings_.on_news(request_gate{seat{self_}}, std::nullopt);
    if (why)
      log_once(*why);
    const auto close = [target = std::move(connection_)] { target->close(); };
    caf::actor_cast<caf::abstract_actor*>(run_blocking(close))
      ->attach_functor(
        [me = seat{self_}] { tell_anonymously(me, tick_of(event::closed)); });
  }

  void on_closed() {
    if (is_leaving_)
      return self_->quit();
    phase_ = phase::waiting;
    // A connection that lasted this long had been working.
    failures_ = steady_now(self_) - began_ > 10s ? 1 : failures_ + 1;
    arm(seek_wait.delay(failures_, random_part()), event::retry);
  }

  void on_leave() {
    if (std::exchange(is_leaving_, true))
      return;
    if (phase_ == phase::waiting)
      return self_->quit();
    if (phase_ != phase::working)
      return;
    tell_anonymously(connection_->actor, leave_service{});
    if (settings_.work)
      arm(settings_.work->settings.drain_timeout, event::drain_over);
  }

  void on_tick(event what) {
    if (what == event::retry)
      return connect();
    if (what == event::closed)
      return on_closed();
    if (phase_ != phase::working)
      return;
    if (what == event::drain_over) {
      connection_->line->stop_all(stop_reason::draining);
      arm(grace, event::grace_over);
    } else if (what == event::grace_over) {
      connection_->line->abandon();
      arm(farewell, event::farewell_over);
    } else {
      disconnect(std::nullopt);
    }
  }

  void arm(duration delay, event what) {
    tell_after(self_, seat{self_}, delay, tick_of(what));
  }

  std::string address() const { return host_ + ":" + std::to_string(port_); }

  void log_once(const failure& why) {
    auto text = "not connected to the service at " + address() + ": "
                + why.message() + (is_leaving_ ? "" : "; trying again");
    if (text != logged_)
      settings_.link.log({log_level::warning, text, {}});
    logged_ = std::move(text);
  }

  seat::pointer self_;
  seat_settings settings_;
  std::string host_;
  std::uint16_t port_ = 0;
  std::shared_ptr<service_connection>
    connection_; ///< while connecting or working
  phase phase_ = phase::waiting;
  instant began_{};            ///< the last attempt to connect
  std::uint32_t failures_ = 0; ///< in a row
  bool is_leaving_ = false;
  std::string logged_; ///< the last warning, which is not repeated
};

} // namespace

service_seat::service_seat(caf::actor_system& system, service_address address,
                           seat_settings settings) {
  const auto log = settings.link.log;
  const auto* name = settings.work ? "worker node" : "front node";
  actor_ = spawn_state<seat_state>(system, std::move(address),
                                   std::move(settings));
  monitor_actor(actor_, name, [log](const failure& why) {
    log({log_level::error, why.to_string(), {}});
  });
  const auto end = std::make_shared<std::promise<void>>();
  ended_ = end->get_future();
  caf::actor_cast<caf::abstract_actor*>(actor_)->attach_functor(
    [end] { end->set_value(); });
}

service_seat::~service_seat() {
  leave();
  join();
}

void service_seat::leave() {
  tell_anonymously(actor_, leave_service{});
}

void service_seat::join() {
  ended_.wait();
}

} // namespace inbox::actors
