#include "commands/outbox_changes.hpp"

#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/rejected_rows.hpp"
#include "json_text.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

struct records_named {
  std::string name;
  std::vector<std::string> ids;
};

/// A call of the admin API that changes records.
using change_by = decltype(&inbox::admin::drop_records);

expected<inbox::change_result>
change(const records_named& which, change_by call, const surroundings& with) {
  const auto work = open_workspace(with, {which.name}, sections::outboxes);
  return work.and_then(open_admin).and_then([&](inbox::admin admin) {
    const auto& of = work->outboxes.front().records.queue;
    return (admin.*call)(of, ids_given(which.ids))
      .transform_error(explaining(of, "outbox"));
  });
}

/// Prints the result as JSON or as text, and names the records that are left.
exit_code print_change(const inbox::change_result& done, json result,
                       const std::string& text, const std::string& name,
                       const surroundings& with) {
  add_rejected(done.rejected, result);
  std::cout << (with.options.json ? document(result) : text);
  for (const auto& id : done.missing)
    with.tell.complain(std::format("no record {} in {}", id_text(id), name));
  report_rejected(done.rejected, with.tell);
  return done.missing.empty() && !done.why ? exit_code::success
                                           : exit_code::failed;
}

expected<exit_code> drop_records(const records_named& which,
                                 const surroundings& with) {
  const auto done = change(which, &inbox::admin::drop_records, with);
  if (!done)
    return std::unexpected{done.error()};
  const auto not_waiting = done->kept - done->rejected.size()
                           + done->missing.size();
  return print_change(*done,
                      {{"name", which.name},
                       {"dropped", done->rows},
                       {"not_waiting", not_waiting}},
                      std::format("dropped {} of {}, {} were not waiting\n",
                                  records_in_words(done->rows), which.name,
                                  not_waiting),
                      which.name, with);
}

expected<exit_code> resend_records(const records_named& which,
                                   const surroundings& with) {
  const auto done = change(which, &inbox::admin::resend_records, with);
  if (!done)
    return std::unexpected{done.error()};
  return print_change(*done,
                      {{"name", which.name},
                       {"resent", done->rows},
                       {"missing", done->missing.size()}},
                      std::format("{} of {} due again, {} not found\n",
                                  records_in_words(done->rows), which.name,
                                  done->missing.size()),
                      which.name, with);
}

/// Both take a name and ids.
void add_change(CLI::App& to, action& chosen, const char* name,
                const char* about,
                expected<exit_code> (*does)(const records_named&,
                                            const surroundings&)) {
  auto which = std::make_shared<records_named>();
  auto* command = to.add_subcommand(name, about);
  command->add_option("OUTBOX", which->name, "The outbox")->required();
  command->add_option("--id", which->ids, "A record; may be repeated")
    ->type_name("ID")
    ->required();
  command->callback([which, does, &chosen] {
    chosen = [which, does](const surroundings& with) {
      return does(*which, with);
    };
  });
}

} // namespace

void add_record_changes(CLI::App& to, action& chosen) {
  add_change(to, chosen, "drop",
             "Drop waiting records, as if they had been processed",
             drop_records);
  add_change(to, chosen, "resend",
             "Make records due again now, even processed ones", resend_records);
}

} // namespace inboxctl
