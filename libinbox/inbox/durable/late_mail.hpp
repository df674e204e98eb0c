#pragma once

#include "inbox/store/executor.hpp"
#include "inbox/store/mail/batched_signal.hpp"

namespace inbox {

/// Ends a job of `inbox.signals` whose receiver has left its queue, and for
/// which `store::ends_with_receiver` holds. A job that was moved gets the mail
/// in its new queue, and a cancelled actor keeps it for its restore. If it is a
/// `failed_message`, the message that has failed is set aside at its own
/// receiver. The job keeps nothing, because its receiver may have been erased.
/// @returns `errc::busy` if the receiver has just been restored.
expected<signal_result> end_late_mail(const store::executor& signals,
                                      const store::batched_signal& mail,
                                      time_point now);

} // namespace inbox
