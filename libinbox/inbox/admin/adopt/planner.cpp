#include "inbox/admin/adopt/planner.hpp"

namespace inbox::adopt {

namespace {

/// A column that a migration can add.
struct addable_column {
  column_role role;
  std::string_view name;
  column_type type;
};

constexpr addable_column addable_columns[] = {
  {.role = column_role::status, .name = "status", .type = column_type::text},
  {.role = column_role::retry_after,
   .name = "run_at",
   .type = column_type::time},
  {.role = column_role::attempt,
   .name = "attempts",
   .type = column_type::integer},
  {.role = column_role::locked_until,
   .name = "locked_until",
   .type = column_type::time},
  {.role = column_role::processed_at,
   .name = "processed_at",
   .type = column_type::time},
  {.role = column_role::last_error,
   .name = "last_error",
   .type = column_type::text},
};

/// Whether inserts write the column even if it has a default, which could give
/// a new job another queue, state or time zone.
bool is_inserted(column_role role) {
  using enum column_role;
  return role == group || role == payload || role == status
         || role == retry_after;
}

auto no_such_column(const table_survey& survey, std::string_view name) {
  const auto names = comma_list(survey.columns,
                                [](const auto& c) { return shown(c.name()); });
  return bad_choice({shown(survey.name.qualified()), " has no column ",
                     shown(name), "; its columns are ", names});
}

/// The role that a choice names, if the choice can apply to it.
expected<column_role> role_of(const choice& given) {
  const bool is_added = given.what == choice::kind::add;
  std::string names;
  for (const auto role : named_roles) {
    if (is_added
        && std::ranges::count(addable_columns, role, &addable_column::role)
             == 0)
      continue;
    if (to_string(role) == given.name)
      return role;
    append_item(names, to_string(role));
  }
  return bad_choice({shown(given.name), " is not a role",
                     is_added ? " that can be added" : "", "; use one of ",
                     names});
}

bool contradict(const choice& a, const choice& b) {
  using enum choice::kind;
  return a.name == b.name
         && ((a.what == b.what && a.value != b.value)
             || (a.what == ignore && b.what == exclude)
             || (a.what == leave && b.what == requeue));
}

} // namespace

choice answer::completed_with(std::string text) const {
  auto completed = decision;
  (completed.name.empty() ? completed.name : completed.value) = std::move(text);
  return completed;
}

expected<plan> propose(const table_survey& survey,
                       std::span<const choice> choices) {
  return planner{survey, choices}.run();
}

expected<plan> planner::run() && {
  return check_choices()
    .and_then([this] { return assign_chosen_roles(); })
    .and_then([this] { return choose_id(); })
    .and_then([this] {
      choose_status_column();
      return choose_statuses();
    })
    .and_then([this] { return choose_queues(); })
    .transform([this] {
      guess_plain_roles();
      choose_due_time();
      add_missing_columns();
      choose_attempts();
      find_markers();
      choose_own_limit();
      review_future_times();
      review_unique_indexes();
      review_finished_jobs();
      review_end_times();
      review_referring_tables();
      check_indexable();
      choose_handler_input();
      std::ranges::stable_sort(plan_.columns, {}, [](const planned_column& c) {
        return c.described.role;
      });
      return std::move(plan_);
    });
}

expected<void> planner::check_choices() const {
  using enum choice::kind;
  for (const auto& given : choices_) {
    if (given.what == role || given.what == add)
      if (const auto named = role_of(given); !named)
        return std::unexpected(named.error());
    const bool is_table = given.name == all_unique_indexes
                          || std::ranges::count(survey_.referring_tables,
                                                given.name)
                               > 0
                          || std::ranges::count(survey_.unique_indexes,
                                                given.name, &unique_index::name)
                               > 0;
    if ((given.what == exclude || (given.what == ignore && !is_table))
        && !column(given.name))
      return no_such_column(survey_, given.name);
    for (const auto& other : choices_)
      if (contradict(given, other))
        return bad_choice({"two choices for ", shown(given.name),
                           " contradict each other; keep one"});
  }
  return {};
}

expected<void> planner::assign_chosen_roles() {
  for (const auto& given : choices_) {
    if (given.what != choice::kind::role || given.value.empty())
      continue;
    const auto role = *role_of(given);
    const auto* existing = column(given.value);
    if (!existing)
      return no_such_column(survey_, given.value);
    if (existing == column(role))
      continue;
    if (!is_free(*existing))
      return bad_choice(
        {"column ", shown(given.value), " is named in two choices; keep one"});
    if (!suits(*existing, role))
      return bad_choice({"column ", shown(given.value), " of type ",
                         shown(existing->stored.declared), " cannot be ",
                         given.name, ", which needs ", types_of(role)});
    assign(*existing, role);
  }
  return {};
}

const choice* planner::chosen(choice::kind what, std::string_view name) const {
  for (const auto& given : choices_)
    if (given.what == what && given.name == name)
      return &given;
  return nullptr;
}

bool planner::has_choice(choice::kind what) const {
  return std::ranges::count(choices_, what, &choice::what) > 0;
}

bool planner::is_open(column_role role) const {
  return !plan_.find(role) && !chosen(choice::kind::role, to_string(role));
}

const column_survey* planner::column(std::string_view name) const {
  const auto found = std::ranges::find(survey_.columns, name,
                                       &column_survey::name);
  return found == survey_.columns.end() ? nullptr : &*found;
}

const column_survey* planner::column(column_role role) const {
  const auto* planned = plan_.find(role);
  return planned ? column(planned->described.name) : nullptr;
}

bool planner::is_free(const column_survey& candidate) const {
  const auto& name = candidate.name();
  return !chosen(choice::kind::ignore, name)
         && !chosen(choice::kind::exclude, name)
         && std::ranges::none_of(plan_.columns, [&](const planned_column& c) {
              return c.described.name == name;
            });
}

std::vector<const column_survey*>
planner::free_columns(std::string_view names) const {
  std::vector<const column_survey*> found;
  for (const auto& name : names_in(names))
    for (const auto& candidate : survey_.columns)
      if (normalized(candidate.name()) == name && is_free(candidate))
        found.push_back(&candidate);
  return found;
}

void planner::assign(const column_survey& existing, column_role role) {
  using enum column_role;
  const auto& stored = existing.stored;
  const bool starts_null = role == locked_until || role == processed_at
                           || role == last_error || role == history;
  plan_.columns.push_back(
    {.described = {.name = stored.name,
                   .role = role,
                   .generated = stored.is_computed || starts_null
                                || (stored.is_filled && !is_inserted(role)),
                   .type = type_for(existing, role)},
     .may_be_null = stored.may_be_null && role != id});
}

void planner::add_column(column_role role) {
  const auto& added = *std::ranges::find(addable_columns, role,
                                         &addable_column::role);
  std::string name{added.name};
  while (std::ranges::any_of(survey_.columns, [&](const column_survey& c) {
    return normalized(c.name()) == normalized(name);
  }))
    name.insert(0, "inbox_");
  plan_.columns.push_back({.described = {.name = std::move(name),
                                         .role = role,
                                         .generated = !is_inserted(role),
                                         .type = added.type},
                           .is_new = true});
}

void planner::ask(std::string text, std::vector<answer> answers) {
  plan_.questions.push_back(
    {.text = std::move(text), .answers = std::move(answers)});
}

} // namespace inbox::adopt
