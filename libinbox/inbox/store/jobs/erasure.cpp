#include "inbox/store/jobs/erasure.hpp"

#include <algorithm>

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/standard_table.hpp"

namespace inbox::store {

namespace {

/// Matches JSON that has the text, whichever other characters it escapes.
std::string json_like_pattern(std::string_view text) {
  std::string pattern = "%";
  for (const char c : text)
    if (c > 0 && std::isalnum(static_cast<unsigned char>(c)) != 0)
      pattern += c;
    else if (pattern.back() != '%')
      pattern += '%';
  return pattern + '%';
}

} // namespace

/// Each index of the standard table has finished or unfinished jobs.
expected<std::vector<value>> read_ids_with_key(const executor& tables,
                                               const std::string& unique_key) {
  const auto& queue = *tables.of.queue;
  if (!queue.description.has(column_role::unique_key))
    return refuse(errc::missing_role, "the table has no column with the role "
                                      "unique_key; address the job by its id");
  const std::string select = "SELECT {id} FROM ? WHERE {unique_key} = ?";
  const auto& own = *tables.of.name;
  return tables
    .run(is_standard_table(queue.description)
           ? select + " AND finished_at IS NULL UNION " + select
               + " AND finished_at IS NOT NULL"
           : select + " UNION " + select,
         {own, unique_key, queue.dead_letter_table().value_or(own), unique_key})
    .map([](const execution& found) { return first_values(*found.rows); });
}

/// The rows of the jobs go first. Their locks keep senders and turns out.
expected<erase_result> erasure::run(std::span<const erased_job> jobs) && {
  expected<void> done;
  for (const auto& job : jobs) {
    ids_.emplace(id_text(job.id), job.unique_key);
    if (!job.run_id.empty())
      run_ids_.emplace_back(job.run_id);
    if (done && !dry_run_)
      done = erase_row(job).and_then([&] { return erase_outcome(job); });
  }
  result_.jobs = jobs.size();
  return done.and_then([this] { return erase_mail(); })
    .and_then([this] {
      return dry_run_ ? expected<void>{} : delete_runs(tables_, run_ids_);
    })
    .map([this] { return result_; });
}

/// A cancel may have deleted the row, and SQLite may have used its id again.
expected<void> erasure::erase_row(const erased_job& job) {
  const auto& queue = *tables_.of.queue;
  if (const auto other = queue.dead_letter_table(); other && job.is_dead_letter)
    return erase_dead_letter(*other, job);
  const auto is_gone = tables_.any(
    job.is_actor ? "DELETE FROM {jobs} WHERE {id} = ?"
                 : "DELETE FROM {jobs} WHERE {id} = ? AND NOT ({in_queue} AND "
                   "{unfinished})",
    {job.id});
  if (is_gone != false)
    return is_gone.map([](bool) {});
  return is_unfinished(tables_, job.id)
    .and_then([&job](bool goes_on) -> expected<void> {
      if (!goes_on)
        return {};
      return refuse(errc::busy, "job " + job.id.view().to_display()
                                  + " has not ended; erase it again once its "
                                    "handler has stopped");
    });
}

expected<void> erasure::erase_dead_letter(const table_name& table,
                                          const erased_job& job) const {
  return tables_.run("DELETE FROM ? WHERE {id} = ?", {table, job.id})
    .and_then([&](const execution& done) -> expected<void> {
      if (done.affected <= 1)
        return {};
      return refuse(errc::conflict, "several rows of " + table.qualified()
                                      + " have the id "
                                      + job.id.view().to_display()
                                      + "; delete the right one with SQL");
    });
}

expected<void> erasure::erase_outcome(const erased_job& job) const {
  const auto link = parse_link(job.parent);
  if (!link)
    return {};
  return tables_.execute(
    "UPDATE {inbox_children} SET state = ?, outcome = 'the job was erased' "
    "WHERE fan_out_key = ? AND ordinal = ? AND state NOT IN (?, ?)",
    {to_string(child_state::pruned), link->first, link->second,
     to_string(child_state::unfinished), to_string(child_state::cancelled)});
}

expected<void> erasure::erase_mail() {
  const auto has_mail = tables_.of.jobs->has(column_role::run_id)
                          ? tables_.exists("inbox_messages")
                          : false;
  if (has_mail != true)
    return has_mail.map([](bool) {});
  return count_unread_of(tables_, run_ids_)
    .map([this](std::uint64_t unread) { result_.unread = unread; })
    .and_then([this] { return erase_set_aside(); })
    .and_then([this] { return erase_replies(); })
    .and_then([this] { return erase_routed(); });
}

expected<void> erasure::erase_set_aside() {
  std::vector<mail_item> found;
  auto done = scan_aside(tables_, [&](const stored_aside& stored) {
    const auto job = ids_.find(stored.message.job);
    if ((job != ids_.end() && stored.may_belong_to(job->second))
        || (unique_key_ && stored.actor_key == unique_key_))
      found.push_back(stored.message);
    return true;
  });
  result_.set_aside = found.size();
  for (const auto& message : found)
    if (done && !dry_run_)
      done = delete_aside(tables_, message.job, message.number).map([](bool) {
      });
  return done;
}

/// On MySQL, a DELETE that scans would wait for the rows of other actors.
expected<void> erasure::erase_replies() {
  const auto has_replies = unique_key_ ? tables_.exists("inbox_replies")
                                       : false;
  if (has_replies != true)
    return has_replies.map([](bool) {});
  const auto key = unique_key_.value_or("");
  const auto table = tables_.of.name->name();
  const auto found = tables_.rows("SELECT request_key FROM {inbox_replies} "
                                  "WHERE actor_key = ? AND job_table = ?",
                                  {key, table});
  if (!found)
    return tl::make_unexpected(found.error());
  result_.replies = found->size();
  if (dry_run_)
    return {};
  std::vector<value> keys;
  for (const auto& reply : *found)
    keys.insert(keys.end(), {text_at(reply, 0), key, table});
  return delete_matching(
    tables_,
    {.table = "{inbox_replies}",
     .condition = "request_key = ? AND actor_key = ? AND job_table = ?",
     .values = keys});
}

expected<void> erasure::erase_routed() {
  constexpr std::size_t page_size = 100;
  if (!is_standard_table(*tables_.of.jobs))
    return {};
  std::vector<value> ids;
  for (value after = std::int64_t{INT64_MIN};;) {
    const auto page = tables_.rows(
      "SELECT id, payload, partition_key, status FROM {jobs} WHERE id > ? AND "
      "queue = ? AND (?) ORDER BY id LIMIT ?",
      {after, signals_queue, may_be_routed(),
       sql::literal(std::to_string(page_size))});
    if (!page)
      return tl::make_unexpected(page.error());
    for (const auto& request : *page)
      if (is_routed(request))
        ids.push_back(value::copy_of(request.at(0)));
    if (page->size() < page_size)
      break;
    after = value::copy_of(page->back().at(0));
  }
  result_.routed = ids.size();
  return in_chunks(ids, [this](std::span<const value> some, std::size_t) {
    return dry_run_
             ? expected<void>{}
             : tables_.execute("DELETE FROM {jobs} WHERE id IN (?)", {some});
  });
}

/// Spares most rows the way to `is_routed`.
sql::fragment erasure::may_be_routed() const {
  return [this](sql::writer& out) {
    constexpr std::size_t most_patterns = 20;
    out.text(ids_.size() > most_patterns ? "1 = 1" : "1 = 0");
    if (ids_.size() > most_patterns)
      return;
    if (unique_key_)
      out.text(" OR payload LIKE ").bind_value(json_like_pattern(*unique_key_));
    for (const auto& [id, key] : ids_) {
      out.text(" OR payload LIKE ").bind_value("%\"id\"%" + id + "%");
      out.text(" OR partition_key LIKE ").bind_value(id + ">%");
    }
  };
}

/// Mail that a job has sent stays until it is delivered.
bool erasure::is_routed(const row& request) const {
  const auto pair = text_at(request, 2);
  if (!receiver_in(pair).empty() && text_at(request, 3) == "done"
      && ids_.contains(pair.substr(0, pair.find('>'))))
    return true;
  const auto parsed = parse_signal_request(text_at(request, 1));
  if (!parsed)
    return pair == unique_key_;
  const auto& signal = parsed->signal;
  return parsed->queue == tables_.of.queue->group()
         && (signal.key ? signal.key == unique_key_
                        : ids_.contains(id_text(signal.job)));
}

} // namespace inbox::store
