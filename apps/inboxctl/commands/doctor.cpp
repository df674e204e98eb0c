#include <iostream>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "inbox/any/doctor.hpp"
#include "inbox/checks/idle_workers.hpp"

#include "commands/dead_letters.hpp"
#include "commands/relay_checks.hpp"
#include "commands/served_queues.hpp"
#include "commands/standstill.hpp"
#include "json_text.hpp"
#include "octets.hpp"
#include "program/find.hpp"
#include "record_book.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::finding;
using inbox::findings;

namespace {

constexpr auto doctor_example
  = "Changes nothing. Exit code 1 when something needs hands.\n"
    "Example:\n"
    "  inboxctl doctor emails --json";

struct examined {
  const inbox::subscription* queue;
  findings found;
  bool is_outbox = false;
};

/// What no database can mend is the description's own fault.
expected<findings> examine(const workspace& work,
                           const inbox::subscription& queue) {
  const auto built = work.database().speaks().build(queue);
  if (!built && to_exit_code(built.error().code()) == exit_code::refused)
    return tl::unexpected{explain(built.error(), queue)};
  return inbox::any::diagnose(work.database(), queue).map([&](auto found) {
    if (auto note = inbox::find_idle_workers(queue, work.pool))
      found.push_back({"sessions", finding::level::advice, std::move(*note)});
    return found;
  });
}

/// What people do not see of records without these columns.
void advise_columns(const inbox::table& of, findings& into) {
  using inbox::column_role;
  const auto advise = [&](column_role role, const char* unseen) {
    const std::string name{to_string(role)};
    if (!of.has(role))
      into.push_back({name, finding::level::advice,
                      "without " + name + " nobody can see " + unseen,
                      "add a column for it, and name it beside the others"});
  };
  advise(column_role::last_error, "why a record waits");
  advise(column_role::created_at, "how old a record is");
}

/// Whether a section is about the records of that name.
bool is_described(const inbox::configuration& config,
                  const inbox::table_name& in, const std::string& name) {
  return std::ranges::any_of(
    config.outboxes, [&](const inbox::record_settings& o) {
      const auto& of = o.records.queue;
      return of.description.name() == in && of.name == name;
    });
}

/// Whether no outbox before this one has the same table.
bool is_first_of_table(const workspace& work,
                       const inbox::subscription& records) {
  const auto first = std::ranges::find_if(
    work.outboxes, [&](const inbox::record_settings& o) {
      return o.records.queue.description.name() == records.description.name();
    });
  return &first->records.queue == &records;
}

/// Records that wait for ever since their name is misspelt, say. A table that
/// cannot be read is another finding.
void find_strangers(const workspace& work, const inbox::subscription& records,
                    findings& into) {
  const auto& in = records.description.name();
  const auto on = connect(work.database());
  const auto names
    = on ? record_book{work.database().speaks(), records}.count_names(**on)
         : tl::unexpected{on.error()};
  if (!names)
    return;
  constexpr std::size_t most_shown = 5;
  std::uint64_t count = 0;
  std::vector<std::string> strange;
  for (const auto& [name, waiting] : *names)
    if (!is_described(work.config, in, name)) {
      count += waiting;
      strange.push_back("\"" + printable(name) + "\"");
    }
  if (strange.size() > most_shown) {
    strange.resize(most_shown);
    strange.emplace_back("...");
  }
  if (count > 0)
    into.push_back({"names", finding::level::advice,
                    fmt::format("{} in {} {} that no [outbox.NAME] sends: {}",
                                records_in_words(count), in.qualified(),
                                count == 1 ? "has a name" : "have names",
                                fmt::join(strange, ", "))});
}

/// An outbox is examined as the queue that relay makes of it.
expected<findings> examine_outbox(const workspace& work,
                                  const inbox::record_settings& of,
                                  const reporter& tell) {
  const auto& records = of.records.queue;
  findings all;
  if (const auto good = check_outbox(work, of, tell); !good)
    all.push_back({"relay", finding::level::fault, good.error().message()});
  const auto built = work.database().speaks().build(records);
  if (built || built.error().code() != inbox::errc::unsupported_form) {
    auto found = examine(work, records);
    if (!found)
      return found;
    std::ranges::move(*found, std::back_inserter(all));
  }
  advise_columns(records.description, all);
  if (is_first_of_table(work, records))
    find_strangers(work, records, all);
  return all;
}

/// Without a program `serve` wants one on its line.
void find_program_fault(const workspace& work, const inbox::queue_settings& of,
                        findings& into) {
  if (of.exec.empty())
    return;
  if (const auto found = find_program(of.exec, work.config.folder()); !found)
    into.push_back({"program", finding::level::fault, found.error().message(),
                    "mend exec in the configuration"});
  if (const auto whole = check_helpers(); !whole)
    into.push_back({"program", finding::level::fault, whole.error().message(),
                    "install all programs of the package in one folder"});
}

expected<findings> examine_queue(const workspace& work,
                                 const inbox::queue_settings& of) {
  return examine(work, of.queue).map([&](findings found) {
    auto all = find_standstill(work, of.queue);
    std::ranges::move(found, std::back_inserter(all));
    find_program_fault(work, of, all);
    if (const auto others = others_among_dead(work.config, of.queue))
      all.push_back({"shared", finding::level::advice,
                     "its dead letters lie among " + *others
                       + ", and redrive and prune cannot tell them apart",
                     "unless that is meant, give it a dead_letter of its own"});
    return all;
  });
}

expected<std::vector<examined>> examine_all(const workspace& work,
                                            const surroundings& with) {
  std::vector<examined> all;
  for (const auto& q : work.queues) {
    const auto lock = find_table_lock(work, q.queue, with);
    auto found = lock ? findings{*lock} : examine_queue(work, q);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    all.push_back({&q.queue, std::move(*found)});
  }
  for (const auto& o : work.outboxes) {
    const auto lock = find_table_lock(work, o.records.queue, with);
    auto found = lock ? findings{*lock} : examine_outbox(work, o, with.tell);
    if (!found)
      return tl::unexpected{std::move(found.error())};
    all.push_back({&o.records.queue, std::move(*found), true});
  }
  return all;
}

bool is_healthy(const std::vector<examined>& all) {
  return std::ranges::all_of(
    all, [](const examined& e) { return inbox::is_healthy(e.found); });
}

json finding_json(const finding& f) {
  json object{
    {"check", f.check}, {"level", to_string(f.how)}, {"text", f.text}};
  if (!f.fix.empty())
    object["fix"] = f.fix;
  return object;
}

json examined_json(const examined& e) {
  auto found = json::array();
  for (const auto& f : e.found)
    found.push_back(finding_json(f));
  return {{e.is_outbox ? "name" : "queue", e.queue->name},
          {"table", e.queue->description.name().qualified()},
          {"healthy", inbox::is_healthy(e.found)},
          {"findings", std::move(found)}};
}

void print_json(const std::vector<examined>& all) {
  json whole{{"healthy", is_healthy(all)}, {"queues", json::array()}};
  for (const auto& e : all)
    whole[e.is_outbox ? "outbox" : "queues"].push_back(examined_json(e));
  std::cout << document(whole);
}

std::string verdict(const findings& found) {
  const auto count = [&found](finding::level how) {
    return std::ranges::count(found, how, &finding::how);
  };
  const auto faults = count(finding::level::fault);
  if (faults == 0)
    return count(finding::level::advice) == 0 ? "healthy"
                                              : "no fault, but advice";
  return faults == 1 ? "1 thing needs hands"
                     : fmt::format("{} things need hands", faults);
}

void print_text(const std::vector<examined>& all) {
  for (const auto& e : all) {
    std::cout << fmt::format(
      "{}{} ({}): {}\n", e.is_outbox ? "outbox " : "", e.queue->name,
      e.queue->description.name().qualified(), verdict(e.found));
    for (const auto& f : e.found) {
      std::cout << fmt::format("  {:<6}  {:<12}  {}\n", to_string(f.how),
                               f.check, f.text);
      if (!f.fix.empty())
        std::cout << fmt::format("  {:<6}  {:<12}  {}\n", "", "", f.fix);
    }
  }
}

expected<exit_code> doctor(const std::vector<std::string>& names,
                           const surroundings& with) {
  const auto work = open_workspace(with, names, sections::both);
  if (!work)
    return tl::unexpected{work.error()};
  const auto all = examine_all(*work, with);
  if (!all)
    return tl::unexpected{all.error()};
  with.options.json ? print_json(*all) : print_text(*all);
  return is_healthy(*all) ? exit_code::success : exit_code::failed;
}

} // namespace

void add_doctor(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand(
    "doctor", "Look for what keeps queues and outboxes from being served "
              "well");
  command->add_option("NAME", *names,
                      "Queues and outboxes; all of them without a name");
  command->footer(doctor_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) { return doctor(*names, with); };
  });
}

} // namespace inboxctl
