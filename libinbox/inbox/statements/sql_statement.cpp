#include "inbox/statements/sql_statement.hpp"

#include <algorithm>

#include "inbox/statements/added_signal.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/detail/dialect_traits.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/statements/text_parameter.hpp"
#include "inbox/table/custom_text.hpp"
#include "inbox/table/database_tag.hpp"

namespace inbox {

namespace {

/// A comment that is no hint and no conditional SQL.
bool is_plain_comment(std::string_view text) {
  return text.starts_with("--")
         || (text.starts_with("/*") && !text.starts_with("/*+")
             && !text.starts_with("/*!") && !text.starts_with("/*M!"));
}

/// Adapts the library's INSERT of one row to a client that runs one statement,
/// binds only text and reads no result.
class client_insert {
public:
  client_insert(const dialect& sql, const table& target,
                placeholder_style style)
    : sql_{sql}, target_{target}, style_{style} {}

  expected<void> write(const insertion& row) {
    if (row.unique
        && (wants_transaction(target_)
            || row.debounce.on_duplicate != duplicate::keep))
      return refuse(errc::invalid_setting,
                    "replacing or throttling a job takes several statements; "
                    "keep the duplicate, or call enqueue");
    return copy(row).transform([&] {
      if (row.unique && !target_.has_custom(event::insert))
        result_.text += keep_duplicate_clause();
      if (traits_of(sql_).has_statement_variables)
        set_mysql_variables();
      if (sql_.name() == postgres_db::name
          && !target_.has_custom(event::insert))
        allow_subqueries();
    });
  }

  void notify(const announcement& notification) {
    // A custom insert may be a query, which runs only if it is read.
    const bool is_query = !has_word(result_.text, "insert");
    result_.text = "WITH inbox_added AS (" + result_.text
                   + ") SELECT pg_notify(";
    bind(to_postgres_text(id_text(notification.values.front())));
    result_.text += ", ";
    bind(to_postgres_text(id_text(notification.values.back())));
    result_.text += is_query ? ") FROM inbox_added" : ")";
  }

  sql_statement finish() { return std::move(result_); }

private:
  /// SQLite cannot commit while the result of RETURNING is unread.
  std::string_view without_result(std::string_view text) const {
    const auto ending = sql_.returning_id({}, target_).text;
    return text.ends_with(ending) ? text.substr(0, text.size() - ending.size())
                                  : text;
  }

  expected<void> copy(const insertion& row) {
    const auto text = without_result(row.insert->text);
    std::size_t next = 0;
    for (std::size_t at = 0; at < text.size();) {
      const auto mark = sql_.placeholder(next + 1);
      const bool is_value = next < row.values.size()
                            && text.substr(at).starts_with(mark);
      const auto end = is_value
                         ? at + mark.size()
                         : std::max(detail::past_opaque(text, at), at + 1);
      auto copied = is_value ? copy_value(row, next++,
                                          text.substr(end).starts_with(':'))
                             : copy_text(text.substr(at, end - at));
      if (!copied)
        return copied;
      at = end;
    }
    return {};
  }

  /// Leaves comments out, because clients find placeholders in them.
  expected<void> copy_text(std::string_view token) {
    if (token == "?" && style_ == placeholder_style::question_mark)
      return refuse(
        errc::invalid_setting,
        "the custom insert has a ? operator, which the client would take "
        "for a placeholder; call a function such as jsonb_exists instead");
    result_.text += is_plain_comment(token) ? " " : token;
    return {};
  }

  /// @param is_cast `::` follows, which a client may take for part of a name.
  expected<void> copy_value(const insertion& row, std::size_t index,
                            bool is_cast) {
    const auto& column = target_.columns()[row.insert->params[index].column];
    return to_text_parameter(sql_, target_, column, row.values[index].view())
      .transform([&](text_parameter parameter) {
        result_.text += is_cast ? "(" : "";
        bind(std::move(parameter));
        result_.text += is_cast ? ")" : "";
      });
  }

  void bind(text_parameter parameter) {
    result_.text += parameter.prefix;
    if (!parameter.text)
      return;
    result_.values.push_back(std::move(*parameter.text));
    result_.text += client_placeholder(result_.values.size())
                    + parameter.suffix;
  }

  std::string client_placeholder(std::size_t number) const {
    switch (style_) {
      case placeholder_style::dollar: return "$" + std::to_string(number);
      case placeholder_style::question_mark: return "?";
      case placeholder_style::named: return ":v" + std::to_string(number);
      default: return sql_.placeholder(number);
    }
  }

  /// The Postgres INSERT has its clause already. The other two apply to every
  /// unique index, so they raise an error unless the job's key is the
  /// duplicate. Otherwise the job would be lost silently.
  std::string keep_duplicate_clause() const {
    const auto key = sql_.quote(target_.find(column_role::unique_key)->name);
    if (traits_of(sql_).has_on_duplicate_key)
      return " ON DUPLICATE KEY UPDATE " + key + " = IF(" + key + " <=> VALUES("
             + key + "), " + key + ", (SELECT NULL UNION ALL SELECT NULL))";
    if (traits_of(sql_).has_untargeted_upsert)
      return " ON CONFLICT DO UPDATE SET " + key
             + " = json_extract('{}', 'the job violates another unique index') "
               "WHERE "
             + key + " IS NOT excluded." + key;
    return {};
  }

  /// Citus refuses a subquery in VALUES, but not in INSERT ... SELECT.
  void allow_subqueries() {
    constexpr std::string_view values = "\") VALUES (";
    auto& text = result_.text;
    if (has_word(text, "select"))
      text.replace(text.find(values), values.size(), "\") (SELECT ");
  }

  /// For this statement only: TIMESTAMP columns take UTC, a value that does not
  /// fit is an error, and a duplicate that is newer than the snapshot is none.
  /// MariaDB reads the comments before the verb, and MySQL the one after it.
  ///
  /// MariaDB must keep the other modes. It reports the statement's
  /// NO_BACKSLASH_ESCAPES to the client, which escapes its next values by that.
  void set_mysql_variables() {
    auto& text = result_.text;
    const auto verb = std::ranges::find_if(text, detail::goes_on);
    const auto end = std::find_if_not(verb, text.end(), detail::goes_on);
    text = "/*M! SET STATEMENT time_zone = '+00:00', sql_mode = "
           "CONCAT(@@sql_mode, ',STRICT_TRANS_TABLES') */ "
           "/*M!110602 , innodb_snapshot_isolation = OFF */ /*M! FOR */ "
           + std::string{text.begin(), end}
           + " /*+ SET_VAR(time_zone = '+00:00') SET_VAR(sql_mode = "
             "'STRICT_TRANS_TABLES') */"
           + std::string{end, text.end()};
  }

  const dialect& sql_;
  const table& target_;
  placeholder_style style_;
  sql_statement result_;
};

expected<const dialect*> sql_dialect_of(const sql_format& format) {
  const auto& database = format.database.to;
  if (!database)
    return std::unexpected(database.error());
  if (!*database || (*database)->messages())
    return refuse(errc::invalid_setting,
                  "the sql_format names no SQL database; give it a pool for "
                  "Postgres, MySQL or SQLite");
  return &(*database)->speaks();
}

} // namespace

expected<sql_statement> detail::statement_for_row(const sql_format& format,
                                                  const table& target,
                                                  const new_rows& row,
                                                  insert_options options) {
  const auto found = sql_dialect_of(format);
  if (!found)
    return std::unexpected(found.error());
  const auto& sql = **found;
  client_insert insert{sql, target, format.placeholders};
  written_groups groups{target};
  auto written = insertions_of(sql, target, groups.noting(row))
                   .and_then([&](const auto& all) -> expected<void> {
                     if (all.front().keyed)
                       return refuse(errc::invalid_setting,
                                     "one INSERT cannot check a request key; "
                                     "use enqueue, or a unique key");
                     return insert.write(all.front());
                   });
  if (written && options.notify && traits_of(sql).has_notifications)
    written = announcement_of(sql, target, groups.all())
                .transform([&](const auto& notification) {
                  insert.notify(notification);
                });
  if (!written)
    return std::unexpected(of_insert(std::move(written).error(), target));
  expected_jobs().notify({.to = target.name(), .groups = groups.all()});
  return insert.finish();
}

expected<sql_statement> insert_statement(const sql_format& format,
                                         const subscription& queue,
                                         const new_row& row,
                                         insert_options options) {
  return detail::statement_for_row(format, queue.description,
                                   rows_of(queue, {&row, 1}, host_now()),
                                   options)
    .transform_error(naming(queue));
}

} // namespace inbox
