#include <algorithm>
#include <format>
#include <iostream>
#include <ranges>
#include <set>

#include <CLI/CLI.hpp>

#include "inbox/actors/service/signal_watch.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/text/lists.hpp"

#include "commands/actor_guard.hpp"
#include "commands/actor_keys.hpp"
#include "commands/rejected_rows.hpp"
#include "duration_option.hpp"
#include "json_text.hpp"
#include "octets.hpp"
#include "progress.hpp"
#include "who.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto cancel_example
  = "A waiting job is finished at once. A running job's handler is asked to\n"
    "stop (a program gets SIGTERM), and then the job is finished. A cancelled\n"
    "job is not retried and does not become a dead letter. The job of a dead\n"
    "process counts as running until its lease expires; release frees it at "
    "once.\n"
    "A workflow gets no successor, and its unread messages are not handled.\n"
    "A cancel removes the state of a durable actor, and redrive undoes that.\n"
    "Filters leave actors alone, except --unique, --state waiting and\n"
    "--state unfinished.\n"
    "Example:\n"
    "  inboxctl list emails --state running\n"
    "  inboxctl cancel emails 17 --wait 1m\n"
    "  inboxctl cancel emails --key customer-7 --dry-run";

struct cancel_options {
  std::string queue;
  std::vector<std::string> ids;
  inbox::duration wait = std::chrono::seconds{30};
  bool dry_run = false;
  bool force = false;
  job_filter filter{.search = {.only_unfinished = true}};
  actor_flags actors{};
};

/// A row and its state as `list` names it, or else "ended", "due" (ready or in
/// work), "unknown" or "untouched" (the command was interrupted first). A dry
/// run with a filter has only "unfinished".
struct row_found {
  inbox::value id;
  std::string state;
  inbox::cancel_report report{};
  bool handles_cancel = false; ///< in a dry run
  bool is_actor = false;
  std::string actor_key{};
};

void add_workflow_facts(row_found& job,
                        const std::vector<inbox::step_summary>& steps) {
  for (const auto& step : steps) {
    job.handles_cancel |= step.kind == inbox::step_kind::cancel;
    if (step.kind != inbox::step_kind::mailbox)
      continue;
    const auto mailbox = json::parse(step.result.value_or("{}"));
    for (const auto& count : mailbox.value("unread", json::object()))
      job.report.unread_messages += count.get<std::uint64_t>();
  }
}

/// Reads the states of the rows and changes nothing.
expected<std::vector<row_found>>
find_rows(inbox::admin& admin, const inbox::subscription& queue,
          const std::vector<inbox::value>& ids) {
  using enum inbox::job_state;
  std::vector<row_found> rows;
  for (const auto& id : ids) {
    auto alone = queue;
    alone.description = queue.description.with_row_alone(id);
    const auto page = admin.list(alone, {.limit = 1});
    if (!page)
      return std::unexpected{page.error()};
    const auto state = page->jobs.empty() ? processed : page->jobs[0].state;
    rows.push_back({id, state == processed ? "unknown"
                        : state == ready && page->hides_work
                          ? "due"
                          : std::string{to_string(state)}});
    if (state == processed)
      continue;
    if (const auto steps = admin.steps(queue, id))
      add_workflow_facts(rows.back(), *steps);
  }
  return rows;
}

std::vector<row_found> as_unfinished(const std::vector<inbox::value>& ids) {
  std::vector<row_found> rows;
  for (const auto& id : ids)
    rows.push_back({id, "unfinished"});
  return rows;
}

expected<std::vector<row_found>>
cancel_rows(inbox::admin& admin, const inbox::subscription& queue,
            const std::vector<inbox::value>& ids, const cancel_options& how,
            const reporter& tell) {
  constexpr const char* names[] = {"ended",     "in-work",     "unknown",
                                   "untouched", "cleaning-up", "requested",
                                   "too-late",  "rejected"};
  std::vector<inbox::cancel_report> reports(ids.size());
  const auto state = how.filter.stored_state();
  std::stop_source stop;
  const inbox::actors::signal_watch signals{
    [&stop](int) { stop.request_stop(); }};
  progress bar{tell, "jobs cancelled", ids.size()};
  return admin
    .cancel(queue, ids,
            {how.wait, who_asks(), stop.get_token(),
             [&bar](std::uint64_t done) { bar.at(done); }, how.force,
             [&reports](const auto& job) { reports[job.index] = job; },
             how.ids.empty(), state && state != inbox::job_state::in_work})
    .transform([&](const std::vector<inbox::cancel_state>& states) {
      std::vector<row_found> rows;
      for (std::size_t at = 0; at < ids.size(); ++at)
        rows.push_back(
          {ids[at], names[static_cast<std::size_t>(states[at])], reports[at]});
      return rows;
    });
}

/// Asks before it cancels an actor that has not ended.
expected<std::vector<row_found>>
cancel_selected(inbox::admin& admin, const inbox::subscription& queue,
                const std::vector<inbox::value>& ids, const cancel_options& how,
                const reporter& tell) {
  const auto actors = admin.find_actors(queue, ids);
  if (!actors)
    return std::unexpected{actors.error()};
  if (!how.dry_run && !actors->empty())
    if (auto agreed = confirm(
          std::format("Remove the state of {}?",
                      named_actors_text(admin, queue, *actors)),
          how.actors, tell);
        !agreed)
      return std::unexpected{std::move(agreed.error())};
  auto rows = !how.dry_run      ? cancel_rows(admin, queue, ids, how, tell)
              : how.ids.empty() ? as_unfinished(ids)
                                : find_rows(admin, queue, ids);
  std::set<std::string> actor_ids;
  for (const auto& id : *actors)
    actor_ids.insert(id_text(id));
  if (!rows)
    return rows;
  auto described = read_actors(admin, queue, *actors);
  for (auto& row : *rows) {
    row.is_actor = actor_ids.contains(id_text(row.id));
    if (row.is_actor)
      row.actor_key = described[id_text(row.id)].key;
  }
  return rows;
}

expected<std::vector<row_found>>
cancel(const cancel_options& how, const workspace& work, const reporter& tell) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  const auto& queue = work.queues.front().queue;
  auto ids = how.ids.empty()
               ? find_removable({work, queue, tell}, how.filter, how.actors)
               : admin->parse_ids(queue, ids_given(how.ids))
                   .transform_error(explaining(queue));
  return ids.and_then([&](const std::vector<inbox::value>& selected) {
    if (!how.ids.empty())
      warn_of_keys_as_ids(work, *admin, selected);
    return cancel_selected(*admin, queue, selected, how, tell)
      .transform_error(explaining(queue));
  });
}

/// Empty unless the command removes actors.
std::string removal_note(const cancel_options& how,
                         const std::vector<row_found>& rows) {
  std::vector<std::string> ids;
  for (const auto& row : rows)
    if (row.is_actor
        && (how.dry_run ? row.state != "unknown" : row.state == "ended"))
      ids.push_back(id_text(row.id));
  if (ids.empty())
    return {};
  return std::format(
    "this {} the state of {}: the next message starts an empty one. Until "
    "then, and until the job is pruned, this undoes it: inboxctl redrive -- {} "
    "{}\n",
    how.dry_run ? "would remove" : "has removed", actors_text(ids.size()),
    inbox::detail::shell_word(how.queue),
    ids | std::views::join_with(' ') | std::ranges::to<std::string>());
}

void print_json(const cancel_options& how, const std::vector<row_found>& rows) {
  auto all = json::array();
  for (const auto& r : rows) {
    all.push_back({{"id", id_json(r.id)}, {"state", r.state}});
    if (r.report.unread_messages > 0)
      all.back()["unread_messages"] = r.report.unread_messages;
    if (r.report.has_completed)
      all.back()["completed"] = true;
    if (r.report.why)
      all.back()["error"] = r.report.why->message();
    if (r.is_actor)
      all.back().update({{"actor", true}, {"actor_key", r.actor_key}});
  }
  std::cout << document(
    {{"queue", how.queue}, {"dry_run", how.dry_run}, {"rows", std::move(all)}});
}

void print_text(const cancel_options& how, const std::vector<row_found>& rows) {
  // A filter may match many jobs, so only unusual ones get a line each.
  const bool sums_up = how.ids.empty();
  std::size_t total = 0;
  for (const auto& r : rows) {
    const auto id = id_text(r.id)
                    + (r.is_actor
                         ? " (the actor \"" + printable(r.actor_key) + "\")"
                         : "");
    if (r.report.has_completed)
      std::cout << id << " ended by itself before it could be cancelled\n";
    else if (sums_up && (how.dry_run || r.state == "ended"))
      ++total;
    else if (r.handles_cancel && !how.force)
      std::cout << id << " would be asked to clean up\n";
    else if (r.state == "ended")
      std::cout << "cancelled " << id << '\n';
    else if (r.state == "cleaning-up")
      std::cout
        << id
        << " is cleaning up, and then ends as cancelled; --force ends it now\n";
    else if (how.dry_run && r.state == "in-work")
      std::cout << id
                << " is running: its handler would be asked to stop, or would "
                   "not start\n";
    else if (r.state == "due")
      std::cout << id
                << " would be finished, and its handler asked to stop if it is "
                   "running\n";
    else if (how.dry_run && r.state != "unknown")
      std::cout << id << " would be finished at once\n";
    if (const auto unread = r.report.unread_messages; unread > 0)
      std::cout << std::format("{} has {} unread message{}; a cancelled job "
                               "has no successor to handle {}\n",
                               id, unread, unread == 1 ? "" : "s",
                               unread == 1 ? "it" : "them");
  }
  if (sums_up)
    std::cout << std::format("{} {} job{} of {}\n",
                             how.dry_run ? "would cancel" : "cancelled", total,
                             total == 1 ? "" : "s", how.queue);
  std::cout << removal_note(how, rows);
}

/// Tells of the rows that are in this state. @returns whether there are any.
bool complain(const std::vector<row_found>& rows, const std::string& state,
              const std::string& what, const reporter& tell) {
  std::vector<std::string> ids;
  for (const auto& r : rows)
    if (r.state == state)
      ids.push_back(id_text(r.id));
  if (!ids.empty())
    tell.complain(std::format("{}: {}", what, inbox::comma_list(ids)));
  return !ids.empty();
}

expected<exit_code> run(const cancel_options& how, const surroundings& with) {
  if (how.ids.empty() && how.filter.state.empty()
      && !how.filter.has_conditions())
    return inbox::refuse(inbox::errc::invalid_setting,
                         "an ID is required, or one of --state, --error, "
                         "--key, --unique, --since and --until");
  if (auto ends = check_period_ends(how.filter.search, period_flags); !ends)
    return std::unexpected{std::move(ends.error())};
  const auto rows
    = open_workspace(with, {how.queue}).and_then([&](const workspace& work) {
        return cancel(how, work, with.tell);
      });
  if (!rows)
    return std::unexpected{rows.error()};
  with.options.json ? print_json(how, *rows) : print_text(how, *rows);
  if (const auto gone = std::ranges::count(*rows, "unknown", &row_found::state);
      gone > 0 && how.ids.empty())
    with.tell.say(
      std::format("skipped {} that started or ended after the search", gone));
  bool is_good = how.ids.empty()
                 || !complain(*rows, "unknown",
                              how.queue + " has no such unfinished job",
                              with.tell);
  if (!how.dry_run
      && complain(*rows, "in-work", "still running, although asked to stop",
                  with.tell)) {
    with.tell.complain("the request ends with this command, so these jobs may "
                       "run again; repeat it with a longer --wait");
    is_good = false;
  }
  is_good &= !complain(*rows, "too-late",
                       "finished or died without completing a clean-up",
                       with.tell);
  if (complain(*rows, "requested", "not known to have received the cancel",
               with.tell)) {
    with.tell.complain(
      "the cancel stays recorded, but a workflow that does not wait again "
      "finishes as usual; --force ends it without a clean-up");
    is_good = false;
  }
  std::vector<inbox::rejected_row> rejected;
  for (const auto& row : *rows)
    if (row.report.why)
      rejected.push_back({.id = row.id, .why = *row.report.why});
  report_rejected(rejected, with.tell);
  is_good &= rejected.empty();
  const auto left = std::ranges::count(*rows, "untouched", &row_found::state);
  if (left > 0)
    with.tell.complain(std::format(
      "interrupted; {} of the {} jobs are unchanged", left, rows->size()));
  return is_good && left == 0 ? exit_code::success : exit_code::failed;
}

} // namespace

void add_cancel(CLI::App& to, action& chosen) {
  auto how = std::make_shared<cancel_options>();
  auto* command = to.add_subcommand("cancel",
                                    "Cancel jobs, including running ones");
  command->add_option("QUEUE", how->queue, "The queue")->required();
  auto* ids = command->add_option("ID", how->ids, "Job ids");
  add_state(*command, how->filter)->excludes(ids);
  add_conditions(*command, how->filter);
  add_duration(*command, "--wait", how->wait, "How long to wait for handlers")
    ->default_str(inbox::to_string(how->wait));
  command->add_flag("--force", how->force, "Do not let a workflow clean up");
  add_with_actors(*command, how->actors);
  add_yes(*command, how->actors);
  command->add_flag(
    "--dry-run", how->dry_run,
    "Show the jobs' states or count the matches, and change nothing");
  command->footer(cancel_example);
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) { return run(*how, with); };
  });
}

} // namespace inboxctl
