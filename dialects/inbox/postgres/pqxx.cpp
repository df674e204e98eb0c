#include "inbox/postgres/pqxx.hpp"

#include <pqxx/prepared_statement>

// From 7.10 on, one name runs texts and prepared statements.
#define INBOX_PQXX_RUNS_BY_EXEC                                                \
  (PQXX_VERSION_MAJOR > 7                                                      \
   || (PQXX_VERSION_MAJOR == 7 && PQXX_VERSION_MINOR >= 10))

namespace inbox::postgres {

namespace {

/// Hands the values on as libpqxx takes them: without a copy.
template <class Run>
pqxx::result with(const texts& values, Run run) {
#if PQXX_VERSION_MAJOR < 7
  std::vector<const char*> seen;
  for (const auto& v : values)
    seen.push_back(v ? v->c_str() : nullptr);
  return run(pqxx::prepare::make_dynamic_params(seen));
#else
  pqxx::params seen;
  seen.reserve(values.size());
  for (const auto& v : values)
    if (v)
      seen.append(pqxx::zview{*v});
    else
      seen.append();
  return run(seen);
#endif
}

} // namespace

pqxx::result run_with(pqxx::transaction_base& in, const std::string& text,
                      const texts& values) {
  return with(values, [&](const auto& params) {
#if INBOX_PQXX_RUNS_BY_EXEC
    return in.exec(text, params);
#else
    return in.exec_params(text, params);
#endif
  });
}

pqxx::result run_prepared(pqxx::transaction_base& in, const std::string& name,
                          const texts& values) {
  return with(values, [&](const auto& params) {
#if INBOX_PQXX_RUNS_BY_EXEC
    return in.exec(pqxx::prepped{name}, params);
#else
    return in.exec_prepared(name, params);
#endif
  });
}

#if PQXX_VERSION_MAJOR < 7

lent_connection::lent_connection(PGconn* lent)
  : connectionpolicy{{}},
    connection_base{static_cast<connectionpolicy&>(*this)},
    lent_{lent} {
  init();
}

lent_connection::~lent_connection() noexcept {
  close();
}

lent_connection::handle lent_connection::do_startconnect(handle now) {
  // libpqxx asks twice while it connects. After a loss there is nothing to
  // give, and it reports a broken connection instead of opening another.
  return now ? now : std::exchange(lent_, nullptr);
}

borrowed_transaction::borrowed_transaction(pqxx_connection& lent)
  : pqxx::internal::namedclass{"borrowed_transaction"},
    pqxx::dbtransaction{lent} {
  Begin(); // only then does libpqxx report a commit or an abort
}

borrowed_transaction::~borrowed_transaction() noexcept {
  ending_ = true; // libpqxx aborts what is open, which is no misuse
  End();
}

pqxx::result borrowed_transaction::do_exec(const char query[]) {
  return direct_exec(query);
}

#else

borrowed_transaction::borrowed_transaction(pqxx_connection& lent)
  : pqxx::dbtransaction{lent} {
  register_transaction();
}

borrowed_transaction::~borrowed_transaction() noexcept {
  ending_ = true; // libpqxx aborts what is open, which is no misuse
  close();
}

#endif

void borrowed_transaction::note_misuse(const char* call) {
  if (!ending_)
    misuse_ = call;
}

} // namespace inbox::postgres
