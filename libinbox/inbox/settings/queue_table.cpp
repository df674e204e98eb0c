#include <algorithm>
#include <array>
#include <utility>

#include "inbox/settings/queue.hpp"
#include "inbox/settings/relay.hpp"
#include "inbox/values/text/lists.hpp"

namespace inbox::settings {

namespace {

constexpr std::array<std::pair<std::string_view, clock_kind>, 2> clocks{{
  {"host", clock_kind::host},
  {"database", clock_kind::database},
}};

constexpr std::array<std::pair<std::string_view, transaction_mode>, 4>
  isolations{{
    {"read_uncommitted", transaction_mode::read_uncommitted},
    {"read_committed", transaction_mode::read_committed},
    {"repeatable_read", transaction_mode::repeatable_read},
    {"serializable", transaction_mode::serializable},
  }};

constexpr std::array<std::pair<std::string_view, transaction_mode>, 3> modes{{
  {"deferred", transaction_mode::deferred},
  {"immediate", transaction_mode::immediate},
  {"exclusive", transaction_mode::exclusive},
}};

/// What a kind of tables may have, and what it calls a group.
struct vocabulary {
  std::span<const column_role> roles;
  std::span<const event> events;
  std::string_view group;

  std::string_view key_of(column_role role) const {
    return role == column_role::group ? group : to_string(role);
  }
  std::string event_names() const {
    return comma_list(events, [](auto e) { return to_string(e); });
  }
};

constexpr std::array queue_events{
  event::claim,       event::fetch,  event::ack,     event::retry,
  event::retry_after, event::snooze, event::discard, event::dead_letter,
  event::extend,      event::lock,   event::unlock,  event::insert,
  event::release,
};

constexpr std::array record_roles{
  column_role::id,           column_role::group,
  column_role::retry_after,  column_role::attempt,
  column_role::locked_until, column_role::processed_at,
  column_role::created_at,   column_role::last_error,
  column_role::history,      column_role::headers,
  column_role::payload,      column_role::partition_key,
};

constexpr std::array record_events{event::fetch,   event::ack,
                                   event::retry,   event::discard,
                                   event::recover, event::insert};

constexpr vocabulary of_queues{named_roles, queue_events, "group"};
constexpr vocabulary of_records{record_roles, record_events, "name"};

void read_name(section& in, table_spec& spec) {
  std::string qualified;
  in.read("table", qualified);
  if (!in.has("table"))
    return in.refuse("table",
                     in.has("columns")
                       ? "names no table; add one to this section, as in table "
                         "= \"email_jobs\""
                       : "names no table; to use the standard job table, add a "
                         "line [standard_table] above this section, or name "
                         "your own table in it, as in table = \"email_jobs\"",
                     errc::invalid_config);
  const auto name = table_name::parse(qualified);
  if (!name)
    return in.refuse("table", "table: " + name.error().message(),
                     name.error().code());
  spec.schema = name->schema();
  spec.name = name->name();
}

void read_opening(section& in, table_spec& spec) {
  in.read("isolation", spec.opens, isolations);
  in.read("mode", spec.opens, modes);
  if (in.has("isolation") && in.has("mode"))
    in.refuse("mode", "isolation and mode are both set; isolation is for "
                      "servers and mode for SQLite, keep one");
}

table_column* find_column(table_spec& spec, std::string_view name) {
  const auto at = std::ranges::find(spec.columns, name, &table_column::name);
  return at == spec.columns.end() ? nullptr : &*at;
}

void read_roles(section& columns, table_spec& spec, const vocabulary& words) {
  for (const auto role : words.roles) {
    const auto key = words.key_of(role);
    std::optional<std::string> name;
    columns.read(key, name);
    if (const auto* other = name ? find_column(spec, *name) : nullptr)
      columns.refuse(key,
                     "the column \"" + *name + "\" already has the role "
                       + std::string{words.key_of(other->role)}
                       + "; a column can have only one role",
                     errc::invalid_description);
    else if (name)
      spec.columns.push_back({std::move(*name), role});
  }
}

/// What becomes of a row that has the unique key already.
void read_replaces(section& columns, table_spec& spec) {
  bool replaces = false;
  columns.read("replaces", replaces);
  const auto key = std::ranges::find(spec.columns, column_role::unique_key,
                                     &table_column::role);
  if (key != spec.columns.end())
    key->replaces = replaces;
  else if (replaces)
    columns.refuse("replaces",
                   "replaces is set and no column has the role unique_key; "
                   "name the column whose value identifies a job",
                   errc::invalid_description);
}

void read_status_values(section& columns, table_spec& spec) {
  auto values = columns.inner("status_values");
  if (!values)
    return;
  values->read("ready", spec.status_values.ready);
  values->read("running", spec.status_values.running);
  values->read("done", spec.status_values.done);
  values->read("dead", spec.status_values.dead);
  values->read("discarded", spec.status_values.discarded);
  columns.take(values->finish());
  if (!columns.has("status"))
    columns.refuse("status_values",
                   "status_values is set, but no column has the role status; "
                   "name the column, as in status = \"status\"",
                   errc::invalid_description);
}

void read_attempts_from(section& columns, table_spec& spec) {
  value first{spec.attempts_from};
  columns.read("attempts_from", first);
  if (first == value{0} || first == value{1})
    spec.attempts_from = *first.view().as_integer();
  else
    columns.refuse("attempts_from", "attempts_from is 0 or 1, without quotes");
}

/// @param is_header whether their values are headers of a delivery.
void read_data(section& in, std::string_view key, bool is_header,
               table_spec& spec) {
  std::vector<std::string> data;
  in.read(key, data);
  for (auto& name : data)
    if (find_column(spec, name))
      in.refuse(key,
                std::string{key} + " names \"" + name
                  + "\", which is already named; list only columns without a "
                    "role, each once",
                errc::invalid_description);
    else
      spec.columns.push_back({std::move(name), column_role::data, false,
                              column_type::unknown, is_header});
}

/// Marks generated columns; one nobody named is a data column where the file
/// leaves those to the database.
void read_generated(section& columns, table_spec& spec, bool all_columns) {
  std::vector<std::string> generated;
  columns.read("generated", generated);
  for (auto& name : generated) {
    auto* c = find_column(spec, name);
    if (c && c->generated)
      columns.refuse("generated", "generated names \"" + name + "\" twice");
    else if (c)
      c->generated = true;
    else if (all_columns)
      spec.columns.push_back({std::move(name), column_role::data, true});
    else
      columns.refuse(
        "generated",
        "generated names \"" + name
          + "\", which is not a described column; give it a role, or remove it",
        errc::invalid_description);
  }
}

/// A placeholder may name any column; where the file lists no data columns, a
/// new one is named that way.
void read_key_columns(section& in, table_spec& spec) {
  if (!spec.lock_key || in.has("data"))
    return;
  const auto parts = parse_lock_key(*spec.lock_key);
  if (!parts)
    return in.refuse("lock_key", parts.error().message(), parts.error().code());
  for (const auto& part : *parts)
    if (part.kind == key_part::kind_type::column
        && !find_column(spec, part.text))
      spec.columns.push_back({part.text, column_role::data});
}

/// A file is for one database, which need not be named.
void read_custom(section& in, table_spec& spec, const vocabulary& words) {
  auto custom = in.inner("custom");
  if (!custom)
    return;
  for (const auto e : words.events) {
    std::vector<std::string> texts;
    custom->read_one_or_more(to_string(e), texts);
    if (custom->has(to_string(e)))
      spec.custom.push_back({e, {}, std::move(texts)});
  }
  if (custom->has("publish"))
    in.refuse("custom",
              "no event is called publish: a published message is added "
              "by insert; the events are "
                + words.event_names());
  in.take(custom->finish());
}

} // namespace

table_spec read_table(section& in, bool& all_columns) {
  table_spec spec;
  read_name(in, spec);
  in.read("lock_key", spec.lock_key);
  in.read("clock", spec.clock, clocks);
  read_opening(in, spec);
  auto columns = in.inner("columns");
  if (columns) {
    read_roles(*columns, spec, of_queues);
    columns->read("fifo", spec.fifo);
    read_replaces(*columns, spec);
  }
  all_columns = !in.has("data")
                && !std::ranges::contains(spec.columns, column_role::payload,
                                          &table_column::role);
  read_data(in, "data", false, spec);
  read_data(in, "header_columns", true, spec);
  if (columns) {
    read_generated(*columns, spec, all_columns);
    read_status_values(*columns, spec);
    read_attempts_from(*columns, spec);
    in.take(columns->finish());
  }
  read_key_columns(in, spec);
  read_custom(in, spec, of_queues);
  return spec;
}

table_spec read_records(section& in) {
  const auto preset = read_outbox_preset(in);
  auto spec = preset.value_or(table_spec{});
  if (!preset)
    read_name(in, spec);
  if (auto columns = in.inner("columns")) {
    read_roles(*columns, spec, of_records);
    read_generated(*columns, spec, false);
    read_attempts_from(*columns, spec);
    in.take(columns->finish());
  }
  read_custom(in, spec, of_records);
  return spec;
}

} // namespace inbox::settings
