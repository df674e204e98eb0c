#pragma once

#include "inbox/durable/message_observer.hpp"
#include "inbox/durable/turn_order.hpp"

namespace inbox {

/// What surrounds each message of a turn: its trace, its span, and the watch
/// for a handler that hangs, or waits for another actor.
class message_scope {
public:
  /// The arguments outlive this.
  message_scope(const workflow_environment& environment, const delivery& job)
    : environment_{environment}, job_{job} {}

  /// @param item has both a message and an entry if that is a reply to a call.
  /// @param is_direct the message is not in the mailbox.
  /// @param handle returns the error that the span gets.
  void run(const turn_order::item& item, const std::string& name,
           bool is_direct, const std::function<expected<void>()>& handle) const;

private:
  const workflow_environment& environment_;
  const delivery& job_;
};

/// Tells the type of the actor whose handler this thread runs, if it runs one.
void note_blocking_ask();

} // namespace inbox
