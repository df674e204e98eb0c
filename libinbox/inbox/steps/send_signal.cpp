#include "inbox/steps/send_signal.hpp"

#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/mail/signals.hpp"

namespace inbox {

expected<sql_statement> signal_statement(const sql_format& format,
                                         const subscription& queue,
                                         const job_signal& signal) {
  if (!is_standard_table(queue.description))
    return refuse(errc::invalid_setting,
                  "the workflows of \"" + queue.name
                    + "\" are not in a standard table, so they "
                      "have no queue \"inbox.signals\"; call send_signal or "
                      "send_message instead");
  return check_signal(queue.description, signal)
    .and_then([&] { return write_signal_request(queue.group(), signal); })
    .and_then([&](std::string payload) {
      // The partition key keeps the requests for one address in order.
      const auto address = signal.key.value_or(id_text(signal.job));
      return insert_statement(
        format, queue,
        {.payload = std::move(payload),
         .partition_key = store::mail_partition({}, address),
         .group = std::string{signals_queue}},
        {.notify = signal.notify});
    });
}

std::set<std::string> detail::groups_to_wake(const subscription& queue,
                                             const job_signal& signal) {
  return groups_of_signal(queue, signal);
}

expected<signal_result>
signal_target<detail::statement_target>::send(detail::statement_target& target,
                                              const subscription& queue,
                                              const job_signal& signal) {
  return signal_statement(target.format, queue, signal)
    .transform([&target](sql_statement statement) {
      target.statement = std::move(statement);
      return signal_result::stored;
    });
}

} // namespace inbox
