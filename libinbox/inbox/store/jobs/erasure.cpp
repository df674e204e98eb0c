#include "inbox/store/jobs/erasure.hpp"

#include <algorithm>

#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/set_aside.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/key_match.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/table/standard_table.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::store {

namespace {

/// Matches the text in JSON, whichever punctuation that escapes.
std::string json_like_pattern(std::string_view text) {
  std::string pattern;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain = byte >= 0x80 || std::isalnum(byte) != 0
                          || std::string_view{" -_.:@,"}.find(c)
                               != std::string_view::npos;
    if (!is_plain && !pattern.ends_with('%'))
      pattern += '%';
    if (is_plain || c == '/')
      pattern += c;
  }
  return pattern;
}

/// Such a pattern for JSON that is ASCII, in lower case.
std::string as_escaped(const std::string& pattern) {
  auto escaped = nlohmann::json(pattern).dump(
    -1, ' ', true, nlohmann::json::error_handler_t::replace);
  for (char& c : escaped)
    c = c == '\\' ? '_' : ascii_lower(c);
  return escaped.substr(1, escaped.size() - 2);
}

/// A whole table's rows that meet a condition.
struct table_scan {
  std::string table;
  std::string key; ///< the first column of its primary key
  value after;     ///< less than any of those
  std::string columns;
  sql::fragment condition;
};

/// On SQLite, writers may have to wait for a statement. So each reads a part.
expected<void> scan(const executor& tables, table_scan what,
                    const row_reader& on_row) {
  constexpr std::int64_t part_size = 5000;
  const auto range = " FROM " + what.table + " WHERE " + what.key + " > ?";
  const auto find_part = "SELECT max(scanned), count(*) FROM (SELECT "
                         + what.key + " AS scanned" + range
                         + " ORDER BY 1 LIMIT " + std::to_string(part_size)
                         + ") AS part";
  const auto read_part = "SELECT " + what.columns + range + " AND " + what.key
                         + " <= ? AND ?";
  for (auto count = part_size; count == part_size;) {
    const auto part = tables.rows(find_part, {what.after});
    if (!part || part->front().at(0).is_null())
      return part.transform([](const auto&) {});
    count = part->front().at(1).as_integer().value_or(0);
    auto last = what.after.view().as_integer()
                  ? value::copy_of(part->front().at(0))
                  : value{text_at(part->front(), 0)};
    const auto found = tables.rows(read_part,
                                   {what.after, last, what.condition});
    if (!found)
      return std::unexpected(found.error());
    std::ranges::for_each(*found, on_row);
    what.after = std::move(last);
  }
  return {};
}

std::vector<value> run_ids_of(std::span<const erased_job> jobs) {
  std::vector<value> run_ids;
  for (const auto& job : jobs)
    if (!job.run_id.empty())
      run_ids.emplace_back(job.run_id);
  return run_ids;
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
  return tables.column(
    is_standard_table(queue.description)
      ? select + " AND finished_at IS NULL UNION " + select
          + " AND finished_at IS NOT NULL"
      : select + " UNION " + select,
    {own, unique_key, queue.dead_letter_table().value_or(own), unique_key});
}

expected<void> erasure::search(std::span<const erased_job> jobs) {
  for (const auto& job : jobs)
    ids_.emplace(id_text(job.id), job.unique_key);
  if (!has_mail())
    return {};
  return find_set_aside()
    .and_then([this] { return find_replies(); })
    .and_then([this] { return find_routed(); });
}

expected<erase_result> erasure::count(std::span<const erased_job> jobs) const {
  return (has_mail() ? count_unread_of(tables_, run_ids_of(jobs)) : 0)
    .transform([&](std::uint64_t unread) {
      return erase_result{.jobs = jobs.size(),
                          .unread = unread,
                          .set_aside = set_aside_.size(),
                          .replies = replies_.size() / 3,
                          .routed = routed_.size()};
    });
}

/// The rows of the jobs go first. Their locks keep senders and turns out. On
/// MySQL, a DELETE that scans would wait for the replies of other actors.
expected<erase_result> erasure::run(std::span<const erased_job> jobs,
                                    const erased_mail_enders& enders) const {
  expected<void> done;
  for (const auto& job : jobs)
    done = done.and_then([&] { return erase_row(job); }).and_then([&] {
      return erase_outcome(job);
    });
  for (const auto& job : jobs)
    if (done && job.is_actor && has_mail())
      done = enders.end_actor(job);
  auto result = done.and_then([&] { return count(jobs); });
  return result.and_then([&](const auto&) { return erase_set_aside(enders); })
    .and_then([&] { return erase_routed(enders); })
    .and_then([this] {
      return delete_matching(
        tables_,
        {.table = "{inbox_replies}",
         .condition = "request_key = ? AND actor_key = ? AND job_table = ?",
         .values = replies_});
    })
    .and_then([&] { return delete_runs(tables_, run_ids_of(jobs)); })
    .and_then([&result] { return result; });
}

/// A cancel may have deleted the row, and SQLite may have used its id again.
expected<void> erasure::erase_row(const erased_job& job) const {
  const auto& queue = *tables_.of.queue;
  if (const auto other = queue.dead_letter_table(); other && job.is_dead_letter)
    return erase_dead_letter(*other, job);
  const auto is_gone = tables_.any(
    job.is_actor ? "DELETE FROM {jobs} WHERE {id} = ?"
                 : "DELETE FROM {jobs} WHERE {id} = ? AND NOT ({in_queue} AND "
                   "{unfinished})",
    {job.id});
  if (is_gone != false)
    return is_gone.transform([](bool) {});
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

/// Their request keys have their answers already.
expected<void>
erasure::erase_set_aside(const erased_mail_enders& enders) const {
  expected<void> done;
  for (const auto& message : set_aside_)
    done = done
             .and_then(
               [&] { return find_aside(tables_, message.job, message.number); })
             .and_then([&](const std::optional<stored_aside>& stored) {
               return delete_aside(tables_, message.job, message.number)
                 .and_then([&](bool existed) {
                   return existed && stored
                            ? enders.end_message({.json = stored->message.json})
                            : expected<void>{};
                 });
             });
  return done;
}

/// What has been delivered since the search has ended with its mailbox.
expected<void> erasure::erase_routed(const erased_mail_enders& enders) const {
  return in_chunks(routed_, [&](std::span<const value> some, std::size_t) {
    const auto undelivered = tables_.rows(
      "SELECT payload FROM {jobs}? WHERE id IN (?) AND result IS NULL ORDER BY "
      "id?",
      {by_primary_key(tables_.sql), some, for_update(tables_.sql, false)});
    if (!undelivered)
      return expected<void>{std::unexpect, undelivered.error()};
    expected<void> done;
    for (const auto& job : *undelivered)
      if (const auto request = parse_signal_request(text_at(job, 0));
          request && done)
        done = enders.end_message({.json = request->signal.json,
                                   .message_key = request->signal.message_key});
    return done.and_then([&] {
      return tables_.execute("DELETE FROM {jobs} WHERE id IN (?)", {some});
    });
  });
}

expected<void> erasure::find_set_aside() {
  return scan_aside(tables_, [this](const stored_aside& stored) {
    const auto job = ids_.find(stored.message.job);
    if ((job != ids_.end() && stored.may_belong_to(job->second))
        || (unique_key_ && stored.actor_key == unique_key_))
      set_aside_.push_back(stored.message);
    return true;
  });
}

expected<void> erasure::find_replies() {
  if (!unique_key_)
    return {};
  const auto key = unique_key_.value_or("");
  const auto table = tables_.of.name->name();
  const auto is_of_key = [&](sql::writer& out) {
    out.text("actor_key = ")
      .bind_value(key)
      .text(" AND job_table = ")
      .bind_value(table);
  };
  return scan(
    tables_,
    {.table = "{inbox_replies}",
     .key = "request_key",
     .after = "",
     .columns = "request_key",
     .condition = is_of_key},
    [&](const row& reply) {
      replies_.insert(replies_.end(), {text_at(reply, 0), key, table});
    });
}

expected<void> erasure::find_routed() {
  if (!is_standard_table(*tables_.of.jobs))
    return {};
  return scan(tables_,
              {.table = "{jobs}",
               .key = "id",
               .after = std::int64_t{INT64_MIN},
               .columns = "id, payload, partition_key, status",
               .condition = may_be_routed()},
              [this](const row& request) {
                if (is_routed(request))
                  routed_.push_back(value::copy_of(request.at(0)));
              });
}

/// Spares most rows the way to `is_routed`. No index may serve this condition.
sql::fragment erasure::may_be_routed() const {
  return [this](sql::writer& out) {
    constexpr std::size_t most_patterns = 20;
    out.text("COALESCE(queue, queue) = ").bind_value(signals_queue);
    if (ids_.size() > most_patterns)
      return;
    out.text(" AND (payload LIKE ")
      .bind_value("%" + std::string{failed_name} + "%");
    if (unique_key_) {
      const auto pattern = json_like_pattern(*unique_key_);
      const auto pair = mail_partition(no_sender, *unique_key_);
      out.text(" OR payload LIKE ").bind_value("%" + pattern + "\"%");
      out.text(" OR lower(payload) LIKE ")
        .bind_value("%" + as_escaped(pattern) + "\"%");
      out.text(" OR partition_key LIKE ")
        .bind_value("%" + json_like_pattern(receiver_in(pair)));
    }
    for (const auto& [id, key] : ids_) {
      out.text(" OR replace(replace(payload, ' ', ''), '\"', '') LIKE ")
        .bind_value("%id:" + id + "%");
      out.text(" OR partition_key LIKE ").bind_value(id + ">%");
    }
    out.text(")");
  };
}

/// Mail that a job has sent stays until it is delivered. Delivered mail names
/// an earlier actor of the key by its address, or in a notice.
bool erasure::is_routed(const row& request) const {
  const auto pair = text_at(request, 2);
  const bool is_delivered = !receiver_in(pair).empty()
                            && text_at(request, 3) == "done";
  if (is_delivered && ids_.contains(pair.substr(0, pair.find('>'))))
    return true;
  const auto parsed = parse_signal_request(text_at(request, 1));
  if (!parsed)
    return pair == unique_key_;
  const auto& signal = parsed->signal;
  if (is_delivered && unique_key_ && !signal.key
      && (receiver_in(pair)
            == receiver_in(mail_partition(no_sender, *unique_key_))
          || actor_message{signal.json}.failed_receiver() == unique_key_))
    return true;
  return parsed->queue == tables_.of.queue->group()
         && (signal.key ? signal.key == unique_key_
                        : ids_.contains(id_text(signal.job)));
}

} // namespace inbox::store
