#include "inbox/admin/waiting_children.hpp"

#include <algorithm>
#include <charconv>

#include "inbox/statements/batch_sql.hpp"
#include "inbox/workflow/job_end.hpp"

namespace inbox {

namespace {

std::vector<value> unfinished_ids(std::span<const child_status> children,
                                  const std::string& table) {
  std::vector<value> ids;
  for (const auto& child : children) {
    std::int64_t id = 0;
    const auto* end = child.id.data() + child.id.size();
    if (child.state == child_state::unfinished && child.table == table
        && std::from_chars(child.id.data(), end, id).ptr == end)
      ids.emplace_back(id);
  }
  return ids;
}

expected<void> count_as_cancelled(write_batch& batch, const row_set& links) {
  std::vector<child_end> ends;
  ends.reserve(links.size());
  for (std::size_t at = 0; at < links.size(); ++at)
    ends.push_back(
      {.link = std::string{links.at(at, 0).as_octets().value_or("")},
       .state = child_state::cancelled,
       .text = std::string{cancelled_reason}});
  return count_children(batch, ends);
}

/// A claim sets the status, so a job that is still pending has no holder.
expected<void> cancel_pending(write_batch& batch, std::span<const value> ids) {
  const auto& jobs = batch.queue.description.name();
  detail::sql_text update{batch.sql};
  update.text("UPDATE ").name(jobs).text(" SET status = 'discarded', ");
  update.text("finished_at = ").bind(batch.now).text(", last_error = ");
  update.bind(cancelled_reason).text(" WHERE id IN ").bind_list(ids);
  update.text(" AND status = 'pending' AND run_id IS NULL");
  detail::sql_text find{batch.sql};
  find.text("SELECT parent FROM ").name(jobs).text(" WHERE id IN ");
  find.bind_list(ids).text(" AND status = 'discarded' AND last_error = ");
  find.bind(cancelled_reason);
  return batch.database.begin()
    .and_then([&] { return update.run(batch.database); })
    .and_then([&](const execution&) { return find.run(batch.database); })
    .and_then([&](const execution& found) {
      return count_as_cancelled(batch, *found.rows);
    })
    .and_then([&] { return batch.database.commit(); });
}

} // namespace

void cancel_waiting_children(write_batch& batch,
                             std::span<const child_status> children,
                             const std::stop_token& stop) {
  auto all = unfinished_ids(children,
                            batch.queue.description.name().qualified());
  // Workers begin at the first child, and would lock the rows of every batch.
  std::ranges::reverse(all);
  for (std::span<const value> ids = all;
       !ids.empty() && !stop.stop_requested();) {
    const auto some = ids.first(detail::chunk_size(ids));
    if (!cancel_pending(batch, some)) {
      batch.database.roll_back();
      return;
    }
    ids = ids.subspan(some.size());
  }
}

} // namespace inbox
