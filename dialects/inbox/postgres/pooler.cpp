#include "inbox/postgres/pooler.hpp"

#include <string>

namespace inbox::postgres {

namespace {

/// A pooler with several free processes may give the same one twice by chance,
/// and so we look more than once.
constexpr int looks = 3;

expected<int> ask_number(link& on, const char* text, deadline until) {
  return on.ask(text, until).transform([](const result_ptr& told) {
    return std::stoi(PQgetvalue(told.get(), 0, 0));
  });
}

expected<int> process_of(link& on, deadline until) {
  return ask_number(on, "SELECT pg_backend_pid()", until);
}

/// While the other session is in a transaction, nobody else has its process. If
/// that process was ours before, or if ours has changed now, sessions are lent
/// by transaction.
/// @param first the process of an earlier statement. A pooler that rotates two
///        processes would otherwise give each session the same one every time.
expected<bool> is_shared(link& on, link& other, int first, deadline until) {
  const auto before = process_of(on, until);
  if (!before)
    return std::unexpected(before.error());
  const auto theirs = ask_number(other, "BEGIN; SELECT pg_backend_pid()",
                                 until);
  if (!theirs)
    return std::unexpected(theirs.error());
  const auto after = process_of(on, until);
  if (auto ended = other.run("COMMIT", until); !ended)
    return std::unexpected(ended.error());
  return after.transform([&](int now) {
    return *theirs == first || *before != first || now != first;
  });
}

expected<pooler> find_pooler(link& on, const address& where, duration timeout) {
  const auto process = process_of(on, within(timeout));
  if (!process)
    return std::unexpected(process.error());
  if (*process == PQbackendPID(on.raw()))
    return pooler::none;
  link other;
  if (auto in = other.open(where, timeout); !in)
    return std::unexpected(in.error());
  const auto until = within(timeout);
  if (auto allowed = check_transactions(other, until); !allowed)
    return std::unexpected(allowed.error());
  // No transaction may come between this and the first look.
  const auto first = process_of(on, until);
  if (!first)
    return std::unexpected(first.error());
  for (int look = 0; look < looks; ++look) {
    const auto shared = is_shared(on, other, *first, until);
    if (!shared)
      return std::unexpected(shared.error());
    if (*shared)
      return pooler::by_transaction;
  }
  return pooler::by_session;
}

} // namespace

expected<void> check_pooler(pooling& through, link& on, const address& where,
                            duration timeout) {
  if (through.is_expected)
    return {};
  if (through.found == pooler::unknown) {
    const auto found = find_pooler(on, where, timeout);
    if (!found)
      return std::unexpected(found.error());
    through.found = *found;
  }
  if (through.found != pooler::by_transaction)
    return {};
  return refuse(errc::connect,
                "the server is behind a transaction pooler (PgBouncer's "
                "pool_mode = transaction); set prepared_statements = false for "
                "the row lock and lease forms; for the advisory form and "
                "listen_notify, connect directly or through a session pooler");
}

expected<void> check_transactions(link& on, deadline until) {
  const auto begun = on.ask("BEGIN", until);
  if (begun) {
    on.roll_back(until);
    return on.usable();
  }
  // PgBouncer gives all of its errors the same code.
  if (begun.error().message().find("statement pooling") == std::string::npos)
    return std::unexpected(begun.error());
  return refuse(errc::connect,
                "the server is behind PgBouncer in statement pooling mode, "
                "which allows no transactions; set its pool_mode to "
                "transaction or session");
}

} // namespace inbox::postgres
