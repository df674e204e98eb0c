#pragma once

#include <cstdint>
#include <exception>
#include <expected>
#include <iosfwd>
#include <string>
#include <string_view>
#include <typeinfo>

/// All that a service writes against.
namespace inbox {

/// What went wrong. Each code has one cause; callers branch on the code or on
/// the questions `failure` answers, never on message text.
///
/// Workflows store these codes as numbers, so a number never changes. New codes
/// go at the end.
enum class errc : std::uint8_t {
  // -- a description or a setting is wrong (found before any row is touched) --
  invalid_description, ///< The table's description breaks a rule.
  invalid_setting,     ///< A setting has a value that is not allowed.
  invalid_config,      ///< The configuration file cannot be read or parsed.
  unknown_queue,       ///< No queue of that name is configured.
  no_route,            ///< A message's name leads nowhere.
  declaration,         ///< Settings, handler and table do not fit together.
  form_mismatch,       ///< A statement was asked for in another form.
  unsupported_form,    ///< The database cannot keep the table's form.
  unsupported_opening, ///< The database has no such isolation level or mode.
  unsupported_fifo,    ///< FIFO groups are not served here.
  lease_on_database_clock, ///< A lease reads the host's clock.
  missing_role,            ///< A statement needs a role no column plays.
  identifier_too_long,     ///< A name is longer than the database keeps.
  // -- start ----------------------------------------------------------------
  unknown_database,   ///< The URL names no database served here.
  connect,            ///< The database could not be reached.
  login_refused,      ///< The database refused user, password or name.
  server_too_old,     ///< The server lacks what the statements need.
  schema,             ///< The database lacks a table, column or type used.
  already_subscribed, ///< The queue is served by this service already.
  clock_skew,         ///< Host and database clocks differ too much.
  // -- statements -----------------------------------------------------------
  statement,          ///< The database refused a statement.
  constraint,         ///< A write broke a constraint of the table.
  conflict,           ///< Serialization failure or deadlock; may be retried.
  busy,               ///< Somebody else holds the lock the write needs.
  full,               ///< The database has no room left.
  read_only,          ///< The server takes no writes now.
  timed_out,          ///< The statement did not end within its time.
  connection_lost,    ///< The session ended; its statement had no effect.
  outcome_unknown,    ///< The session ended while a commit was under way.
  no_session,         ///< No session of the pool came free in time.
  too_large,          ///< A value is larger than the database takes.
  not_recorded,       ///< The outbox took no record, so nothing was sent.
  would_block_itself, ///< The write waits for its own delivery's lock.
  // -- deliveries -----------------------------------------------------------
  null_in_role,   ///< A column that may not be NULL here is NULL.
  wrong_type,     ///< A column's value does not convert to its role.
  undecodable,    ///< The payload or the headers do not decode.
  handler_failed, ///< An exception left the handler.
  not_started,    ///< The handler could not begin, whatever the row holds.
  interrupted,    ///< The handler was ended from outside, as by a stop.
  lease_lost,     ///< Another claim holds the row, or it is gone.
  closed,         ///< The service has stopped.
  internal,       ///< One of the service's own actors died.
  // -- brokers and results --------------------------------------------------
  no_receiver, ///< A message was published, and nobody was listening.
  no_such_job, ///< The table has no job with that id.
  job_failed,  ///< The job that was waited for ended without success.
  overloaded,  ///< Too many requests are waiting; this one had no effect.
  // -- answers of durable actors --------------------------------------------
  /// The receiver has handled the request, and then stopped waiting for its
  /// result. What it has started may still take effect.
  gave_up,
  refused, ///< The application's refusal; see `failure::refusal_code`.
};

/// What an error of `ask` means for its request.
enum class request_fate : std::uint8_t {
  not_sent,     ///< This call has sent nothing.
  may_have_run, ///< It may have run, or may still run.
  ended,        ///< The error is its answer, and it does not run by itself.
};

/// The fate as it is written in the source.
std::string_view to_string(request_fate fate) noexcept;

/// The code as it is written in the source, for logs and tests.
std::string_view to_string(errc code) noexcept;

namespace detail {

/// Stands for an exception that was thrown in a worker node.
struct remote_exception {
  /// The `typeid` names of its type and base classes, each between spaces.
  std::string types;

  /// Whether it has this type, or one derived from it.
  bool is(const std::type_info& type) const noexcept;
};

} // namespace detail

/// An error as a value: what happened, where, and what to do about it. The
/// text never holds a credential. Copyable; not shared between threads while
/// it is changed.
class failure {
public:
  /// @param message one sentence on what happened and what to do.
  failure(errc code, std::string message);

  /// What callers branch on.
  errc code() const noexcept { return code_; }

  /// What happened and what to do, without where.
  const std::string& message() const noexcept { return message_; }

  /// The subscription concerned; empty when none is.
  const std::string& subscription() const noexcept { return subscription_; }

  /// The qualified table concerned; empty when none is.
  const std::string& table() const noexcept { return table_; }

  /// The statement's text or the event it belongs to; empty when none is.
  const std::string& statement() const noexcept { return statement_; }

  /// SQLSTATE or the driver's own number; empty when the error is ours.
  const std::string& native() const noexcept { return native_; }

  /// The application's own code of `errc::refused`; otherwise empty.
  [[nodiscard]] std::string_view refusal_code() const noexcept;

  /// What has become of the request, if this is an error of `ask`, of a handle,
  /// of a continuation or of a workflow's `ask`. A handler can refuse with any
  /// code, so the code alone does not tell.
  [[nodiscard]] request_fate fate() const noexcept;

  // Each fills in one part and keeps a part that is known already, so that the
  // place nearest to the fault names it best.
  /// Fills in the subscription concerned.
  failure&& in_subscription(std::string_view name) &&;
  /// Fills in the table concerned.
  failure&& on_table(std::string_view qualified) &&;
  /// Fills in the statement or the event.
  failure&& at(std::string_view statement_or_event) &&;
  /// Fills in the database's own code.
  failure&& with_native(std::string_view code) &&;
  /// Fills in the exception that it tells of.
  failure&& caused_by(std::exception_ptr thrown) &&;

  /// Replaces the fate that its code usually has.
  failure&& with_fate(request_fate fate) &&;

  /// The exception that it reports; null when there is none.
  const std::exception_ptr& cause() const noexcept { return cause_; }

  /// Whether it tells of an exception of that type, or of one derived from it.
  /// One that was thrown in a worker node is recognised by its class names.
  template <class Exception>
  bool is_caused_by() const noexcept {
    if (!cause_)
      return false;
    try {
      std::rethrow_exception(cause_);
    } catch (const Exception&) {
      return true;
    } catch (const detail::remote_exception& remote) {
      return remote.is(typeid(Exception));
    } catch (...) {
      return false;
    }
  }

  /// True when the same call may succeed later without anybody's help.
  bool is_retryable() const noexcept;

  /// True when the database refuses the write itself, and will again until
  /// somebody mends the table, a right or the value.
  bool is_refusal() const noexcept;

  /// True when the session that reported it cannot be used any more.
  bool is_session_lost() const noexcept;

  /// True when the database may or may not have committed.
  bool is_outcome_unknown() const noexcept;

  /// One line: subscription, table, statement, message, native code.
  std::string to_string() const;

  friend bool operator==(const failure&, const failure&) = default;

private:
  errc code_;
  request_fate fate_;
  std::string message_;
  std::string subscription_;
  std::string table_;
  std::string statement_;
  std::string native_;
  std::exception_ptr cause_;
};

/// Writes `to_string`.
std::ostream& operator<<(std::ostream& out, const failure& what);

/// A value or the failure that stands in its place. Dropping one warns.
template <class T>
using expected = std::expected<T, failure>;

/// Shorthand for returning a failure from a function that returns `expected`.
inline std::unexpected<failure> refuse(errc code, std::string message) {
  return std::unexpected(failure{code, std::move(message)});
}

/// A refusal with a code of the application's own, such as "sold_out". The
/// sender gets `errc::refused`, and reads `failure::refusal_code`.
/// @param code has 1 to 24 ASCII letters, digits, "_", "-" or ".". Any other
///        gives `errc::invalid_setting`.
std::unexpected<failure> refuse(std::string_view code, std::string message);

} // namespace inbox
