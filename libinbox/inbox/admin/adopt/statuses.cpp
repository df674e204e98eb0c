// The status column and its four values.

#include "inbox/admin/adopt/planner.hpp"
#include "inbox/values/text/letter_case.hpp"

namespace inbox::adopt {

namespace {

constexpr std::size_t listed_values = 12;

constexpr std::array<std::string_view, 4> state_descriptions{
  "a job that waits to run", "a running job", "a job that has succeeded",
  "a job that has failed for good"};

/// The labels, the default and the sampled values, each once.
std::vector<std::string> known_values(const column_survey& column) {
  auto known = column.labels;
  const auto add = [&known](const std::string& text) {
    if (std::ranges::count(known, text) == 0)
      known.push_back(text);
  };
  if (column.default_value)
    add(*column.default_value);
  for (const auto& sampled : column.values)
    add(sampled.text);
  return known;
}

std::string with_rows(const column_survey& column, const std::string& text) {
  const auto found = std::ranges::find(column.values, text,
                                       &sampled_value::text);
  const auto rows = found == column.values.end() ? 0 : found->rows;
  return concat({shown(text), " (", counted(rows, "row"), ")"});
}

bool resembles_status(const column_survey& column) {
  const auto name = normalized(column.name());
  const auto values = known_values(column);
  const auto states = std::ranges::count_if(
    vocabulary::states, [&](std::string_view words) {
      return std::ranges::any_of(
        values, [&](const std::string& v) { return is_one_of(v, words); });
    });
  return name.ends_with("status") || name.ends_with("state")
         || (states > 0 && values.size() <= listed_values
             && !is_one_of(column.name(), vocabulary::queue)
             && !is_one_of(column.name(), vocabulary::error)
             && !is_one_of(column.name(), vocabulary::payload));
}

/// The word, in capitals if `ready` is.
std::string in_case_of(std::string_view ready, std::string word) {
  if (std::ranges::none_of(
        ready, [](unsigned char c) { return std::islower(c) != 0; }))
    for (auto& c : word)
      c = ascii_upper(c);
  return word;
}

/// The first word for a state that differs from each of `taken` in more than
/// case, which a database may ignore. Empty if there is none.
std::string unused_word(std::size_t state,
                        const std::vector<std::string>& taken = {}) {
  for (const auto& word : names_in(vocabulary::states[state]))
    if (std::ranges::count(taken, word, normalized) == 0)
      return word;
  return {};
}

/// Whether the column's type, length and labels allow the value.
bool can_store(const column_survey& column, const std::string& text) {
  if (!column.labels.empty())
    return std::ranges::count(column.labels, text) > 0;
  if (column.stored.type == column_type::integer)
    return to_integer(text).has_value();
  const auto& declared = column.stored.declared;
  const auto open = declared.find('(') + 1;
  const auto length = to_integer(
    declared.substr(open, declared.find(')') - open));
  return !text.empty() && (!length || std::ssize(text) <= *length);
}

} // namespace

std::string list_values(const column_survey& column) {
  const auto values = known_values(column);
  std::string list;
  for (std::size_t at = 0; at < values.size() && at <= listed_values; ++at)
    append_item(list, at < listed_values ? with_rows(column, values[at])
                                         : "and more");
  if (column.nulls > 0)
    append_item(list, concat({"NULL (", counted(column.nulls, "row"), ")"}));
  return list.empty() ? "no values yet" : list;
}

void planner::choose_status_column() {
  constexpr auto status = column_role::status;
  if (!is_open(status))
    return;
  auto candidates = free_columns(vocabulary::status);
  std::erase_if(candidates, [](const auto* c) { return !suits(*c, status); });
  if (candidates.size() == 1)
    return assign(*candidates.front(), status);
  if (candidates.empty())
    for (const auto& c : survey_.columns)
      if (is_free(c) && suits(c, status) && resembles_status(c))
        candidates.push_back(&c);
  for (const auto* c : candidates)
    ask(concat({"Column ", shown(c->name()), " may be the status of a job. ",
                "It has ", list_values(*c), "."}),
        {offer(choice::kind::role, "status", c->name(), "it is the status"),
         offer(choice::kind::ignore, c->name(), "",
               "run jobs whatever it holds")});
  is_status_undecided_ = !candidates.empty();
  if (candidates.empty()
      && (chosen(choice::kind::add, "status")
          || has_choice(choice::kind::exclude)))
    add_column(status);
}

expected<void> planner::choose_statuses() {
  using enum choice::kind;
  const auto* existing = column(column_role::status);
  if (!existing) {
    if (!is_status_undecided_
        && (has_choice(status) || has_choice(leave) || has_choice(requeue)))
      return bad_choice({"a status value is named, but no existing column has "
                         "the role status; name that column"});
    if (plan_.find(column_role::status))
      for (std::size_t state = 0; state < state_names.size(); ++state)
        plan_.statuses[state] = unused_word(state);
    else if (has_choice(exclude) && !is_status_undecided_)
      return bad_choice({"excluding jobs needs a status column"});
    return {};
  }
  return apply_chosen_statuses(*existing).and_then([&] {
    guess_statuses(*existing);
    bool is_complete = true;
    for (std::size_t state = 0; state < state_names.size(); ++state)
      if (plan_.statuses[state].empty()) {
        ask_for_state(*existing, state);
        is_complete = false;
      }
    return is_complete ? review_other_statuses(*existing) : expected<void>{};
  });
}

expected<void> planner::apply_chosen_statuses(const column_survey& status) {
  for (const auto& given : choices_) {
    const bool is_state = given.what == choice::kind::status;
    if (!is_state && given.what != choice::kind::requeue)
      continue;
    const auto& text = is_state ? given.value : given.name;
    if (!can_store(status, text))
      return bad_choice({"column ", shown(status.name()), " of type ",
                         shown(status.stored.declared), " cannot hold ",
                         shown(text), "; it has ", list_values(status),
                         ". Use one of these, or change the column first"});
    if (!is_state) {
      plan_.requeued.push_back(text);
      continue;
    }
    const auto* state = std::ranges::find(state_names, given.name);
    if (state == state_names.end())
      return bad_choice({shown(given.name), " is not a state; use ready, "
                                            "running, done or dead"});
    plan_.statuses[state - state_names.begin()] = text;
  }
  return {};
}

/// The known values that stand for no state yet.
std::vector<std::string>
planner::open_statuses(const column_survey& status) const {
  auto open = known_values(status);
  std::erase_if(open, [this](const std::string& text) {
    return (!text.empty() && std::ranges::count(plan_.statuses, text) > 0)
           || chosen(choice::kind::leave, text)
           || chosen(choice::kind::requeue, text)
           || is_one_of(text, vocabulary::inactive);
  });
  return open;
}

void planner::guess_statuses(const column_survey& status) {
  if (status.stored.type == column_type::integer)
    return;
  auto& statuses = plan_.statuses;
  for (std::size_t state = 0; state < statuses.size(); ++state) {
    auto matches = open_statuses(status);
    // Jobs that another worker is running may have been requeued by choice.
    if (state == running_state)
      std::ranges::copy(plan_.requeued, std::back_inserter(matches));
    std::erase_if(matches, [&](const std::string& text) {
      return !is_one_of(text, vocabulary::states[state]);
    });
    if (state == ready_state
        && std::ranges::count(matches, status.default_value) > 0)
      matches = {*status.default_value};
    if (statuses[state].empty() && matches.size() == 1)
      statuses[state] = matches.front();
  }
  // A value that is left over could stand for a state that has none yet.
  if (!statuses[ready_state].empty() && open_statuses(status).empty())
    fill_unused_states(status);
}

void planner::fill_unused_states(const column_survey& status) {
  auto& statuses = plan_.statuses;
  if (status.is_checked && status.labels.empty())
    return; // The constraint may refuse a new value.
  auto taken = known_values(status);
  std::ranges::copy(statuses, std::back_inserter(taken));
  for (const auto& given : choices_)
    if (given.what == choice::kind::leave)
      taken.push_back(given.name);
  for (const auto state : {running_state, done_state, dead_state})
    if (const auto word = in_case_of(statuses[ready_state],
                                     unused_word(state, taken));
        statuses[state].empty() && can_store(status, word))
      statuses[state] = word;
  if (statuses[running_state].empty())
    statuses[running_state] = statuses[ready_state];
}

void planner::ask_for_state(const column_survey& status, std::size_t state) {
  const std::string name{state_names[state]};
  std::vector<answer> answers{offer(choice::kind::status, name, "",
                                    "use that value, existing or new",
                                    "VALUE")};
  if (const auto& ready = plan_.statuses[ready_state];
      state == running_state && !ready.empty())
    answers.push_back(offer(choice::kind::status, name, ready,
                            "a running job keeps the ready status"));
  if (state == ready_state && !chosen(choice::kind::role, "status"))
    answers.push_back(offer(choice::kind::ignore, status.name(), "",
                            "it is not the status of a job"));
  ask(
    concat({"Which value of column ", shown(status.name()), " marks ",
            state_descriptions[state], "? It has ", list_values(status), "."}),
    std::move(answers));
}

expected<void> planner::review_other_statuses(const column_survey& status) {
  const auto& statuses = plan_.statuses;
  for (const auto state : {ready_state, running_state})
    if (chosen(choice::kind::leave, statuses[state]))
      return bad_choice({"jobs with the status ", shown(statuses[state]),
                         " cannot be left, because it is the ",
                         state_names[state], " status; name another one"});
  if (statuses[running_state] == statuses[ready_state])
    plan_.notes.push_back(concat(
      {"A running job keeps the status ", shown(statuses[ready_state]), "."}));
  for (const auto& text : open_statuses(status))
    ask(concat({"The status ", with_rows(status, text),
                " is none of ready, running, done and dead. libinbox never "
                "runs jobs that have it."}),
        {offer(choice::kind::leave, text, "", "leave these jobs as they are"),
         offer(choice::kind::requeue, text, "",
               concat({"the migration sets them to ",
                       shown(plan_.statuses[ready_state])}))});
  for (const auto& text : plan_.requeued)
    if (text != plan_.statuses[running_state])
      plan_.notes.push_back(
        concat({"Jobs that get the status ", shown(text),
                " after the migration never run. Producers must write ",
                shown(plan_.statuses[ready_state]), "."}));
  if (status.nulls > 0)
    plan_.notes.emplace_back("Jobs whose status is NULL never run.");
  return {};
}

} // namespace inbox::adopt
