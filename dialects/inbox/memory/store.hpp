#pragma once

#include <deque>
#include <functional>
#include <mutex>

#include "inbox/memory/mailbox.hpp"

namespace inbox::memory {

/// How a broker within the process keeps messages. Plain data.
struct broker_settings {
  /// Messages that may wait in one queue. Nobody gets what does not fit into
  /// each queue of its name, and whoever sent it is told.
  std::size_t capacity = 1'000'000;
  /// So many of the last messages of each name a later queue gets, too.
  std::size_t retained = 0;
  /// Where "now" comes from.
  clock_source clock = host_now;
};

/// Called with the name of a message that has come.
using news = std::function<void(const std::string& name)>;

/// Refuses a message with options that only a table can keep.
expected<void> check_no_job_options(const outgoing& message);

/// The mailboxes of all queues that subscribe to names of one broker. Any
/// thread.
class store {
public:
  /// Takes a message that goes to another name, or says why not. It may wait.
  using sender = std::function<expected<void>(const outgoing&)>;

  /// @param returns sends the dead letters. Without it they go to the queues of
  ///        their name that are here.
  explicit store(broker_settings settings, sender returns = {})
    : settings_{std::move(settings)}, returns_{std::move(returns)} {}

  /// Gives a queue what is sent to its name from now on, until `leave`.
  /// @param wake called with the store locked; it must not call back.
  void join(const shared_statements& queue, news wake);
  /// The queue gets nothing more, and what waits in it is gone.
  void leave(const shared_statements& queue);

  /// Gives a message to every queue of its name, to all or to none.
  /// @returns `errc::full`; `errc::undecodable` for a header that is no UTF-8.
  expected<void> deliver(outgoing message);

  /// As `deliver`, for a message that is published. An outbox's message that is
  /// neither received nor retained is `errc::no_receiver`.
  expected<void> publish(const outgoing& message);

  /// Gives a message to one queue alone, and to nobody once that has left.
  /// @returns as `deliver`.
  expected<void> deliver_to(const shared_statements& queue,
                            const std::shared_ptr<const outgoing>& message);

  /// Claims, settles and extends, as a database's session does.
  trip_result run(const trip& request, time_point now);

  /// By the broker's own clock.
  time_point now() const { return settings_.clock(); }

private:
  struct subscriber {
    shared_statements queue;
    news wake;
    mailbox box;
  };
  struct letter {
    std::shared_ptr<const outgoing> what;
    std::shared_ptr<const std::string> headers;
  };
  static expected<letter> write(std::shared_ptr<const outgoing> message);
  expected<void> put(outgoing message);
  trip_result run(const trip& request, time_point now,
                  std::vector<outgoing>& returned);
  bool is_full(const subscriber& s) const noexcept {
    return s.box.size() >= settings_.capacity;
  }
  std::unexpected<failure> no_room(const std::string& name) const;
  void give(subscriber& to, const letter& l);
  /// Returns a dead letter that could not be sent to its queue, for another
  /// try.
  void take_back(const shared_statements& queue, outgoing message);

  broker_settings settings_;
  sender returns_;
  std::mutex mutex_;
  std::map<const statement_set*, subscriber> all_;
  std::multimap<std::string, subscriber*, std::less<>> by_name_;
  std::map<std::string, std::deque<letter>, std::less<>> retained_;
  std::int64_t last_ = 0; ///< numbers the messages
};

} // namespace inbox::memory
