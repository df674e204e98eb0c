#include "inbox/store/mail/next_start.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/one_signal.hpp"

namespace inbox::store {

namespace {

/// A `start` that was tried is forgotten, so that two bad ones cannot
/// alternate.
expected<std::vector<row>> find_other_start(const executor& tables,
                                            const std::string& run_id,
                                            std::string_view unreadable) {
  const auto start = sql::literal(tables.sql.name() == "mysql"
                                    ? "CAST(start_payload AS BINARY)"
                                    : "start_payload");
  auto next = tables.rows("SELECT start_payload FROM {inbox_messages} WHERE "
                          "run_id = ? AND ? <> ? ORDER BY ordinal LIMIT 1",
                          {run_id, start, unreadable});
  if (!next || next->empty())
    return next;
  return tables
    .execute("UPDATE {inbox_messages} SET start_payload = NULL "
             "WHERE run_id = ? AND ? = ?",
             {run_id, start, unreadable})
    .and_then([&next] { return next; });
}

expected<bool> replace_start(const executor& tables, const value& id,
                             std::string_view unreadable) {
  const auto job = read_job(tables, id);
  if (!job || job->empty())
    return job.transform([](const auto&) { return false; });
  const auto run_id = text_at(job->front(), 0);
  if (const auto has_run = tables.any(find_own_record, {run_id});
      has_run != false)
    return has_run.transform([](bool) { return false; });
  const auto next = find_other_start(tables, run_id, unreadable);
  if (!next || next->empty())
    return next.transform([](const auto&) { return false; });
  const auto* column = tables.of.jobs->find(column_role::payload);
  const auto payload = text_at(next->front(), 0);
  const aside_message old{
    .topic = "inbox.start",
    .json = std::string{unreadable},
    .reason = "this payload could not be read, and a later start replaced it"};
  return set_aside(tables, id, run_id, old, host_now()).and_then([&] {
    return tables.any("UPDATE {jobs} SET {payload} = ? WHERE {id} = ?",
                      {column && column->type == column_type::bytes
                         ? value::bytes(payload)
                         : value{payload},
                       id});
  });
}

} // namespace

expected<bool> take_next_start(const executor& tables, const value& id,
                               std::string_view unreadable) {
  return transact(tables.database, [&]() -> expected<bool> {
    if (auto locked = lock_unfinished(tables, id); locked != true)
      return locked;
    return read_payload(tables, id).and_then([&](const std::string& stored) {
      return stored == unreadable ? replace_start(tables, id, unreadable)
                                  : false;
    });
  });
}

} // namespace inbox::store
