#include <format>
#include <iostream>
#include <list>
#include <tuple>

#include <CLI/CLI.hpp>

#include "commands/ingest.hpp"
#include "commands/outbox_broker.hpp"
#include "commands/process_report.hpp"
#include "commands/relay_checks.hpp"
#include "commands/served_queues.hpp"
#include "commands/start_checks.hpp"
#include "inbox/table/standard_table.hpp"
#include "json_text.hpp"
#include "program/find.hpp"
#include "program/http_handler.hpp"
#include "undeclared_outboxes.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::finding;
using inbox::findings;

namespace {

constexpr auto doctor_example
  = "Changes nothing. Exits with 1 if it finds a problem.\n"
    "Example:\n"
    "  inboxctl doctor emails --json";

struct examined {
  const inbox::subscription* queue;
  findings found;
  bool is_outbox = false;
};

/// Whether a locked table kept the doctor from checking anything else.
bool is_locked(const findings& found) {
  return found.size() == 1 && found.front().check == "locked";
}

/// A queue without a program gets one from the command line of `serve`.
findings check_exec(const workspace& work, const inbox::queue_settings& of) {
  findings all;
  if (!of.endpoint.url.empty())
    all.push_back(check_endpoint(of.endpoint));
  if (of.exec.empty())
    return all;
  if (const auto found = find_program(of.exec, work.config.folder()); !found)
    all.push_back({"program", finding::level::fault, found.error().message(),
                   "fix exec in the configuration"});
  if (const auto whole = check_helpers(); !whole)
    all.push_back({"program", finding::level::fault, whole.error().message(),
                   "install all programs of the package in one folder"});
  return all;
}

/// The settings that the checks of a table depend on, besides the statements.
auto checked_settings(const inbox::subscription_settings& settings) {
  return std::tuple{settings.lease,
                    settings.keep_finished,
                    settings.ordered_by_key,
                    settings.fair_by_key,
                    settings.most_at_once.has_value(),
                    settings.most_a_minute.has_value()};
}

/// Adds what the configuration gets wrong to the library's findings.
class examiner {
public:
  examiner(const workspace& work, const surroundings& with)
    : work_{work}, tell_{with.tell} {
    using namespace std::chrono_literals;
    if (const auto hasty = find_database(
          work.config, with, {.statement_timeout = 4s, .busy_timeout = 3s}))
      options_.lock_probe = *hasty->to;
  }

  expected<void> add(const inbox::queue_settings& of) {
    return check_description(of.queue, false)
      .and_then([&] { return admin_.doctor(of.queue, options_for(of.queue)); })
      .transform([&](findings found) {
        if (inbox::is_healthy(found)) // or they would repeat its errors
          std::ranges::move(start_checks_.check(of), std::back_inserter(found));
        if (!is_locked(found)) {
          const auto more = check_exec(work_, of);
          found.insert(std::ranges::find(found, "shared", &finding::check),
                       more.begin(), more.end());
        }
        std::ranges::move(check_ingests(work_, of.queue.name),
                          std::back_inserter(found));
        if (!is_locked(found))
          find_missed_slots(of.queue, found);
        keep({&of.queue, std::move(found)});
      });
  }

  void find_missed_slots(const inbox::subscription& queue, findings& into) {
    for (const auto& schedule : work_.schedules)
      if (schedule.message.name == queue.name)
        if (const auto read = admin_.schedule(queue, schedule.how.name,
                                              schedule.at);
            read
            && (!read->due
                || *read->due + std::chrono::minutes{2} < inbox::host_now()))
          into.push_back(
            {.check = "schedule",
             .how = finding::level::advice,
             .text = "no process runs the schedule " + schedule.how.name,
             .fix = "inboxctl serve"});
  }

  expected<void> add(const inbox::record_settings& of) {
    const auto& records = of.records.queue;
    return check_description(records, true)
      .and_then([&] {
        return admin_.doctor_outbox(with_relay_order(of, tell_), options_);
      })
      .transform([&](findings found) {
        if (const auto relay = is_locked(found) ? std::nullopt
                                                : check_destination(of))
          found.insert(found.begin(), *relay);
        if (!is_locked(found))
          if (auto elsewhere = check_outbox_schema(work_, admin_, records))
            found.push_back(std::move(*elsewhere));
        if (!of.relay.url.empty()
            && !records.description.has(inbox::column_role::retry_after))
          found.push_back(
            {.check = "relay",
             .how = finding::level::advice,
             .text = "the table cannot store when to retry a record, so "
                     "failing records wait in the relay's memory, and many of "
                     "them delay the others",
             .fix = "add a retry_after column; for the Debezium preset, add "
                    "the columns that the setting sequence needs"});
        keep({&records, std::move(found), true});
      });
  }

  std::vector<examined> all;

private:
  /// What the checks of a standard table have found for one kind of queue.
  struct checked_table {
    inbox::shared_statements statements;
    findings found{};
  };

  /// A standard table may hold thousands of queues, mostly of one kind.
  inbox::doctor_options options_for(const inbox::subscription& queue) {
    auto options = options_;
    const auto built = work_.database().speaks().build(queue);
    if (!built || !inbox::is_standard_table(queue.description))
      return options;
    auto known = std::ranges::find_if(checked_, [&](const checked_table& one) {
      return *one.statements == **built
             && checked_settings(one.statements->of().settings)
                  == checked_settings(queue.settings);
    });
    if (known == checked_.end())
      known = checked_.insert(known, {.statements = *built});
    options.table_findings = &known->found;
    return options;
  }

  /// An outbox without a destination may be delivered by a C++ service.
  std::optional<finding>
  check_destination(const inbox::record_settings& of) const {
    if (is_undeclared(of))
      return undeclared_outbox_warning(of);
    if (!has_destination(work_, of))
      return finding{"relay", finding::level::fine,
                     "no url, exec or route is set, so a C++ service or "
                     "inboxctl relay --to must send the records"};
    if (const auto good = check_outbox(work_, of, tell_); !good)
      return finding{"relay", finding::level::fault, good.error().message()};
    if (of.relay.url.empty())
      return std::nullopt;
    return check_outbox_broker(of);
  }

  /// What no database can fix is an error of the configuration.
  expected<void> check_description(const inbox::subscription& queue,
                                   bool is_outbox) const {
    const auto built = work_.database().speaks().build(queue);
    if (built || to_exit_code(built.error().code()) != exit_code::refused
        || (is_outbox && built.error().code() == inbox::errc::unsupported_form))
      return {};
    return std::unexpected{explain(built.error(), queue)};
  }

  /// Findings about a whole table are shown once, with its first queue.
  void keep(examined next) {
    const auto has_same_table = [&](const examined& e) {
      return e.is_outbox == next.is_outbox
             && e.queue->description.name() == next.queue->description.name();
    };
    if (std::ranges::any_of(all, has_same_table))
      std::erase_if(next.found, [](const finding& f) {
        return f.check == "groups" || f.check == "names";
      });
    if (!all.empty()) // this one is about the whole database
      std::erase_if(next.found,
                    [](const finding& f) { return f.check == "wal"; });
    all.push_back(std::move(next));
  }

  const workspace& work_;
  const reporter& tell_;
  inbox::admin admin_ = admin_of(work_);
  start_checks start_checks_{work_};
  inbox::doctor_options options_;
  std::list<checked_table> checked_;
};

expected<std::vector<examined>> examine_all(const workspace& work,
                                            const surroundings& with) {
  examiner doctor{work, with};
  expected<void> done;
  for (const auto& q : work.queues)
    done = done.and_then([&] { return doctor.add(q); });
  for (const auto& o : work.outboxes)
    done = done.and_then([&] { return doctor.add(o); });
  return done.transform([&] { return std::move(doctor.all); });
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

void print_json(const std::vector<examined>& all,
                const process_report& processes) {
  json whole{{"healthy", is_healthy(all)}, {"queues", json::array()}};
  for (const auto& e : all)
    whole[e.is_outbox ? "outbox" : "queues"].push_back(examined_json(e));
  processes.add_to(whole);
  std::cout << document(whole);
}

std::string verdict(const findings& found) {
  const auto count = [&found](finding::level how) {
    return std::ranges::count(found, how, &finding::how);
  };
  const auto faults = count(finding::level::fault);
  if (faults == 0)
    return count(finding::level::advice) == 0 ? "healthy"
                                              : "no problems, but warnings";
  return faults == 1 ? "1 problem" : std::format("{} problems", faults);
}

/// JSON keeps the names of the enumerators.
std::string_view label(finding::level level) {
  if (level == finding::level::fine)
    return "ok";
  return level == finding::level::advice ? "warning" : "error";
}

void print_text(const std::vector<examined>& all,
                const process_report& processes) {
  for (const auto& e : all) {
    std::cout << std::format(
      "{}{} ({}): {}\n", e.is_outbox ? "outbox " : "", e.queue->name,
      e.queue->description.name().qualified(), verdict(e.found));
    for (const auto& f : e.found) {
      std::cout << std::format("  {:<7}  {:<12}  {}\n", label(f.how), f.check,
                               f.text);
      if (!f.fix.empty())
        std::cout << std::format("  {:<7}  {:<12}  {}\n", "", "", f.fix);
    }
  }
  processes.print_text();
}

expected<exit_code> doctor(const std::vector<std::string>& names,
                           const surroundings& with) {
  const auto work = open_workspace(with, names, sections::both,
                                   unnamed_queues::stored_or_default);
  if (!work)
    return std::unexpected{work.error()};
  const auto all = examine_all(*work, with);
  if (!all)
    return std::unexpected{all.error()};
  auto admin = admin_of(*work);
  warn_of_unknown_queues(*work, admin);
  const process_report processes{admin, *work};
  with.options.json ? print_json(*all, processes) : print_text(*all, processes);
  return is_healthy(*all) ? exit_code::success : exit_code::failed;
}

} // namespace

void add_doctor(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand("doctor",
                                    "Check queues and outboxes for problems");
  command->add_option("NAME", *names, "Queues and outboxes (default: all)");
  command->footer(doctor_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) { return doctor(*names, with); };
  });
}

} // namespace inboxctl
