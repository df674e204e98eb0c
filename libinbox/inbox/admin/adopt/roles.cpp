// The roles that follow from a column's name and type.

#include "inbox/admin/adopt/planner.hpp"

namespace inbox::adopt {

namespace {

constexpr std::int64_t default_max_attempts = 25;

bool needs_time(column_role role) {
  return can_play(column_type::time, role)
         && !can_play(column_type::text, role);
}

/// Whether a column that can hold anything is used for times in text form.
bool holds_time_text(const column_survey& column) {
  const auto& initial = column.stored.initial;
  return initial.find("'%s'") == initial.npos
         && initial.find("unixepoch") == initial.npos
         && std::ranges::all_of(column.values, [](const sampled_value& v) {
              return parse_time(v.text).has_value();
            });
}

/// The library writes long error messages, and clears them with NULL.
bool takes_any_error(const column_survey& column) {
  const auto& declared = column.stored.declared;
  return column.stored.may_be_null && !column.is_checked
         && declared.find('(') == declared.npos && declared != "tinytext";
}

/// A job whose attempt is NULL cannot be read, and a higher default than 1
/// suggests that the column counts down.
bool counts_attempts(const column_survey& column) {
  const auto first = column.default_value.value_or("0");
  return (first == "0" || first == "1") && column.nulls == 0
         && (!column.stored.may_be_null || column.default_value);
}

bool has_duplicates(const column_survey& column) {
  return column.nulls > 0
         || (!column.values.empty() && column.values.front().rows > 1);
}

std::optional<std::int64_t> to_attempt_limit(std::string_view text) {
  const auto limit = to_integer(text);
  return limit > 0 && limit < INT32_MAX ? limit : std::nullopt;
}

/// The column's positive default, or else its highest value. A lower limit
/// would turn waiting jobs into dead letters without running them.
std::optional<std::int64_t> usual_limit(const column_survey& column) {
  if (const auto limit = to_attempt_limit(column.default_value.value_or("")))
    return limit;
  std::optional<std::int64_t> highest;
  for (const auto& sampled : column.values)
    if (const auto limit = to_attempt_limit(sampled.text))
      highest = std::max(highest.value_or(*limit), *limit);
  return highest;
}

} // namespace

column_type type_for(const column_survey& column, column_role role) {
  const auto& stored = column.stored;
  const bool is_native = stored.holds == std::vector{value_kind::time};
  const bool may_be_time = std::ranges::count(stored.holds, value_kind::time)
                           > 0;
  if (stored.type == column_type::time || (needs_time(role) && may_be_time))
    return is_native || holds_time_text(column) ? column_type::time
                                                : column_type::unknown;
  if (stored.type == column_type::unknown && !column.labels.empty())
    return column_type::text;
  if (role == column_role::data
      && stored.holds == std::vector{value_kind::decimal})
    return column_type::text; // its exact digits
  return stored.type;
}

bool suits(const column_survey& column, column_role role) {
  const auto type = type_for(column, role);
  if (type == column_type::unknown) // a decimal, an array, an interval
    return role == column_role::id;
  return can_play(type, role);
}

expected<void> planner::choose_id() {
  const auto& key = survey_.primary_key;
  if (const auto* only = key.size() == 1 ? column(key.front()) : nullptr;
      only && is_open(column_role::id) && is_free(*only))
    assign(*only, column_role::id);
  guess(column_role::id, vocabulary::id, [](const column_survey& c) {
    return c.stored.is_unique && !c.stored.may_be_null;
  });
  if (const auto* id = column(column_role::id)) {
    plan_.needs_id_index = !id->leads_index && !id->stored.is_unique;
    if (!id->stored.is_unique && has_duplicates(*id))
      return bad_choice({"column ", shown(id->name()),
                         " cannot be the id: it has duplicates or NULLs"});
    return {};
  }
  std::vector<answer> answers;
  for (const auto* c : free_columns(vocabulary::id))
    answers.push_back(offer(choice::kind::role, "id", c->name(),
                            "no two jobs have the same value there"));
  answers.push_back(offer(choice::kind::role, "id", "",
                          "that column identifies a job", "COLUMN"));
  ask("The table has no primary key of one column. If two jobs had the same "
      "id, finishing one would finish both. Which column identifies a job?",
      std::move(answers));
  return {};
}

void planner::guess(column_role role, std::string_view names,
                    const column_test& test) {
  for (const auto* candidate : free_columns(names))
    if (is_open(role) && suits(*candidate, role)
        && !candidate->stored.is_computed && (!test || test(*candidate)))
      assign(*candidate, role);
}

void planner::guess_plain_roles() {
  using enum column_role;
  guess(priority, vocabulary::priority, [](const column_survey& c) {
    return c.stored.type == column_type::integer;
  });
  if (const auto* c = column(priority); c && c->values.size() > 1)
    plan_.notes.push_back(
      concat({"Jobs with a smaller ", shown(c->name()), " run first."}));
  guess(attempt, vocabulary::attempt, counts_attempts);
  guess(locked_until, vocabulary::lease);
  guess(created_at, vocabulary::created);
  guess(last_error, vocabulary::error, takes_any_error);
  guess(payload, vocabulary::payload);
  // Without a status, this column alone decides which jobs have finished.
  const auto* old_status = column(status);
  guess(processed_at, old_status ? vocabulary::end_time : "processed_at",
        [](const column_survey& c) {
          return c.stored.may_be_null && !c.stored.is_filled;
        });
}

void planner::choose_due_time() {
  guess(column_role::retry_after, vocabulary::due);
  for (const auto* other : free_columns(vocabulary::due)) {
    const auto ignore = offer(choice::kind::ignore, other->name(), "",
                              "run jobs without regard to that column");
    if (!suits(*other, column_role::retry_after))
      ask(concat({"Column ", shown(other->name()),
                  " looks like a due time, but its values are not timestamps ",
                  "(its type is ", shown(other->stored.declared),
                  "). libinbox cannot read epoch numbers, so delayed jobs ",
                  "would run early. Convert the column to timestamps, or:"}),
          {ignore});
    else if (!column(column_role::retry_after)
             || chosen(choice::kind::role, "retry_after"))
      ask(concat({"Column ", shown(other->name()),
                  " looks like a due time but has no role, so jobs that it "
                  "delays would run early."}),
          {ignore});
    else
      ask(concat({"Both ", shown(column(column_role::retry_after)->name()),
                  " and ", shown(other->name()),
                  " look like a due time. A queue reads only one, so jobs ",
                  "that the other delays would run early."}),
          {ignore,
           offer(choice::kind::ignore, column(column_role::retry_after)->name(),
                 "", "run jobs without regard to that column")});
  }
}

void planner::add_missing_columns() {
  using enum column_role;
  // The row lock form cannot show other readers that a job is running.
  const bool needs_lease = !survey_.has_row_locks || plan_.find(status);
  for (const auto role :
       {retry_after, attempt, processed_at, last_error, locked_until}) {
    const bool is_needed = role == retry_after || role == attempt
                           || (role == locked_until && needs_lease);
    if (is_open(role)
        && (is_needed || chosen(choice::kind::add, to_string(role))))
      add_column(role);
  }
  if (is_open(last_error))
    plan_.notes.emplace_back(
      "No column records why a job failed. --add last_error adds one.");
}

void planner::choose_attempts() {
  const auto* attempt = column(column_role::attempt);
  plan_.attempts_from = attempt && attempt->default_value == "1" ? 1 : 0;
  if (!plan_.find(column_role::attempt) || !plan_.find(column_role::status)) {
    plan_.notes.emplace_back(
      "A failing job is retried without limit. A limit needs an attempt column "
      "and either a status column or a dead_letter.");
    return;
  }
  auto limit = default_max_attempts;
  for (const auto& c : survey_.columns)
    if (is_one_of(c.name(), vocabulary::attempt_limit))
      limit = usual_limit(c).value_or(limit);
  plan_.max_attempts = static_cast<std::uint32_t>(limit);
}

/// After the markers, which find the jobs that have reached their limit.
void planner::choose_own_limit() {
  using enum column_role;
  const auto* attempts = column(attempt);
  for (const auto& c : survey_.columns) {
    const bool counts_retries = is_one_of(c.name(), vocabulary::retry_limit);
    const auto role = counts_retries ? max_retries : max_attempts;
    if (!plan_.max_attempts
        || !(counts_retries || is_one_of(c.name(), vocabulary::attempt_limit)))
      continue;
    if (is_open(role) && suits(c, role)
        && (is_free(c) || chosen(choice::kind::exclude, c.name())))
      assign(c, role);
    plan_.notes.push_back(
      concat({column(role) == &c ? "Each job has the limit in its column "
                                 : "libinbox does not read column ",
              shown(c.name()), ".",
              attempts && attempts->is_checked && c.is_checked
                ? " If a CHECK constraint compares it with the attempts, drop "
                  "that constraint: it can make claims fail."
                : ""}));
  }
}

/// A column that delays jobs may have any name.
void planner::review_future_times() {
  if (const auto* due = plan_.find(column_role::retry_after);
      due && !due->is_new)
    return;
  for (const auto& c : survey_.columns)
    if (c.future_rows > 0 && is_free(c) && may_delay_jobs(c.name())
        && !is_one_of(c.name(), vocabulary::due))
      ask(concat({"Column ", shown(c.name()), " lies in the future for ",
                  counted(c.future_rows, "job"),
                  ". If it is their due time, they would run early."}),
          {offer(choice::kind::role, "retry_after", c.name(),
                 "jobs wait until that time"),
           offer(choice::kind::ignore, c.name(), "",
                 "run jobs without regard to that column")});
}

void planner::review_unique_indexes() {
  std::vector<table_column> described;
  for (const auto& planned : plan_.columns)
    described.push_back(planned.described);
  const auto is_kept_already = [this](column_role role) {
    return column(role) != nullptr;
  };
  for (const auto& index : survey_.unique_indexes) {
    const auto risk = find_index_risk(index, described);
    const bool is_new = risk == index_risk::blocks_claims
                        || (risk == index_risk::keeps_keys
                            && !is_kept_already(column_role::status)
                            && !is_kept_already(column_role::processed_at));
    if (is_new && !chosen(choice::kind::ignore, index.name)
        && !chosen(choice::kind::ignore, all_unique_indexes))
      ask(
        concat({"The unique index ", shown(index.name), " ",
                describe_risk(risk), ". To prevent that, ", advice_for(risk),
                ". Or:"}),
        {offer(choice::kind::ignore, index.name, "", "keep the index as it is"),
         offer(choice::kind::ignore, all_unique_indexes, "",
               "keep all unique indexes as they are")});
  }
}

void planner::review_end_times() {
  if (!plan_.find(column_role::status))
    return;
  if (const auto* finished = plan_.find(column_role::processed_at))
    plan_.notes.push_back(
      concat({"Done, dead and cancelled jobs get a time in column ",
              shown(finished->described.name),
              ", and a job that has one never runs. To run a job again, set "
              "that column to NULL along with the status."}));
  for (const auto* c : free_columns(vocabulary::done_time))
    plan_.notes.push_back(
      concat({"libinbox does not set column ", shown(c->name()),
              ". If your application reads it, set it in the handler."}));
}

void planner::check_indexable() {
  for (const auto role : {column_role::group, column_role::status})
    if (const auto* c = column(role); c && !c->is_indexable)
      ask(concat({"Claims need an index on column ", shown(c->name()),
                  ", but the database cannot index its type ",
                  shown(c->stored.declared), ". Change it to varchar(255)."}),
          {});
}

void planner::choose_handler_input() {
  const bool has_payload = plan_.find(column_role::payload) != nullptr;
  std::string hidden;
  for (const auto& c : survey_.columns) {
    if (std::ranges::any_of(plan_.columns, [&](const planned_column& planned) {
          return planned.described.name == c.name();
        }))
      continue;
    const bool is_header = is_one_of(c.name(), vocabulary::job_kind)
                           && suits(c, column_role::unique_key);
    if (has_payload && !is_header) {
      append_item(hidden, shown(c.name()));
      continue;
    }
    assign(c, column_role::data);
    plan_.columns.back().described.is_header = has_payload;
  }
  if (!hidden.empty())
    plan_.notes.push_back(
      concat({"Handlers do not receive these columns, and libinbox does not "
              "write them: ",
              hidden, "."}));
}

} // namespace inbox::adopt
