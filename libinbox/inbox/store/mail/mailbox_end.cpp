#include "inbox/store/mail/mailbox_end.hpp"

#include <algorithm>
#include <map>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

expected<std::vector<value>> runs_with_mailbox(const executor& tables,
                                               std::span<const value> run_ids) {
  return tables.column(
    "SELECT run_id FROM {inbox_steps} WHERE kind = 'mailbox' AND run_id "
    "IN (?)",
    {run_ids});
}

/// @param job its id, run id, unique key and partition key.
expected<void> add_successor(write_batch& batch, const row& job,
                             std::string payload) {
  const auto tables = batch.tables();
  const auto old_run = text_at(job, 1);
  const auto new_run = new_run_id();
  const new_row next{.payload = std::move(payload),
                     .partition_key = job.at(3).is_null()
                                        ? std::nullopt
                                        : std::optional{id_text(job.at(3))},
                     .unique_key = id_text(job.at(2))};
  batch.due.push_back({.to = *tables.of.name, .groups = {batch.queue.group()}});
  return tables
    .execute("UPDATE {jobs} SET {unique_key} = NULL WHERE {id} = ?",
             {value::copy_of(job.at(0))})
    .and_then([&] {
      return insertions_of(batch.sql, batch.queue.description,
                           rows_of(batch.queue, {&next, 1}, batch.now));
    })
    .and_then(
      [&](const auto& inserts) { return run(batch.database, inserts.front()); })
    .and_then([&](const std::vector<row_id>& added) {
      return tables.execute(
        "UPDATE {jobs} SET {run_id} = ? WHERE {id} = ?",
        {new_run, static_cast<const value&>(added.front())});
    })
    .and_then([&] {
      return tables.execute(
        "UPDATE {inbox_steps} SET run_id = ?, result = NULL "
        "WHERE run_id = ? AND kind = 'mailbox'",
        {new_run, old_run});
    })
    .and_then([&] {
      return tables.execute(
        "UPDATE {inbox_messages} SET run_id = ? WHERE run_id = ?",
        {new_run, old_run});
    });
}

/// A message starts one successor at most. Otherwise one that no workflow reads
/// would start them forever.
expected<std::optional<std::string>> take_start(const executor& tables,
                                                const std::string& run_id) {
  const auto unread = tables.rows(
    "SELECT topic, ordinal, start_payload FROM {inbox_messages} "
    "WHERE run_id = ? AND topic <> '' AND start_payload IS NOT NULL ORDER BY "
    "ordinal LIMIT 1",
    {run_id});
  if (!unread || unread->empty())
    return unread.transform(
      [](const auto&) { return std::optional<std::string>{}; });
  const auto& first = unread->front();
  return tables
    .execute("UPDATE {inbox_messages} SET start_payload = NULL "
             "WHERE run_id = ? AND topic = ? AND ordinal = ?",
             {run_id, text_at(first, 0), value::copy_of(first.at(1))})
    .transform([&first] { return std::optional{text_at(first, 2)}; });
}

/// A cancelled job is known by its exact error, so the cancel reports instead.
expected<void> note_unread(const executor& tables, const std::string& run_id,
                           settlement& end) {
  constexpr std::size_t longest_reason = 950; // errors have 1,000 bytes
  if (end.what == event::ack || end.error == cancelled_reason)
    return {};
  return count_left_mail(tables, run_id)
    .transform([&end](std::uint64_t unread) {
      if (unread > 0)
        end.error = to_printable(end.error.empty() ? "dropped" : end.error,
                                 longest_reason)
                    + "; unread messages: " + std::to_string(unread);
    });
}

expected<void> end_mailbox(write_batch& batch, const row& job, settlement& end,
                           bool hands_over, const request_ender& end_requests) {
  const auto tables = batch.tables();
  const auto run_id = text_at(job, 1);
  if (job.at(2).is_null())
    return note_unread(tables, run_id, end);
  const auto start = hands_over ? take_start(tables, run_id) : std::nullopt;
  if (!start)
    return std::unexpected(start.error());
  return end_requests(batch, end, run_id, id_text(job.at(2)),
                      start->has_value())
    .and_then([&] {
      return *start ? add_successor(batch, job, **start)
                    : note_unread(tables, run_id, end);
    });
}

/// The rows that `add_successor` takes, for those jobs that have a mailbox.
expected<std::vector<row>> jobs_with_mailbox(const executor& tables,
                                             std::span<const value> ids) {
  auto jobs = tables.rows(
    "SELECT {id}, {run_id}, {unique_key}, {partition_key} FROM {jobs} "
    "WHERE {id} IN (?) AND {run_id} IS NOT NULL",
    {ids});
  if (!jobs || jobs->empty())
    return jobs;
  std::vector<value> run_ids;
  for (const auto& job : *jobs)
    run_ids.emplace_back(text_at(job, 1));
  return runs_with_mailbox(tables, run_ids)
    .transform([&jobs](const std::vector<value>& found) {
      std::erase_if(*jobs, [&found](const row& job) {
        return std::ranges::count(found, value{text_at(job, 1)}) == 0;
      });
      return std::move(*jobs);
    });
}

} // namespace

expected<void> end_mailboxes(write_batch& batch,
                             std::span<settlement* const> ends, bool hands_over,
                             const request_ender& end_requests) {
  std::vector<value> ids;
  std::map<std::string, settlement*> by_id;
  for (auto* end : ends) {
    ids.push_back(end->id);
    by_id.emplace(id_text(end->id), end);
  }
  return in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    return jobs_with_mailbox(batch.tables(), some)
      .and_then([&](const std::vector<row>& jobs) {
        expected<void> done;
        for (const auto& job : jobs)
          if (const auto end = by_id.find(id_text(job.at(0)));
              done && end != by_id.end())
            done = end_mailbox(batch, job, *end->second, hands_over,
                               end_requests);
        return done;
      });
  });
}

expected<std::vector<row>> read_requests(const executor& tables,
                                         std::string_view run_id,
                                         bool with_unread) {
  return tables.rows(
    "SELECT message_key, topic FROM {inbox_messages} WHERE run_id = ?? "
    "AND message_key IS NOT NULL AND (topic <> '' OR body = 'open')",
    {run_id, sql::literal(with_unread ? "" : " AND topic = ''")});
}

expected<void> close_requests(const executor& tables, std::string_view run_id) {
  return tables.execute("DELETE FROM {inbox_messages} WHERE run_id = ? AND "
                        "topic = '' AND body = 'open'",
                        {run_id});
}

expected<std::uint64_t> count_left_mail(const executor& tables,
                                        std::string_view run_id) {
  const value run{run_id};
  const auto boxes = runs_with_mailbox(tables, {&run, 1});
  if (!boxes || boxes->empty())
    return boxes.transform([](const auto&) { return std::uint64_t{0}; });
  return tables.count(
    "SELECT count(*) FROM {inbox_messages} WHERE run_id = ? AND topic <> ''",
    {run});
}

expected<void> delete_mailboxes(const executor& tables,
                                std::span<const value> run_ids) {
  return runs_with_mailbox(tables, run_ids)
    .and_then([&](std::span<const value> found) {
      return found.empty()
               ? expected<void>{}
               : tables.execute(
                 "DELETE FROM {inbox_messages} WHERE run_id IN (?)", {found});
    });
}

} // namespace inbox::store
