#include "inbox/store/mail/mail_sweep.hpp"

#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/signal_request.hpp"

namespace inbox::store {

expected<bool> mail_sweep::deliver(const executor& tables, time_point now) {
  constexpr int receivers_per_sweep = 200;
  const auto prefix = mail_partition(no_sender, tables.of.queue->group());
  for (int count = 0; count < receivers_per_sweep; ++count) {
    const auto head = select_runs(
      tables,
      {.columns = "partition_key, payload",
       .condition = "queue = $0 AND partition_key > $1 AND partition_key < $2 "
                    "AND finished_at IS NULL AND result IS NULL",
       .order = "partition_key, id",
       .width = 3,
       .values = {signals_queue, std::max(last_partition_, prefix + "/"),
                  prefix + "0"}});
    if (!head)
      return std::unexpected(head.error());
    last_partition_ = head->empty() ? "" : text_at(head->front(), 0);
    if (head->empty())
      return count > 0;
    // One receiver's error must not keep the sweep from the next.
    const auto key = parse_routed_request(text_at(head->front(), 1))
                       .value_or(signal_request{})
                       .signal.key;
    const job_signal receiver{
      .job = {},
      .name = {},
      .key = key.value_or(std::string{receiver_in(last_partition_)})};
    (void)move_queued_mail(tables, {&receiver, 1}, now);
  }
  return true;
}

} // namespace inbox::store
