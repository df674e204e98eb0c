#include "clients.hpp"

#ifdef INBOX_TEST_OTHER_CLIENTS

#include <QCoreApplication>
#include <QSqlError>
#include <QSqlQuery>
#include <QVariant>
#include <soci/soci.h>

// The backends' headers would need each driver's include folder.
extern "C" const soci::backend_factory* factory_mysql();
extern "C" const soci::backend_factory* factory_postgresql();
extern "C" const soci::backend_factory* factory_sqlite3();

namespace {

// [soci]
void run(soci::session& session, const inbox::sql_statement& insert) {
  auto query = session.prepare << insert.text;
  for (const auto& value : insert.values)
    query, soci::use(value);
  soci::statement{query}.execute(true);
}
// [soci]

// [qt]
bool run(QSqlQuery& query, const inbox::sql_statement& insert) {
  if (!query.prepare(QString::fromStdString(insert.text)))
    return false;
  for (const auto& value : insert.values)
    query.addBindValue(QString::fromStdString(value));
  return query.exec();
}
// [qt]

using inbox::test::client_login;
using inbox::test::other_client;

other_client open_soci(const client_login& login) {
  const auto option = [](const std::string& name, const std::string& text) {
    return text.empty() ? "" : " " + name + "=" + text;
  };
  const auto options = "dbname=" + login.database + option("user", login.user)
                       + option("password", login.password)
                       + option("host", login.host) + option("port", login.port)
                       + option("unix_socket", login.socket);
  const auto session = std::make_shared<soci::session>();
  if (login.dialect == "sqlite")
    session->open(*factory_sqlite3(), options);
  else
    session->open(login.dialect == "mysql" ? *factory_mysql()
                                           : *factory_postgresql(),
                  options);
  return {.name = "SOCI",
          .placeholders = inbox::placeholder_style::named,
          .command = [session](const std::string& text) { *session << text; },
          .run = [session](const auto& insert) { run(*session, insert); }};
}

class qt_connection {
public:
  explicit qt_connection(const client_login& login) {
    static int arguments = 0;
    static const QCoreApplication loads_drivers{arguments, nullptr};
    const auto* server = login.dialect == "mysql" ? "QMYSQL" : "QPSQL";
    auto database = QSqlDatabase::addDatabase(
      login.dialect == "sqlite" ? "QSQLITE" : server, name_);
    database.setDatabaseName(login.database.c_str());
    database.setHostName(login.host.c_str());
    database.setPort(login.port.empty() ? -1 : std::stoi(login.port));
    if (!login.socket.empty())
      database.setConnectOptions(("UNIX_SOCKET=" + login.socket).c_str());
    if (!database.open(login.user.c_str(), login.password.c_str()))
      throw std::runtime_error{database.lastError().text().toStdString()};
  }
  ~qt_connection() { QSqlDatabase::removeDatabase(name_); }

  void with_query(const std::function<bool(QSqlQuery&)>& call) const {
    QSqlQuery query{QSqlDatabase::database(name_)};
    if (!call(query))
      throw std::runtime_error{query.lastError().text().toStdString()};
  }

private:
  static inline int count = 0;
  QString name_ = QString::number(++count);
};

other_client open_qt(const client_login& login) {
  const auto connection = std::make_shared<qt_connection>(login);
  const auto command = [connection](const std::string& text) {
    connection->with_query(
      [&](auto& query) { return query.exec(text.c_str()); });
  };
  const auto run_insert = [connection](const inbox::sql_statement& insert) {
    connection->with_query([&](auto& query) { return run(query, insert); });
  };
  return {.name = "Qt SQL",
          .placeholders = inbox::placeholder_style::question_mark,
          .command = command,
          .run = run_insert};
}

} // namespace

#endif

std::vector<inbox::test::other_client>
inbox::test::open_other_clients([[maybe_unused]] const client_login& login) {
#ifdef INBOX_TEST_OTHER_CLIENTS
  return {open_soci(login), open_qt(login)};
#else
  return {};
#endif
}
