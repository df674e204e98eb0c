// A plan as a description, and as sections of a configuration file.

#include "inbox/admin/adopt/planner.hpp"
#include "inbox/values/hex.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::adopt {

namespace {

bool has_integer_statuses(const plan& proposed) {
  return proposed.find(column_role::status)->described.type
         == column_type::integer;
}

std::string toml_string(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\')
      quoted += '\\';
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f)
      quoted.append("\\u00").append(to_hex({&c, 1}));
    else
      quoted += c;
  }
  return quoted + '"';
}

std::string toml_key(const std::string& text) {
  const bool is_bare = std::ranges::all_of(text, [](unsigned char c) {
    return c < 0x80 && (std::isalnum(c) != 0 || c == '_' || c == '-');
  });
  return is_bare ? text : toml_string(text);
}

std::string_view comment_for(column_role role) {
  switch (role) {
    case column_role::id: return "identifies a job";
    case column_role::group: return "the name of the job's queue";
    case column_role::partition_key:
      return "jobs with one key keep their order";
    case column_role::unique_key: return "prevents duplicate jobs";
    case column_role::priority: return "smaller values run first";
    case column_role::retry_after: return "the job is due from this time on";
    case column_role::attempt: return "counts attempts";
    case column_role::status: return "jobs with other values are never touched";
    case column_role::locked_until: return "the lease of a running job";
    case column_role::processed_at: return "set when the job has finished";
    case column_role::created_at: return "when the job was added";
    case column_role::last_error: return "why the last attempt failed";
    case column_role::history: return "a line for each failed attempt";
    case column_role::headers: return "a JSON object of strings";
    case column_role::max_attempts:
    case column_role::max_retries: return "each job's own limit";
    default: return "the handler's input";
  }
}

std::string commented(std::string line, std::string_view comment) {
  constexpr std::size_t comment_column = 34;
  line.resize(std::max(line.size() + 1, comment_column), ' ');
  return concat({line, "# ", comment, "\n"});
}

std::string list_line(const plan& proposed, std::string_view key,
                      bool table_column::*flag, std::string_view comment) {
  std::string names;
  for (const auto& [column, may_be_null, is_new] : proposed.columns)
    if (column.*flag && (column.role != column_role::data || column.is_header))
      append_item(names, toml_string(column.name));
  return names.empty()
           ? names
           : concat({"# ", comment, "\n", key, " = [", names, "]\n"});
}

std::string status_values_line(const plan& proposed) {
  std::string list;
  for (std::size_t state = 0; state < state_names.size(); ++state) {
    const auto& text = proposed.statuses[state];
    append_item(list, concat({state_names[state], " = ",
                              has_integer_statuses(proposed)
                                ? std::to_string(to_integer(text).value_or(0))
                                : toml_string(text)}));
  }
  return concat({"status_values = { ", list, " }\n"});
}

std::string queue_keys(const plan& proposed) {
  auto text = concat(
    {"table = ", toml_string(proposed.table.qualified()), "\n"});
  if (proposed.max_attempts)
    text += commented(
      "max_attempts = " + std::to_string(*proposed.max_attempts),
      "then the job gets the dead status");
  if (!proposed.find(column_role::status)
      && !proposed.find(column_role::processed_at))
    text += "# A job's row is deleted when it has finished.\n";
  else if (proposed.find(column_role::processed_at))
    text += commented("# keep_finished = \"7d\"",
                      "deletes finished jobs that are older");
  if (!proposed.find(column_role::payload))
    text += "# There is no payload column: handlers receive the whole row.\n";
  return text
         + list_line(proposed, "header_columns", &table_column::is_header,
                     "Handlers receive these columns as headers.");
}

std::string column_keys(const plan& proposed) {
  std::string text;
  for (const auto role : named_roles) {
    const auto* column = proposed.find(role);
    if (!column)
      continue;
    text += commented(
      concat({to_string(role), " = ", toml_string(column->described.name)}),
      comment_for(role));
    if (role == column_role::status)
      text += status_values_line(proposed);
    if (role == column_role::attempt)
      text += commented(
        "attempts_from = " + std::to_string(proposed.attempts_from),
        "the count in a new row");
  }
  return text
         + list_line(proposed, "generated", &table_column::generated,
                     "An enqueue leaves these columns to their defaults.");
}

} // namespace

expected<table> describe(const plan& proposed) {
  table_spec spec;
  spec.schema = proposed.table.schema();
  spec.name = proposed.table.name();
  for (const auto& column : proposed.columns)
    spec.columns.push_back(column.described);
  if (proposed.find(column_role::attempt))
    spec.attempts_from = proposed.attempts_from;
  if (proposed.find(column_role::status)) {
    const auto stored = [&](state_index state) {
      const auto& text = proposed.statuses[state];
      return has_integer_statuses(proposed)
               ? value{to_integer(text).value_or(0)}
               : value{text};
    };
    spec.status_values = {.ready = stored(ready_state),
                          .running = stored(running_state),
                          .done = stored(done_state),
                          .dead = stored(dead_state)};
  }
  return table::make(std::move(spec));
}

expected<std::string> to_configuration(const plan& proposed) {
  std::string text;
  for (const auto& queue : proposed.queues) {
    const auto section = "queue." + toml_key(queue.name);
    text += concat({"\n[", section, "]\n", queue_keys(proposed), "\n[", section,
                    ".columns]\n", column_keys(proposed)});
  }
  if (!is_utf8(text) || text.find("${") != text.npos)
    return refuse(errc::invalid_config,
                  "a name of the table, a column, a queue or a status contains "
                  "\"${\" or is not UTF-8, and a configuration file cannot "
                  "hold it; rename it, or describe the table in C++");
  return text;
}

} // namespace inbox::adopt
