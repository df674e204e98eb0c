// Columns and tables without a role that may decide which jobs run.

#include "inbox/admin/adopt/planner.hpp"

namespace inbox::adopt {

namespace {

using meaning = marker::meaning;

bool is_flag(const column_survey& column) {
  const auto type = column.stored.type;
  const auto is_flag_word = [](std::string_view text) {
    return is_one_of(text, vocabulary::true_words)
           || is_one_of(text, vocabulary::false_words);
  };
  return type == column_type::boolean || type == column_type::integer
         || (type == column_type::text
             && (column.default_value || !column.values.empty())
             && is_flag_word(column.default_value.value_or("0"))
             && std::ranges::all_of(column.values, is_flag_word,
                                    &sampled_value::text));
}

marker::test test_for(const column_survey& column) {
  using enum marker::test;
  if (is_one_of(column.name(), vocabulary::attempt_limit))
    return is_reached;
  if (is_one_of(column.name(), vocabulary::enabled))
    return is_false;
  return is_flag(column) ? is_true : not_null;
}

meaning meaning_of(std::string_view name) {
  if (is_one_of(name, vocabulary::done_time)
      || is_one_of(name, vocabulary::done_flag))
    return meaning::done;
  if (is_one_of(name, vocabulary::failed)
      || is_one_of(name, vocabulary::attempt_limit))
    return meaning::failed;
  return is_one_of(name, vocabulary::locked)
             || is_one_of(name, vocabulary::lease)
           ? meaning::locked
           : meaning::cancelled;
}

std::string_view describe_jobs(const marker& found) {
  if (found.when == marker::test::is_reached)
    return "have used up their attempts";
  switch (found.says) {
    case meaning::done: return "have finished";
    case meaning::failed: return "have failed for good";
    case meaning::cancelled: return "were cancelled or deleted";
    case meaning::locked: break;
  }
  return "another worker has locked";
}

question about_running_jobs(const plan& proposed, const marker& found) {
  const auto& running = proposed.statuses[running_state];
  return {
    .text = concat({"The table has ", counted(found.jobs, "job"),
                    " with the status ", shown(running),
                    ", which another worker has started. libinbox would run ",
                    "such jobs again. Stop the old workers, let them finish, ",
                    "and repeat this command, or:"}),
    .answers = {
      offer(choice::kind::requeue, running, "",
            "no worker is running them; run them again"),
      offer(choice::kind::leave, running, "",
            "never run them; libinbox then uses another running status")}};
}

question about_finished_time(const marker& found) {
  return {
    .text = concat({"Column ", shown(found.column),
                    " seems to say when a job finished, but it is set in ",
                    counted(found.jobs, "waiting job"), "."}),
    .answers = {
      offer(choice::kind::role, "processed_at", found.column,
            "jobs that have it do not run"),
      offer(choice::kind::ignore, found.column, "", "run these jobs, too")}};
}

question about_marker(const plan& proposed, const marker& found) {
  if (found.when == marker::test::is_running)
    return about_running_jobs(proposed, found);
  if (const auto* finished = proposed.find(column_role::processed_at);
      finished && finished->described.name == found.column)
    return about_finished_time(found);
  const auto* status = proposed.find(column_role::status);
  const auto jobs = found.jobs > 0
                      ? concat(
                        {counted(found.jobs, "marked job"), " would run."})
                      : "such jobs would run. No waiting job is marked now.";
  const bool is_limit = found.when == marker::test::is_reached
                        && proposed.max_attempts;
  question asked{
    .text = concat({"Column ", shown(found.column), " seems to mark jobs that ",
                    describe_jobs(found),
                    is_limit ? ", and still wait."
                             : ". libinbox does not read it, so " + jobs})};
  if (found.can_be_processed_at)
    asked.answers.push_back(
      offer(choice::kind::role, "processed_at", found.column,
            "jobs that have it do not run; all finished jobs get it, even "
            "dropped or cancelled ones"));
  asked.answers.push_back(offer(
    choice::kind::exclude, found.column, "",
    concat({"the migration ", status ? "" : "adds a status column and ",
            "sets these jobs to ", shown(excluded_status(proposed, found))})));
  asked.answers.push_back(
    offer(choice::kind::ignore, found.column, "",
          is_limit ? "give every job the queue's limit instead of its own"
                   : "run these jobs, too"));
  return asked;
}

} // namespace

void planner::find_markers() {
  // A status that the table already had outranks most markers.
  const bool is_unsure = !column(column_role::status);
  for (const auto& c : survey_.columns)
    if (chosen(choice::kind::exclude, c.name()))
      add_marker(c, false);
  if (is_status_undecided_)
    return;
  for (const auto names :
       {vocabulary::done_time, vocabulary::done_flag, vocabulary::failed,
        vocabulary::cancelled, vocabulary::enabled, vocabulary::lease})
    for (const auto* c : free_columns(names))
      add_marker(*c, is_unsure);
  for (const auto* c : free_columns(vocabulary::deleted))
    add_marker(*c, true);
  for (const auto* c : free_columns(vocabulary::attempt_limit))
    add_marker(*c, false);
  find_lock_marker();
  find_status_markers();
  std::ranges::stable_sort(plan_.markers, {}, &marker::says);
}

/// A lock often has several columns, such as locked_at and locked_by. One
/// answer settles all of them.
void planner::find_lock_marker() {
  const auto is_about_lock = [](const choice& c) {
    return (c.what == choice::kind::ignore || c.what == choice::kind::exclude)
           && is_one_of(c.name, vocabulary::locked);
  };
  const auto locks = free_columns(vocabulary::locked);
  if (!locks.empty() && std::ranges::none_of(choices_, is_about_lock))
    add_marker(*locks.front(), !column(column_role::status));
}

void planner::find_status_markers() {
  const auto* status = column(column_role::status);
  if (!status)
    return;
  const auto& running = plan_.statuses[running_state];
  if (running != plan_.statuses[ready_state]
      && !chosen(choice::kind::requeue, running))
    plan_.markers.push_back({.column = status->name(),
                             .says = meaning::locked,
                             .when = marker::test::is_running});
  if (const auto* finished = column(column_role::processed_at);
      finished && !chosen(choice::kind::role, "processed_at"))
    plan_.markers.push_back({.column = finished->name()});
}

void planner::add_marker(const column_survey& source, bool always_ask) {
  const auto& name = source.name();
  const auto when = test_for(source);
  const bool is_number = source.stored.type == column_type::integer;
  if ((when == marker::test::is_reached
       && !(is_number && column(column_role::attempt)))
      || (when == marker::test::is_false && !is_flag(source))) {
    if (chosen(choice::kind::exclude, name))
      ask(concat({"Column ", shown(name),
                  " cannot exclude jobs: it is not a "
                  "flag, a time or an attempt limit."}),
          {});
    return;
  }
  const auto says = meaning_of(name);
  // With a status, dead jobs would get a time such as sent_at as well.
  const bool has_fitting_name = !plan_.find(column_role::status)
                                || is_one_of(name, vocabulary::end_time);
  plan_.markers.push_back(
    {.column = name,
     .says = says,
     .when = when,
     .is_excluded = chosen(choice::kind::exclude, name) != nullptr,
     .always_ask = always_ask,
     .can_be_processed_at = says == meaning::done && has_fitting_name
                            && is_open(column_role::processed_at)
                            && source.stored.may_be_null
                            && suits(source, column_role::processed_at)});
}

void planner::review_finished_jobs() {
  if (plan_.find(column_role::status) || plan_.find(column_role::processed_at)
      || is_status_undecided_ || has_choice(choice::kind::delete_finished)
      || std::ranges::count(plan_.markers, meaning::done, &marker::says) > 0)
    return;
  ask("No column says whether a job has finished. Every row would run, and "
      "would then be deleted.",
      {offer(choice::kind::delete_finished, "", "",
             "every row is a waiting job; delete it when it has finished"),
       offer(choice::kind::add, "status", "",
             "every row is a waiting job; keep it when it has finished"),
       offer(choice::kind::role, "status", "", "that column is the status",
             "COLUMN"),
       offer(choice::kind::exclude, "", "",
             "jobs in which that column is set do not run", "COLUMN")});
}

void planner::review_referring_tables() {
  if (column(column_role::status) || is_status_undecided_)
    return;
  for (const auto& table : survey_.referring_tables)
    if (!chosen(choice::kind::ignore, table)
        && std::ranges::any_of(names_in(vocabulary::state_tables),
                               [name = normalized(table)](const auto& part) {
                                 return name.find(part) != name.npos;
                               }))
      ask(concat({"Table ", shown(table),
                  " refers to these jobs and seems to hold their state. "
                  "libinbox does not read it, so the jobs that it lists would "
                  "run. Finish or remove those jobs first."}),
          {offer(choice::kind::ignore, table, "",
                 "run jobs without regard to that table")});
}

void review_markers(plan& proposed) {
  for (const auto& found : proposed.markers)
    if (found.is_excluded && found.when != marker::test::is_reached)
      proposed.notes.push_back(
        concat({"Only the migration reads column ", shown(found.column),
                ". Afterwards the status alone decides which jobs run."}));
    else if (!found.is_excluded && (found.always_ask || found.jobs > 0))
      proposed.questions.push_back(about_marker(proposed, found));
  // An answer about a marker can settle what becomes of finished jobs.
  std::ranges::stable_partition(proposed.questions, [](const question& asked) {
    return asked.answers.empty()
           || asked.answers.front().decision.what
                != choice::kind::delete_finished;
  });
}

std::string excluded_status(const plan& proposed, const marker& excluded) {
  const auto* status = proposed.find(column_role::status);
  const bool is_done = excluded.says == meaning::done;
  // An existing column may allow no further values.
  if (status && !status->is_new)
    return proposed.statuses[is_done ? done_state : dead_state];
  return is_done                            ? "done"
         : excluded.says == meaning::failed ? "failed"
                                            : "skipped";
}

} // namespace inbox::adopt
