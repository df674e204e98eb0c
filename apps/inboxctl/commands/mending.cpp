#include "commands/mending.hpp"

#include <iostream>

#include <CLI/CLI.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "inbox/admin/ids.hpp"

#include "progress.hpp"

namespace inboxctl {

using inbox::expected;
using inbox::mended;

namespace {

std::string amount(std::uint64_t rows, const row_change& how) {
  return fmt::format("{} {}{}", rows, how.row, rows == 1 ? "" : "s");
}

void complain_of(const mended& done, const row_change& how,
                 const reporter& tell) {
  if (!done.lost.empty())
    tell.say(fmt::format(
      "{} has no column for {}; what rows have there is lost",
      how.what.to->description.name().qualified(), fmt::join(done.lost, ", ")));
  for (const auto& id : done.missing)
    tell.complain(id_text(id) + " " + how.other);
  if (done.why)
    tell.complain(
      fmt::format("{} {}, refused by the database: {}", amount(done.kept, how),
                  done.kept == 1 ? "stays" : "stay", done.why->to_string()));
}

using runner = std::function<expected<mended>(const inbox::mending_options&)>;

/// Old rows of a large table take longer to count than to find.
expected<std::uint64_t> count(const row_change& how, const runner& run,
                              const reporter& tell) {
  if (how.what.deletes())
    return 0;
  return run({.dry_run = true}).map([&](const mended& all) {
    if (!how.warning.empty())
      tell.say(how.warning + ": " + amount(all.rows, how));
    return all.rows;
  });
}

expected<mended> change_all(const row_change& how, const runner& run,
                            const reporter& tell) {
  const auto total = count(how, run, tell);
  if (!total)
    return tl::unexpected{total.error()};
  progress shown{tell, how.row + "s", *total};
  return run({.now = how.now, .goes_on = [&shown](std::uint64_t rows) {
                shown.at(rows);
                return true;
              }});
}

/// Rows that are due again, or now in another queue.
void announce_due(const inbox::mending& what, inbox::connection& on,
                  const workspace& work, const reporter& tell) {
  const auto& queue = what.to ? *what.to : what.of;
  const auto& t = queue.description;
  announce(on, work, t, t.has(inbox::column_role::group) ? queue.group() : "",
           tell);
}

} // namespace

void add_rows(CLI::App& to, rows_named& which) {
  to.add_option("QUEUE", which.queue, "The queue")->required();
  to.add_option("--id", which.ids, "This one alone; may be repeated")
    ->type_name("ID")
    ->allow_extra_args(false);
  to.add_flag("--dry-run", which.dry_run, "Say what would change, and stop");
}

expected<mended> change_rows(const row_change& how, const rows_named& which,
                             const workspace& work, const reporter& tell) {
  const auto on = connect(work.database());
  if (!on)
    return tl::unexpected{on.error()};
  const auto explained = [&how](const inbox::failure& why) {
    return explain(why, how.what.of, how.section);
  };
  const auto ids = read_ids(which.ids, **on, how.what.of);
  if (!ids)
    return tl::unexpected{explained(ids.error())};
  const auto run = [&](const inbox::mending_options& options) {
    return inbox::mend(**on, work.database().speaks(), how.what, *ids, options)
      .map_error(explained);
  };
  auto done = which.dry_run || !ids->empty()
                ? run({.dry_run = which.dry_run, .now = how.now})
                : change_all(how, run, tell);
  if (!done)
    return done;
  if (done->why)
    done->why = explained(*done->why);
  if (done->rows > 0 && !which.dry_run && !how.what.deletes())
    announce_due(how.what, **on, work, tell);
  complain_of(*done, how, tell);
  return done;
}

std::string in_words(const row_change& how, const mended& done, bool dry_run) {
  return fmt::format("{} {} {}\n", dry_run ? "would " + how.would : how.did,
                     amount(done.rows, how), how.where);
}

json to_json(const row_change& how, const mended& done, bool dry_run) {
  json told{
    {"queue", how.what.of.name}, {how.figure, done.rows}, {"kept", done.kept}};
  if (dry_run)
    told["dry_run"] = true;
  return told;
}

exit_code code_of(const mended& done) {
  return done.why || !done.missing.empty() ? exit_code::failed
                                           : exit_code::success;
}

expected<exit_code> mend(const row_change& how, const rows_named& which,
                         const workspace& work, const surroundings& with) {
  return change_rows(how, which, work, with.tell).map([&](const mended& done) {
    std::cout << (with.options.json
                    ? document(to_json(how, done, which.dry_run))
                    : in_words(how, done, which.dry_run));
    return code_of(done);
  });
}

} // namespace inboxctl
