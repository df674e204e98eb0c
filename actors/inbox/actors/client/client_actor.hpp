#pragma once

#include <list>

#include "inbox/actors/client/database_client.hpp"
#include "inbox/actors/writer/posted_calls.hpp"

namespace inbox::actors {

/// An actor in the host's system that passes requests to a `database_client`.
/// However it ends, it replies to those that are still open. After `spawn`, all
/// functions and their callbacks run on the actor's thread.
class client_actor : public std::enable_shared_from_this<client_actor> {
public:
  struct open_request {
    caf::response_promise promise;
    std::optional<value> job{}; ///< empty while it is being written
    bool is_message = false;    ///< for a durable actor
  };
  using request = std::list<open_request>::iterator;
  using shared_queue = batch_writer::shared_queue;

  explicit client_actor(const pool& source, const std::string& shard = {})
    : client_{database_client::of(source, shard)} {}

  /// An invalid queue is null, and its actor returns the error to each request.
  static std::pair<std::shared_ptr<client_actor>, shared_queue>
  for_queue(const pool& source, expected<subscription> queue);

  /// Starts the actor, which keeps this object alive.
  /// @param has_thread detaches it from the host's scheduler.
  caf::actor spawn(caf::actor_system& host, caf::message_handler handlers,
                   bool has_thread = false);

  /// Is called once if the actor gets an exit message, before its open requests
  /// fail. It may still pass them on.
  void before_exit(std::function<void()> call) {
    before_exit_ = std::move(call);
  }

  /// Takes over the request that is being handled, and passes it to `start`.
  caf::response_promise accept(const std::function<void(request)>& start);
  /// Replies, which invalidates `pending`.
  void reply(request pending, expected<caf::message> response);

  /// @param timeout see `batch_writer::add`.
  void write(shared_queue queue, std::vector<new_row> rows,
             batch_writer::ids_callback done, std::optional<duration> timeout);
  void wait(request pending, shared_queue queue, result_wait wanted);

  void send(request pending, shared_queue queue, job_signal message,
            batch_writer::signal_callback done, duration timeout);
  void read_state(request pending, shared_queue queue, std::string unique_key,
                  result_watcher::state_callback done);
  /// @pre a `send` has succeeded.
  void wait(shared_queue queue, reply_wait wanted);
  /// Unlike a delayed message, it does not keep the actor alive.
  /// @pre the pool has a database.
  void call_at(instant due, std::function<void()> call);

  /// A callback for any thread that runs `done` on the actor's, once the actor
  /// has an open request.
  template <class T>
  std::function<void(T)> posting(std::function<void(T)> done) const {
    return [calls = calls_, done = std::move(done)](T result) {
      calls->post([done, result = std::move(result)]() mutable {
        done(std::move(result));
      });
    };
  }

private:
  void end_with(const caf::strong_actor_ptr& sentinel, const caf::actor& actor);
  void fail_requests();
  void on_end(caf::actor_system& host);

  expected<std::shared_ptr<database_client>> client_;
  const std::shared_ptr<posted_calls> calls_ = std::make_shared<posted_calls>();
  std::shared_ptr<void> death_listener_;
  caf::event_based_actor* self_ = nullptr;
  std::list<open_request> requests_;
  caf::actor_addr address_;
  std::function<void()> before_exit_;
};

} // namespace inbox::actors
