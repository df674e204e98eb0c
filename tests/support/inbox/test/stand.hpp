#pragma once

// A queue table of a test's own in a real database, and services that serve
// it. Included after CAF_SUITE is named.

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "inbox/actors/service.hpp"
#include "inbox/test/calls.hpp"
#include "inbox/test/place.hpp"

namespace inbox::test {

/// What a table has beside its id, its payload and, in the lease form, its
/// lease.
struct shape {
  bool group = true;
  bool priority = false;
  bool retry_after = true;
  bool attempt = true;
  bool processed_at = false;
  bool headers = false;
  bool last_error = false;
  bool history = false;
  bool partition_key = false;
  bool created_at = false;
  bool unique_key = false;
  bool replaces = false; ///< Of the unique key.
};

/// A row to put into a table by hand.
struct job {
  std::string payload = "x";
  std::optional<std::string> group = "emails";
  std::optional<std::int64_t> id = {};
  std::optional<std::int64_t> priority = {};
  std::optional<std::int64_t> attempt = {};
  std::optional<std::string> headers = {};
  std::optional<duration> due_in = {};
  std::optional<duration> leased_for = {};
  std::optional<std::string> partition_key = {};
  std::optional<duration> age = {};
};

/// A row as it lies in its table.
struct stored {
  std::int64_t id = 0;
  std::optional<std::string> group;
  std::optional<std::int64_t> attempt;
  std::optional<time_point> due;
  std::optional<time_point> locked_until;
  std::optional<time_point> processed_at;
  std::optional<std::string> last_error;
};

/// One test's place, the table `jobs` in it with an audit trigger, and what
/// serves it. Everything goes with it. Used by one thread.
class stand : public reach {
public:
  /// @param server instead of the tests' own.
  explicit stand(cell where, shape has = {}, std::string server = {});
  ~stand();

  cell where() const { return where_; }
  bool is_lease() const { return test::is_lease(where_); }
  bool is_advisory() const { return test::is_advisory(where_); }
  bool counts_at_claim() const { return test::counts_at_claim(where_); }
  bool is_postgres() const { return test::is_postgres(where_); }
  bool is_mariadb() const { return test::is_mariadb(where_); }
  bool is_sqlite() const { return test::is_sqlite(where_); }
  /// A client beside the services, which need not say where the tables lie.
  raw_database& db() { return *db_; }
  /// A new client in its place, after the server went away.
  void reconnect() { db_ = client(); }
  /// One more, for another thread or a lock that is kept.
  std::unique_ptr<raw_database> client(duration busy = 30s) const;

  /// The database's URL, as a process of its own takes it.
  std::string address() const { return place_->url(); }
  /// The path of the SQLite file.
  std::string file() const { return address().substr(7); }
  /// Of the schema, the database or the directory; on Postgres the services'
  /// sessions give themselves this name too.
  const std::string& place_name() const { return place_->name(); }
  std::string schema() const { return place_->schema(); }
  type_names types() const { return place_->types(); }
  /// The URL over TCP, through the server's own port where none is given.
  std::string over_tcp(std::uint16_t port = 0,
                       const std::string& login = "") const {
    return place_->over_tcp(port == 0 ? server_port() : port, login);
  }
  std::uint16_t server_port() const { return place_->port(*db_); }
  /// Ends the services' sessions as an operator would.
  void cut_sessions();

  // -- tables and rows ------------------------------------------------------

  /// Another table with its audit trigger.
  void create(const std::string& table, shape has);
  /// Those tables of a queue that are not there, its dead letters' too.
  void create(const subscription& queue);
  /// The table's name as the services' sessions take it.
  std::string name(const std::string& table = "jobs") const;
  /// @returns the new row's id.
  std::int64_t add(const job& j = {}, const std::string& table = "jobs");
  /// Many rows of the queue "emails" in one transaction; `columns` and
  /// `values` begin with a comma.
  void add_many(int rows, const std::string& columns = "",
                const std::string& values = "");
  /// Adds three such rows, each when the one before is gone, within the time of
  /// one `until`. A queue that found them only by its own look, every half
  /// minute, would not get through.
  void trickle(const job& each);
  std::vector<stored> rows(const std::string& table = "jobs");
  /// The row; nothing when there is none.
  std::optional<stored> find(std::int64_t id,
                             const std::string& table = "jobs");
  std::int64_t count(const std::string& table = "jobs");
  /// Times the audit trigger saw that row end; all rows for none.
  std::int64_t settlements(std::optional<std::int64_t> id = {},
                           const std::string& table = "jobs");

  /// Takes the leases off, as nobody but their holders should.
  void end_leases();
  /// Another process claims a row that is in work here, for an hour.
  void take_over(std::int64_t id);

  /// Until `let_end` the database refuses to delete that row.
  void keep_from_ending(std::int64_t id);
  void let_end();
  /// No UPDATE changes that row.
  void keep_from_changing(std::int64_t id);

  // -- services ---------------------------------------------------------------

  /// How the queue `name` is served; a lease is left out where there is none.
  subscription queue(subscription_settings how = {},
                     const std::string& name = "emails",
                     const std::string& table = "jobs") const;

  /// How the next services are made, beside what `reach` says.
  service_settings how_served;
  /// What the next queues tell the time by.
  clock_kind clock = clock_kind::host;
  /// How the next queues' transactions open.
  transaction_mode opens = transaction_mode::standard;
  /// Events that the next queues write themselves.
  std::vector<custom_event> custom;
  /// Of the next queues in the advisory form; see `key_of`.
  std::string lock_key = "{id}";
  /// A key that no other test has, since keys belong to a whole database.
  std::string key_of(const std::string& end,
                     const std::string& table = "jobs") const;

  pool make_pool() const;
  /// A service that is not started, kept until the test ends.
  service& make_service();
  service& make_service(pool over);
  /// Serves a queue; the test fails where that is refused.
  service& serve(subscription q, handler with);
  service& serve(subscription q, batch_handler with);
  /// The same by a handler that answers so; its calls are `seen`.
  service& serve(subscription q, calls::answer how);
  service& serve(subscription q, outcome always);
  calls seen;
  /// Serves "emails" by what it hears alone, once it has looked for rows.
  service& listen(std::uint32_t workers = 1);
  /// @returns the refusal of a service that serves it.
  failure refusal_of(subscription q);
  /// The figures of the one queue a service serves.
  static queue_snapshot figures(const service& of, std::size_t nth = 0) {
    return of.snapshot().queues.at(nth);
  }
  /// Ends a service before the test does.
  void stop(service& which);

  /// Keeps what somebody else logs, as it does what its services do.
  log_sink log();
  /// What was logged at `least` or above and contains `part`.
  std::size_t logged(std::string_view part,
                     log_level least = log_level::debug) const;
  std::string whole_log() const;

  /// Waits for a condition, half a minute at most. Throws then, with the log.
  template <class Condition>
  void until(Condition holds, const char* what) {
    for (std::chrono::nanoseconds waited{}; !holds();)
      waited += pause_or_give_up(waited, what);
    count_as_check();
  }

private:
  /// @returns how long it has paused.
  std::chrono::nanoseconds pause_or_give_up(std::chrono::nanoseconds waited,
                                            const char* what);
  /// A wait that ends has verified its condition.
  static void count_as_check();
  table described(const std::string& table) const;

  cell where_;
  std::size_t bad_before_; ///< failed checks before this stand
  std::unique_ptr<place> place_;
  std::map<std::string, shape> tables_;
  std::unique_ptr<raw_database> db_;
  std::vector<std::unique_ptr<service>> services_;
  std::vector<log_entry> log_;
  mutable std::mutex log_mutex_;
};

#define INBOX_UNTIL(place, ...)                                                \
  (place).until([&] { return __VA_ARGS__; }, #__VA_ARGS__)

} // namespace inbox::test
