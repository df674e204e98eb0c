#include "inbox/commit/follow_up_write.hpp"

#include <algorithm>

#include "inbox/commit/follow_ups.hpp"
#include "inbox/commit/job_channel.hpp"
#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/delivery/tracer.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/mail_of_pairs.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox {

namespace {

/// Checks the row here, so that a mistake fails no shared transaction.
expected<routed_row>
route_follow_up(follow_up item, const message_routes& routes, time_point now) {
  auto* job = std::get_if<follow_up_job>(&item);
  auto routed = job ? route_job(std::move(*job))
                    : routes.find_row(std::get<outgoing>(item));
  if (!routed)
    return routed;
  row_values unused;
  if (auto valid = put_values(*routed->queue, routed->row, now, unused); !valid)
    return refuse(valid.error().code(),
                  "\"" + routed->row.group.value_or(routed->queue->name)
                    + "\": " + valid.error().message());
  return routed;
}

/// The standard table frees a key when its job ends. The insert runs before the
/// ack, and would take such a row for a duplicate.
bool has_key_of(const routed_row& next, const delivery& job) {
  const auto& jobs = job.of().description;
  return next.row.unique_key
         && role_cell(job, column_role::unique_key).as_octets()
              == *next.row.unique_key
         && next.queue->description.name().name() == jobs.name().name()
         && is_standard_table(jobs);
}

/// @returns the groups to wake.
expected<std::set<std::string>>
write_mail_of_pairs(const store::executor& tables,
                    std::vector<const new_row*> mail, bool delivers,
                    time_point now) {
  return (delivers ? store::deliver_at_once(tables, mail, now)
                   : std::set<std::string>{})
    .and_then([&](std::set<std::string> woken) {
      if (!mail.empty())
        woken.emplace(signals_queue);
      return store::insert_mail(tables, mail, now).transform([&woken] {
        return std::move(woken);
      });
    });
}

/// @param rows are all for one table.
expected<void> insert_follow_ups(write_batch& batch,
                                 std::span<const routed_row* const> rows,
                                 bool delivers) {
  const auto& target = rows.front()->queue->description;
  std::vector<const new_row*> mail;
  std::vector<const routed_row*> others;
  for (const auto* next : rows)
    if (store::is_mail_of_pair(next->row) && is_standard_table(target))
      mail.push_back(&next->row);
    else
      others.push_back(next);
  const auto put = [&](std::size_t at, row_values& values) {
    return put_values(*others[at]->queue, others[at]->row, batch.now, values);
  };
  insertions inserts{
    batch.sql, target, [&batch](const insertion& some) {
      return run(batch.database, some).transform([](const auto&) {});
    }};
  written_groups groups{target};
  auto woken = inserts
                 .add(groups.noting(
                   {.count = others.size(), .at = put, .now = batch.now}))
                 .and_then([&] {
                   return write_mail_of_pairs(
                     {batch.database, batch.sql, target}, std::move(mail),
                     delivers, batch.now);
                 });
  if (!woken)
    return refuse(woken.error().code(), "cannot insert a follow-up into "
                                          + target.name().qualified() + ": "
                                          + woken.error().message());
  if (!others.empty())
    woken->merge(groups.all());
  batch.due.push_back({.to = target.name(), .groups = *woken});
  return {};
}

} // namespace

/// Describing a table costs more than the rest of a follow-up, so each thread
/// keeps the last description.
expected<routed_row> route_job(follow_up_job job) {
  thread_local std::shared_ptr<const subscription> last;
  if (!last || last->description.name().qualified() != job.table) {
    auto queue = standard_queue("follow-ups", {}, job.table);
    if (!queue)
      return std::unexpected(std::move(queue).error());
    last = std::make_shared<const subscription>(std::move(*queue));
  }
  return routed_row{.queue = last, .row = std::move(job.row)};
}

expected<void>
follow_up_write::apply(write_batch& batch,
                       std::span<const pending_write> writes) const {
  std::vector<const routed_row*> all;
  std::vector<value> key_holders;
  bool delivers = !batch.is_last_try;
  for (const auto& job : writes) {
    const auto& write = job.as<follow_up_write>();
    delivers &= !write.was_tried_.exchange(true);
    for (const auto& next : write.rows)
      all.push_back(&next);
    if (write.takes_unique_key)
      key_holders.push_back(*job.id);
  }
  auto done = store::set_column(batch.tables(), column_role::unique_key,
                                key_holders,
                                std::vector<value>(key_holders.size()));
  for (auto first = all.begin(); done && first != all.end();) {
    const auto& queue = (*first)->queue;
    const auto last = std::stable_partition(
      first, all.end(), [&queue](const routed_row* next) {
        return next->queue == queue
               || next->queue->description == queue->description;
      });
    done = insert_follow_ups(batch, {first, last}, delivers);
    first = last;
  }
  return done;
}

expected<shared_write>
follow_up_write_for(const delivery& job, const outcome& answer, bool ends_job) {
  auto items = detail::follow_up_codec::read(answer);
  if (!items)
    return std::unexpected(std::move(items).error());
  const auto routes = job_channel::routes_of(job.of());
  if (!routes)
    return std::unexpected(follow_up_error(
      "they need a queue in a database; over a broker, use a publisher"));
  const auto trace = detail::trace_of(job);
  auto write = std::make_shared<follow_up_write>();
  for (auto& item : *items) {
    continue_trace(item, trace);
    auto next = route_follow_up(std::move(item), *routes, job.claimed_at());
    if (!next)
      return std::unexpected(follow_up_error(next.error().message()));
    write->takes_unique_key |= ends_job && has_key_of(*next, job);
    write->rows.push_back(std::move(*next));
  }
  return write;
}

} // namespace inbox
