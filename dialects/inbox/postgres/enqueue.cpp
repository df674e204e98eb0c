#include "inbox/postgres/enqueue.hpp"

#include <algorithm>
#include <map>

#include <pqxx/except>

#include "inbox/postgres/dialect.hpp"
#include "inbox/postgres/errors.hpp"
#include "inbox/postgres/pqxx.hpp"
#include "inbox/postgres/signal.hpp"
#include "inbox/postgres/wire.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/statements/announcement.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/store/signals.hpp"
#include "inbox/values/hex.hpp"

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

/// A query of the placeholders' types of a custom insert, in their order.
constexpr const char* placeholders_text
  = "SELECT pg_catalog.unnest(parameter_types)::pg_catalog.oid FROM "
    "pg_catalog.pg_prepared_statements WHERE name = 'inbox_custom_insert'";

/// Types that users define, such as domains, have numbers from here on.
constexpr Oid first_made_by_users = 16'384;

tl::unexpected<failure> misfit(const std::string& column, const value_view& v,
                               Oid type) {
  return refuse(errc::wrong_type,
                "a " + std::string{to_string(v.kind())} + " (" + v.to_display()
                  + ") does not fit the column \"" + column
                  + "\", whose type has OID " + std::to_string(type));
}

/// What the server says, without the detail, which may quote a row.
failure failure_of(const pqxx::sql_error& e) {
  std::string_view text{e.what()};
  text = text.substr(0, text.find('\n'));
  if (const auto at = text.find(":  "); at != std::string_view::npos)
    text.remove_prefix(at + 3);
  return failure{classify(e.sqlstate()), std::string{text}}.with_native(
    e.sqlstate());
}

/// Turns the exceptions of libpqxx into failures.
template <class F>
auto guarded(F call) -> decltype(call()) {
  try {
    return call();
  } catch (const pqxx::broken_connection& e) {
    return refuse(errc::connection_lost, scrub(e.what(), {}));
  } catch (const pqxx::sql_error& e) {
    return tl::make_unexpected(failure_of(e));
  } catch (const std::exception& e) {
    return refuse(errc::statement, scrub(e.what(), {}));
  }
}

/// Runs texts in a transaction. One that is run twice in a row is prepared,
/// since the server takes longer to parse an insert of a thousand rows than to
/// run it.
class insert_runner {
public:
  explicit insert_runner(pqxx::transaction_base& in) : in_{in} {}

  pqxx::result run(const std::string& text, const texts& values) {
    if (text != last_) {
      forget();
      last_ = text;
      return run_with(in_, text, values);
    }
    if (!is_prepared_)
      in_.conn().prepare(name, text);
    is_prepared_ = true;
    return run_prepared(in_, name, values);
  }

  /// Gives up what is prepared.
  /// @pre the transaction has not failed, or has gone back to a savepoint.
  void forget() {
    if (std::exchange(is_prepared_, false))
      in_.conn().unprepare(name);
  }

private:
  static constexpr const char* name = "inbox_enqueue";

  pqxx::transaction_base& in_;
  std::string last_;
  bool is_prepared_ = false;
};

Oid base_type(pqxx::transaction_base& in, Oid type) {
  return type < first_made_by_users
           ? type
           : run_with(in, base_text, {std::to_string(type)})[0][0].as<Oid>();
}

/// A custom insert may put a value anywhere, so that only the server knows its
/// type.
std::vector<Oid> placeholder_types(pqxx::transaction_base& in,
                                   const std::string& text) {
  run_with(in, "PREPARE inbox_custom_insert AS " + text, {});
  const auto found = run_with(in, placeholders_text, {});
  run_with(in, "DEALLOCATE inbox_custom_insert", {});
  std::vector<Oid> types;
  for (const auto& row : found)
    types.push_back(base_type(in, row[0].as<Oid>()));
  return types;
}

/// Runs statements about rows with libpqxx, and throws what libpqxx throws.
class row_writer {
public:
  row_writer(pqxx::transaction_base& in, const table& to, insert_runner& by)
    : in_{in}, to_{to}, by_{by}, types_(to.columns().size()) {
    if (to.has_custom(event::insert))
      return;
    const dialect speaks;
    const auto name = sql::writer{speaks}.name(to.name()).finish().text;
    for (const auto& row : run_with(in, types_text, {name})) {
      const auto column = std::ranges::find(
        to.columns(), std::string_view{row[0].c_str()}, &table_column::name);
      if (column == to.columns().end())
        continue;
      types_[static_cast<std::size_t>(column - to.columns().begin())]
        = base_type(in, row[1].as<Oid>());
    }
  }

  expected<std::vector<value>> run(const statement& what,
                                   std::span<const value> values) {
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
    auto& types = custom_types_[what.text];
    if (types.empty())
      types = placeholder_types(in_, what.text);
    return types.at(param);
  }

  expected<std::vector<value>> send(const std::string& text,
                                    const texts& values) {
    const auto answer = by_.run(text, values);
    row_set::builder out{{"id"}};
    for (const auto& row : answer)
      if (auto added = add_cell(out, {row[0].c_str(), row[0].size()},
                                answer.column_type(0), false);
          !added)
        return tl::make_unexpected(std::move(added.error()));
    return first_values(*std::move(out).finish());
  }

  pqxx::transaction_base& in_;
  const table& to_;
  insert_runner& by_;
  std::vector<Oid> types_; ///< of the table's columns
  std::map<std::string, std::vector<Oid>> custom_types_; ///< by statement
};

/// Announces the rows when the transaction commits, and not at all if it does
/// not.
expected<void> announce(pqxx::transaction_base& in, const table& to,
                        const written_groups& groups) {
  return announcement_of(dialect{}, to, groups.all())
    .map([&in](const announcement& what) {
      texts written;
      for (const auto& v : what.values)
        written.emplace_back(*v.view().as_text());
      run_with(in, what.text, written);
    });
}

expected<std::vector<row_id>> write(pqxx::transaction_base& in, const table& to,
                                    const new_rows& rows, insert_runner& by,
                                    enqueue_options how) {
  return guarded([&]() -> expected<std::vector<row_id>> {
    row_writer writes{in, to, by};
    written_groups groups{to};
    auto ids = insert_all(
      dialect{}, to, how.announce ? groups.noting(rows) : rows,
      [&writes](const auto& what, std::span<const value> values) {
        return writes.run(*what, values);
      });
    if (ids && how.announce)
      if (auto told = announce(in, to, groups); !told)
        return tl::make_unexpected(std::move(told.error()));
    return ids;
  });
}

/// By `run_with`, because libpqxx 6 aborts a transaction when `exec` fails.
expected<void> run(pqxx::transaction_base& in, const char* text) {
  return guarded([&]() -> expected<void> {
    run_with(in, text, {});
    return {};
  });
}

expected<std::vector<row_id>> write_all(pqxx::transaction_base& in,
                                        const table& to, const new_rows& rows,
                                        enqueue_options how) {
  if (auto opened = run(in, "SAVEPOINT inbox_enqueue"); !opened)
    return tl::make_unexpected(std::move(opened.error()));
  insert_runner by{in};
  const auto forget = [&by]() -> expected<void> {
    by.forget();
    return {};
  };
  auto ids = write(in, to, rows, by, how);
  if (ids)
    if (auto forgotten = guarded(forget); !forgotten)
      ids = tl::make_unexpected(std::move(forgotten.error()));
  if (ids)
    return run(in, "RELEASE inbox_enqueue").map([&ids] {
      return std::move(*ids);
    });
  // When this fails, the session is gone, and the rows with it.
  if (run(in, "ROLLBACK TO inbox_enqueue")) {
    run(in, "RELEASE inbox_enqueue");
    guarded(forget);
  }
  return ids;
}

/// Whether each statement is committed by itself, as in a pqxx::nontransaction.
bool commits_each(const pqxx::transaction_base& in) {
  return dynamic_cast<const pqxx::dbtransaction*>(&in) == nullptr;
}

/// An insert outside of a transaction is committed by itself. When the session
/// is lost meanwhile, nobody knows whether the row is there.
failure lost_with(const pqxx::transaction_base& in, failure why) {
  return commits_each(in) && why.is_session_lost() ? sql::unknown_after(why)
                                                   : std::move(why);
}

/// Checks that rows can be announced before any is written, since one that is
/// committed by itself could not be taken back.
expected<void> check_announced(const pqxx::transaction_base& in,
                               const table& to, enqueue_options how) {
  if (!how.announce)
    return {};
  if (commits_each(in))
    return refuse(errc::invalid_setting,
                  "notifications need a transaction, and pqxx::nontransaction "
                  "is not one; use pqxx::work");
  return dialect{}.channel(to).map([](const auto&) {});
}

/// A value as the server reads it for a placeholder of any fitting type.
std::optional<std::string> to_untyped_text(const value_view& v) {
  if (v.is_null())
    return std::nullopt;
  if (const auto time = v.as_time())
    return to_rfc3339(*time);
  return v.kind() == value_kind::bytes ? "\\x" + to_hex(*v.as_octets())
                                       : id_text(v);
}

row_id first_of(std::vector<row_id> ids) {
  return std::move(ids.front());
}

} // namespace

namespace detail {

expected<row_id> enqueue(pqxx::transaction_base& in, const table& to,
                         const new_rows& row, enqueue_options how) {
  if (wants_transaction(to) || row.debounces)
    return enqueue_many(in, to, row, how).map(first_of);
  insert_runner by{in};
  return check_announced(in, to, how)
    .and_then([&] { return write(in, to, row, by, how); })
    .map(first_of)
    .map_error([&](failure why) {
      return of_insert(lost_with(in, std::move(why)), to);
    });
}

expected<std::vector<row_id>> enqueue_many(pqxx::transaction_base& in,
                                           const table& to,
                                           const new_rows& rows,
                                           enqueue_options how) {
  if (rows.count == 0)
    return std::vector<row_id>{};
  return check_announced(in, to, how)
    .and_then([&] { return write_all(in, to, rows, how); })
    .map_error([&to](failure why) { return of_insert(std::move(why), to); });
}

} // namespace detail

expected<row_id> enqueue(pqxx::transaction_base& in, const subscription& queue,
                         const new_row& row, enqueue_options how,
                         time_point now) {
  return detail::enqueue(in, queue.description, rows_of(queue, {&row, 1}, now),
                         how)
    .map_error(naming(queue));
}

expected<std::vector<row_id>> enqueue_many(pqxx::transaction_base& in,
                                           const subscription& queue,
                                           std::span<const new_row> rows,
                                           enqueue_options how,
                                           time_point now) {
  return detail::enqueue_many(in, queue.description, rows_of(queue, rows, now),
                              how)
    .map_error(naming(queue));
}

expected<signal_result> send_signal(pqxx::transaction_base& transaction,
                                    const subscription& queue,
                                    const job_signal& signal, time_point now) {
  if (commits_each(transaction))
    return refuse(errc::invalid_setting,
                  "a signal needs a transaction, and pqxx::nontransaction is "
                  "not one; use pqxx::work");
  const auto run_one = [&](const std::string& text,
                           std::span<const value> values) {
    return guarded([&]() -> expected<std::vector<value>> {
      texts written;
      for (const auto& one : values)
        written.push_back(to_untyped_text(one));
      std::vector<value> first;
      for (const auto& row : run_with(transaction, text, written))
        first.emplace_back(row[0].c_str());
      return first;
    });
  };
  const dialect speaks;
  const auto belongs_to = [&transaction](void* client) {
    return &static_cast<pqxx::transaction_base*>(client)->conn()
           == &transaction.conn();
  };
  return write_signal({.sql = speaks, .run = run_one, .belongs_to = belongs_to},
                      queue, signal, now);
}

} // namespace inbox::postgres
