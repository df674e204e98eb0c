#pragma once

#include "inbox/actors/service.hpp"

namespace inbox::testing {

/// One delivery that a handler had.
struct call {
  std::string queue;         ///< the one that was served
  value id;                  ///< the row's
  std::uint64_t attempt = 1; ///< that delivery included
  std::string payload;       ///< its octets
  header_map headers;        ///< as the handler saw them
  handled answer;            ///< its outcome, or why there is none
  /// Counts the calls of handlers: rows of one batch have the same number.
  std::uint64_t number = 0;
};

/// A service over a real database whose clock a test moves, and that remembers
/// what its handlers did. It is set up as any service:
///
///   inbox::testing::temporary_sqlite shop{schema};
///   inbox::testing::test_service service{shop.pool()};
///   service->serve<mail_job>("mails", send);
///   service.start();
///   service->enqueue("mails", mail_job{0, "mails", "hello"});
///   service.run_until_idle();
///   assert(service.calls("mails").size() == 1);
///
/// What goes wrong is thrown as `std::runtime_error`, with what the service has
/// logged. Used by one thread.
class test_service {
public:
  /// Nothing runs before `start`.
  explicit test_service(pool over);
  ~test_service();
  test_service(const test_service&) = delete;
  test_service& operator=(const test_service&) = delete;

  service* operator->() noexcept;
  service& operator*() noexcept;

  /// As `service::start`, and throws what that refuses.
  void start();

  /// Waits until no row and no schedule is due and no handler runs. Rows that
  /// are due later stay in their queues.
  void run_until_idle(duration at_most = 30s);

  /// Puts the service's clock forward, and runs what is due then. A service
  /// with durable actors first runs what is due now, and its clock stops at
  /// each timer, so that every tick fires.
  /// @pre no handler runs: its lease would seem to have ended.
  void advance(duration by);

  /// Sends a signal to a workflow, and runs what is due then.
  /// @param json the signal's value.
  signal_result signal(std::string_view queue, const value& id,
                       std::string name, std::string json = "null");

  /// What the handlers of a queue did, in the order in which they answered.
  std::vector<call> calls(std::string_view queue) const;

  /// Messages that were sent, by handlers and by others; all of them for "".
  std::vector<outgoing> published(std::string_view name = {}) const;

  /// What the service has logged, a line each.
  std::string log() const;

  /// Drains and ends it. The destructor does, too, but throws nothing.
  void stop();

private:
  class body;
  std::unique_ptr<body> body_;
};

} // namespace inbox::testing

/// A request runs what is due. While it has no reply, the service's clock moves
/// forward in growing steps, up to the timeout.
template <>
struct inbox::ask_target<inbox::testing::test_service> {
  /// See `inbox::ask`.
  static expected<std::string> ask(testing::test_service& server,
                                   const subscription& queue,
                                   job_signal request, duration timeout);
  /// @cond
  static expected<void>
  read(testing::test_service& server, const subscription& queue,
       const std::function<expected<void>(const store::executor&)>& reader) {
    return ask_target<service>::read(*server, queue, reader);
  }
  /// @endcond
};
