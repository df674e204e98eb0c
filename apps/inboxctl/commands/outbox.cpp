#include <algorithm>
#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/values/utf8.hpp"

#include "commands/outbox_changes.hpp"
#include "json_text.hpp"
#include "octets.hpp"
#include "text_table.hpp"
#include "whole_number.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto outbox_example = "Example:\n"
                                "  inboxctl outbox list orders\n"
                                "  inboxctl outbox show orders --id 17\n"
                                "  inboxctl outbox drop orders --id 17 --id 23";

struct records_listed {
  std::vector<std::string> names;
  std::uint32_t limit = 50;
  bool all = false;
};

struct record_shown {
  std::string name;
  std::string id;
};

/// One record and the name it is of.
struct named_record {
  std::string name;
  inbox::record_summary record;
};

json record_json(const named_record& r) {
  return {{"id", cell_json(r.record.id)},
          {"name", r.name},
          {"created_at", cell_json(r.record.created_at)},
          {"processed_at", cell_json(r.record.processed_at)},
          {"attempt", cell_json(r.record.attempt)},
          {"last_error", cell_json(r.record.last_error)},
          {"key", cell_json(r.record.partition_key)}};
}

/// What people see of a record, with its headings.
std::vector<std::vector<std::string>>
record_lines(const std::vector<named_record>& all) {
  std::vector<std::vector<std::string>> lines{
    {"id", "name", "created", "processed", "attempt", "last error"}};
  for (const auto& [name, r] : all)
    lines.push_back({cell(r.id), name, cell(r.created_at), cell(r.processed_at),
                     cell(r.attempt), cell(r.last_error)});
  const auto has_key = [](const named_record& r) {
    return !r.record.partition_key.is_null();
  };
  if (std::ranges::any_of(all, has_key))
    for (std::size_t at = 0; at < lines.size(); ++at)
      lines[at].insert(lines[at].begin() + 2,
                       at == 0 ? "key"
                               : cell(all[at - 1].record.partition_key));
  return lines;
}

expected<std::vector<named_record>> read_records(const records_listed& how,
                                                 const workspace& work) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  std::vector<named_record> all;
  for (const auto& o : work.outboxes) {
    const auto& of = o.records.queue;
    auto page = admin->list_records(of, {how.all, how.limit});
    if (!page)
      return std::unexpected{explain(page.error(), of, "outbox")};
    for (auto& r : page->records)
      all.push_back({of.name, std::move(r)});
  }
  return all;
}

expected<exit_code> list_records(const records_listed& how,
                                 const surroundings& with) {
  const auto all = open_workspace(with, how.names, sections::outboxes)
                     .and_then([&](const workspace& w) {
                       return read_records(how, w);
                     });
  if (!all)
    return std::unexpected{all.error()};
  auto records = json::array();
  for (const auto& r : *all)
    records.push_back(record_json(r));
  std::cout << (with.options.json ? document({{"records", std::move(records)}})
                                  : aligned(record_lines(*all)));
  return exit_code::success;
}

expected<named_record> read_record(const record_shown& which,
                                   const workspace& work) {
  const auto& of = work.outboxes.front().records.queue;
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  auto found = admin->show_record(of, which.id);
  if (!found)
    return std::unexpected{explain(found.error(), of, "outbox")};
  if (!*found)
    return inbox::refuse(inbox::errc::statement, "no record of \"" + of.name
                                                   + "\" has the id "
                                                   + printable(which.id));
  return named_record{of.name, std::move(**found)};
}

std::string octets_of(const inbox::value& v) {
  return std::string{v.view().as_octets().value_or("")};
}

void print_json(const named_record& r) {
  auto object = record_json(r);
  const auto headers = octets_of(r.record.headers);
  object["headers"] = is_usable_json(headers) ? json::parse(headers)
                                              : cell_json(r.record.headers);
  const auto payload = octets_of(r.record.payload);
  if (inbox::is_utf8(payload))
    object["payload"] = payload;
  else
    object["payload_base64"] = base64(payload);
  std::cout << document(object);
}

/// The message's lines follow what is told of it.
void print_text(const named_record& r) {
  const auto told = record_lines({r});
  for (std::size_t at = 0; at < told[0].size(); ++at)
    std::cout << std::format("{:<10}  {}\n", told[0][at], told[1][at]);
  std::cout << std::format("{:<10}  {}\n\n", "headers", cell(r.record.headers));
  std::istringstream lines{octets_of(r.record.payload)};
  for (std::string line; std::getline(lines, line);)
    std::cout << printable(line) << '\n';
}

expected<exit_code> show_record(const record_shown& which,
                                const surroundings& with) {
  const auto found = open_workspace(with, {which.name}, sections::outboxes)
                       .and_then([&](const workspace& w) {
                         return read_record(which, w);
                       });
  if (!found)
    return std::unexpected{found.error()};
  with.options.json ? print_json(*found) : print_text(*found);
  return exit_code::success;
}

void add_list_records(CLI::App& to, action& chosen) {
  auto how = std::make_shared<records_listed>();
  auto* command = to.add_subcommand("list", "List waiting records");
  command->add_option("OUTBOX", how->names, "Outboxes (default: all)");
  command
    ->add_option("--limit", how->limit, "Maximum number of records per name")
    ->capture_default_str()
    ->type_name("N")
    ->transform(whole_number());
  command->add_flag("--all", how->all, "Include processed records");
  command->callback([how, &chosen] {
    chosen = [how](const surroundings& with) {
      return list_records(*how, with);
    };
  });
}

void add_show_record(CLI::App& to, action& chosen) {
  auto which = std::make_shared<record_shown>();
  auto* command = to.add_subcommand("show", "Show a record and its message");
  command->add_option("OUTBOX", which->name, "The outbox")->required();
  command->add_option("--id", which->id, "The record")
    ->type_name("ID")
    ->required();
  command->callback([which, &chosen] {
    chosen = [which](const surroundings& with) {
      return show_record(*which, with);
    };
  });
}

} // namespace

void add_outbox(CLI::App& to, action& chosen) {
  auto* command = to.add_subcommand(
    "outbox", "List, show, drop or resend outbox records");
  command->require_subcommand(1);
  command->footer(outbox_example);
  add_list_records(*command, chosen);
  add_show_record(*command, chosen);
  add_record_changes(*command, chosen);
  // The common options may stand behind these, too.
  for (auto* inner : command->get_subcommands({}))
    inner->fallthrough()->footer(outbox_example);
}

} // namespace inboxctl
