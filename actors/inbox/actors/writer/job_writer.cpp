#include "inbox/actors/writer/job_writer.hpp"

#include <algorithm>
#include <functional>

#include "inbox/actors/caf.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::actors {

namespace {

bool has_unique_keys(const std::vector<insertion>& rows) {
  return std::ranges::any_of(
    rows, [](const insertion& i) { return i.unique || i.keyed; });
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
      done = run(on, *r).transform([&ids](std::vector<row_id> fresh) {
        std::ranges::move(fresh, std::back_inserter(ids));
      });
    return done.transform([&ids] { return std::move(ids); });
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

std::shared_ptr<store::notifier>
job_writer::start_notifying(store::notifier::settings settings) {
  const auto purpose = settings.source.notifies_always() ? loan_purpose::other
                                                         : loan_purpose::spare;
  settings.run_later = [purpose, main = pool_,
                        shards = shards_](const table_name& jobs,
                                          duration delay, session_job task) {
    const auto pool = shards ? shards->of(jobs) : main;
    const do_job job{.job = std::move(task), .purpose = purpose};
    if (const auto actor = pool->actor(); actor && delay > 0s)
      tell_anonymously_after(actor, delay, job);
    else
      pool->submit(job);
  };
  auto notifier = std::make_shared<store::notifier>(std::move(settings));
  notifier_.store(notifier);
  return notifier;
}

void job_writer::finish_notifying() const {
  const auto notifier = notifier_.load();
  if (!notifier)
    return;
  for (const auto& jobs : notifier->unsent())
    (void)pool_->run(
      [&](connection& database) {
        notifier->send(database, jobs, {""});
        return expected<void>{};
      },
      1s);
}

void job_writer::announce(connection& database, const subscription& queue,
                          const store::notifier::groups& groups) const {
  if (const auto notifier = notifier_.load())
    notifier->notify(database, queue, groups);
}

void job_writer::wake(connection& database, const subscription& queue,
                      const store::notifier::groups& groups) const {
  announce(database, queue, groups);
  added_->notify({.to = queue.description.name(), .groups = groups});
}

expected<prepared_rows> job_writer::prepare(const table& target,
                                            const new_rows& rows,
                                            time_point now) const {
  written_groups groups{target};
  auto noted = groups.noting(rows);
  noted.now = now;
  return insertions_of(sql(), target, noted)
    .transform([&groups](std::vector<insertion> inserts) {
      return prepared_rows{.inserts = std::move(inserts),
                           .groups = groups.all()};
    });
}

expected<std::vector<row_id>>
job_writer::insert(connection& database, const subscription& queue,
                   const prepared_rows& rows, const precondition& first) const {
  auto ids = insert_all(database, rows.inserts, first);
  if (!ids)
    return std::unexpected(std::move(ids.error())
                             .in_subscription(queue.name)
                             .on_table(queue.description.name().qualified())
                             .at("insert"));
  wake(database, queue, rows.groups);
  return ids;
}

expected<std::vector<row_id>>
job_writer::write_on(connection& database, const subscription& queue,
                     const new_rows& rows, const precondition& first) const {
  return prepare(queue.description, rows, now())
    .and_then([&](const auto& prepared) {
      return insert(database, queue, prepared, first);
    });
}

} // namespace inbox::actors
