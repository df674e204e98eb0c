#pragma once

#include <cstdlib>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "inbox/delivery/layer.hpp"
#include "inbox/delivery/transaction.hpp"
#include "inbox/describe/new_rows.hpp"
#include "inbox/statements/pool.hpp"
#include "inbox/statements/sql_statement.hpp"
#include "inbox/table/outbox_tables.hpp"
#include "inbox/transport/relay_settings.hpp"
#include "inbox/transport/sink.hpp"
#include "inbox/values/detail/temporary_handle.hpp"
#include "inbox/values/log.hpp"

namespace inbox {

/// The header by which a message names its record.
inline constexpr std::string_view outbox_id_header = "x-outbox-id";

/// What becomes of a record that cannot be read, or that nobody takes whatever
/// is tried. One that a broker does not take for the moment waits.
enum class unsent : std::uint8_t {
  fail,      ///< The start fails, or the relay ends its service.
  set_aside, ///< It waits, longer each time, or for the next start.
  skip,      ///< It counts as processed.
};

/// When a record has been processed.
enum class processed : std::uint8_t {
  when_handled, ///< A service that tracks the same records acknowledged it.
  when_sent,    ///< Whoever it was sent to has taken it.
};

// "inbox/job_queue.hpp"
template <class Target>
struct job_target;
struct job_options;

/// How a message is recorded in the caller's transaction.
struct record_options {
  /// On Postgres: wakes the relays that use `listen_notify` at the commit.
  bool notify = false;
};

namespace actors {
class outbox_core;
} // namespace actors

namespace detail {

template <class T>
inline constexpr bool is_lent_transaction = false;
template <class Db>
inline constexpr bool is_lent_transaction<transaction<Db>> = true;

/// Set while the program is loaded, by any source that defines INBOX_TESTING.
inline bool is_test_build = false;

#ifdef INBOX_TESTING
inline const bool has_set_test_build = is_test_build = true;
#endif

} // namespace detail

/// Whether outboxes work in this program: always, but in a test build of a
/// service, one that defines INBOX_TESTING, only while the environment variable
/// INBOX_OUTBOX is "on". Such a test needs no table of records.
bool has_outbox();

/// How an outbox works. Plain data.
struct outbox_settings {
  /// One that does not work sends everything as it is.
  bool enabled = has_outbox();
  /// When a record is done.
  processed when = processed::when_handled;
  /// Send for ever what is recorded and not processed, beside any number of
  /// others that do. Without it that is done at the start, and once more after
  /// `resend_after`. The table needs a `retry_after` for it, and on SQLite a
  /// `locked_until`. One service alone can use an outbox with a relay.
  bool relay = false;
  /// How long a message may take until it is sent again.
  duration resend_after = 30s;
  /// What becomes of a record that nobody will ever take. By default
  /// `set_aside` with a `sink`, and otherwise `fail`.
  std::optional<enum unsent> unsent{};
  /// The names that are sent again at the start; all when there are none.
  std::set<std::string, std::less<>> republished{};
  /// How long the start may take for that. The rest waits for the next one.
  duration republish_at_most = 1min;
  /// How long processed records are kept, and what `seen_before` remembers; for
  /// ever unless set.
  std::optional<duration> keep{};
  /// Connections at most in each service that uses it, beside the two of a
  /// relay. All count towards the service's `connection_limit`.
  std::uint32_t connections = 4;
  log_sink log{}; ///< as a service's
  /// Where "now" comes from.
  clock_source clock = host_now;
  relay_settings relaying{}; ///< a relay's batches, order and topic
  /// Where the relay sends, instead of the service's routes. Setting it implies
  /// `relay` and `processed::when_sent`. See also `outbox::relay_to`.
  shared_sink sink{};
};

/// Keeps what a service publishes in a table of its own until it has been
/// processed, and sends it again when it was not. At least once: a process that
/// dies between a message's handling and its record's mark sends it twice.
///
/// `service::use` gives it to a service. Copies share everything. Any thread,
/// once the service has started.
class outbox {
public:
  /// Without a database, which `open` hands over before anything is sent.
  explicit outbox(outbox_settings settings = {});
  /// A refusal of the database is kept for the service's start.
  explicit outbox(pool over, outbox_settings settings = {});

  /// Hands over the database. @returns `errc::invalid_setting` when it has one.
  expected<void> open(pool over);

  /// Records messages of this name in a described struct's table, or in any. A
  /// refusal is kept for the service's start, that of a name told twice too.
  template <described Record>
  outbox& track(std::string name) {
    return track(std::move(name), to_table<Record>());
  }
  /// The same for any table.
  outbox& track(std::string name, expected<table> records);
  /// Records messages of this name in the standard outbox table.
  outbox& track(std::string name) {
    return track(std::move(name), standard_outbox());
  }

  /// Relays all records to a sink: `relay_to(inbox::make_sink(url))`. A record
  /// is processed once the sink has confirmed it. An error is kept for the
  /// service's start.
  /// @pre no service uses the outbox yet.
  outbox& relay_to(expected<shared_sink> target);

  /// Records a message in a handler's transaction, with all that belongs to it,
  /// and has the relay send it after the commit.
  /// @returns the record's id; `errc::no_route` for a name that is not tracked.
  template <class Db>
  expected<value> record(const transaction<Db>& in,
                         const outgoing& message) const {
    return records_of(message.name)
      .and_then([&](const subscription* to) {
        const auto row = row_of(message, *to);
        return enqueue_many(in, *to, std::span<const new_row>{&row, 1});
      })
      .transform(
        [](std::vector<row_id> ids) { return std::move(ids.front()); });
  }
  /// The same for a value of a `published` type, written as JSON.
  template <class Db, published T>
  expected<value> record(const transaction<Db>& in, const T& message) const {
    return output_of<T>::write(message, encoding::json)
      .and_then([&](const outgoing& m) { return record(in, m); });
  }

  /// Records a message in the caller's own transaction. It needs no running
  /// service; a relay sends the message after the commit.
  /// @param in a `pqxx::work`, `SQLite::Database` or `sql::Connection`. Include
  ///        "inbox/postgres/jobs.hpp", or its sibling for the database. Or a
  ///        `PGconn*` or `sqlite3*`, with the database's "c_api.hpp".
  /// @returns the record's id; `errc::no_route` for a name that is not tracked.
  template <class Target, class JobOptions = job_options>
  requires(!detail::is_lent_transaction<std::remove_const_t<Target>>)
    expected<value> record(Target& in, const outgoing& message,
                           record_options options = {})
  const {
    using writer = job_target<std::remove_const_t<Target>>;
    const auto to = records_of(message.name);
    if (!to)
      return std::unexpected(to.error());
    const auto row = row_of(message, **to);
    JobOptions job;
    job.notify = options.notify;
    if constexpr (requires { &writer::add_one; })
      return writer::add_one(in, **to, row, job)
        .transform([](row_id id) -> value { return static_cast<value&&>(id); });
    else
      return writer::add(in, **to, {&row, 1}, job)
        .transform(
          [](std::vector<row_id> ids) -> value { return ids.front(); });
  }
  /// Records a value of a `published` type, written as JSON, in the caller's
  /// own transaction.
  template <class Target, published T>
  requires(!detail::is_lent_transaction<std::remove_const_t<Target>>)
    expected<value> record(Target& in, const T& message,
                           record_options options = {})
  const {
    return output_of<T>::write(message, encoding::json)
      .and_then([&](const outgoing& m) { return record(in, m, options); });
  }

  /// Records a message through a temporary `PGconn*` or `sqlite3*`.
  template <detail::temporary_handle Handle, class Message = outgoing>
  expected<value> record(Handle&& handle, const Message& message,
                         record_options options = {}) const {
    return record(handle, message, options);
  }

  /// The INSERT that records a message, for the transaction of any database
  /// client. It contains the message's id, so commit it only once.
  /// @returns `errc::no_route` for a name that is not tracked; the errors of
  ///          `inbox::insert_statement`.
  expected<sql_statement> insert_statement(const sql_format& format,
                                           const outgoing& message,
                                           record_options options = {}) const {
    const auto records = records_of(message.name);
    if (!records)
      return std::unexpected(records.error());
    return inbox::insert_statement(format, **records,
                                   row_of(message, **records),
                                   {.notify = options.notify});
  }
  /// The INSERT that records a value of a `published` type, written as JSON.
  template <published T>
  expected<sql_statement> insert_statement(const sql_format& format,
                                           const T& message,
                                           record_options options = {}) const {
    return output_of<T>::write(message, encoding::json)
      .and_then([&](const outgoing& written) {
        return insert_statement(format, written, options);
      });
  }

  /// Records what is sent by another publisher than a service's.
  publisher wrap(publisher to) const;

  /// Sends what is not processed, once, by name and then by id.
  /// @returns how many records were sent; why one was not, by `unsent::fail`.
  ///          Unlike a service, it does not wait for a broker that is away.
  expected<std::uint64_t> republish(const publisher& to) const;

  /// Deletes records that were processed before that instant, and what
  /// consumers remember from before it (`seen_before`), a few at a time.
  /// @returns how many.
  expected<std::uint64_t> prune(time_point before) const;

private:
  friend class service;

  expected<const subscription*> records_of(std::string_view name) const;
  new_row row_of(const outgoing& message, const subscription& to) const;

  std::shared_ptr<actors::outbox_core> core_;
};

} // namespace inbox
