#include "commands/outbox_changes.hpp"

#include <iostream>

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include "inbox/admin/ids.hpp"

#include "json_text.hpp"
#include "record_book.hpp"
#include "workspace.hpp"

namespace inboxctl {

using inbox::expected;

namespace {

struct records_named {
  std::string name;
  std::vector<std::string> ids;
};

/// How many of the records that were asked for did change.
struct records_changed {
  std::size_t count = 0;
  std::size_t others = 0;
  std::vector<std::string> missing{}; ///< of the others, by their ids
};

/// What is done to each record.
using change_by = expected<record_change> (record_book::*)(
  inbox::connection&, const inbox::value&) const;

/// Changes all, or none when the database refuses one.
expected<records_changed> change_all(const records_named& which, change_by each,
                                     const record_book& book,
                                     const inbox::subscription& of,
                                     inbox::connection& on) {
  const auto ids = read_ids(which.ids, on, of);
  if (!ids)
    return tl::unexpected{explain(ids.error(), of, "outbox")};
  records_changed done;
  auto written = on.begin();
  for (std::size_t at = 0; written && at < ids->size(); ++at)
    written = (book.*each)(on, (*ids)[at]).map([&](record_change went) {
      ++(went == record_change::done ? done.count : done.others);
      if (went == record_change::missing)
        done.missing.push_back(which.ids[at]);
    });
  if (written)
    written = on.commit();
  else
    on.roll_back();
  return written.map([&done] { return done; });
}

expected<records_changed> change(const records_named& which, change_by each,
                                 const surroundings& with) {
  const auto work = open_workspace(with, {which.name}, sections::outboxes);
  if (!work)
    return tl::unexpected{work.error()};
  const auto on = connect(work->database());
  if (!on)
    return tl::unexpected{on.error()};
  const auto& of = work->outboxes.front().records.queue;
  const record_book book{work->database().speaks(), of};
  auto done = change_all(which, each, book, of, **on);
  if (done && done->count > 0 && each == &record_book::resend)
    announce(**on, *work, of.description, of.name, with.tell);
  return done;
}

exit_code tell_of_missing(const records_changed& done, const std::string& name,
                          const reporter& tell) {
  for (const auto& id : done.missing)
    tell.complain(fmt::format("no record {} in {}", id, name));
  return done.missing.empty() ? exit_code::success : exit_code::failed;
}

expected<exit_code> drop_records(const records_named& which,
                                 const surroundings& with) {
  const auto done = change(which, &record_book::drop, with);
  if (!done)
    return tl::unexpected{done.error()};
  if (with.options.json)
    std::cout << document({{"name", which.name},
                           {"dropped", done->count},
                           {"not_waiting", done->others}});
  else
    std::cout << fmt::format("dropped {} of {}, {} did not wait\n",
                             records_in_words(done->count), which.name,
                             done->others);
  return tell_of_missing(*done, which.name, with.tell);
}

expected<exit_code> resend_records(const records_named& which,
                                   const surroundings& with) {
  const auto done = change(which, &record_book::resend, with);
  if (!done)
    return tl::unexpected{done.error()};
  if (with.options.json)
    std::cout << document({{"name", which.name},
                           {"resent", done->count},
                           {"missing", done->others}});
  else
    std::cout << fmt::format("{} of {} due again, {} not found\n",
                             records_in_words(done->count), which.name,
                             done->others);
  return tell_of_missing(*done, which.name, with.tell);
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
             "End records that wait, as if they had been processed",
             drop_records);
  add_change(to, chosen, "resend",
             "Let records wait again, due now, whether processed or not",
             resend_records);
}

} // namespace inboxctl
