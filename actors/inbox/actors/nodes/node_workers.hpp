#pragma once

#include <deque>

#include "inbox/actors/nodes/node_slots.hpp"
#include "inbox/actors/worker_node.hpp"
#include "inbox/actors/workers/workers.hpp"

namespace inbox::actors {

class actor_workers;

/// What a node does, whatever service a row comes from.
class node_work {
public:
  explicit node_work(worker_node_settings how)
    : settings{std::move(how)},
      slots{std::make_shared<node_slots>(settings.slots)} {}

  /// Runs the handler of the row's queue, once a slot is free.
  handled run(const delivery& d, context& about);

  worker_node_settings settings;
  std::map<std::string, handler, std::less<>> handlers; ///< by queue
  std::map<std::string, std::shared_ptr<async_handler>, std::less<>>
    async_handlers; ///< by queue
  std::shared_ptr<node_slots> slots;
};

/// The workers for one connection of a node: threads for its functions, and a
/// line for each `async_handler`.
///
/// Passes each job to the workers of its queue. A job of an `async_handler`
/// waits here for a slot; a function's job waits on its thread.
class node_workers {
public:
  node_workers(const std::shared_ptr<node_work>& work,
               const std::shared_ptr<call_ends>& ends);

  void run(std::vector<shared_delivery> jobs);
  /// Starts as many waiting jobs as the node has free slots.
  void help();
  void on_end(delivery_number call);
  void stop(delivery_number call, stop_reason why);
  void stop_all(stop_reason why);
  void abandon();
  /// The queues that have lost their handler actor (false) or have one again
  /// (true) since the last call.
  std::map<std::string, bool> take_offer_changes();

private:
  struct actor_offer {
    std::shared_ptr<actor_workers> actor;
    bool is_open = true; ///< as the service knows it
  };

  /// Answers one waiting job, or all of them, without running it.
  void return_waiting(stop_reason why,
                      std::optional<delivery_number> only = {});

  std::shared_ptr<node_slots> shared_slots_;
  std::shared_ptr<call_ends> ends_;
  std::mutex mutex_; ///< guards `waiting_`
  std::deque<shared_delivery> waiting_;
  std::vector<std::shared_ptr<worker_line>> all_;
  std::map<std::string, std::shared_ptr<worker_line>> async_; ///< by queue
  std::map<std::string, actor_offer> offers_;                 ///< by queue
  std::shared_ptr<worker_line> threads_; ///< null if the node has no function
};

} // namespace inbox::actors
