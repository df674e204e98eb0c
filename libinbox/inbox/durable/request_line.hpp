#pragma once

#include <deque>
#include <list>
#include <unordered_map>

#include "inbox/durable/direct_turn.hpp"

namespace inbox {

/// The second entrance to a queue of typed actors: requests from this process
/// wait here until the claimer leases their actors. Those for one actor share a
/// turn, and wait for its previous one. It holds nothing for an idle actor.
/// Thread-safe, and without I/O.
class request_line : public std::enable_shared_from_this<request_line> {
public:
  /// @param handler keeps `type` alive.
  request_line(workflow_handler handler, const detail::actor_type& type);

  /// @param notify is called when there is something to take, and must not
  ///        block.
  void open(std::function<void()> notify);
  /// Gives back what waits, and refuses offers until `open`.
  void close();

  /// @returns false if the requests have to go to the mailbox.
  bool offer(const shared_offer& requests);

  /// How many turns `take` could return.
  [[nodiscard]] std::size_t ready() const;
  std::vector<shared_turn> take(std::size_t most);
  /// Gives back what `take` could return.
  void give_back();

  /// A deferred turn waits for one tick, and twice as long each further time.
  /// @returns whether any still waits, and needs another tick.
  [[nodiscard]] bool tick();

private:
  struct actor_line {
    std::list<shared_offer> offers;
    int deferrals = 0; ///< since its last turn ended
  };

  [[nodiscard]] bool needs_mailbox(const request_offer& requests) const;
  void make_ready(const std::string& actor_key);
  bool defer(const std::vector<shared_offer>& offers);
  void on_turn_end(const std::string& actor_key);

  workflow_handler handler_;
  const detail::actor_type& type_;
  bool has_promises_;
  mutable std::mutex mutex_;
  std::function<void()> notify_; ///< empty while it is closed
  /// The offers that wait, for each actor that has any or has a turn.
  std::unordered_map<std::string, actor_line> lines_;
  std::deque<std::string> ready_; ///< those with offers and without a turn
  /// The ticks after which each deferred actor is ready again.
  std::unordered_map<std::string, int> deferred_;
};

} // namespace inbox
