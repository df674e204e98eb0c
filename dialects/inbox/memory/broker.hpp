#pragma once

#include "inbox/delivery/publisher.hpp"
#include "inbox/memory/store.hpp"
#include "inbox/statements/pool.hpp"

/// Messages within one process.
namespace inbox::memory {

/// Messages within one process. Each goes to every service that serves its name
/// at that moment, and waits there for a worker; nothing of it outlives the
/// process. Copies share everything. Any thread.
///
///   inbox::memory::broker bus;
///   inbox::service shop{bus};
///   shop.serve("orders", fulfil);
class broker {
public:
  /// Nobody hears of anything before a service starts over it.
  explicit broker(broker_settings settings = {});

  /// What a service is built over. Any number of them may be.
  operator pool() const { return {to_}; }

  /// Sends from outside a service. An outbox's message that no queue received
  /// is `errc::no_receiver`, unless the broker retains messages.
  publisher as_publisher() const;

private:
  shared_database to_;
};

} // namespace inbox::memory
