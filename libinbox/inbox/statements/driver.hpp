#pragma once

#include <chrono>
#include <memory>
#include <span>
#include <string>

#include "inbox/statements/dialect.hpp"
#include "inbox/statements/handler_client.hpp"
#include "inbox/statements/number_locks.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/statements/prober.hpp"
#include "inbox/statements/table_facts.hpp"
#include "inbox/statements/trip.hpp"
#include "inbox/values/outgoing.hpp"

namespace inbox {

/// What one ad-hoc statement gave back.
struct execution {
  shared_rows rows;           ///< Never null; empty without a result.
  std::uint64_t affected = 0; ///< Rows inserted, updated or deleted.
};

/// One database connection. Used by one thread at a time, which may block in
/// each call up to the statement time-out; `interrupt` alone may be called
/// from any thread at any time.
class connection : public prober {
public:
  /// Connects and logs in.
  /// @returns `errc::connect` or `errc::login_refused`; never a credential.
  virtual expected<server_facts> open() = 0;

  /// Prepares every statement, and so checks tables, columns and types.
  /// @returns `errc::schema` naming table and statement (C-103).
  virtual expected<void> prepare(const shared_statements& statements) = 0;

  /// Runs one trip. Every part gets exactly one result, also when the session
  /// is lost on the way.
  /// @param now the instant bound as now; a lease starts from it.
  virtual trip_result run(const trip& request, time_point now) = 0;

  /// Runs trips of the lease form in one commit. Each may settle rows and claim
  /// others.
  /// @returns nothing when they have to run one by one, since one was refused
  ///          or the database cannot do it. Nothing was written then.
  virtual std::optional<std::vector<trip_result>>
  run_as_one(std::span<const trip* const> requests, time_point now) {
    (void)requests;
    (void)now;
    return std::nullopt;
  }

  /// Runs one statement with these values, one for each placeholder.
  virtual expected<execution>
  execute(std::string_view text, std::span<const value> values) = 0;

  virtual expected<void> begin() = 0;
  /// @returns `errc::outcome_unknown` when the session ended in the commit.
  virtual expected<void> commit() = 0;
  virtual void roll_back() noexcept = 0;

  /// Lends the session to a handler that writes in the open transaction. Null
  /// where there is no client library to write by. Nothing else may use the
  /// session until `lent_client::let_go`.
  virtual std::unique_ptr<lent_client> lend() { return nullptr; }

  /// Gives the session over to handlers, for queries of their own. Nothing else
  /// may use it from now on. Null where there is no client library.
  virtual std::unique_ptr<handler_client> serve_handlers() { return nullptr; }

  /// Tells of one of a queue's tables, its own or its dead letters'; changes
  /// nothing. What tells nothing is not checked.
  /// @returns `errc::schema` when there is no such table.
  virtual expected<table_facts> examine(const subscription& of,
                                        const table_name& which) {
    (void)of;
    (void)which;
    return table_facts{};
  }

  /// The database's clock; for the skew check and for `doctor`.
  virtual expected<time_point> clock() = 0;

  /// True from the moment the session is known to be unusable.
  virtual bool is_lost() const noexcept = 0;

  /// True when the database has closed its end of the session, as far as this
  /// host knows. Asks the database nothing; any thread, while no call is under
  /// way.
  virtual bool has_ended() const noexcept { return is_lost(); }

  /// Ends a call under way as soon as possible and makes the session
  /// unusable. Any thread.
  virtual void interrupt() noexcept = 0;

  /// Begins a transaction whose statements may share round trips, up to the
  /// first one without values, such as a savepoint. No trip may start in it.
  virtual expected<void> begin_pipelined() { return begin(); }

  /// Runs a statement whose result is not needed. In such a transaction it may
  /// be sent with the next call, which then returns its error.
  virtual expected<void> execute_pipelined(std::string_view text,
                                           std::span<const value> values) {
    return execute(text, values).transform([](const execution&) {});
  }

  /// Whether claims can begin after `claim_order::after`. Any thread.
  virtual bool resumes_claims() const noexcept { return false; }

  /// Makes later statements fail with `errc::busy` if they wait longer than
  /// this for a lock. Zero is the shortest wait that the database offers, and
  /// nothing restores the connection's own limit. SQLite has one lock for all
  /// writes, and waits for it as usual.
  /// @pre no transaction is open.
  virtual void limit_lock_waits(std::optional<duration> limit) { (void)limit; }

  /// Like `execute_pipelined`. The result arrives by the end of the next
  /// `execute` or `commit` that succeeds.
  [[nodiscard]] virtual expected<void>
  read_pipelined(std::string_view text, std::span<const value> values,
                 const std::function<void(const execution&)>& on_result) {
    return execute(text, values).transform(on_result);
  }

  /// Like `execute`, for a query that is repeated many times a second. It may
  /// fail instead of waiting for a lock. If no table has changed, it may return
  /// a result that is up to 70 ms old.
  [[nodiscard]] virtual expected<execution>
  execute_probe(std::string_view text, std::span<const value> values) {
    return execute(text, values);
  }
};

/// Told by the database: there are new rows.
struct notification {
  std::string channel; ///< which table's, see `dialect::channel`
  std::string payload; ///< their group; empty for any
};

/// A connection of its own that hears of new rows. One thread, `interrupt`
/// from any. Once a call has failed it is of no more use.
class listener : public prober {
public:
  /// Connects and listens.
  virtual expected<void> open(std::span<const std::string> channels) = 0;

  /// What came within that time; may be nothing.
  virtual expected<std::vector<notification>> wait(duration at_most) = 0;

  /// Ends a call under way as soon as possible. Any thread.
  virtual void interrupt() noexcept = 0;
};

/// A database that can be reached: where it is, how it speaks, how its
/// sessions open. Immutable; any thread.
class database {
public:
  virtual ~database() = default;

  virtual const dialect& speaks() const noexcept = 0;

  /// A connection that is not open yet.
  virtual std::unique_ptr<connection> connect() const = 0;

  /// A listener that is not open yet; null where the database tells of
  /// nothing.
  virtual std::unique_ptr<listener> listen() const { return nullptr; }

  /// Locks that are not open yet.
  /// @returns `errc::unsupported_form`, and why there are none.
  virtual expected<std::unique_ptr<number_locks>> locks() const;

  /// "postgres at db:5432", "sqlite": no user, password or path (C-117).
  virtual const std::string& description() const noexcept = 0;

  /// The bound on one call of a session.
  virtual duration statement_timeout() const noexcept {
    return session_settings{}.statement_timeout;
  }

  /// How long a statement waits for a lock, unless it has a limit of its own.
  virtual duration lock_timeout() const noexcept {
    return statement_timeout() * 3 / 4;
  }

  /// True when its sessions do more than refuse `connection::run_as_one`.
  virtual bool shares_commits() const noexcept { return false; }

  /// True when one session at a time does all the writing (SQLite).
  virtual bool has_one_writer() const noexcept { return false; }

  // A broker is a database without tables of a service's own: each name is a
  // queue, which needs no route.

  /// How every queue of a broker is described; null for any other database.
  virtual const table* messages() const noexcept { return nullptr; }

  /// Sends a message to the queues of its name, in all services. Any thread.
  virtual expected<void> send(const outgoing& message) const;

  /// Lets queues have what is sent from now on, until the answer is dropped.
  /// @param wake called with the name of each message that has come, on any
  ///        thread; it must not wait.
  virtual expected<std::shared_ptr<void>>
  subscribe(std::span<const shared_statements> queues,
            const std::function<void(const std::string& name)>& wake) const;

  /// How long every login has been refused; zero if logins are not being
  /// refused. An unreachable server does not count.
  virtual duration logins_refused_for() const { return {}; }

  /// The same server, with `locks()` that belong to this schema. Null if its
  /// locks do not depend on the schema that it connects to.
  virtual shared_database connecting_to(const std::string&) const { return {}; }

  /// The table's schema if that is on a node which can fail apart from the
  /// others, as the newest connection saw it. Otherwise empty.
  virtual std::string shard_of(const table_name&) const { return {}; }
};

} // namespace inbox
