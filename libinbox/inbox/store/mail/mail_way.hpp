#pragma once

#include <cstdint>

namespace inbox::store {

/// What a sender has found out about the receiver of a message.
struct mail_facts {
  /// Its transaction has locked the receiver, or can start it.
  bool holds_receiver = false;
  /// Mail for the receiver stays in `inbox.signals`.
  bool has_earlier_mail = true;
  /// Those facts include all that was committed before the message was sent.
  bool sees_present = false;
};

enum class mail_way : std::uint8_t {
  mailbox, ///< or a direct turn
  queue,   ///< `inbox.signals`, from where `mail_mover` takes it in order
};

/// Every sender asks this. A message goes to the mailbox only if it is certain
/// to overtake nothing there.
constexpr mail_way choose_way(mail_facts facts) noexcept {
  return facts.holds_receiver && facts.sees_present && !facts.has_earlier_mail
           ? mail_way::mailbox
           : mail_way::queue;
}

} // namespace inbox::store
