#include "commands/show.hpp"

#include <algorithm>
#include <iostream>
#include <sstream>

#include <CLI/CLI.hpp>

#include "actor_keys.hpp"
#include "actor_text.hpp"
#include "job_status.hpp"
#include "json_text.hpp"
#include "mail_list.hpp"
#include "octets.hpp"
#include "step_list.hpp"
#include "text_table.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::column_role;
using inbox::expected;

namespace {

constexpr auto show_example
  = "Also finds dead letters. The history and the payload are printed last,\n"
    "and then the steps, waits, children and mail of a workflow.\n"
    "For a durable actor, see inboxctl actor show.\n"
    "Example:\n"
    "  inboxctl show emails 17\n"
    "  inboxctl show orders order-17 --by-key";

constexpr std::uint32_t shown_messages = 10;

struct found_job {
  inbox::row columns;
  bool is_dead = false;
  std::vector<inbox::step_summary> steps{};
  inbox::workflow_status status{};
  inbox::mail_page mail{};
  std::optional<inbox::actor_details> actor{};
};

/// Nothing for a job, and for an actor whose key has gone to another.
std::optional<inbox::actor_details>
read_details(inbox::admin& admin, const inbox::subscription& queue,
             const inbox::value& id) {
  for (const auto& [job, found] : read_actors(admin, queue, {&id, 1}))
    if (auto actor = admin.show_actor(queue, found.key, {.limit = 1});
        actor && actor->id == found.id)
      return std::move(*actor);
  return std::nullopt;
}

expected<found_job> read_row(row_shown which, const workspace& work) {
  using enum inbox::job_location;
  const auto& of = work.queues.front().queue;
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  if (which.is_by_key || which.is_actor) {
    const auto id = which.is_actor ? find_typed_actor(*admin, of, which.id)
                                   : find_actor(*admin, of, which.id);
    if (!id)
      return std::unexpected{id.error()};
    which.id = id_text(*id);
  }
  for (const auto where : {queue, dead_letters}) {
    auto found
      = admin->show(of, which.id, where).transform_error(explaining(of));
    if (!found)
      return std::unexpected{
        with_key_hint(found.error(), which.id, which.is_by_key)};
    if (*found)
      return admin->steps(of, which.id)
        .transform_error(explaining(of))
        .transform([&](std::vector<inbox::step_summary> steps) {
          // The steps of a job that has a mailbox need the same privileges.
          auto mail = steps.empty()
                        ? inbox::mail_page{}
                        : admin->mail(of, which.id, {.limit = shown_messages})
                            .value_or(inbox::mail_page{});
          return found_job{std::move(**found),
                           where == dead_letters,
                           std::move(steps),
                           where == queue
                             ? read_status(work, *admin, of, which.id)
                             : inbox::workflow_status{},
                           std::move(mail),
                           read_details(*admin, of, which.id)};
        });
  }
  return inbox::refuse(inbox::errc::statement, which.queue
                                                 + " has no job with the id "
                                                 + printable(which.id));
}

inbox::value_view in_role(const inbox::row& r, const inbox::table& of,
                          column_role role) {
  const auto* column = of.find(role);
  const auto at = column ? r.find(column->name) : std::nullopt;
  return at ? r.at(*at) : inbox::value_view{};
}

/// NULL where the table counts no attempts.
inbox::value attempts_made(const found_job& job, const inbox::table& of) {
  const auto status = in_role(job.columns, of, column_role::status);
  const auto& statuses = of.status_values();
  const bool has_ended
    = job.is_dead
      || !in_role(job.columns, of, column_role::processed_at).is_null()
      || (!status.is_null()
          && (status == statuses.done.view()
              || status == statuses.discarded.view()));
  return inbox::attempts_made(
    of, in_role(job.columns, of, column_role::attempt),
    has_ended ? inbox::job_state::processed : inbox::job_state::ready);
}

void print_lines(std::ostream& out, std::string_view name,
                 std::string_view text) {
  out << '\n' << name << ":\n";
  std::istringstream lines{std::string{text}};
  for (std::string line; std::getline(lines, line);)
    out << "  " << printable(line) << '\n';
}

/// SQLite stores times as text, in UTC and usually without a zone.
std::string cell_with_zone(const inbox::row& job, std::size_t at,
                           const inbox::table& jobs) {
  using enum column_role;
  auto text = cell(inbox::value::copy_of(job.at(at)));
  for (const auto role : {created_at, retry_after, locked_until, processed_at})
    if (const auto* column = jobs.find(role);
        column && column->name == job.name(at) && inbox::parse_time(text + "Z"))
      return text + " UTC";
  return text;
}

/// Texts of several lines follow the others, each under its name.
void print_job(const found_job& job, const inbox::table& of) {
  const auto& r = job.columns;
  const auto is_long = [&of](const std::string& name) {
    for (const auto role : {column_role::history, column_role::payload})
      if (const auto* c = of.find(role); c && c->name == name)
        return true;
    return false;
  };
  std::vector<std::vector<std::string>> lines;
  std::ostringstream rest;
  for (std::size_t at = 0; at < r.size(); ++at) {
    const auto octets = r.at(at).as_octets();
    if (!is_long(r.name(at)) || !octets) {
      lines.push_back({r.name(at), cell_with_zone(r, at, of)});
      continue;
    }
    print_lines(rest, r.name(at), *octets);
  }
  if (const auto made = attempts_made(job, of); !made.is_null())
    lines.push_back({"(attempts made)", cell(made)});
  if (const auto& wait = job.status.wait)
    lines.push_back({"(state)", wait_text(*wait)});
  if (job.status.is_cancelled)
    lines.push_back({"(state)", "cancelled"});
  std::cout << aligned(lines) << rest.str()
            << steps_text(job.steps, job.status.is_cancelled);
}

void print_text(const found_job& job, const inbox::table& of) {
  if (job.actor) {
    std::cout << actor_text(*job.actor);
    if (const auto errors
        = in_role(job.columns, of, column_role::history).as_octets())
      print_lines(std::cout, "errors", *errors);
  } else {
    print_job(job, of);
  }
  if (!job.mail.messages.empty())
    std::cout << "\nmail:\n" << mail_text(job.mail);
}

void print_json(const found_job& job, const inbox::table& of) {
  const auto* message = of.find(column_role::payload);
  auto line = row_json(job.columns, message ? message->name : "");
  const auto append = [&line](const std::string& name, const json& field) {
    auto text = document(field);
    text.pop_back();
    line.insert(line.rfind('}'), ",\"" + name + "\":" + text);
  };
  if (!job.steps.empty())
    append("workflow_steps", steps_json(job.steps));
  if (!job.mail.messages.empty())
    append("workflow_mail", mail_json(job.mail));
  if (job.actor)
    append("actor", actor_json(*job.actor));
  std::ranges::replace(line, '\n', ' '); // between the values of a JSON column
  std::cout << line << '\n';
}

} // namespace

expected<exit_code> show_row(const row_shown& which, const surroundings& with) {
  return open_workspace(with, {which.queue})
    .and_then([&](const workspace& work) {
      return read_row(which, work).transform([&](const found_job& found) {
        const auto& of = work.queues.front().queue.description;
        with.options.json ? print_json(found, of) : print_text(found, of);
        return exit_code::success;
      });
    });
}

void add_show(CLI::App& to, action& chosen) {
  auto which = std::make_shared<row_shown>();
  auto* command = to.add_subcommand("show", "Show all fields of a job");
  command->add_option("QUEUE", which->queue, "The queue")->required();
  command->add_option("ID", which->id, "The job's id")->required();
  command->add_flag("--by-key", which->is_by_key, "ID is a unique key");
  command->footer(show_example);
  command->callback([which, &chosen] {
    chosen = [which](const surroundings& with) {
      return show_row(*which, with);
    };
  });
}

} // namespace inboxctl
