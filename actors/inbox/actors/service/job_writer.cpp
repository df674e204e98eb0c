#include "inbox/actors/service/job_writer.hpp"

#include <algorithm>
#include <functional>
#include <numeric>

#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"

#include "inbox/store/executor.hpp"
#include "inbox/store/signals.hpp"

namespace inbox::actors {

namespace {

bool has_unique_keys(const std::vector<insertion>& rows) {
  return std::ranges::any_of(
    rows, [](const insertion& i) { return i.unique != nullptr; });
}

/// Writes the rows in one transaction; one insert commits by itself.
/// @param first what has to go well before them, in the same transaction.
expected<std::vector<row_id>>
insert_once(connection& on, const std::vector<insertion>& rows,
            const std::function<expected<void>(connection&)>& first) {
  if (rows.size() == 1 && !first && !has_unique_keys(rows))
    return run(on, rows.front());
  return store::transact(on, [&] {
    std::vector<row_id> ids;
    auto done = first ? first(on) : expected<void>{};
    for (auto r = rows.begin(); done && r != rows.end(); ++r)
      done = run(on, *r).map([&ids](std::vector<row_id> fresh) {
        std::ranges::move(fresh, std::back_inserter(ids));
      });
    return done.map([&ids] { return std::move(ids); });
  });
}

expected<std::vector<row_id>>
insert_all(connection& on, const std::vector<insertion>& rows,
           const std::function<expected<void>(connection&)>& first) {
  const auto insert = [&] { return insert_once(on, rows, first); };
  return has_unique_keys(rows) ? store::repeat_after_conflict(insert)
                               : insert();
}

} // namespace

new_row job_for_message(const outgoing& message) {
  return {.payload = message.payload,
          .headers = message.headers,
          .delay = message.delay,
          .priority = message.priority,
          .partition_key = message.partition_key,
          .unique_key = message.unique_key};
}

expected<void> job_writer::may_write() const {
  return check_not_blocked(*database_, "use the handler's transaction");
}

void job_writer::announce(connection& database, const subscription& queue,
                          const announcer::groups& groups) const {
  if (const auto sender = announcer_.load())
    sender->announce(database, queue, groups, pool_of(queue).actor());
}

void job_writer::wake(connection& database, const subscription& queue,
                      const announcer::groups& groups) const {
  announce(database, queue, groups);
  added_->notify({.to = queue.description.name(), .groups = groups});
}

expected<signal_result> job_writer::signal_on(connection& database,
                                              const subscription& queue,
                                              const job_signal& signal,
                                              duration timeout) const {
  return commit_signal(
    database, sql(), queue, signal, now(),
    [&] { wake(database, queue, {queue.group()}); }, timeout);
}

template <class Run>
expected<std::vector<row_id>>
job_writer::insert(const subscription& queue, const table& target,
                   const new_rows& rows, const precondition& first,
                   const Run& on_connection) const {
  written_groups groups{target};
  auto noted = groups.noting(rows);
  noted.now = now();
  auto made = insertions_of(sql(), target, noted);
  if (!made)
    return tl::make_unexpected(std::move(made.error()));
  auto ids = on_connection([&](connection& database) {
    auto fresh = insert_all(database, *made, first);
    if (fresh)
      announce(database, queue, groups.all());
    return fresh;
  });
  if (!ids)
    return tl::make_unexpected(std::move(ids.error())
                                 .in_subscription(queue.name)
                                 .on_table(target.name().qualified())
                                 .at("insert"));
  added_->notify({.to = target.name(), .groups = groups.all()});
  return ids;
}

expected<std::vector<row_id>> job_writer::write(const subscription& queue,
                                                const table& target,
                                                const new_rows& rows) const {
  if (rows.count == 0)
    return std::vector<row_id>{};
  if (auto free = may_write(); !free)
    return tl::make_unexpected(std::move(free.error())
                                 .in_subscription(queue.name)
                                 .on_table(target.name().qualified()));
  return insert(queue, target, rows, {},
                [&](const auto& work) { return pool_of(queue).run(work); });
}

expected<std::vector<row_id>>
job_writer::write_on(connection& database, const subscription& queue,
                     const new_rows& rows, const precondition& first) const {
  return insert(queue, queue.description, rows, first,
                [&database](const auto& work) { return work(database); });
}

} // namespace inbox::actors
