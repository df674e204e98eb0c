#include "commands/mending.hpp"

#include <format>
#include <iostream>

#include <CLI/CLI.hpp>

#include "commands/actor_guard.hpp"
#include "commands/rejected_rows.hpp"
#include "progress.hpp"

#include "inbox/values/text/lists.hpp"

namespace inboxctl {

using inbox::change_result;
using inbox::expected;

namespace {

std::string amount(std::uint64_t rows, const row_change& how) {
  return std::format("{} {}{}", rows, how.row, rows == 1 ? "" : "s");
}

std::string mail_note(const row_change& how, const change_result& done) {
  std::string text;
  if (done.actors > 0)
    text = std::format(how.for_actors, actors_text(done.actors));
  if (const auto count = done.unread_messages; count > 0)
    text += std::format(", with {} unread message{}", count,
                        count == 1 ? "" : "s");
  if (const auto count = done.messages_set_aside; count > 0)
    text += std::format("; {} {} {}set aside (see inboxctl {}mail)", count,
                        count == 1 ? "message is" : "messages are",
                        how.deletes ? "still " : "",
                        done.actors > 0 ? "actor " : "");
  return text;
}

void complain_of(const change_result& done, const row_change& how,
                 const reporter& tell) {
  report_kept_actors(done.actors_kept, tell);
  if (!done.lost.empty())
    tell.say(std::format("{} has no column for {}; those values are lost",
                         how.destination, inbox::comma_list(done.lost)));
  for (const auto& id : done.missing)
    tell.complain(id_text(id) + " " + how.other);
  for (const auto& id : done.may_fail_again)
    tell.say(std::format("job {} will probably fail again: it has a dead "
                         "child, a failed step or a "
                         "rejected value. If it does, redrive it with "
                         "--children or --from-step NAME",
                         id_text(id)));
  if (done.why)
    tell.complain(std::format(
      "{} {}{}: {}", amount(done.kept, how), done.kept == 1 ? "stays" : "stay",
      done.why->native().empty() ? "" : ", rejected by the database",
      done.why->to_string()));
  report_rejected(done.rejected, tell);
}

/// Old rows of a large table take longer to count than to find.
expected<std::uint64_t> count(const row_change& how, inbox::admin& admin,
                              const reporter& tell) {
  if (how.deletes)
    return 0;
  return how.run(admin, {.dry_run = true})
    .transform([&](const change_result& all) {
      if (!how.warning.empty())
        tell.say(how.warning + ": " + amount(all.rows, how));
      return all.rows;
    });
}

expected<change_result> change_all(const row_change& how, inbox::admin& admin,
                                   const reporter& tell) {
  const auto total = count(how, admin, tell);
  if (!total)
    return std::unexpected{total.error()};
  progress shown{tell, how.row + "s", *total};
  return how.run(admin, {.progress = [&shown](std::uint64_t rows) {
                   shown.at(rows);
                   return true;
                 }});
}

/// A match that has left its state since the search is no error.
expected<change_result> change_matches(const row_change& change,
                                       inbox::admin& admin, bool dry_run,
                                       const reporter& output) {
  if (*change.matches == 0) // to the admin API, no ids mean all jobs
    return change_result{};
  progress bar{output, change.row + "s", *change.matches};
  const auto show = [&bar](std::uint64_t rows) {
    bar.at(rows);
    return true;
  };
  auto done = change.run(admin, {.dry_run = dry_run, .progress = show});
  if (done && !done->missing.empty()) {
    output.say(std::format("skipped {} that changed after the search",
                           amount(done->missing.size(), change)));
    done->missing.clear();
  }
  return done;
}

} // namespace

void add_rows(CLI::App& to, rows_named& which) {
  to.add_option("QUEUE", which.queue, "The queue")->required();
  const auto add_ids = [&which](const std::vector<std::string>& ids) {
    which.ids.insert(which.ids.end(), ids.begin(), ids.end());
  };
  to.add_option_function<std::vector<std::string>>(
    "ID", add_ids, "Only these jobs (default: all)");
  to.add_option_function<std::vector<std::string>>(
      "--id", add_ids, "Only this job; may be repeated")
    ->type_name("ID")
    ->allow_extra_args(false);
  to.add_flag("--dry-run", which.dry_run,
              "Show what would change, and change nothing");
}

void add_with_others(CLI::App& to, bool& with_others) {
  to.add_flag("--with-others", with_others,
              "Include jobs of other queues that share the dead letters");
}

expected<void> check_dead_are_own(const workspace& work,
                                  const inbox::subscription& queue) {
  return admin_of(work).check_dead_letters(queue, "add --with-others");
}

expected<change_result> change_rows(const row_change& how,
                                    const rows_named& which,
                                    const workspace& work,
                                    const reporter& tell) {
  auto admin = open_admin(work);
  if (!admin)
    return std::unexpected{admin.error()};
  auto done = (how.matches ? change_matches(how, *admin, which.dry_run, tell)
               : which.dry_run || !which.ids.empty()
                 ? how.run(*admin, {.dry_run = which.dry_run})
                 : change_all(how, *admin, tell))
                .transform_error(explaining(how.of, how.section));
  if (!done)
    return done;
  if (done->why)
    done->why = explain(*done->why, how.of, how.section);
  complain_of(*done, how, tell);
  return done;
}

std::string in_words(const row_change& how, const change_result& done,
                     bool dry_run) {
  return std::format("{} {} {}{}\n", dry_run ? "would " + how.would : how.did,
                     amount(done.rows, how), how.where, mail_note(how, done));
}

json to_json(const row_change& how, const change_result& done, bool dry_run) {
  json told{
    {"queue", how.of.name}, {how.figure, done.rows}, {"kept", done.kept}};
  for (const auto& id : done.may_fail_again)
    told["may_fail_again"].push_back(id_json(id));
  if (done.unread_messages > 0)
    told["unread_messages"] = done.unread_messages;
  if (done.actors > 0)
    told["actors"] = done.actors;
  if (done.actors_kept > 0)
    told["actors_kept"] = done.actors_kept;
  if (done.messages_set_aside > 0)
    told["messages_set_aside"] = done.messages_set_aside;
  add_rejected(done.rejected, told);
  if (dry_run)
    told["dry_run"] = true;
  return told;
}

exit_code code_of(const change_result& done) {
  return done.why || !done.missing.empty() ? exit_code::failed
                                           : exit_code::success;
}

expected<exit_code> mend(const row_change& how, const rows_named& which,
                         const workspace& work, const surroundings& with) {
  return change_rows(how, which, work, with.tell)
    .transform([&](const change_result& done) {
      std::cout << (with.options.json
                      ? document(to_json(how, done, which.dry_run))
                      : in_words(how, done, which.dry_run));
      return code_of(done);
    });
}

} // namespace inboxctl
