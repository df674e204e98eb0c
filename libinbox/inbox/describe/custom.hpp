#pragma once

#include <span>
#include <string>
#include <type_traits>
#include <vector>

#include "inbox/describe/description.hpp"
#include "inbox/table/custom_rules.hpp"

namespace inbox {

/// "inbox/delivery/transaction.hpp" defines it.
template <class Db, auto Function>
struct event_caller;
template <class Db, auto Function, class Result>
struct query_caller;

} // namespace inbox

/// Events of the service's own in a constant description: their rules, each one
/// line of compiler output, and their run-time form.
namespace inbox::detail {

template <class Described>
inline constexpr form form_of = has(Described::facts, column_role::locked_until)
                                  ? form::lease
                                : Described::lock_key ? form::advisory
                                                      : form::row_lock;

/// An event for one database, to find it twice.
struct custom_name {
  event what = event::ack;
  std::string_view database;
  friend constexpr bool operator==(const custom_name&, const custom_name&)
    = default;
};

template <class... Own>
consteval bool custom_differ(list<Own...>) {
  constexpr std::array<custom_name, sizeof...(Own)> all{
    custom_name{Own::what, Own::database}...};
  for (std::size_t i = 0; i < all.size(); ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (all[i] == all[j])
        return false;
  return true;
}

template <class... Own>
consteval bool has_custom(list<Own...>, [[maybe_unused]] event what) {
  return ((Own::what == what) || ...);
}

template <form In, class... Own>
consteval bool is_free_of(list<Own...>, [[maybe_unused]] custom_fault fault) {
  return ((find_custom_fault(Own::what, In, Own::texts) != fault) && ...);
}

consteval bool names_columns(std::string_view sql,
                             std::span<const fact> columns) {
  while (!sql.empty()) {
    const auto name = next_custom_step(sql).name;
    bool is_known = name.empty() || name == "now";
    for (const auto& column : columns)
      is_known = is_known || name == column.name
                 || (column.role < column_role::data
                     && name == to_string(column.role));
    if (!is_known)
      return false;
  }
  return true;
}

template <class Own>
consteval bool insert_names_columns(std::span<const fact> columns) {
  if (Own::what == event::insert)
    for (const auto text : Own::texts)
      if (!names_columns(text, columns))
        return false;
  return true;
}

template <class... Own>
consteval bool
inserts_name_columns(list<Own...>,
                     [[maybe_unused]] std::span<const fact> columns) {
  return (insert_names_columns<Own>(columns) && ...);
}

template <class... Own>
consteval bool may_be_functions(list<Own...>) {
  return ((is_custom_event(Own::what) && Own::what != event::insert) && ...);
}

template <form In, class... Own>
consteval bool all_in_form(list<Own...>) {
  return (has_event(In, Own::what) && ...);
}

/// C-012, C-014.
template <class Described>
consteval void check_custom() {
  constexpr typename Described::custom custom;
  constexpr auto in = form_of<Described>;
  static_assert(Described::template is_served<in>,
                "inbox::describe: the dialect that is named serves no table of "
                "this form; see its forms");
  using enum custom_fault;
  static_assert(
    is_free_of<in>(custom, not_custom),
    "inbox::describe: custom takes claim, fetch, ack, retry, "
    "retry_after, snooze, discard, dead_letter, extend, lock, unlock, "
    "recover, insert and release");
  static_assert(custom_differ(custom),
                "inbox::describe: a custom event is given twice for one "
                "database");
  static_assert(is_free_of<in>(custom, no_text),
                "inbox::describe: a custom event has no SQL");
  static_assert(is_free_of<in>(custom, many_texts),
                "inbox::describe: a custom claim, fetch, lock, unlock or "
                "insert takes one text");
  static_assert(is_free_of<in>(custom, other_form),
                "inbox::describe: a custom claim is not for the advisory form, "
                "extend for the lease form alone, lock and unlock for the "
                "advisory form alone");
  static_assert(is_free_of<in>(custom, unknown_value),
                "inbox::describe: a custom event names a value it does not "
                "have; see inbox::custom_event for those it has");
  static_assert(inserts_name_columns(custom, Described::facts),
                "inbox::describe: a custom insert uses a value that is not a "
                "role or a column of the description");
  static_assert(is_free_of<in>(custom, missing_value),
                "inbox::describe: a custom event leaves out a value it rests "
                "on: :id, :limit of a claim, :locked_until and :held_until of "
                "a lease, :key of a lock");
  constexpr typename Described::called called;
  static_assert(may_be_functions(called),
                "inbox::describe: a function may replace every custom event "
                "except insert");
  static_assert(all_in_form<in>(called),
                "inbox::describe: a custom claim is not for the advisory form, "
                "extend for the lease form alone, lock and unlock for the "
                "advisory form alone");
  static_assert(
    (has_custom(custom, event::lock) || has_custom(called, event::lock))
      == (has_custom(custom, event::unlock)
          || has_custom(called, event::unlock)),
    "inbox::describe: a custom lock and a custom unlock come "
    "together");
}

template <class Own, class Result>
any_query query_for() {
  return event_query<Result>{
    query_caller<typename Own::db, Own::function, Result>::call};
}

template <class Own>
custom_event called_event() {
  custom_event made{Own::what, std::string{Own::database}, {}};
  if constexpr (settles(Own::what))
    made.call = event_caller<typename Own::db, Own::function>::call;
  else if constexpr (Own::what == event::claim)
    made.query = query_for<Own, std::vector<value>>();
  else if constexpr (Own::what == event::fetch || Own::what == event::recover)
    made.query = query_for<Own, std::shared_ptr<const row_set>>();
  else
    made.query = query_for<Own, bool>();
  return made;
}

template <class... Own>
void add_called(list<Own...>, std::vector<custom_event>& to) {
  (to.push_back(called_event<Own>()), ...);
}

template <class... Own>
std::vector<custom_event> custom_events_in(list<Own...>) {
  return {custom_event{Own::what,
                       std::string{Own::database},
                       {Own::texts.begin(), Own::texts.end()}}...};
}

template <class Described>
std::vector<custom_event> custom_events_of() {
  auto all = custom_events_in(typename Described::custom{});
  add_called(typename Described::called{}, all);
  return all;
}

} // namespace inbox::detail
