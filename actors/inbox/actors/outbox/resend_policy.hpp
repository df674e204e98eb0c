#pragma once

#include "inbox/actors/outbox.hpp"

namespace inbox::actors {

/// What an attempt to send a recorded message means for its record.
enum class send_verdict : std::uint8_t {
  sent,
  outage, ///< The destination takes nothing for now: keep the order, and wait.
  failed, ///< It may be this message alone: try it later, and send the others.
  rejected, ///< It will never be taken: `outbox_settings::unsent` decides.
};

/// The one rule for sending records: at the first attempt, at the start of a
/// service, after an outage and in a relay. No I/O.
class resend_policy {
public:
  explicit resend_policy(const outbox_settings& settings)
    : when_{settings.when},
      unsent_{settings.unsent.value_or(default_for(settings))} {}

  /// An error is transient unless it is known to be about the message.
  static send_verdict judge(const expected<void>& result) noexcept;

  /// As `judge`, but a message that no subscriber received needs no extra
  /// attempt if its record is sent again until a consumer has handled it.
  send_verdict verdict(const expected<void>& result) const noexcept;

  /// The wait after so many failed attempts in a row.
  static duration retry_delay(std::uint64_t failures) noexcept;

  /// Whether a record is processed as soon as its message is sent.
  bool marks_when_sent() const noexcept {
    return when_ == processed::when_sent;
  }

  unsent on_rejection() const noexcept { return unsent_; }

private:
  /// A message is recorded without asking the sink, so one that it rejects
  /// would stop the service again at every start.
  static unsent default_for(const outbox_settings& settings) noexcept {
    return settings.sink ? unsent::set_aside : unsent::fail;
  }

  processed when_;
  unsent unsent_;
};

} // namespace inbox::actors
