#include "inbox/table/outbox_tables.hpp"

#include <algorithm>

namespace inbox {

table_spec standard_outbox_spec(const table_name& name) {
  using role = column_role;
  using type = column_type;
  table_spec spec;
  spec.schema = name.schema();
  spec.name = name.name();
  spec.attempts_from = 0;
  const auto add = [&spec](const char* column, role plays, type holds,
                           bool has_default) {
    spec.columns.push_back(
      {.name = column, .role = plays, .generated = has_default, .type = holds});
  };
  add("id", role::id, type::integer, true);
  add("name", role::group, type::text, false);
  add("partition_key", role::partition_key, type::text, true);
  add("payload", role::payload, type::text, false);
  add("headers", role::headers, type::json, true);
  add("attempts", role::attempt, type::integer, true);
  add("run_at", role::retry_after, type::time, false);
  add("locked_until", role::locked_until, type::time, true);
  add("created_at", role::created_at, type::time, false);
  add("last_error", role::last_error, type::text, true);
  return spec;
}

expected<table> standard_outbox(std::string_view name) {
  return table_name::parse(name)
    .transform(standard_outbox_spec)
    .and_then(table::make);
}

bool is_standard_outbox(const table& description) {
  return description.layout() == table_layout::standard_outbox;
}

table_spec debezium_outbox_spec(const table_name& name,
                                std::string_view sequence) {
  using role = column_role;
  table_spec spec;
  spec.schema = name.schema();
  spec.name = name.name();
  spec.columns = {
    {.name = "id", .role = sequence.empty() ? role::id : role::data},
    {.name = "aggregatetype", .role = role::data},
    {.name = "aggregateid", .role = role::partition_key},
    {.name = "type", .role = role::data},
    {.name = "payload", .role = role::payload}};
  if (sequence.empty())
    return spec;
  const auto add = [&spec](std::string_view column, role plays) {
    spec.columns.push_back(
      {.name = std::string{column}, .role = plays, .generated = true});
  };
  add(sequence, role::id);
  add("attempts", role::attempt);
  add("run_at", role::retry_after);
  add("locked_until", role::locked_until);
  add("created_at", role::created_at);
  add("last_error", role::last_error);
  spec.attempts_from = 0;
  return spec;
}

expected<table> debezium_outbox(std::string_view name,
                                std::string_view sequence) {
  return table_name::parse(name).and_then([sequence](const table_name& parsed) {
    return table::make(debezium_outbox_spec(parsed, sequence));
  });
}

bool is_debezium_outbox(const table& description) {
  const auto columns = description.columns();
  return !description.has(column_role::group)
         && std::ranges::contains(columns, "aggregatetype", &table_column::name)
         && std::ranges::contains(columns, "id", &table_column::name);
}

bool can_keep_order(const table& description) {
  return description.has(column_role::partition_key)
         && description.kind() == form::lease
         && !(is_debezium_outbox(description) && description.id().name == "id");
}

} // namespace inbox
