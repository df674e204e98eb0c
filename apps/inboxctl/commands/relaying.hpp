#pragma once

#include <map>
#include <tuple>

#include "inbox/actors/relay_factory.hpp"

#include "commands/left_records.hpp"
#include "commands/serving.hpp"
#include "program/spawner.hpp"

namespace inboxctl {

/// What the library's relay is told of an outbox of the configuration.
inbox::outbox_settings relay_settings(const inbox::record_settings& of,
                                      const reporter& tell);

/// Adds outboxes to a run, which then sends their records: to the broker or
/// the program of their section, or where [routes] leads their name.
class relaying {
public:
  /// All outlive this.
  relaying(const workspace& work, serving& run, const reporter& tell)
    : work_{work}, run_{run}, tell_{tell} {}

  /// @pre the records lead somewhere.
  /// @returns `errc::handler_failed` for a missing program, and why the table
  ///          cannot be looked at that the records lead to.
  inbox::expected<void> add(const inbox::record_settings& of) {
    if (!of.relay.url.empty())
      return add_broker(of);
    return of.records.exec.empty() ? add_route(of) : add_program(of);
  }

  /// Tells how many records still wait since nobody took them.
  void tell_of_failed() const;

private:
  /// A name whose records are sent, and those that this process could not send.
  struct sent {
    inbox::subscription of;
    std::shared_ptr<left_records> left;
  };

  /// Outboxes with the same URL, secrets and time-out share a sink.
  using broker_key = std::tuple<std::string, std::vector<std::string>,
                                std::optional<inbox::duration>>;

  inbox::expected<void> add_broker(const inbox::record_settings& of);
  inbox::expected<void> add_program(const inbox::record_settings& of);
  inbox::expected<void> add_route(const inbox::record_settings& of);
  template <class Handler>
  void serve(const inbox::subscription& queue, Handler by,
             std::string_view destination = {});
  void serve_batches(const inbox::record_settings& of,
                     const inbox::outbox_settings& how);
  inbox::expected<std::uint64_t> count_failed(const sent& name,
                                              inbox::admin& admin) const;

  const workspace& work_;
  serving& run_;
  const reporter& tell_;
  std::shared_ptr<spawner> spawns_; ///< once a program needs it
  std::vector<sent> sent_;
  std::map<broker_key, inbox::shared_sink> sinks_;
  inbox::actors::relay_factory relays_;
};

} // namespace inboxctl
