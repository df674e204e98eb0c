#include "inbox/mysql/errors.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <cppconn/exception.h>

#include "inbox/mysql/tls.hpp"
#include "inbox/store/schema/needed_tables.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::mysql {

namespace {

constexpr std::string_view prefix = "MySQL ";

// Numbers as the servers' manuals list them; those from 2000 to 2999 are the
// client library's.
constexpr std::pair<int, errc> by_number[] = {
  {1020, errc::conflict},        // record changed since last read
  {1021, errc::full},            // disk full
  {1040, errc::connect},         // too many connections
  {1041, errc::full},            // out of memory
  {1044, errc::login_refused},   // access denied to the database
  {1045, errc::login_refused},   // access denied
  {1047, errc::connection_lost}, // a Galera node rejects queries
  {1048, errc::constraint},      // column cannot be null
  {1049, errc::login_refused},   // unknown database
  {1051, errc::schema},          // unknown table
  {1053, errc::connection_lost}, // shutdown in progress
  {1054, errc::schema},          // unknown column
  {1062, errc::constraint},      // duplicate
  {1109, errc::schema},          // unknown table in a clause
  {1114, errc::full},            // table full
  {1146, errc::schema},          // no such table
  {1152, errc::connection_lost}, // aborted
  {1153, errc::too_large},       // packet
  {1158, errc::connection_lost}, // the server could not read or write
  {1159, errc::connection_lost},
  {1160, errc::connection_lost},
  {1161, errc::connection_lost},
  {1176, errc::schema},     // no such key
  {1203, errc::connect},    // too many of this user
  {1205, errc::busy},       // lock wait
  {1213, errc::conflict},   // deadlock
  {1216, errc::constraint}, // foreign keys
  {1217, errc::constraint},
  {1226, errc::connect},    // a user's resource
  {1264, errc::constraint}, // out of range
  {1265, errc::constraint}, // truncated
  {1290, errc::read_only},  // an option like --read-only
  {1292, errc::constraint}, // wrong value
  {1317, errc::timed_out},  // interrupted
  {1364, errc::constraint}, // no default
  {1366, errc::constraint}, // wrong value
  {1406, errc::constraint}, // too long
  {1451, errc::constraint}, // foreign keys
  {1452, errc::constraint},
  {1690, errc::constraint},      // out of range
  {1698, errc::login_refused},   // access denied
  {1792, errc::read_only},       // in a read-only transaction
  {1820, errc::login_refused},   // password expired
  {1836, errc::read_only},       // read-only mode
  {1862, errc::login_refused},   // password expired
  {1927, errc::connection_lost}, // killed
  {1969, errc::timed_out},       // max_statement_time
  {2002, errc::connection_lost},
  {2003, errc::connection_lost},
  {2005, errc::connection_lost},
  {2006, errc::connection_lost},
  {2012, errc::connection_lost},
  {2013, errc::connection_lost},
  {2014, errc::connection_lost}, // an answer was left unread
  {2020, errc::too_large},
  {2026, errc::connection_lost},
  {2027, errc::connection_lost}, // malformed packet
  {2055, errc::connection_lost},
  {2059, errc::login_refused},
  {2061, errc::login_refused},
  {3024, errc::timed_out},
  {3032, errc::connection_lost}, // offline mode
  {3058, errc::conflict},
  {3100, errc::connection_lost}, // the member has left its group
  {3101, errc::conflict},        // rolled back for another member of the group
  {3118, errc::login_refused},
  {3140, errc::constraint},    // not JSON
  {3159, errc::login_refused}, // require_secure_transport
  {3572, errc::busy},
  {3819, errc::constraint},
  {3988, errc::constraint}, // a letter that the column does not know
  {4025, errc::constraint},
  {4031, errc::connection_lost},
  {4151, errc::login_refused},
};

/// What to do about a failure, where the server's own words do not say it.
std::string_view advice(int number, errc code) noexcept {
  if (number == 1461)
    return "; raise the server's max_prepared_stmt_count or lower the pool's "
           "size";
  if (number == 1047)
    return "; this node of the cluster is not ready, so the connection is "
           "closed and opened again";
  if (number == 1665)
    return "; set the server's binlog_format to ROW or MIXED";
  switch (code) {
    case errc::read_only:
      return "; the connection will be reopened, to a writable server if the "
             "host name leads to one";
    case errc::full: return "; make room on the server's disk";
    case errc::connect:
      return "; lower the pool's size, or raise the server's max_connections "
             "or the user's own limit";
    case errc::busy:
      return "; the statement waited for a lock held by another connection, "
             "see information_schema.innodb_trx";
    case errc::schema:
      return "; create what is missing or correct the description";
    case errc::too_large:
      return "; raise max_allowed_packet, or store the value elsewhere and put "
             "a reference to it in the job";
    default: return "";
  }
}

/// The message in one line, without the secret.
std::string cleaned(std::string_view message, std::string_view secret) {
  std::string text{message};
  for (auto at = secret.empty() ? text.npos : text.find(secret);
       at != text.npos; at = text.find(secret, at + 3))
    text.replace(at, secret.size(), "***");
  std::ranges::replace(text, '\n', ' ');
  return text;
}

int number_in(const std::exception& thrown) {
  const auto* known = dynamic_cast<const ::sql::SQLException*>(&thrown);
  return known ? known->getErrorCode() : 0;
}

failure coded_failure(errc code, std::string text, int number) {
  const auto migration = number == 1146 ? store::migration_advice(text)
                                        : std::string_view{};
  text += migration.empty() ? advice(number, code) : migration;
  failure f{code, std::move(text)};
  return number == 0 ? f
                     : std::move(f).with_native(std::string{prefix}
                                                + std::to_string(number));
}

} // namespace

errc classify(int number, std::string_view message) noexcept {
  // An error in a trigger hides the one that ended its statement.
  if ((number == 1709 || number == 1710)
      && message.find("interrupted") != message.npos)
    return errc::timed_out;
  // This number stands for many errors, and only the words tell that it is
  // about size.
  if (number == 1105 && message.find("max_long_data_size") != message.npos)
    return errc::too_large;
  const auto* found = std::ranges::find(by_number, number,
                                        [](const auto& e) { return e.first; });
  if (found != std::end(by_number))
    return found->second;
  return message.contains("No space left on") ? errc::full : errc::statement;
}

failure to_failure(const std::exception& thrown, std::string_view secret) {
  const auto number = number_in(thrown);
  return coded_failure(classify(number, thrown.what()),
                       cleaned(thrown.what(), secret), number);
}

failure login_failure(const std::exception& thrown, const address& where) {
  const auto number = number_in(thrown);
  // Any other failure before the session stands means that the database could
  // not be reached.
  auto code = classify(number, thrown.what());
  if (code != errc::login_refused)
    code = errc::connect;
  auto text = cleaned(thrown.what(), where.password);
  if (code == errc::login_refused)
    text += "; check user, password and database in the URL";
  if (const auto hint = tls_advice(where, number); !hint.empty())
    return failure{code, text.append(hint)}.with_native(
      std::string{prefix} + std::to_string(number));
  if (code != errc::login_refused && number >= 2000 && number < 3000)
    return failure{code, std::move(text)
                           + "; check host and port in the URL and that the "
                             "server runs"}
      .with_native(std::string{prefix} + std::to_string(number));
  return coded_failure(code, std::move(text), number);
}

int number_of(const failure& f) noexcept {
  const std::string_view native{f.native()};
  if (!native.starts_with(prefix))
    return 0;
  return leading_number<int>(native.substr(prefix.size())).value_or(0);
}

bool is_denied(const failure& f) noexcept {
  const auto number = number_of(f);
  return number == 1142 || number == 1143;
}

bool is_of_one_row(const failure& f) noexcept {
  switch (f.code()) {
    case errc::statement:
    case errc::constraint:
    case errc::too_large:
    case errc::wrong_type:
    case errc::missing_role:
    case errc::busy:
    case errc::full:
    case errc::schema: return true;
    default: return false;
  }
}

bool is_stale(const failure& f) noexcept {
  switch (number_of(f)) {
    case 1176: // the index that a claim names is gone
    case 1243: // no such prepared statement
    case 1615: return true;
    default: return false;
  }
}

} // namespace inbox::mysql
