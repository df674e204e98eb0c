#include "inbox/store/mail/signal_statements.hpp"

#include <nlohmann/json.hpp>

#include "inbox/store/schema/workflow_tables.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox {

expected<void> check_signal(const table& jobs, const job_signal& signal) {
  if (auto obstacle = find_workflow_obstacle(jobs))
    return refuse(errc::missing_role, std::move(*obstacle));
  if (signal.key && !jobs.has(column_role::unique_key))
    return refuse(errc::missing_role, "the table has no column with the role "
                                      "unique_key; address the job by its id");
  if (signal.start && !(signal.key && signal.is_message))
    return refuse(errc::invalid_setting,
                  "only a message to a unique key can start a workflow");
  if (signal.message_key && !signal.is_message)
    return refuse(errc::invalid_setting,
                  "a signal needs no key against duplicates, because a job "
                  "takes one of each name; remove it");
  return detail::check_step_name(signal.name)
    .and_then(
      [&] { return detail::check_step_name(signal.message_key.value_or("-")); })
    .and_then([&] { return detail::check_step_value(signal.json); })
    .and_then([&]() -> expected<void> {
      // The parser takes a NUL byte for the end of its input.
      if (signal.json.find('\0') == std::string::npos
          && nlohmann::json::accept(signal.json))
        return {};
      return refuse(errc::wrong_type,
                    "the value is not JSON; check its commas and brackets, and "
                    "put text in double quotes");
    });
}

expected<void> signal_statements::run(std::string_view text,
                                      store::arguments values) const {
  return snapshot().cells(text, values).transform([](const auto&) {});
}

expected<void> signal_statements::run_pipelined(std::string_view text,
                                                store::arguments values) const {
  if (transaction.database == nullptr)
    return run(text, values);
  return store::executor{*transaction.database, sql(), queue}.execute(text,
                                                                      values);
}

expected<std::vector<value>>
signal_statements::cells(std::string_view text, store::arguments values) const {
  auto bound = store::write(sql(), queue, text, values);
  if (locks)
    bound.text += transaction.locking_clause;
  return transaction.run(bound.text, bound.values);
}

expected<std::optional<value>>
signal_statements::first_value(std::string_view text,
                               store::arguments values) const {
  return cells(text, values).transform([](const std::vector<value>& found) {
    return found.empty() ? std::nullopt : std::optional{found.front()};
  });
}

expected<std::optional<std::string>>
signal_statements::first(std::string_view text, store::arguments values) const {
  return first_value(text, values)
    .transform(
      [](const std::optional<value>& found) -> std::optional<std::string> {
        if (!found)
          return std::nullopt;
        return std::string{found->view().as_octets().value_or("")};
      });
}

signal_transaction signals_on(connection& database, const dialect& sql) {
  return {
    .sql = sql,
    .run =
      [&database](const std::string& text, std::span<const value> values) {
        return database.execute(text, values)
          .transform(
            [](const execution& done) { return cells_of(*done.rows); });
      },
    .database = &database};
}

std::vector<value> cells_of(const row_set& rows) {
  std::vector<value> cells;
  for (std::size_t at = 0; at < rows.size(); ++at)
    for (std::size_t column = 0; column < rows.columns().size(); ++column)
      cells.push_back(value::copy_of(rows.at(at, column)));
  return cells;
}

std::string_view to_string(signal_result result) noexcept {
  switch (result) {
    case signal_result::delivered: return "delivered";
    case signal_result::stored: return "stored";
    case signal_result::duplicate: return "duplicate";
    case signal_result::too_late: return "too_late";
  }
  return "unknown";
}

} // namespace inbox
