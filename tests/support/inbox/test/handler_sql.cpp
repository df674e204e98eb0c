#include "inbox/test/handler_sql.hpp"

#include <memory>

#include <SQLiteCpp/Column.h>
#include <SQLiteCpp/Statement.h>
#include <pqxx/nontransaction>
#include <pqxx/result>

#include "inbox/delivery/handler_adapt.hpp"
#include "inbox/delivery/seen.hpp"
#include "inbox/postgres/transaction.hpp"
#include "inbox/sqlite/transaction.hpp"
#ifdef INBOX_TEST_MARIADB
#include <cppconn/connection.h>
#include <cppconn/resultset.h>
#include <cppconn/statement.h>

#include "inbox/mysql/transaction.hpp"
#endif

namespace inbox::test {

namespace {

std::int64_t run(pqxx::transaction_base& by, const std::string& sql) {
  const auto rows = by.exec(sql);
  return rows.empty() || rows.columns() == 0 || rows[0][0].is_null()
           ? 0
           : rows[0][0].as<std::int64_t>();
}

std::int64_t run(client_of<postgres_db>::connection& by,
                 const std::string& sql) {
  pqxx::nontransaction each{by};
  return run(each, sql);
}

std::int64_t run(SQLite::Database& by, const std::string& sql) {
  SQLite::Statement one{by, sql};
  return one.executeStep() ? one.getColumn(0).getInt64() : 0;
}

#ifdef INBOX_TEST_MARIADB
std::int64_t run(::sql::Connection& by, const std::string& sql) {
  const std::unique_ptr<::sql::Statement> one{by.createStatement()};
  if (!one->execute(sql))
    return 0;
  const std::unique_ptr<::sql::ResultSet> rows{one->getResultSet()};
  return rows->next() ? rows->getInt64(1) : 0;
}
#endif

template <class Client>
run_sql by(Client& client) {
  return [&client](const std::string& sql) { return run(*client, sql); };
}

template <class Db>
auto added_by(transaction<Db>& tx) {
  return [&tx](const subscription& to, const new_row& row) {
    return enqueue_many(tx, to, std::span<const new_row>{&row, 1})
      .transform([](const auto&) {});
  };
}

/// Makes what a test asks for, for the cell's database.
template <class Make>
auto on(cell where, Make make) {
#ifdef INBOX_TEST_MARIADB
  if (is_mariadb(where))
    return make(mysql_db{});
#endif
  return is_postgres(where) ? make(postgres_db{}) : make(sqlite_db{});
}

} // namespace

std::int64_t run_lent(cell where, lent_client& by, const std::string& sql) {
  return on(where, [&]<class Db>(Db) {
    const transaction<Db> in{by};
    return run(*in, sql);
  });
}

handler writes_with_row(cell where, sql_answer how) {
  return on(where, [&how]<class Db>(Db) {
    return adapt([how](std::string_view, context& about, transaction<Db>& tx) {
      const auto record = [&tx](const outbox& in, const outgoing& message) {
        return in.record(tx, message);
      };
      const auto seen = [&tx](const std::string& id) {
        return seen_before(tx, id);
      };
      return how({by(tx), {}, added_by(tx), record, seen}, about);
    });
  });
}

handler asks_itself(cell where, sql_answer how) {
  return on(where, [&how]<class Db>(Db) {
    return adapt([how](std::string_view, client<Db>& own, context& about) {
      return how({{}, by(own)}, about);
    });
  });
}

handler does_both(cell where, sql_answer how) {
  return on(where, [&how]<class Db>(Db) {
    return adapt([how](std::string_view, client<Db>& own, transaction<Db>& tx,
                       context& about) {
      return how({by(tx), by(own)}, about);
    });
  });
}

batch_handler
asks_for_batch(cell where,
               std::function<void(batch<std::string>&, const run_sql&)> how) {
  return on(where, [&how]<class Db>(Db) {
    return adapt(
      [how](batch<std::string>& rows, client<Db>& own) { how(rows, by(own)); });
  });
}

} // namespace inbox::test
