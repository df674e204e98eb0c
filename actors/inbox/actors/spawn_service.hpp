#pragma once

#include "inbox/actors/caf.hpp"
#include "inbox/actors/local_request.hpp"
#include "inbox/actors/service.hpp"

namespace inbox {

// What the actor of a service takes; messages within one process.

/// Claims nothing more and lets handlers finish. The actor ends after them.
struct drain_service {
  using local = void;
  bool at_once = false;   ///< as if the drain time-out had passed already
  bool is_remote = false; ///< set by the library, which refuses other nodes
};

/// Looks for rows of that queue now, ahead of the poll; every queue for "".
struct wake_queue {
  using local = void;
  std::string queue{};    ///< as `serve` was told it
  bool is_remote = false; ///< set by the library, which refuses other nodes
};

/// Answered by `service_figures`.
struct take_snapshot {
  using local = void;
  bool is_remote = false; ///< set by the library, which refuses other nodes
};

/// The answer to `take_snapshot`.
struct service_figures {
  using local = void;
  service_snapshot now; ///< as `service::snapshot` answers it
};

/// Adds a row to a queue that the service serves. Answered by `added_row`.
struct add_row {
  using local = void;
  std::string queue;      ///< as `serve` was told it
  new_row row;            ///< as `service::enqueue` takes it
  bool is_remote = false; ///< set by the library, which refuses other nodes
};

/// The answer to `add_row`.
struct added_row {
  using local = void;
  expected<row_id> id; ///< as `service::enqueue` answers it
};

/// Publishes a message as `service::publish` does. Answered by
/// `publish_result`.
struct publish_message {
  using local = void;
  outgoing message;       ///< as `service::publish` takes it
  bool is_remote = false; ///< set by the library, which refuses other nodes
};

/// The answer to `publish_message`.
struct publish_result {
  using local = void;
  expected<void> sent; ///< as `service::publish` answers it
};

/// Sends a signal or a message to a workflow of a queue that the service
/// serves. Answered by `signal_reply`.
struct signal_workflow {
  using local = void;
  std::string queue{};    ///< as `serve` was told it
  job_signal signal;      ///< as `service::signal` takes it
  bool is_remote = false; ///< set by the library, which refuses other nodes
};

/// The answer to `signal_workflow`.
struct signal_reply {
  using local = void;
  expected<signal_result> result; ///< as `service::signal` answers it
};

/// A service as an actor of its host.
using service_actor = actors::interface<
  caf::result<void>(drain_service), caf::result<void>(wake_queue),
  caf::result<service_figures>(take_snapshot), caf::result<added_row>(add_row),
  caf::result<publish_result>(publish_message),
  caf::result<signal_reply>(signal_workflow)>;

/// How the actor of a service treats `add_row`, `publish_message` and
/// `signal_workflow`. Requests that arrive during a round trip share a commit.
struct service_actor_settings {
  /// With this many requests unanswered, more get `errc::overloaded` at once.
  std::size_t max_requests = 500'000;
  /// The limit on their total size. A larger request is accepted alone.
  std::size_t max_bytes = std::size_t{1} << 30;
  /// Lets messages share commits although the service has publish layers. A
  /// layer's `next` then returns before the write, and only the reply reports
  /// its error. Otherwise such a service publishes one message at a time.
  bool batches_through_layers = false;
};

/// Starts a service and puts it behind an actor of the host's system, which has
/// a thread of its own. It ends with the service: by itself after
/// `drain_service` or when a policy stops it, and at once, with its handlers
/// asked to end, when it is told to exit. It serves requests until the
/// handlers have ended, and exits with the service's error, if there is one.
///
///   inbox::service mails{inbox::sqlite::pool("mails.db")};
///   mails.serve<mail_job>("mails", host.spawn(postman));
///   auto running = inbox::spawn_service(host, std::move(mails));
///
/// @returns why the service does not start.
expected<service_actor> spawn_service(caf::actor_system& host, service served);

/// Starts a service as an actor with these settings.
expected<service_actor> spawn_service(caf::actor_system& host, service served,
                                      service_actor_settings settings);

} // namespace inbox
