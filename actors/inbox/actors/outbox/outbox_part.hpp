#pragma once

#include "inbox/actors/outbox/outbox_core.hpp"
#include "inbox/actors/outbox/tracker.hpp"
#include "inbox/actors/relay_factory.hpp"
#include "inbox/actors/service/queue_set.hpp"
#include "inbox/actors/service/router.hpp"
#include "inbox/actors/service/service_table.hpp"
#include "inbox/actors/workers/log_queue.hpp"

namespace inbox::actors {

/// The part of a service that records its messages and marks their records. It
/// starts before the queues and stops after them.
class outbox_part final : public service_part {
public:
  /// The references outlive this.
  outbox_part(std::shared_ptr<outbox_core> core, service_context context,
              const log_queue& log, declared_queues& queues, router& routes);

  const std::shared_ptr<outbox_core>& core() const noexcept { return core_; }
  std::vector<service_table> tables() const;

  /// The part that sends unprocessed records again, once or by a relay. It
  /// starts after the queues, which may be where those messages go.
  service_part& resending() noexcept { return resending_; }

  /// The state of its relay; nothing unless one has started. Thread-safe.
  std::optional<service_snapshot> snapshot() const {
    return resending_.snapshot();
  }

  expected<void> check() override;
  std::vector<connection_use> connections() const override;
  expected<void> start() override;
  void drain() override { core_->cancel(this); }
  void stop() override;

private:
  using relay_list = std::vector<relay_queue>;

  class resending_part final : public service_part {
  public:
    explicit resending_part(outbox_part& outbox) : outbox_{outbox} {}

    expected<void> start() override;
    void drain() override { outbox_.core_->cancel(this); }
    void stop() override;
    std::optional<service_snapshot> snapshot() const;

  private:
    expected<void> republish() const;
    expected<void> start_relay();

    outbox_part& outbox_;
    std::unique_ptr<queue_set> relay_;
    mutable std::mutex mutex_; ///< guards `relays_`
    relay_list relays_;        ///< empty until `relay_` has started
  };

  bool marks_when_handled() const noexcept;
  relay_list make_relays() const;
  /// @param source the outbox's database.
  static declared_queues relay_queues(pool source, const relay_list& relays);
  expected<void> start_client();

  std::shared_ptr<outbox_core> core_;
  outbox_settings settings_; ///< with a log sink that does not block
  service_context context_;  ///< with the outbox's log and clock
  declared_queues& queues_;
  router& router_;
  std::shared_ptr<tracker> tracker_;
  std::shared_ptr<outbox_client> client_;
  resending_part resending_{*this};
};

} // namespace inbox::actors
