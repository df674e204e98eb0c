#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "inbox/actors/nodes/wire.hpp"
#include "inbox/values/time.hpp"

namespace inbox::actors {

/// Names one queue of one service that hands its rows to nodes.
using line_number = std::uint64_t;

/// Which worker nodes have joined, and which of them has which row. Decides and
/// does nothing itself. Not thread-safe.
class node_book {
public:
  struct node {
    std::string name;
    std::set<std::string, std::less<>> queues;
    std::uint32_t offers = 0; ///< rows at once, over all its queues
    instant heard{};
    node_link link{};
    bool takes_batches = false;
    std::uint32_t slots = 0; ///< of those, what it takes now
    std::uint32_t busy = 0;
    bool is_ready = false;
    /// The queues whose last job it returned unstarted, and how many calls had
    /// begun by then.
    std::map<line_number, call_number> returned{};
  };
  struct call {
    node_ticket by = 0;
    line_number line = 0;
    delivery_number row = 0;
    std::weak_ptr<const delivery> job{}; ///< for its progress
  };

  /// It takes rows once it is heard of again, which shows that it knows its
  /// ticket.
  void join(node_ticket ticket, node joined) { nodes_[ticket] = joined; }
  /// Null when it has not joined, or is lost.
  node* find(node_ticket ticket) noexcept;
  const std::map<node_ticket, node>& nodes() const noexcept { return nodes_; }
  /// @returns true when the node begins to take rows.
  bool on_alive(node_ticket ticket, instant now);

  /// Slots for rows of that queue: all of them, or the free ones.
  [[nodiscard]] std::uint32_t slots(std::string_view queue,
                                    bool free) const noexcept;

  /// Gives a row to the node with the most free slots. Nodes that return the
  /// queue's jobs come after all others with a free slot, and take turns.
  /// @returns nothing when none takes rows of that queue.
  std::optional<std::pair<call_number, node_ticket>>
  begin(std::string_view queue, line_number line, const shared_delivery& job);

  /// The job of a call; null when that node does not have the call.
  shared_delivery job_of(node_ticket ticket, call_number number) const;

  /// @returns nothing when that node does not have the call.
  std::optional<call> end(node_ticket ticket, call_number number);

  /// The node has run the job of an ended call.
  void on_ran(const call& ended);
  /// The node could not start it.
  /// @returns true if this is news: it ran its previous job, and is not
  /// leaving.
  bool on_returned(const call& ended);

  /// Where a row is; nothing when no node has it.
  std::optional<std::pair<call_number, node_ticket>>
  find(line_number line, delivery_number row) const noexcept;

  /// It takes no more rows, and keeps those that it has.
  void retreat(node_ticket ticket);

  /// The node takes jobs of that queue again, or no longer.
  /// @returns whether that is a change.
  bool set_offer(node_ticket ticket, const std::string& queue, bool is_open);

  /// Takes out a node. @returns the calls that it had.
  std::vector<call> remove(node_ticket ticket);

  /// Forgets the rows of a queue that is served no more.
  void close(line_number line);

private:
  std::map<node_ticket, node> nodes_;
  std::map<call_number, call> calls_;
  call_number last_ = 0;
};

} // namespace inbox::actors
