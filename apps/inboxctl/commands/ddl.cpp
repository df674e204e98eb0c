#include <iostream>

#include <CLI/CLI.hpp>

#include "inbox/admin/detail/queue_migration.hpp"
#include "inbox/table/outbox_tables.hpp"

#include "commands/relay_checks.hpp"
#include "commands/shared_tables.hpp"
#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

constexpr auto ddl_example = "Example:\n"
                             "  inboxctl ddl emails | sqlite3 jobs.db";

/// The preset accepts several types for the id and the payload.
constexpr auto debezium_note
  = "-- Debezium's outbox table is your own; the manual's page on Debezium has "
    "its SQL.\n";

struct written {
  std::string name;
  std::string text;
  bool is_outbox;
};

expected<written> write_ddl(const workspace& work,
                            const inbox::subscription& of, bool is_outbox) {
  if (is_outbox && inbox::is_debezium_outbox(of.description))
    return written{of.name, debezium_note, true};
  const auto is_into = [&](const auto& s) { return s.message.name == of.name; };
  const bool has_schedule = !is_outbox
                            && std::ranges::any_of(work.schedules, is_into);
  const auto ingests = std::ranges::count(work.config.ingests, of.name,
                                          &inbox::configured_ingest::queue);
  return inbox::admin{work.pool}
    .ddl(of, has_schedule || inbox::is_standard_table(of.description))
    .transform([&](std::string text) {
      if (!is_outbox && ingests > 0)
        text += inbox::detail::ingest_ddl(work.database().speaks(), of);
      return written{of.name, std::move(text), is_outbox};
    });
}

expected<std::vector<written>> write_all(const workspace& work,
                                         const reporter& tell) {
  std::vector<written> all;
  expected<void> done;
  const auto add = [&](const inbox::subscription& of, bool is_outbox) {
    if (done)
      done = write_ddl(work, of, is_outbox).transform([&all](written w) {
        all.push_back(std::move(w));
      });
  };
  for (const auto& q : work.queues)
    add(with_shared_columns(q, work.queues), false);
  for (const auto& o : work.outboxes)
    add(with_relay_order(o, tell), true);
  return done.transform([&all] { return std::move(all); });
}

void print_json(const std::vector<written>& all) {
  json whole{{"queues", json::array()}};
  for (const auto& w : all)
    if (w.is_outbox)
      whole["outbox"].push_back({{"name", w.name}, {"ddl", w.text}});
    else
      whole["queues"].push_back({{"queue", w.name}, {"ddl", w.text}});
  std::cout << whole.dump() << '\n';
}

/// Queues may share a table, which is printed once.
void print_text(const std::vector<written>& all) {
  ddl_filter filter;
  std::string_view separator;
  for (const auto& one : all)
    if (const auto text = filter.new_statements(one.text); !text.empty()) {
      std::cout << separator << text << (text.ends_with('\n') ? "" : "\n");
      separator = "\n";
    }
}

expected<exit_code> ddl(const std::vector<std::string>& names,
                        const surroundings& with) {
  const auto all = open_workspace(with, names, sections::both)
                     .and_then([&with](const workspace& work) {
                       return write_all(work, with.tell);
                     });
  if (!all)
    return std::unexpected{all.error()};
  with.options.json ? print_json(*all) : print_text(*all);
  return exit_code::success;
}

} // namespace

void add_ddl(CLI::App& to, action& chosen) {
  auto names = std::make_shared<std::vector<std::string>>();
  auto* command = to.add_subcommand("ddl",
                                    "Print the SQL that creates the tables of "
                                    "queues and outboxes; needs no database");
  command->add_option("NAME", *names, "Queues and outboxes (default: all)");
  command->footer(ddl_example);
  command->callback([names, &chosen] {
    chosen = [names](const surroundings& with) { return ddl(*names, with); };
  });
}

} // namespace inboxctl
