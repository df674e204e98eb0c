// The doctor's checks of why a queue or an outbox with a sound table stalls.
// A check that cannot read what it needs reports nothing.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/admin/detail/actor_checks.hpp"
#include "inbox/admin/doctor/control_check.hpp"
#include "inbox/admin/doctor/diagnosis.hpp"
#include "inbox/admin/doctor/grant_checks.hpp"
#include "inbox/admin/doctor/mail_checks.hpp"
#include "inbox/admin/doctor/old_snapshot.hpp"
#include "inbox/admin/doctor/recent_expiry.hpp"
#include "inbox/admin/doctor/table_risks.hpp"
#include "inbox/admin/doctor/trouble_checks.hpp"
#include "inbox/admin/workflows/stuck_waits.hpp"
#include "inbox/checks/idle_workers.hpp"
#include "inbox/checks/status_column.hpp"
#include "inbox/store/dead_letters.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/lock_waits.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox {

namespace {

using detail::admin_call;

constexpr auto long_wait = std::chrono::seconds{admin_query::late_seconds};
constexpr auto long_work = std::chrono::minutes{10};
constexpr std::size_t most_shown = 5;

/// Not `cancel`: no table tells a row that hangs from one that waits behind it.
constexpr auto end_hanging
  = "if handlers are stuck, give the queue a timeout and restart its service";

void advise(findings& into, std::string check, std::string text,
            std::string fix = {}) {
  into.push_back({.check = std::move(check),
                  .how = finding::level::advice,
                  .text = std::move(text),
                  .fix = std::move(fix)});
}

/// Quotes and joins the first few names; `more` stands for the others.
std::string name_list(const std::vector<std::string>& names, const char* more) {
  std::string text;
  for (std::size_t at = 0; at < names.size() && at <= most_shown; ++at)
    text.append(at == 0 ? "" : ", ")
      .append(at < most_shown ? '"' + escape_controls(names[at]) + '"' : more);
  return text;
}

/// A command for pasting. A queue name that looks like an option goes last,
/// after "--".
std::string command_for(const std::string& command, const std::string& queue,
                        const std::string& options = {}) {
  const auto name = detail::shell_word(queue);
  return "inboxctl " + command
         + (queue.starts_with('-') ? options + " -- " + name
                                   : " " + name + options);
}

std::string move_advice(const std::string& queue, const std::string& group) {
  // The shell would cut the name there, and another group would be moved.
  if (group.find('\0') != std::string::npos)
    return "the group's name contains a NUL byte; change it with SQL";
  return command_for("move", queue,
                     (group.starts_with('-') ? " --group=" : " --group ")
                       + detail::shell_quote(group) + " --to QUEUE")
         + " # moves them to another queue";
}

duration time_since_due(const job_summary& job) {
  const auto due = job.retry_after.view().as_time();
  return due ? host_now() - std::max(*due, time_point{}) : duration{};
}

/// The ids of the first jobs in that state that were due long enough ago.
std::string ids_of_oldest(const job_page& first, job_state state,
                          duration age) {
  std::string ids;
  std::size_t count = 0;
  for (const auto& job : first.jobs)
    if (job.state == state && time_since_due(job) >= age
        && count++ <= most_shown)
      ids.append(ids.empty() ? "" : ", ")
        .append(count <= most_shown ? escape_controls(id_text(job.id)) : "...");
  return count == 0 ? "" : (count == 1 ? " (job " : " (jobs ") + ids + ")";
}

duration longest_since_due(const job_page& first, job_state state) {
  duration longest{};
  for (const auto& job : first.jobs)
    if (job.state == state)
      longest = std::max(longest, time_since_due(job));
  return longest;
}

/// Finds jobs that are still running long after they were due.
void find_hanging(const job_page& first, findings& into) {
  const auto longest = longest_since_due(first, job_state::in_work);
  if (longest >= long_work)
    advise(into, "in work",
           "a job that was due " + in_words(longest) + " ago is still running"
             + ids_of_oldest(first, job_state::in_work, long_work)
             + ": its handler is slow or stuck, or it waits behind such a job",
           end_hanging);
}

/// The counts of the first jobs, which are lower bounds.
queue_backlog backlog_in(const job_page& first) {
  queue_backlog backlog;
  for (const auto& job : first.jobs) {
    backlog.ready += job.state == job_state::ready ? 1 : 0;
    backlog.running += job.state == job_state::in_work ? 1 : 0;
  }
  return backlog;
}

/// Finds a job that has been ready for long, and the reason.
void find_waiting(admin& api, const subscription& queue, const job_page& first,
                  findings& into) {
  const auto waited = longest_since_due(first, job_state::ready);
  if (waited < long_wait)
    return find_hanging(first, into);
  const auto backlog = backlog_in(first);
  const auto wait = api.explain_wait(queue, backlog).value_or(wait_report{});
  auto text = "a job has been ready for " + in_words(waited);
  if (const auto ids = ids_of_oldest(first, job_state::in_work, long_wait);
      !ids.empty())
    text += ", behind running work" + ids;
  if (!wait.cause.empty())
    advise(into, "waiting", text + ": " + wait.cause,
           wait.reason == wait_reason::blocked
             ? "more workers would not help; let that job finish, or cancel it"
             : "more workers would not help; raise the limit if it is too low");
  else if (first.hides_work)
    advise(into, "waiting",
           "a job has been ready or running for " + in_words(waited)
             + ids_of_oldest(first, job_state::ready, long_wait),
           "check the service's log and metrics");
  else if (backlog.running > 0 || wait.running > 0)
    advise(into, "waiting",
           text + ": there are too few workers, or handlers are stuck",
           std::string{"raise workers, or add a process; "} + end_hanging);
  else
    advise(into, "waiting", text + ", and no job is running",
           wait.reason == wait_reason::workers
             ? "a process serves this queue; check its log and its workers"
             : "check that a service is running for this queue");
}

/// A hanging message explains why jobs wait, and more workers are no cure.
void find_troubled_actors(admin& api, const subscription& queue,
                          findings& into) {
  const auto actors = api.actor_stats(queue).value_or(std::nullopt);
  if (!actors)
    return;
  if (!actors->hanging.empty())
    std::erase_if(into, [](const finding& found) {
      return found.check == "waiting" || found.check == "in work";
    });
  std::ranges::move(detail::check_actors(queue.name, *actors),
                    std::back_inserter(into));
}

/// A described table may have no index of its finished jobs, so it is only read
/// if the queue has a deadline.
void find_expired(admin& api, const subscription& queue, findings& into) {
  if (!is_standard_table(queue.description) && !queue.settings.expires_after)
    return;
  if (read_recent_expiry(api, queue) > host_now() - expiry_report_period)
    advise(into, "expired",
           "jobs have expired within the last hour, before they could start",
           "add workers, raise a limit, or give the jobs a later expiry");
}

/// Whether the examined queue or one of `others` reads that group of its table,
/// or keeps dead letters there.
bool is_known_group(const admin_call& call,
                    const std::vector<subscription>& others,
                    const std::string& group) {
  const auto uses_it = [&](const subscription& queue) {
    return queue.description.name() == call.queue.description.name()
           && (queue.group() == group || queue.dead_letter_group() == group);
  };
  return uses_it(call.queue) || std::ranges::any_of(others, uses_it);
}

/// Finds jobs that wait for ever, for example in a misspelt group.
void find_unknown_groups(const admin_call& call, findings& into) {
  auto cursor = call.queue;
  const admin_call scan{.link = call.link,
                        .sql = call.sql,
                        .queue = cursor,
                        .database = call.database,
                        .settings = call.settings};
  std::vector<std::string> unknown;
  for (cursor.settings.group = ""; unknown.size() <= most_shown;) {
    const auto next = scan.read({.what = admin_query::kind::next_group});
    if (!next || (*next)->size() == 0)
      break;
    cursor.settings.group = (*next)->at(0, 0).as_octets().value_or("");
    if (cursor.group().empty())
      break;
    if (!is_known_group(call, call.settings.queues, cursor.group()))
      unknown.push_back(cursor.group());
  }
  if (!unknown.empty())
    advise(into, "groups",
           cursor.description.name().qualified()
             + " has jobs that no configured queue reads, in "
             + name_list(unknown, "and more"),
           move_advice(cursor.name, unknown.front()));
}

/// Finds records that wait for ever, for example under a misspelt name.
void find_unknown_names(const admin_call& call, findings& into) {
  const auto rows = call.read({.what = admin_query::kind::count_record_names});
  std::uint64_t count = 0;
  std::vector<std::string> unknown;
  for (std::size_t at = 0; rows && at < (*rows)->size(); ++at) {
    const std::string name{(*rows)->at(at, 0).as_octets().value_or("")};
    if (!is_known_group(call, call.settings.outboxes, name)) {
      count += to_count((*rows)->at(at, 1));
      unknown.push_back(name);
    }
  }
  if (count > 0)
    advise(into, "names",
           std::to_string(count) + (count == 1 ? " record in " : " records in ")
             + call.queue.description.name().qualified()
             + (count == 1 ? " has a name" : " have names")
             + " that no [outbox.NAME] sends: " + name_list(unknown, "..."));
}

/// It needs a connection of its own, because a read-only server ends that.
bool keeps_writers_out(const admin_call& call) {
  if (!call.tables().traits().has_row_locks())
    return false;
  const auto own = (*call.database.to)->connect();
  return own && own->open()
         && !store::wait_for_table({*own, call.sql, call.queue}, 2s);
}

/// Detects a table that is locked against readers or writers. Other checks
/// would wait for their time-outs then, and give wrong advice.
std::optional<finding> find_table_lock(const admin_call& call,
                                       const doctor_options& options) {
  if (options.table_findings && !options.table_findings->empty())
    return std::nullopt;
  const auto probe = options.lock_probe ? options.lock_probe->connect()
                                        : nullptr;
  if (probe && !probe->open())
    return std::nullopt;
  const auto& name = call.queue.description.name();
  const auto read = store::probe_table(
    {probe ? *probe : call.link, call.sql, name});
  // Behind a pooler it is the statement's time-out that ends the wait.
  const bool is_locked = read ? keeps_writers_out(call)
                              : read.error().code() == errc::busy
                                  || read.error().code() == errc::timed_out;
  if (!is_locked)
    return std::nullopt;
  return finding{
    .check = "locked",
    .how = finding::level::fault,
    .text
    = "another connection keeps " + name.qualified()
      + " locked, as a migration does; no job is claimed or settled meanwhile",
    .fix = "let that connection finish, or close it; then check again"};
}

expected<findings> diagnose_table(const admin_call& call, findings* shared) {
  if (shared && !shared->empty()) {
    auto found = *shared;
    std::ranges::move(find_unclaimable_jobs(call.link, call.sql, call.queue),
                      std::back_inserter(found));
    return found;
  }
  return run_diagnosis(**call.database.to, call.queue)
    .transform([&](findings found) {
      check_vacuum(call, found);
      check_primary_key(call, found);
      if (shared) // without what is about this queue's jobs
        std::ranges::copy_if(
          found, std::back_inserter(*shared),
          [](const finding& f) { return f.check != "status"; });
      return found;
    });
}

expected<void> add_diagnosis(const admin_call& call,
                             const doctor_options& options, findings& into) {
  return diagnose_table(call, options.table_findings)
    .transform([&](findings found) {
      std::ranges::move(found, std::back_inserter(into));
      if (auto note = find_idle_workers(call.queue, call.database))
        advise(into, "sessions", std::move(*note));
    });
}

void advise_column(const table& records, column_role role, const char* purpose,
                   findings& into) {
  const std::string name{to_string(role)};
  if (!records.has(role))
    advise(into, name, "without " + name + " you cannot see " + purpose,
           "add such a column, and give it that role in the description");
}

/// Finds none if the table has no column for errors.
void find_failed_records(admin& reader, const subscription& outbox,
                         findings& into) {
  const auto failed = reader.count_failed_records(outbox).value_or(0);
  if (failed == 0)
    return;
  advise(into, "failed",
         std::to_string(failed) + (failed == 1 ? " record" : " records")
           + " could not be sent, and may hold back later ones",
         command_for("outbox list", outbox.name) + " # shows why");
}

/// A record that is not due has failed, or waits for its handler. One that is
/// due may be so since 1970, so its age counts too.
void find_unsent_records(admin& reader, const subscription& outbox,
                         findings& into) {
  const auto counts = reader.record_stats(outbox).value_or(record_counts{});
  auto waited = std::chrono::floor<duration>(
    std::chrono::duration<double>{counts.oldest_seconds.value_or(0)});
  if (waited < long_wait)
    return;
  const auto first = reader.list(
    outbox, {.limit = look_statements::first, .order = job_order::preview});
  const auto lacks_due_time = [](const job_summary& record) {
    return record.state == job_state::ready && record.retry_after.is_null();
  };
  if (first && std::ranges::none_of(first->jobs, lacks_due_time))
    waited = std::min(waited, longest_since_due(*first, job_state::ready));
  if (waited < long_wait)
    return;
  const auto text = "a record has been ready for " + in_words(waited);
  if (first && backlog_in(*first).running > 0)
    advise(into, "waiting", text + ": the relay is too slow, or is stuck",
           "check the relay's log and its destination");
  else
    advise(into, "waiting", text + ", and none is being sent",
           command_for("relay", outbox.name) + " # if no relay is running");
}

} // namespace

expected<findings> admin::doctor(const subscription& queue,
                                 const doctor_options& options) {
  return run(queue, [&](const admin_call& call) -> expected<findings> {
    if (auto lock = find_table_lock(call, options))
      return findings{std::move(*lock)};
    if (const auto current = check_standard_version(call.link, **pool_.to,
                                                    queue.description);
        !current)
      return findings{{.check = "version",
                       .how = finding::level::fault,
                       .text = current.error().message()}};
    findings all;
    if (auto unreadable = check_control_table(call.link, call.sql, queue))
      all.push_back(std::move(*unreadable));
    admin same{pool_, call.link}; // never replaces the connection of `call`
    const auto first = same
                         .list(queue, {.limit = look_statements::first,
                                       .order = job_order::preview})
                         .value_or(job_page{});
    if (const auto since = same.paused_since(queue); since && *since)
      advise(all, "paused",
             "no jobs are claimed; paused at " + escape_controls(**since),
             command_for("resume", queue.name));
    else
      find_waiting(same, queue, first, all);
    check_job_needs(call.tables(), first, all);
    if (queue.description.has(column_role::group)
        && !is_standard_table(queue.description))
      find_unknown_groups(call, all);
    find_expired(same, queue, all);
    find_stuck_waits(call, all);
    find_troubled_actors(same, queue, all);
    check_mail(call.tables(), all);
    check_troubled_jobs(call.tables(), all);
    adopt::find_table_risks(call.link, **pool_.to, queue, all);
    return add_diagnosis(call, options, all).transform([&] {
      if (const auto others = others_among_dead(queue, settings_.queues))
        advise(all, "shared",
               "its dead letters are mixed with " + *others
                 + ", and redrive and prune cannot tell them apart",
               "unless that is intended, give it a separate dead_letter");
      return all;
    });
  });
}

expected<findings> admin::doctor_outbox(const subscription& outbox,
                                        const doctor_options& options) {
  return run(outbox, [&](const admin_call& call) -> expected<findings> {
    if (auto lock = find_table_lock(call, options))
      return findings{std::move(*lock)};
    findings all;
    // Only a relay serves records as a queue, so their form may be unsupported.
    const auto built = call.sql.build(outbox);
    if (built || built.error().code() != errc::unsupported_form)
      if (auto added = add_diagnosis(call, options, all); !added)
        return std::unexpected(added.error());
    const auto& records = outbox.description;
    advise_column(records, column_role::last_error, "why a record waits", all);
    advise_column(records, column_role::created_at, "how old a record is", all);
    admin same{pool_, call.link};
    find_failed_records(same, outbox, all);
    find_unsent_records(same, outbox, all);
    find_unknown_names(call, all);
    return all;
  });
}

} // namespace inbox
