#include "inbox/table/standard_table.hpp"

#include "inbox/values/escape.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

constexpr std::uint32_t standard_max_attempts = 25;
constexpr duration standard_keep_finished = std::chrono::hours{24};
/// The length of the queue column on MySQL.
constexpr std::size_t longest_queue_name = 255;

expected<void> check_standard_queue_name(const std::string& name) {
  if (!name.empty() && name.size() <= longest_queue_name
      && escape_controls(name) == name)
    return {};
  return refuse(errc::invalid_setting,
                "\"" + to_printable(name, 60)
                  + "\" is not a valid queue name; use 1 to 255 bytes of "
                    "UTF-8 without control characters");
}

/// A column that every insert writes.
table_column inserted_column(const char* name, column_role role,
                             column_type type) {
  return {.name = name, .role = role, .generated = false, .type = type};
}

/// A column that keeps its default unless the job sets a value.
table_column defaulted_column(const char* name, column_role role,
                              column_type type) {
  return {.name = name, .role = role, .generated = true, .type = type};
}

std::vector<table_column> standard_columns() {
  using role = column_role;
  using type = column_type;
  return {defaulted_column("id", role::id, type::integer),
          inserted_column("queue", role::group, type::text),
          defaulted_column("status", role::status, type::text),
          inserted_column("payload", role::payload, type::text),
          inserted_column("priority", role::priority, type::integer),
          inserted_column("run_at", role::retry_after, type::time),
          defaulted_column("attempts", role::attempt, type::integer),
          defaulted_column("locked_until", role::locked_until, type::time),
          inserted_column("created_at", role::created_at, type::time),
          defaulted_column("finished_at", role::processed_at, type::time),
          defaulted_column("unique_key", role::unique_key, type::text),
          defaulted_column("partition_key", role::partition_key, type::text),
          defaulted_column("headers", role::headers, type::json),
          defaulted_column("last_error", role::last_error, type::text),
          defaulted_column("errors", role::history, type::text),
          defaulted_column("result", role::result, type::text),
          defaulted_column("progress", role::progress, type::text),
          defaulted_column("run_id", role::run_id, type::text),
          defaulted_column("parent", role::parent, type::text)};
}

} // namespace

table_spec standard_spec(const table_name& name) {
  table_spec spec;
  spec.schema = name.schema();
  spec.name = name.name();
  spec.columns = standard_columns();
  spec.attempts_from = 0;
  // A redrive must not bring back jobs that were cancelled or dropped.
  spec.status_values.discarded = "discarded";
  return spec;
}

bool is_standard_table(const table& description) {
  return description.layout() == table_layout::standard_jobs;
}

expected<subscription> standard_queue(std::string name,
                                      subscription_settings settings,
                                      std::string_view table) {
  if (!settings.max_attempts)
    settings.max_attempts = standard_max_attempts;
  if (!settings.keep_finished)
    settings.keep_finished = standard_keep_finished;
  return check_standard_queue_name(name)
    .and_then([table] { return table_name::parse(table); })
    .transform(standard_spec)
    .and_then(inbox::table::make)
    .transform([&](inbox::table description) {
      return subscription{.name = std::move(name),
                          .description = std::move(description),
                          .settings = std::move(settings)};
    });
}

} // namespace inbox
