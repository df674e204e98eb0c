#include "inbox/store/mail/mail_sweep.hpp"

#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_batch.hpp"
#include "inbox/store/mail/signal_request.hpp"

namespace inbox::store {

namespace {

constexpr int receivers_per_sweep = 200;

/// The receiver's lock and the guard of `mark_routed` stand in for a lease.
/// @returns whether the queue has to be woken.
bool deliver_head(const executor& tables, const row& head, time_point now) {
  const auto& queue = *tables.of.queue;
  const auto request = parse_routed_request(text_at(head, 2));
  if (!request || request->queue != queue.group())
    return false;
  const auto id = value::copy_of(head.at(0));
  batched_signal sent{
    .queue = &queue,
    .signal = &request->signal,
    .request = routed_job{.id = id.view().as_integer().value_or(0),
                          .partition_key = text_at(head, 1)}};
  const auto deliver = [&] {
    return send_signals(tables.database, tables.sql, {&sent, 1}, now)
      .and_then([&] {
        return sent.result && !sent.was_routed
                 ? mark_routed(tables, {&id, 1}, *sent.result, now)
                 : expected<void>{};
      });
  };
  if (!transact_without_waiting(tables.database, deliver))
    return false;
  const bool wakes = sent.wakes;
  sent.moves_large_mail = sent.is_skipped();
  return (sent.moves_large_mail
          && transact_without_waiting(tables.database, deliver) && sent.wakes)
         || wakes;
}

} // namespace

expected<bool> mail_sweep::deliver(const executor& tables, time_point now) {
  const auto prefix = mail_partition(no_sender, tables.of.queue->group());
  bool wakes = false;
  for (int count = 0; count < receivers_per_sweep; ++count) {
    const auto head = select_runs(
      tables,
      {.columns = "id, partition_key, payload",
       .condition = "queue = $0 AND partition_key > $1 AND partition_key < $2 "
                    "AND finished_at IS NULL AND result IS NULL",
       .order = "partition_key, id",
       .width = 3,
       .values = {signals_queue, std::max(last_partition_, prefix + "/"),
                  prefix + "0"}});
    if (!head)
      return tl::make_unexpected(head.error());
    last_partition_ = head->empty() ? "" : text_at(head->front(), 1);
    if (head->empty())
      break;
    wakes |= deliver_head(tables, head->front(), now);
  }
  return wakes;
}

} // namespace inbox::store
