#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/values/utf8.hpp"

#include "commands/actor_keys.hpp"
#include "commands/actor_text.hpp"
#include "commands/job_filter.hpp"
#include "commands/job_status.hpp"
#include "commands/mail_list.hpp"
#include "json_text.hpp"
#include "text_table.hpp"
#include "whole_number.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::job_summary;

namespace {

constexpr auto list_example
  = "Dead letters are listed with --state dead, or by error, key or time.\n"
    "Those filters list ended jobs last, and newest first.\n"
    "The column attempts shows how often a job was started. With --json that\n"
    "is attempts_made, and attempt is the value that the table stores.\n"
    "The column payload shows the start of the payload; inboxctl show prints\n"
    "all of it.\n"
    "A delayed job that waits for a signal, a sleep or children is shown as\n"
    "waiting. --state done includes discarded jobs, which were cancelled,\n"
    "have expired or were dropped.\n"
    "Example:\n"
    "  inboxctl list emails --state delayed --limit 10\n"
    "  inboxctl list emails --error timeout --since 2h";

/// Characters of a payload that are shown.
constexpr std::size_t text_preview_length = 40;
constexpr std::size_t json_preview_length = 120;

struct list_options {
  std::string queue;
  job_filter filter;
  std::uint32_t limit = 50;
};

/// A list without a state leaves dead letters out, which would hide them.
void mention_dead_letters(inbox::admin& admin, const inbox::subscription& queue,
                          const reporter& output) {
  const auto dead = admin.list(queue, {.state = inbox::job_state::dead,
                                       .limit = 1,
                                       .order = inbox::job_order::claim});
  if (dead && !dead->jobs.empty())
    output.log({inbox::log_level::info,
                "dead letters are not listed; add --state dead to see them",
                {}});
}

/// An actor has no error once the failed message is set aside.
void mention_failed_mail(inbox::admin& admin, const inbox::subscription& queue,
                         const std::string& error, const reporter& output) {
  const auto mail = admin.mail(queue, {}, {.limit = 1, .error = error});
  if (mail && !mail->messages.empty())
    output.log({.level = inbox::log_level::info,
                .text = "messages were set aside with this error; "
                        + mail_command(*mail)
                        + " lists them with the same --error",
                .fields = {}});
}

/// One value per job, or none. A user who may list jobs need not be allowed to
/// read their payloads, so a failure is only logged.
std::vector<inbox::value> read_payloads(inbox::admin& admin,
                                        const inbox::subscription& queue,
                                        const std::vector<job_summary>& jobs,
                                        const reporter& output) {
  if (jobs.empty() || queue.description.is_row_mode())
    return {};
  auto payloads = admin.payload_previews(queue, jobs);
  if (!payloads)
    output.log({inbox::log_level::warning,
                "the payloads cannot be read",
                {{"error", payloads.error().message()}}});
  return std::move(payloads).value_or(std::vector<inbox::value>{});
}

/// The start of a payload: text as it is, and other bytes in hexadecimal.
/// @param length in characters.
std::string payload_start(const inbox::value_view& payload,
                          std::size_t length) {
  const auto bytes = payload.as_octets();
  if (!bytes)
    return inbox::id_text(payload);
  std::size_t end = 0;
  for (std::size_t count = 0; count < length && end < bytes->size(); ++count) {
    const auto next = inbox::utf8_length(bytes->substr(end));
    // The database cuts a binary column at any byte, also within a character.
    if (next == 0 && end + 3 >= inbox::job_preview::payload_length)
      break;
    if (next == 0)
      return "0x"
             + inbox::id_text(
               inbox::value_view::bytes(bytes->substr(0, length / 2)))
             + (bytes->size() > length / 2 ? "..." : "");
    end += next;
  }
  return std::string{bytes->substr(0, end)}
         + (end < bytes->size() ? "..." : "");
}

inbox::workflow_status status_in(const inbox::workflow_statuses& all,
                                 const job_summary& job) {
  const auto found = all.find(id_text(job.id));
  return found == all.end() ? inbox::workflow_status{} : found->second;
}

json to_json(const job_summary& r, bool has_errors,
             const inbox::workflow_status& status) {
  json row{{"id", cell_json(r.id)},
           {"group", cell_json(r.group)},
           {"state", to_string(r.state)},
           {"attempt", cell_json(r.attempt)},
           {"retry_after", cell_json(r.retry_after)},
           {"locked_until", cell_json(r.locked_until)},
           {"processed_at", cell_json(r.processed_at)},
           {"attempts_made", cell_json(r.attempts_made)}};
  if (has_errors)
    row["last_error"] = cell_json(r.last_error);
  if (r.is_discarded)
    row["discarded"] = true;
  if (status.wait)
    row["waiting_for"] = to_string(*status.wait);
  return row;
}

void print_json(const list_options& how, const std::vector<job_summary>& rows,
                bool has_errors, const std::vector<inbox::value>& payloads,
                const inbox::workflow_statuses& statuses,
                const actors_by_id& actors) {
  auto all = json::array();
  for (const auto& r : rows) {
    all.push_back(to_json(r, has_errors, status_in(statuses, r)));
    if (const auto actor = actors.find(id_text(r.id)); actor != actors.end())
      all.back()["actor"] = actor_json(actor->second);
  }
  for (std::size_t at = 0; at < payloads.size(); ++at)
    all[at]["payload_preview"] = payloads[at].is_null()
                                   ? json{}
                                   : json(payload_start(payloads[at],
                                                        json_preview_length));
  std::cout << document({{"queue", how.queue}, {"rows", all}});
}

/// Replaces the columns that say nothing about an actor.
void show_as_actors(const actors_by_id& actors,
                    std::vector<std::vector<std::string>>& lines) {
  constexpr std::ptrdiff_t first = 3;
  const auto replace = [](auto& line, std::array<std::string, 4> cells) {
    std::ranges::move(cells, line.begin() + first);
  };
  const auto time = [](auto at) { return at ? cell(inbox::value{*at}) : "-"; };
  replace(lines.front(), {"actor", "unread", "unread since", "due"});
  for (auto line = lines.begin() + 1; line != lines.end(); ++line) {
    const auto found = actors.find(line->front());
    if (found == actors.end()) {
      replace(*line, {"-", "-", "-", line->at(first + 1)});
      continue;
    }
    const auto& actor = found->second;
    replace(*line, {actor.key, std::to_string(actor.unread),
                    time(actor.unread_since), time(actor.due)});
    line->at(first - 1) = to_string(actor.status);
  }
}

void print_text(const list_options& how, const std::vector<job_summary>& rows,
                bool has_errors, const std::vector<inbox::value>& payloads,
                const inbox::workflow_statuses& statuses,
                const actors_by_id& actors) {
  std::vector<std::vector<std::string>> lines{
    {"id", "queue", "state", "attempts", "due", "leased until", "finished"}};
  if (!rows.empty() && has_errors)
    lines.front().push_back("last error");
  for (const auto& r : rows) {
    const auto status = status_in(statuses, r);
    // A wait without a deadline is stored as a delay of ten years.
    const bool is_never_due = (status.wait && !status.wait->until)
                              || status.is_cancelled;
    lines.push_back({cell(r.id), cell(r.group), state_name(r, status),
                     cell(r.attempts_made),
                     is_never_due ? "-" : cell(r.retry_after),
                     cell(r.locked_until), cell(r.processed_at)});
    if (has_errors)
      lines.back().push_back(cell(r.last_error));
  }
  if (!payloads.empty())
    lines.front().push_back("payload");
  for (std::size_t at = 0; at < payloads.size(); ++at)
    lines[at + 1].push_back(
      payloads[at].is_null()
        ? "-"
        : payload_start(payloads[at], text_preview_length));
  if (!actors.empty())
    show_as_actors(actors, lines);
  std::cout << aligned(lines);
  if (rows.size() == how.limit)
    std::cout << "There may be more: raise --limit, or add a filter.\n";
}

expected<std::vector<job_summary>>
list_by_state(inbox::admin& admin, const inbox::subscription& queue,
              const list_options& options) {
  auto page = admin.list(queue, {.state = options.filter.stored_state(),
                                 .limit = options.limit,
                                 .order = inbox::job_order::claim});
  if (page)
    return std::move(page->jobs);
  const auto& why = page.error();
  return std::unexpected{
    why.code() == inbox::errc::declaration ? why : explain(why, queue)};
}

expected<exit_code> list(const list_options& how, const surroundings& with) {
  const auto work = open_workspace(with, {how.queue});
  auto admin = work.and_then(open_admin);
  if (!admin)
    return std::unexpected{admin.error()};
  const auto& queue = work->queues.front().queue;
  const job_finder finder{*work, queue, with.tell};
  auto jobs = how.filter.needs_search() ? finder.first(how.filter, how.limit)
                                        : list_by_state(*admin, queue, how);
  if (!jobs)
    return std::unexpected{jobs.error()};
  const bool has_errors = queue.description.has(inbox::column_role::last_error);
  const auto statuses = statuses_of(*work, *jobs);
  if (how.filter.state == "delayed") // Idle actors come last.
    std::erase_if(*jobs, [&statuses](const job_summary& job) {
      const auto status = status_in(statuses, job);
      return status.is_actor && status.wait;
    });
  const auto payloads = read_payloads(*admin, queue, *jobs, with.tell);
  std::vector<inbox::value> ids(jobs->size());
  std::ranges::transform(*jobs, ids.begin(), &job_summary::id);
  const auto actors = read_actors(*admin, queue, ids);
  with.options.json
    ? print_json(how, *jobs, has_errors, payloads, statuses, actors)
    : print_text(how, *jobs, has_errors, payloads, statuses, actors);
  if (how.filter.state.empty() && !how.filter.has_conditions()
      && !with.options.json)
    mention_dead_letters(*admin, queue, with.tell);
  if (!how.filter.search.error.empty() && !with.options.json)
    mention_failed_mail(*admin, queue, how.filter.search.error, with.tell);
  return exit_code::success;
}

} // namespace

void add_list(CLI::App& to, action& chosen) {
  auto how = std::make_shared<list_options>();
  auto* command = to.add_subcommand("list",
                                    "List a queue's jobs in claim order");
  command->add_option("QUEUE", how->queue, "The queue")->required();
  add_state(*command, how->filter);
  add_conditions(*command, how->filter);
  command->add_option("--limit", how->limit, "Maximum number of jobs")
    ->capture_default_str()
    ->type_name("N")
    ->transform(whole_number());
  command->footer(list_example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return list(*how, with); };
  });
}

} // namespace inboxctl
