#include "inbox/postgres/enqueue.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "inbox/postgres/caller.hpp"
#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/wire.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"

namespace inbox::postgres {

namespace {

/// A query of the types of a table's columns, by name. libpqxx does not tell
/// the types of placeholders.
constexpr const char* types_text
  = "SELECT attname, atttypid FROM pg_catalog.pg_attribute WHERE attrelid = "
    "$1::pg_catalog.regclass AND attnum > 0 AND NOT attisdropped";

/// A query of the type that a domain is made of; any other type answers itself.
constexpr const char* base_text
  = "WITH RECURSIVE base(type) AS (SELECT $1::pg_catalog.oid UNION ALL SELECT "
    "typbasetype FROM base JOIN pg_catalog.pg_type ON pg_type.oid = type WHERE "
    "typbasetype <> 0) SELECT type FROM base JOIN pg_catalog.pg_type ON "
    "pg_type.oid = type WHERE typbasetype = 0";

/// Types that users define, such as domains, have numbers from here on.
constexpr Oid first_made_by_users = 16'384;

std::unexpected<failure> misfit(const std::string& column, const value_view& v,
                                Oid type) {
  return refuse(errc::wrong_type,
                "a " + std::string{to_string(v.kind())} + " (" + v.to_display()
                  + ") does not fit the column \"" + column
                  + "\", whose type has OID " + std::to_string(type));
}

/// The type with which `migrate` creates a column of a standard table.
Oid standard_type(const table_column& column) {
  switch (column.type) {
    case column_type::integer: return oid::int8;
    case column_type::json: return oid::jsonb;
    case column_type::time: return oid::timestamptz;
    default: return oid::text;
  }
}

/// @param type an OID as the server has returned it.
expected<Oid> base_type(caller_connection& in, const std::string& type) {
  const auto to_oid = [](const std::string& digits) {
    return static_cast<Oid>(std::strtoul(digits.c_str(), nullptr, 10));
  };
  if (to_oid(type) < first_made_by_users)
    return to_oid(type);
  return in.run(base_text, {type}).transform([&](const text_result& found) {
    return to_oid(found.rows.empty() ? type : found.rows[0][0]);
  });
}

/// A custom insert may put a value anywhere, so that only the server knows its
/// type.
expected<std::vector<Oid>> placeholder_types(caller_connection& in,
                                             const std::string& text) {
  const auto found = in.describe(text);
  if (!found)
    return std::unexpected(found.error());
  std::vector<Oid> types;
  for (const auto& row : found->rows) {
    const auto type = base_type(in, row[0]);
    if (!type)
      return std::unexpected(type.error());
    types.push_back(*type);
  }
  return types;
}

/// Runs statements about rows.
class row_writer {
public:
  row_writer(caller_connection& in, const table& to,
             caller_connection::reuse prepared)
    : in_{in}, to_{to}, reuse_{prepared}, types_(to.columns().size()) {}

  expected<void> find_types() {
    if (to_.has_custom(event::insert))
      return {};
    if (to_.layout() != table_layout::described) {
      std::ranges::transform(to_.columns(), types_.begin(), standard_type);
      return {};
    }
    const auto found = in_.run(types_text, {dialect{}.quote_table(to_.name())});
    if (!found)
      return std::unexpected(found.error());
    for (const auto& row : found->rows) {
      const auto column = std::ranges::find(to_.columns(), row[0],
                                            &table_column::name);
      if (column == to_.columns().end())
        continue;
      const auto type = base_type(in_, row[1]);
      if (!type)
        return std::unexpected(type.error());
      types_[static_cast<std::size_t>(column - to_.columns().begin())] = *type;
    }
    return {};
  }

  /// Set if a statement has failed the caller's transaction.
  const std::optional<failure>& fatal_error() const noexcept {
    return fatal_error_;
  }

  expected<std::vector<value>> run(const statement& what,
                                   std::span<const value> values) {
    if (auto read = read_custom_types(what); !read)
      return std::unexpected(std::move(read.error()));
    texts written;
    written.reserve(values.size());
    for (std::size_t i = 0; i < what.params.size(); ++i) {
      const auto column = what.params[i].column;
      const auto v = values[i].view();
      const auto type = type_of(what, i);
      written.push_back(to_column_text(v, type));
      if (!written.back() && !v.is_null())
        return misfit(what.params[i].what == placeholder::meaning::now
                        ? ":now"
                        : to_.columns()[column].name,
                      v, type);
    }
    return send(what.text, written);
  }

private:
  Oid type_of(const statement& what, std::size_t param) {
    if (!to_.has_custom(event::insert))
      return types_[what.params[param].column];
    return custom_types_[what.text][param];
  }

  expected<void> read_custom_types(const statement& what) {
    if (!to_.has_custom(event::insert) || what.params.empty()
        || custom_types_.contains(what.text))
      return {};
    return placeholder_types(in_, what.text)
      .transform([&](std::vector<Oid> types) {
        types.resize(what.params.size());
        custom_types_[what.text] = std::move(types);
      });
  }

  expected<std::vector<value>> send(const std::string& text,
                                    const texts& values) {
    const auto answer = in_.run(text, values, reuse_);
    if (!answer && !in_.commits_each())
      fatal_error_ = answer.error();
    if (!answer)
      return std::unexpected(answer.error());
    row_set::builder out{{"id"}};
    for (const auto& row : answer->rows)
      if (auto added = add_cell(out, row.empty() ? "" : row[0],
                                answer->first_type, false);
          !added)
        return std::unexpected(std::move(added.error()));
    return first_values(*std::move(out).finish());
  }

  caller_connection& in_;
  const table& to_;
  caller_connection::reuse reuse_;
  std::optional<failure> fatal_error_;
  std::vector<Oid> types_; ///< of the table's columns
  std::map<std::string, std::vector<Oid>> custom_types_; ///< by statement
};

/// Announces the rows when the transaction commits, and not at all if it does
/// not.
expected<void> announce(caller_connection& in, const table& to,
                        const written_groups& groups) {
  return announcement_of(dialect{}, to, groups.all())
    .and_then([&in](const announcement& what) {
      texts written;
      for (const auto& v : what.values)
        written.emplace_back(*v.view().as_text());
      return in.run(what.text, written).transform([](const auto&) {});
    });
}

expected<std::vector<row_id>> write(caller_connection& in, const table& to,
                                    const new_rows& rows, enqueue_options how) {
  using reuse = caller_connection::reuse;
  row_writer writes{in, to, rows.count > 1 ? reuse::yes : reuse::no};
  if (auto found = writes.find_types(); !found)
    return std::unexpected(std::move(found.error()));
  // These statements run with and without Citus, so no query has to detect it.
  const dialect sql{/*for_citus=*/true};
  written_groups groups{to};
  auto ids = insert_all(
    sql, to, how.announce ? groups.noting(rows) : rows,
    [&writes](const auto& what, std::span<const value> values) {
      return writes.run(*what, values);
    });
  // A unique job goes on without a query that the server has refused.
  if (ids && writes.fatal_error())
    return std::unexpected(*writes.fatal_error());
  if (ids && how.announce)
    if (auto told = announce(in, to, groups); !told)
      return std::unexpected(std::move(told.error()));
  return ids;
}

/// An insert outside of a transaction is committed by itself. When the session
/// is lost meanwhile, nobody knows whether the row is there.
failure lost_with(const caller_connection& in, failure why) {
  return in.commits_each() && why.is_session_lost() ? sql::unknown_after(why)
                                                    : std::move(why);
}

/// Checks that rows can be announced before any is written, since one that is
/// committed by itself could not be taken back.
expected<void> check_announced(const caller_connection& in, const table& to,
                               enqueue_options how) {
  if (!how.announce)
    return {};
  if (in.commits_each())
    return refuse(
      errc::invalid_setting,
      "notifications need a transaction, and " + in.transaction_advice());
  return dialect{}.channel(to).transform([](const auto&) {});
}

row_id first_of(std::vector<row_id> ids) {
  return std::move(ids.front());
}

} // namespace

expected<row_id> insert_row(caller_connection& in, const table& to,
                            const new_rows& row, enqueue_options how) {
  if (wants_transaction(to) || row.debounces)
    return insert_rows(in, to, row, how).transform(first_of);
  return check_announced(in, to, how)
    .and_then([&] { return write(in, to, row, how); })
    .transform(first_of)
    .transform_error([&](failure why) {
      return of_insert(lost_with(in, std::move(why)), to);
    });
}

expected<std::vector<row_id>> insert_rows(caller_connection& in,
                                          const table& to, const new_rows& rows,
                                          enqueue_options how) {
  if (rows.count == 0)
    return std::vector<row_id>{};
  return check_announced(in, to, how)
    .and_then([&] {
      return in.in_savepoint("inbox_enqueue",
                             [&] { return write(in, to, rows, how); });
    })
    .transform_error(
      [&to](failure why) { return of_insert(std::move(why), to); });
}

} // namespace inbox::postgres
