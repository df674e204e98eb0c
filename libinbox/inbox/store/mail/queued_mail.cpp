#include "inbox/store/mail/queued_mail.hpp"

#include <format>

#include "inbox/statements/plan_hints.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/mail/signal_request.hpp"
#include "inbox/store/workflows/steps.hpp"
#include "inbox/values/stable_hash.hpp"
#include "inbox/values/text/numbers.hpp"
#include "inbox/values/trace.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::store {

namespace {

constexpr std::size_t longest_pair_receiver = 200;
constexpr std::string_view mail_key_start = "inbox.to:";
constexpr std::size_t time_digits = 16;

constexpr auto insert_mail_text
  = "INSERT INTO {jobs} (queue, partition_key, unique_key, payload, headers, "
    "run_at, created_at) VALUES ";

/// @param receiver as `receiver_in` returns it.
std::string prefix_of(std::string_view receiver) {
  return std::string{mail_key_start} + stable_hash{}.add_bytes(receiver).hex();
}

/// @param index orders the messages of one time.
std::string new_mail_key(std::string_view partition_key, char mark,
                         time_point time, std::int64_t index = 0) {
  return std::format(
    "{}{}{:0{}}{:07}{:.12}", prefix_of(receiver_in(partition_key)), mark,
    time.time_since_epoch().count(), time_digits, index, new_run_id());
}

} // namespace

std::string mail_partition(std::string_view sender, std::string_view address) {
  return sender.empty() ? to_printable(address, 250)
                        : std::string{sender} + ">"
                            + to_printable(address, longest_pair_receiver);
}

std::string_view receiver_in(std::string_view partition_key) {
  const auto end = partition_key.find_first_not_of("0123456789");
  return end > 0 && end < partition_key.size() && partition_key[end] == '>'
           ? partition_key.substr(end + 1)
           : std::string_view{};
}

std::set<std::string> insert_partitions(const std::string& address) {
  return {address, mail_partition({}, address)};
}

std::string mail_key_prefix(std::string_view address) {
  return prefix_of(to_printable(address, longest_pair_receiver));
}

std::optional<time_point> due_time_in(std::string_view unique_key) {
  const auto mark = unique_key.find(';');
  if (!unique_key.starts_with(mail_key_start) || mark >= unique_key.size())
    return std::nullopt;
  const auto digits = unique_key.substr(mark + 1, time_digits);
  return time_point{duration{leading_number<std::int64_t>(digits).value_or(0)}};
}

bool is_mail_of_pair(const new_row& job) {
  return job.group == signals_queue && job.partition_key
         && !receiver_in(*job.partition_key).empty() && !job.unique_key
         && job.delay == duration::zero() && !job.priority && !job.expires;
}

/// Without a partition key, a delayed message holds back no other.
expected<void> insert_mail(const executor& tables,
                           std::span<const new_row* const> jobs,
                           time_point now) {
  std::vector<value> values;
  for (std::int64_t index = 0; const auto* job : jobs) {
    auto headers = to_json(job->headers);
    if (!headers)
      return std::unexpected(std::move(headers).error());
    const auto partition = job->partition_key.value_or("");
    const auto due = job->run_at.value_or(now);
    values.insert(
      values.end(),
      {signals_queue, job->run_at ? value{} : value{partition},
       new_mail_key(partition, job->run_at ? ';' : ':', due, index++),
       job->payload, value::json(std::move(*headers)), due, now});
  }
  return tables.insert(std::string{insert_mail_text} + "?", 7, values);
}

expected<void> queue_mail(const signal_statements& tables,
                          const job_signal& message, std::string_view address,
                          time_point now) {
  const auto headers = to_json(trace_scope::copy());
  const auto partition = mail_partition(no_sender, address);
  return write_signal_request(tables.queue.group(), message)
    .and_then([&](const std::string& payload) {
      return tables.run(std::string{insert_mail_text} + "(?, ?, ?, ?, ?, ?, ?)",
                        {signals_queue, partition,
                         new_mail_key(partition, ':', now), payload,
                         value::json(headers.value_or("{}")), now, now});
    });
}

run_query mail_by_key(const dialect& sql, std::string columns,
                      std::size_t limit) {
  const std::string key = sql::active_key_column(sql);
  return {.columns = std::move(columns),
          .condition = key + " BETWEEN $0 AND $1 AND " + key
                       + " IS NOT NULL AND finished_at IS NULL AND result IS "
                         "NULL",
          .order = key,
          .limit = limit,
          .width = 2};
}

std::string last_due_key(const std::string& prefix, time_point now) {
  return std::format("{};{:0{}}", prefix, now.time_since_epoch().count() + 1,
                     time_digits);
}

run_query mail_by_partition(const dialect& sql, const table& jobs,
                            std::string columns, std::size_t limit,
                            const std::set<std::string>& partitions) {
  auto query = partition_runs(sql, jobs, std::move(columns), limit,
                              "result IS NULL");
  for (const auto& key : partitions)
    query.values.insert(query.values.end(), {signals_queue, key, INT64_MIN});
  return query;
}

void mail_check::add(const std::string& address) {
  partitions_.merge(insert_partitions(address));
  prefixes_.insert(mail_key_prefix(address));
}

void mail_check::add_pair(std::string partition_key) {
  partitions_.insert(std::move(partition_key));
}

/// ";" follows ":", so one range has the sent mail and the due mail.
std::array<run_query, 2> mail_check::queries(const dialect& sql,
                                             const table& jobs,
                                             time_point now) const {
  auto by_key = mail_by_key(sql, "unique_key", 1);
  for (const auto& prefix : prefixes_)
    by_key.values.insert(by_key.values.end(),
                         {prefix + ":", last_due_key(prefix, now)});
  return {mail_by_partition(sql, jobs, "partition_key", 1, partitions_),
          std::move(by_key)};
}

expected<void> mail_check::begin(const executor& tables, time_point now) {
  const auto [by_partition, by_key] = queries(tables.sql, *tables.of.jobs, now);
  const auto note_partition = [this](const row& job) {
    const auto partition = text_at(job, 0);
    found_.insert({partition, prefix_of(receiver_in(partition))});
  };
  const auto note_key = [this](const row& job) {
    found_.insert(text_at(job, 0).substr(0, prefixes_.begin()->size()));
  };
  if (auto asked = read_runs_later(tables, by_partition, note_partition);
      !asked)
    return asked;
  return read_runs_later(tables, by_key, note_key);
}

bool mail_check::has_mail(const std::string& address) const {
  return !found_.empty()
         && (found_.contains(address)
             || found_.contains(mail_partition({}, address))
             || found_.contains(mail_key_prefix(address)));
}

sql::fragment mail_check::any(const signal_statements& tables,
                              time_point now) const {
  const auto& jobs = tables.queue.description;
  return [&jobs, both = queries(tables.sql(), jobs, now)](sql::writer& out) {
    out.put(any_run(jobs, both[0])).text(" OR ").put(any_run(jobs, both[1]));
  };
}

expected<bool> has_mail_of_no_sender(const executor& tables,
                                     std::string_view unique_key) {
  return select_runs(tables,
                     mail_by_partition(tables.sql, *tables.of.jobs, "id", 1,
                                       {mail_partition(no_sender, unique_key)}))
    .transform([](const std::vector<row>& found) { return !found.empty(); });
}

/// MySQL assigns from left to right, so the status comes last.
expected<void> mark_routed(const executor& tables, std::span<const value> ids,
                           signal_result result, time_point now) {
  return in_chunks(ids, [&](std::span<const value> some, std::size_t) {
    return tables
      .run("UPDATE {jobs}? SET result = ?, finished_at = CASE WHEN status = "
           "'pending' THEN ? ELSE finished_at END, last_error = NULL, status = "
           "CASE WHEN status = 'pending' THEN 'done' ELSE status END "
           "WHERE id IN (?) AND result IS NULL",
           {by_primary_key(tables.sql), to_string(result), now, some})
      .and_then([&some](const execution& done) -> expected<void> {
        if (done.affected == some.size())
          return {};
        return refuse(errc::interrupted, "another attempt has sent the signal");
      });
  });
}

expected<std::string> lock_undelivered(const executor& tables,
                                       const value& id) {
  return tables.first_text(
    "SELECT payload FROM {jobs} WHERE id = ? AND result IS NULL?",
    {id, for_update(tables.sql, false)});
}

expected<void> blank_mail(const executor& tables, const value& id) {
  return tables.execute("UPDATE {jobs} SET payload = '', partition_key = NULL, "
                        "unique_key = NULL WHERE id = ?",
                        {id});
}

} // namespace inbox::store
