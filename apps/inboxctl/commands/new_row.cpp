#include "commands/new_row.hpp"

#include <algorithm>

#include <CLI/CLI.hpp>

#include "inbox/values/headers.hpp"

#include "duration_option.hpp"
#include "octets.hpp"
#include "whole_number.hpp"

namespace inboxctl {

using inbox::column_role;
using inbox::errc;
using inbox::expected;

namespace {

struct role_option {
  const char* name;
  column_role role;
  bool is_given;
};

std::vector<role_option> given_options(const row_options& how,
                                       bool takes_payload) {
  return {
    {"a payload", column_role::payload, takes_payload},
    {"--header", column_role::headers, !how.headers.empty()},
    {"--delay", column_role::retry_after, how.delay.has_value()},
    {"--run-at", column_role::retry_after, how.run_at.has_value()},
    {"--priority", column_role::priority, how.priority.has_value()},
    {"--key", column_role::partition_key, how.key.has_value()},
    {"--group", column_role::group, how.group.has_value()},
    {"--unique", column_role::unique_key, how.unique.has_value()},
    {"--longest-wait", column_role::created_at, how.longest_wait.has_value()},
    {"--expires", column_role::headers, how.expires.has_value()}};
}

expected<inbox::header_map>
read_headers(const std::vector<std::string>& pairs) {
  inbox::header_map headers;
  for (const auto& pair : pairs) {
    const auto equals = pair.find('=');
    if (equals == std::string::npos || equals == 0)
      return inbox::refuse(errc::invalid_setting,
                           "--header \"" + printable(pair)
                             + "\": write a name and a value, as in "
                               "--header lang=en");
    const auto [at, is_new] = headers.emplace(pair.substr(0, equals),
                                              pair.substr(equals + 1));
    if (!is_new)
      return inbox::refuse(errc::invalid_setting, "--header \""
                                                    + printable(at->first)
                                                    + "\" is given twice");
  }
  if (const auto text = inbox::to_json(headers); !text)
    return inbox::refuse(errc::invalid_setting,
                         "--header: " + text.error().message());
  return headers;
}

} // namespace

void add_row_options(CLI::App& to, row_options& how) {
  to.add_option("--header", how.headers, "A header; may be repeated")
    ->type_name("K=V")
    ->allow_extra_args(false);
  add_duration(to, "--delay", how.delay, "Delay the job, as in 10s");
  add_date(
    to, "--run-at", how.run_at,
    "When the job is due, as in 2030-01-02T09:00+01:00; UTC without an offset")
    ->excludes("--delay");
  to.add_option("--priority", how.priority, "Lower values are claimed first")
    ->type_name("N")
    ->transform(decimal_number());
  to.add_option("--key", how.key, "The partition key")->type_name("K");
  to.add_option("--group", how.group, "The group, instead of the queue's")
    ->type_name("G");
  auto* unique = to.add_option(
                     "--unique", how.unique,
                     "The unique key: one unfinished job has it at a time")
                   ->type_name("KEY");
  auto* choice
    = to.add_option("--on-duplicate", how.on_duplicate,
                    "Keep the waiting job with that key (the default), replace "
                    "it, or replace it but keep its due time (throttle)")
        ->check(CLI::IsMember({"keep", "replace", "throttle"}))
        ->needs(unique);
  add_duration(to, "--longest-wait", how.longest_wait,
               "Replacing delays a job for at most this long")
    ->needs(choice);
  add_duration(to, "--expires", how.expires,
               "Discard the job unless it starts within this time, as in 5m");
}

/// Headers may have columns of their own; the row's insert checks which.
bool has_place(const inbox::table& t, column_role role) {
  return t.has(role)
         || (role == column_role::headers
             && std::ranges::any_of(t.columns(),
                                    &inbox::table_column::is_header));
}

expected<void> check_roles(const inbox::queue_settings& queue,
                           const row_options& how, bool takes_payload) {
  for (const auto& option : given_options(how, takes_payload))
    if (option.is_given && !has_place(queue.queue.description, option.role))
      return std::unexpected(
        inbox::failure{
          errc::missing_role,
          std::string{option.name} + " needs a column for the role "
            + std::string{to_string(option.role)}
            + ", and the queue has none; add it to [queue." + queue.queue.name
            + ".columns], or leave the "
              "option out"}
          .in_subscription(queue.queue.name)
          .on_table(queue.queue.description.name().qualified()));
  if (auto headers = read_headers(how.headers); !headers)
    return std::unexpected{std::move(headers.error())};
  return {};
}

inbox::new_row row_of(const row_options& how) {
  inbox::new_row row;
  row.headers = *read_headers(how.headers);
  row.delay = how.delay.value_or(inbox::duration::zero());
  row.priority = how.priority;
  row.partition_key = how.key;
  row.group = how.group;
  row.unique_key = how.unique;
  if (how.on_duplicate != "keep")
    row.on_duplicate = how.on_duplicate == "replace"
                         ? inbox::duplicate::replace
                         : inbox::duplicate::throttle;
  row.longest_wait = how.longest_wait;
  row.expires = how.expires;
  row.run_at = how.run_at;
  return row;
}

expected<inbox::subscription>
with_payload_type(inbox::admin& admin, const inbox::queue_settings& queue) {
  auto typed = queue.queue;
  const auto is_typed = [](const inbox::table_column& c) {
    return c.role == column_role::payload || c.is_header;
  };
  if (std::ranges::none_of(typed.description.columns(), is_typed))
    return typed;
  const auto found = admin.columns(typed);
  if (!found)
    return std::unexpected{found.error()};
  auto spec = queue.declared;
  for (auto& c : spec.columns)
    for (const auto& there : *found)
      if (is_typed(c) && there.name == c.name)
        c.type = there.type;
  return inbox::table::make(std::move(spec))
    .transform([&typed](inbox::table t) {
      typed.description = std::move(t);
      return std::move(typed);
    });
}

} // namespace inboxctl
