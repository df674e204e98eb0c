#include "inbox/table/custom_event.hpp"

#include <algorithm>

#include "inbox/table/custom_rules.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox {

namespace {

using result = expected<void>;

std::string named(const custom_event& custom) {
  auto name = "the custom " + std::string{to_string(custom.what)};
  if (!custom.database.empty())
    name += " for " + custom.database;
  return name;
}

/// Names the event as the statement, which tells it from other refusals.
auto refuse_custom(event what, std::string why) {
  return std::unexpected(
    failure{errc::invalid_description, std::move(why)}.at(to_string(what)));
}

std::string why_not_in(event e, form f) {
  if (e == event::claim)
    return "the advisory form has no claim to replace; write lock and unlock "
           "instead";
  if (e == event::extend)
    return "only a lease is extended and the table is of the "
           + std::string{to_string(f)} + " form; leave extend out";
  return "only the advisory form takes locks; give the table a lock_key or "
         "leave lock and unlock out";
}

std::string value_names(event of, form in) {
  std::string names;
  for (const auto* name :
       {"id", "ids", "key", "limit", "locked_until", "held_until",
        "held_attempt", "retry_at", "destination", "group", "now"})
    if (custom_meaning(of, in, name))
      names.append(names.empty() ? ":" : ", :").append(name);
  return names;
}

std::string unknown_in(const custom_event& custom, form in) {
  for (const auto& text : custom.texts)
    if (const auto name = unknown_value(custom.what, in, text); !name.empty())
      return std::string{name};
  return {};
}

std::string why_value_is_missing(const custom_event& custom, form in) {
  const auto name = std::string{missing_value(custom.what, in, custom.texts)};
  return " does not use :" + name + "; "
         + (name == "limit"
              ? "without it a claim has no limit"
              : "without it the statement would change other rows too");
}

template <class Query>
bool has_query(const custom_event& custom) {
  const auto* query = std::get_if<Query>(&custom.query);
  return query && *query && !custom.call;
}

/// What is wrong with the event's function; empty if nothing is.
std::string_view function_problem(const custom_event& custom) {
  using enum event;
  if (settles(custom.what))
    return custom.query.index() == 0 ? "" : "set call, not query";
  switch (custom.what) {
    case claim:
      return has_query<ids_query>(custom) ? "" : "set query to an ids_query";
    case fetch:
    case recover:
      return has_query<rows_query>(custom) ? "" : "set query to a rows_query";
    case extend:
    case lock:
    case unlock:
      return has_query<bool_query>(custom) ? "" : "set query to a bool_query";
    default: return "this event takes none";
  }
}

result check_call(const custom_event& custom, form in) {
  if (const auto problem = function_problem(custom); !problem.empty())
    return refuse_custom(custom.what, named(custom)
                                        + " has a function that does not fit; "
                                        + std::string{problem});
  if (!detail::has_event(in, custom.what))
    return refuse_custom(custom.what, why_not_in(custom.what, in));
  if (!custom.texts.empty())
    return refuse_custom(custom.what,
                         named(custom) + " has a function and SQL; keep one");
  return {};
}

result check_one(const custom_event& custom, form in) {
  if (custom.call || custom.query.index() != 0)
    return check_call(custom, in);
  using enum custom_fault;
  switch (find_custom_fault(custom.what, in, custom.texts)) {
    case none: return {};
    case not_custom:
      return refuse_custom(custom.what, "the event "
                                          + std::string{to_string(custom.what)}
                                          + " cannot be customized; these can: "
                                          + custom_event_names());
    case no_text:
      return refuse_custom(
        custom.what, named(custom) + " has no SQL; write the statement to run");
    case many_texts:
      return refuse_custom(custom.what,
                           named(custom)
                             + " has several texts; it takes one, whose "
                               "rows are read");
    case other_form:
      return refuse_custom(custom.what, why_not_in(custom.what, in));
    case unknown_value:
      return refuse_custom(
        custom.what,
        named(custom) + " names :" + unknown_in(custom, in)
          + ", which is not available in the " + std::string{to_string(in)}
          + " form; the available values are: " + value_names(custom.what, in));
    case missing_value:
      return refuse_custom(custom.what,
                           named(custom) + why_value_is_missing(custom, in));
  }
  return {};
}

bool has(const std::vector<custom_event>& all, event what) {
  return std::ranges::contains(all, what, &custom_event::what);
}

} // namespace

std::string custom_event_names() {
  return comma_list(custom_events, [](auto e) { return to_string(e); });
}

expected<void> check_custom(const std::vector<custom_event>& all, form in) {
  for (auto custom = all.begin(); custom != all.end(); ++custom) {
    if (auto checked = check_one(*custom, in); !checked)
      return checked;
    const auto same = [custom](const custom_event& other) {
      return other.what == custom->what && other.database == custom->database;
    };
    if (std::any_of(all.begin(), custom, same))
      return refuse_custom(custom->what,
                           named(*custom) + " is given twice; keep one");
  }
  for (const auto& [one, other] : {std::pair{event::lock, event::unlock},
                                   std::pair{event::unlock, event::lock}})
    if (has(all, one) && !has(all, other))
      return refuse_custom(
        one, "a custom " + std::string{to_string(one)} + " needs a custom "
               + std::string{to_string(other)} + "; write both or neither");
  return {};
}

expected<const custom_event*> find_custom(const std::vector<custom_event>& all,
                                          event what,
                                          std::string_view database) {
  const custom_event* found = nullptr;
  for (const auto& custom : all)
    if (custom.what == what
        && (custom.database == database
            || (custom.database.empty() && found == nullptr)))
      found = &custom;
  if (found || !has(all, what))
    return found;
  return refuse_custom(
    what, "the table's custom " + std::string{to_string(what)}
            + " is not written for " + std::string{database}
            + "; add its SQL for that database, or leave the event to "
              "the library");
}

} // namespace inbox
